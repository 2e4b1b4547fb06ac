//! A TCP fault proxy that can switch its upstream. It can hold back one connection's replies, or
//! its commands from a chosen one on, to simulate a network delay or a crash between two commands.

use std::{
    os::fd::AsFd,
    sync::{
        Arc, LazyLock, Weak,
        atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed},
    },
};

use futures_util::future::join;
use parking_lot::Mutex;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{
        TcpListener, TcpStream,
        tcp::{OwnedReadHalf, OwnedWriteHalf},
    },
    runtime::{self, Runtime},
    sync::watch,
};

use crate::support::polling::until;

/// A separate runtime for proxies, which must keep forwarding while a test blocks, as it does when
/// it starts a server.
pub static PROXY_RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    let mut builder = runtime::Builder::new_multi_thread();
    builder.worker_threads(1).enable_all().build().unwrap()
});

/// Listens on a free port, in that runtime.
pub async fn listen() -> TcpListener {
    PROXY_RUNTIME.spawn(TcpListener::bind("127.0.0.1:0")).await.unwrap().unwrap()
}

/// What the proxy does with commands.
#[derive(Clone, Debug)]
enum Rule {
    /// Passes everything on.
    Pass,
    /// Holds back, for every connection that sends this text, the chunk that contains it and all
    /// that follows; but first lets that many of them through.
    HoldAt(String, Arc<AtomicUsize>),
    /// Passes commands on, and holds back the replies to those that contain this text.
    HoldReplyTo(String),
    /// Forwards everything, replacing the first text by the second.
    Replace(String, String),
    /// Ends every connection that is held, and passes everything else on.
    Cut,
}

impl Rule {
    fn holds_nothing(&self) -> bool {
        matches!(self, Self::Pass | Self::Cut)
    }
}

/// How the proxy closes its connections to the server.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Closing {
    Fin,
    Rst,
}

/// A connection, as a NAT gateway tracks it.
#[derive(Default)]
struct Flow {
    /// Whether the client has sent nothing since [`Proxy::mark_idle`].
    is_idle: AtomicBool,
    is_dropped: AtomicBool,
}

/// A running proxy.
pub struct Proxy {
    /// Where it listens.
    pub address: String,
    /// Where new connections lead.
    target: watch::Sender<String>,
    rule: watch::Sender<Rule>,
    /// How many connections are held.
    held: watch::Sender<usize>,
    /// Closes the connections that exist when it changes.
    disconnect: watch::Sender<Closing>,
    /// How many connections there were.
    clients: Arc<AtomicUsize>,
    requests: Arc<AtomicUsize>,
    flows: Arc<Mutex<Vec<Weak<Flow>>>>,
}

