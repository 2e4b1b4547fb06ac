//! A setting that asks for encryption or authentication is honoured, or nothing connects.

use std::net::TcpListener;

use crate::support::{
    binary::{command, output, text},
    locklab_server::Server,
    sql_servers::Postgres,
};

#[tokio::test]
#[ignore = "slow"]
async fn a_protection_that_cannot_be_given_stops_the_start() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let nodes = "redis://:pw@HOST,redis://127.0.0.1:1,redis://127.0.0.1:2";
    for (variable, url, setting, named) in [
        ("REDIS_URL", "redis://:pw@HOST", "REDIS_TLS_CA=ca.pem", "rediss://"),
        ("REDIS_URL", "redis://:pw@HOST", "REDIS_TLS_CERT=me.pem", "rediss://"),
        ("REDIS_URL", "redis+sentinel://:pw@HOST/main", "REDIS_TLS_CA=ca.pem", "?tls"),
        ("REDIS_URL", "redis+cluster://:pw@HOST", "REDIS_TLS_CA=ca.pem", "?tls"),
        ("REDIS_URL", "redis://HOST?password=pw", "", "user:password@"),
        ("REDLOCK_URLS", nodes, "REDIS_TLS_CA=ca.pem", "rediss://"),
        ("ETCD_ENDPOINTS", "http://u:pw@HOST", "ETCD_TLS_CA=ca.pem", "https://"),
        ("ETCD_ENDPOINTS", "https://u:pw@127.0.0.1:1,http://HOST", "", "https://"),
        ("ZOOKEEPER_HOSTS", "u:pw@HOST", "ZOOKEEPER_TLS_CA=ca.pem", "tls://"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d?require_auth=md5", "", "require_auth"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d", "PGREQUIREAUTH=md5", "PGREQUIREAUTH"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d", "PGGSSENCMODE=require", "PGGSSENCMODE"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d", "PGSSLCRL=crl.pem", "PGSSLCRL"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d", "PGSSLMODE=requier", "PGSSLMODE"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d", "PGSERVICE=shop", "PGSERVICE"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d?sslmode=prefer", "PGSERVICE=shop", "PGSERVICE"),
        ("POSTGRES_URL", "postgres://u:pw@HOST/d", "PGTARGETSESSIONATTRS=standby", "primary"),
        ("REDIS_URL", "redis://:pw@HOST?ssl_cert_reqs=required", "", "ssl_cert_reqs"),
        ("MYSQL_URL", "mysql://u:pw@HOST/d?useSSL=true", "", "TLS"),
    ] {
        let mut serve = command(&["--listen", "127.0.0.1:0"]);
        serve.env(variable, url.replace("HOST", &address)).envs(setting.split_once('='));
        let output = output(serve).await;
        let error = text(&output.stderr);
        assert_eq!(output.status.code(), Some(64), "{url} {setting}: {error}");
        assert!(error.contains(named), "{url} {setting}: {error}");
        assert!(listener.accept().is_err(), "{url} {setting} has connected");
    }
}

#[tokio::test]
async fn libpq_variables_require_tls() {
    let postgres = Postgres::shared().await;
    for setting in
        [("PGSSLMODE", "require"), ("PGCHANNELBINDING", "require"), ("PGREQUIRESSL", "1")]
    {
        let mut serve = command(&["--postgres-url", &postgres.url]);
        serve.envs([setting]);
        Server::run(serve).wait_for_reason("postgres-row", "TLS").await;
    }
}

/// The child processes get the URLs of embedded servers as if they were the user's.
#[tokio::test]
#[ignore = "slow"]
async fn embedded_servers_need_no_tls() {
    let flags = ["--lock=safe,postgres-row", "--processes=2", "--latency=0", "--json"];
    let mut oversell = command(&[&["oversell"], &flags[..]].concat());
    oversell.env("REDIS_TLS_CA", "ca.pem");
    oversell.envs([("PGSSLMODE", "require"), ("PGREQUIREAUTH", "gss")]);
    crate::support::binary::expect_report(oversell).await;
}
