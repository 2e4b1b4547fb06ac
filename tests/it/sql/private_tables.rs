//! A scenario leaves no tables in a database that had none.

use std::process::{Command, Stdio};

use nix::{
    sys::signal::{Signal, kill},
    unistd::Pid,
};

use crate::support::{
    binary::{command, expect_report},
    polling::until,
    redis_server::Redis,
    sql_database::{Database, locklab},
};

async fn tables(database: &Database, pattern: &str) -> i64 {
    let schema = if database.name() == "mysql" { "DATABASE()" } else { "current_schema()" };
    let tables = format!("information_schema.tables WHERE table_schema = {schema}");
    database.number(&format!("SELECT COUNT(*) FROM {tables} AND table_name LIKE '{pattern}'")).await
}

fn oversell(database: &Database, url: &str, lock: &str) -> Command {
    let flags = ["--concurrency=4", "--processes=2", "--json", database.flag(), url];
    command(&[&["oversell", "--lock", lock], &flags[..]].concat())
}

#[tokio::test]
#[ignore = "slow"]
async fn a_scenario_drops_the_tables_that_it_creates() {
    for database in Database::both_shared().await {
        let lock = format!("{}-row", database.name());
        expect_report(oversell(&database, database.url(), &lock)).await;
        assert_eq!(tables(&database, "%").await, 0, "{lock}");
    }
}

#[tokio::test]
async fn a_scenario_opens_only_the_backends_that_it_needs() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let address = listener.local_addr().unwrap();
    let mut oversell = command(&["oversell", "--lock=safe", "--processes=2", "--json"]);
    oversell.envs([
        ("POSTGRES_URL", format!("postgres://{address}/d")),
        ("MYSQL_URL", format!("mysql://{address}/d")),
        ("ETCD_ENDPOINTS", format!("http://{address}")),
        ("ZOOKEEPER_HOSTS", address.to_string()),
        ("REDLOCK_URLS", format!("redis://{address},redis://127.0.0.1:1,redis://127.0.0.1:2")),
    ]);
    expect_report(oversell).await;
    assert!(listener.accept().is_err());
}

#[tokio::test]
#[ignore = "slow"]
async fn a_server_that_starts_during_a_scenario_keeps_its_tables() {
    let redis = Redis::start().await;
    for database in Database::both_shared().await {
        let lock = format!("{}-row", database.name());
        let flags =
            ["--duration=20s", "--runs=9", "--concurrency=1", database.flag(), database.url()];
        let mut compare = command(&[&["compare", "--lock", &lock], &flags[..]].concat());
        compare.stdout(Stdio::null()).stderr(Stdio::null());
        let mut compare =
            tokio::process::Command::from(compare).kill_on_drop(true).spawn().unwrap();
        until("it has tables", async || tables(&database, "locklab_run%").await == 6).await;
        let server = locklab(&redis, &database, database.url());
        server.reset_for(&lock, "kept", 9).await;
        kill(Pid::from_raw(compare.id().unwrap() as i32), Signal::SIGINT).unwrap();
        compare.wait().await.unwrap();
        assert_eq!(tables(&database, "locklab_run%").await, 0, "{lock}");
        // With these tables, a scenario needs no privilege to create any.
        expect_report(oversell(&database, database.url(), &lock)).await;
        assert_eq!(database.number("SELECT COUNT(*) FROM locklab_products").await, 3);
        assert_eq!(server.get(&format!("/stock/kept?lock={lock}")).await.json["stock"], 9);
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn no_table_is_created_that_could_not_be_dropped() {
    use crate::support::{
        binary::{measured, text},
        sql_users::create_user,
    };

    let [_, mysql] = Database::both_shared().await;
    let (user, name) = create_user(&mysql, "MySQL and MariaDB").await;
    mysql
        .run(&format!("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX ON {name}.* TO {user}"))
        .await;
    let output = measured(oversell(&mysql, &mysql.url_of(&user), "mysql-row")).await;
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output.stdout).contains("needs DROP"), "{}", text(&output.stdout));
    assert_eq!(tables(&mysql, "%").await, 0);
}
