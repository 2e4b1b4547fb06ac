//! Which flags a run does not use, and why. Each reason continues "--flag has no effect".

use clap::Arg;

use super::workload::Workload;
use crate::{PartName, RedisMode, scenarios::uses_external_backends, waits_on_connection};
use locklab_shop::strategy::{
    StrategyId,
    server::{Backend, Store},
};

/// `None` if the run uses the flag.
pub(super) fn reason(flag: &Arg, run: &Workload<'_>) -> Option<String> {
    let id = flag.get_id().as_str();
    if flag.is_global_set() { of_inherited(id, run) } else { of_own(id, run).map(str::to_owned) }
}

/// Every command accepts all flags of the configuration. A new one counts as the HTTP server's.
fn of_inherited(id: &str, run: &Workload<'_>) -> Option<String> {
    let Workload { command, config, .. } = *run;
    let is_server = command == "serve";
    // These send their purchases to Locklab servers that they start.
    let has_servers = is_server || matches!(command, "nemesis" | "partition");
    let is_checker = matches!(command, "check" | "check-app");
    let unless = |is_used: bool, reason: &str| (!is_used).then(|| reason.to_owned());
    let serves = |is_used| unless(is_used, ", because it configures `locklab serve`");
    let because = |is_used, what| unless(is_used, &format!(", because `locklab {command}` {what}"));
    match id {
        "listen" => serves(is_server || command == "healthcheck"),
        "log" | "log_format" => because(run.has_lab() || is_checker, "writes no log"),
        "workers" => serves(has_servers || is_checker),
        "otlp_endpoint" | "otlp_sample" => because(has_servers, "sends no traces")
            .or_else(|| unless(config.otlp_endpoint.is_some(), " without --otlp-endpoint")),
        "embed" | "redis_url" | "redlock_urls" | "etcd_endpoints" | "zookeeper_hosts"
        | "postgres_url" | "mysql_url"
            if !uses_external_backends(command) || id == "embed" && run.has_lab() =>
        {
            because(is_server, "always chooses and starts its own servers")
        }
        _ if !run.has_lab() => serves(false),
        "latency" => None,
        "keep" | "log_slow" => serves(has_servers),
        "max_in_flight" => serves(has_servers || run.values::<f64>("rate").next().is_some()),
        "history" => {
            because(!matches!(command, "choose-ttl" | "partition"), "sets the history itself")
        }
        "waiter_limit" => {
            let has_database = run.uses(Backend::Postgres) || run.uses(Backend::MySql);
            let is_used = has_database && run.may_run(waits_on_connection);
            unless(is_used, ", because this run uses no row lock or advisory lock")
        }
        "queue_max" => {
            let has_own_strategies = matches!(command, "anomaly" | "failover" | "partition");
            let has_queue = !has_own_strategies && run.may_run(|it| it == StrategyId::Queue);
            unless(has_queue, ", because this run does not use `queue`")
        }
        _ => match backends_of(id) {
            [] => serves(is_server),
            backends => of_backend(id, backends, run),
        },
    }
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
        "sql" => &[Backend::Postgres, Backend::MySql],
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
        let names = Vec::from_iter(backends.iter().map(<&str>::from));
        Some(format!(", because this run does not use {}", names.join(" or ")))
    } else if is_own {
        Some(format!(", because `locklab {command}` sets it itself"))
    } else if needs_url && !has_url {
        Some(" on an embedded server".to_owned())
    } else if id == "redis_pool_size" && config.redis.redis_mode != RedisMode::Pooled {
        Some(" without --redis-mode pooled".to_owned())
    } else if id == "redis_ack_timeout"
        && config.redis.redis_replicas_acked == 0
        && command != "failover"
    {
        Some(" without --redis-replicas-acked".to_owned())
    } else {
        None
    }
}

/// A command uses its own flags, unless other flags leave them nothing to act on.
fn of_own(id: &str, run: &Workload<'_>) -> Option<&'static str> {
    const NO_RETRY: &str = ", because no strategy of this run retries";
    const NO_PART: &str = " on the selected parts";
    let heeds_retry = run.may_run(|it| it.row().heeds_retry());
    let has_part = |parts: &[PartName]| run.values("parts").any(|it| parts.contains(&it));
    // A purchase also waits for a row, for an SQL connection, and in the queue.
    let blocks = run.may_run(|it| {
        let row = it.row();
        it == StrategyId::Queue
            || row.store != Store::Redis
            || matches!(row.backend, Backend::Postgres | Backend::MySql)
    });
    let has_lease =
        run.may_run(|it| it.row().has_lock() || it == StrategyId::Queue || it.is_custom());
    match (run.command, id) {
        ("crash", "work") if !run.matches.get_flag("ttl_edge") => {
            Some(" without --ttl-edge, because Locklab kills the lock holder mid-work")
        }
        // Its default for --wait depends on the TTL.
        ("compare", "ttl") if blocks || heeds_retry => None,
        ("oversell" | "retry" | "compare", "ttl") if !has_lease => {
            Some(", because no strategy of this run has a TTL")
        }
        ("retry" | "compare", "wait") if blocks => None,
        ("oversell" | "retry" | "compare", "retry") if !heeds_retry && run.may_retry() => {
            Some(NO_RETRY)
        }
        ("retry" | "compare", "base" | "cap" | "max_retries" | "max-retries" | "wait") => {
            let reason = (!run.may_retry()).then_some(" with --retry=none");
            reason.or((!heeds_retry).then_some(NO_RETRY))
        }
        ("partition", "purchases" | "concurrency") => {
            use PartName::{EtcdMember, Majority, Minority, ZookeeperServer};
            (!has_part(&[Minority, Majority, EtcdMember, ZookeeperServer])).then_some(NO_PART)
        }
        ("partition", "via" | "restart_delay") => (!run.uses(Backend::Redlock)).then_some(NO_PART),
        ("partition", "ttl") => {
            run.values("parts").all(|it: PartName| it == PartName::Ghost).then_some(NO_PART)
        }
        _ => None,
    }
}