impl Proxy {
    /// Listens on a free port and passes everything on to that server, which is named by its URL or
    /// its address.
    pub async fn start(server: &str) -> Self {
        let listener = listen().await;
        let address = listener.local_addr().unwrap().to_string();
        let clients = Arc::new(AtomicUsize::new(0));
        let accepted = Arc::clone(&clients);
        let (target, targets) = watch::channel(address_of(server));
        let (rule, rules) = watch::channel(Rule::Pass);
        let held = watch::Sender::new(0);
        let count = held.clone();
        let disconnect = watch::Sender::new(Closing::Fin);
        let disconnects = disconnect.clone();
        let requests = Arc::new(AtomicUsize::new(0));
        let total = Arc::clone(&requests);
        let flows = Arc::<Mutex<Vec<Weak<Flow>>>>::default();
        let tracked = Arc::clone(&flows);
        PROXY_RUNTIME.spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                accepted.fetch_add(1, Relaxed);
                let flow = Arc::<Flow>::default();
                tracked.lock().push(Arc::downgrade(&flow));
                let rules = rules.clone();
                let count = count.clone();
                let counter = RequestCounter { total: Arc::clone(&total), http2: None };
                let mut disconnected = disconnects.subscribe();
                let target = targets.borrow().clone();
                tokio::spawn(async move {
                    let Ok(server) = TcpStream::connect(target).await else { return };
                    client.set_nodelay(true).ok();
                    server.set_nodelay(true).ok();
                    // Keeps the socket open until it is known how to close it.
                    let socket = server.as_fd().try_clone_to_owned().unwrap();
                    let (from_client, to_client) = client.into_split();
                    let (from_server, to_server) = server.into_split();
                    let mute = watch::Sender::new(false);
                    let back = forward_replies(
                        from_server,
                        to_client,
                        rules.clone(),
                        count.clone(),
                        mute.clone(),
                    );
                    let forth = forward(from_client, to_server, rules, count, mute, counter, &flow);
                    tokio::select! {
                        _ = join(forth, back) => {}
                        Ok(()) = disconnected.changed() => {}
                    }
                    if *disconnected.borrow() == Closing::Rst {
                        TcpStream::from_std(socket.into()).unwrap().set_zero_linger().unwrap();
                    }
                });
            }
        });
        Self { address, target, rule, held, disconnect, clients, requests, flows }
    }

    /// Where a client of Redis finds it.
    pub fn url(&self) -> String {
        format!("redis://{}", self.address)
    }

    /// Routes new connections to that server, as after a failover behind one address.
    pub fn set_upstream(&self, server: &str) {
        self.target.send_replace(address_of(server));
    }

    /// Closes all current connections. None of them may be held: [`Self::cut`] closes those.
    pub fn disconnect(&self) {
        self.disconnect.send_replace(Closing::Fin);
    }

    /// Like [`Self::disconnect`], with an RST: the server's next write fails at once. Returns when
    /// the connections are closed.
    pub async fn reset_connections(&self) {
        let flows: Vec<Weak<Flow>> = self.flows.lock().clone();
        self.disconnect.send_replace(Closing::Rst);
        let are_closed = async || flows.iter().all(|flow| flow.strong_count() == 0);
        until("the connections are reset", are_closed).await;
    }

    /// Counts each current connection as idle until its client sends something.
    pub fn mark_idle(&self) {
        for flow in self.flows(false) {
            flow.is_idle.store(true, Relaxed);
        }
    }

    /// How many connections have been used since [`Self::mark_idle`].
    pub fn active_connections(&self) -> usize {
        self.flows(false).len()
    }

    /// Discards all further commands of the idle connections without closing them, as a NAT gateway
    /// does after its idle timeout. Returns their count.
    pub fn drop_idle(&self) -> usize {
        let idle = self.flows(true);
        for flow in &idle {
            flow.is_dropped.store(true, Relaxed);
        }
        idle.len()
    }

    fn flows(&self, is_idle: bool) -> Vec<Arc<Flow>> {
        let flows = self.flows.lock();
        let open = flows.iter().filter_map(Weak::upgrade);
        open.filter(|flow| flow.is_idle.load(Relaxed) == is_idle).collect()
    }

    /// How many connections there were.
    pub fn clients(&self) -> usize {
        self.clients.load(Relaxed)
    }

    /// How many requests clients have sent. A pipeline that is sent at once counts as one.
    pub fn requests(&self) -> usize {
        self.requests.load(Relaxed)
    }

    /// From now on, holds back every connection that sends this text.
    pub fn hold_at(&self, text: &str) {
        self.hold_after(0, text);
    }

    /// Like `hold_at`, but first lets `others` chunks with this text through.
    pub fn hold_after(&self, others: usize, text: &str) {
        self.rule.send_replace(Rule::HoldAt(text.to_owned(), Arc::new(others.into())));
    }

    /// From now on, a connection that sends this text gets no more replies.
    pub fn hold_reply_to(&self, text: &str) {
        self.rule.send_replace(Rule::HoldReplyTo(text.to_owned()));
    }

    /// From now on, replaces `text` in commands by another of the same length.
    pub fn replace(&self, text: &str, by: &str) {
        assert_eq!(text.len(), by.len(), "messages have their length before them");
        self.rule.send_replace(Rule::Replace(text.to_owned(), by.to_owned()));
    }

    /// From now on, inserts `suffix` after `text`, for a protocol without length prefixes.
    pub fn insert_after(&self, text: &str, suffix: &str) {
        self.rule.send_replace(Rule::Replace(text.to_owned(), format!("{text}{suffix}")));
    }

    /// Waits until a connection is held.
    pub async fn held(&self) {
        self.held.subscribe().wait_for(|held| *held > 0).await.unwrap();
    }

    pub fn held_connections(&self) -> usize {
        *self.held.borrow()
    }

    /// Lets everything pass, what was held included.
    pub fn pass(&self) {
        self.rule.send_replace(Rule::Pass);
    }

    /// Closes every held connection, discarding its held data, and forwards everything else.
    pub fn cut(&self) {
        self.rule.send_replace(Rule::Cut);
    }

    /// Lets everything pass, and waits until nothing is held any more.
    pub async fn drain(&self) {
        self.pass();
        self.held.subscribe().wait_for(|held| *held == 0).await.unwrap();
    }
}

