//! Locklab servers for tests: the real binary in its own process, on a free port.

use std::{
    fs,
    io::{BufRead, BufReader, Read},
    iter,
    process::{Child, ChildStderr, Command, ExitStatus, Stdio},
    time::Duration,
};

use futures_util::future::{join, join_all};
use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use reqwest::{
    Body, Client, Method, Response, StatusCode,
    header::{HeaderName, HeaderValue},
    redirect::Policy,
};
use serde_json::Value;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    task::{self, JoinHandle},
};

use crate::support::{
    backends::Backends, binary::command, openapi_contract::Contract, polling::until,
};

/// A running `locklab`; killed when dropped.
pub struct Server {
    child: Child,
    /// Its stderr, until a test takes it.
    pub log: Option<ChildStderr>,
    pub url: String,
    /// The Redis that it printed.
    pub redis: String,
    client: Client,
    /// Keeps its dedicated backends alive.
    _backends: Option<Backends>,
}

impl Server {
    /// Starts `locklab` with these arguments on a free port, and waits until it listens.
    pub fn start(arguments: &[&str]) -> Self {
        Self::start_with_log(arguments).discard_log()
    }

    /// Discards the log. It is still read, because a full pipe would block the server.
    pub fn discard_log(mut self) -> Self {
        let mut log = self.log.take().unwrap();
        std::thread::spawn(move || std::io::copy(&mut log, &mut std::io::sink()));
        self
    }

    /// Starts a server with backends for every strategy.
    pub async fn full(arguments: &[&str]) -> Self {
        let backends = Backends::start().await;
        let mut server = backends.server(arguments);
        server._backends = Some(backends);
        server
    }

    /// Like [`Self::start`], without blocking the test's other tasks.
    pub async fn start_async(arguments: &[&str]) -> Self {
        let arguments: Vec<String> = arguments.iter().map(|&it| it.to_owned()).collect();
        let start = move || Self::start(&arguments.iter().map(String::as_str).collect::<Vec<_>>());
        task::spawn_blocking(start).await.unwrap()
    }

    /// Like [`Self::start`], but leaves the log unread.
    pub fn start_with_log(arguments: &[&str]) -> Self {
        Self::run(command(arguments))
    }

    /// Spawns a command that runs `locklab`, and waits until it listens. The log is left unread.
    pub fn run(mut command: Command) -> Self {
        let mut child = command
            .args(["--listen", "127.0.0.1:0"])
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("locklab starts");
        let mut banner = BufReader::new(child.stdout.take().unwrap());
        let mut line = || {
            let mut line = String::new();
            banner.read_line(&mut line).unwrap();
            line.trim().to_owned()
        };
        let first = line();
        let Some((_, url)) = first.split_once(" on ") else {
            let mut log = String::new();
            child.stderr.take().unwrap().read_to_string(&mut log).unwrap();
            panic!("locklab did not start: {log}");
        };
        let is_last = |it: &String| it.is_empty() || it.starts_with("try ");
        let rest = Vec::from_iter(iter::repeat_with(line).take_while(|it| !is_last(it)));
        let passwords = rest.iter().find_map(|it| it.strip_prefix("passwords "));
        let in_own_mounts = |path| fs::read_to_string(format!("/proc/{}/root{path}", child.id()));
        let read = |path| fs::read_to_string(path).or_else(|_| in_own_mounts(path)).unwrap();
        let backends = passwords.map_or(rest[0].clone(), read);
        let redis = backends.split_whitespace().nth(1).unwrap().to_owned();
        // Longer than any lock wait.
        let client = Client::builder().timeout(Duration::from_secs(90)).redirect(Policy::none());
        let client = client.build().unwrap();
        Self {
            log: child.stderr.take(),
            child,
            url: url.to_owned(),
            redis,
            client,
            _backends: None,
        }
    }

    pub fn pid(&self) -> i32 {
        self.child.id().try_into().unwrap()
    }

    pub fn signal(&self, signal: Signal) {
        signal::kill(Pid::from_raw(self.pid()), signal).unwrap();
    }

    /// Waits for the process to end by itself.
    pub async fn wait(mut self) -> ExitStatus {
        task::spawn_blocking(move || self.child.wait().unwrap()).await.unwrap()
    }

