//! A flag that the user typed is used, or a warning names it.

use std::collections::BTreeSet;

use clap::Arg;

use locklab_test_support::binary::{command, text};

/// The flags of a report.
const REPORT: &str = "json html quiet";
/// What a command uses if it opens a lab on the user's Redis.
const LAB: &str = "log log-format latency redis-url redis-prefix redis-mode redis-pool-size \
    redis-replicas-acked redis-ack-timeout redis-tls-ca redis-tls-cert redis-tls-key \
    command-timeout";
const REDLOCK: &str = "redlock-urls redlock-timeout redlock-restart-delay";
const QUORUM: &str = "lock-prefix etcd-endpoints etcd-user-file etcd-timeout etcd-tls-ca \
    etcd-tls-cert etcd-tls-key zookeeper-hosts zookeeper-timeout zookeeper-session-timeout \
    zookeeper-tls-ca zookeeper-tls-cert zookeeper-tls-key";
const SQL: &str =
    "lock-prefix postgres-url postgres-pool-size mysql-url mysql-pool-size sql-timeout";
/// What a command uses if it starts its own servers, to break them.
const FAULTS: &str = "log log-format redis-prefix redis-mode redis-pool-size redis-ack-timeout \
    command-timeout lock-prefix etcd-timeout zookeeper-timeout postgres-pool-size sql-timeout \
    waiter-limit";
const SERVERS: &str = "workers max-in-flight keep log-slow otlp-endpoint otlp-sample";

/// The flags that each command uses with its default strategies. All others must get a warning.
/// If only some runs use a new flag, also give it a rule in `crates/cli/src/warnings/`.
#[rustfmt::skip]
const USED: [(&str, &[&str]); 22] = [
    ("serve", &[LAB, REDLOCK, QUORUM, SQL, SERVERS, "listen servers stock history queue-max embed \
        drain-delay drain-timeout allowed-hosts admin-token waiter-limit"]),
    ("healthcheck", &["listen"]),
    ("completions", &[]),
    ("man", &["dir"]),
    ("advise", &[REPORT, LAB, REDLOCK, QUORUM, SQL, "history queue-max backend between buyers \
        change concurrency conflict database details double-sale failover have holders local-work \
        processes protect runs-twice seed survive-failover target ttl work work-when worst \
        writes-to waiter-limit"]),
    ("oversell", &[REPORT, LAB, "history all concurrency delay expect lock mistake output \
        processes retry runs seed skip-row-lock stock ttl work"]),
    ("pause", &[REPORT, LAB, "history lock runs seed ttl"]),
    ("crash", &[REPORT, LAB, "history lock runs seed ttl ttl-edge work"]),
    ("deadlock", &[REPORT, LAB, "history lock mitigate processes runs seed ttl"]),
    ("pitfalls", &[REPORT, LAB, "history lock part runs seed ttl"]),
    ("charge", &[REPORT, LAB, SQL, "history concurrency seed stock"]),
    ("retry", &[REPORT, LAB, "history base cap concurrency delay lock max-retries processes retry \
        runs seed stock ttl wait work"]),
    ("compare", &[REPORT, LAB, REDLOCK, QUORUM, SQL, "history queue-max base cap column \
        concurrency decimal-mark delay duration holds lock max-retries processes products rate \
        retry runs seed ttl unit wait waiter-limit work"]),
    ("choose-ttl", &[REPORT, LAB, "column concurrency decimal-mark holds lock purchases risk \
        samples seed unit work-p50 work-p99"]),
    ("leader", &[REPORT, LAB, QUORUM, "history candidates lock rounds ttl work"]),
    ("run-all", &[REPORT, LAB, "history output processes runs seed"]),
    ("anomaly", &[REPORT, "log log-format history lock-prefix postgres-url mysql-url \
        mysql-pool-size sql-timeout waiter-limit"]),
    ("failover", &[REPORT, FAULTS, "history part runs"]),
    ("partition", &[REPORT, FAULTS, SERVERS, "redis-replicas-acked zookeeper-session-timeout \
        mysql-pool-size concurrency how part purchases restart-delay runs ttl via"]),
    ("nemesis", &[REPORT, FAULTS, SERVERS, "history queue-max redis-replicas-acked \
        mysql-pool-size concurrency duration fault lock rate seed"]),
    ("check", &[REPORT, "log log-format workers allow-port budget example holders isolate jobs \
        junit no-isolate once only patience rate require ttl"]),
    ("check-app", &[REPORT, "log log-format workers accept allow allow-port budget db db-server \
        details every-pair example files idempotent ignore init invariant isolate jobs junit \
        lockstep no-hooks no-isolate only patience prepare record record-port redis-port replay \
        require save-runs serve setup shard strict stub-reply time worker"]),
];

/// An invalid log filter, which ends a command right after its warnings.
const STOP: &str = "--log=nonsense";

/// A valid value of an inherited flag, under which the flags that depend on it are used.
fn value(flag: &Arg) -> String {
    let default = flag.get_default_values().first().map(|it| it.to_str().unwrap());
    let value = match flag.get_long().unwrap() {
        "log" => return STOP.to_owned(),
        "listen" => "127.0.0.1:1",
        "embed" => "redis",
        "waiter-limit" => "off",
        "redis-mode" => "pooled",
        "redis-replicas-acked" | "latency" => "1",
        _ => default.filter(|it| !it.is_empty()).unwrap_or("localhost"),
    };
    format!("--{}={value}", flag.get_long().unwrap())
}

