//! Lock services with a server-side wait queue (etcd and ZooKeeper): ordering, cancellation,
//! wake-ups and stale holders.

use futures_util::future::join_all;
use locklab_locks::{clients::redis::RedisMode, lock::Attempt};
use locklab_shop::product::Product;
use nix::sys::signal::Signal;

use crate::support::{
    backends::Farm,
    lock_harness::Bench,
    locklab_server::{Reply, assert_sold, until},
    zookeeper_server::breakable,
};

/// The line for the lock of `p` at one of them.
struct Line {
    lock: &'static str,
    farm: Farm,
}

impl Line {
    async fn both() -> [Self; 2] {
        let (etcd, zookeeper) = tokio::join!(Farm::with_etcd(), Farm::with_zookeeper());
        [Self { lock: "etcd", farm: etcd }, Self { lock: "zookeeper", farm: zookeeper }]
    }

    fn buy(&self, parameters: &str) -> String {
        format!("/purchase?product=p&lock={}&{parameters}", self.lock)
    }

    /// Whoever holds or wants the lock, the oldest first.
    async fn places(&self) -> Vec<String> {
        match self.lock {
            "etcd" => self.farm.etcd.keys("p").await,
            _ => {
                let nodes = self.farm.zookeeper.nodes("p").await.into_iter();
                nodes.map(|name| format!("/locklab/p/{name}")).collect()
            }
        }
    }

    /// Waits until so many stand there.
    async fn has(&self, places: usize) {
        let is_so_long = async || self.places().await.len() == places;
        until(&format!("{places} stand in line at {}", self.lock), is_so_long).await;
    }

    /// Waits until nothing is left of anybody.
    async fn empties(&self) {
        self.has(0).await;
        if self.lock == "etcd" {
            until("no lease is left", async || self.farm.etcd.leases().await == 0).await;
        }
    }

    /// Another program takes its place, and keeps it until that is taken away.
    async fn stranger(&self) -> String {
        if self.lock == "zookeeper" {
            return self.farm.zookeeper.contend("p", "ffff__lock__").await;
        }
        let place = "locklab/p/stranger".to_owned();
        self.farm.etcd.connect().await.put(&*place, "", None).await.unwrap();
        place
    }

    /// Takes a place away by hand.
    async fn remove(&self, place: &str) {
        if self.lock == "zookeeper" {
            self.farm.zookeeper.client().await.delete(place, None).await.unwrap();
        } else {
            self.farm.etcd.connect().await.delete(place, None).await.unwrap();
        }
    }
}

fn token(reply: &Reply) -> u64 {
    reply.json["fencing_token"].as_u64().unwrap()
}

/// Buyers of two servers stand in one line: in the order of arrival, each behind the one who came
/// just before. One release calls one of them, and no other looks.
#[tokio::test]
async fn waiters_are_served_in_arrival_order() {
    const WAITERS: usize = 6;
    let etcd = Line { lock: "etcd", farm: Farm::with_etcd().await };
    // Watches are counted for all that use it.
    let zookeeper = Line { lock: "zookeeper", farm: breakable().await };
    // To join the line of ZooKeeper takes two commands.
    join_all([(etcd, WAITERS), (zookeeper, 2 * WAITERS)].map(async |(line, looks_first)| {
        let servers = [line.farm.server(&[]), line.farm.server(&[])];
        servers[0].reset("p", WAITERS as u64).await;
        let stranger = line.stranger().await;
        let mut waiting = Vec::new();
        for place in 0..WAITERS {
            let buy = line.buy("retry=notify&wait=60s&ttl=60s");
            waiting.push(servers[place % 2].begin(&buy));
            line.has(place + 2).await;
        }
        let watches = async |total: usize| {
            let wanted = format!("watching {total} paths\nTotal watches:{total}\n");
            line.lock == "etcd" || line.farm.zookeeper.ask("wchs").await.ends_with(&wanted)
        };
        until("each watches another node", async || watches(WAITERS).await).await;
        let looks = async || {
            let [one, other] = &servers;
            one.asked(line.lock, "acquire", "ok").await
                + other.asked(line.lock, "acquire", "ok").await
        };
        until("everybody has looked", async || looks().await >= looks_first as f64).await;
        let before = looks().await;
        line.remove(&stranger).await;
        let mut last = 0;
        for (place, reply) in waiting.into_iter().enumerate() {
            let reply = Reply::to(reply).await.ended("sold");
            assert_eq!(reply.json["stock_after"], WAITERS - 1 - place, "in the order of arrival");
            assert_eq!(reply.json["retries"], 0, "who stands in a line does not try again");
            assert!(token(&reply) > last, "and so are their tokens");
            last = token(&reply);
        }
        assert_eq!(looks().await - before, WAITERS as f64, "nobody looks who is not called");
        line.empties().await;
        assert!(watches(0).await, "{}", line.lock);
    }))
    .await;
}

/// A waiter that times out or disconnects removes its entry, which does not give the lock to the
/// waiter behind it.
#[tokio::test]
async fn cancelled_waiter_leaves_the_queue() {
    join_all(Line::both().await.map(async |line| {
        let server = line.farm.server(&[]);
        server.reset("p", 1).await;
        let stranger = line.stranger().await;
        let buy = |wait: &str| line.buy(&format!("retry=notify&ttl=60s&wait={wait}"));
        let leaving = server.begin(&buy("60s"));
        line.has(2).await;
        let staying = server.begin(&buy("60s"));
        line.has(3).await;
        server.post(&buy("200ms")).await.ended("busy");
        line.has(3).await;
        leaving.abort();
        line.has(2).await;
        assert_eq!(server.audit("p").await["sold"], 0, "the stranger still holds it");
        line.remove(&stranger).await;
        Reply::to(staying).await.ended("sold");
        line.empties().await;
    }))
    .await;
}

