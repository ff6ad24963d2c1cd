//! A minimal W3C WebDriver client: JSON over HTTP to a driver that the test starts.

use std::cell::RefCell;
use std::fmt;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::HUNG;

/// How long a command may go unanswered. It exceeds a script's limit, so that the driver reports a hung script.
const UNANSWERED: Duration = HUNG.saturating_mul(2);
/// The sandbox is off because it does not start as root, and CI runs as root; the pages shown are our own. Other flags
/// keep the browser from the network and from its first-run dialogs.
const FLAGS: [&str; 10] = [
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--window-size=1440,900",
];

/// The driver's errors about an element that is gone, hidden, or covered. While the page renders, the element may be
/// there in the next frame.
const PASSING: [&str; 4] =
    ["stale element reference", "element not interactable", "element click intercepted", "no such element"];

/// A driver and its one session. The driver makes a fresh profile for it and removes it afterwards.
#[derive(Debug)]
pub(super) struct Driver {
    process: Child,
    port: u16,
    session: String,
    /// The connection, between two commands.
    idle: RefCell<Option<BufReader<TcpStream>>>,
}

/// What the driver says when a command fails: the code, such as `stale element reference`, and the message.
#[derive(Debug)]
pub(super) struct Refused {
    pub(super) code: String,
    pub(super) message: String,
}

impl Refused {
    /// The message to fail with if this refusal stays. Only for refusals that may be gone in the next frame.
    ///
    /// # Panics
    /// When it is any other refusal.
    #[track_caller]
    pub(super) fn passing(&self, what: impl fmt::Display) -> String {
        let said = format!("{what}: {}: {}", self.code, self.message);
        assert!(PASSING.contains(&self.code.as_str()), "{said}");
        said
    }
}

impl Driver {
    /// Starts chromedriver and its browser.
    pub(super) fn start() -> Self {
        let program = std::env::var_os("CHROMEDRIVER").unwrap_or_else(|| "chromedriver".into());
        let mut options = json!({"args": FLAGS});
        if let Some(browser) = std::env::var_os("CHROME") {
            options["binary"] = json!(browser.to_string_lossy());
        }
        let wanted = json!({
            "browserName": "chrome",
            "goog:chromeOptions": options,
            "goog:loggingPrefs": {"browser": "ALL"},
        });
        Self::open(Command::new(program).arg("--log-level=SEVERE"), &wanted)
    }

    /// Starts a driver on a free port, and opens a session with the capabilities `wanted`.
    pub(super) fn open(command: &mut Command, wanted: &Value) -> Self {
        // WebKit's driver cannot choose a port, and chromedriver may choose one that is free for IPv6 only.
        let port = TcpListener::bind(("127.0.0.1", 0)).and_then(|free| free.local_addr());
        let port = port.expect("the loopback interface has a free port").port();
        let program = command.get_program().to_string_lossy().into_owned();
        let begun = Instant::now();
        // A process that another test is starting has a copy of the socket that found the port, until it runs its own program.
        while TcpStream::connect(("127.0.0.1", port)).is_ok() {
            assert!(begun.elapsed() < HUNG, "port {port} does not become free for {program}");
            std::thread::yield_now();
        }
        command
            .arg(format!("--port={port}"))
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        let process = command.spawn().unwrap_or_else(|error| panic!("cannot start {program}: {error}"));
        let mut driver = Self { process, port, session: String::new(), idle: RefCell::default() };
        // An accepted connection does not prove that the driver is ready; its answer does.
        while let Err(error) = driver.exchange("GET", "/status", "") {
            let runs = driver.process.try_wait().is_ok_and(|status| status.is_none());
            assert!(runs && begun.elapsed() < HUNG, "{program} does not answer on port {port}: {error}");
            std::thread::yield_now();
        }
        let answer = driver
            .send("POST", "/session", &json!({"capabilities": {"alwaysMatch": wanted}}))
            .unwrap_or_else(|refused| panic!("{program} opens no browser: {}", refused.message));
        answer["sessionId"].as_str().expect("a session has an id").clone_into(&mut driver.session);
        driver.must("POST", "/timeouts", &json!({"script": HUNG.as_millis()}));
        driver
    }

    /// A command of this session; `path` is what follows the session's id.
    pub(super) fn call(&self, method: &str, path: &str, body: &Value) -> Result<Value, Refused> {
        self.send(method, &format!("/session/{}{path}", self.session), body)
    }

    /// The same for a command that is not expected to fail.
    pub(super) fn must(&self, method: &str, path: &str, body: &Value) -> Value {
        self.call(method, path, body)
            .unwrap_or_else(|refused| panic!("{method} {path}: {}: {}", refused.code, refused.message))
    }

    /// A command of the DevTools protocol.
    pub(super) fn cdp(&self, command: &str, parameters: &Value) -> Result<Value, Refused> {
        self.call("POST", "/goog/cdp/execute", &json!({"cmd": command, "params": parameters}))
    }

    fn send(&self, method: &str, path: &str, body: &Value) -> Result<Value, Refused> {
        let text = self
            .exchange(method, path, &body.to_string())
            .unwrap_or_else(|error| panic!("chromedriver does not answer {method} {path}: {error}"));
        let mut answer: Value = serde_json::from_str(&text)
            .unwrap_or_else(|error| panic!("chromedriver answers {method} {path} with {text:?}: {error}"));
        let value = answer["value"].take();
        let Some(code) = value.get("error").and_then(Value::as_str) else { return Ok(value) };
        let message = value["message"].as_str().unwrap_or_default();
        Err(Refused { code: code.to_owned(), message: message.lines().next().unwrap_or_default().to_owned() })
    }

    /// One HTTP request. After an error, the next one gets a new connection.
    fn exchange(&self, method: &str, path: &str, body: &str) -> std::io::Result<String> {
        let mut reader = self.idle.take().map_or_else(|| self.connect(), Ok)?;
        let body = if method == "POST" { body } else { "" };
        let request = format!(
            "{method} {path} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nContent-Type: application/json; charset=utf-8\r\n\
             Content-Length: {}\r\n\r\n{body}",
            self.port,
            body.len()
        );
        reader.get_mut().write_all(request.as_bytes())?;
        let mut length = 0;
        loop {
            let mut line = String::new();
            if reader.read_line(&mut line)? == 0 {
                return Err(std::io::ErrorKind::UnexpectedEof.into());
            }
            if line.trim_end().is_empty() {
                break;
            }
            if let Some((name, value)) = line.split_once(':')
                && name.eq_ignore_ascii_case("content-length")
            {
                length = value.trim().parse().unwrap_or(0);
            }
        }
        let mut bytes = vec![0; length];
        reader.read_exact(&mut bytes)?;
        self.idle.replace(Some(reader));
        String::from_utf8(bytes).map_err(std::io::Error::other)
    }

    fn connect(&self) -> std::io::Result<BufReader<TcpStream>> {
        let stream = TcpStream::connect(("127.0.0.1", self.port))?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(UNANSWERED))?;
        Ok(BufReader::new(stream))
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // The driver closes the browser and removes its profile, which it could not do if it were killed first. `send` may
        // panic, and a panic here, while another unwinds, would abort the whole test process.
        if !self.session.is_empty() {
            let _ = self.exchange("DELETE", &format!("/session/{}", self.session), "");
        }
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
