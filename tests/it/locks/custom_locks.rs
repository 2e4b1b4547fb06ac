//! A registered lock runs under its own name, and its base never shows. The programs are those of
//! `examples/`.

use reqwest::{Method, header::ACCEPT};
use serde_json::json;

use crate::support::{
    binary::{command_of, example, expect_report, list, measured, text},
    contract_checks::verdict,
    locklab_server::{Server, assert_sold, count},
    log_reader::log,
    polling::until,
};

const BUY: &str = "/purchase?product=p&lock=no-nx&ttl=60s";

#[track_caller]
fn assert_names_only(lock: &str, output: &str) {
    let names =
        |name| output.split(|it: char| !it.is_alphanumeric() && it != '-').any(|it| it == name);
    assert!(names(lock) && !names("safe"), "{output}");
}

/// A page without its navigation and styles, which list every strategy.
fn main_of(page: &str) -> &str {
    page.split_once("<main").unwrap().1.split_once("</main>").unwrap().0
}

async fn page(server: &Server, path: &str) -> String {
    let request = server.request(Method::GET, path).header(ACCEPT, "text/html");
    main_of(&server.exchange(request).await.text).to_owned()
}

async fn series_of_the_base(server: &Server) -> Vec<String> {
    let metrics = server.get("/metrics").await.text;
    let mut series =
        Vec::from_iter(metrics.lines().filter(|it| it.contains("\"safe\"")).map(str::to_owned));
    series.sort();
    series
}

