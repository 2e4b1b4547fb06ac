//! The served manual: links, images, search, highlighting and copy buttons.

use std::collections::BTreeMap;

use reqwest::{Method, header::ACCEPT};
use serde_json::json;
use thirtyfour::{By, Key};

use crate::support::{
    browser::Browser,
    locklab_server::Server,
    polling::until,
    repository::{manual_pages, read},
};

/// The Markdown of each page, by its name on the server. The index is served as `/docs/`.
fn manual() -> BTreeMap<String, String> {
    let pages = manual_pages().into_iter().filter(|(path, _)| !path.ends_with("README.md"));
    let pages = pages.map(|(path, text)| (path.rsplit('/').next().unwrap().to_owned(), text));
    pages.chain([("load-tests.md".to_owned(), read("load-tests/README.md"))]).collect()
}

/// Every piece of `text` between these delimiters.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    text.split(start).skip(1).map(|rest| rest.split(end).next().unwrap()).collect()
}

/// The text of an HTML fragment.
fn plain(html: &str) -> String {
    let text: String = html.split('<').map(|it| it.split_once('>').map_or(it, |it| it.1)).collect();
    text.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

async fn html(server: &Server, path: &str) -> String {
    let request = server.request(Method::GET, path).header(ACCEPT, "text/html");
    server.exchange(request).await.with_status(200).text
}

#[tokio::test]
async fn links_images_and_code_survive_rendering() {
    let server = Server::start(&[]);
    let manual = manual();
    let mut pages = BTreeMap::new();
    for name in manual.keys() {
        pages.insert(name.as_str(), html(&server, &format!("/docs/{name}")).await);
    }
    for (name, page) in &pages {
        let article = between(page, "<div class=\"manual\">", "<nav class=\"pager\"")[0];
        let links = between(article, "<a href=\"", "\"");
        for link in links.into_iter().filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, "main"));
            let target = pages.get(if file.is_empty() { *name } else { file });
            let id = format!(" id=\"{anchor}\"");
            assert!(target.is_some_and(|it| it.contains(&id)), "{name} links to {link}");
        }
        let images = between(article, "<img src=\"..", "\"");
        assert_eq!(images.len(), manual[*name].matches("](images/").count(), "{name}");
        for image in images {
            let reply = server.request(Method::GET, image).send().await.unwrap();
            let media_type = reply.headers()["content-type"].to_str().unwrap();
            assert!(media_type.starts_with("image/"), "{name}: {image} is {media_type}");
        }
        // Highlighting changes no character. Only the indentation of list items differs.
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        let source = words(&manual[*name]);
        for code in between(article, "<code>", "</code>") {
            let code = words(&plain(code));
            assert!(source.replace("\\|", "|").contains(&code) || source.contains(&code), "{code}");
        }
    }
    for (name, class, token) in [
        ("charging.md", "keyword", "UPDATE"),
        ("charging.md", "comment", "-- Reserve"),
        ("http.md", "function", "curl"),
        ("http.md", "name", "&quot;outcome&quot;"),
        ("http.md", "string", "&quot;sold&quot;"),
        ("load-tests.md", "name", "-e"),
    ] {
        let span = format!("<span class=\"hl-{class}\">{token}</span>");
        assert!(pages[name].contains(&span), "{name} lacks {span}");
    }
}

#[tokio::test]
async fn the_contents_page_shows_the_index() {
    let server = Server::start(&[]);
    let page = html(&server, "/docs/").await;
    let cards = plain(between(&page, "<article>", "</article>")[0]);
    let index = read("docs/README.md").replace("../load-tests/README.md", "load-tests.md")
        + read("checkers/docs/README.md").as_str();
    for name in manual().keys() {
        let about = between(&index, &format!("]({name}) | "), " |\n")[0].replace('`', "");
        assert!(cards.contains(&about), "/docs/ lacks the description of {name}: {cards}");
    }
}