    /// Stops it, and waits until it has ended.
    pub async fn terminate(self) -> ExitStatus {
        self.signal(Signal::SIGTERM);
        self.wait().await
    }

    pub fn request(&self, method: Method, path: &str) -> reqwest::RequestBuilder {
        self.client.request(method, format!("{}{path}", self.url))
    }

    /// Sends a request, and validates the response against the OpenAPI document.
    pub async fn exchange(&self, request: reqwest::RequestBuilder) -> Reply {
        let request = request.build().unwrap();
        let method = request.method().clone();
        let url = request.url().clone();
        let body = request.body().and_then(Body::as_bytes).unwrap_or_default();
        let headers = request.headers();
        let body = String::from_utf8_lossy(body);
        let asked = format!("{method} {url} {headers:?} {body:.200}");
        let response = self.client.execute(request).await.expect("a reply");
        let reply = Reply { request: asked, ..Reply::read(response).await };
        Contract::get().check(&method, url.path(), &reply);
        reply
    }

    pub async fn get(&self, path: &str) -> Reply {
        self.exchange(self.request(Method::GET, path)).await
    }

    pub async fn post(&self, path: &str) -> Reply {
        self.exchange(self.request(Method::POST, path)).await
    }

    /// Sends a POST with an idempotency key.
    pub async fn post_with_key(&self, path: &str, key: &str) -> Reply {
        self.exchange(self.request(Method::POST, path).header("idempotency-key", key)).await
    }

    /// Runs `other` while waiting for the response.
    pub async fn post_while(&self, path: &str, other: impl Future<Output = ()>) -> Reply {
        join(self.post(path), other).await.0
    }

    pub async fn post_json(&self, path: &str, body: &Value) -> Reply {
        self.exchange(self.request(Method::POST, path).json(body)).await
    }

    /// Starts a purchase in the background.
    pub fn begin(&self, path: &str) -> JoinHandle<reqwest::Result<Response>> {
        tokio::spawn(self.request(Method::POST, path).send())
    }

    /// Starts a purchase, and disconnects once `other` completes. Returns the output of `other`.
    pub async fn disconnect_after<T>(&self, path: &str, other: impl Future<Output = T>) -> T {
        tokio::select! {
            reply = self.request(Method::POST, path).send() => panic!("too soon: {reply:?}"),
            done = other => done,
        }
    }

    /// Starts a purchase, and kills the server once `other` completes.
    pub async fn kill_during(&self, path: &str, other: impl Future<Output = ()>) {
        let kill = async {
            other.await;
            self.signal(Signal::SIGKILL);
        };
        let (reply, ()) = tokio::join!(self.request(Method::POST, path).send(), kill);
        assert!(reply.is_err(), "the server died");
    }

    /// Puts units on sale.
    pub async fn reset(&self, product: &str, stock: u64) {
        self.reset_with_query(&format!("product={product}&stock={stock}")).await;
    }

    /// Puts as many units of each product on sale.
    pub async fn reset_each(&self, products: &[&str], stock: u64) {
        for product in products {
            self.reset(product, stock).await;
        }
    }

    /// Resets a product in one strategy's store only, which is much faster than in all.
    pub async fn reset_for(&self, lock: &str, product: &str, stock: u64) {
        self.reset_with_query(&format!("product={product}&stock={stock}&lock={lock}")).await;
    }

    async fn reset_with_query(&self, parameters: &str) {
        let path = format!("/reset?{parameters}");
        // A backend that the test has just restored may not be connected yet.
        until("the product is on sale", async || self.post(&path).await.status == StatusCode::OK)
            .await;
    }

    /// Sends that many purchases simultaneously, and returns the responses. The sockets are
    /// connected beforehand, because connecting one by one would serialize the requests.
    pub async fn race(&self, clients: usize, query: &str) -> Vec<Reply> {
        let address = self.url.trim_start_matches("http://");
        let connect = (0..clients).map(|_| TcpStream::connect(address));
        let mut sockets =
            join_all(connect).await.into_iter().collect::<Result<Vec<_>, _>>().unwrap();
        let order = format!(
            "POST /purchase?{query} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n"
        );
        for socket in &mut sockets {
            socket.write_all(order.as_bytes()).await.unwrap();
        }
        let replies = sockets.into_iter().map(|socket| Reply::read_from(socket, query));
        let replies = join_all(replies).await;
        for reply in &replies {
            Contract::get().check(&Method::POST, "/purchase", reply);
        }
        replies
    }

