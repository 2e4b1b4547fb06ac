//! Round trips from one sale of a hot key to the next, as `docs/benchmarks.md` lists them.
//!
//! Proxies forward Locklab's requests in rounds, and the ledger is read between rounds. A request
//! that depends on a reply cannot be in the same round, so the rounds between two sales are the
//! round trips that cannot overlap. A slow machine can add a round, but never save one.

use std::{collections::BTreeMap, mem, sync::Arc};

use futures_util::future::join_all;
use locklab_shop::{
    registry::Definition,
    strategy::{Family, server::Store},
};
use parking_lot::Mutex;
use tokio::{
    io::{self, AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    sync::mpsc,
    time::{self, Duration},
};

use crate::support::{
    backends::Backends,
    cpu_budget::{Share, reserve},
    locklab_server::{Server, count},
    proxy::{PROXY_RUNTIME, listen},
};

const PAGE: &str = include_str!("../../../docs/benchmarks.md");
/// The clients of one race. All of them fit into a database's queue.
const CLIENTS: usize = 6;
/// How many handoffs must have the expected count.
const AGREEING: usize = 4;
const RACES_MAX: usize = 20;
/// A round begins when Locklab has sent nothing for this long.
const QUIET: Duration = Duration::from_millis(10);
/// A queue's consumer keeps the next ticket for only 50 ms, which two rounds must not outlast.
const QUEUE_QUIET: Duration = Duration::from_millis(2);

/// Bytes that wait for the next round, and their connection.
type Request = (mpsc::UnboundedSender<Vec<u8>>, Vec<u8>);

/// Holds back the requests of all its proxies. `None` while they pass.
#[derive(Clone, Default)]
struct Gate(Arc<Mutex<Option<Vec<Request>>>>);

impl Gate {
    /// Starts a proxy to `upstream`, and returns its address.
    async fn proxy(&self, upstream: &str) -> String {
        let listener = listen().await;
        let address = listener.local_addr().unwrap().to_string();
        let (gate, upstream) = (self.clone(), upstream.to_owned());
        PROXY_RUNTIME.spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(gate.clone().forward(client, upstream.clone()));
            }
        });
        address
    }

    async fn forward(self, mut client: TcpStream, upstream: String) -> io::Result<()> {
        let mut server = TcpStream::connect(upstream).await?;
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let (mut from_client, mut to_client) = client.split();
        let (mut from_server, mut to_server) = server.split();
        let (connection, mut released) = mpsc::unbounded_channel();
        let mut chunk = vec![0; 64 * 1024];
        let requests = async {
            loop {
                tokio::select! {
                    Some::<Vec<u8>>(bytes) = released.recv() => to_server.write_all(&bytes).await?,
                    length = from_client.read(&mut chunk) => match length? {
                        0 => return Ok(()),
                        length => {
                            // Otherwise, Nagle's algorithm may defer a pipelined request by a round.
                            from_client.as_ref().set_quickack(true)?;
                            self.submit((connection.clone(), chunk[..length].to_vec()));
                        }
                    },
                }
            }
        };
        tokio::select! {
            ended = requests => ended,
            ended = io::copy(&mut from_server, &mut to_client) => ended.map(drop),
        }
    }

    fn submit(&self, request: Request) {
        match &mut *self.0.lock() {
            Some(held) => held.push(request),
            None => release([request]),
        }
    }

    /// Takes the requests of the next round.
    async fn next_round(&self, quiet: Duration) -> Vec<Request> {
        let mut seen = 0;
        loop {
            time::sleep(quiet).await;
            let mut held = self.0.lock();
            let held = held.get_or_insert_default();
            if seen > 0 && seen == held.len() {
                return mem::take(held);
            }
            seen = held.len();
        }
    }

    fn open(&self) {
        let mut held = self.0.lock();
        release(held.take().unwrap_or_default());
    }
}

fn release(requests: impl IntoIterator<Item = Request>) {
    for (connection, bytes) in requests {
        connection.send(bytes).ok();
    }
}

