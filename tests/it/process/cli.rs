//! The command line: usage errors, help, and redaction of secrets.

use std::{
    os::unix::fs::symlink,
    process::{Command, Stdio},
};

use locklab_shop::registry::Definition;

use crate::support::{
    binary::{command, run, text, usage_error},
    locklab_server::Server,
    port::Port,
    redis_server::Redis,
};

/// What is refused, and what the error says to do instead.
#[test]
#[ignore = "slow"]
fn invalid_usage_is_exit_code_64() {
    for (arguments, expected) in [
        (&["leader", "--lock", "fence"][..], "did you mean 'fenced'?"),
        (&["leadr"], "did you mean 'leader'?"),
        (&["leader", "--candidate", "3"], "did you mean '--candidates'?"),
        (&["--embed", "oracle"], "postgres, mysql, all]"),
        (&["--embed", "sentinel,cluster"], "only one of redis, sentinel and cluster"),
        (&["--allowed-hosts", "a.example:80"], "a host name without a scheme or port"),
        (&["--listen", "localhost"], "expected an IP address and a port, such as 127.0.0.1:8080"),
        (&["--log", "=nonsense="], "Use error, warn, info, debug, trace, or a filter such as"),
        (&["--log", "warning"], "warning is not a log level. Use error, warn, info"),
        (&["oversell", "--log", "warning"], "warning is not a log level"),
        (&["--redlock-urls", "redis://127.0.0.1:1"], "expected 3 to 9 URLs, got 1"),
        (
            &[
                "--redlock-urls",
                "redis://127.0.0.1:1,redis://127.0.0.1:1,redis+cluster://127.0.0.1:1",
            ],
            "must be a single Redis server, not a cluster",
        ),
        (&["--etcd-endpoints", "127.0.0.1:1"], "expected http://host:port or"),
        (
            &["--postgres-url", "mysql://127.0.0.1:1/d"],
            "postgres://user:password@host:5432/database.",
        ),
        (&["--postgres-url", "mysql://127.0.0.1:1/d"], "For a mysql:// URL, use --mysql-url"),
        (&["--mysql-url", "postgres://127.0.0.1:1/d"], "For a postgres:// URL, use --postgres-url"),
        (&["--redis-url", "x"], "Use a URL such as redis://host:6379."),
        (&["--command-timeout", "soon"], "expected a duration above 0, such as 2s"),
        (&["failover", "--part=wait,nosuch"], "invalid value 'nosuch'"),
        (&["partition", "--part=ghost,nosuch"], "invalid value 'nosuch'"),
        (&["partition", "--how=stop,nosuch"], "invalid value 'nosuch'"),
        (&["partition", "--part=ghost,clock", "--how=stop"], "--how has no effect"),
    ] {
        let stderr = usage_error(arguments);
        assert!(stderr.contains(expected), "{arguments:?}: {stderr}");
    }
    for arguments in [
        &["--nonsense"][..],
        &["--redis-pool-size", "0"],
        &["--command-timeout", "0"],
        &["--redis-replicas-acked", "some"],
        &["--redis-ack-timeout", "0"],
        &["failover", "--part", "nosuch"],
        &["--stock", "1000000001"],
        &["--redis-mode", "both"],
        &["--redis-url", "http://127.0.0.1:1"],
        &["--redis-url", "127.0.0.1:1"],
        &["--redlock-urls", "redis://127.0.0.1:1,redis://127.0.0.1:2"],
        &["--redlock-urls", "a,b,c"],
        &["--etcd-endpoints", "etcd://127.0.0.1:1"],
        &["--etcd-endpoints", "https://127.0.0.1:1", "--etcd-tls-ca", "Cargo.toml"],
        &["--redis-url", "rediss://127.0.0.1:1", "--redis-tls-cert", "nowhere.pem"],
        &["--redis-url", "unix://run/redis.sock"],
        &["--etcd-endpoints", "http://:hunter2@127.0.0.1:1"],
        &["--zookeeper-hosts", "127.0.0.1"],
        &["--zookeeper-hosts", "127.0.0.1:0"],
        &["--zookeeper-hosts", "127.0.0.1:1/x,127.0.0.1:2"],
        &["--zookeeper-session-timeout", "0"],
        &["--log-format", "xml"],
        &["--log-slow", "soon"],
        &["--otlp-endpoint", "127.0.0.1:1"],
        &["--otlp-endpoint", "https://127.0.0.1:1"],
        &["--otlp-sample", "1.1"],
        &["--otlp-sample", "NaN"],
        &["sell"],
        &["completions"],
        &["completions", "tcsh"],
        &["--listen", "8080"],
        &["nemesis", "--rate", "4000000000"],
        &["leader", "--lock", "none"],
        &["leader", "--candidates", "1"],
        &["leader", "--rounds", "0"],
        &["leader", "--ttl", "0"],
        &["leader", "--ttl", "1ms"],
        &["leader", "--ttl", "10m"],
        &["leader", "--work", "0"],
        &["leader", "--work", "21s"],
        &["anomaly", "late-advisory-lock", "--postgres-url", "mysql://127.0.0.1:1/locklab"],
    ] {
        usage_error(arguments);
    }
}

