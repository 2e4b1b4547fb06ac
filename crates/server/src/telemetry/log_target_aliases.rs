//! Keeps `--log` filters working that name a module by a former path. A log line's target is the
//! path of its module, so it changes when the module moves.

/// Paths from before the split into packages, and what the split made of them. Of two paths with a
/// common prefix, the longer one comes first.
const PACKAGE_ALIASES: [(&str, &str); 27] = [
    ("locklab::backends::embedded", "locklab_embedded"),
    ("locklab::backends::etcd", "locklab_locks::wires::etcd"),
    ("locklab::backends::redis", "locklab_locks::wires::redis"),
    ("locklab::backends::redlock", "locklab_locks::wires::redlock"),
    ("locklab::backends::sql", "locklab_locks::wires::sql"),
    ("locklab::backends::zookeeper", "locklab_locks::wires::zookeeper"),
    ("locklab::backends", "locklab_shop::backends"),
    ("locklab::client", "locklab_lab::client"),
    ("locklab::cli", "locklab_lab::cli"),
    ("locklab::embedded", "locklab_embedded"),
    ("locklab::history", "locklab_shop::history"),
    ("locklab::lab", "locklab_lab"),
    ("locklab::lock::queue", "locklab_shop::sell::queue"),
    ("locklab::lock::", "locklab_locks::lock::"),
    ("locklab::measure", "locklab_shop::measure"),
    ("locklab::order", "locklab_shop::order"),
    ("locklab::product", "locklab_shop::product"),
    ("locklab::purchase_log", "locklab_shop::order::log"),
    ("locklab::release", "locklab_locks::lease"),
    ("locklab::report", "locklab_report"),
    ("locklab::run", "locklab_shop::run"),
    ("locklab::scenario", "locklab_experiments"),
    ("locklab::sell", "locklab_shop::sell"),
    ("locklab::shop", "locklab_shop::shop"),
    ("locklab::stock", "locklab_shop::stock"),
    ("locklab::strategy", "locklab_shop::strategy"),
    ("locklab::verdict", "locklab_shop::verdict"),
];

/// Every module that logs and has moved since that split: its former and its current path.
const MODULE_ALIASES: &[(&str, &str)] = &[
    ("locklab::http::api::purchase", "locklab_api::purchase"),
    ("locklab::http::events", "locklab_server::http::ui::events"),
    ("locklab::http::listener", "locklab_api::listener"),
    ("locklab::http::purchase", "locklab_api::purchase"),
    ("locklab::http::serve", "locklab_api::listener"),
    ("locklab::http::ui::events", "locklab_server::http::ui::events"),
    ("locklab::lab", "locklab_server::lab"),
    ("locklab::server::process_supervisor", "locklab_server::server::process_supervisor"),
    ("locklab::server::supervisor", "locklab_server::server::process_supervisor"),
    ("locklab::signals", "locklab_server::signals"),
    ("locklab::telemetry", "locklab_server::telemetry"),
    ("locklab_lab::availability", "locklab_lab::strategy_availability"),
    ("locklab_locks::lock::etcd::lease_key", "locklab_locks::lock::etcd::protocol"),
    ("locklab_locks::lock::zookeeper::session_node", "locklab_locks::lock::zookeeper::protocol"),
    ("locklab_locks::wires::etcd::supervisor", "locklab_locks::clients::etcd::supervisor"),
    ("locklab_locks::wires::exchange", "locklab_locks::clients::client_state"),
    ("locklab_locks::wires::parameters", "locklab_locks::clients::url_params"),
    ("locklab_locks::wires::redis::address", "locklab_locks::clients::redis::connection_url"),
    ("locklab_locks::wires::redis::door", "locklab_locks::clients::redis::pool"),
    ("locklab_locks::wires::redis::supervisor", "locklab_locks::clients::redis::supervisor"),
    ("locklab_locks::wires::redis::wakeups", "locklab_locks::clients::redis::pubsub"),
    ("locklab_locks::wires::redlock", "locklab_locks::clients::redlock"),
    ("locklab_locks::wires::zookeeper", "locklab_locks::clients::zookeeper"),
    ("locklab_shop::order::delivery", "locklab_shop::history::writer"),
    ("locklab_shop::sell::queue::consumer", "locklab_shop::lock_free::queue::consumer"),
    ("locklab_shop::sell::queue::tickets", "locklab_shop::lock_free::queue::tickets"),
    ("locklab_shop::shop::force", "locklab_shop::shop::revoke"),
    ("locklab_shop::shop::lately", "locklab_shop::shop::recent_products"),
    ("locklab_shop::shop::once", "locklab_shop::shop::idempotency"),
    ("locklab_shop::shop::term", "locklab_shop::shop::leader"),
    ("locklab_shop::stock::sql::answers", "locklab_shop::stock::sql::idempotency"),
];

