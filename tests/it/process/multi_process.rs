//! Several server processes behind one port: purchases, aggregated endpoints and supervision.

use std::{collections::BTreeSet, io, thread};

use futures_util::future::{join, join_all};
use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use reqwest::{Method, StatusCode};
use serde_json::Value;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::Duration,
};

use crate::support::{
    binary::command,
    cpu_budget::{Share, reserve},
    draining::DrainProbe,
    held_purchase::hold_at,
    locklab_server::{Reply, Server, count},
    log_reader::log,
    metrics::total,
    polling::until,
    process_tree::descendants,
    prometheus_server::Prometheus,
};

const SERVERS: usize = 3;

fn fleet() -> Server {
    Server::start(&["--servers", "3"])
}

/// What the port tells of its servers.
async fn members(server: &Server) -> Vec<Value> {
    let reply = server.get("/servers").await;
    reply.json["servers"].as_array().unwrap().clone()
}

/// Waits until the supervisor says that its first server does this. It answers whatever they do.
async fn until_first(supervisor: &str, state: &str) {
    until(state, async || {
        let reply = reqwest::get(format!("http://{supervisor}/servers")).await.unwrap();
        reply.json::<Value>().await.unwrap()["servers"][0]["does"] == state
    })
    .await;
}

fn pid(member: &Value) -> Pid {
    Pid::from_raw(member["process_id"].as_i64().unwrap().try_into().unwrap())
}

fn is_gone(pid: Pid) -> bool {
    signal::kill(pid, None).is_err()
}

fn address(member: &Value) -> &str {
    member["address"].as_str().unwrap()
}

/// Sends a purchase to one server process.
async fn buy_at(member: &Value, query: &str) -> Reply {
    let url = format!("http://{}/purchase?{query}", address(member));
    Reply::read(reqwest::Client::new().post(url).send().await.unwrap()).await
}

/// Waits until all servers together hold this many purchases.
async fn until_held(server: &Server, purchases: usize) {
    let held = async || total(&server.get("/metrics").await.text, "locklab_faults_active{");
    until("the purchases are held", async || held().await == purchases as f64).await;
}

/// Resumes the held purchases of these servers. One that holds none may have exited.
fn end_pauses(members: &[Value]) {
    for member in members {
        signal::kill(pid(member), Signal::SIGUSR1).ok();
    }
}

#[tokio::test]
async fn clients_are_distributed_among_all_servers() {
    let server = fleet();
    let replies = server.race(60, "lock=atomic").await;
    let processes: BTreeSet<_> =
        replies.iter().map(|reply| reply.json["process_id"].to_string()).collect();
    assert_eq!(processes.len(), SERVERS);
}

/// The lesson of `mutex`: it holds within a process, and each server is one.
#[tokio::test]
async fn mutex_does_not_exclude_other_processes() {
    let server = fleet();
    let members = members(&server).await;
    for (lock, holders) in [("mutex", SERVERS), ("safe", 1)] {
        server.reset(lock, 1).await;
        let query = format!("product={lock}&lock={lock}&ttl=60s");
        let held_query = format!("{query}&{}", hold_at("work"));
        let (holding, others) = members.split_at(holders);
        let purchases = join_all(holding.iter().map(|member| buy_at(member, &held_query)));
        let resume = async {
            until_held(&server, holders).await;
            for member in others {
                buy_at(member, &query).await.assert_outcome("busy");
            }
            end_pauses(holding);
        };
        let (replies, ()) = join(purchases, resume).await;
        assert_eq!(count(&replies, "sold"), holders, "{lock}");
        let audit = server.audit(lock).await;
        assert_eq!(audit["ok"], holders == 1, "{audit}");
        assert_eq!(audit["oversold"], holders - 1, "{audit}");
    }
}