#[test]
fn help_names_every_variable_and_no_value() {
    let mut help = command(&["serve", "--help"]);
    help.env("REDIS_URL", "redis://:hunter2@127.0.0.1:1").env("LOCKLAB_ADMIN_TOKEN", "hunter2");
    help.env("LOCKLAB_OTLP_ENDPOINT", "http://:hunter2@127.0.0.1:1");
    let output = help.output().unwrap();
    assert!(output.status.success());
    let printed = text(&output.stdout);
    for variable in [
        "LOCKLAB_LISTEN",
        "REDIS_URL",
        "LOCKLAB_REDIS_MODE",
        "LOCKLAB_REDIS_POOL_SIZE",
        "LOCKLAB_COMMAND_TIMEOUT",
        "LOCKLAB_STOCK",
        "LOCKLAB_MAX_IN_FLIGHT",
        "LOCKLAB_DRAIN_TIMEOUT",
        "LOCKLAB_ADMIN_TOKEN",
        "LOCKLAB_LOG",
    ] {
        assert!(printed.contains(variable), "{variable}");
    }
    assert!(!printed.contains("hunter2"), "{printed}");
}

/// A password in a URL is shown nowhere, nor what may be one: not when it works, and not when it is
/// refused.
#[tokio::test]
async fn passwords_are_not_shown() {
    for arguments in [
        ["--redis-url", "redis://:hunter2@127.0.0.1:port"],
        ["--redis-url", "redis://127.0.0.1:1/?protocol=hunter2"],
        ["--redis-url", "rediss://127.0.0.1:1/?ssl_cert_reqs=hunter2"],
        ["--redis-url", "unix:///run/redis.sock?db=hunter2"],
        ["--postgres-url", "postgres://127.0.0.1:1/d?sslmode=hunter2"],
        ["--postgres-url", "postgres://127.0.0.1:1/d?port=hunter2"],
        ["--mysql-url", "mysql://127.0.0.1:1/d?ssl-mode=hunter2"],
        ["--otlp-endpoint", "https://:hunter2@127.0.0.1:1"],
    ] {
        let stderr = usage_error(&arguments);
        assert!(!stderr.contains("hunter2"), "{stderr}");
    }
    let server = Server::start(&["--redis-url", "redis://user:hunter2@127.0.0.1:1/0"]);
    assert!(!server.redis.contains("hunter2") && server.redis.contains("user"), "{}", server.redis);
}

#[test]
fn missing_redis_prints_install_instructions() {
    let output = command(&["--listen", "127.0.0.1:0"]).env("PATH", "/nowhere").output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    let printed = text(&output.stderr);
    assert!(
        printed.contains("--redis-url") && printed.contains("apt-get install redis-server"),
        "{printed}"
    );
}