/// The filter, followed by directives that give moved modules the level that it meant for them.
pub fn with_current_targets(filter: &str) -> String {
    let split = PACKAGE_ALIASES
        .iter()
        .fold(filter.to_owned(), |text, (former, current)| text.replace(former, current));
    let mut all = if split == filter { split } else { format!("{filter},{split}") };
    let mut directives: Vec<(&str, &str)> = all
        .split(',')
        .map(|directive| directive.split_at(directive.find(['[', '=']).unwrap_or(directive.len())))
        .collect();
    // Of two directives for one target the later wins, and that must be the more specific one.
    directives.sort_by_key(|(target, _)| target.len());
    let mut added = String::new();
    for (target, rest) in directives {
        // A target matches by prefix. Without one, a directive matches every module anyway.
        for (_, current) in MODULE_ALIASES
            .iter()
            .filter(|(former, current)| former.starts_with(target) && !current.starts_with(target))
        {
            added.extend([",", current, rest]);
        }
    }
    all.push_str(&added);
    all
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use tracing::Level;
    use tracing_subscriber::filter::Targets;

    use super::{MODULE_ALIASES, with_current_targets};

    fn logs_debug(filter: &str, target: &str) -> bool {
        let targets: Targets = with_current_targets(filter).parse().unwrap();
        targets.would_enable(target, &Level::DEBUG)
    }

    #[test]
    fn a_filter_without_former_paths_is_unchanged() {
        for filter in ["info", "info,locklab=debug", "locklab_locks::clients=debug", "[a]=debug"] {
            assert_eq!(with_current_targets(filter), filter);
        }
    }

    #[test]
    fn paths_from_before_the_split_into_packages_match() {
        for (filter, target) in [
            ("locklab::purchase_log=debug", "locklab_shop::order::log"),
            ("warn,locklab::stock::redis=debug", "locklab_shop::stock::redis"),
            ("locklab::backends::redis", "locklab_locks::clients::redis::pool"),
            ("locklab::lock::queue=debug", "locklab_shop::lock_free::queue::consumer"),
        ] {
            assert!(logs_debug(filter, target), "{filter}");
            assert!(!logs_debug(filter, "locklab_locks::lease"), "{filter}");
        }
    }

    #[test]
    fn a_moved_module_matches_by_its_former_path_and_its_former_parent() {
        for (former, current) in MODULE_ALIASES {
            let (parent, _) = former.rsplit_once("::").unwrap();
            assert!(logs_debug(&format!("warn,{former}=debug"), current), "{former}");
            assert!(logs_debug(&format!("warn,{parent}=debug"), current), "{former}");
            assert!(!logs_debug(&format!("{former}=warn,{parent}=debug"), current), "{former}");
        }
    }

    #[test]
    fn every_current_path_is_a_module() {
        for (_, current) in MODULE_ALIASES {
            let (package, module) = current.split_once("::").unwrap();
            let folder = package.strip_prefix("locklab_").map(|name| format!("crates/{name}/"));
            let file =
                format!("{}src/{}.rs", folder.unwrap_or_default(), module.replace("::", "/"));
            assert!(
                Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(&file).exists(),
                "{file}"
            );
        }
    }
}
