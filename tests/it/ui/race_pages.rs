//! The first page, the race form and the page of a race.

use std::collections::BTreeSet;

use reqwest::{Method, header::ACCEPT};
use serde_json::json;
use thirtyfour::{By, Key};

use crate::support::{
    backends::Backends, binary::command, browser::Browser, locklab_server::Server, polling::until,
    redis_server::Redis, static_site::site,
};

/// From the click to the verdict, which is that of the audit; then the race is played again.
#[tokio::test]
#[ignore = "slow"]
async fn race_page_shows_an_oversell() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    let page = &browser.driver;
    first_page(&server).await;
    browser.open(&server.url).await;
    page.find(By::Css(".ways button")).await.unwrap().click().await.unwrap();
    let has_ended = "location.pathname.startsWith('/races/') && \
                     document.querySelectorAll('.raced').length === 2";
    browser.wait_for("the race has ended", has_ended).await;
    let verdicts = "return [...document.querySelectorAll('.raced .result > strong')]\
                    .map(it => it.textContent)";
    let verdicts = browser.eval(verdicts).await;
    assert!(verdicts[0].as_str().unwrap().starts_with("Oversold by "), "{verdicts}");
    assert_eq!(verdicts[1], "No oversell");

    let path = page.current_url().await.unwrap().path().to_owned();
    let report = server.get(&format!("{path}/report.json")).await.json;
    for (number, run) in report["runs"].as_array().unwrap().iter().enumerate() {
        let evidence = report["parts"][number]["evidence"].as_array().unwrap();
        let product = evidence.last().unwrap()["product_id"].as_str().unwrap();
        let audit = server.audit(product).await;
        let sold = audit["sold"].as_u64().unwrap();
        assert_eq!(run["sold"], sold);
        assert_eq!(audit["oversold"].as_u64().unwrap(), sold - 3);
        if sold > 3 {
            assert_eq!(verdicts[number], format!("Oversold by {}", sold - 3), "{audit}");
        }
        let units = format!(
            "return [...document.querySelectorAll('.units')[{number}]\
             .querySelectorAll('dd')].map(it => Number(it.textContent))"
        );
        let ledger = ["initial", "sold", "oversold", "lost_updates"].map(|it| &audit[it]);
        assert_eq!(browser.eval(&units).await, json!(ledger), "{audit}");
    }

    let caption = async || {
        let caption = browser.eval("return document.querySelector('.player output').textContent");
        caption.await.as_str().unwrap().to_owned()
    };
    let moments = "return document.querySelector('.moments').textContent";
    let moments = browser.eval(moments).await;
    assert!(moments.as_str().unwrap().contains(" while "), "others come in: {moments}");
    // It plays by itself, and counts what is sold.
    let has_stopped = "document.querySelector('.player button').textContent === 'Play'";
    browser.wait_for("it has played", has_stopped).await;
    assert!(caption().await.starts_with("The recording lasts "), "{}", caption().await);
    let counted = "return [...document.querySelectorAll('.count')].map(it => it.textContent)";
    let counted = browser.eval(counted).await;
    assert!(counted[0].as_str().unwrap().ends_with(" sold of 3"), "{counted}");
    assert_eq!(counted[1], "3 sold of 3");
    let play_one_frame = "const [button, , output] = document.querySelector('.player').children;\
                          button.click();\
                          return new Promise(requestAnimationFrame).then(() => {\
                            const playing = [button.textContent, output.textContent];\
                            button.click();\
                            return [...playing, button.textContent];\
                          });";
    let frame = browser.eval(play_one_frame).await;
    assert_eq!([&frame[0], &frame[2]], ["Pause", "Play"], "{frame}");
    assert!(frame[1].as_str().unwrap().contains("s: "), "{frame}");
    let slider = page.find(By::Css(".player input")).await.unwrap();
    // One frame may leave the slider at 0, where Home would change nothing.
    slider.send_keys(Key::End).await.unwrap();
    slider.send_keys(Key::Home).await.unwrap();
    assert!(caption().await.starts_with("0 ms: "), "{}", caption().await);
    let hidden = "return [...document.querySelectorAll('.large g[data-after-ns]')]\
                  .every(it => it.style.visibility === 'hidden')";
    assert_eq!(browser.eval(hidden).await, true, "nothing points at what has yet to happen");
    assert_eq!(
        page.find(By::Css(".result > strong")).await.unwrap().text().await.unwrap(),
        verdicts[0]
    );
    slider.send_keys(Key::End).await.unwrap();
    assert!(caption().await.starts_with("The recording lasts "), "{}", caption().await);

    page.find(By::Css(".race-actions .main")).await.unwrap().click().await.unwrap();
    let is_next = "document.querySelector('h1').textContent === 'A lock without a TTL'";
    browser.wait_for("the next lesson has started", is_next).await;
    browser.assert_no_console_or_external_requests(&server.url).await;
}

