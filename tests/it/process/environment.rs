//! Environment variables that are empty, invalid, or meant for other programs.

use std::{
    ffi::OsStr,
    fs::File,
    io::Read,
    process::{Command, Stdio},
};

use locklab_cli::Cli;
use locklab_shop::strategy::table::STRATEGIES;
use nix::{
    pty::openpty,
    sys::signal::{Signal, kill},
    unistd::Pid,
};
use reqwest::Method;

use crate::support::{
    binary::{command, command_instead},
    locklab_server::{Reply, Server, until},
    log_reader::log,
    process_tree::descendants,
};

/// What people have set for servers of their own, or for other programs. Each of them keeps a
/// server from starting, leads a client elsewhere, or is a secret.
const HOSTILE: [(&str, &str); 24] = [
    ("LOCKLAB_ADMIN_TOKEN", "hunter2"),
    ("PGSSLMODE", "require"),
    ("PGOPTIONS", "-c nosuch=1"),
    ("PGHOST", "127.0.0.2"),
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

/// Every private server starts in a hostile shell, every strategy sells, and no process has heard
/// of anything that was set there.
#[tokio::test]
#[ignore = "slow"]
async fn embedded_servers_inherit_no_variables() {
    let patient = ["--redlock-timeout=5s", "--etcd-timeout=5s", "--sql-timeout=10s"];
    let mut hostile = command(&[&["--embed", "all"], &patient[..]].concat());
    let server = Server::run({
        hostile.envs(HOSTILE);
        hostile
    })
    .unheard();
    for strategy in STRATEGIES {
        // Who has no fencing token is refused after one who had.
        let reset = format!("/reset?stock=1&lock={}", strategy.name);
        let buy = format!("/purchase?lock={}", strategy.name);
        // Each time anew: a unit whose buyer was told nothing in time is gone.
        until(&buy, async || {
            let reset = server.request(Method::POST, &reset).bearer_auth("hunter2");
            server.exchange(reset).await.status == 200
                && server.post(&buy).await.json["outcome"] == "sold"
        })
        .await;
    }
    let started = descendants(server.pid());
    let mut seen = 0;
    for process in &started {
        let Ok(environment) = process.environ() else { continue };
        seen += usize::from(!environment.is_empty());
        for (name, value) in HOSTILE {
            let inherited = environment.get(OsStr::new(name)).is_some_and(|it| it == value);
            assert!(!inherited, "{name} has come to {:?}", process.cmdline());
        }
    }
    assert!(seen > 20, "a guard and a server each, of eleven: {started:?}");
}

/// systemd sends TERM to all processes of a service at once. Whoever buys then is served.
#[tokio::test]
async fn sigterm_to_all_processes_still_drains() {
    let server = Server::start(&[]);
    server.reset("p", 5).await;
    let buy = server.begin("/purchase?product=p&lock=safe&delay=1s");
    until("it is locked", async || {
        let shown = server.get("/locks?product=p").await.text;
        shown.contains("order_id")
    })
    .await;
    for process in descendants(server.pid()) {
        kill(Pid::from_raw(process.pid), Signal::SIGTERM).ok();
    }
    let stopped = server.stopped();
    let (sold, stopped) = tokio::join!(Reply::to(buy), stopped);
    sold.ended("sold");
    assert!(stopped.success(), "{stopped}");
}

/// On ARM, etcd 3.4 does not start without a variable, not even to tell its version.
#[tokio::test]
async fn etcd_gets_its_architecture_variable() {
    let script = "[ -n \"$ETCD_UNSUPPORTED_ARCH\" ] || exit 1; exec etcd \"$@\"";
    let (command, _folder) = command_instead("etcd", script, &["--embed", "etcd"]);
    let server = Server::run(command).unheard();
    until("it can be used", async || server.reason_against("etcd").await.is_empty()).await;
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

/// Compose files pass variables that nobody has set as empty ones.
#[tokio::test]
async fn an_empty_variable_is_an_unset_one() {
    let mut all = command(&[]);
    all.envs(variables().iter().map(|name| (name, "")));
    let server = Server::run({
        all.env("TOKIO_WORKER_THREADS", "").env("TMPDIR", "");
        all
    })
    .unheard();
    // It has as little patience with its Redis as by default, and a busy machine needs more.
    until("whoever comes may reset and buy, for there is no admin token", async || {
        server.post("/reset?stock=1").await.status == 200
            && server.post("/purchase").await.json["outcome"] == "sold"
    })
    .await;
    assert!(server.reason_against("etcd").await.contains("--embed etcd"), "nothing is embedded");
    // The one that was given as a flag, which has the last word.
    let output = command(&["healthcheck"]).env("LOCKLAB_LISTEN", "").output().unwrap();
    assert_ne!(output.status.code(), Some(64), "{}", String::from_utf8_lossy(&output.stderr));
}

/// Other deployments pass flags that nobody has set as empty ones.
#[tokio::test]
async fn an_empty_flag_is_a_missing_one() {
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
    let shown = server.get("/strategies").await.text;
    for name in absent {
        assert!(shown.contains(&format!("--{name} (")), "{name}: {shown}");
    }
    until("there is no admin token", async || server.post("/reset?stock=1").await.status == 200)
        .await;
}

/// Nobody finds a value on the command line that came from a variable.
#[test]
fn an_error_names_the_variable() {
    let refused = |subcommand: &[&str], name: &str, value: &OsStr| {
        let output = command(subcommand).env(name, value).output().unwrap();
        let said = String::from_utf8(output.stderr).unwrap();
        let is_refused = output.status.code() == Some(64);
        assert!(!is_refused || said.contains(name), "{name}: {said}");
        is_refused
    };
    let variables = variables();
    let nonsense = |name: &&String| refused(&["healthcheck"], name, OsStr::new("=nonsense="));
    assert!(variables.iter().filter(nonsense).count() > 15, "most are more than any text");
    let others = ["LOCKLAB_LOG", "LOCKLAB_OTLP_ENDPOINT", "TOKIO_WORKER_THREADS"];
    for name in ["REDIS_URL", "REDLOCK_URLS"].into_iter().chain(others) {
        let serve = ["--listen", "127.0.0.1:0"];
        assert!(refused(&serve, name, OsStr::new("=nonsense=")), "{name}");
    }
    // The control: what is on the command line is not blamed on a variable.
    let flag = ["healthcheck", "--stock=many"];
    let output = command(&flag).env("LOCKLAB_STOCK", "1").output().unwrap();
    let said = String::from_utf8(output.stderr).unwrap();
    assert!(said.contains("--stock") && !said.contains("LOCKLAB_STOCK"), "{said}");
}

/// A scenario has a `--stock` of its own, which the variable of the server's does not set.
#[test]
#[ignore = "slow"]
fn server_variables_do_not_apply_to_scenarios() {
    for (scenario, wanted) in [
        (&["oversell"][..], "50 buyers compete for 1 unit."),
        (&["oversell", "--stock=3"], "50 buyers compete for 3 units."),
        (&["retry"], "20 clients, 10 units in stock"),
    ] {
        // There is no such server, so the report only says what was to be done.
        let nowhere = ["--lock=postgres-atomic", "--redis-url=redis://127.0.0.1:1"];
        let mut command = command(&[scenario, &nowhere].concat());
        let output = command.env("PATH", "/nowhere").env("LOCKLAB_STOCK", "7").output().unwrap();
        let shown = String::from_utf8(output.stdout).unwrap();
        assert!(shown.contains(wanted), "{scenario:?}: {shown}");
    }
}

/// Who says that his terminal knows nothing but ASCII gets nothing else.
#[tokio::test]
#[ignore = "slow"]
async fn report_can_be_ascii_only() {
    let pause = ["pause", "--lock=safe", "--quiet", "--redis-url=redis://127.0.0.1:1"];
    for (locale, is_plain) in [("C", true), ("de_DE", true), ("C.UTF-8", false)] {
        let output = command(&pause).env("LC_ALL", locale).output().unwrap();
        let picture = command(&["oversell", "--lock=none", "--concurrency=4", "--delay=20ms"])
            .env("LC_ALL", locale)
            .output()
            .unwrap();
        let shown = [output.stdout, picture.stdout].concat();
        assert!(!shown.is_empty());
        assert_eq!(shown.is_ascii(), is_plain, "{locale}: {}", String::from_utf8_lossy(&shown));
    }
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
        let (mut text, mut terminal) = (vec![0; 4_096], File::from(pty.master));
        let length = terminal.read(&mut text).unwrap();
        child.kill().unwrap();
        child.wait().unwrap();
        is_coloured(&text[..length])
    };
    [read(&mut server, true), read(&mut scenario, false)]
}

#[tokio::test]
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
