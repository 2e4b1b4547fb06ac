//! Which flags a run does not use, why, and what to type instead. Each reason continues "--flag has
//! no effect".
//!
//! Two kinds of unused flags leave the result true, and are accepted: the server's tuning flags for
//! a backend that is not in use, and `--ttl` or retry flags for strategies that have neither. So
//! one command line can serve every deployment, or every strategy.

use clap::Arg;

use super::{is_typed, workload::Workload};
use crate::{Embed, PartName, RedisMode, scenarios::uses_external_backends, waits_on_connection};
use locklab_shop::strategy::{
    StrategyId,
    server::{Backend, Store},
};

/// A typed flag that matters only if a lab is opened.
#[derive(Debug, Clone)]
pub struct LabFlag {
    /// Its name, without the dashes.
    pub name: String,
    /// The backends that it configures. Empty if it concerns every lab.
    backends: &'static [Backend],
}

impl LabFlag {
    pub(super) fn of(flag: &Arg) -> Option<Self> {
        let id = flag.get_id().as_str();
        let name = flag.get_long().filter(|_| flag.is_global_set() && !id.starts_with("log"))?;
        Some(Self { name: name.to_owned(), backends: backends_of(id) })
    }

    /// Whether a lab for these strategies uses the flag. Every lab connects to Redis.
    #[must_use]
    pub fn is_used_by(&self, strategies: &[StrategyId]) -> bool {
        strategies.iter().map(|it| it.definition()).any(|strategy| {
            let used = [Backend::Redis, strategy.backend, strategy.store.into()];
            self.backends.is_empty() || self.backends.iter().any(|it| used.contains(it))
        })
    }
}

/// `None` if the run uses the flag, or if its result is true without it.
pub(super) fn reason(flag: &Arg, run: &Workload<'_>) -> Option<String> {
    let id = flag.get_id().as_str();
    if flag.is_global_set() { of_inherited(id, run) } else { of_own(id, run).map(str::to_owned) }
}

fn unless(is_used: bool, reason: &str) -> Option<String> {
    (!is_used).then(|| reason.to_owned())
}

/// Every command accepts all flags of the configuration. A new one counts as the HTTP server's.
fn of_inherited(id: &str, run: &Workload<'_>) -> Option<String> {
    let Workload { command, config, .. } = *run;
    let is_server = command == "serve";
    // These send their purchases to Locklab servers that they start.
    let has_servers = is_server || matches!(command, "nemesis" | "partition");
    let is_checker = matches!(command, "check" | "check-app");
    let serves = |is_used| {
        unless(is_used, &format!(", because it configures `locklab serve`. {}", meant(id, run)))
    };
    let because = |is_used, what| {
        unless(is_used, &format!(", because `locklab {command}` {what}. {}", meant(id, run)))
    };
    match id {
        "listen" => serves(is_server || command == "healthcheck"),
        "log" | "log_format" => because(run.has_lab() || is_checker, "writes no log"),
        "workers" => serves(has_servers || is_checker),
        "otlp_endpoint" | "otlp_sample" if is_server => None,
        "otlp_endpoint" | "otlp_sample" => because(has_servers, "sends no traces").or_else(|| {
            unless(config.otlp_endpoint.is_some(), " without --otlp-endpoint. Add that flag")
        }),
        "embed" | "redis_url" | "redlock_urls" | "etcd_endpoints" | "zookeeper_hosts"
        | "postgres_url" | "mysql_url"
            if !uses_external_backends(command) =>
        {
            because(false, "always chooses and starts its own servers")
        }
        _ if !run.has_lab() => serves(false),
        "embed" => {
            because(is_server || starts_embedded(run), "starts only the servers that it needs")
        }
        // The lab itself rejects the name of a backend that it does not open.
        "latency" => unless(
            !config.latency.names(Backend::Redis)
                || run.backends().any(|it| config.latency.of(it).is_some()),
            ", because no purchase of this run uses redis. Name the backend of your strategy",
        ),
        "keep" | "log_slow" => serves(has_servers),
        "max_in_flight" => serves(has_servers || run.values::<f64>("rate").next().is_some()),
        "history" => {
            because(!matches!(command, "choose-ttl" | "partition"), "sets the history itself")
        }
        "waiter_limit" => {
            let has_database = run.uses(Backend::Postgres) || run.uses(Backend::MySql);
            let is_used = is_server || has_database && run.may_run(waits_on_connection);
            because(is_used, "uses no row lock or advisory lock in this run")
        }
        "queue_max" => {
            let has_own_strategies = matches!(command, "anomaly" | "failover" | "partition");
            let has_queue = !has_own_strategies && run.may_run(|it| it == StrategyId::Queue);
            because(has_queue, "does not use `queue` in this run")
        }
        // A custom lock may apply the prefix, wherever it is stored.
        "lock_prefix" if run.strategies.iter().any(|it| it.definition().is_custom) => None,
        _ => match backends_of(id) {
            [] => serves(is_server),
            backends => of_backend(id, backends, run),
        },
    }
}

/// The fix for a flag of another command: the flag of this one that does the same, if there is one.
fn meant(id: &str, run: &Workload<'_>) -> String {
    let similar: &[&str] = match id {
        "servers" | "workers" => &["processes", "candidates"],
        "max_in_flight" => &["concurrency"],
        "stock" => &["purchases"],
        "keep" => &["ttl"],
        "postgres_url" | "mysql_url" => &["db_server"],
        _ => &[],
    };
    match similar.iter().find(|it| run.has_flag(it)) {
        Some(flag) => format!("Use --{}, or remove it", flag.replace('_', "-")),
        None => "Remove it".to_owned(),
    }
}

