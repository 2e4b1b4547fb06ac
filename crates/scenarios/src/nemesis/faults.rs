//! The fault catalog of `locklab nemesis`, and the guarantees that hold during each fault. Both are
//! fixed before the run.

use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::SliceRandom};
use tokio::time::Duration;

use crate::harness::faults::proxy::LinkMode;
use locklab_cli::{FailureMode, FaultName};
use locklab_shop::{
    registry::Definition,
    strategy::{Expected, server::Backend},
};

/// The target and effect of a fault.
#[derive(Debug, Clone, Copy)]
pub struct FaultEffect {
    /// The kind of server that the fault hits. `None`: Locklab itself, and so every strategy.
    pub server: Option<Backend>,
    pub action: FaultAction,
    /// The guarantees that the fault voids for strategies that use the server.
    voided_guarantees: &'static [Expected],
    /// Whether the store loses its ledger. Then only the responses can be checked.
    loses_data: bool,
    /// Whether the store loses its last confirmed sales and keeps serving. No strategy that uses it
    /// guarantees anything then.
    loses_confirmed_writes: bool,
}

/// What is done to a server.
#[derive(Debug, Clone, Copy)]
pub enum FaultAction {
    /// This many nodes are paused, killed or partitioned, and then recover.
    TakeDown(usize, FailureMode),
    /// The proxies of all its nodes switch to this mode.
    Pass(LinkMode),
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
pub const COVERAGE_FAULTS: [FaultName; 2] = [FaultName::LocklabStop, FaultName::RedisReplies];
/// The guarantees that are void if a write can arrive after its lease has expired.
pub const LEASE_BASED: &[Expected] = &[Expected::ExactWithinTtl, Expected::ExactWhileRenewed];
/// Those, and the one that is void if a write can outlive the session with its lock.
const LEASE_OR_CONNECTION_BASED: &[Expected] =
    &[Expected::ExactWithinTtl, Expected::ExactWhileRenewed, Expected::ExactWhileConnected];

impl FaultEffect {
    /// What the fault with this name does.
    pub fn of(name: FaultName) -> Self {
        let effect = |server, action| Self {
            server,
            action,
            voided_guarantees: &[],
            loses_data: false,
            loses_confirmed_writes: false,
        };
        let redis = |action| effect(Some(Backend::Redis), action);
        let late = |action| Self { voided_guarantees: LEASE_BASED, ..redis(action) };
        // During each of these, a write can outlive its lease, or the session with its lock.
        let database = |server, action| Self {
            voided_guarantees: LEASE_OR_CONNECTION_BASED,
            ..effect(Some(server), action)
        };
        match name {
            FaultName::LocklabStop => Self {
                voided_guarantees: LEASE_OR_CONNECTION_BASED,
                ..effect(None, FaultAction::TakeDown(1, FailureMode::Stop))
            },
            FaultName::LocklabKill => effect(None, FaultAction::TakeDown(1, FailureMode::Kill)),
            FaultName::LocklabsKill => {
                effect(None, FaultAction::TakeDown(usize::MAX, FailureMode::Kill))
            }
            FaultName::RedisStop => late(FaultAction::TakeDown(1, FailureMode::Stop)),
            FaultName::RedisCut => late(FaultAction::TakeDown(1, FailureMode::Cut)),
            FaultName::RedisReplies => redis(FaultAction::Pass(LinkMode::Requests)),
            FaultName::RedisLoss => late(FaultAction::Pass(LinkMode::Lossy)),
            FaultName::RedisKill => {
                Self { loses_data: true, ..redis(FaultAction::TakeDown(1, FailureMode::Kill)) }
            }
            FaultName::RedisClients => {
                redis(FaultAction::Command(&["CLIENT", "KILL", "TYPE", "normal"], &[]))
            }
            FaultName::RedisPause => late(FaultAction::Pause),
            FaultName::RedisSleep => late(FaultAction::Sleep),
            FaultName::RedisScripts => redis(FaultAction::Command(&["SCRIPT", "FLUSH"], &[])),
            FaultName::RedisFlush => {
                Self { loses_data: true, ..redis(FaultAction::Command(&["FLUSHALL"], &[])) }
            }
            FaultName::RedisFull => redis(FaultAction::Command(
                &["CONFIG", "SET", "maxmemory", "1"],
                &["CONFIG", "SET", "maxmemory", "512mb"],
            )),
            // Nothing listens on port 1, so this replica never finds its primary.
            FaultName::RedisReplica => redis(FaultAction::Command(
                &["REPLICAOF", "127.0.0.1", "1"],
                &["REPLICAOF", "NO", "ONE"],
            )),
            FaultName::RedisRights => redis(FaultAction::Command(
                &["ACL", "SETUSER", "default", "-@write"],
                &["ACL", "SETUSER", "default", "+@all"],
            )),
            FaultName::RedisClock => late(FaultAction::StepClock(Duration::from_secs(60))),
            FaultName::RedisFailover => {
                Self { loses_confirmed_writes: true, ..late(FaultAction::FailOver) }
            }
            FaultName::RedlockKill => {
                effect(Some(Backend::Redlock), FaultAction::TakeDown(2, FailureMode::Kill))
            }
            FaultName::RedlockCut => {
                effect(Some(Backend::Redlock), FaultAction::TakeDown(3, FailureMode::Cut))
            }
            FaultName::EtcdStop => {
                effect(Some(Backend::Etcd), FaultAction::TakeDown(1, FailureMode::Stop))
            }
            FaultName::EtcdCut => effect(Some(Backend::Etcd), FaultAction::Pass(LinkMode::Nothing)),
            FaultName::EtcdLoss => effect(Some(Backend::Etcd), FaultAction::Pass(LinkMode::Lossy)),
            FaultName::EtcdFull => effect(Some(Backend::Etcd), FaultAction::Alarm),
            FaultName::ZookeeperStop => {
                effect(Some(Backend::ZooKeeper), FaultAction::TakeDown(1, FailureMode::Stop))
            }
            FaultName::ZookeeperCut => {
                effect(Some(Backend::ZooKeeper), FaultAction::Pass(LinkMode::Nothing))
            }
            FaultName::ZookeeperLoss => {
                effect(Some(Backend::ZooKeeper), FaultAction::Pass(LinkMode::Lossy))
            }
            FaultName::PostgresStop => {
                database(Backend::Postgres, FaultAction::TakeDown(1, FailureMode::Stop))
            }
            FaultName::PostgresCut => {
                database(Backend::Postgres, FaultAction::TakeDown(1, FailureMode::Cut))
            }
            FaultName::PostgresLoss => {
                database(Backend::Postgres, FaultAction::Pass(LinkMode::Lossy))
            }
            FaultName::PostgresSessions => database(Backend::Postgres, FaultAction::EndSessions),
            FaultName::PostgresCrash => database(Backend::Postgres, FaultAction::Crash),
            FaultName::MysqlStop => {
                database(Backend::MySql, FaultAction::TakeDown(1, FailureMode::Stop))
            }
            FaultName::MysqlCut => {
                database(Backend::MySql, FaultAction::TakeDown(1, FailureMode::Cut))
            }
            FaultName::MysqlLoss => database(Backend::MySql, FaultAction::Pass(LinkMode::Lossy)),
            FaultName::MysqlSessions => database(Backend::MySql, FaultAction::EndSessions),
        }
    }

