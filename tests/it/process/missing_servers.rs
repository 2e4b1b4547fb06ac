//! If a server is not installed or is down, a message advises a flag only where that flag works.

use clap::Parser;
use locklab_cli::Cli;
use locklab_lab::Lab;
use locklab_locks::error::BackendError;
use locklab_scenarios::ScenarioError;
use locklab_shop::strategy::server::Backend;
use reqwest::{Method, header::ACCEPT};

use crate::support::{
    binary::{command, output, text},
    locklab_server::Server,
    polling::until,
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

#[tokio::test]
async fn only_a_server_of_the_user_that_is_down_advises_its_url() {
    let closed = "redis://127.0.0.1:1";
    let of_user = Cli::parse_from(["locklab", "--redis-url", closed]).config;
    let of_scenario = of_user.with_servers(&[(Backend::Redis, closed.to_owned())]);
    for (config, advises_url) in [(of_user, true), (of_scenario, false)] {
        let lab = Lab::open(&config).await.unwrap();
        let reason = lab.backends().found().remove(0).reason.unwrap();
        assert_eq!(reason.contains("--redis-url"), advises_url, "{reason}");
        lab.close().await;
    }
    // This error does not know whose server has failed.
    let error = BackendError::Unavailable { backend: "redis", cause: "refused".into() };
    let message = ScenarioError::from(error).to_string();
    assert!(!message.contains("URL"), "{message}");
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
