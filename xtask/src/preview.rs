//! The previews that chats and search engines show for a link to the page.
//!
//! Their tags need absolute URLs, but those in `index.html` are relative. `RINGSIDE_URL` says where the page will be hosted.
//! Without it these tags are left out, and a link is shown with only its title and description.

use std::env;
use std::fs;
use std::path::Path;

use crate::failure::Failure;

/// Where the page will be, with or without a slash at the end.
const VARIABLE: &str = "RINGSIDE_URL";
/// How a relative URL begins in these tags of `index.html`.
const RELATIVE: &str = "content=\"./";

/// Makes the URLs in the built page's preview tags absolute, or removes these tags.
///
/// # Errors
/// When `RINGSIDE_URL` is not an HTTP(S) URL, or the page cannot be read or written.
pub(crate) fn complete_urls(dist: &Path) -> Result<(), Failure> {
    let url = env::var(VARIABLE).unwrap_or_default();
    let page = dist.join("index.html");
    let failed = |error| Failure::at(&page, &error);
    let html = with_absolute_urls(&fs::read_to_string(&page).map_err(failed)?, &url)?;
    fs::write(&page, html).map_err(failed)
}

/// The page `html` as it is to be hosted at `url`, which may be empty.
fn with_absolute_urls(html: &str, url: &str) -> Result<String, Failure> {
    if url.is_empty() {
        // The tags that describe the picture are left out with it.
        let needs_host = |line: &str| line.contains(RELATIVE) || line.contains("\"og:image:");
        return Ok(html.split_inclusive('\n').filter(|line| !needs_host(line)).collect());
    }
    let of_web = url.starts_with("https://") || url.starts_with("http://");
    if !of_web || url.contains(|c: char| c.is_whitespace() || "\"<>?#".contains(c)) {
        return Err(Failure::unusable(format!(
            "{VARIABLE} is {url:?}; it has to be the address of the page, such as https://example.org/ringside/"
        )));
    }
    Ok(html.replace(RELATIVE, &format!("content=\"{}/", url.trim_end_matches('/'))))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<title>Ringside</title>\n<meta property=\"og:image\" content=\"./preview.png\">\n\
                        <meta property=\"og:image:width\" content=\"1200\">\n<body>\n";

    #[test]
    fn previews_have_absolute_urls() {
        for url in ["https://example.org/ring", "https://example.org/ring/"] {
            let html = with_absolute_urls(PAGE, url).expect("an address");
            assert!(
                html.contains(
                    "<meta property=\"og:image\" content=\"https://example.org/ring/preview.png\">"
                ),
                "{html}"
            );
        }
        assert_eq!(with_absolute_urls(PAGE, ""), Ok("<title>Ringside</title>\n<body>\n".to_owned()));
    }

    #[test]
    fn an_invalid_url_is_refused() {
        for url in [
            "example.org",
            "ftp://example.org",
            "https://example.org/\"><script>",
            "https://example.org/#here",
        ] {
            let failure = with_absolute_urls(PAGE, url).expect_err("it is no address of a page");
            assert_eq!(failure.status, 2, "{url}");
        }
    }
}