/// A MariaDB comes in packages, and is not tried where the one that is needed to fill its folder is
/// missing.
#[tokio::test]
async fn incomplete_mariadb_install_is_reported() {
    let redis = Redis::start().await;
    let path = tempfile::tempdir().unwrap();
    symlink("/bin/true", path.path().join("mariadbd")).unwrap();
    let scenario = ["oversell", "--lock=mysql-row", "--json", "--redis-url", &redis.url()];
    let output = command(&scenario).env("PATH", path.path()).output().unwrap();
    assert_eq!(output.status.code(), Some(2), "{}", text(&output.stderr));
    let printed = text(&output.stdout);
    for expected in ["my_print_defaults", "apt-get install mariadb-server-core mariadb-client-core"]
    {
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
}

#[tokio::test]
async fn address_in_use_is_reported() {
    let server = Server::start(&[]);
    let address = server.url.trim_start_matches("http://").to_owned();
    let output = run(&["--listen", &address]);
    assert_eq!(output.status.code(), Some(1));
    let printed = text(&output.stderr);
    assert!(
        printed.contains(&address) && printed.contains("another address with --listen"),
        "{printed}"
    );
}

#[tokio::test]
async fn healthcheck_reports_readiness() {
    let server = Server::start(&[]);
    let address = server.url.trim_start_matches("http://").to_owned();
    let any = address.replace("127.0.0.1", "0.0.0.0");
    server.wait_until_ready().await;
    for address in [&address, &any] {
        let output = run(&["healthcheck", "--listen", address]);
        assert!(output.status.success(), "{address}: {}", text(&output.stderr));
    }
    // The port of a server that has ended may be reused at once.
    let closed = Port::take();
    let address = format!("127.0.0.1:{}", closed.number());
    let output = run(&["healthcheck", "--listen", &address]);
    assert_eq!(output.status.code(), Some(1));
    let printed = text(&output.stderr);
    assert!(
        printed.contains(&address) && printed.contains("Start Locklab on that address"),
        "{printed}"
    );
}

#[tokio::test]
async fn empty_flag_counts_as_unset() {
    let server = Server::start(&["--embed", "", "--admin-token", "", "--redis-url", ""]);
    server.post("/reset?stock=9").await.with_status(200);
    assert!(server.unavailable_reason("etcd").await.contains("--embed etcd"));
}

#[test]
fn typos_and_guesses_get_a_suggestion_before_the_list() {
    for (arguments, suggestion) in [
        (&["oversell", "--lock=redis"][..], "safe"),
        (&["oversell", "--lock=none,save"], "safe"),
        (&["compare", "--lock", "pg"], "postgres-row"),
        (&["leader", "--lock=redis"], "fenced"),
        (&["retry", "--retry=backoff"], "exponential"),
        (&["--embed=zk"], "zookeeper"),
        (&["oversell", "--strategy=safe"], "--lock"),
        (&["oversell", "--clients", "5"], "--concurrency"),
        (&["oversell", "--redis-ur=x"], "--redis-url"),
        (&["--port=80"], "--listen"),
        (&["bench"], "compare"),
    ] {
        let stderr = usage_error(arguments);
        let tip = stderr.lines().find(|line| line.contains("tip:")).unwrap_or_default();
        assert!(tip.ends_with(&format!("did you mean '{suggestion}'?")), "{arguments:?}: {stderr}");
    }
    let stderr = usage_error(&["oversell", "--lock=redis"]);
    assert_eq!(stderr.matches("layered").count(), 1, "{stderr}");
    assert!(stderr.find("did you mean") < stderr.find("layered"), "{stderr}");
}

#[test]
fn help_lists_the_strategies() {
    for name in ["compare", "crash", "deadlock", "nemesis", "oversell", "pause", "retry"] {
        let help = text(&run(&[name, "--help"]).stdout);
        for strategy in Definition::all() {
            let is_named = help.contains(&format!(" {}", strategy.name));
            // A deadlock takes two products at once.
            let is_valid = name != "deadlock" || strategy.sells_carts();
            assert_eq!(is_named, is_valid, "{}: {help}", strategy.name);
        }
    }
}

/// What bash offers at the end of a line.
fn completed(line: &[&str]) -> String {
    let script = "source /dev/stdin && COMP_WORDS=(\"$@\") COMP_CWORD=$(($# - 1)) && \
                  _locklab locklab \"${@: -1}\" \"${@: -2:1}\" && echo \"${COMPREPLY[@]}\"";
    let mut completions = command(&["completions", "bash"]).stdout(Stdio::piped()).spawn().unwrap();
    let mut bash = Command::new("bash");
    bash.args(["--norc", "-c", script, "bash", "locklab"]).args(line);
    let output = bash.stdin(completions.stdout.take().unwrap()).output().unwrap();
    assert!(completions.wait().unwrap().success());
    assert!(output.status.success() && output.stderr.is_empty(), "{}", text(&output.stderr));
    text(&output.stdout).trim().to_owned()
}

#[test]
#[ignore = "slow"]
fn bash_completion_works() {
    assert_eq!(completed(&["lead"]), "leader");
    assert_eq!(completed(&["leader", "--cand"]), "--candidates");
    assert_eq!(completed(&["leader", "--lock", "f"]), "fenced");
    assert_eq!(completed(&["anomaly", "sk"]), "skip-locked-miscount");
    assert_eq!(completed(&["--redis-m"]), "--redis-mode");
    assert_eq!(completed(&["candi"]), "", "what is hidden stays so");
    for shell in ["zsh", "fish", "elvish", "powershell"] {
        let script = text(&run(&["completions", shell]).stdout);
        assert!(
            script.contains("healthcheck") && !script.contains("stands for election"),
            "{shell}"
        );
    }
}

/// Rust's own parse errors, such as "invalid digit found in string", do not say what is valid.
#[test]
fn no_flag_reports_a_raw_parse_error() {
    let root = locklab_cli::Cli::command_line();
    let mut rejected = 0;
    for command in root.get_subcommands().filter(|it| !it.is_hide_set()).chain([&root]) {
        for flag in command.get_arguments() {
            let value = clap::Arg::new("value").value_parser(flag.get_value_parser().clone());
            let parsed = clap::Command::new("test").arg(value).try_get_matches_from(["test", "1x"]);
            let Err(error) = parsed.map_err(|error| error.to_string()) else { continue };
            let is_raw = error.contains("invalid digit") || error.contains("invalid float");
            assert!(!is_raw, "{} {}: {error}", command.get_name(), flag.get_id());
            rejected += 1;
        }
    }
    assert!(rejected > 100, "{rejected}");
}