/// A server that is killed is named and started again, and meanwhile the others answer.
#[tokio::test]
async fn killed_server_is_restarted() {
    let mut server = Server::start_with_log(&["--servers", "3"]);
    let log = server.log.take().unwrap();
    let logged = thread::spawn(move || io::read_to_string(log).unwrap());
    let before = members(&server).await;
    let killed = pid(&before[1]);
    signal::kill(killed, Signal::SIGKILL).unwrap();
    until("it is gone", async || is_gone(killed)).await;
    let replies = server.race(30, "lock=atomic").await;
    assert_eq!(count(&replies, "sold"), 30, "the port goes on answering");
    until("it serves again", async || {
        let now = &members(&server).await[1];
        now["does"] == "serves" && pid(now) != killed
    })
    .await;
    let after = members(&server).await;
    assert_eq!((&after[1]["restarts"], &after[0]), (&1.into(), &before[0]), "{after:?}");
    assert_eq!(after[1]["address"], before[1]["address"]);
    assert!(server.terminate().await.success());
    let logged = logged.join().unwrap();
    let line = logged.lines().find(|line| line.contains("server process exited")).expect(&logged);
    let names = ["server=2", &format!("pid={killed}"), "SIGKILL"];
    assert!(names.iter().all(|name| line.contains(name)), "{line}");
}

/// A lease is ended by the server that knows of it, whichever is asked, and the page about all
/// servers tells of it.
#[tokio::test]
async fn lease_can_be_revoked_through_any_server() {
    let server = fleet();
    server.reset("p", 9).await;
    let end = async {
        let mut holder = Value::Null;
        until("the lock is held", async || {
            for member in members(&server).await {
                let locks = format!("http://{}/locks?product=p", address(&member));
                let locks: Value = reqwest::get(locks).await.unwrap().json().await.unwrap();
                let order = &locks["locks"][0]["order_id"];
                if order.is_string() {
                    holder = order.clone();
                }
            }
            holder.is_string()
        })
        .await;
        let end = format!("/locks?product=p&order_id={}", holder.as_str().unwrap());
        assert_eq!(server.post(&end).await.with_status(200).json["status"], "ended");
        server.post(&end).await.with_status(404);
        until("everybody is told", async || {
            server.get("/live").await.text.contains("Lease revoked")
        })
        .await;
    };
    let buy = server.request(Method::POST, "/purchase?product=p&ttl=90s&delay=60s");
    tokio::select! {
        reply = server.exchange(buy.timeout(Duration::from_secs(90))) => panic!("{}", reply.text),
        () = end => {}
    }
}

/// All servers log to the same place.
#[tokio::test]
#[ignore = "slow"]
async fn log_lines_identify_their_server() {
    for (format, end) in [("human", " server=2"), ("json", ",\"server\":2}")] {
        let server = Server::start_with_log(&["--servers", "2", "--log-format", format]);
        let second = members(&server).await[1]["address"].as_str().unwrap().to_owned();
        let failing = format!("http://{second}/purchase?lock=safe&fault=crash@work");
        reqwest::Client::new().post(failing).send().await.unwrap();
        let log = log(server).await;
        let line = log.lines().find(|line| line.contains("purchase failed")).expect(&log);
        assert!(line.ends_with(end), "{line}");
    }
}

/// Every client that has connected before a server stops gets a reply: also one that it had not
/// accepted yet, or whose request it had not read.
#[tokio::test]
async fn stopping_server_answers_its_backlog() {
    let server = Server::start(&["--servers", "2"]);
    let ending = pid(&members(&server).await[0]);
    signal::kill(ending, Signal::SIGSTOP).unwrap();
    let mut clients = Vec::new();
    for _ in 0..400 {
        let address = server.url.trim_start_matches("http://");
        let mut client = TcpStream::connect(address).await.unwrap();
        client.write_all(b"GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n").await.unwrap();
        clients.push(client);
    }
    signal::kill(ending, Signal::SIGTERM).unwrap();
    signal::kill(ending, Signal::SIGCONT).unwrap();
    for (number, mut client) in clients.into_iter().enumerate() {
        let mut reply = [0; 12];
        let read = client.read_exact(&mut reply).await;
        assert!(read.is_ok() && reply == *b"HTTP/1.1 200", "client {number}: {read:?}");
    }
}

