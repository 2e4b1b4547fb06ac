//! A typed flag is used, or cannot change the result, or the command stops and names it.

use std::collections::BTreeSet;

use clap::Arg;

use locklab_test_support::binary::{command, text, usage_error};

/// What every scenario accepts, whether or not it uses that backend.
const LAB: &str = "log log-format queue-max lock-prefix waiter-limit redis-prefix redis-mode \
    redis-pool-size redis-ack-timeout redis-tls-ca redis-tls-cert redis-tls-key command-timeout \
    etcd-user-file etcd-timeout etcd-tls-ca etcd-tls-cert etcd-tls-key zookeeper-timeout \
    zookeeper-tls-ca zookeeper-tls-cert zookeeper-tls-key mysql-pool-size sql-timeout";
/// What a command accepts if it can use the user's servers.
const EXTERNAL: &str = "redis-url redlock-urls etcd-endpoints zookeeper-hosts postgres-url \
    mysql-url redlock-timeout redlock-restart-delay zookeeper-session-timeout redis-replicas-acked";
/// What most scenarios accept besides.
const USUAL: &str = "latency postgres-pool-size history";
const SERVERS: &str = "workers max-in-flight keep log-slow otlp-endpoint otlp-sample";

/// The inherited flags that each command accepts. It must reject all others.
#[rustfmt::skip]
const USED: [(&str, &[&str]); 22] = [
    ("serve", &[LAB, EXTERNAL, USUAL, SERVERS, "listen servers stock embed drain-delay \
        drain-timeout allowed-hosts admin-token"]),
    ("healthcheck", &["listen"]),
    ("completions", &[]),
    ("man", &[]),
    ("advise", &[LAB, EXTERNAL, USUAL]),
    ("oversell", &[LAB, EXTERNAL, USUAL]),
    ("pause", &[LAB, EXTERNAL, USUAL]),
    ("crash", &[LAB, EXTERNAL, USUAL]),
    ("deadlock", &[LAB, EXTERNAL, USUAL]),
    ("pitfalls", &[LAB, EXTERNAL, USUAL]),
    ("charge", &[LAB, EXTERNAL, USUAL]),
    ("retry", &[LAB, EXTERNAL, USUAL]),
    ("compare", &[LAB, EXTERNAL, USUAL]),
    ("choose-ttl", &[LAB, EXTERNAL, "latency postgres-pool-size"]),
    ("leader", &[LAB, EXTERNAL, USUAL]),
    ("run-all", &[LAB, EXTERNAL, USUAL]),
    ("anomaly", &[LAB, EXTERNAL, "history"]),
    ("failover", &[LAB, "postgres-pool-size history"]),
    ("partition", &[LAB, SERVERS, "postgres-pool-size redis-replicas-acked \
        zookeeper-session-timeout"]),
    ("nemesis", &[LAB, SERVERS, "postgres-pool-size history redis-replicas-acked"]),
    ("check", &["log log-format workers"]),
    ("check-app", &["log log-format workers"]),
];

/// An invalid log filter, which ends a command right after it has accepted its flags.
const STOP: &str = "--log=nonsense";

/// A valid value of an inherited flag, under which the flags that depend on it are used.
fn value(flag: &Arg) -> String {
    let default = flag.get_default_values().first().map(|it| it.to_str().unwrap());
    let value = match flag.get_long().unwrap() {
        "log" => return STOP.to_owned(),
        "listen" => "127.0.0.1:1",
        "embed" => "cluster",
        "waiter-limit" => "off",
        "redis-mode" => "pooled",
        "redis-replicas-acked" | "latency" => "1",
        _ => default.filter(|it| !it.is_empty()).unwrap_or("localhost"),
    };
    format!("--{}={value}", flag.get_long().unwrap())
}

/// The errors about the flags of a command line.
fn errors(arguments: &[&str], variables: &[(&str, &str)]) -> Vec<String> {
    let mut command = command(arguments);
    let output = command.env("PATH", "/nowhere").envs(variables.iter().copied()).output().unwrap();
    let stderr = text(&output.stderr);
    assert_eq!(output.status.code(), Some(64), "{arguments:?}: {stderr}");
    stderr.lines().filter_map(|it| it.strip_prefix("error: ")).map(str::to_owned).collect()
}

#[test]
fn every_inherited_flag_of_every_command_is_accepted_or_rejected() {
    let command_line = locklab::program::command_line();
    for subcommand in command_line.get_subcommands().filter(|it| !it.is_hide_set()) {
        let name = subcommand.get_name();
        let used = USED.iter().find(|(it, _)| *it == name).unwrap_or_else(|| panic!("{name}")).1;
        let used = BTreeSet::from_iter(used.iter().flat_map(|it| it.split_whitespace()));
        let flags = Vec::from_iter(subcommand.get_arguments().filter(|it| it.is_global_set()));
        let typed = Vec::from_iter(flags.iter().map(|it| value(it)));
        let mut arguments = vec![name];
        arguments.extend(typed.iter().map(String::as_str));
        arguments.extend(match name {
            "completions" => &["bash"][..],
            "check" => &["--", "true"],
            _ => &[],
        });
        let errors = errors(&arguments, &[]);
        let rejected = errors.iter().map(|it| it.split_once(" has no effect").expect(it).0);
        let rejected = rejected.map(|it| it.trim_start_matches('-'));
        let unused = flags.iter().filter_map(|it| it.get_long()).filter(|it| !used.contains(it));
        assert_eq!(
            BTreeSet::from_iter(rejected),
            BTreeSet::from_iter(unused),
            "{name}: {errors:?}"
        );
    }
}