#[tokio::test]
async fn a_server_attributes_nothing_to_the_base() {
    let server = Server::run(command_of(&example("broken_locks"), &["--log-slow=1ms"]));
    let idle = series_of_the_base(&server).await;
    page(&server, "/live").await;
    assert_names_only("no-nx", &server.post(BUY).await.with_status(404).text);
    server.reset_for("no-nx", "p", 1).await;
    let first = server.hold(BUY, "before-write").await;
    assert_eq!(series_of_the_base(&server).await, idle);

    // `safe` is listed only as one of the strategies that share the key.
    let mut held = server.get("/locks").await.json["locks"][0].take();
    let sharing = held["strategies"].take().to_string();
    assert_eq!(sharing, r#"["naive","safe","watchdog","fenced","no-nx"]"#);
    assert_names_only("no-nx", &held.to_string());
    let locks = page(&server, "/locks?product=p").await;
    assert_names_only("no-nx", &locks.replace("<code>safe</code>, ", ""));

    let second = server.post_with_key(BUY, "key").await.assert_outcome("sold");
    let first = first.resume().await.assert_outcome("sold");
    assert_eq!(verdict(&server, "p").await, (2, 1, 1, false));
    let replay = server.post_with_key(BUY, "key").await;
    let reused = server.post_with_key(&format!("{BUY}&quantity=2"), "key").await.with_status(422);
    let mistaken = server.post(&format!("{BUY}&mistake=get-then-set")).await;
    let crashed = server.post(&format!("{BUY}&fault=crash@read")).await.with_status(500);
    assert!(!crashed.text.contains("safe"), "{}", crashed.text);
    let order = server.get("/locks").await.json["locks"][0]["order_id"].take();
    server
        .post(&format!("/locks?product=p&order_id={}", order.as_str().unwrap()))
        .await
        .with_status(200);
    for reply in [first, second, replay, reused, mistaken, server.get("/history/p").await] {
        assert_names_only("no-nx", &reply.text);
    }
    assert!(!server.audit("p").await.to_string().contains("safe"));
    for path in ["/products", "/products/p", "/live", "/problems"] {
        until(path, async || page(&server, path).await.contains("no-nx")).await;
        assert_names_only("no-nx", &page(&server, path).await.replace("supposedly safe", ""));
    }
    assert_eq!(server.metric("locklab_units_oversold_total{lock=\"no-nx\"}").await, 1.0);
    assert_eq!(series_of_the_base(&server).await, idle);

    let race = server.post("/races?lock=no-nx").await.with_status(303);
    let race = format!("/{}", race.header("location"));
    until("the race has ended", async || server.get(&race).await.json["ended"] == true).await;
    assert_names_only("no-nx", &server.get(&format!("{race}/report.json")).await.text);
    assert_names_only("no-nx", &log(server).await);
}

#[tokio::test]
async fn an_own_backend_is_not_called_redis() {
    let server = Server::run(command_of(&example("broken_locks"), &[]));
    let reply = server.post("/purchase?lock=no-server").await.with_status(503);
    assert!(reply.text.contains("memcached is unavailable"), "{}", reply.text);
    assert_eq!(reply.header("retry-after"), "", "only a restart can help");
    let strategy = server.strategy("no-server").await;
    assert_eq!(strategy["lock_service"], "memcached");
    assert!(!strategy["mistakes"].to_string().contains("get-then-set"), "{strategy}");
    assert!(page(&server, "/strategies").await.contains("<code>memcached</code>"));
    assert!(page(&server, "/problems").await.contains("not monitor <code>memcached</code>"));
    assert_eq!(server.strategy("safe").await["lock_service"], "redis");
    assert!(server.strategy("mutex").await["lock_service"].is_null());
}

/// The buyers are child processes, so this also shows that they get the lock and not its base.
#[tokio::test]
async fn a_report_attributes_nothing_to_the_base() {
    let folder = tempfile::tempdir().unwrap();
    let run = async |arguments: &[&str]| {
        let mut command = command_of(&example("broken_locks"), arguments);
        command.current_dir(folder.path());
        measured(command).await
    };
    let file = |name| std::fs::read_to_string(folder.path().join(name)).unwrap();

    let output = run(&["pitfalls", "--lock=plain-del", "--html=report.html"]).await;
    let report = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{report}");
    assert_eq!(report.matches("OVERSOLD with").count(), 1, "{report}");
    assert_names_only("plain-del", &report);
    assert_names_only("plain-del", main_of(&file("report.html")));

    let output = run(&["oversell", "--lock=no-nx", "--json", "--output=run.json"]).await;
    assert_names_only("no-nx", &text(&output.stdout));
    assert_names_only("no-nx", &file("run.json"));
}

/// Runs a scenario of `broken_locks`. Returns its exit code, its text on one line, and its page.
async fn flawed(arguments: &[&str]) -> (i32, String, String) {
    let folder = tempfile::tempdir().unwrap();
    let mut command = command_of(&example("broken_locks"), arguments);
    command.arg("--html=report.html").current_dir(folder.path());
    let output = measured(command).await;
    let printed = text(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ");
    let page = std::fs::read_to_string(folder.path().join("report.html")).unwrap();
    (output.status.code().unwrap(), printed, page)
}

#[tokio::test]
async fn a_pass_says_what_was_not_tested() {
    for (lock, is_custom) in [("--lock=get-then-del", true), ("--lock=safe", false)] {
        let (code, printed, page) =
            flawed(&["pitfalls", "--part=late-release", "--quiet", lock]).await;
        assert_eq!(code, 0, "{printed}");
        for (output, limit) in [
            (&printed, "Not tested for `get-then-del`: a pause between"),
            (&printed, "if nothing interrupts that release"),
            (&page, "<code>locklab check</code> tests that"),
            (&page, "\"scope\":\"Not tested for"),
        ] {
            assert_eq!(output.contains(limit), is_custom, "{lock}: {limit}");
        }
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn an_acquire_of_two_commands_is_judged_by_its_outcome() {
    let run = async |lock| flawed(&["pitfalls", "--part=missing-ttl", lock]).await;
    let ((stuck, ..), (code, printed, _)) =
        tokio::join!(run("--lock=late-ttl"), run("--lock=repaired-ttl"));
    assert_eq!((stuck, code), (1, 0), "{printed}");
    assert!(printed.contains("the lock had no TTL"), "{printed}");
}

#[tokio::test]
async fn confirmed_sales_that_the_ledger_lacks_fail_the_report() {
    let (code, printed, page) = flawed(&["oversell", "--lock=no-ledger"]).await;
    assert!(code == 1 && printed.contains("lacks 50 confirmed purchases"), "{printed}");
    assert!(page.contains("adds each sale to the ledger"), "the audit blames the store");
    assert!(!page.contains("Nothing was oversold") && !printed.contains("Not tested"), "{printed}");

    let load = ["--retry=none", "--runs=1", "--duration=50ms"];
    let (code, printed, _) = flawed(&[&["compare", "--lock=no-ledger"], &load[..]].concat()).await;
    assert!(code == 1 && printed.contains("The ledger lacks"), "{printed}");
}

#[tokio::test]
#[ignore = "slow"]
async fn a_lock_can_do_only_what_it_implements() {
    let server = Server::run(command_of(&example("broken_locks"), &[])).discard_log();
    for strategy in list(&server.get("/strategies").await.json, "added") {
        let name = strategy["name"].as_str().unwrap();
        let is_offered = list(strategy, "mistakes").contains(&"get-then-set".into());
        assert_eq!(is_offered, !["opaque", "no-ledger", "no-server"].contains(&name), "{name}");
    }
    server.post("/purchase?lock=opaque&mistake=get-then-set").await.with_status(400);

    let unseen = server.get("/locks?product=p").await.json["unseen"].take();
    assert_eq!(unseen[0]["strategies"], json!(["opaque"]), "{unseen}");
    assert!(!page(&server, "/locks?product=p").await.contains("No locks are held"));

    let (code, printed, _) = flawed(&["pitfalls", "--part=missing-ttl", "--lock=opaque"]).await;
    assert!(code == 2 && printed.contains("Implement `Lock::holders`"), "{printed}");
}

#[tokio::test]
async fn a_page_does_not_explain_a_strategy_as_its_base() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("report.html");
    for (lock, is_atomic) in [("--lock=one-script", false), ("--lock=atomic", true)] {
        let flags = ["oversell", lock, "--concurrency=2", "--html", path.to_str().unwrap()];
        assert!(measured(command_of(&example("own_strategies"), &flags)).await.status.success());
        let page = std::fs::read_to_string(&path).unwrap();
        assert_eq!(main_of(&page).to_lowercase().contains("atomic"), is_atomic, "{lock}");
    }
}

#[tokio::test]
async fn the_example_sells_from_two_processes() {
    let server = Server::run(command_of(&example("own_lock"), &["--servers=2"])).discard_log();
    server.reset_for("unlink", "p", 10).await;
    server.race(20, "product=p&lock=unlink&retry=notify&ttl=60s&wait=60s&max_retries=1000").await;
    assert_sold(&server.audit("p").await, 10);
    let listed = server.get("/strategies").await.json;
    let added = Vec::from_iter(list(&listed, "added").iter().map(|it| &it["name"]));
    assert_eq!(added, ["unlink"]);
}

#[tokio::test]
async fn the_example_of_a_lock_and_a_lock_free_strategy_sells_correctly() {
    let server = Server::run(command_of(&example("own_strategies"), &[])).discard_log();
    for lock in ["lease-key", "one-script"] {
        let buy = format!("product={lock}&lock={lock}&ttl=60s");
        server.post(&format!("/purchase?{buy}")).await.with_status(404);
        server.reset_for(lock, lock, 10).await;
        for _ in 0..2 {
            server.post_with_key(&format!("/purchase?{buy}"), lock).await.assert_outcome("sold");
        }
        let replies = server
            .race(20, &format!("{buy}&retry=notify&base=50ms&wait=60s&max_retries=1000"))
            .await;
        assert_eq!(count(&replies, "sold"), 9, "{lock}");
        assert_sold(&server.audit(lock).await, 10);
    }
    server.reset("p", 1).await;
    let _holder = server.hold("/purchase?product=p&lock=lease-key&ttl=60s", "before-write").await;
    let locks = server.get("/locks?product=p").await.json;
    assert_eq!((&locks["locks"][0]["name"], list(&locks, "unseen")), (&"lease:p".into(), &[][..]));
}

#[tokio::test]
async fn the_example_of_a_lock_and_a_lock_free_strategy_passes_the_scenarios() {
    for flags in [["pitfalls", "--lock=lease-key"], ["crash", "--lock=one-script"]] {
        expect_report(command_of(&example("own_strategies"), &[flags[0], flags[1], "--json"]))
            .await;
    }
}
