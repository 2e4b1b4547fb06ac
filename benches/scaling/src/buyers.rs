//! The load generator: clients that send purchases in a loop, each on its own connection.

use std::{cell::RefCell, net::SocketAddr, slice};

use futures_util::future::try_join_all;
use hyper::{Request, Response, Uri, body::Bytes, header};
use locklab_lab::http_client::Connection;
use locklab_locks::error::Cause;
use tokio::time::{self, Duration, Instant};

/// What the response to a successful purchase contains, from Locklab and from the baseline.
const SOLD: &str = r#""outcome":"sold""#;

/// A group of connected clients.
pub struct Crowd(Vec<Buyer>);

struct Buyer {
    connection: Connection,
    request: Request<Bytes>,
    /// The paths that it cycles through, and how many requests it has sent.
    paths: Vec<Uri>,
    sent: usize,
    /// The latencies of its last run, in seconds.
    latencies: Vec<f64>,
}

/// The totals of one load run.
#[derive(Debug, Clone, Copy, Default)]
pub struct Did {
    /// How many requests were answered.
    pub answers: f64,
    /// How many responses reported a sale.
    pub sold: f64,
    /// The duration of the run.
    pub seconds: f64,
}

impl Crowd {
    /// Connects one client per path and sends one warm-up request, to exclude setup costs.
    pub async fn gather(at: SocketAddr, paths: &[String]) -> Result<Self, Cause> {
        Self::connect(at, paths.iter().map(slice::from_ref)).await
    }

    /// Like [`Self::gather`], but each client cycles through several paths.
    pub async fn cycling(at: SocketAddr, paths: &[Vec<String>]) -> Result<Self, Cause> {
        Self::connect(at, paths.iter().map(Vec::as_slice)).await
    }

    async fn connect(
        at: SocketAddr,
        paths: impl Iterator<Item = &[String]>,
    ) -> Result<Self, Cause> {
        let mut crowd = Self(try_join_all(paths.map(|paths| Buyer::new(at, paths))).await?);
        crowd.act(Duration::ZERO).await?;
        Ok(crowd)
    }

    /// Sends `path` once on every existing connection.
    pub async fn ask(&mut self, path: &str) -> Result<Did, Cause> {
        for buyer in &mut self.0 {
            buyer.paths = vec![path.parse()?];
        }
        self.act(Duration::ZERO).await
    }

    /// Runs all clients in a closed loop for `during`, then waits for the requests in flight.
    pub async fn act(&mut self, during: Duration) -> Result<Did, Cause> {
        let began = Instant::now();
        let each = self.0.iter_mut().map(|buyer| buyer.act(began + during));
        let each = try_join_all(each).await?;
        let seconds = began.elapsed().as_secs_f64();
        let add = |all: Did, did: Did| Did {
            answers: all.answers + did.answers,
            sold: all.sold + did.sold,
            seconds,
        };
        Ok(each.into_iter().fold(Did::default(), add))
    }

    /// The latencies of the last closed-loop run, in seconds.
    pub fn latencies(&self) -> impl Iterator<Item = f64> {
        self.0.iter().flat_map(|buyer| buyer.latencies.iter().copied())
    }

    /// Sends a burst from all clients every `pace`, until dropped. Records each latency in seconds;
    /// an error counts as infinite.
    pub async fn come(
        &mut self,
        first: Instant,
        pace: Duration,
        took: &RefCell<Vec<f64>>,
    ) -> Result<(), Cause> {
        let each = self.0.iter_mut().map(|buyer| buyer.come(first, pace, took));
        try_join_all(each).await.map(|_| ())
    }
}

impl Buyer {
    async fn new(at: SocketAddr, paths: &[String]) -> Result<Self, Cause> {
        let request = Request::builder().header(header::HOST, at.to_string()).body(Bytes::new())?;
        let paths = paths.iter().map(|path| path.parse()).collect::<Result<_, _>>()?;
        let connection = Connection::open(at).await?;
        Ok(Self { connection, request, paths, sent: 0, latencies: Vec::new() })
    }

    async fn send(&mut self) -> Result<Response<Bytes>, Cause> {
        let mut request = self.request.clone();
        *request.uri_mut() = self.paths[self.sent % self.paths.len()].clone();
        self.sent += 1;
        self.connection.send(request).await
    }

    async fn come(
        &mut self,
        first: Instant,
        pace: Duration,
        took: &RefCell<Vec<f64>>,
    ) -> Result<(), Cause> {
        let mut turns = time::interval_at(first, pace);
        loop {
            // Measure from the scheduled time, to avoid coordinated omission.
            let turn = turns.tick().await;
            let answer = self.send().await?;
            let is_decided = answer.status().is_success();
            let waited = if is_decided { turn.elapsed().as_secs_f64() } else { f64::INFINITY };
            took.borrow_mut().push(waited);
        }
    }

    async fn act(&mut self, until: Instant) -> Result<Did, Cause> {
        let mut did = Did::default();
        self.latencies.clear();
        loop {
            let sent = Instant::now();
            let answer = self.send().await?;
            let answered = Instant::now();
            self.latencies.push((answered - sent).as_secs_f64());
            did.answers += 1.0;
            if str::from_utf8(answer.body()).is_ok_and(|body| body.contains(SOLD)) {
                did.sold += 1.0;
            }
            if answered >= until {
                return Ok(did);
            }
        }
    }
}
