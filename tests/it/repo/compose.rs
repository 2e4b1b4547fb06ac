//! Static checks of the Compose file: pinned versions, least privilege, and ports on loopback only.
//! Compose is not run, because most test machines have no Docker.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};
use url::{Position, Url};

use crate::support::repository::{files, read, yaml};

/// With what it merges under the key `<<`, which gives way to what it says itself.
fn merged(service: &Value) -> Map<String, Value> {
    let own = service.as_object().unwrap().clone();
    let Some(base) = own.get("<<") else { return own };
    let mut all = merged(base);
    all.extend(own.into_iter().filter(|(key, _)| key != "<<"));
    all
}

type Services = BTreeMap<String, Map<String, Value>>;

fn services() -> Services {
    let services = &yaml("docker-compose.yml")["services"];
    let services = services.as_object().unwrap().iter();
    services.map(|(name, service)| (name.clone(), merged(service))).collect()
}

/// A Locklab for each profile.
fn apps(services: &Services) -> Vec<&str> {
    let apps = services.iter().filter(|(_, service)| service["image"] == "locklab:local");
    apps.map(|(name, _)| name.as_str()).collect()
}

#[test]
fn every_service_is_pinned_and_hardened() {
    for (name, service) in services() {
        assert_eq!(service["read_only"], true, "{name}");
        assert_eq!(service["cap_drop"], serde_json::json!(["ALL"]), "{name}");
        let options = &service["security_opt"];
        assert_eq!(*options, serde_json::json!(["no-new-privileges:true"]), "{name}");
        assert!(service["mem_limit"].is_string() && service["pids_limit"].is_u64(), "{name}");
        let image = service["image"].as_str().unwrap();
        let (_, tag) = image.rsplit_once(':').unwrap();
        let is_exact = tag.split('.').count() >= 3 || image.starts_with("postgres:18.");
        assert!(is_exact || image == "locklab:local", "{name}: {image} can change");
        for port in service.get("ports").and_then(Value::as_array).into_iter().flatten() {
            assert!(port.as_str().unwrap().starts_with("127.0.0.1:"), "{name}: {port}");
        }
    }
}

/// Threads count as processes, and some servers start several for each processor of the machine.
#[test]
fn pid_limits_allow_for_many_cores() {
    for (name, service) in services() {
        assert!(service["pids_limit"].as_u64().unwrap() >= 4_096, "{name}");
    }
}

/// Podman rejects `uid` and `gid`.
#[test]
fn tmpfs_options_are_portable() {
    for (name, service) in services() {
        for mount in service.get("tmpfs").and_then(Value::as_array).into_iter().flatten() {
            let (_, options) = mount.as_str().unwrap().split_once(':').unwrap();
            let is_portable = |it: &str| it.starts_with("mode=") || it.starts_with("size=");
            assert!(options.split(',').all(is_portable), "{name}: {mount}");
        }
    }
}

/// ZooKeeper answers only the questions that its settings name.
#[test]
fn zookeeper_answers_its_health_check() {
    let services = services();
    let check = services["zookeeper"]["healthcheck"]["test"].to_string();
    let (_, question) = check.split_once("echo ").expect("no Java is started for it");
    let (question, _) = question.split_once(' ').unwrap();
    assert!(read("zookeeper.cfg").contains(&format!("whitelist={question}\n")), "{check}");
}

#[test]
fn every_volume_is_declared_and_used() {
    let declared: BTreeSet<String> =
        yaml("docker-compose.yml")["volumes"].as_object().unwrap().keys().cloned().collect();
    let services = services();
    let mounts = services.values().filter_map(|service| service.get("volumes"));
    let mounts = mounts.flat_map(|mounts| mounts.as_array().unwrap());
    let sources = mounts.map(|mount| mount.as_str().unwrap().split(':').next().unwrap().to_owned());
    let names: BTreeSet<String> = sources.filter(|source| !source.starts_with('.')).collect();
    assert_eq!(declared, names);
}