/// Waits for the example race, and returns the first page with its result.
async fn first_page(server: &Server) -> String {
    let mut page = String::new();
    until("the example race has ended", async || {
        page = server.get("/").await.text;
        !page.contains("data-pending")
    })
    .await;
    page
}

#[tokio::test]
async fn first_page_shows_a_real_race_without_side_effects() {
    // The example must ignore backends that the environment names.
    let redis = Redis::start().await;
    let mut command = command(&[]);
    command.env("REDIS_URL", redis.url());
    let server = Server::run(command).discard_log();
    let available = "locklab_strategy_available{lock=\"safe\"}";
    until("the first health check is done", async || server.metric(available).await == 1.0).await;
    let state = async || {
        let metrics = server.get("/metrics").await.text;
        let is_sales_metric = |line: &&str| {
            line.contains("lock=\"") || line.contains("strategy=\"") || line.contains("purchase")
        };
        let metrics: BTreeSet<String> =
            metrics.lines().filter(is_sales_metric).map(Into::into).collect();
        assert!(metrics.len() > 20, "{metrics:?}");
        let keys: BTreeSet<String> = redis.send(&["KEYS", "*"]).await;
        let pages = [server.get("/products").await.text, server.get("/races").await.text];
        (metrics, keys, pages)
    };
    let before = state().await;
    let page = first_page(&server).await;
    for text in [
        ">Oversold by ",
        ">No oversell<",
        "This server ran the race below, using ",
        ">Choose a lock<",
    ] {
        assert!(page.contains(text), "{text}: {page}");
    }
    assert_eq!(page.matches("<figure class=\"timeline\"").count(), 2, "{page}");
    assert_eq!(state().await, before);
    assert_eq!(server.get("/?utm_source=chat").await.text, page, "it runs once");

    let other = first_page(&Server::start(&[])).await;
    let cards = |page: &str| page.split_once("race-summary").unwrap().1.to_owned();
    assert_ne!(cards(&other), cards(&page), "each server records its own timings");
}

#[tokio::test]
async fn first_page_says_why_the_example_cannot_run() {
    let page = first_page(&Server::start(&["--history=0"])).await;
    assert!(page.contains("could not run") && page.contains("--history 200"), "{page}");
    assert!(!page.contains("class=\"timeline") && !page.contains("<form"), "{page}");
}

#[tokio::test]
#[ignore = "slow"]
async fn a_lesson_fits_one_screen() {
    assert_lessons_fit(&[("two-servers", "2 processes has its own mutex")]).await;
}

/// Most of these lessons run with real TTLs of 2 s or less.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_every_lesson_fits_one_screen() {
    assert_lessons_fit(&[
        ("no-lock", "Nothing kept the buyers apart"),
        ("missing-ttl", "Its lock has no TTL"),
        ("late-release", "freed the second buyer's lock"),
        ("long-work", "the lock expired before the purchase ended"),
        ("pause", "could not renew its lock"),
        ("crash", "never released its lock"),
        ("deadlock", "held one lock and waited for a second lock"),
        ("retries", "thundering herd"),
        ("mistake", "before it acquires the lock"),
        ("transaction", "locks nothing, even in a transaction"),
    ])
    .await;
}

