//! `cargo xtask serve`: the page and its manual on the loopback interface, each rebuilt when one of its sources changes.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Cursor, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use tiny_http::{Header, Method, Request, Server};

use super::{Profile, assemble, manual};
use crate::failure::Failure;
use crate::folders::Scratch;
use crate::report::seconds;
use crate::tools::Toolbox;
use crate::{figures, folders};

/// The files and folders that the page is built from.
const SOURCES: [&str; 15] = [
    "index.html",
    "Cargo.toml",
    "Cargo.lock",
    "static",
    "core",
    "sim",
    "scene",
    "report",
    "player",
    "gif",
    "web/Cargo.toml",
    "web/src",
    "web/editor/codemirror.js",
    "web/editor/package-lock.json",
    "docs/tour",
];
/// The time between two looks at the sources.
const POLL: Duration = Duration::from_secs(1);
/// The URL path of the manual's folder.
const MANUAL: &str = "/manual";
const TEXT: &str = "text/plain; charset=utf-8";
/// Stands in for each page of the manual until that is built, and then gives way to it.
const MANUAL_PENDING: &str = r#"<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="refresh" content="2">
<title>Ringside manual</title>
<body style="max-width: 32rem; margin: 20vh auto 0; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif">
<h1>The manual is being built</h1>
<p>It appears here as soon as it is ready. The first build also installs mdBook, which takes a few minutes.</p>
<p><a href="/">Back to the playground</a></p>
"#;

/// The content of each file by its URL path. Requests are answered from this alone, so they reach no other file.
type Files = BTreeMap<String, Vec<u8>>;
/// The outcome of a build.
type Built = Arc<Result<Files, Failure>>;

/// Serves the page until interrupted. The manual is built after it, so that the page need not wait for mdBook.
///
/// # Errors
/// When the port is taken or a tool is missing.
pub(crate) fn serve(tools: &mut Toolbox, release: bool, port: u16) -> Result<(), Failure> {
    let unusable = |error| {
        let other = port.wrapping_add(1).max(1024);
        Failure::unusable(format!(
            "cannot use port {port}: {error}; choose another: cargo xtask serve --port {other}"
        ))
    };
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(unusable)?;
    let url = format!("http://{}/", listener.local_addr().map_err(unusable)?);
    println!("building the page for {url}, and again when a source changes; Ctrl-C stops the server");
    let (profile, tools) = (Profile::ready(tools, release)?, &*tools);
    // A folder of its own: a server that rebuilds must not change the page that is about to be uploaded.
    let folder = Scratch::SERVED_PAGE.path(tools.root());
    let page = Part::new(SOURCES.map(|source| tools.root().join(source)).into(), || {
        let begun = Instant::now();
        let files = assemble(tools, profile, figures::Build::Own, &folder).and_then(|()| load(&folder));
        match &files {
            Ok(_) => println!("built in {}; open or reload {url}", seconds(begun.elapsed())),
            Err(failure) => eprintln!("error: {}\nwaiting for a source to change", failure.message),
        }
        files
    });
    let site = Site::new(page);
    let server = Server::from_listener(listener, None)
        .map_err(|error| Failure::unusable(format!("cannot serve {url}: {error}")))?;
    thread::scope(|scope| {
        scope.spawn(|| site.page.watch());
        scope.spawn(|| {
            println!("building the manual; the page works meanwhile");
            site.add_manual(Part::new(manual::sources(tools.root()), || build_manual(&url))).watch();
        });
        for request in server.incoming_requests() {
            let site = &site;
            // Browsers drop connections at will, which is no reason to stop.
            scope.spawn(move || site.respond(request));
        }
    });
    Ok(())
}

/// Builds the manual of the page at `url`, and reports the outcome in the terminal.
fn build_manual(url: &str) -> Result<Files, Failure> {
    // Installing mdBook changes a toolbox, and that of the page is in use by another thread.
    let files = Toolbox::open().and_then(|mut tools| {
        let folder = Scratch::SERVED_MANUAL.path(tools.root());
        manual::write(&mut tools, &folder)?;
        load(&folder)
    });
    match &files {
        Ok(_) => println!("the manual is at {url}manual/"),
        Err(failure) => eprintln!(
            "error: the manual does not build: {}\nthe page is still served; a change in docs/ tries again",
            failure.message
        ),
    }
    files
}

/// What is served. The page and the manual are built apart, so neither waits for the other or fails with it.
struct Site<'a> {
    page: Part<'a>,
    /// Empty until the first build of the manual has ended.
    manual: OnceLock<Part<'a>>,
}

/// The page or the manual, as it is built from the current sources.
struct Part<'a> {
    sources: Vec<PathBuf>,
    build: Box<dyn Fn() -> Result<Files, Failure> + Send + Sync + 'a>,
    /// The last build, and the sources as they were before it.
    last: Mutex<Option<(Modified, Built)>>,
}

/// When each source file was last changed. `None` for one that vanished while it was listed.
type Modified = BTreeMap<PathBuf, Option<SystemTime>>;

