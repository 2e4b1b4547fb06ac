//! The fault catalog of `locklab nemesis`, and the guarantees that hold during each fault. Both are
//! fixed before the run.

use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::SliceRandom};
use tokio::time::Duration;

use crate::harness::faults::proxy::Passes;
use locklab_cli::{FaultName, How};
use locklab_shop::strategy::{Expected, Strategy, server::Backend};

/// The target and effect of a fault.
#[derive(Debug, Clone, Copy)]
pub struct FaultEffect {
    /// The kind of server that the fault hits. `None`: Locklab itself, and so every strategy.
    pub server: Option<Backend>,
    pub act: Act,
    /// The guarantees that the fault voids for strategies that use the server.
    voids: &'static [Expected],
    /// Whether the store loses its ledger. Then only the responses can be checked.
    forgets: bool,
    /// Whether the store loses its last confirmed sales and keeps serving. No strategy that uses it
    /// guarantees anything then.
    rewinds: bool,
}

/// What is done to a server.
#[derive(Debug, Clone, Copy)]
pub enum Act {
    /// This many nodes are paused, killed or partitioned, and then recover.
    Go(usize, How),
    /// The proxies of all its nodes switch to this mode.
    Pass(Passes),
    /// Redis pauses its clients.
    Pause,
    /// Redis runs one command that blocks it for the whole fault.
    Sleep,
    /// Redis runs the first command when the fault begins, and the second when it ends. Without a
    /// second command, the first is repeated.
    Command(&'static [&'static str], &'static [&'static str]),
    /// The database repeatedly terminates all sessions.
    EndSessions,
    /// One PostgreSQL process is killed, which takes the others down.
    Crash,
    /// etcd raises its NOSPACE alarm.
    Alarm,
    /// The wall clock of Redis is set ahead by this much, and stays there.
    StepClock(Duration),
    /// A lagging replica of Redis is promoted for a while.
    FailOver,
}

/// The faults whose effects a run must observe. They come first, so that short runs include them,
/// and use slow purchases, so that some are in flight when the fault begins.
pub const WANTED: [FaultName; 2] = [FaultName::LocklabStop, FaultName::RedisReplies];
/// The guarantees that are void if a write can arrive after its lease has expired.
pub const LATE: &[Expected] = &[Expected::ExactWithinTtl, Expected::ExactWhileRenewed];
/// The guarantees that are void if a write can arrive after the session with its lock has ended.
const UNHELD: &[Expected] = &[Expected::ExactWhileConnected];
const LATE_OR_UNHELD: &[Expected] =
    &[Expected::ExactWithinTtl, Expected::ExactWhileRenewed, Expected::ExactWhileConnected];

impl FaultEffect {
    /// What the fault with this name does.
    pub fn of(name: FaultName) -> Self {
        let effect = |server, act| Self { server, act, voids: &[], forgets: false, rewinds: false };
        let redis = |act| effect(Some(Backend::Redis), act);
        let late = |act| Self { voids: LATE, ..redis(act) };
        // During each of these, a write can outlive the session with its lock.
        let database = |server, act| Self { voids: UNHELD, ..effect(Some(server), act) };
        match name {
            FaultName::LocklabStop => {
                Self { voids: LATE_OR_UNHELD, ..effect(None, Act::Go(1, How::Stop)) }
            }
            FaultName::LocklabKill => effect(None, Act::Go(1, How::Kill)),
            FaultName::LocklabsKill => effect(None, Act::Go(usize::MAX, How::Kill)),
            FaultName::RedisStop => late(Act::Go(1, How::Stop)),
            FaultName::RedisCut => late(Act::Go(1, How::Cut)),
            FaultName::RedisReplies => redis(Act::Pass(Passes::Requests)),
            FaultName::RedisLoss => late(Act::Pass(Passes::Lossy)),
            FaultName::RedisKill => Self { forgets: true, ..redis(Act::Go(1, How::Kill)) },
            FaultName::RedisClients => {
                redis(Act::Command(&["CLIENT", "KILL", "TYPE", "normal"], &[]))
            }
            FaultName::RedisPause => late(Act::Pause),
            FaultName::RedisSleep => late(Act::Sleep),
            FaultName::RedisScripts => redis(Act::Command(&["SCRIPT", "FLUSH"], &[])),
            FaultName::RedisFlush => {
                Self { forgets: true, ..redis(Act::Command(&["FLUSHALL"], &[])) }
            }
            FaultName::RedisFull => redis(Act::Command(
                &["CONFIG", "SET", "maxmemory", "1"],
                &["CONFIG", "SET", "maxmemory", "512mb"],
            )),
            // Nothing listens on port 1, so this replica never finds its primary.
            FaultName::RedisReplica => {
                redis(Act::Command(&["REPLICAOF", "127.0.0.1", "1"], &["REPLICAOF", "NO", "ONE"]))
            }
            FaultName::RedisRights => redis(Act::Command(
                &["ACL", "SETUSER", "default", "-@write"],
                &["ACL", "SETUSER", "default", "+@all"],
            )),
            FaultName::RedisClock => late(Act::StepClock(Duration::from_secs(60))),
            FaultName::RedisFailover => Self { rewinds: true, ..late(Act::FailOver) },
            FaultName::RedlockKill => effect(Some(Backend::Redlock), Act::Go(2, How::Kill)),
            FaultName::RedlockCut => effect(Some(Backend::Redlock), Act::Go(3, How::Cut)),
            FaultName::EtcdStop => effect(Some(Backend::Etcd), Act::Go(1, How::Stop)),
            FaultName::EtcdCut => effect(Some(Backend::Etcd), Act::Pass(Passes::Nothing)),
            FaultName::EtcdLoss => effect(Some(Backend::Etcd), Act::Pass(Passes::Lossy)),
            FaultName::EtcdFull => effect(Some(Backend::Etcd), Act::Alarm),
            FaultName::ZookeeperStop => effect(Some(Backend::ZooKeeper), Act::Go(1, How::Stop)),
            FaultName::ZookeeperCut => effect(Some(Backend::ZooKeeper), Act::Pass(Passes::Nothing)),
            FaultName::ZookeeperLoss => effect(Some(Backend::ZooKeeper), Act::Pass(Passes::Lossy)),
            FaultName::PostgresStop => database(Backend::Postgres, Act::Go(1, How::Stop)),
            FaultName::PostgresCut => database(Backend::Postgres, Act::Go(1, How::Cut)),
            FaultName::PostgresLoss => database(Backend::Postgres, Act::Pass(Passes::Lossy)),
            FaultName::PostgresSessions => database(Backend::Postgres, Act::EndSessions),
            FaultName::PostgresCrash => database(Backend::Postgres, Act::Crash),
            FaultName::MysqlStop => database(Backend::MySql, Act::Go(1, How::Stop)),
            FaultName::MysqlCut => database(Backend::MySql, Act::Go(1, How::Cut)),
            FaultName::MysqlLoss => database(Backend::MySql, Act::Pass(Passes::Lossy)),
            FaultName::MysqlSessions => database(Backend::MySql, Act::EndSessions),
        }
    }