/// On a desktop, everything up to the next lesson's button needs no scrolling, and the columns line
/// up. On a phone, both timelines are on the first screen.
async fn assert_lessons_fit(lessons: &[(&str, &str)]) {
    let browser = Browser::start().await;
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    server.wait_until_available("postgres-row").await;
    let edges = async |selector: &str, edge: &str| -> Vec<f64> {
        let script = format!(
            "return [...document.querySelectorAll('{selector}')]\
             .map(it => it.getBoundingClientRect().{edge})"
        );
        serde_json::from_value(browser.eval(&script).await).unwrap()
    };
    for &(lesson, explanation) in lessons {
        let started = server.post(&format!("/races?lesson={lesson}")).await;
        let race = &format!("/{}", started.header("location"));
        until("it has ended", async || server.get(race).await.json["ended"] == true).await;
        browser.set_viewport(1280, false).await;
        browser.open(&format!("{}{race}", server.url)).await;
        let displayed = browser.eval("return document.querySelector('.why').textContent").await;
        assert!(displayed.as_str().unwrap().contains(explanation), "{lesson}: {displayed}");
        assert_eq!(
            edges(".large .pause", "top").await.len(),
            if ["pause", "late-release"].contains(&lesson) { 2 } else { 0 }
        );
        for row in [".result", ".timeline", ".why", ".commands"] {
            let tops = edges(row, "top").await;
            assert!(tops.len() == 2 && tops[0] == tops[1], "{lesson}: {row} at {tops:?}");
        }
        let bottom = edges(".race-actions .main", "bottom").await[0];
        assert!(bottom <= 900.0, "{lesson}: {bottom}");
        browser.assert_usable(lesson).await;
        browser.set_viewport(390, true).await;
        let bottom = edges(".timeline", "bottom").await[1];
        assert!(bottom <= 844.0, "{lesson} on a phone: {bottom}");
        browser.assert_usable(lesson).await;
    }
}

/// Every control is reachable by keyboard.
#[tokio::test]
#[ignore = "slow"]
async fn a_race_is_started_by_keyboard() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    first_page(&server).await;
    browser.open(&server.url).await;
    let press = async |key: Key| {
        let keys = browser.driver.action_chain().send_keys(key);
        keys.perform().await.unwrap();
    };
    let mut reached = Vec::new();
    let focused = "return document.activeElement.textContent.trim() || document.activeElement.name";
    while reached.last().is_none_or(|last| last != "See how locks fail") {
        press(Key::Tab).await;
        reached.push(browser.eval(focused).await.as_str().unwrap().to_owned());
        assert!(reached.len() < 50, "{reached:?}");
    }
    assert_eq!(reached[0], "Skip to the content");
    press(Key::Enter).await;
    browser.wait_for("the race has an address", "location.pathname.startsWith('/races/')").await;
}

/// Some people press every button twice. The second time would only say that a race is under way.
#[tokio::test]
#[ignore = "slow"]
async fn double_click_submits_once() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    first_page(&server).await;
    browser.open(&server.url).await;
    // Nothing is really sent, so that the page stays.
    let press = "const stopped = [], button = document.querySelector('.ways button');\
                 document.addEventListener('submit', event => {\
                   stopped.push(event.defaultPrevented);\
                   event.preventDefault();\
                 });\
                 button.click();\
                 button.click();\
                 return stopped;";
    assert_eq!(browser.eval(press).await, json!([false, true]));
}

/// A form with no strategy selected does not start a default race.
#[tokio::test]
#[ignore = "slow"]
async fn a_race_without_a_strategy_is_not_started() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    browser.open(&format!("{}/races", server.url)).await;
    let form = "return document.querySelector('form.race').checkValidity()";
    assert_eq!(browser.eval(form).await, true);
    browser.eval("document.querySelectorAll('.choices :checked').forEach(it => it.click())").await;
    assert_eq!(browser.eval(form).await, false);
    // Any other strategy will do.
    browser.eval("document.querySelector('.choices label:last-of-type input').click()").await;
    assert_eq!(browser.eval(form).await, true);
}

