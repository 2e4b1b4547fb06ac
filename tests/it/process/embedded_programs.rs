//! How the executables of embedded servers are found, and the environment that they run in.

use std::{
    env,
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    process::{Command, Stdio},
};

use locklab_embedded::Embedded;
use nix::unistd::Uid;
use tokio::{
    io::{AsyncBufReadExt, BufReader},
    time::{self, Duration},
};

use crate::support::{
    backends::Backends,
    binary::{command, command_with_wrapper, output, text},
    cpu_budget::{Share, reserve},
    locklab_server::Server,
    polling::until,
};

/// The versions that the servers of the tests must have, such as `MySQL 9.,Valkey 9.`.
const REQUIRED_VERSIONS: &str = "LOCKLAB_TEST_VERSIONS";

/// A stand-in for a server that passes the version check and then fails recognizably.
const STAND_IN: &str = r#"[ "$1" = --version ] || { echo "error: the stand-in ran"; exit 1; }"#;

/// Everything that a scenario prints.
async fn printed(scenario: Command) -> String {
    let output = output(scenario).await;
    text(&[output.stdout, output.stderr].concat())
}

/// Installs the stand-in under a second name in its directory.
fn link(directory: &tempfile::TempDir, name: &str, other: &str) {
    fs::hard_link(directory.path().join(name), directory.path().join(other)).unwrap();
}

#[tokio::test]
async fn the_first_server_in_path_is_started() {
    for (program, lock) in [
        ("redis-server", "safe"),
        ("valkey-server", "safe"),
        ("etcd", "etcd"),
        ("postgres", "postgres-row"),
        ("mysqld", "mysql-row"),
    ] {
        let scenario = ["oversell", "--json", "--lock", lock];
        let (scenario, directory) = command_with_wrapper(program, STAND_IN, &scenario);
        if program == "postgres" {
            link(&directory, program, "initdb");
        }
        let printed = printed(scenario).await;
        assert!(printed.contains("the stand-in ran"), "{program}: {printed}");
    }
}

/// Apache's binary release, and Homebrew's package, which is linked into `PATH` without its Java.
#[tokio::test]
async fn zookeeper_is_found_through_its_start_script() {
    let apache = "touch zk/bin/zkServer.sh; ln -s zk/bin bin; mv java bin";
    let homebrew = "touch zk/bin/zkServer; mkdir -p bin opt/openjdk/bin; \
        ln -s ../zk/bin/zkServer bin; mv java opt/openjdk/bin";
    let java = STAND_IN.replace("the stand-in ran", "$*");
    for (install, libraries) in [(apache, "zk/lib"), (homebrew, "zk/libexec/lib")] {
        let arguments = ["oversell", "--json", "--lock=zookeeper"];
        let (mut scenario, directory) = command_with_wrapper("java", &java, &arguments);
        let prefix = directory.path().canonicalize().unwrap();
        let script = format!(
            "mkdir -p zk/bin {libraries}; touch {libraries}/zookeeper-3.9.4.jar; {install}
            for it in env redis-server rm sh; do ln -s $(command -v $it) bin; done"
        );
        let mut shell = Command::new("sh");
        assert!(shell.args(["-ec", &script]).current_dir(&prefix).status().unwrap().success());
        scenario.env("PATH", prefix.join("bin"));
        let printed = printed(scenario).await;
        let class_path = format!("-cp {}/{libraries}/* ", prefix.display());
        assert!(printed.contains(&class_path), "{printed}");
    }
}

/// Root's `PATH` may lead into its home directory, which the user `postgres` cannot enter.
#[tokio::test]
#[ignore = "slow"]
async fn a_server_that_its_user_cannot_execute_is_skipped() {
    let scenario = ["oversell", "--concurrency=2", "--lock=postgres-row"];
    let (scenario, directory) = command_with_wrapper("postgres", STAND_IN, &scenario);
    link(&directory, "postgres", "initdb");
    fs::set_permissions(directory.path(), Permissions::from_mode(0o700)).unwrap();
    let printed = printed(scenario).await;
    let is_root = Uid::effective().is_root();
    assert_eq!(printed.contains("the user postgres cannot execute"), is_root, "{printed}");
    assert_eq!(printed.contains("the stand-in ran"), !is_root, "{printed}");
}