/// The hosts of the URLs that a Locklab is given, in all the forms that these have.
fn hosts(app: &Map<String, Value>) -> BTreeSet<String> {
    let environment = merged(&app["environment"]);
    let urls = environment.iter().filter(|(name, _)| !name.starts_with("LOCKLAB_"));
    let addresses = urls.flat_map(|(_, urls)| urls.as_str().unwrap().split(','));
    let host = |address: &str| {
        let address = address.split_once("://").map_or(address, |(_, address)| address);
        let address = address.split_once('@').map_or(address, |(_, address)| address);
        address.split([':', '/']).next().unwrap().to_owned()
    };
    addresses.map(host).collect()
}

/// A command that starts a Locklab, as `docker compose run k6` does, finds every server healthy
/// that its URLs name: without one of them, some strategies cannot sell.
#[test]
fn locklab_waits_for_every_backend_to_be_healthy() {
    let services = services();
    let healthy = |dependency: &Value| dependency["condition"] == "service_healthy";
    // What makes servers a cluster is none itself, and ends.
    let ends = |dependency: &Value| dependency["condition"] == "service_completed_successfully";
    for name in apps(&services) {
        let app = &services[name];
        let mut awaited = app["depends_on"].as_object().unwrap().clone();
        awaited.retain(|_, dependency| !ends(dependency));
        assert!(awaited.values().all(healthy), "{name}: {awaited:?}");
        let awaited: BTreeSet<String> = awaited.keys().cloned().collect();
        assert_eq!(awaited, hosts(app), "{name}");
        for server in awaited.iter().map(|server| &services[server]) {
            assert!(server["healthcheck"].is_object(), "{name}: {server:?}");
            let profile = &app["profiles"][0];
            assert!(server["profiles"].as_array().unwrap().contains(profile), "{name}: {server:?}");
        }
        assert!(healthy(&services["k6"]["depends_on"][name]), "k6 waits for {name}");
    }
}

/// Each profile has one Locklab, which k6 and Prometheus find by the same name, and `.env` says
/// which of them `docker compose up` starts.
#[test]
fn every_profile_has_a_locklab() {
    let services = services();
    let mut served = BTreeSet::new();
    for name in apps(&services) {
        assert_eq!(services[name]["networks"]["default"]["aliases"][0], "app", "{name}");
        let profiles = services[name]["profiles"].as_array().unwrap();
        assert_eq!(profiles.len(), 1, "{name}");
        assert!(served.insert(profiles[0].as_str().unwrap().to_owned()), "{name}");
    }
    let profiles = services.iter().filter(|(name, _)| *name != "k6");
    let profiles = profiles.filter_map(|(_, service)| service.get("profiles")?.as_array());
    let profiles = profiles.flatten().map(|profile| profile.as_str().unwrap().to_owned());
    let profiles: BTreeSet<String> = profiles.collect();
    assert_eq!(served, profiles);
    let environment = read(".env");
    let default = environment.lines().find_map(|line| line.strip_prefix("COMPOSE_PROFILES="));
    assert!(served.contains(default.unwrap()), "{environment}");
}

/// Who cloned under umask 077 has files that no other user may read: only root can, and only with
/// this capability. No other service has any.
#[test]
fn files_of_the_checkout_can_be_read() {
    for (name, service) in services() {
        let mut mounts = service.get("volumes").and_then(Value::as_array).into_iter().flatten();
        let is_reader = mounts.any(|mount| mount.as_str().unwrap().starts_with("./"));
        assert_eq!(service.get("user").is_some_and(|user| user == "0:0"), is_reader, "{name}");
        let capabilities = is_reader.then(|| serde_json::json!(["DAC_OVERRIDE"]));
        assert_eq!(service.get("cap_add"), capabilities.as_ref(), "{name}");
    }
}

