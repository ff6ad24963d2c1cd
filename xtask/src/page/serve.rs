//! `cargo xtask serve`: the page on the loopback interface, rebuilt when a source changes.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use super::{Profile, assemble};
use crate::failure::Failure;
use crate::folders;
use crate::report::seconds;
use crate::tools::Toolbox;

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
    "docs/guides/examples.md",
];
/// The time between two looks at the sources.
const POLL: Duration = Duration::from_secs(1);
/// The most bytes of a request that are read.
const MAX_REQUEST: u64 = 64 * 1024;

/// The content of each file by its URL path. Requests are answered from this alone, so they reach no other file.
type Files = BTreeMap<String, Vec<u8>>;
/// The outcome of a build.
type Built = Arc<Result<Files, Failure>>;

/// Serves the page until interrupted.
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
    let folder = tools.root().join("target").join("serve");
    let site = Site::new(SOURCES.map(|source| tools.root().join(source)).into(), || {
        let begun = Instant::now();
        let files = assemble(tools, profile, &folder).and_then(|()| load(&folder));
        match &files {
            Ok(_) => println!("built in {}; open or reload {url}", seconds(begun.elapsed())),
            Err(failure) => eprintln!("error: {}\nwaiting for a source to change", failure.message),
        }
        files
    });
    site.current();
    thread::scope(|scope| {
        scope.spawn(|| {
            loop {
                thread::sleep(POLL);
                site.current();
            }
        });
        for stream in listener.incoming() {
            let site = &site;
            // Browsers drop connections at will, which is no reason to stop.
            scope.spawn(move || stream.and_then(|stream| site.answer(&stream, &stream)));
        }
    });
    Ok(())
}

/// The page as it is built from the current sources.
struct Site<B> {
    sources: Vec<PathBuf>,
    build: B,
    /// The last build, and the sources as they were before it.
    last: Mutex<Option<(Modified, Built)>>,
}

/// When each source file was last changed. `None` for one that vanished while it was listed.
type Modified = BTreeMap<PathBuf, Option<SystemTime>>;

impl<B: Fn() -> Result<Files, Failure>> Site<B> {
    fn new(sources: Vec<PathBuf>, build: B) -> Self {
        Self { sources, build, last: Mutex::default() }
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

    /// Answers one HTTP request.
    fn answer(&self, request: impl Read, mut response: impl Write) -> io::Result<()> {
        let lines = BufReader::new(request.take(MAX_REQUEST)).lines();
        let head: Vec<String> =
            lines.take_while(|line| !line.as_ref().is_ok_and(String::is_empty)).collect::<io::Result<_>>()?;
        let Some((method, target)) = head.first().and_then(|line| line.split_once(' ')) else {
            return Ok(());
        };
        let path = target.split([' ', '?']).next().filter(|path| *path != "/").unwrap_or("/index.html");
        let (built, text) = (self.current(), "text/plain; charset=utf-8");
        let (status, media_type, body) = match built.as_ref().as_ref().map(|files| files.get(path)) {
            Ok(Some(body)) => {
                ("200 OK", mime_guess::from_path(path).first_raw().unwrap_or(text), body.clone())
            }
            Ok(None) => ("404 Not Found", text, b"There is no such file.\n".to_vec()),
            Err(Failure { message, .. }) => {
                let body = format!("The page does not build. The terminal has the details.\n{message}\n");
                ("500 Internal Server Error", text, body.into_bytes())
            }
        };
        // Any origin may fetch, so that a document on another port can embed this build.
        let head = format!(
            "HTTP/1.1 {status}\r\nContent-Type: {media_type}\r\nContent-Length: {}\r\nCache-Control: no-cache\r\n\
             Access-Control-Allow-Origin: *\r\nConnection: close\r\n\r\n",
            body.len()
        );
        response.write_all(head.as_bytes())?;
        if method == "HEAD" { Ok(()) } else { response.write_all(&body) }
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
    use std::cell::Cell;

    fn ask(site: &Site<impl Fn() -> Result<Files, Failure>>, line: &str) -> String {
        let mut response = Vec::new();
        site.answer(format!("{line} HTTP/1.1\r\nHost: localhost\r\n\r\n").as_bytes(), &mut response).unwrap();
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
        let site = Site::new(Vec::new(), || load(&folder.join("site")));
        for (line, media_type, body) in [
            ("GET /", "text/html", "page"),
            ("GET /?a=b", "text/html", "page"),
            ("HEAD /", "text/html", ""),
            ("GET /embed/a.js?v=7", "text/javascript", "js"),
            ("GET /a.wasm", "application/wasm", "wasm"),
        ] {
            let response = ask(&site, line);
            assert!(
                response.starts_with(&format!("HTTP/1.1 200 OK\r\nContent-Type: {media_type}\r\n")),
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
        let (folder, builds) = (folder("rebuilt", &[("index.html", "one")]), Cell::new(0));
        let (page, mistake) = (folder.join("index.html"), folder.join("site/embed/mistake.rs"));
        let site = Site::new(vec![page.clone(), folder.join("site")], || {
            builds.set(builds.get() + 1);
            if mistake.exists() { Err(Failure::failed("a mistake")) } else { load(&folder) }
        });
        let shows = |text: &str, count| {
            assert!(ask(&site, "GET /").ends_with(text) && ask(&site, "GET /").ends_with(text), "{text}");
            assert_eq!(builds.get(), count);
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
}