/// Asserts that a command line has one error, which contains `expected`, or none if that is empty.
fn assert_errors(cases: &[(&str, &str)]) {
    for (arguments, expected) in cases {
        let errors = errors(&Vec::from_iter(arguments.split(' ').chain([STOP])), &[]);
        assert_eq!(errors.len(), usize::from(!expected.is_empty()), "{arguments}: {errors:?}");
        assert!(errors.concat().contains(expected), "{arguments}: {errors:?}");
    }
}

#[test]
fn whether_a_flag_is_used_depends_on_the_others() {
    assert_errors(&[
        ("oversell --lock=mutex --servers=2", "`locklab serve`. Use --processes"),
        ("--servers=2 oversell", "--servers has no effect"),
        ("--stock=2 oversell", ""),
        ("--stock=2 pause", "--stock has no effect"),
        ("--servers=2", ""),
        ("oversell --redis-pool-size=2", "without --redis-mode pooled"),
        ("nemesis --redis-url=redis://127.0.0.1:1", "always chooses and starts its own servers"),
        ("partition --redlock-restart-delay=1s", "Use --restart-delay"),
        ("oversell --embed=cluster", "starts only the servers that it needs"),
        ("failover --latency=1ms", "makes its own connections"),
        ("crash --work=1s", "without --ttl-edge"),
        ("compare --rate=5 --max-in-flight=2", ""),
        ("retry --retry=none --wait=1s", "--wait has no effect with --retry=none"),
        ("retry --retry=none --wait=1s --lock=postgres-row", ""),
        ("compare --retry=none --base=1s", "--base has no effect with --retry=none"),
        ("retry --retry=none --max-retries=2", "--max-retries has no effect with --retry=none"),
        ("partition --part=ghost --purchases=20", "on the selected parts"),
        ("partition --part=etcd-member --restart-delay=9s", "on the selected parts"),
    ]);
}

#[test]
fn an_unused_flag_that_leaves_the_result_true_is_accepted() {
    assert_errors(&[
        ("--postgres-pool-size=2 --redis-pool-size=2 --etcd-timeout=1s --waiter-limit=off", ""),
        ("--otlp-endpoint= --otlp-sample=0.5", ""),
        ("partition --part=etcd-member --ttl=10s --restart-delay=10s", ""),
        ("oversell --embed= --postgres-url=", ""),
        ("oversell --lock=safe --embed=all --postgres-url=postgres://127.0.0.1:1/d", ""),
        ("compare --lock=safe --mysql-pool-size=2 --waiter-limit=on --queue-max=2", ""),
        ("oversell --lock=postgres-row --latency=redis=1ms", ""),
        ("failover --latency=0", ""),
        ("oversell --lock=atomic --ttl=1s --retry=fixed", ""),
        ("compare --lock=atomic --retry=none --base=1s --wait=5s --max-retries=2", ""),
    ]);
    let variables = [("LOCKLAB_SERVERS", "2"), ("LOCKLAB_LATENCY", "redis=0,5ms")];
    for command in ["oversell", "failover", "anomaly", "nemesis"] {
        assert_eq!(errors(&[command, STOP], &variables), [""; 0], "{command}");
    }
}

#[test]
fn an_ambiguous_or_contradictory_value_is_rejected() {
    assert_errors(&[
        ("compare --base=500ms", ""),
        ("retry --cap=50ms", ""),
        ("compare --base=500ms --cap=100ms", "--cap is below --base (500ms)"),
        ("compare --rate=5 --base=500ms,5ms", ""),
        ("compare --rate=5 --base=500ms,5ms --cap=100ms", "--cap is below --base (500ms)"),
        ("compare --rate=1,050", "For one rate, write 1050"),
        ("compare --rate=1,500", "For one rate, write 1500. For two, write 1/s,500"),
        ("compare --rate=12,500/s", "write 12500/s"),
        ("compare --rate=500,2,500", "write 2500"),
        ("compare --rate=1.500", "Write 1500, or 1.5"),
        ("compare --rate=1,500,2,500", "write 1500"),
        ("compare --rate=1,050,2000", "write 1050"),
        ("compare --rate=1/s,500", ""),
        ("compare --rate=20,500,1000", ""),
        ("compare --rate=2,5,100", ""),
        ("compare --rate=2000,5,100", ""),
        ("crash --ttl-edge --ttl=500 --work=5000", ""),
        ("crash --ttl-edge --ttl=50 --work=200", ""),
        ("crash --ttl=500", "needs a unit, as in 500s or 500ms"),
        ("crash --ttl=800", ""),
        ("compare --rate=1,0.5,0.250,10,100,200,400,1600", ""),
        ("compare --work=0,05ms", "as in 0.05ms"),
        ("compare --work=0,5ms --concurrency=1", ""),
        ("compare --lock=safe --latency=redis=0,5ms", "--latency is a list"),
        ("compare --latency=redis=0ms,5ms", ""),
        ("compare --latency=redis=1,05ms", "--latency is a list"),
        ("--latency=redis=0,5ms", "Write a decimal with a point"),
    ]);
}

#[test]
fn advise_rejects_the_flags_of_backends_if_it_tests_none() {
    for flag in ["--postgres-url=postgres://127.0.0.1:1/d", "--latency=1ms"] {
        let error = usage_error(&["advise", "--protect=booking", flag]);
        assert!(error.contains("has no effect, because this advice runs no test"), "{error}");
    }
}