/// One signal ends all servers, and each finishes what it has begun. A stopped one does so as
/// well.
#[tokio::test]
async fn one_signal_drains_all() {
    let server = Server::start(&["--servers", "3", "--drain-timeout", "60s"]);
    let all = server.get("/servers").await.json;
    let members = all["servers"].as_array().unwrap();
    server.reset("p", 100).await;
    let stop = async {
        until_held(&server, 12).await;
        let probes = join_all(members.iter().map(|it| DrainProbe::open(address(it)))).await;
        signal::kill(pid(&members[0]), Signal::SIGSTOP).unwrap();
        until_first(all["supervisor"].as_str().unwrap(), "stands_still").await;
        server.signal(Signal::SIGTERM);
        join_all(probes.into_iter().map(DrainProbe::closed)).await;
        end_pauses(members);
    };
    let query = format!("product=p&lock=none&{}", hold_at("work"));
    let (replies, ()) = join(server.race(12, &query), stop).await;
    assert_eq!(count(&replies, "sold"), 12);
    assert!(server.wait().await.success());
    assert!(members.iter().map(pid).all(is_gone));
}

/// `kill -9` of the supervisor leaves no server behind, not even a stopped one.
#[tokio::test]
async fn servers_end_with_their_supervisor() {
    let server = fleet();
    let all = server.get("/servers").await.json;
    let pids: Vec<Pid> = all["servers"].as_array().unwrap().iter().map(pid).collect();
    signal::kill(pids[0], Signal::SIGSTOP).unwrap();
    // The kernel continues only those that are stopped when their parent ends.
    until_first(all["supervisor"].as_str().unwrap(), "stands_still").await;
    server.signal(Signal::SIGKILL);
    server.wait().await;
    until("all are gone", async || pids.iter().all(|pid| is_gone(*pid))).await;
}

/// Prometheus finds every server with the project's own configuration.
#[tokio::test]
#[ignore = "slow"]
async fn prometheus_scrapes_every_server() {
    let _cpu = reserve(Share::Core).await;
    let server = fleet();
    let prometheus = Prometheus::start(server.url.trim_start_matches("http://")).await;
    let mut up = Vec::new();
    until("every server is up", async || {
        up = prometheus.now("up{job=\"locklab\"} == 1").await.unwrap();
        up.len() == SERVERS
    })
    .await;
    let instances: BTreeSet<_> =
        up.iter().map(|series| series.labels["instance"].to_string()).collect();
    let addresses = members(&server).await.iter().map(|it| it["address"].to_string()).collect();
    assert_eq!(instances, addresses);
    // The control: a server without others is the only target, under the name by which it was
    // asked.
    let single = Server::start(&[]);
    let host = single.url.trim_start_matches("http://");
    assert_eq!(single.get("/targets").await.json, serde_json::json!([{"targets": [host]}]));
}

/// The numbers in a table of the page `/live`, by the first cell of each row.
fn cells(page: &str, table: &str, head: &str) -> Vec<(String, String)> {
    let table = page.split(&format!("id=\"{table}\"")).nth(1).unwrap_or_default();
    let rows = table.split("</table>").next().unwrap().split("<tr>").skip(2);
    let text = |from: &str| from.split('>').nth(1).unwrap().split('<').next().unwrap().to_owned();
    let cell = |row: &str| row.split(&format!("data-head=\"{head}\"")).nth(1).map(text);
    let name = |row: &str| text(row.split("scope=\"row\"").nth(1).unwrap());
    rows.map(|row| (name(row), cell(row).unwrap())).collect()
}

