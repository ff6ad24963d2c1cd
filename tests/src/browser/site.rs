//! A small web server for the built page, on a free port of the loopback interface.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, LazyLock, Mutex};
use std::{fmt, fs};

use tiny_http::{Header, Request, Response, Server};

/// The path prefix of all files, so that a page that only works at the root of a host fails its tests.
const PREFIX: &str = "/some/where/";

/// Serves a folder to pages of any origin, as static hosts do. If a file `NAME.gz` lies beside a file `NAME`, it sends that as the
/// compressed content, as some hosts do.
#[derive(Debug)]
pub struct Site {
    port: u16,
    shared: Arc<Shared>,
}

struct Shared {
    server: Server,
    folder: PathBuf,
    extra: BTreeMap<String, String>,
    /// Whether it is the server of [`Site::cached`].
    is_cached: bool,
    asked: Mutex<Vec<String>>,
    /// The end of the names that are withheld, and how many more times they are.
    withheld: Mutex<(String, usize)>,
}

impl fmt::Debug for Shared {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Shared").field("folder", &self.folder).finish_non_exhaustive()
    }
}

impl Site {
    /// Serves `folder` until dropped, and beside it `extra` files, given by path and text: for example a page that embeds ours.
    /// It forbids caching, so it sees every request.
    #[must_use]
    pub fn start(folder: &Path, extra: &[(&str, &str)]) -> Self {
        Self::serve(folder, extra, false)
    }

    /// The built page, on one server for all tests. A browser keeps its files and their compiled code from one test to the next, so
    /// a test of loading needs [`Site::start`].
    #[must_use]
    pub fn cached() -> Self {
        static SITE: LazyLock<Site> = LazyLock::new(|| Site::serve(&super::dist(), &[], true));
        Self { port: SITE.port, shared: Arc::clone(&SITE.shared) }
    }

    fn serve(folder: &Path, extra: &[(&str, &str)], is_cached: bool) -> Self {
        let server = Server::http("127.0.0.1:0").expect("the loopback interface has a free port");
        let port = server.server_addr().to_ip().expect("it is bound to one").port();
        let shared = Arc::new(Shared {
            server,
            folder: folder.to_owned(),
            extra: extra.iter().map(|(path, text)| ((*path).to_owned(), (*text).to_owned())).collect(),
            is_cached,
            asked: Mutex::default(),
            withheld: Mutex::default(),
        });
        let serving = Arc::clone(&shared);
        std::thread::spawn(move || {
            for request in serving.server.incoming_requests() {
                let serving = Arc::clone(&serving);
                // A browser that hangs up early is no failure of the page.
                std::thread::spawn(move || drop(serving.answer(request)));
            }
        });
        Self { port, shared }
    }

    fn own(&self) -> &Shared {
        assert!(!self.shared.is_cached, "other tests use this server too; call Site::start");
        &self.shared
    }

    /// The URL of a file, optionally with a fragment: `""` is the page, `"#s=sandbox"` the page at that scenario, and
    /// `"embed.html"` another page.
    #[must_use]
    pub fn url(&self, rest: &str) -> String {
        format!("http://127.0.0.1:{}{PREFIX}{rest}", self.port)
    }

    /// Answers the next `times` requests for files whose name ends in `end` as if these were missing.
    pub fn withhold(&self, end: &str, times: usize) {
        if let Ok(mut withheld) = self.own().withheld.lock() {
            *withheld = (end.to_owned(), times);
        }
    }

    /// The paths that have been asked for, in order and relative to the folder (`index.html` for the page itself);
    /// those that are not there begin with `missing: `.
    #[must_use]
    pub fn asked(&self) -> Vec<String> {
        self.own().asked.lock().map(|asked| asked.clone()).unwrap_or_default()
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        if !self.shared.is_cached {
            self.shared.server.unblock();
        }
    }
}

impl Shared {
    fn answer(&self, request: Request) -> std::io::Result<()> {
        let (path, body) = self.look_up(request.url().split('?').next().unwrap_or_default());
        let packed = body.as_ref().and_then(|_| fs::read(self.folder.join(format!("{path}.gz"))).ok());
        let headers = [
            ("Content-Type", media_type(&path)),
            ("Cache-Control", if self.is_cached { "max-age=3600" } else { "no-store" }),
            ("Access-Control-Allow-Origin", "*"),
        ];
        let encoding = packed.is_some().then_some(("Content-Encoding", "gzip"));
        let (status, body) = packed.or(body).map_or((404, Vec::new()), |body| (200, body));
        let mut response =
            Response::from_data(body).with_status_code(status).with_chunked_threshold(usize::MAX);
        for (name, value) in headers.into_iter().chain(encoding) {
            response.add_header(Header::from_bytes(name, value).expect("both are ASCII"));
        }
        // In several writes, the body would wait 40 ms for the head to be acknowledged.
        let mut bytes = Vec::new();
        response.raw_print(&mut bytes, request.http_version().clone(), request.headers(), false, None)?;
        let mut writer = request.into_writer();
        writer.write_all(&bytes)?;
        writer.flush()
    }

    /// The file at a path of the server, relative to the folder, and what is in it.
    fn look_up(&self, path: &str) -> (String, Option<Vec<u8>>) {
        let inside = path.strip_prefix(PREFIX);
        let name = match inside {
            Some("") => "index.html",
            Some(name) => name,
            None => path,
        };
        let withheld = self.withheld.lock().is_ok_and(|mut withheld| {
            let (end, times) = &mut *withheld;
            let now = *times > 0 && name.ends_with(end.as_str());
            *times -= usize::from(now);
            now
        });
        let allowed = inside.is_some() && !withheld && !name.split('/').any(|part| part == "..");
        let body = allowed.then(|| match self.extra.get(name) {
            Some(text) => Some(text.clone().into_bytes()),
            None => fs::read(self.folder.join(name)).ok(),
        });
        let body = body.flatten();
        if let Ok(mut asked) = self.asked.lock() {
            asked.push(if body.is_some() { name.to_owned() } else { format!("missing: {name}") });
        }
        (name.to_owned(), body)
    }
}

/// The media type of a file, by its extension.
fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "json" | "webmanifest" => "application/json",
        "toml" => "application/toml",
        _ => "application/octet-stream",
    }
}

/// A file as a static host sends it: gzip at zlib's default level. Node.js, which the build needs anyway, has zlib.
#[must_use]
pub fn gzip(file: &Path) -> Vec<u8> {
    let script = "process.stdout.write(zlib.gzipSync(fs.readFileSync(process.argv[1])))";
    let said = Command::new("node").args(["--eval", script]).arg(file).output().expect("Node.js runs");
    assert!(said.status.success(), "{}: {}", file.display(), String::from_utf8_lossy(&said.stderr));
    said.stdout
}
