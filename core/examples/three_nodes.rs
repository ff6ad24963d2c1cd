//! Three nodes that talk over TCP and answer `curl`:
//!
//! ```sh
//! cargo run -p ringside-core --features serde --example three_nodes
//! curl -X PUT -d milk http://127.0.0.1:7001/cart
//! curl -i http://127.0.0.1:7002/cart
//! ```
//!
//! Each node runs [`run`] on its own thread. That loop is all that a host needs around a [`Node`]. Clients and peers connect
//! over HTTP, one request per connection: see [`respond`]. Messages are not authenticated, so listen on loopback only.

use ringside_core::*;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::error::Error;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant, SystemTime};
use std::{env, fs, thread};

type Fallible<T> = Result<T, Box<dyn Error>>;

/// An item in a node's inbox.
enum Mail {
    /// A message from another node.
    Message(Envelope),
    /// A client request, with the channel for its response.
    Asked(Key, Ask, Sender<Answer>),
}

/// A monotonic clock that continues across restarts, because hints on disk store timestamps.
#[derive(Clone, Copy)]
struct Clock {
    /// The time since 1970 at `begun`.
    before: Duration,
    begun: Instant,
}

/// The maximum request size, in bytes.
const MOST: u64 = 1 << 24;

fn main() -> Fallible<()> {
    let folder = env::args_os().nth(1).map_or_else(|| env::temp_dir().join("ringside"), PathBuf::from);
    let listen =
        |port| TcpListener::bind(("127.0.0.1", port)).map_err(|error| format!("127.0.0.1:{port}: {error}"));
    start((7001..7004).map(listen).collect::<Result<_, _>>()?, &folder)?;
    println!("A, B and C answer at http://127.0.0.1:7001 to 7003. Their disks are in {}.", folder.display());
    loop {
        thread::park();
    }
}

/// Starts a node for each of the three listeners. Each has a file in `folder` as its disk.
pub(crate) fn start(listeners: Vec<TcpListener>, folder: &Path) -> Fallible<()> {
    let config = Config { timeout: Span::from_secs(5), ..Config::default() };
    let cluster = Cluster::new(config, &["A", "B", "C"])?;
    let addresses: Vec<SocketAddr> =
        listeners.iter().map(TcpListener::local_addr).collect::<Result<_, _>>()?;
    let clock =
        Clock { before: SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?, begun: Instant::now() };
    fs::create_dir_all(folder)?;
    for ((id, name), listener) in cluster.nodes().zip(listeners) {
        let file = folder.join(format!("{name}.json"));
        let disk = load(&file).map_err(|error| format!("{}: {error}", file.display()))?;
        // A boot number must never repeat, even if the disk is lost, so use the seconds since 1970.
        let boot = u32::try_from(clock.before.as_secs())?;
        let node = cluster.start(Start { id, boot, seed: boot.into(), at: clock.now() }, disk)?;
        let (sender, mail) = mpsc::channel();
        let addresses = addresses.clone();
        thread::spawn(move || {
            let Err(error) = run(node, clock, &mail, &addresses, &file);
            eprintln!("a node stops: {}: {error}", file.display());
        });
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let sender = sender.clone();
                thread::spawn(move || serve(&stream, &sender));
            }
        });
    }
    Ok(())
}

/// The run loop: passes inputs to the node, persists its disk, and sends its output.
fn run(
    mut node: Node,
    clock: Clock,
    mail: &Receiver<Mail>,
    addresses: &[SocketAddr],
    file: &Path,
) -> io::Result<Infallible> {
    let (mut out, mut clients) = (Outbox::new(), BTreeMap::new());
    loop {
        let until = |(at, _): (Time, Wake)| Duration::from_micros(at.since(clock.now()).as_micros());
        let input = match mail.recv_timeout(node.next_wake().map_or(Duration::MAX, until)) {
            Ok(Mail::Message(envelope)) => Input::Delivered(envelope),
            Ok(Mail::Asked(key, ask, client)) => {
                // The id is unique across the cluster, because handling one input takes longer than 1 µs.
                let id = RequestId(clock.now().as_micros() * 3 + u64::from(node.id().0));
                clients.insert(id, client);
                Input::Asked(Request { id, key, ask })
            }
            Err(RecvTimeoutError::Timeout) => Input::Woke,
            Err(RecvTimeoutError::Disconnected) => return Err(ErrorKind::BrokenPipe.into()),
        };
        node.handle(Now::at(clock.now()), input, &mut out);
        // Persist first: any state that others learn of must survive a crash.
        store(file, node.disk())?;
        for item in out.drain() {
            match item {
                // Send errors are ignored: the protocol tolerates lost messages.
                Out::Send(envelope) => drop(send(addresses, &envelope)),
                Out::Reply(request, answer) => {
                    if let Some(client) = clients.remove(&request) {
                        drop(client.send(answer));
                    }
                }
                Out::Note(_) => {}
            }
        }
    }
}