    /// Whether a strategy uses the server that the fault hits.
    pub fn hits(&self, strategy: &Definition) -> bool {
        let uses = [strategy.backend, strategy.store.into()];
        self.server.is_none_or(|server| uses.contains(&server))
    }

    /// Whether a strategy still guarantees no oversell during this fault.
    pub fn preserves_guarantee(&self, strategy: &Definition) -> bool {
        let loses_only_the_lock = self.loses_data && !self.loses_ledger(strategy);
        let is_void = may_stick(strategy)
            || loses_only_the_lock && LEASE_BASED.contains(&strategy.expected)
            || self.voided_guarantees.contains(&strategy.expected);
        !(self.rewinds_ledger(strategy) || self.hits(strategy) && is_void)
    }

    /// Whether a strategy's ledger loses confirmed sales.
    pub fn rewinds_ledger(&self, strategy: &Definition) -> bool {
        self.loses_confirmed_writes && self.server == Some(strategy.store.into())
    }

    /// Whether the ledger of a strategy is lost.
    pub fn loses_ledger(&self, strategy: &Definition) -> bool {
        self.loses_data && self.server == Some(strategy.store.into())
    }
}

/// Whether a strategy is documented to leak its lock if the holder crashes.
pub fn may_stick(strategy: &Definition) -> bool {
    strategy.expected == Expected::OversellsOrSticks
}

/// Whether a strategy oversells from two servers even without a fault. The checks must detect that.
pub fn is_control(strategy: &Definition) -> bool {
    matches!(strategy.expected, Expected::Oversells | Expected::ExactOnOneServer)
}

/// A fault that was drawn at random.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ScheduledFault {
    pub name: FaultName,
    /// A number that selects the first node that is hit.
    pub victim: usize,
    pub length: Duration,
}