#[tokio::test]
async fn search_works_without_javascript() {
    let server = Server::start(&[]);
    let search = async |query: &str| html(&server, &format!("/docs/?q={query}")).await;
    for (query, best) in [
        ("Fencing+Tokens", "fencing.md#fencing-tokens"),
        ("ttlviolations", "alerts.md#ttlviolations"),
        ("semaphore", "concurrency-limits.md#semaphores-and-concurrency-limits"),
        ("load+test", "load-tests.md#load-tests"),
    ] {
        let page = search(query).await;
        assert_eq!(between(&page, "<li><a href=\"../docs/", "\"")[0], best);
        assert!(page.contains("<mark>"), "{query}");
    }
    assert!(search("xyzzy").await.contains("No results"));
    assert!(search("lease+xyzzy").await.contains("None has all your words"));
    assert!(!search("lease+expiry").await.contains("None has all your words"));
    assert!(search("+").await.contains("<h1>Documentation</h1>"));
    // A query stays text, and is not rewritten like a link.
    assert!(search("/purchase").await.contains("value=\"/purchase\""));
    assert!(search("%22%3E%3Cb%3E%ff").await.contains("value=\"&quot;&gt;&lt;b&gt;\u{fffd}\""));
}

/// Readers search for their problem, not for Locklab's terms.
#[tokio::test]
async fn search_finds_the_guide_to_a_problem() {
    let server = Server::start(&[]);
    for (query, guide) in [
        ("booking", "bookings.md"),
        ("cron", "run-once.md"),
        ("kubernetes+cronjob", "run-once.md"),
        ("semaphore", "concurrency-limits.md"),
        ("stripe", "symptoms.md"),
        ("sidekiq", "symptoms.md"),
        ("celery", "symptoms.md"),
        ("on_commit", "symptoms.md"),
        ("get_or_create", "symptoms.md"),
        ("IntegrityError", "symptoms.md"),
        ("upsert", "symptoms.md"),
        ("deadlock+detected", "symptoms.md"),
        ("40P01", "symptoms.md"),
        ("GitHub+Actions", "check-app-ci.md"),
        ("CI", "check-app-ci.md"),
        ("django", "transactions.md"),
        ("isolation+level", "transactions.md"),
        ("double+click", "bookings.md"),
        ("double-click", "bookings.md"),
        ("quick+start", "watching.md"),
        ("class+demo", "watching.md"),
        ("redisson", "libraries.md"),
    ] {
        let page = html(&server, &format!("/docs/?q={query}")).await;
        let found = between(&page, "<li><a href=\"../docs/", "#");
        assert_eq!(found.first(), Some(&guide), "{query}: {found:?}");
        assert!(page.contains("<mark>"), "{query}");
    }
}

/// A newcomer types whole questions, with other forms of the manual's words.
#[tokio::test]
#[ignore = "slow"]
async fn search_answers_questions() {
    let server = Server::start(&[]);
    let mut misses = Vec::new();
    for (question, answer) in [
        ("What is p99?", "glossary.md#p50"),
        ("redis down", "alerts.md#backenddown"),
        ("What happens when Redis goes down?", "alerts.md#backenddown"),
        ("postgres is down", "alerts.md#backenddown"),
        ("What is a TTL?", "glossary.md#ttl-time"),
        ("what is a distributed lock", "glossary.md#distributed-lock"),
        ("What is a fencing token?", "fencing.md"),
        ("What is a race condition?", "how-locks-fail.md#race-condition"),
        ("What is jitter?", "http.md#retry-policies"),
        ("Which lock should I use?", "choosing.md"),
        ("Which lock is fastest?", "benchmarks.md"),
        ("How do I choose a TTL?", "choosing.md#choosing-a-ttl"),
        ("optimistic vs pessimistic locking", "choosing.md"),
        ("cache stampede", "choosing.md#cache-stampede"),
        ("Why is my load test slow?", "bottlenecks.md"),
        ("what does busy mean", "http.md#busy"),
        ("why 429", "http.md#429"),
        ("getting started", "watching.md"),
        ("change the port", "running.md"),
        ("How do I run it in Docker?", "running.md#containers"),
        ("How do I connect to my own Redis?", "servers.md"),
        ("How do I reset the stock?", "http.md"),
        ("Is Redlock safe?", "how-locks-fail.md#failover-and-redlock"),
        ("How do I avoid deadlocks?", "how-locks-fail.md#deadlock"),
        ("my cron job runs twice", "run-once.md"),
        ("How do I see the Grafana dashboards?", "metrics.md#grafana-dashboards"),
    ] {
        let query = question.replace(' ', "+").replace('?', "%3F");
        let page = html(&server, &format!("/docs/?q={query}")).await;
        let found = between(&page, "<li><a href=\"../docs/", "\"");
        if !found.iter().take(2).any(|link| link.starts_with(answer)) {
            misses.push(format!("{question} {found:?}"));
        }
    }
    assert!(misses.is_empty(), "{misses:#?}");
}