impl Clock {
    fn now(self) -> Time {
        let micros = (self.before + self.begun.elapsed()).as_micros();
        Time::from_micros(u64::try_from(micros).expect("that is 500,000 years"))
    }
}

/// Reads a disk; an empty one if there is no such file.
fn load(file: &Path) -> Fallible<Disk> {
    match fs::read(file) {
        Ok(bytes) => Ok(serde_json::from_slice(&bytes)?),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Disk::default()),
        Err(error) => Err(error.into()),
    }
}

/// Replaces the disk file atomically, so that a crash of this program leaves either the old or the new contents.
fn store(file: &Path, disk: &Disk) -> io::Result<()> {
    let new = file.with_extension("new");
    fs::write(&new, serde_json::to_vec(disk)?)?;
    fs::rename(new, file)
}

/// Sends a message to another node.
fn send(addresses: &[SocketAddr], envelope: &Envelope) -> io::Result<()> {
    // This may be a reply to a sender that does not exist.
    let Some(to) = addresses.get(envelope.to.index()) else { return Ok(()) };
    let body = serde_json::to_string(envelope)?;
    let request = format!("POST / HTTP/1.1\r\nHost: {to}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
    TcpStream::connect(to)?.write_all(request.as_bytes())
}

/// Serves one request. Write errors are ignored, since the client may have disconnected.
fn serve(mut stream: &TcpStream, node: &Sender<Mail>) {
    let (head, body) =
        respond(stream, node).unwrap_or_else(|error| ("400 Bad Request".to_owned(), format!("{error}\n")));
    // HTTP forbids this header in a 204 response.
    let length =
        if head.starts_with("204") { String::new() } else { format!("Content-Length: {}\r\n", body.len()) };
    let answer = format!("HTTP/1.1 {head}\r\n{length}Connection: close\r\n\r\n{body}");
    drop(stream.write_all(answer.as_bytes()));
}

/// Executes a request and returns the response head and body. The path is the key. `GET`, `PUT` and `DELETE` are client
/// requests. Their response has a `Context` header, and a put that sends it back supersedes the versions returned. `POST`
/// carries a message from another node.
fn respond(stream: &TcpStream, node: &Sender<Mail>) -> Fallible<(String, String)> {
    stream.set_read_timeout(Some(Duration::from_secs(5)))?;
    let mut reader = BufReader::new(stream.take(MOST));
    let mut head = String::new();
    // The head ends with an empty line.
    while reader.read_line(&mut head)? > 2 {}
    let mut words = head.split_whitespace();
    let (method, path) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let header = |wanted: &str| {
        let mut headers = head.lines().filter_map(|line| line.split_once(':'));
        headers.find(|(name, _)| name.eq_ignore_ascii_case(wanted)).map(|(_, value)| value.trim())
    };
    let length: Option<u64> = header("Content-Length").map(str::parse).transpose()?;
    let mut body = String::new();
    if reader.take(length.unwrap_or(0)).read_to_string(&mut body)? as u64 != length.unwrap_or(0) {
        return Err("the body is shorter than its Content-Length".into());
    }
    let context = header("Context").map(serde_json::from_str).transpose()?;
    let ask = match method {
        "POST" => {
            node.send(Mail::Message(serde_json::from_str(&body)?))?;
            return Ok(("204 No Content".to_owned(), String::new()));
        }
        "GET" => Ask::Get,
        "PUT" if length.is_none() => return Err("a put needs a Content-Length".into()),
        "PUT" if body.len() <= Value::MAX_BYTES => Ask::Put { value: Value::new(&body), context },
        "PUT" => return Err(format!("a value has at most {} bytes", Value::MAX_BYTES).into()),
        "DELETE" => Ask::Delete { context },
        _ => return Err("this takes GET, PUT and DELETE, with a key as the path".into()),
    };
    let key = path.trim_start_matches('/');
    if key.is_empty() || key.len() > Key::MAX_BYTES {
        return Err(format!("a key has 1 to {} bytes, as in /cart", Key::MAX_BYTES).into());
    }
    let (key, (client, answer)) = (Key::new(key), mpsc::channel());
    node.send(Mail::Asked(key.clone(), ask, client))?;
    match answer.recv()?.outcome {
        Outcome::Found(versions) | Outcome::Stored(versions) => {
            let context = serde_json::to_string(&Context::new(key, versions.clock().clone()))?;
            let values: String = versions.values().map(|value| format!("{value}\n")).collect();
            Ok((format!("200 OK\r\nContext: {context}"), values))
        }
        failure @ (Outcome::Refused(_) | Outcome::TimedOut { .. } | Outcome::NotRepaired { .. }) => {
            Ok(("503 Service Unavailable".to_owned(), format!("{failure:?}\n")))
        }
    }
}