    /// Waits until it is ready.
    pub async fn wait_until_ready(&self) {
        until("it is ready", async || self.get("/readyz").await.status == StatusCode::OK).await;
    }

    /// The audit of a product.
    pub async fn audit(&self, product: &str) -> Value {
        self.get(&format!("/audit/{product}")).await.json
    }

    /// The audit of a product in one strategy's store.
    pub async fn audit_for(&self, lock: &str, product: &str) -> Value {
        self.get(&format!("/audit/{product}?lock={lock}")).await.json
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // Only fails when it has ended already.
        self.child.kill().ok();
        self.child.wait().ok();
    }
}

/// A reply, read to its end.
#[derive(Debug)]
pub struct Reply {
    /// The request, for failure messages.
    request: String,
    pub status: StatusCode,
    pub headers: reqwest::header::HeaderMap,
    pub text: String,
    /// Null if the reply is not JSON.
    pub json: Value,
}

impl Reply {
    pub async fn read(response: Response) -> Self {
        let asked = response.url().to_string();
        let status = response.status();
        let headers = response.headers().clone();
        let text = response.text().await.unwrap();
        let json = serde_json::from_str(&text).unwrap_or_default();
        Self { request: asked, status, headers, text, json }
    }

    /// The reply to a purchase that was begun.
    pub async fn to(pending: JoinHandle<reqwest::Result<Response>>) -> Self {
        Self::read(pending.await.unwrap().unwrap()).await
    }

    /// Reads a reply without a client: to the end of the connection.
    async fn read_from(mut socket: TcpStream, asked: &str) -> Self {
        let mut bytes = Vec::new();
        socket.read_to_end(&mut bytes).await.unwrap();
        let reply = String::from_utf8(bytes).unwrap();
        let (head, text) = reply.split_once("\r\n\r\n").expect("a whole reply");
        let (status, fields) = head.split_once("\r\n").unwrap();
        let status = status.split(' ').nth(1).unwrap().parse().unwrap();
        let fields = fields.lines().filter_map(|field| field.split_once(": "));
        let field = |(name, value): (&str, &str)| {
            (HeaderName::try_from(name).unwrap(), HeaderValue::try_from(value).unwrap())
        };
        let json = serde_json::from_str(text).unwrap_or_default();
        let headers = fields.map(field).collect();
        let text = text.to_owned();
        Self { request: asked.to_owned(), status, headers, text, json }
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }

    /// Fails unless it has this status.
    #[track_caller]
    pub fn with_status(self, status: u16) -> Self {
        assert_eq!(self.status.as_u16(), status, "{}: {}", self.request, self.text);
        self
    }

    /// Fails unless the purchase ended so.
    #[track_caller]
    pub fn assert_outcome(self, outcome: &str) -> Self {
        assert_eq!(self.outcome(), outcome, "{}: {}", self.request, self.text);
        self
    }

    /// Fails unless the purchase was not executed for a server-side reason.
    #[track_caller]
    pub fn assert_unavailable(self) -> Self {
        assert_eq!(self.header("retry-after"), "1", "{}: {}", self.request, self.text);
        self.with_status(503).assert_outcome("unavailable")
    }

    /// How the purchase ended.
    pub fn outcome(&self) -> &str {
        self.json["outcome"].as_str().unwrap_or_else(|| panic!("no outcome: {}", self.text))
    }
}

/// Fails unless exactly this many units were sold and the audit passed.
#[track_caller]
pub fn assert_sold(audit: &Value, units: impl Into<Value>) {
    assert_eq!((&audit["sold"], &audit["ok"]), (&units.into(), &true.into()), "{audit}");
}

/// How many of the replies have that outcome.
pub fn count(replies: &[Reply], outcome: &str) -> usize {
    replies.iter().filter(|reply| reply.outcome() == outcome).count()
}
