//! The live-updating pages, in a real browser.

use nix::sys::signal::Signal;
use reqwest::Method;
use serde_json::json;
use thirtyfour::By;

use crate::support::{
    browser::Browser,
    held_purchase::hold_at,
    locklab_server::{Reply, Server},
    polling::until,
    redis_server::Redis,
};

/// Everybody can read these pages and use what is on them: empty, and with much to tell.
#[tokio::test]
#[ignore = "slow"]
async fn live_pages_are_accessible() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    let pages = ["/live", "/locks", "/products", "/problems"];
    for path in pages {
        browser.assert_usable_at(&server.url, path).await;
    }
    server.reset("none", 2).await;
    server.race_overlapping(10, "product=none&lock=none").await;
    for lock in ["safe", "fenced"] {
        server.reset(lock, 1).await;
        let buy = format!("/purchase?product={lock}&lock={lock}&retry=notify&wait=60s");
        // The second purchase waits until the first one's lease has expired.
        let stale = server.hold(&format!("{buy}&ttl=100ms"), "work").await;
        server.post(&format!("{buy}&ttl=60s")).await.assert_outcome("sold");
        stale.resume().await;
    }
    server.reset("left", 1).await;
    server.post("/purchase?product=left&lock=safe&ttl=600s&fault=crash@release").await;
    for path in pages.iter().chain(&["/products/none", "/products/fenced"]) {
        browser.assert_usable_at(&server.url, path).await;
    }
    browser.assert_no_console_or_external_requests(&server.url).await;
}

/// The letters in the pictures are not smaller on a telephone than on a screen.
#[tokio::test]
#[ignore = "slow"]
async fn charts_are_legible_on_a_phone() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    browser.open(&format!("{}/live", server.url)).await;
    let scales = "return [...document.querySelectorAll('.charts svg')]\
                  .filter(it => it.checkVisibility())\
                  .map(it => it.getBoundingClientRect().width / it.viewBox.baseVal.width)";
    for width in [1280, 390] {
        browser.set_viewport(width, false).await;
        let scales = browser.eval(scales).await;
        let scales: Vec<f64> = serde_json::from_value(scales).unwrap();
        assert!(scales.len() == 10 && scales.iter().all(|it| *it > 0.9), "{width} px: {scales:?}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn no_line_of_the_events_is_cut_off() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    browser.open(&format!("{}/live", server.url)).await;
    server.reset("p", 100).await;
    for lock in ["none", "mutex", "naive", "safe", "watchdog", "optimistic", "atomic", "queue"] {
        server.post(&format!("/purchase?product=p&lock={lock}&ttl=60s")).await;
    }
    browser.wait_for_text("lock=queue: 1 sold", true).await;
    let check = "const list = document.querySelector('.events > div');\
                 const edge = list.getBoundingClientRect().bottom;\
                 const lines = [...list.querySelectorAll('li > span')].flatMap(span => {\
                   const text = new Range();\
                   text.selectNodeContents(span);\
                   return [...text.getClientRects()];\
                 });\
                 return { hasMore: lines.some(it => it.top >= edge),\
                          isCut: lines.some(it => it.top < edge && edge < it.bottom) }";
    for width in [1280, 800, 320] {
        browser.set_viewport(width, false).await;
        let expected = json!({ "hasMore": true, "isCut": false });
        assert_eq!(browser.eval(check).await, expected, "{width} px");
    }
}

/// Sales and locks of other clients appear without a reload.
#[tokio::test]
#[ignore = "slow"]
async fn live_pages_show_sales_and_locks() {
    let browser = Browser::start().await;
    let (redis, server) = Redis::with_server(&[]).await;
    browser.open(&format!("{}/live", server.url)).await;
    browser.wait_for_text("no purchases in the last five minutes", true).await;
    let offers_help = "return document.querySelector('.no-traffic').checkVisibility()";
    assert_eq!(browser.eval(offers_help).await, true);
    server.reset("p", 9).await;
    server.post("/purchase?product=p&lock=watchdog&ttl=60s").await.assert_outcome("sold");
    browser.wait_for_text("watchdog", true).await;
    assert_eq!(browser.eval(offers_help).await, false);

    browser.open(&format!("{}/locks", server.url)).await;
    browser.wait_for_text("No locks are held", true).await;
    redis.send::<()>(&["SET", "lock:p", "a foreign token", "PX", "600000"]).await;
    browser.wait_for_text("Another instance or program", true).await;
    redis.send::<()>(&["DEL", "lock:p"]).await;
    browser.wait_for_text("Another instance or program", false).await;

    browser.open(&format!("{}/problems", server.url)).await;
    browser.wait_for_text("No problems", true).await;
    server.reset("p", 1).await;
    server.race_overlapping(2, "product=p&lock=none").await;
    browser.wait_for_text("lock=none oversold", true).await;
    browser.assert_no_console_or_external_requests(&server.url).await;
}

/// A paused server keeps its connections open, but the page still marks its data as stale.
#[tokio::test]
#[ignore = "slow"]
async fn paused_server_is_shown_as_stale() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    // The page would wait for 15 s of silence.
    let faster = "const wait = setTimeout; window.setTimeout = (run, ms) => wait(run, ms / 5);";
    let tools = browser.driver.cdp();
    tools
        .send_raw("Page.addScriptToEvaluateOnNewDocument", json!({"source": faster}))
        .await
        .unwrap();
    browser.open(&format!("{}/live", server.url)).await;
    browser.wait_for_text("no purchases in the last five minutes", true).await;
    // Screen readers say what is new in an element that was there before.
    let is_visible = "return document.getElementById('stream-state').checkVisibility()";
    assert_eq!(browser.eval(is_visible).await, true);
    server.signal(Signal::SIGSTOP);
    browser.wait_for_text("The server is not responding", true).await;
    server.signal(Signal::SIGCONT);
    browser.wait_for_text("The server is not responding", false).await;
}