/// Counts the requests of one connection: each chunk that the client sends. HTTP/2 also sends
/// acknowledgements, and a request in several frames, so only its HEADERS frames count.
struct RequestCounter {
    total: Arc<AtomicUsize>,
    /// The incomplete frame so far, if the connection speaks HTTP/2.
    http2: Option<Vec<u8>>,
}

impl RequestCounter {
    fn count(&mut self, mut chunk: &[u8]) {
        const FRAME_HEADER: usize = 9;
        const HEADERS: u8 = 1;
        if let Some(rest) = chunk.strip_prefix(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n") {
            (self.http2, chunk) = (Some(Vec::new()), rest);
        }
        let Some(frames) = &mut self.http2 else {
            self.total.fetch_add(1, Relaxed);
            return;
        };
        frames.extend_from_slice(chunk);
        while let [high, middle, low, kind, ..] = frames[..] {
            let size = FRAME_HEADER + u32::from_be_bytes([0, high, middle, low]) as usize;
            if frames.len() < size {
                break;
            }
            self.total.fetch_add(usize::from(kind == HEADERS), Relaxed);
            frames.drain(..size);
        }
    }
}

fn address_of(server: &str) -> String {
    server.rsplit_once("://").map_or(server, |(_, address)| address).to_owned()
}

/// Waits, counted as held, until everything may pass. False: the connection is to end instead.
async fn hold(rules: &mut watch::Receiver<Rule>, held: &watch::Sender<usize>) -> bool {
    held.send_modify(|held| *held += 1);
    // Fails only when the proxy has been dropped.
    let is_cut =
        rules.wait_for(Rule::holds_nothing).await.is_ok_and(|rule| matches!(*rule, Rule::Cut));
    held.send_modify(|held| *held -= 1);
    !is_cut
}

/// Passes commands on; tells `mute` when their replies are to be held back.
async fn forward(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    mut rules: watch::Receiver<Rule>,
    held: watch::Sender<usize>,
    mute: watch::Sender<bool>,
    mut counter: RequestCounter,
    flow: &Flow,
) {
    let mut chunk = vec![0; 64 * 1024];
    loop {
        // A client that closes while it is held has sent what it sent: that is still delivered.
        let Ok(mut length @ 1..) = from.read(&mut chunk).await else { return };
        if flow.is_dropped.load(Relaxed) {
            continue;
        }
        flow.is_idle.store(false, Relaxed);
        counter.count(&chunk[..length]);
        let text = String::from_utf8_lossy(&chunk[..length]).into_owned();
        let is_held = match &*rules.borrow() {
            Rule::HoldAt(at, others) => {
                let others = || others.try_update(Relaxed, Relaxed, |left| left.checked_sub(1));
                text.contains(at.as_str()) && others().is_err()
            }
            Rule::HoldReplyTo(at) => {
                if text.contains(at.as_str()) {
                    mute.send_replace(true);
                }
                false
            }
            Rule::Replace(text, by) => {
                let mut windows = chunk[..length].windows(text.len());
                if let Some(at) = windows.position(|window| window == text.as_bytes()) {
                    chunk.splice(at..at + text.len(), by.bytes());
                    length += by.len() - text.len();
                }
                false
            }
            Rule::Pass | Rule::Cut => false,
        };
        if is_held && !hold(&mut rules, &held).await {
            return;
        }
        if to.write_all(&chunk[..length]).await.is_err() {
            return;
        }
    }
}

/// Passes replies back, except while they are to be held.
async fn forward_replies(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    mut rules: watch::Receiver<Rule>,
    held: watch::Sender<usize>,
    mute: watch::Sender<bool>,
) {
    let mut chunk = vec![0; 64 * 1024];
    loop {
        let Ok(length @ 1..) = from.read(&mut chunk).await else { return };
        if mute.send_replace(false) && !hold(&mut rules, &held).await {
            return;
        }
        if to.write_all(&chunk[..length]).await.is_err() {
            return;
        }
    }
}
