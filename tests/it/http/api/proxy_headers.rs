//! What proxies and connection pools rely on: relative redirects, and announced limits.

use std::collections::BTreeSet;

use futures_util::future::join_all;
use reqwest::{Method, Url, header::ACCEPT};

use crate::support::{
    foreign_holder::held,
    locklab_server::{Reply, Server},
    openapi_contract::Contract,
    polling::until,
    repository::read,
};

/// Follows every redirect that the API description lists, as a client of a proxy at `/shop/` would.
#[tokio::test]
async fn every_redirect_stays_below_the_path_of_a_proxy() {
    let server = Server::start(&[]);
    let mut followed = BTreeSet::new();
    let mut follow = async |route: &'static str, method: Method, path: &str, accept: &str| {
        let reply = server.exchange(server.request(method, path).header(ACCEPT, accept)).await;
        assert!(reply.status.is_redirection(), "{path}: {}", reply.text);
        let request = Url::parse(&format!("{}/shop{path}", server.url)).unwrap();
        let target = request.join(reply.header("location")).unwrap();
        let below = target.path().strip_prefix("/shop");
        let below = below.unwrap_or_else(|| panic!("{path} redirects to {target}"));
        server.get(below).await.with_status(200);
        followed.insert(route);
        below.to_owned()
    };
    for accept in ["*/*", "text/html"] {
        let race = follow("/races", Method::POST, "/races?lock=atomic", accept).await;
        until("the race has ended", async || server.get(&race).await.json["ended"] == true).await;
        follow("/races/{id}/cancel", Method::POST, &format!("{race}/cancel"), accept).await;
    }
    for page in ["/docs/README.md", "/docs/deadlock.md", "/docs/scaling.md"] {
        follow("/docs/{page}", Method::GET, page, "text/html").await;
    }
    let end_lease = async {
        until("the lock is held", async || held(&server, "default").await["order_id"].is_string())
            .await;
        let lock = held(&server, "default").await;
        let path = format!("/locks?order_id={}", lock["order_id"].as_str().unwrap());
        follow("/locks", Method::POST, &path, "text/html").await;
    };
    server.disconnect_after("/purchase?delay=60s&ttl=600s", end_lease).await;

    let mut described = BTreeSet::new();
    for (path, item) in Contract::get().description["paths"].as_object().unwrap() {
        let operations = item.as_object().unwrap().values();
        let mut statuses = operations.flat_map(|it| it["responses"].as_object().unwrap().keys());
        if statuses.any(|status| status.starts_with('3') && status != "304") {
            described.insert(path.as_str());
        }
    }
    assert_eq!(followed, described);
}

/// The row of the manual's table of limits that has this text.
fn limit(text: &str) -> String {
    let manual = read("docs/running.md");
    let (_, limits) = manual.split_once("## Resource limits").unwrap();
    let row = limits.lines().find(|row| row.contains(text));
    row.unwrap_or_else(|| panic!("no limit mentions {text}")).to_owned()
}

#[tokio::test]
async fn every_response_announces_the_idle_timeout() {
    let server = Server::start(&[]);
    for path in ["/purchase", "/purchase?lock=x", "/livez", "/", "/docs/README.md", "/nothing"] {
        assert_eq!(server.get(path).await.header("keep-alive"), "timeout=60", "{path}");
    }
    assert!(limit("`Keep-Alive: timeout=60`").contains("60 s"));
}

#[tokio::test]
async fn event_stream_limit_per_address_matches_the_manual() {
    let server = Server::start(&[]);
    let open = async || server.request(Method::GET, "/events?page=locks").send().await.unwrap();
    let mut streams = Vec::new();
    // In batches, which fit the listen backlog.
    for _ in 0..7 {
        streams.extend(join_all((0..32).map(|_| open())).await);
    }
    assert!(streams.iter().all(|stream| stream.status() == 200));
    let rejected = open().await;
    assert_eq!(rejected.status(), 503);
    let limit_per_address = format!("{} from one address", streams.len());
    let rejected = Reply::read(rejected).await.text;
    assert!(rejected.contains(&limit_per_address), "{rejected}");
    assert!(limit("`/events`").contains(&limit_per_address));
}