/// An endless sequence of faults, shuffled by `seed`: each occurs once before any repeats, those of
/// [`COVERAGE_FAULTS`] first. Each lasts two to four TTLs.
pub fn draw(
    seed: u64,
    names: Vec<FaultName>,
    ttl: Duration,
) -> impl Iterator<Item = ScheduledFault> {
    let mut rng = SmallRng::seed_from_u64(seed);
    let mut names = names;
    let mut next = 0;
    std::iter::from_fn(move || {
        if next == 0 {
            names.shuffle(&mut rng);
            // This keeps the order in which the others were drawn.
            names.sort_by_key(|name| !COVERAGE_FAULTS.contains(name));
        }
        let name = *names.get(next)?;
        next = (next + 1) % names.len();
        let victim = rng.random_range(0..60);
        Some(ScheduledFault { name, victim, length: ttl.mul_f64(rng.random_range(2.0..4.0)) })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::strategy::{StrategyId, server::Store};

    #[test]
    fn a_seed_gives_the_same_faults_in_the_same_order() {
        let all: Vec<_> = FaultName::all().collect();
        let scheduled = |seed| {
            draw(seed, all.clone(), Duration::from_secs(1)).take(2 * all.len()).collect::<Vec<_>>()
        };
        assert_eq!(scheduled(1), scheduled(1));
        assert_ne!(scheduled(1), scheduled(2));
        for round in scheduled(1).chunks(all.len()) {
            let mut names: Vec<_> = round.iter().map(|scheduled| scheduled.name).collect();
            assert!(
                COVERAGE_FAULTS.iter().all(|name| names[..COVERAGE_FAULTS.len()].contains(name)),
                "{names:?}"
            );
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
                assert!(FaultEffect::of(name).preserves_guarantee(lock.definition()), "{name:?}");
            }
        }
        let stop = FaultEffect::of(FaultName::RedisStop);
        assert!(!stop.preserves_guarantee(StrategyId::Safe.definition()));
        assert!(
            stop.preserves_guarantee(StrategyId::PostgresAdvisory.definition()),
            "it uses another server"
        );
        let failover = FaultEffect::of(FaultName::RedisFailover);
        assert!(!failover.preserves_guarantee(StrategyId::Atomic.definition()));
        assert!(
            failover.preserves_guarantee(StrategyId::Layered.definition()),
            "its stock is elsewhere"
        );
    }

    #[test]
    fn a_redis_lock_around_a_row_depends_on_both_backends() {
        let definition = StrategyId::Safe.definition().clone().store(Store::Postgres);
        let survives = |name| FaultEffect::of(name).preserves_guarantee(&definition);
        assert!(!survives(FaultName::RedisFlush) && !survives(FaultName::PostgresStop));
        assert!(survives(FaultName::RedisScripts) && survives(FaultName::MysqlStop));
    }
}