/// A server is paused while its buyer waits, until the lease or session expires. On resuming, the
/// buyer has no predecessor, but must enqueue again instead of assuming that it holds the lock.
#[tokio::test]
#[ignore = "slow"]
async fn lost_queue_entry_is_detected_while_waiting() {
    join_all(Line::both().await.map(async |line| {
        let paused = line.farm.server(&[]);
        let other = line.farm.server(&[]);
        paused.reset("p", 2).await;
        let stranger = line.stranger().await;
        let waiter = paused.begin(&line.buy("wait=60s&ttl=6s&retry=notify"));
        // After this many replies, the server knows that its entry exists.
        let reads = if line.lock == "zookeeper" { 2.0 } else { 1.0 };
        line.has(2).await;
        let replies = async || paused.asked(line.lock, "acquire", "ok").await;
        until("the buyer waits for its predecessor", async || replies().await >= reads).await;
        paused.signal(Signal::SIGSTOP);
        line.has(1).await;
        line.remove(&stranger).await;
        let holder = other.hold(&line.buy("ttl=60s"), "work").await;
        paused.signal(Signal::SIGCONT);
        line.has(2).await;
        assert_eq!(holder.resume().await.ended("sold").json["stock_after"], 1);
        let waiter = Reply::to(waiter).await.ended("sold");
        assert_eq!(waiter.json["stock_after"], 0);
        assert!(waiter.json["retries"].as_u64() >= Some(1), "{}", waiter.text);
        assert_sold(&other.audit("p").await, 2);
    }))
    .await;
}

/// The place of the holder is taken away by hand: the next renewal sees it, and nothing is written.
#[tokio::test]
#[ignore = "slow"]
async fn deleted_holder_entry_is_a_lost_lease() {
    join_all(Line::both().await.map(async |line| {
        let server = line.farm.server(&[]);
        server.reset("p", 1).await;
        let remove = async {
            // Its place is there a moment before it knows that it has the lock.
            until("it has the lock", async || server.attempts(line.lock).await > 0.0).await;
            line.remove(&line.places().await[0]).await;
        };
        server.post_and(&line.buy("ttl=9s&delay=60s"), remove).await.ended("lost");
        assert_eq!(server.audit("p").await["sold"], 0);
        assert_eq!(server.lock_total(line.lock, "releases", "expired").await, 1.0);
        line.empties().await;
    }))
    .await;
}

/// A server is paused until its lease or session expires. The next buyer acquires the lock, and the
/// store rejects the stale write. With a new lease, the server sells again.
#[tokio::test]
#[ignore = "slow"]
async fn a_lease_lost_while_paused_is_fenced() {
    join_all(Line::both().await.map(async |line| {
        let paused = line.farm.server(&[]);
        let other = line.farm.server(&[]);
        paused.reset("p", 3).await;
        // `write` comes after the last check of the lease.
        let first = paused.hold(&line.buy("ttl=6s"), "write").await;
        paused.signal(Signal::SIGSTOP);
        let second = other.post(&line.buy("ttl=60s&retry=notify&wait=60s")).await.ended("sold");
        paused.signal(Signal::SIGCONT);
        let first = first.resume().await.ended("fenced");
        assert!(token(&first) < token(&second), "{} before {}", first.text, second.text);
        assert_sold(&other.audit("p").await, 1);
        paused.sells(&line.buy("ttl=60s")).await;
        line.empties().await;
    }))
    .await;
}

/// The lock of a killed server stays held until its entry is gone, and then passes to the waiter.
#[tokio::test]
async fn dead_holders_lock_passes_to_the_next_waiter() {
    join_all(Line::both().await.map(async |line| {
        let dying = line.farm.server(&[]);
        let other = line.farm.server(&[]);
        dying.reset("p", 1).await;
        let _holder = dying.hold(&line.buy("ttl=60s"), "work").await;
        let waiter = other.begin(&line.buy("ttl=60s&retry=notify&wait=60s"));
        line.has(2).await;
        let entry = line.places().await.remove(0);
        dying.signal(Signal::SIGKILL);
        other.post(&line.buy("retry=none")).await.ended("busy");
        line.remove(&entry).await;
        Reply::to(waiter).await.ended("sold");
    }))
    .await;
}

/// Nobody holds it when they look, and one of them is first: the others take back what they have
/// made for their tries.
#[tokio::test]
async fn failed_attempt_leaves_no_queue_entry() {
    for lock in ["etcd", "zookeeper"] {
        let bench = Bench::new(lock, RedisMode::Multiplexed).await;
        let claims = [(); 5].map(|()| bench.claim(&Product::default()));
        let attempts = join_all(claims.iter().map(|claim| bench.lock.attempt(claim))).await;
        let won = attempts.iter().filter(|it| matches!(it, Ok(Attempt::Granted(_)))).count();
        let left = match lock {
            "etcd" => bench.farm.etcd.leases().await,
            _ => bench.farm.zookeeper.nodes("default").await.len(),
        };
        assert_eq!((won, left), (1, 1), "{attempts:?}");
    }
}