/// For those who want no motion, a timeline that is played changes only when something happens.
#[tokio::test]
#[ignore = "slow"]
async fn timeline_respects_reduced_motion() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    let started = server.post("/races?buyers=4&lock=none").await;
    let race = &format!("/{}", started.header("location"));
    until("it has ended", async || server.get(race).await.json["ended"] == true).await;
    let reduced_motion =
        json!({"features": [{"name": "prefers-reduced-motion", "value": "reduce"}]});
    browser.driver.cdp().send_raw("Emulation.setEmulatedMedia", reduced_motion).await.unwrap();
    browser.open(&format!("{}{race}", server.url)).await;
    // Keeps all places at which the line was that moves over the picture, and plays the last fifth.
    let play = "window.places = new Set();\
                const line = document.querySelector('.large path[stroke=\"var(--accent)\"]');\
                const [button, slider] = document.querySelector('.player').children;\
                slider.value = 800;\
                slider.dispatchEvent(new Event('input'));\
                new MutationObserver(() => places.add(line.getAttribute('d')))\
                  .observe(line, { attributes: true });\
                button.click();";
    browser.eval(play).await;
    until("it has ended", async || {
        browser.eval("return document.querySelector('.player input').value === '1000'").await
            == true
    })
    .await;
    let count =
        "return [window.places.size, document.querySelectorAll('li[data-after-ns]').length]";
    let count = browser.eval(count).await;
    let positions = count[0].as_u64().unwrap();
    let moments = count[1].as_u64().unwrap();
    assert!(positions > 0 && positions <= moments + 1, "{positions} places, {moments} moments");
}

/// A race is started and watched by a browser without scripts as well.
#[tokio::test]
async fn races_work_without_javascript() {
    let server = Server::start(&[]);
    let offer = server.get("/?lesson=long-work").await.text;
    assert!(offer.contains("Default: safe, watchdog"), "{offer}");
    let form = server.request(Method::POST, "/races").header(ACCEPT, "text/html");
    let form = form.header("content-type", "application/x-www-form-urlencoded");
    let form = form.body("lesson=no-lock&lock=atomic&work=500ms");
    let started = server.exchange(form).await.with_status(303);
    let race = &format!("/{}", started.header("location"));
    let page = async || {
        let request = server.request(Method::GET, race).header(ACCEPT, "text/html");
        server.exchange(request).await.text
    };
    until("the page says how it ended", async || {
        let page = page().await;
        let is_over = page.contains(">No oversell<");
        assert_ne!(is_over, page.contains("http-equiv=\"refresh\""), "{page}");
        is_over
    })
    .await;
    assert!(server.get(&format!("{race}/report.html")).await.text.contains("<h1>locklab oversell"));
}

/// Bad input changes nothing, says what is valid, and is still there to be mended.
#[tokio::test]
async fn invalid_race_form_shows_errors() {
    let server = Server::start(&["--admin-token=secret"]);
    let post = async |body: &'static str| {
        let form = server.request(Method::POST, "/races").header(ACCEPT, "text/html");
        let form = form.header("content-type", "application/x-www-form-urlencoded");
        server.exchange(form.body(body)).await
    };
    let rejected = post("lesson=no-lock&buyers=7").await.with_status(401);
    assert!(rejected.text.contains("name=\"admin_token\""), "{}", rejected.text);
    let rejected = post("buyers=201&work=33ms&admin_token=secret").await.with_status(400);
    assert!(rejected.text.contains("from 2 to 200"), "{}", rejected.text);
    assert!(rejected.text.contains("value=\"33ms\"") && !rejected.text.contains("secret"));
    // The script prevents selecting that many.
    let five = "lock=none&lock=mutex&lock=naive&lock=safe&lock=atomic&admin_token=secret";
    let rejected = post(five).await.with_status(400);
    assert!(rejected.text.contains("has 5 values. Send at most 4"), "{}", rejected.text);
    assert_eq!(server.get("/races").await.json["races"], json!([]));

    let started = post("lesson=pause&lock=safe&ttl=10s&admin_token=secret").await.with_status(303);
    let busy = post("admin_token=secret").await.with_status(409);
    assert!(busy.text.contains("is still running"), "{}", busy.text);
    let link = format!("<a href=\"./{}\">Watch", started.header("location"));
    assert!(busy.text.contains(&link), "{}", busy.text);
}

/// A page of another site can start no race.
#[tokio::test]
async fn other_sites_cannot_start_a_race() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    let page = format!(
        "<!doctype html><title>Cats</title><form method=post action='{}/races'></form>\
         <script>document.forms[0].submit()</script>",
        server.url
    );
    // Not `open`: this page leaves before it has loaded.
    browser.driver.goto(format!("http://{}/", site(page).await)).await.unwrap();
    until("it was refused", async || {
        let rejected = "http_server_request_duration_seconds_count{http_request_method=\"POST\",\
                       http_route=\"/races\",http_response_status_code=\"403\"}";
        server.metric(rejected).await == 1.0
    })
    .await;
    assert_eq!(server.get("/races").await.json["races"], json!([]));
}
