//! The manual's article as a page of the site: mdBook's text under the page's header, in the page's colours and type.

use std::fs;
use std::path::Path;

use super::template::plain;
use crate::failure::Failure;

/// The article's file in the built manual.
pub(super) const FILE: &str = "how-it-works.html";
const TEMPLATE: &str = "docs/book/article.html";
/// The article's style sheets. They are written into it, since a request for them would hold up its text.
pub(super) const SHEETS: [&str; 4] = [
    "static/styles/colours.css",
    "static/styles/elements.css",
    "static/styles/header.css",
    "docs/book/article.css",
];

/// Replaces mdBook's page of the article in the built `manual`.
///
/// # Errors
/// When a file is missing, or mdBook's HTML has changed.
pub(super) fn write(root: &Path, manual: &Path) -> Result<(), Failure> {
    let read = |path: &Path| fs::read_to_string(path).map_err(|error| Failure::at(path, &error));
    let styles = SHEETS.iter().map(|name| Ok(plain(&read(&root.join(name))?)));
    let styles = styles.collect::<Result<String, Failure>>()?;
    let file = manual.join(FILE);
    let page = filled(&read(&root.join(TEMPLATE))?, &styles, &read(&file)?).ok_or_else(|| {
        Failure::failed(format!(
            "{}: mdBook's HTML has changed: it has no `<main>`; adapt {}",
            file.display(),
            file!()
        ))
    })?;
    fs::write(&file, page).map_err(|error| Failure::at(&file, &error))
}

/// The template with the styles, and with the text of mdBook's page `built`; `None` if that has no text.
fn filled(template: &str, styles: &str, built: &str) -> Option<String> {
    let (text, _) = built.split_once("<main>")?.1.split_once("</main>")?;
    // The page's header has the class that mdBook gives to the links in its headings.
    let text = text.replace("<a class=\"header\" ", "<a ");
    Some(template.replace("{{styles}}", styles).replace("{{text}}", &text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_text_of_the_book_goes_into_the_template() {
        let built = "<nav>Traces</nav><main><h1><a class=\"header\" href=\"#a\">A</a></h1></main><script>";
        let page = filled("<style>{{styles}}</style>{{text}}", "p{}", built);
        assert_eq!(page.as_deref(), Some("<style>p{}</style><h1><a href=\"#a\">A</a></h1>"));
        assert_eq!(filled("{{text}}", "", "<article>A</article>"), None);
    }
}
