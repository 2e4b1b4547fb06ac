//! Connecting to a database: TLS with the common certificate errors, and users with a password and
//! a client certificate.

mod authentication;

use std::fs;

use futures_util::future::join_all;

use crate::support::{
    certificates::{Authority, Signed, troubles_are_named},
    cpu_budget::{Share, reserve},
    locklab_server::Server,
    sql_database::sells,
    sql_servers::{MySql, Postgres},
};

/// Has the server keep a text as a file in its folder of data, as its own account.
async fn keep(postgres: &Postgres, name: &str, text: &str) {
    let keep = format!(
        "COPY (SELECT unnest(string_to_array('{}', E'\\n'))) TO PROGRAM 'umask 077; cat >{name}'",
        text.trim()
    );
    postgres.run(&keep).await;
}

/// Its server asks `shop` for a password and a certificate, and everybody else for nothing.
#[tokio::test]
#[ignore = "slow"]
async fn postgres_with_tls() {
    let _cpu = reserve(Share::Core).await;
    let (ours, postgres) = (Authority::new(), Postgres::start().await);
    let show = async |signed: &Signed| {
        keep(&postgres, "server.crt", &fs::read_to_string(&signed.cert).unwrap()).await;
        keep(&postgres, "server.key", &fs::read_to_string(&signed.key).unwrap()).await;
        postgres.run("SELECT pg_reload_conf()").await;
        postgres.end_sessions("usename = 'shop'").await;
    };
    keep(&postgres, "root.crt", &fs::read_to_string(ours.ca()).unwrap()).await;
    let hba =
        "hostssl all shop all scram-sha-256 clientcert=verify-ca\nhost all postgres all trust";
    keep(&postgres, "pg_hba.conf", hba).await;
    show(&ours.sign("127.0.0.1")).await;
    for statement in [
        "CREATE USER shop PASSWORD 'p@ss'; GRANT ALL ON SCHEMA public TO shop",
        "ALTER SYSTEM SET ssl_ca_file = 'root.crt'",
        "ALTER SYSTEM SET ssl = on",
        "SELECT pg_reload_conf()",
    ] {
        postgres.run(statement).await;
    }
    let client = ours.sign("shop");
    let url = postgres.url.replace("postgres@", "shop:p%40ss@");
    let secure = format!("{url}?sslmode=verify-full&sslrootcert={}", ours.ca());
    let known = format!("{secure}&sslcert={}&sslkey={}", client.cert, client.key);
    let server = Server::start(&["--postgres-url", &known]);
    troubles_are_named(&server, "postgres-row", &ours, show).await;
    let plain = "SELECT count(*) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) \
                 WHERE usename = 'shop' AND NOT ssl";
    assert_eq!(postgres.fetch::<i64>(plain).await, 0, "all of it is encrypted");

    // Who names a CA wants it to be asked, as libpq has it.
    let theirs = Authority::new();
    let unknown = known.replace("verify-full", "require").replace(&ours.ca(), &theirs.ca());
    let cases = [
        (secure, "requires a valid client certificate"),
        (known.replace("p%40ss", "hunter2"), "password authentication failed"),
        (format!("{url}?sslmode=disable"), "no encryption"),
        (format!("{url}?sslmode=require&channel_binding=require"), "channel_binding=require"),
        (format!("{url}?sslmode=require&sslrootcert=system"), "sslrootcert=system"),
        (unknown, "signed by an unknown CA"),
    ];
    join_all(cases.map(async |(url, what)| {
        let flags = ["--postgres-url", &url];
        Server::begin_to_serve(&flags).await.says_against("postgres-row", what).await;
    }))
    .await;

    // Who asks for the CA alone does not mind whose certificate it has signed.
    show(&ours.sign("elsewhere.example")).await;
    let anybody = known.replace("verify-full", "verify-ca");
    sells(&["--postgres-url", &anybody], "postgres-row").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn mysql_with_tls() {
    let _cpu = reserve(Share::Core).await;
    let ours = Authority::new();
    // The names of these files are given at the start, and what is in them may change.
    let shown = ours.sign("localhost");
    let mysql = MySql::start_with(&[
        &format!("--ssl-ca={}", ours.ca()),
        &format!("--ssl-cert={}", shown.cert),
        &format!("--ssl-key={}", shown.key),
    ])
    .await;
    let show = async |signed: &Signed| {
        fs::copy(&signed.cert, &shown.cert).unwrap();
        fs::copy(&signed.key, &shown.key).unwrap();
        mysql.run("FLUSH SSL").await;
        mysql.end_sessions("user = 'shop'").await;
    };
    show(&ours.sign("127.0.0.1")).await;
    for statement in [
        "CREATE USER 'shop'@'127.0.0.1' IDENTIFIED BY 'p@ss' REQUIRE X509",
        "GRANT ALL ON locklab.* TO 'shop'@'127.0.0.1'",
    ] {
        mysql.run(statement).await;
    }
    let client = ours.sign("shop");
    let url = mysql.url.replace("root@", "shop:p%40ss@");
    let secure = format!("{url}?ssl-mode=VERIFY_IDENTITY&ssl-ca={}", ours.ca());
    let known = format!("{secure}&ssl-cert={}&ssl-key={}", client.cert, client.key);
    let server = Server::start(&["--mysql-url", &known]);
    troubles_are_named(&server, "mysql-row", &ours, show).await;

    let theirs = Authority::new();
    let unknown = known.replace("ssl-mode=VERIFY_IDENTITY&", "").replace(&ours.ca(), &theirs.ca());
    let cases = [
        (secure, "Access denied"),
        (known.replace("p%40ss", "hunter2"), "Access denied"),
        (unknown, "signed by an unknown CA"),
    ];
    join_all(cases.map(async |(url, what)| {
        let flags = ["--mysql-url", &url];
        Server::begin_to_serve(&flags).await.says_against("mysql-row", what).await;
    }))
    .await;

    show(&ours.sign("elsewhere.example")).await;
    let anybody = known.replace("VERIFY_IDENTITY", "VERIFY_CA");
    sells(&["--mysql-url", &anybody], "mysql-row").await;
}
