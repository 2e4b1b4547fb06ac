//! Child processes of `locklab` inherit its configuration.

use std::{collections::HashMap, ffi::OsStr, process::Stdio};

use clap::Parser;
use locklab_cli::{Cli, Config};

use crate::support::{
    binary::command,
    cpu_budget::{Share, reserve},
    polling::until,
    process_tree::{children, words},
    redis_server::Redis,
};

/// A value of each flag that children share, other than its default, as they are told it.
const CHANGED: [(&str, &str); 46] = [
    ("allowed-hosts", "a.example,b.example"),
    ("redis-url", "redis://127.0.0.1:1"),
    ("redis-prefix", "shop:"),
    ("lock-prefix", "shop:"),
    ("redlock-urls", "redis://127.0.0.1:1,redis://127.0.0.1:2,redis://127.0.0.1:3"),
    ("redlock-timeout", "51000us"),
    ("redlock-restart-delay", "61000000us"),
    ("etcd-endpoints", "http://user:hunter2@127.0.0.1:1,http://127.0.0.1:2"),
    ("etcd-user-file", "/nowhere"),
    ("etcd-timeout", "1900000us"),
    ("zookeeper-hosts", "user:hunter2@127.0.0.1:1,127.0.0.1:2/root"),
    ("zookeeper-timeout", "1900000us"),
    ("zookeeper-session-timeout", "7000000us"),
    ("postgres-url", "postgres://user:hunter2@127.0.0.1:1/none"),
    ("postgres-pool-size", "11"),
    ("mysql-url", "mysql://user:hunter2@127.0.0.1:1/none"),
    ("mysql-pool-size", "12"),
    ("waiter-limit", "off"),
    ("sql-timeout", "1900000us"),
    ("redis-tls-ca", "Cargo.toml"),
    ("redis-tls-cert", "Cargo.toml"),
    ("redis-tls-key", "Cargo.toml"),
    ("etcd-tls-ca", "Cargo.toml"),
    ("etcd-tls-cert", "Cargo.toml"),
    ("etcd-tls-key", "Cargo.toml"),
    ("zookeeper-tls-ca", "Cargo.toml"),
    ("zookeeper-tls-cert", "Cargo.toml"),
    ("zookeeper-tls-key", "Cargo.toml"),
    ("redis-mode", "pooled"),
    ("redis-pool-size", "13"),
    ("redis-replicas-acked", "1"),
    ("redis-ack-timeout", "400000us"),
    ("command-timeout", "9900000us"),
    ("latency", "redis=3000us"),
    ("max-in-flight", "4097"),
    ("history", "1001"),
    ("keep", "3600000000us"),
    ("queue-max", "1001"),
    ("drain-delay", "1000000us"),
    ("drain-timeout", "9000000us"),
    ("workers", "3"),
    ("log", "warn"),
    ("log-format", "json"),
    ("log-slow", "900000us"),
    ("otlp-endpoint", "http://user:hunter2@127.0.0.1:4318"),
    ("otlp-sample", "0.5"),
];

/// The flags that children do not share, each with a value other than its default, what a child is
/// told instead, and why.
const NOT_SHARED: [(&str, &str, Option<&str>, &str); 5] = [
    ("listen", "127.0.0.1:1", None, "no two processes listen on one address"),
    ("servers", "3", Some("1"), "a child starts no servers"),
    ("embed", "all", Some(""), "the servers that their parent started are theirs"),
    ("stock", "101", Some("0"), "their parent says what is on sale"),
    ("admin-token", "hunter2", Some(""), "only their parent knows their addresses"),
];

fn config(flags: &[String]) -> Config {
    let words = std::iter::once("locklab").chain(flags.iter().map(String::as_str));
    Cli::try_parse_from(words).unwrap_or_else(|error| panic!("{error}")).config
}