/// Whether `--embed` names only servers that the run starts anyway.
fn starts_embedded(run: &Workload<'_>) -> bool {
    let started = Vec::from_iter(run.backends().map(Embed::of));
    run.values("embed").all(|embed| match embed {
        Embed::Nothing | Embed::Redis => true,
        Embed::All => run.uses_every_backend(),
        _ => started.contains(&embed),
    })
}

/// The backends that a flag configures.
fn backends_of(id: &str) -> &'static [Backend] {
    match id.split('_').next().unwrap_or_default() {
        "redis" if id == "redis_prefix" || id.contains("tls") => {
            &[Backend::Redis, Backend::Redlock]
        }
        "redis" | "command" => &[Backend::Redis],
        "redlock" => &[Backend::Redlock],
        "etcd" => &[Backend::Etcd],
        "zookeeper" => &[Backend::ZooKeeper],
        "postgres" => &[Backend::Postgres],
        "mysql" => &[Backend::MySql],
        "sql" | "waiter" => &[Backend::Postgres, Backend::MySql],
        "lock" => &[Backend::Etcd, Backend::ZooKeeper, Backend::MySql],
        _ => &[],
    }
}

fn of_backend(id: &str, backends: &[Backend], run: &Workload<'_>) -> Option<String> {
    let Workload { command, config, .. } = *run;
    // Every lab connects to Redis, even if no purchase uses it.
    let connects = backends.contains(&Backend::Redis) && command != "anomaly";
    let needs_url = id.contains("_tls_") || id == "etcd_user_file";
    let is_own = match id {
        "redlock_timeout" | "redlock_restart_delay" => !uses_external_backends(command),
        "zookeeper_session_timeout" => matches!(command, "failover" | "nemesis"),
        "redis_replicas_acked" => command == "failover",
        "postgres_pool_size" => command == "anomaly",
        _ => false,
    };
    let has_url =
        uses_external_backends(command) && backends.iter().any(|it| config.urls(*it).is_some());
    if !connects && !backends.iter().any(|it| run.uses(*it)) {
        let names = Vec::from_iter(backends.iter().map(<&str>::from)).join(" or ");
        let fix = if run.has_flag("lock") { ", or choose another --lock" } else { "" };
        unless(
            command == "serve",
            &format!(", because this run does not use {names}. Remove it{fix}"),
        )
    } else if is_own {
        let is_delay = id == "redlock_restart_delay" && run.has_flag("restart_delay");
        let fix = if is_delay { "Use --restart-delay" } else { "Remove it" };
        Some(format!(", because `locklab {command}` sets it itself. {fix}"))
    } else if needs_url && !has_url {
        let fix = if uses_external_backends(command) { ", or set your server's URL" } else { "" };
        Some(format!(" on an embedded server. Remove it{fix}"))
    } else if id == "redis_pool_size"
        && config.redis.redis_mode != RedisMode::Pooled
        && command != "serve"
    {
        Some(" without --redis-mode pooled. Add that flag".to_owned())
    } else if id == "redis_ack_timeout"
        && config.redis.redis_replicas_acked == 0
        && command != "failover"
    {
        Some(" without --redis-replicas-acked. Add that flag".to_owned())
    } else {
        None
    }
}

/// A command uses its own flags, unless other flags leave them nothing to act on.
fn of_own(id: &str, run: &Workload<'_>) -> Option<&'static str> {
    use PartName::{EtcdMember, Ghost, Majority, Minority, ZookeeperServer};
    const NO_PART: &str = " on the selected parts. Remove it, or select another --part";
    let has_part = |parts: &[PartName]| run.values("parts").any(|it| parts.contains(&it));
    // A purchase also waits for a row, for an SQL connection, and in the queue.
    let blocks = run.may_run(|it| {
        let definition = it.definition();
        it == StrategyId::Queue
            || definition.store != Store::Redis
            || matches!(definition.backend, Backend::Postgres | Backend::MySql)
    });
    match (run.command, id) {
        ("crash", "work") if !run.matches.get_flag("ttl_edge") => Some(
            " without --ttl-edge, because Locklab kills the lock holder mid-work. Add that flag",
        ),
        ("retry" | "compare", "wait") if blocks => None,
        ("retry" | "compare", "base" | "cap" | "max_retries" | "wait") => {
            let is_turned_off =
                !run.may_retry() && run.may_run(|it| it.definition().uses_retry_policy());
            is_turned_off.then_some(" with --retry=none. Remove it, or choose another --retry")
        }
        ("partition", "hows") => (!has_part(&[Minority, Majority, EtcdMember, ZookeeperServer]))
            .then_some(
                " on the selected parts. Remove it, or select --part minority, majority, \
                 etcd-member or zookeeper-server",
            ),
        ("partition", "purchases" | "concurrency") => {
            (!has_part(&[Minority, Majority, EtcdMember, ZookeeperServer])).then_some(NO_PART)
        }
        // It must be at least the TTL, so the two are given together.
        ("partition", "restart_delay") if is_typed(run.matches, "ttl") => None,
        ("partition", "via" | "restart_delay") => (!run.uses(Backend::Redlock)).then_some(NO_PART),
        ("partition", "ttl") => {
            run.values("parts").all(|it: PartName| it == Ghost).then_some(NO_PART)
        }
        _ => None,
    }
}