#[tokio::test]
async fn a_long_query_is_cut() {
    let server = Server::start(&[]);
    for (length, is_cut) in [(200, false), (201, true), (5_000, true)] {
        let page = html(&server, &format!("/docs/?q={}", "é".repeat(length))).await;
        assert!(page.contains(&format!("value=\"{}\"", "é".repeat(200))), "{length}");
        assert_eq!(page.contains("was cut to 200 characters"), is_cut, "{length}");
    }
}

#[tokio::test]
async fn the_index_is_found_without_its_slash() {
    let server = Server::start(&[]);
    for (path, location) in [("/docs", "docs/"), ("/docs?q=a+b", "docs/?q=a+b")] {
        let reply = server.request(Method::GET, path).send().await.unwrap();
        assert_eq!(reply.status(), 308, "{path}");
        assert_eq!(reply.headers()["location"], location);
    }
}

#[tokio::test]
async fn the_former_quick_start_redirects() {
    let server = Server::start(&[]);
    let reply = server.request(Method::GET, "/docs/quick-start.md").send().await.unwrap();
    assert_eq!(reply.status(), 308);
    assert_eq!(reply.headers()["location"], "watching.md");
    let page = html(&server, "/docs/watching.md").await;
    for anchor in ["quick-start", "your-first-race", "grafana", "next-steps"] {
        assert!(page.contains(&format!(" id=\"{anchor}\"")), "{anchor}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn search_and_copy_work_by_keyboard() {
    let browser = Browser::start().await;
    let server = Server::start(&[]);
    let page = &browser.driver;
    browser.set_viewport(1280, false).await;
    browser.open(&format!("{}/docs/http.md", server.url)).await;
    page.action_chain().send_keys("/").perform().await.unwrap();
    // In one event, so that there are no results for a prefix, which would be replaced later.
    page.cdp().send_raw("Input.insertText", json!({"text": "fencing tokens"})).await.unwrap();
    let best = "return document.querySelector('.popup a')?.hash ?? null";
    until("results appear", async || browser.eval(best).await == "#fencing-tokens").await;
    page.action_chain().send_keys(Key::Down).send_keys(Key::Enter).perform().await.unwrap();
    browser.wait_for("the result opens", "location.pathname === '/docs/fencing.md'").await;

    // Of a terminal session, only the command is copied.
    browser.open(&format!("{}/docs/failover.md", server.url)).await;
    let permissions = json!({"permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"]});
    page.cdp().send_raw("Browser.grantPermissions", permissions).await.unwrap();
    let button = page.find(By::Css(".code:has(.hl-input) button.copy")).await.unwrap();
    button.send_keys(Key::Enter).await.unwrap();
    let source = read("docs/failover.md");
    let command = between(&source, "```console\n$ ", "\n")[0];
    let clipboard = "return navigator.clipboard.readText()";
    until("the command is copied", async || browser.eval(clipboard).await == command).await;
    browser.assert_no_console_or_external_requests(&server.url).await;
}