fn stderr(arguments: &[&str], variables: &[(&str, &str)]) -> String {
    let mut command = command(arguments);
    command.env("PATH", "/nowhere").envs(variables.iter().copied());
    let stderr = text(&command.output().unwrap().stderr);
    assert!(!stderr.starts_with("error:"), "{arguments:?}: {stderr}");
    stderr
}

#[test]
fn every_flag_of_every_command_is_used_or_gets_a_warning() {
    let command_line = locklab::program::command_line();
    for subcommand in command_line.get_subcommands().filter(|it| !it.is_hide_set()) {
        let name = subcommand.get_name();
        let used = USED.iter().find(|(it, _)| *it == name).unwrap_or_else(|| panic!("{name}")).1;
        let used = BTreeSet::from_iter(used.iter().flat_map(|it| it.split_whitespace()));
        // A command that cannot add latency rejects the flag.
        let rejects_latency = ["anomaly", "failover", "partition", "nemesis", "check", "check-app"];
        let flags = subcommand.get_arguments().filter(|it| {
            it.get_long().is_some_and(|it| it != "latency" || !rejects_latency.contains(&name))
        });
        let flags = Vec::from_iter(flags);
        let typed =
            Vec::from_iter(flags.iter().filter(|it| it.is_global_set()).map(|it| value(it)));
        let mut arguments = vec![name];
        arguments.extend(typed.iter().map(String::as_str));
        arguments.extend(match name {
            "completions" => &["bash"][..],
            "check" => &["--", "true"],
            _ => &[],
        });
        let stderr = stderr(&arguments, &[]);
        let warned = stderr
            .lines()
            .filter_map(|it| Some(it.strip_prefix("locklab: --")?.split_once(" has no effect")?.0));
        let unused = flags.iter().filter_map(|it| it.get_long()).filter(|it| !used.contains(it));
        assert_eq!(BTreeSet::from_iter(warned), BTreeSet::from_iter(unused), "{name}: {stderr}");
    }
}

#[test]
fn a_warning_depends_on_the_other_flags() {
    for (arguments, warning) in [
        ("oversell --lock=mutex --servers=2", "--servers has no effect, because it configures"),
        ("--servers=2 oversell", "--servers has no effect"),
        ("--stock=2 oversell", ""),
        ("--stock=2 pause", "--stock has no effect"),
        ("--servers=2", ""),
        ("--postgres-pool-size=2", "because this run does not use postgres"),
        ("--postgres-pool-size=2 --embed=postgres", ""),
        ("--redis-pool-size=2", "without --redis-mode pooled"),
        ("--otlp-sample=0.5", "without --otlp-endpoint"),
        ("retry --redis-tls-ca=ca.pem", "on an embedded server"),
        ("compare --lock=safe --mysql-pool-size=2", "does not use mysql"),
        ("compare --lock=safe-mysql --mysql-pool-size=2", ""),
        ("compare --lock=safe-mysql --waiter-limit=on", "no row lock or advisory lock"),
        ("compare --lock=mysql-lock --waiter-limit=off", ""),
        ("compare --rate=5 --max-in-flight=2", ""),
        ("oversell --lock=queue --queue-max=2", ""),
        ("oversell --lock=atomic --ttl=1s", "--ttl has no effect"),
        ("oversell --lock=atomic,safe --ttl=1s --retry=fixed", ""),
        ("oversell --lock=postgres-row --retry=fixed", "no strategy of this run retries"),
        ("retry --retry=none --wait=1s", "--wait has no effect with --retry=none"),
        ("retry --retry=none --wait=1s --lock=postgres-row", ""),
        ("compare --retry=none --base=1s", "--base has no effect with --retry=none"),
        ("partition --part=ghost --purchases=20", "on the selected parts"),
        ("compare --base=500ms", ""),
        ("compare --base=500ms --cap=100ms", "--cap is below --base (500ms)"),
        ("retry --cap=50ms", "--cap is below --base (100ms)"),
        ("compare --rate=1,050", "--rate is a list, so 1,050 means 1 and 050"),
        ("compare --work=1,000ms", "--work is a list"),
        ("compare --rate=1,0.5,50 --duration=5000", ""),
        ("compare --rate=50 --duration=60", "--duration has no unit, so it means 60 ms"),
        ("compare --rate=50 --duration=60ms", ""),
        ("compare --duration=60", ""),
        ("nemesis --for=60", "--duration has no unit"),
        ("compare --lock=safe --latency=redis=0,5ms", "the item 5ms, which applies to no backend"),
        ("compare --latency=redis=0,5ms", ""),
        ("compare --latency=redis=1,05ms", "--latency is a list"),
        ("--latency=redis=0,5ms", "the item 5ms"),
        ("oversell --lock=postgres-row --latency=redis=1ms", "the item redis=1ms"),
    ] {
        let stderr = stderr(&Vec::from_iter(arguments.split(' ').chain([STOP])), &[]);
        let warnings = stderr.lines().filter(|it| it.starts_with("locklab: --"));
        let warnings = Vec::from_iter(warnings.filter(|it| !it.starts_with("locklab: --log")));
        assert_eq!(warnings.len(), usize::from(!warning.is_empty()), "{arguments}: {stderr}");
        assert!(stderr.contains(warning), "{arguments}: {stderr}");
    }
}

#[test]
fn a_variable_gets_no_warning() {
    let variables = [("LOCKLAB_SERVERS", "2"), ("LOCKLAB_LATENCY", "redis=0,5ms")];
    let stderr = stderr(&["oversell", STOP], &variables);
    assert_eq!(stderr.lines().count(), 1, "{stderr}");
}