/// A flag that is in neither list fails this: its author has to decide whether children share it.
#[test]
fn every_flag_is_inherited_or_explicitly_excluded() {
    let line = Cli::command_line();
    let flags: Vec<_> = line.get_arguments().filter(|flag| flag.is_global_set()).collect();
    let shared = CHANGED.map(|(name, value)| (name, value, Some(value)));
    let own = NOT_SHARED.map(|(name, value, child_value, _)| (name, value, child_value));
    let known: Vec<_> = shared.into_iter().chain(own).collect();
    let changed = known.iter().map(|(name, value, _)| format!("--{name}={value}"));
    let parent = config(&changed.collect::<Vec<_>>());
    let inherited: HashMap<_, _> = parent.environment().into_iter().collect();
    let mut read = Vec::new();
    for flag in &flags {
        let name = flag.get_long().unwrap();
        let known = known.iter().find(|(it, ..)| *it == name);
        let (_, value, expected) = known.unwrap_or_else(|| panic!("do children share --{name}?"));
        assert_ne!(flag.get_default_values(), [OsStr::new(value)], "--{name} is to be changed");
        let variable = flag.get_env().and_then(OsStr::to_str).unwrap();
        assert_eq!(inherited.get(variable).map(String::as_str), *expected, "--{name}");
        read.extend(inherited.get(variable).map(|value| format!("--{name}={value}")));
    }
    assert_eq!(flags.len(), known.len(), "one of these is no flag any more: {known:?}");
    let of_flags = inherited.keys().filter(|name| !name.starts_with("LOCKLAB_PARENT_"));
    assert_eq!(read.len(), of_flags.count(), "each variable is that of a flag: {inherited:?}");
    // A child that starts others in its turn tells them the same.
    let round_trip: HashMap<_, _> = config(&read).environment().into_iter().collect();
    assert_eq!(round_trip, inherited);
}

/// Buyers in processes of their own are told every flag, and no password as an argument.
#[tokio::test]
async fn buyer_processes_inherit_the_configuration() {
    let _cpu = reserve(Share::Core).await;
    let redis = Redis::start().await;
    let url = redis.url();
    let inherited = CHANGED.map(|(flag, value)| match flag {
        "redis-url" => (flag, &*url),
        // This Redis has no replicas.
        "redis-replicas-acked" => (flag, "0"),
        _ => (flag, value),
    });
    // This Redis has no TLS, and the scenario opens no other backend.
    let is_used = |(flag, _): &(&str, &str)| {
        let is_address =
            ["-url", "-urls", "-endpoints", "-hosts"].iter().any(|it| flag.ends_with(it));
        !flag.starts_with("redis-tls")
            && (!is_address || ["redis-url", "allowed-hosts"].contains(flag))
    };
    let inherited: Vec<_> = inherited.into_iter().filter(is_used).collect();
    let line = Cli::command_line();
    let variable_of = |flag| {
        let argument = line.get_arguments().find(|it| it.get_long() == Some(flag));
        argument.unwrap().get_env().unwrap()
    };
    // The race uses only these. It would refuse the others as flags.
    let typed = "redis-url redis-prefix redis-mode redis-pool-size command-timeout latency history \
                 log log-format";
    let mut parent =
        command(&["oversell", "--processes=2", "--concurrency=2", "--delay=20s", "--quiet"]);
    for &(flag, value) in &inherited {
        match typed.split(' ').any(|it| it == flag) {
            true => parent.arg(format!("--{flag}={value}")),
            false => parent.env(variable_of(flag), value),
        };
    }
    let mut parent = parent.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    let mut buyers = Vec::new();
    until("both processes of buyers run", async || {
        buyers = children(parent.id(), "buyers");
        buyers.len() == 2
    })
    .await;
    for buyer in &buyers {
        let arguments = words(buyer, "cmdline");
        let variables = words(buyer, "environ");
        assert!(!arguments.iter().any(|word| word.contains("hunter2")), "{arguments:?}");
        // Their Redis is the relay of the parent.
        let relayed =
            |it: &String| it.starts_with("REDIS_URL=redis://127.0.0.1:") && !it.ends_with(&url);
        assert!(variables.iter().any(relayed), "{variables:?}");
        for (flag, value) in inherited.iter().copied().filter(|(flag, _)| *flag != "redis-url") {
            let variable = format!("{}={value}", variable_of(flag).display());
            assert!(variables.contains(&variable), "{variable}: {variables:?}");
        }
    }
    parent.kill().unwrap();
    parent.wait().unwrap();
}
