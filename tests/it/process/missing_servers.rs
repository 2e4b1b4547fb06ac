//! If an embedded server is not installed, a message advises a flag only where that flag works.

use reqwest::{Method, header::ACCEPT};

use crate::support::{
    binary::{command, output, text},
    locklab_server::{Server, until},
    redis_server::Redis,
    repository::files,
};

#[tokio::test]
async fn a_server_advises_only_the_flag_of_the_missing_backend() {
    let redis = Redis::start().await;
    let mut locklab = command(&["--redis-url", &redis.url(), "--embed", "all"]);
    locklab.env("PATH", "/nowhere");
    let server = Server::run(locklab);

    let strategies = server.get("/strategies").await.json;
    for (lock, flag) in [("redlock", "--redlock-urls"), ("etcd", "--etcd-endpoints")] {
        let mut all = strategies["strategies"].as_array().unwrap().iter();
        let reason = all.find(|it| it["name"] == lock).unwrap()["reason"].as_str().unwrap();
        assert!(reason.contains(flag) && !reason.contains("--redis-url"), "{reason}");
    }

    let mut page = String::new();
    until("the example race has failed", async || {
        let request = server.request(Method::GET, "/").header(ACCEPT, "text/html");
        page = server.exchange(request).await.text;
        page.contains("could not run")
    })
    .await;
    assert!(page.contains("apt-get install redis-server"), "{page}");
    assert!(!page.contains("--redis-url"), "{page}");
}

#[tokio::test]
async fn a_scenario_with_its_own_servers_advises_no_url() {
    for scenario in ["failover", "nemesis", "partition"] {
        let mut locklab = command(&[scenario]);
        locklab.env("PATH", "/nowhere");
        let output = output(locklab).await;
        let printed = text(&[output.stdout, output.stderr].concat());
        assert_eq!(output.status.code(), Some(2), "{scenario}: {printed}");
        assert!(!printed.contains("-url"), "{scenario}: {printed}");
    }
}

/// Only the caller knows whether an external server can replace an embedded one.
#[test]
fn errors_of_embedded_servers_name_no_flag() {
    for (path, source) in files("crates/embedded/src", "rs") {
        for advice in ["-url (", "-urls (", "-endpoints (", "-hosts (", "a running server\""] {
            assert!(!source.contains(advice), "{path}: {advice}");
        }
    }
}
