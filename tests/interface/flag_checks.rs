//! A flag that the user typed is used, or the command stops and names it.

use std::collections::BTreeSet;

use clap::Arg;

use locklab_test_support::binary::{command, text, usage_error};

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

/// The flags that each command uses with its default strategies. It must reject all others.
/// If only some runs use a new flag, also give it a rule in `crates/cli/src/flag_checks/`.
#[rustfmt::skip]
const USED: [(&str, &[&str]); 22] = [
    ("serve", &[LAB, REDLOCK, QUORUM, SQL, SERVERS, "listen servers stock history queue-max embed \
        drain-delay drain-timeout allowed-hosts admin-token waiter-limit"]),
    ("healthcheck", &["listen"]),
    ("completions", &[]),
    ("man", &["dir"]),
    ("advise", &[REPORT, LAB, REDLOCK, QUORUM, SQL, "history queue-max backend between \
        concurrency conflict database details holders processes protect runs-twice seed \
        survive-failover ttl work worst writes-to waiter-limit"]),
    ("oversell", &[REPORT, LAB, "history all concurrency delay expect lock mistake output \
        processes retry runs seed skip-row-lock stock ttl work"]),
    ("pause", &[REPORT, LAB, "history lock runs seed ttl"]),
    ("crash", &[REPORT, LAB, "history lock runs seed ttl ttl-edge work"]),
    ("deadlock", &[REPORT, LAB, "history lock mitigate processes runs seed ttl"]),
    ("pitfalls", &[REPORT, LAB, "history lock part runs seed ttl"]),
    ("charge", &[REPORT, LAB, SQL, "history concurrency seed stock"]),
    ("retry", &[REPORT, LAB, "history base cap concurrency lock max-retries processes retry \
        runs seed stock ttl wait work"]),
    ("compare", &[REPORT, LAB, REDLOCK, QUORUM, SQL, "history queue-max base cap column \
        count-column concurrency decimal-mark duration holds lock max-retries p99 processes products rate \
        retry runs seed ttl unit wait waiter-limit work"]),
    ("choose-ttl", &[REPORT, LAB, "column count-column concurrency decimal-mark holds lock purchases risk \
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
        lockstep no-hooks no-isolate only overlay patience prepare record record-port redis-port replay \
        require save-runs serve setup shard strict stub-reply time worker"]),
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
fn every_flag_of_every_command_is_used_or_rejected() {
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
        ("retry --redis-tls-ca=ca.pem", "on an embedded server"),
        ("nemesis --redis-url=redis://127.0.0.1:1", "always chooses and starts its own servers"),
        ("partition --redlock-restart-delay=1s", "Use --restart-delay"),
        ("oversell --embed=cluster", "starts only the servers that it needs"),
        ("oversell --embed=postgres", "--embed has no effect"),
        ("crash --work=1s", "without --ttl-edge"),
        ("compare --lock=safe --mysql-pool-size=2", "does not use mysql"),
        ("compare --lock=safe-mysql --mysql-pool-size=2", ""),
        ("compare --lock=safe-mysql --waiter-limit=on", "no row lock or advisory lock"),
        ("compare --lock=mysql-lock --waiter-limit=off", ""),
        ("compare --rate=5 --max-in-flight=2", ""),
        ("oversell --lock=queue --queue-max=2", ""),
        ("oversell --lock=postgres-row --latency=redis=1ms", "no purchase of this run uses redis"),
        ("retry --retry=none --wait=1s", "--wait has no effect with --retry=none"),
        ("retry --retry=none --wait=1s --lock=postgres-row", ""),
        ("compare --retry=none --base=1s", "--base has no effect with --retry=none"),
        ("partition --part=ghost --purchases=20", "on the selected parts"),
    ]);
}

#[test]
fn an_unused_flag_that_leaves_the_result_true_is_accepted() {
    assert_errors(&[
        ("--postgres-pool-size=2 --redis-pool-size=2 --etcd-timeout=1s --waiter-limit=off", ""),
        ("--otlp-endpoint= --otlp-sample=0.5", ""),
        ("partition --part=etcd-member --ttl=10s --restart-delay=10s", ""),
        ("oversell --embed= --postgres-url=", ""),
        ("oversell --lock=postgres-row --embed=postgres", ""),
        ("oversell --lock=postgres-row --latency=redis=1ms,postgres=1ms", ""),
        ("oversell --lock=atomic --ttl=1s --retry=fixed", ""),
        ("compare --lock=atomic --retry=none --base=1s --wait=5s --max-retries=2", ""),
    ]);
    let variables = [("LOCKLAB_SERVERS", "2"), ("LOCKLAB_LATENCY", "redis=0,5ms")];
    assert_eq!(errors(&["oversell", STOP], &variables), [""; 0]);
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
        ("compare --rate=1/s,500", ""),
        ("compare --rate=1,0.5,0.250,10,100,200,400,1600", ""),
        ("compare --work=0,05ms", "as in 0.05ms"),
        ("compare --work=0,5ms --concurrency=1", ""),
        ("compare --lock=safe --latency=redis=0,5ms", "--latency is a list"),
        ("compare --latency=redis=0,5ms", ""),
        ("compare --latency=redis=1,05ms", "--latency is a list"),
        ("--latency=redis=0,5ms", "Write a decimal with a point"),
    ]);
}

#[test]
fn advise_rejects_the_flags_of_backends_that_it_does_not_test() {
    for (arguments, expected) in [
        ("--protect=booking --postgres-url=postgres://127.0.0.1:1/d", "runs no test"),
        ("--protect=booking --latency=1ms", "runs no test"),
        ("--protect=stock-in-redis --mysql-url=mysql://127.0.0.1:1/d", "tests only `atomic`"),
    ] {
        let error =
            usage_error(&Vec::from_iter(["advise"].into_iter().chain(arguments.split(' '))));
        assert!(
            error.contains(&format!("has no effect, because this advice {expected}")),
            "{error}"
        );
    }
}
