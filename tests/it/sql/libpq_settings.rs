//! libpq's variables and files lead Locklab where they lead `psql`.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
};

use reqwest::Url;

use crate::support::{
    binary::{command, measured, text},
    locklab_server::Server,
    sql_servers::Postgres,
};

#[tokio::test]
async fn variables_choose_the_server_and_the_schema() {
    let postgres = Postgres::shared().await;
    postgres.run("CREATE SCHEMA lab").await;
    // The URL names a loopback address on which nothing listens.
    let mut serve = command(&["--postgres-url", &postgres.url.replace("127.0.0.1", "127.0.0.2")]);
    serve.envs([("PGHOSTADDR", "127.0.0.1"), ("PGOPTIONS", "-c search_path=lab")]);
    let server = Server::run(serve).discard_log();
    server.reset_for("postgres-row", "elsewhere", 1).await;
    server.post("/purchase?product=elsewhere&lock=postgres-row").await.assert_outcome("sold");
    assert_eq!(postgres.fetch::<i64>("SELECT count(*) FROM lab.locklab_orders").await, 1);
}

#[tokio::test]
#[ignore = "slow"]
async fn the_password_file_is_searched_and_never_logged() {
    // Unlike the other servers of the tests, this one requires a password.
    let postgres = locklab_embedded::postgres::start().await.unwrap();
    let url = Url::parse(&postgres.url()).unwrap();
    let user = url.username();
    let port = url.port().unwrap();
    let home = tempfile::tempdir().unwrap();
    let file = home.path().join(".pgpass");
    let entry = format!("127.0.0.1:{port}:{user}:{user}:{}", postgres.password());
    fs::write(&file, format!("*:*:*:hunter2\nhunter2\n{entry}\n")).unwrap();
    fs::set_permissions(&file, Permissions::from_mode(0o600)).unwrap();
    // The host comes from the address, and the database from the user.
    let url = format!("--postgres-url=postgres://{user}@:{port}?hostaddr=127.0.0.1");
    let flags = ["oversell", "--lock=postgres-row", "--concurrency=2", "--log=debug", &url];
    let mut oversell = command(&flags);
    oversell.env("HOME", home.path());
    let output = measured(oversell).await;
    let printed = text(&[output.stdout, output.stderr].concat());
    assert!(output.status.success(), "{printed}");
    assert!(!printed.contains("hunter2") && !printed.contains(postgres.password()), "{printed}");
}
