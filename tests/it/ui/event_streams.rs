//! The event streams of the live pages.

use futures_util::future::join_all;
use nix::sys::signal::Signal;
use reqwest::{Method, Response, StatusCode};
use tokio::time::Duration;

use crate::support::{
    backends::Farm,
    locklab_server::{Server, until},
    redis_server::Redis,
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// Somebody who looks at a page.
struct Viewer(Response);

impl Viewer {
    async fn new(server: &Server, page: &str) -> Self {
        Self::of(server, &format!("/events?page={page}")).await
    }

    /// Reads the stream of this path.
    async fn of(server: &Server, path: &str) -> Self {
        let stream = server.request(Method::GET, path);
        // All that is to be seen may take longer than a reply does.
        let stream = stream.timeout(Duration::from_secs(300)).send().await.unwrap();
        assert_eq!(stream.status(), StatusCode::OK);
        Self(stream)
    }

    /// Reads on until something is said.
    async fn until(&mut self, text: &str) {
        let mut said = String::new();
        while !said.contains(text) {
            let chunk = self.0.chunk().await.unwrap();
            let chunk = chunk.unwrap_or_else(|| panic!("{text} was never said, but {said}"));
            said.push_str(&String::from_utf8_lossy(&chunk));
        }
    }

    /// Reads on until the stream ends, as it should: not in the middle of an event.
    async fn until_end(&mut self) {
        while self.0.chunk().await.unwrap().is_some() {}
    }
}

/// What is sold, reset and made to fail is drawn from the metrics, and so is a server that goes and
/// comes back.
#[tokio::test]
#[ignore = "slow"]
async fn charts_show_the_last_minutes() {
    let (redis, server) = Redis::with_server(&SHORT_REDIS_TIMEOUT).await;
    let mut viewer = Viewer::new(&server, "live").await;
    viewer.until("no purchases in the last five minutes").await;
    server.reset("p", 1).await;
    viewer.until("Product reset").await;
    server.race(20, "product=p&lock=none&delay=1s").await;
    viewer.until("data-strategy=\"none\"").await;
    let oversold = server.audit("p").await["oversold"].as_u64().unwrap();
    assert!(oversold > 0, "{oversold}");
    viewer.until(&format!("<dt>Units oversold</dt><dd>{oversold}</dd>")).await;
    redis.hang();
    viewer.until("redis went down").await;
    redis.wake();
    viewer.until("redis is back up").await;
    let page = server.get("/live").await;
    assert!(page.text.contains("redis is back up"), "it is there without a script");
}

/// A server that goes is a problem, with what to do, until it is back; so is a lock that breaks its
/// promise, and not one that has made none.
#[tokio::test]
#[ignore = "slow"]
async fn problems_are_reported() {
    let (redis, server) = Redis::with_server(&SHORT_REDIS_TIMEOUT).await;
    let mut viewer = Viewer::new(&server, "problems").await;
    viewer.until("No problems").await;
    redis.hang();
    viewer.until("redis is not responding").await;
    redis.wake();
    viewer.until("No problems").await;
    server.reset("p", 1).await;
    server.race(20, "product=p&lock=none&delay=1s").await;
    viewer.until("Expected</span> <strong><code>lock=none</code> oversold").await;
    let late = "product=p&lock=safe&delay=1500ms&ttl=300ms&retry=fixed&base=10ms&max_retries=1000";
    // On a busy machine, one may have written before the next one reads.
    until("a unit is sold twice", async || {
        server.reset("p", 1).await;
        server.race(3, late).await;
        server.audit("p").await["oversold"] != 0
    })
    .await;
    viewer.until("Critical</span> <strong><code>lock=safe</code> oversold").await;
    assert!(server.get("/problems").await.text.contains("alerts.md#oversold\">Runbook"));
}

/// The badge on the Live tab counts real problems on every page, but no deliberate oversell.
#[tokio::test]
#[ignore = "slow"]
async fn badge_counts_only_unexpected_problems() {
    let (redis, server) = Redis::with_server(&SHORT_REDIS_TIMEOUT).await;
    let badge = async || {
        let request = server.request(Method::GET, "/docs/").header("accept", "text/html");
        let page = server.exchange(request).await.text;
        let (_, badge) = page.split_once("id=\"badge-live\">").unwrap();
        badge.split('<').next().unwrap().to_owned()
    };
    let mut viewer = Viewer::new(&server, "problems").await;
    server.reset("p", 1).await;
    server.race(20, "product=p&lock=none&delay=1s").await;
    viewer.until("<code>lock=none</code> oversold").await;
    let race = "/races?lock=safe&buyers=2&stock=1&ttl=200ms&work=2s&retry=fixed";
    server.post(race).await.with_status(303);
    viewer.until("<code>lock=safe</code> oversold 1 unit in a race").await;
    assert_eq!(badge().await, "");
    redis.hang();
    viewer.until("<span class=\"badge critical\" id=\"badge-live\">1<").await;
    assert_eq!(badge().await, "1");
    redis.wake();
    until("the badge is gone", async || badge().await.is_empty()).await;
}

/// A node of Redlock that is away is told, although a majority still votes.
#[tokio::test]
#[ignore = "slow"]
async fn redlock_node_outage_is_reported() {
    let farm = Farm::with_nodes_to_break().await;
    let server = farm.server(&["--redlock-timeout", "1s"]);
    let mut viewer = Viewer::new(&server, "problems").await;
    viewer.until("No problems").await;
    farm.nodes[0].hang();
    viewer.until("Warning</span> <strong>redlock-1 is down").await;
    farm.nodes[0].wake();
    viewer.until("No problems").await;
}

/// The page of a race that stands still for seconds is told that the server is there. Without that,
/// it could not know that a server is away.
#[tokio::test]
#[ignore = "slow"]
async fn idle_streams_send_heartbeats() {
    let server = Server::start(&[]);
    let started = server.post("/races?lesson=pause&lock=safe&ttl=10s").await.with_status(303);
    let mut viewer = Viewer::of(&server, &format!("/{}/events", started.header("location"))).await;
    viewer.until("event: alive").await;
}

/// Fifty look on, and none of them keeps the server from stopping: their browsers connect again.
#[tokio::test]
async fn streams_end_when_the_server_stops() {
    let server = Server::start(&[]);
    let mut viewers = join_all((0..50).map(|_| Viewer::new(&server, "live"))).await;
    join_all(viewers.iter_mut().map(|viewer| viewer.until("live-purchases"))).await;
    server.signal(Signal::SIGTERM);
    join_all(viewers.iter_mut().map(|viewer| viewer.until_end())).await;
    assert!(server.ended().await.success());
}
