//! Environment variables that are empty, invalid, or meant for other programs.

use std::{
    ffi::OsStr,
    fs::File,
    io::Read,
    process::{Command, Stdio},
};

use futures_util::future::join_all;
use locklab_cli::Cli;
use locklab_shop::registry::Definition;
use nix::{
    pty::openpty,
    sys::signal::{Signal, kill},
    unistd::Pid,
};
use reqwest::Method;

use crate::support::{
    binary::{command, command_with_wrapper, output},
    cpu_budget::{Share, reserve},
    draining::DrainProbe,
    locklab_server::Server,
    log_reader::log,
    process_tree::descendants,
    timeouts::timeout_flags,
};

/// What people have set for servers of their own, or for other programs. Each of them keeps a
/// server from starting, leads a client elsewhere, or is a secret.
const HOSTILE: [(&str, &str); 24] = [
    ("LOCKLAB_ADMIN_TOKEN", "hunter2"),
    ("PGSSLMODE", "require"),
    ("PGOPTIONS", "-c nosuch=1"),
    ("PGHOST", "/nowhere"),
    ("PGPASSWORD", "hunter2"),
    ("PGDATA", "/nowhere"),
    ("MYSQL_HOME", "/nowhere"),
    ("MYSQL_TCP_PORT", "1"),
    ("MYSQL_UNIX_PORT", "/nowhere/socket"),
    ("REDISCLI_AUTH", "hunter2"),
    ("ETCD_DATA_DIR", "/nowhere"),
    ("ETCD_QUOTA_BACKEND_BYTES", "1"),
    ("ETCD_AUTO_TLS", "true"),
    ("JAVA_TOOL_OPTIONS", "-Xmx1k"),
    ("JDK_JAVA_OPTIONS", "-Xmx1k"),
    ("_JAVA_OPTIONS", "-Xmx1k"),
    ("CLASSPATH", "/nowhere"),
    ("HOME", "/nowhere"),
    ("ENV", "/nowhere"),
    ("BASH_ENV", "/nowhere"),
    ("TZ", "Nowhere/Town"),
    ("LANGUAGE", "de"),
    ("LC_ALL", "de_DE.UTF-8"),
    ("POSIXLY_CORRECT", "1"),
];

/// Every embedded server starts in a hostile shell, every strategy sells, and no process has heard
/// of anything that was set there.
#[tokio::test]
#[ignore = "slow"]
async fn embedded_servers_inherit_no_variables() {
    let _cpu = reserve(Share::Core).await;
    let mut hostile = command(&["--embed", "all"]);
    let server = Server::run({
        hostile.envs(HOSTILE);
        hostile
    })
    .discard_log();
    // A reset ends holders at every lock service of its store, so all of them must be up.
    for strategy in Definition::all() {
        server.wait_until_available(strategy.name).await;
    }
    for strategy in Definition::all() {
        // Who has no fencing token is refused after one who had.
        let reset = format!("/reset?stock=1&lock={}", strategy.name);
        let buy = format!("/purchase?lock={}", strategy.name);
        let reset = server.request(Method::POST, &reset).bearer_auth("hunter2");
        server.exchange(reset).await.with_status(200);
        server.post(&buy).await.assert_outcome("sold");
    }
    let started = descendants(server.pid());
    let mut observed = 0;
    for process in &started {
        let Ok(environment) = process.environ() else { continue };
        observed += usize::from(!environment.is_empty());
        for (name, value) in HOSTILE {
            let inherited = environment.get(OsStr::new(name)).is_some_and(|it| it == value);
            assert!(!inherited, "{name} has come to {:?}", process.cmdline());
        }
    }
    assert!(observed > 20, "a guard and a server each, of eleven: {started:?}");
}

/// systemd sends TERM to all processes of a service at once. A purchase in flight completes.
#[tokio::test]
async fn sigterm_to_all_processes_still_drains() {
    let server = Server::start(&["--drain-timeout", "60s"]);
    server.reset("p", 5).await;
    let purchase = server.hold("/purchase?product=p&lock=safe&ttl=60s", "work").await;
    let probe = DrainProbe::open(&server.url).await;
    for process in descendants(server.pid()) {
        kill(Pid::from_raw(process.pid), Signal::SIGTERM).ok();
    }
    server.signal(Signal::SIGTERM);
    probe.closed().await;
    purchase.resume().await.assert_outcome("sold");
    let status = server.wait().await;
    assert!(status.success(), "{status}");
}