/// A screen reader says what a race does when that changes, and not again with every number.
#[tokio::test]
#[ignore = "slow"]
async fn race_status_is_announced_once() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    // Buyers wait for ten seconds. With several strategies, the race outlasts a slow browser.
    let race = "/races?lock=safe&lock=fenced&lock=watchdog&buyers=20&stock=20&work=2s&ttl=10s";
    let race = server.post(race).await.with_status(303);
    browser.open(&format!("{}/{}", server.url, race.header("location"))).await;
    // The status changes only with the strategy.
    let observe = "const find = it => document.querySelector(`#race > ${it}`);\
                   let [status, numbers] = [find('[role=status]'), find('dl')];\
                   new MutationObserver(() => {\
                     window.isKept ||= numbers?.isConnected === false && status?.isConnected;\
                     [status, numbers] = [find('[role=status]'), find('dl')];\
                   }).observe(document.body, { childList: true, subtree: true });";
    browser.eval(observe).await;
    browser.wait_for("the numbers change, and the status stays", "window.isKept").await;
}

/// An admin revokes the lease of an order, on a page that explains the consequences.
#[tokio::test]
#[ignore = "slow"]
async fn lease_can_be_revoked_on_its_page() {
    let browser = Browser::start().await;
    let server = Server::start(&["--admin-token=s3cret"]);
    let page = &browser.driver;
    browser.open(&format!("{}/locks", server.url)).await;
    let held = format!("/purchase?lock=safe&ttl=90s&{}", hold_at("work"));
    let holder = tokio::spawn(server.request(Method::POST, &held).bearer_auth("s3cret").send());
    server.wait_for_paused(1).await;
    browser.wait_for_text("An order in this process", true).await;
    browser.open(&format!("{}/locks?product=default", server.url)).await;
    browser.assert_usable("the lock of a product").await;
    for (token, expected) in
        [("wrong", "That is not the admin token"), ("s3cret", "No locks are held")]
    {
        let input = page.find(By::Css("input[name=admin_token]")).await.unwrap();
        input.clear().await.unwrap();
        input.send_keys(token).await.unwrap();
        page.find(By::Css("form.force button")).await.unwrap().click().await.unwrap();
        browser.wait_for_text(expected, true).await;
    }
    // The history of a purchase is complete only when it has ended.
    server.end_pauses();
    Reply::to(holder).await.assert_outcome("sold");
    let audit = server.audit("default").await;
    assert!(audit["evidence"].to_string().contains("lease revoked"), "{audit}");
}

/// The error page of a missing product has a button that puts it on sale, with the stored token.
#[tokio::test]
#[ignore = "slow"]
async fn a_missing_product_can_be_put_on_sale() {
    let browser = Browser::start().await;
    let server = Server::start(&["--admin-token=s3cret"]);
    browser.open(&format!("{}/purchase?product=new", server.url)).await;
    browser.eval("return sessionStorage.setItem('admin_token', 's3cret')").await;
    server.get("/stock/new").await.with_status(404);
    browser.eval("return document.querySelector('button[data-sends]:not([hidden])').click()").await;
    until("it is on sale", async || server.get("/stock/new").await.status == 200).await;
}

/// "Clear" empties the page, but not the metrics, and needs the admin token.
#[tokio::test]
#[ignore = "slow"]
async fn live_page_can_be_cleared() {
    let browser = Browser::start().await;
    let server = Server::start(&["--admin-token=s3cret"]);
    browser.open(&format!("{}/live", server.url)).await;
    server.post("/purchase?lock=atomic").await.assert_outcome("sold");
    browser.wait_for_text("lock=atomic: 1 sold, 0 oversold", true).await;
    server.post("/live/clear").await.with_status(401);
    assert!(server.get("/live").await.text.contains("1 sold, 0 oversold"));

    browser.eval("return sessionStorage.setItem('admin_token', 's3cret')").await;
    browser.driver.find(By::Css(".lead button")).await.unwrap().click().await.unwrap();
    until("it is cleared", async || !server.get("/live").await.text.contains("1 sold")).await;
    browser.wait_for_text("no purchases in the last five minutes", true).await;
    let sold = "locklab_purchases_total{lock=\"atomic\",outcome=\"sold\"}";
    assert_eq!(server.metric(sold).await, 1.0);
}

#[tokio::test]
async fn shed_purchases_are_shown() {
    let server = Server::start(&["--max-in-flight=1"]);
    let held = server.hold("/purchase?lock=safe&ttl=60s", "work").await;
    server.post("/purchase?lock=atomic").await.with_status(503);
    held.resume().await;
    let shed = "Locklab shed 1 request, because it was at a resource limit";
    until(shed, async || server.get("/problems").await.text.contains(shed)).await;
    let live = server.get("/live").await.text;
    assert!(live.contains(shed) && live.contains("<dt>Requests shed</dt><dd>1</dd>"), "{live}");
}
