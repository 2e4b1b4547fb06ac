//! What a command will run, as far as its flags tell: strategies, backends and retry policies.

use clap::ArgMatches;
use strum::VariantArray;

use crate::{Anomaly, Config, Embed, FailoverPart, PartName, Scenario, scenarios::is_scenario};
use locklab_locks::wait::RetryPolicy;
use locklab_shop::strategy::{StrategyId, server::Backend};

pub(super) struct Workload<'a> {
    /// The name of the subcommand.
    pub command: &'a str,
    definition: &'a clap::Command,
    pub config: &'a Config,
    pub scenario: Option<&'a Scenario>,
    /// The flags of the subcommand, and those that it inherits.
    pub matches: &'a ArgMatches,
    /// Empty if the flags do not tell.
    pub strategies: Vec<StrategyId>,
}

impl<'a> Workload<'a> {
    pub fn new(
        command: &'a str,
        definition: &'a clap::Command,
        config: &'a Config,
        scenario: Option<&'a Scenario>,
        matches: &'a ArgMatches,
    ) -> Self {
        let strategies = match scenario {
            Some(Scenario::Oversell(args)) => args.strategies(),
            Some(Scenario::Leader(args)) => args.locks().collect(),
            Some(Scenario::RunAll(_)) => vec![StrategyId::None, StrategyId::Safe],
            Some(Scenario::Charge(_)) => {
                [StrategyId::Atomic, StrategyId::PostgresAtomic, StrategyId::MysqlAtomic]
                    .map(Into::into)
                    .into()
            }
            _ => matches.try_get_many("lock").into_iter().flatten().flatten().copied().collect(),
        };
        Self { command, definition, config, scenario, matches, strategies }
    }

    /// Whether the command itself has a flag with this id.
    pub fn has_flag(&self, id: &str) -> bool {
        self.definition.get_arguments().any(|it| it.get_id() == id && !it.is_global_set())
    }

    /// Whether the command opens a lab of its own.
    pub fn has_lab(&self) -> bool {
        let is_checker = matches!(self.command, "check" | "check-app");
        self.command == "serve" || is_scenario(self.command) && !is_checker
    }

    /// Whether any strategy of the run may meet the condition.
    pub fn may_run(&self, condition: impl Fn(StrategyId) -> bool) -> bool {
        self.strategies.is_empty() || self.strategies.iter().copied().any(condition)
    }

    /// Whether a client may retry.
    pub fn may_retry(&self) -> bool {
        let mut policies = self.values::<RetryPolicy>("retry").peekable();
        policies.peek().is_none() || policies.any(|it| it != RetryPolicy::None)
    }

    /// Whether the run may send commands to this backend.
    pub fn uses(&self, backend: Backend) -> bool {
        let is_redis = backend == Backend::Redis;
        match self.command {
            "serve" => {
                is_redis
                    || self.config.urls(backend).is_some()
                    || self.config.embeds(Embed::of(backend))
            }
            "anomaly" => self.values("names").any(|it| of_anomaly(it).contains(&backend)),
            "failover" => self.values("parts").any(|it| of_failover(it).contains(&backend)),
            "partition" => self.values("parts").any(|it| of_partition(it).contains(&backend)),
            _ => self.may_run(|it| {
                [it.definition().backend, it.definition().store.into()].contains(&backend)
            }),
        }
    }

    pub fn uses_every_backend(&self) -> bool {
        Backend::VARIANTS.iter().all(|it| self.uses(*it))
    }

    /// The backends that the run may use.
    pub fn backends(&self) -> impl Iterator<Item = Backend> {
        Backend::VARIANTS.iter().copied().filter(|it| self.uses(*it))
    }

    /// The values of a flag. There are none if the command lacks it.
    pub fn values<T: Copy + Send + Sync + 'static>(&self, id: &str) -> impl Iterator<Item = T> {
        self.matches.try_get_many(id).into_iter().flatten().flatten().copied()
    }
}

fn of_anomaly(anomaly: Anomaly) -> &'static [Backend] {
    match anomaly {
        Anomaly::StrandedAdvisoryLock
        | Anomaly::SkipLockedMiscount
        | Anomaly::LateAdvisoryLock
        | Anomaly::DoubleBooking => &[Backend::Postgres],
        Anomaly::LostGetLock | Anomaly::StaleSnapshot => &[Backend::MySql],
        // Their Redis takes no flags.
        Anomaly::LeakedPermit
        | Anomaly::ExpiredPermit
        | Anomaly::StarvedWriter
        | Anomaly::NestedAcquire => &[],
    }
}

fn of_failover(part: FailoverPart) -> &'static [Backend] {
    match part {
        FailoverPart::Redlock => &[Backend::Redis, Backend::Redlock],
        FailoverPart::Quorum => &[Backend::Redis, Backend::Etcd, Backend::ZooKeeper],
        FailoverPart::Postgres | FailoverPart::PostgresLock => &[Backend::Redis, Backend::Postgres],
        _ => &[Backend::Redis],
    }
}

fn of_partition(part: PartName) -> &'static [Backend] {
    match part {
        PartName::Minority | PartName::Majority | PartName::Restart => {
            &[Backend::Redis, Backend::Redlock]
        }
        PartName::Ghost => &[Backend::Redis],
        PartName::EtcdMember => &[Backend::Redis, Backend::Etcd],
        PartName::ZookeeperServer => &[Backend::Redis, Backend::ZooKeeper],
        PartName::Pause | PartName::Clock => Backend::VARIANTS,
    }
}