async fn units_sold(backends: &Backends, strategy: &Definition) -> usize {
    let sql = format!("SELECT COUNT(*) FROM locklab_orders WHERE product = '{}'", strategy.name);
    let sold: i64 = match strategy.store {
        Store::Redis => {
            backends.redis.send(&["HGET", &format!("ledger:{}", strategy.name), "sold"]).await
        }
        Store::Postgres => backends.postgres.fetch(&sql).await,
        Store::MySql => backends.mysql.fetch(&sql).await,
    };
    sold as usize
}

/// Races [`CLIENTS`] purchases, and returns the rounds between their sales.
async fn race(
    backends: &Backends,
    server: &Server,
    gate: &Gate,
    strategy: &Definition,
) -> Vec<usize> {
    let lock = strategy.name;
    server.reset_for(lock, lock, 100).await;
    let retry = if strategy.family() == Family::Lock { "notify&cap=60s" } else { "fixed&base=1ms" };
    let query = format!("product={lock}&lock={lock}&delay=0&ttl=60s&wait=60s&retry={retry}");
    // The first sale from one row per unit fills the pool, which is no handoff.
    let earlier = usize::from(strategy.locks_units());
    assert_eq!(count(&server.race(earlier, &query).await, "sold"), earlier, "{lock}");
    let quiet = if lock == "queue" { QUEUE_QUIET } else { QUIET };
    let mut sold_in = Vec::new();
    let rounds = async {
        for round in 0.. {
            let requests = gate.next_round(quiet).await;
            sold_in.resize(units_sold(backends, strategy).await - earlier, round);
            release(requests);
            if sold_in.len() == CLIENTS {
                break;
            }
        }
        gate.open();
    };
    *gate.0.lock() = Some(Vec::new());
    let (replies, ()) = tokio::join!(server.race(CLIENTS, &query), rounds);
    assert_eq!(count(&replies, "sold"), CLIENTS, "{lock}");
    sold_in.array_windows().map(|[one, next]| next - one).collect()
}

/// The strategy's round trips in the manual.
fn documented(lock: &str) -> Option<usize> {
    let section = PAGE.split("\n## ").find(|it| it.starts_with("Round trips on a hot key"))?;
    let mut rows = section.lines().filter_map(|line| line.strip_prefix("| ")?.split_once(" | "));
    let (_, cells) = rows.find(|(names, _)| names.contains(&format!("`{lock}`")))?;
    cells.split(' ').next()?.parse().ok()
}

async fn assert_documented(
    backends: &Backends,
    server: &Server,
    gate: &Gate,
    strategy: &Definition,
) {
    let lock = strategy.name;
    server.wait_until_available(lock).await;
    let expected = documented(lock);
    let mut frequencies: BTreeMap<usize, usize> = BTreeMap::new();
    for _ in 0..RACES_MAX {
        for rounds in race(backends, server, gate, strategy).await {
            *frequencies.entry(rounds).or_default() += 1;
        }
        let Some(expected) = expected else { break };
        let agreeing = frequencies.get(&expected).copied().unwrap_or_default();
        let shorter: usize = frequencies.range(..expected).map(|(_, frequency)| frequency).sum();
        if agreeing >= AGREEING && agreeing > shorter {
            return;
        }
    }
    panic!(
        "`{lock}`: docs/benchmarks.md has {expected:?} round trips on a hot key. The counts and \
         their frequencies are {frequencies:?}"
    );
}

#[tokio::test]
#[ignore = "slow"]
async fn every_strategy_takes_its_documented_round_trips_on_a_hot_key() {
    let _cpu = reserve(Share::All).await;
    let backends = &Backends::start().await;
    join_all([Store::Redis, Store::Postgres, Store::MySql].map(async |store| {
        let gate = Gate::default();
        let flags = backends.flags_through(async |_, address| gate.proxy(address).await).await;
        let flags: Vec<&str> = flags.iter().map(String::as_str).chain(["--history=0"]).collect();
        let server = Server::start_async(&flags).await;
        for strategy in Definition::all().filter(|strategy| strategy.store == store) {
            assert_documented(backends, &server, &gate, strategy).await;
        }
    }))
    .await;
}