/// Whichever server a browser is connected to, the page shows each of them, and their sum.
#[tokio::test]
async fn pages_aggregate_all_servers() {
    let server = fleet();
    let client = reqwest::Client::new();
    for (member, buyers) in members(&server).await.iter().zip(1..) {
        for _ in 0..buyers {
            let url = format!("http://{}/purchase?lock=atomic", address(member));
            let reply: Value = client.post(url).send().await.unwrap().json().await.unwrap();
            assert_eq!(reply["process_id"], member["process_id"], "its own address leads to it");
        }
    }
    let pair = |name: &str, count: &str| (name.to_owned(), count.to_owned());
    let pairs = [pair("1", "1"), pair("2", "2"), pair("3", "3")];
    until("each server and the sum are shown", async || {
        // Over a new connection, which leads to any of them.
        let page =
            reqwest::get(format!("{}/live", server.url)).await.unwrap().text().await.unwrap();
        let sum: Vec<_> = cells(&page, "live-strategies", "Requests");
        cells(&page, "live-servers", "Requests") == pairs && sum.len() == 1 && sum[0].1 == "6"
    })
    .await;
    let sold = "locklab_purchases_total{server=\"3\",lock=\"atomic\",outcome=\"sold\"} 3";
    // A server that takes too long to answer is left out once.
    until("each server has its own series", async || {
        server.get("/metrics").await.text.lines().any(|line| line == sold)
    })
    .await;

    let race = server.post("/races?lesson=no-lock&lock=atomic&buyers=2").await.with_status(303);
    let race = format!("{}/{}", server.url, race.header("location"));
    until("the race has ended, at any server", async || {
        let reply = reqwest::get(&race).await.unwrap();
        assert_eq!(reply.status(), StatusCode::OK);
        reply.json::<Value>().await.unwrap()["ended"] == true
    })
    .await;
}

/// While a server is stopped, its metrics are said to be missing, and those of the others are
/// there.
#[tokio::test]
#[ignore = "slow"]
async fn metrics_identify_their_server() {
    let server = fleet();
    let all = server.get("/servers").await.json;
    let url = format!("http://{}/metrics", all["supervisor"].as_str().unwrap());
    let [first, others @ ..] = &all["servers"].as_array().unwrap()[..] else { unreachable!() };
    signal::kill(pid(first), Signal::SIGSTOP).unwrap();
    until("the others are there", async || {
        let text = reqwest::get(&url).await.unwrap().text().await.unwrap();
        let has = |series: &str| text.contains(&format!("\n{series}\n"));
        let is_missing = !text.contains("\nlocklab_build_info{server=\"1\",");
        let is_reported = has("locklab_server_up{server=\"1\"} 0");
        is_missing && is_reported && has("locklab_server_up{server=\"2\"} 1")
    })
    .await;
    others.iter().for_each(|other| signal::kill(pid(other), Signal::SIGSTOP).unwrap());
    until("none is there", async || {
        reqwest::get(&url).await.unwrap().status() == StatusCode::SERVICE_UNAVAILABLE
    })
    .await;
}

/// Every server wants the admin token, and no command line shows it.
#[tokio::test]
async fn every_server_requires_the_admin_token() {
    let mut command = command(&["--servers", "3"]);
    command.env("LOCKLAB_ADMIN_TOKEN", "hunter2");
    let server = Server::run(command).discard_log();
    for member in members(&server).await {
        let reset = format!("http://{}/reset", address(&member));
        let reset = reqwest::Client::new().post(reset);
        let rejected = reset.try_clone().unwrap().send().await.unwrap();
        assert_eq!(rejected.status(), StatusCode::UNAUTHORIZED);
        assert_eq!(reset.bearer_auth("hunter2").send().await.unwrap().status(), StatusCode::OK);
    }
    for process in descendants(server.pid()) {
        let words = process.cmdline().unwrap_or_default().join(" ");
        assert!(!words.contains("hunter2") && !words.contains("redis://"), "{words}");
    }
}

/// A port that is in use is not shared, and what cannot start says so.
#[tokio::test]
async fn startup_failure_stops_the_supervisor() {
    let server = fleet();
    let taken = server.url.trim_start_matches("http://");
    let rejected = |arguments: &[&str]| {
        let output = command(arguments).output().unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        (output.status.code().unwrap(), stderr)
    };
    for servers in ["1", "2"] {
        let (code, stderr) = rejected(&["--servers", servers, "--listen", taken]);
        assert!(code == 1 && stderr.contains("cannot listen on"), "{stderr}");
    }
    assert_eq!(rejected(&["--servers", "0"]).0, 64);
    assert_eq!(server.request(Method::GET, "/livez").send().await.unwrap().status(), 200);
}
