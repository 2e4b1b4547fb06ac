//! The live-updating pages, in a real browser.

use nix::sys::signal::Signal;
use reqwest::Method;
use serde_json::{Value, json};
use thirtyfour::By;
use tokio::time::Duration;

use crate::support::{
    browser::Browser,
    foreign_holder::redis_py,
    k6::Running,
    locklab_server::{Server, until},
    redis_server::Redis,
    standalone_redis::is_sold,
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// Waits until a page says something, or does no more, without being loaded again.
async fn says(browser: &Browser, text: &str, is_said: bool) {
    until(&format!("{text:?} is said: {is_said}"), async || {
        let told = browser.eval("return document.querySelector('main').textContent").await;
        told.as_str().unwrap().contains(text) == is_said
    })
    .await;
}

/// Everybody can read these pages and use what is on them: empty, and with much to tell.
#[tokio::test]
#[ignore = "slow"]
async fn live_pages_are_accessible() {
    let (server, browser) = (Server::start(&[]), Browser::start().await);
    let pages = ["/live", "/locks", "/products", "/problems"];
    for path in pages {
        browser.assert_usable_at(&server.url, path).await;
    }
    for lock in ["none", "safe", "fenced"] {
        server.reset(lock, 2).await;
        let late = "delay=60ms&ttl=40ms&retry=notify";
        server.race(10, &format!("product={lock}&lock={lock}&{late}")).await;
    }
    server.reset("left", 1).await;
    server.post("/purchase?product=left&lock=safe&ttl=600s&fault=crash@release").await;
    for path in pages.iter().chain(&["/products/none", "/products/fenced"]) {
        browser.assert_usable_at(&server.url, path).await;
    }
    browser.assert_quiet(&server.url).await;
}

/// The letters in the pictures are not smaller on a telephone than on a screen.
#[tokio::test]
#[ignore = "slow"]
async fn charts_are_legible_on_a_phone() {
    let (server, browser) = (Server::start(&[]), Browser::start().await);
    browser.open(&format!("{}/live", server.url)).await;
    let scales = "return [...document.querySelectorAll('.charts svg')]\
                  .filter(it => it.checkVisibility())\
                  .map(it => it.getBoundingClientRect().width / it.viewBox.baseVal.width)";
    for width in [1280, 390] {
        browser.screen(width, false).await;
        let scales = browser.eval(scales).await;
        let scales: Vec<f64> = serde_json::from_value(scales).unwrap();
        assert!(scales.len() == 5 && scales.iter().all(|it| *it > 0.9), "{width} px: {scales:?}");
    }
}

/// What is sold in another window shows, and so does a server that goes and comes back.
#[tokio::test]
#[ignore = "slow"]
async fn live_page_shows_sales_and_outages() {
    let (redis, server) = Redis::with_server(&SHORT_REDIS_TIMEOUT).await;
    let browser = Browser::start().await;
    browser.open(&format!("{}/live", server.url)).await;
    says(&browser, "no purchases in the last five minutes", true).await;
    let offers_help = "return document.querySelector('.no-traffic').checkVisibility()";
    assert_eq!(browser.eval(offers_help).await, true);
    server.reset("p", 9).await;
    is_sold(&server, "watchdog").await;
    says(&browser, "watchdog", true).await;
    assert_eq!(browser.eval(offers_help).await, false);

    browser.open(&format!("{}/locks", server.url)).await;
    says(&browser, "No locks are held", true).await;
    let client = redis_py(&redis.url(), "lock:p").await;
    says(&browser, "Another instance or program", true).await;
    drop(client);
    redis.send::<()>(&["DEL", "lock:p"]).await;
    says(&browser, "Another instance or program", false).await;

    browser.open(&format!("{}/problems", server.url)).await;
    says(&browser, "No problems", true).await;
    redis.hang();
    says(&browser, "redis is not responding", true).await;
    redis.wake();
    says(&browser, "No problems", true).await;
    browser.assert_quiet(&server.url).await;
}

/// A server that stands still keeps its connections. The page says all the same that its numbers
/// are old, until the server goes on.
#[tokio::test]
#[ignore = "slow"]
async fn paused_server_is_shown_as_stale() {
    let (server, browser) = (Server::start(&[]), Browser::start().await);
    browser.open(&format!("{}/live", server.url)).await;
    says(&browser, "no purchases in the last five minutes", true).await;
    // Screen readers say what is new in an element that was there before.
    let is_there = "return document.getElementById('stream-state').checkVisibility()";
    assert_eq!(browser.eval(is_there).await, true);
    server.signal(Signal::SIGSTOP);
    says(&browser, "The server is not responding", true).await;
    server.signal(Signal::SIGCONT);
    says(&browser, "The server is not responding", false).await;
}

/// A screen reader says what a race does when that changes, and not again with every number.
#[tokio::test]
#[ignore = "slow"]
async fn race_status_is_announced_once() {
    let (server, browser) = (Server::start(&[]), Browser::start().await);
    // Buyers wait for ten seconds. With several strategies, the race outlasts a slow browser.
    let race = "/races?lock=safe&lock=fenced&lock=watchdog&buyers=20&stock=20&work=2s&ttl=10s";
    let race = server.post(race).await.with_status(303);
    browser.open(&format!("{}/{}", server.url, race.header("location"))).await;
    let mark = "document.querySelectorAll('#race > *').forEach(it => { it.isOld = true; })";
    browser.eval(mark).await;
    let are_old = "return ['[role=status]', 'dl'].map(it => \
                   document.querySelector(`#race > ${it}`)?.isOld === true)";
    let mut old = Value::Null;
    until("a number has changed", async || {
        old = browser.eval(are_old).await;
        old[1] == false
    })
    .await;
    assert_eq!(old, json!([true, false]));
}

/// What k6 buys in another window is on the page long before its run is over.
#[tokio::test]
#[ignore = "slow"]
async fn running_load_test_is_shown() {
    let (server, browser) = (Server::start(&[]), Browser::start().await);
    browser.open(&format!("{}/live", server.url)).await;
    says(&browser, "no purchases in the last five minutes", true).await;
    let load = ["LOCK=atomic", "RATE=100", "DURATION=10m", "PRODUCTS=1"];
    let _k6 = Running::start(&server.url, "high-load-test.js", &load);
    says(&browser, "atomic", true).await;
}

/// An admin ends the lease of an order by force, on a page that says what that means.
#[tokio::test]
#[ignore = "slow"]
async fn lease_can_be_revoked_on_its_page() {
    let (server, browser) = (Server::start(&["--admin-token=s3cret"]), Browser::start().await);
    let page = &browser.driver;
    let end = async {
        browser.open(&format!("{}/locks", server.url)).await;
        says(&browser, "An order in this process", true).await;
        browser.open(&format!("{}/locks?product=default", server.url)).await;
        browser.assert_usable("the lock of a product").await;
        for (token, said) in
            [("wrong", "That is not the admin token"), ("s3cret", "No locks are held")]
        {
            let input = page.find(By::Css("input[name=admin_token]")).await.unwrap();
            input.clear().await.unwrap();
            input.send_keys(token).await.unwrap();
            page.find(By::Css("form.force button")).await.unwrap().click().await.unwrap();
            says(&browser, said, true).await;
        }
    };
    let buys = server.request(Method::POST, "/purchase?lock=safe&delay=60s&ttl=90s");
    tokio::select! {
        reply = server.exchange(buys.timeout(Duration::from_secs(90))) => panic!("{}", reply.text),
        () = end => {}
    }
    assert!(server.audit("default").await["evidence"].to_string().contains("lease revoked"));
}

/// Whoever asks for a product that is not there gets a button that puts it on sale, with the admin
/// token that was typed before.
#[tokio::test]
async fn a_missing_product_can_be_put_on_sale() {
    let (server, browser) = (Server::start(&["--admin-token=s3cret"]), Browser::start().await);
    browser.open(&format!("{}/purchase?product=new", server.url)).await;
    browser.eval("return sessionStorage.setItem('admin_token', 's3cret')").await;
    server.get("/stock/new").await.with_status(404);
    browser.eval("return document.querySelector('button[data-sends]:not([hidden])').click()").await;
    until("it is on sale", async || server.get("/stock/new").await.status == 200).await;
}