/// Not `Z`, which is private to one container: several k6 runs, or two projects, share these files.
#[test]
fn every_bind_mount_has_a_shared_selinux_label() {
    let mut sources = files("deploy/dashboards", "yml");
    sources.push(("docker-compose.yml".to_owned(), read("docker-compose.yml")));
    let lines = sources.iter().flat_map(|(_, text)| text.lines());
    let mounts = Vec::from_iter(lines.filter(|line| line.trim_start().starts_with("- ./")));
    assert!(!mounts.is_empty() && mounts.iter().all(|it| it.ends_with(":ro,z")), "{mounts:#?}");
}

/// The databases that locklab is told of are those that the servers create, for as many sessions as
/// the embedded ones take, and as whom it comes they let in without a password.
#[test]
fn database_urls_match_the_services() {
    let services = services();
    for (variable, scheme, user, database, trust) in [
        ("POSTGRES_URL", "postgres", "postgres", "POSTGRES_DB", "POSTGRES_HOST_AUTH_METHOD"),
        ("MYSQL_URL", "mysql", "root", "MYSQL_DATABASE", "MYSQL_ALLOW_EMPTY_PASSWORD"),
    ] {
        let url: Url = services["app"]["environment"][variable].as_str().unwrap().parse().unwrap();
        assert_eq!((url.scheme(), url.username(), url.password()), (scheme, user, None));
        let server = &services[url.host_str().unwrap()];
        assert_eq!(url.path().trim_start_matches('/'), server["environment"][database]);
        assert!(server["environment"][trust].is_string(), "no password is asked for");
        assert!(server["healthcheck"].is_object() && !server.contains_key("ports"));
        let sessions = |word: &&Value| {
            word.as_str().unwrap().replace('_', "-").ends_with("max-connections=500")
        };
        assert_eq!(server["command"].as_array().unwrap().iter().filter(sessions).count(), 1);
    }
}

/// A user who sets it in the shell need not write it into a file, or into an argument of k6.
#[test]
fn the_admin_token_comes_from_the_shell() {
    let services = services();
    let token = "${LOCKLAB_ADMIN_TOKEN:-}";
    for name in apps(&services) {
        assert_eq!(merged(&services[name]["environment"])["LOCKLAB_ADMIN_TOKEN"], token, "{name}");
    }
    assert_eq!(services["k6"]["environment"]["ADMIN_TOKEN"], token);
}

/// The settings that commands in the documents write before `docker compose` reach every Locklab.
#[test]
fn documented_settings_pass_through_from_the_shell() {
    let documents = [read("docs/alerts.md"), read("docs/experiments.md")].concat();
    let words = documents.split(|letter: char| letter.is_whitespace() || letter == '`');
    let names = words.filter_map(|word| word.split_once('=')).map(|(name, _)| name);
    let mut settings: BTreeSet<&str> = names.filter(|name| name.starts_with("LOCKLAB_")).collect();
    assert!(settings.remove("LOCKLAB_NOFILE"), "{settings:?}");
    assert!(settings.len() > 3, "{settings:?}");
    let services = services();
    for name in apps(&services) {
        let environment = merged(&services[name]["environment"]);
        for setting in &settings {
            assert_eq!(environment[*setting], format!("${{{setting}:-}}"), "{name}");
        }
        assert_eq!(services[name]["ulimits"]["nofile"], "${LOCKLAB_NOFILE:-16384}", "{name}");
    }
}

/// In a container, Locklab listens on every address, and would take requests for every name: a web
/// page could have its own lead to the port on this machine.
#[test]
fn only_the_service_name_is_an_allowed_host() {
    let services = services();
    let url: Url = services["k6"]["environment"]["BASE_URL"].as_str().unwrap().parse().unwrap();
    for name in apps(&services) {
        let environment = merged(&services[name]["environment"]);
        assert_eq!(environment["LOCKLAB_ALLOWED_HOSTS"], url.host_str().unwrap(), "{name}");
    }
    let found = &yaml("prometheus.yml")["scrape_configs"][0]["http_sd_configs"][0]["url"];
    assert_eq!(*found, format!("{}targets", &url[..Position::AfterPath]));
}