/// On ARM, etcd 3.4 does not start without a variable, not even to tell its version.
#[tokio::test]
async fn etcd_gets_its_architecture_variable() {
    let script = "[ -n \"$ETCD_UNSUPPORTED_ARCH\" ] || exit 1; exec etcd \"$@\"";
    let (command, _folder) = command_with_wrapper("etcd", script, &["--embed", "etcd"]);
    let server = Server::run(command).discard_log();
    server.wait_until_available("etcd").await;
}

/// The variables that flags are read from.
fn variables() -> Vec<String> {
    let line = Cli::command_line();
    let subcommands = line.get_subcommands().flat_map(clap::Command::get_arguments);
    let flags = line.get_arguments().chain(subcommands).filter_map(clap::Arg::get_env);
    let mut variables: Vec<_> = flags.map(|name| name.to_str().unwrap().to_owned()).collect();
    variables.sort();
    variables.dedup();
    assert!(variables.len() > 25, "{variables:?}");
    variables
}

/// Compose files pass unset variables as empty ones.
#[tokio::test]
async fn empty_variable_counts_as_unset() {
    let with_empty_variables = |arguments: &[&str]| {
        let mut command = command(arguments);
        command.envs(variables().iter().map(|name| (name, "")));
        command.env("TOKIO_WORKER_THREADS", "").env("TMPDIR", "");
        command
    };
    let mut serve = with_empty_variables(&[]);
    serve.args(timeout_flags());
    let server = Server::run(serve).discard_log();
    // There is no admin token.
    server.post("/reset?stock=1").await.with_status(200);
    server.post("/purchase").await.assert_outcome("sold");
    assert!(
        server.unavailable_reason("etcd").await.contains("--embed etcd"),
        "nothing is embedded"
    );
    // The server's flags have overridden some of the variables.
    let output = with_empty_variables(&["completions", "bash"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// Other deployments pass unset flags as empty ones.
#[tokio::test]
async fn empty_flag_counts_as_missing() {
    let absent = ["redlock-urls", "etcd-endpoints", "zookeeper-hosts", "postgres-url", "mysql-url"];
    let others = [
        "redis-url",
        "redis-tls-ca",
        "etcd-user-file",
        "allowed-hosts",
        "admin-token",
        "otlp-endpoint",
    ];
    let flags = absent.iter().chain(&others).map(|name| format!("--{name}="));
    let flags: Vec<String> = flags.collect();
    let server = Server::start(&flags.iter().map(String::as_str).collect::<Vec<_>>());
    let printed = server.get("/strategies").await.text;
    for name in absent {
        assert!(printed.contains(&format!("--{name} (")), "{name}: {printed}");
    }
    // There is no admin token.
    server.post("/reset?stock=1").await.with_status(200);
}

/// An invalid value from a variable cannot be found on the command line.
#[test]
#[ignore = "slow"]
fn an_error_names_the_variable() {
    let refused = |subcommand: &[&str], name: &str, value: &OsStr| {
        let output = command(subcommand)
            .env("LOCKLAB_LISTEN", "127.0.0.1:1")
            .env(name, value)
            .output()
            .unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        let is_refused = output.status.code() == Some(64);
        assert!(!is_refused || stderr.contains(name), "{name}: {stderr}");
        is_refused
    };
    let variables = variables();
    let rejects_garbage =
        |name: &&String| refused(&["healthcheck"], name, OsStr::new("=nonsense="));
    assert!(variables.iter().filter(rejects_garbage).count() > 15, "most are more than any text");
    let others = ["LOCKLAB_LOG", "LOCKLAB_OTLP_ENDPOINT", "TOKIO_WORKER_THREADS"];
    for name in ["REDIS_URL", "REDLOCK_URLS"].into_iter().chain(others) {
        let serve = ["--listen", "127.0.0.1:0"];
        assert!(refused(&serve, name, OsStr::new("=nonsense=")), "{name}");
    }
    // The control: what is on the command line is not blamed on a variable.
    let flag = ["healthcheck", "--stock=many"];
    let output = command(&flag).env("LOCKLAB_STOCK", "1").output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(stderr.contains("--stock") && !stderr.contains("LOCKLAB_STOCK"), "{stderr}");
}

/// A scenario has a `--stock` of its own, which the variable of the server's does not set.
#[test]
#[ignore = "slow"]
fn server_variables_do_not_apply_to_scenarios() {
    for (scenario, expected) in [
        (&["oversell"][..], "50 buyers compete for 1 unit."),
        (&["oversell", "--stock=3"], "50 buyers compete for 3 units."),
        (&["retry"], "20 clients, 10 units in stock"),
    ] {
        // There is no such server, so the report only says what was to be done.
        let unreachable = ["--lock=postgres-atomic", "--redis-url=redis://127.0.0.1:1"];
        let mut command = command(&[scenario, &unreachable].concat());
        let output = command.env("PATH", "/nowhere").env("LOCKLAB_STOCK", "7").output().unwrap();
        let printed = String::from_utf8(output.stdout).unwrap();
        assert!(printed.contains(expected), "{scenario:?}: {printed}");
    }
}

/// Reports use only ASCII unless the locale is UTF-8.
#[tokio::test]
#[ignore = "slow"]
async fn report_can_be_ascii_only() {
    let pause = ["pause", "--lock=safe", "--quiet", "--redis-url=redis://127.0.0.1:1"];
    let oversell = ["oversell", "--lock=none", "--concurrency=4", "--delay=20ms"];
    // Each `pause` spends seconds waiting for its Redis.
    join_all([("C", true), ("de_DE", true), ("C.UTF-8", false)].map(async |(locale, is_plain)| {
        let mut printed = Vec::new();
        for scenario in [pause, oversell] {
            let mut scenario = command(&scenario);
            scenario.env("LC_ALL", locale);
            printed.extend(output(scenario).await.stdout);
        }
        assert!(!printed.is_empty());
        assert_eq!(printed.is_ascii(), is_plain, "{locale}: {}", String::from_utf8_lossy(&printed));
    }))
    .await;
}

/// Whether the log and a report are coloured, on a terminal or in files.
async fn colours(terminal: bool, environment: &[(&str, &str)]) -> [bool; 2] {
    let run = |mut command: Command| {
        command.envs(environment.iter().copied());
        command
    };
    let is_coloured = |text: &[u8]| text.contains(&b'\x1b');
    let mut server = run(command(&["--redis-url=redis://127.0.0.1:1"]));
    let scenario = ["oversell", "--lock=mutex", "--concurrency=2", "--delay=0", "--quiet"];
    let mut scenario = run(command(&scenario));
    if !terminal {
        let log = log(Server::run(server)).await;
        return [is_coloured(log.as_bytes()), is_coloured(&scenario.output().unwrap().stdout)];
    }
    server.args(["--listen", "127.0.0.1:0"]).stdout(Stdio::null());
    let read = |command: &mut Command, log: bool| {
        let pty = openpty(None, None).unwrap();
        if log {
            command.stderr(pty.slave)
        } else {
            command.stdout(pty.slave)
        };
        let mut child = command.spawn().unwrap();
        let mut text = vec![0; 4_096];
        let mut terminal = File::from(pty.master);
        let length = terminal.read(&mut text).unwrap();
        child.kill().unwrap();
        child.wait().unwrap();
        is_coloured(&text[..length])
    };
    [read(&mut server, true), read(&mut scenario, false)]
}

#[tokio::test]
#[ignore = "slow"]
async fn colours_follow_the_environment() {
    let force = ("CLICOLOR_FORCE", "1");
    assert_eq!(colours(false, &[]).await, [false; 2]);
    assert_eq!(colours(false, &[force]).await, [true; 2]);
    assert_eq!(colours(false, &[force, ("NO_COLOR", "1")]).await, [false; 2]);
    assert_eq!(colours(true, &[("TERM", "xterm")]).await, [true; 2]);
    assert_eq!(colours(true, &[("TERM", "xterm"), ("NO_COLOR", "")]).await, [true; 2]);
    assert_eq!(colours(true, &[("TERM", "xterm"), ("NO_COLOR", "1")]).await, [false; 2]);
    assert_eq!(colours(true, &[("TERM", "dumb")]).await, [false; 2]);
}