/// The banner shows the versions that the servers themselves report. `make test-current` also
/// relies on this test to prove which versions it ran against.
#[tokio::test]
#[ignore = "slow"]
async fn the_banner_shows_the_versions_of_the_servers() {
    let _cpu = reserve(Share::Core).await;
    let backends = Backends::with_databases().await;
    let info: redis::InfoDict = backends.redis.send(&["INFO", "server"]).await;
    let redis = match info.get::<String>("valkey_version") {
        Some(version) => format!("Valkey {version}"),
        None => format!("Redis {}", info.get::<String>("redis_version").unwrap()),
    };
    let etcd = crate::support::etcd_server::Etcd::pooled().await;
    let etcd = format!("etcd {}", etcd.connect().await.status().await.unwrap().version());
    let postgres: String = backends.postgres.fetch("SHOW server_version").await;
    let postgres = format!("PostgreSQL {}", postgres.split(' ').next().unwrap());
    let mysql: String = backends.mysql.fetch("SELECT VERSION()").await;
    let product = if mysql.contains("MariaDB") { "MariaDB" } else { "MySQL" };
    let mysql = format!("{product} {}", mysql.split('-').next().unwrap());
    let versions = [redis, etcd, postgres, mysql];
    for required in env::var(REQUIRED_VERSIONS).iter().flat_map(|list| list.split(',')) {
        let is_running = versions.iter().any(|version| version.starts_with(required));
        assert!(is_running, "{required} is required, but the tests run on {versions:?}");
    }

    let locklab = command(&["--listen=127.0.0.1:0", "--embed=etcd,postgres,mysql"]);
    let mut locklab = tokio::process::Command::from(locklab);
    locklab.stdout(Stdio::piped()).stderr(Stdio::null()).kill_on_drop(true);
    let mut locklab = locklab.spawn().unwrap();
    let mut lines = BufReader::new(locklab.stdout.take().unwrap()).lines();
    let mut banner = String::new();
    while !banner.contains("  try ") {
        let line = time::timeout(Duration::from_secs(200), lines.next_line()).await;
        banner += &line.unwrap().unwrap().expect("locklab prints its banner");
    }
    for version in versions {
        assert!(banner.contains(&format!("(embedded {version};")), "{version}: {banner}");
    }
}

/// `TMPDIR` may contain characters that shells and configuration files treat specially, or be
/// longer than the path of a socket may be.
#[tokio::test]
#[ignore = "slow"]
async fn tmpdir_may_be_any_directory() {
    let _cpu = reserve(Share::Core).await;
    let special = r#"all of 'us' "$HOME" a:b,c\d #1 50% [é]*"#;
    let all = ["safe", "redlock", "etcd", "zookeeper", "postgres-row", "mysql-row"];
    for (embed, name, locks) in [
        ("all", special.to_owned(), &all[..]),
        ("sentinel", special.to_owned(), &["safe"]),
        ("cluster", special.to_owned(), &["safe"]),
        ("mysql", "far-down/".repeat(12), &["mysql-row"]),
    ] {
        let parent = tempfile::Builder::new().prefix("locklab-test-").tempdir().unwrap();
        // Under root, servers run as other users, who must be able to enter it.
        fs::set_permissions(parent.path(), Permissions::from_mode(0o711)).unwrap();
        let directory = parent.path().join(name);
        fs::create_dir_all(&directory).unwrap();
        let mut command = command(&["--embed", embed]);
        command.env("TMPDIR", directory);
        let server = Server::run(command).discard_log();
        for lock in locks {
            let reason = server.unavailable_reason(lock).await;
            assert!(!reason.contains("before it was ready"), "{lock}: {reason}");
            server.wait_until_available(lock).await;
        }
        assert!(server.terminate().await.success());
    }
}

/// Since etcd 3.5.28, `Status` and `Alarm` require a login once authentication is enabled.
#[tokio::test]
async fn etcd_is_administered_with_authentication_enabled() {
    let members: Vec<Embedded> = locklab_embedded::etcd::start(1).await.unwrap();
    let login = locklab_embedded::etcd::close(&members).await.unwrap();
    let member = &members[0];
    until("the only member leads", async || locklab_embedded::etcd::leads(member).await).await;
    let client =
        crate::support::etcd_server::client_at(&format!("{login}@{}", member.address())).await;
    let versions = client.versions(Duration::from_secs(30)).await;
    assert_eq!(versions, [Some(member.version().unwrap().to_owned())]);
    let grant = async || {
        let (user, password) = login.split_once(':').unwrap();
        let options = etcd_client::ConnectOptions::new().with_user(user, password);
        let mut client = etcd_client::Client::connect([member.url()], Some(options)).await?;
        client.lease_grant(60, None).await
    };
    locklab_embedded::etcd::alarm(member, true).await.unwrap();
    let error = grant().await.unwrap_err().to_string();
    assert!(error.contains("database space exceeded"), "{error}");
    locklab_embedded::etcd::alarm(member, false).await.unwrap();
    grant().await.unwrap();
}