    /// Whether a strategy uses the server that the fault hits.
    pub fn hits(&self, strategy: &Strategy) -> bool {
        let uses = [strategy.backend, strategy.store.into()];
        self.server.is_none_or(|server| uses.contains(&server))
    }

    /// Whether a strategy still guarantees no oversell during this fault.
    pub fn spares(&self, strategy: &Strategy) -> bool {
        let is_void = may_stick(strategy) || self.voids.contains(&strategy.expected);
        !(self.rewinds_ledger(strategy) || self.hits(strategy) && is_void)
    }

    /// Whether a strategy's ledger loses confirmed sales.
    pub fn rewinds_ledger(&self, strategy: &Strategy) -> bool {
        self.rewinds && self.server == Some(strategy.store.into())
    }

    /// Whether the ledger of a strategy is lost.
    pub fn loses_ledger(&self, strategy: &Strategy) -> bool {
        self.forgets && self.server == Some(strategy.store.into())
    }
}

/// Whether a strategy is documented to leak its lock if the holder crashes.
pub fn may_stick(strategy: &Strategy) -> bool {
    strategy.expected == Expected::OversellsOrSticks
}

/// Whether a strategy oversells from two servers even without a fault. The checks must detect that.
pub fn is_control(strategy: &Strategy) -> bool {
    matches!(strategy.expected, Expected::Oversells | Expected::ExactOnOneServer)
}

/// A fault that was drawn at random.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Drawn {
    pub name: FaultName,
    /// A number that selects the first node that is hit.
    pub victim: usize,
    pub length: Duration,
}

/// An endless sequence of faults, shuffled by `seed`: each occurs once before any repeats, those of
/// [`WANTED`] first. Each lasts two to four TTLs.
pub fn draw(seed: u64, names: Vec<FaultName>, ttl: Duration) -> impl Iterator<Item = Drawn> {
    let mut rng = SmallRng::seed_from_u64(seed);
    let (mut names, mut next) = (names, 0);
    std::iter::from_fn(move || {
        if next == 0 {
            names.shuffle(&mut rng);
            // This keeps the order in which the others were drawn.
            names.sort_by_key(|name| !WANTED.contains(name));
        }
        let name = *names.get(next)?;
        next = (next + 1) % names.len();
        let victim = rng.random_range(0..60);
        Some(Drawn { name, victim, length: ttl.mul_f64(rng.random_range(2.0..4.0)) })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::strategy::StrategyId;

    #[test]
    fn a_seed_gives_the_same_faults_in_the_same_order() {
        let all: Vec<_> = FaultName::all().collect();
        let drawn = |seed| {
            draw(seed, all.clone(), Duration::from_secs(1)).take(2 * all.len()).collect::<Vec<_>>()
        };
        assert_eq!(drawn(1), drawn(1));
        assert_ne!(drawn(1), drawn(2));
        for round in drawn(1).chunks(all.len()) {
            let mut names: Vec<_> = round.iter().map(|drawn| drawn.name).collect();
            assert!(WANTED.iter().all(|name| names[..WANTED.len()].contains(name)), "{names:?}");
            names.sort();
            assert_eq!(names, all, "each once in a round");
        }
        assert_eq!(draw(1, Vec::new(), Duration::from_secs(1)).next(), None);
    }

    /// Strategies with fencing, or without a lock, keep their guarantee during every fault.
    #[test]
    fn no_fault_voids_every_guarantee() {
        // The store loses sales, which no lock can prevent.
        for name in FaultName::all().filter(|name| *name != FaultName::RedisFailover) {
            for lock in
                [StrategyId::Fenced, StrategyId::Etcd, StrategyId::Atomic, StrategyId::Queue]
            {
                assert!(FaultEffect::of(name).spares(lock.row()), "{name:?}");
            }
        }
        let stop = FaultEffect::of(FaultName::RedisStop);
        assert!(!stop.spares(StrategyId::Safe.row()));
        assert!(stop.spares(StrategyId::PostgresAdvisory.row()), "it uses another server");
        let failover = FaultEffect::of(FaultName::RedisFailover);
        assert!(!failover.spares(StrategyId::Atomic.row()));
        assert!(failover.spares(StrategyId::Layered.row()), "its stock is elsewhere");
    }
}