struct Response {
    status: u16,
    media_type: &'static str,
    body: Vec<u8>,
}

impl<'a> Part<'a> {
    fn new(sources: Vec<PathBuf>, build: impl Fn() -> Result<Files, Failure> + Send + Sync + 'a) -> Self {
        Self { sources, build: Box::new(build), last: Mutex::default() }
    }

    /// Rebuilds whenever a source changes.
    fn watch(&self) {
        loop {
            thread::sleep(POLL);
            self.current();
        }
    }

    /// Rebuilds if a source has changed. Callers wait for that, so a reload never shows an old page.
    fn current(&self) -> Built {
        let mut last = self.last.lock().expect("a build does not panic");
        let modified = self.modified();
        match &*last {
            Some((before, built)) if *before == modified => Arc::clone(built),
            Some(_) | None => Arc::clone(&last.insert((modified, Arc::new((self.build)()))).1),
        }
    }

    fn modified(&self) -> Modified {
        let files = self.sources.iter().flat_map(|source| match folders::files(source) {
            Ok(files) => files.iter().map(|file| source.join(file)).collect(),
            // It is a file, or missing; the build reports the latter.
            Err(_) => vec![source.clone()],
        });
        files.map(|file| (file.clone(), fs::metadata(file).and_then(|about| about.modified()).ok())).collect()
    }

    /// The file at a path within this part. `name` is what a failure calls the part.
    fn file(&self, name: &str, path: &str) -> Response {
        let path = if path == "/" { "/index.html" } else { path };
        match self.current().as_ref().as_ref().map(|files| files.get(path)) {
            Ok(Some(body)) => Response {
                status: 200,
                media_type: mime_guess::from_path(path).first_raw().unwrap_or(TEXT),
                body: body.clone(),
            },
            Ok(None) => Response { status: 404, media_type: TEXT, body: "There is no such file.\n".into() },
            Err(Failure { message, .. }) => Response {
                status: 500,
                media_type: TEXT,
                body: format!("The {name} does not build. The terminal has the details.\n{message}\n").into(),
            },
        }
    }
}

impl<'a> Site<'a> {
    /// Builds the page.
    fn new(page: Part<'a>) -> Self {
        page.current();
        Self { page, manual: OnceLock::new() }
    }

    /// Builds the manual, and serves it from then on.
    fn add_manual(&self, manual: Part<'a>) -> &Part<'a> {
        manual.current();
        self.manual.get_or_init(|| manual)
    }

    fn file(&self, path: &str) -> Response {
        let in_manual = path.strip_prefix(MANUAL).filter(|rest| rest.starts_with('/'));
        match (in_manual, self.manual.get()) {
            (None, _) => self.page.file("page", path),
            (Some(path), Some(manual)) => manual.file("manual", path),
            (Some(_), None) => {
                Response { status: 503, media_type: "text/html; charset=utf-8", body: MANUAL_PENDING.into() }
            }
        }
    }

    /// Sends the response in one write. In several, its body would wait 40 ms for its head to be acknowledged.
    fn respond(&self, request: Request) -> io::Result<()> {
        let mut bytes = Vec::new();
        let version = request.http_version().clone();
        let is_head = *request.method() == Method::Head;
        self.answer(request.url()).raw_print(&mut bytes, version, request.headers(), is_head, None)?;
        let mut writer = request.into_writer();
        writer.write_all(&bytes)?;
        writer.flush()
    }

    /// The response to a request for a path, with any query.
    fn answer(&self, target: &str) -> tiny_http::Response<Cursor<Vec<u8>>> {
        let Response { status, media_type, body } = self.file(target.split('?').next().unwrap_or_default());
        let mut response =
            tiny_http::Response::from_data(body).with_status_code(status).with_chunked_threshold(usize::MAX);
        // Any origin may fetch, so that a document on another port can embed this build.
        for (name, value) in [
            ("Content-Type", media_type),
            ("Cache-Control", "no-cache"),
            ("Access-Control-Allow-Origin", "*"),
        ] {
            response.add_header(Header::from_bytes(name, value).expect("both are ASCII"));
        }
        response
    }
}

fn load(folder: &Path) -> Result<Files, Failure> {
    let read = |file: &PathBuf| {
        let (url, path) = (format!("/{}", file.display()).replace('\\', "/"), folder.join(file));
        Ok((url, fs::read(&path).map_err(|error| Failure::at(&path, &error))?))
    };
    folders::files(folder)?.iter().map(read).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicU32, Ordering};

    fn ask(site: &Site<'_>, line: &str) -> String {
        let mut response = Vec::new();
        let (method, target) = line.split_once(' ').unwrap();
        site.answer(target).raw_print(&mut response, (1, 1).into(), &[], method == "HEAD", None).unwrap();
        String::from_utf8(response).unwrap()
    }

    fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
        let folder = std::env::temp_dir().join(format!("ringside-{name}-{}", std::process::id()));
        folders::empty(&folder.join("site/embed")).unwrap();
        for (file, text) in files {
            fs::write(folder.join(file), text).unwrap();
        }
        folder
    }

    #[test]
    fn only_the_files_of_the_site_are_served_with_their_types() {
        let files =
            [("site/index.html", "page"), ("site/embed/a.js", "js"), ("site/a.wasm", "wasm"), ("other", "")];
        let folder = folder("served", &files);
        let site = Site::new(Part::new(Vec::new(), || load(&folder.join("site"))));
        for (line, media_type, body) in [
            ("GET /", "text/html", "page"),
            ("GET /?a=b", "text/html", "page"),
            ("HEAD /", "text/html", ""),
            ("GET /embed/a.js?v=7", "text/javascript", "js"),
            ("GET /a.wasm", "application/wasm", "wasm"),
        ] {
            let response = ask(&site, line);
            assert!(
                response.starts_with("HTTP/1.1 200 OK\r\n")
                    && response.contains(&format!("\r\nContent-Type: {media_type}\r\n")),
                "{response}"
            );
            assert!(response.ends_with(&format!("\r\n\r\n{body}")), "{response}");
        }
        for line in ["GET /embed", "GET /../other", "GET nonsense"] {
            assert!(ask(&site, line).starts_with("HTTP/1.1 404 "), "{line}");
        }
        fs::remove_dir_all(&folder).unwrap();
    }

    #[test]
    fn each_change_of_a_source_is_built_once_and_a_failure_is_shown() {
        let folder = folder("rebuilt", &[("index.html", "one")]);
        let builds = AtomicU32::new(0);
        let (page, mistake) = (folder.join("index.html"), folder.join("site/embed/mistake.rs"));
        let site = Site::new(Part::new(vec![page.clone(), folder.join("site")], || {
            builds.fetch_add(1, Ordering::Relaxed);
            if mistake.exists() { Err(Failure::failed("a mistake")) } else { load(&folder) }
        }));
        let shows = |text: &str, count| {
            assert!(ask(&site, "GET /").ends_with(text) && ask(&site, "GET /").ends_with(text), "{text}");
            assert_eq!(builds.load(Ordering::Relaxed), count);
        };
        shows("one", 1);
        fs::write(&page, "two").unwrap();
        fs::File::options().write(true).open(&page).unwrap().set_modified(SystemTime::UNIX_EPOCH).unwrap();
        shows("two", 2);
        fs::write(&mistake, "").unwrap();
        shows("a mistake\n", 3);
        assert!(ask(&site, "GET /").starts_with("HTTP/1.1 500 "));
        fs::remove_file(&mistake).unwrap();
        shows("two", 4);
        fs::remove_dir_all(&folder).unwrap();
    }

    fn only(path: &str, text: &str) -> Files {
        Files::from([(path.to_owned(), text.into())])
    }

    #[test]
    fn while_the_manual_is_built_the_page_is_served_and_its_link_leads_to_a_note_that_reloads() {
        let site = Arc::new(Site::new(Part::new(Vec::new(), || Ok(only("/index.html", "page")))));
        let meanwhile = Arc::clone(&site);
        site.add_manual(Part::new(Vec::new(), move || {
            assert!(ask(&meanwhile, "GET /").ends_with("page"));
            let note = ask(&meanwhile, "GET /manual/how-it-works.html");
            assert!(note.starts_with("HTTP/1.1 503 ") && note.contains("http-equiv=\"refresh\""), "{note}");
            Ok(only("/how-it-works.html", "article"))
        }));
        assert!(ask(&site, "GET /manual/how-it-works.html").ends_with("article"));
        assert!(ask(&site, "GET /manual/other.html").starts_with("HTTP/1.1 404 "));
    }

    #[test]
    fn a_manual_that_does_not_build_says_why_and_leaves_the_page_served() {
        let site = Site::new(Part::new(Vec::new(), || Ok(only("/index.html", "page"))));
        site.add_manual(Part::new(Vec::new(), || Err(Failure::unusable("mdbook is missing"))));
        let note = ask(&site, "GET /manual/how-it-works.html");
        assert!(
            note.contains("The manual does not build.") && note.ends_with("mdbook is missing\n"),
            "{note}"
        );
        assert!(ask(&site, "GET /").ends_with("page"));
    }

    #[test]
    fn the_manual_outlasts_a_rebuild_of_the_page() {
        let folder = folder("outlasts", &[("site/index.html", "page")]);
        let page = folder.join("site");
        let site = Site::new(Part::new(vec![page.clone()], || load(&page)));
        site.add_manual(Part::new(Vec::new(), || Ok(only("/index.html", "manual"))));
        fs::write(page.join("new.js"), "new").unwrap();
        assert!(ask(&site, "GET /new.js").ends_with("new"));
        assert!(ask(&site, "GET /manual/?search=hint").ends_with("manual"));
        fs::remove_dir_all(&folder).unwrap();
    }
}
