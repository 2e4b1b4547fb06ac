//! A purchase sends Redis exactly the commands that the architecture page lists, in that order.

use std::collections::HashMap;

use crate::support::{
    locklab_server::Server,
    metrics::value,
    polling::until,
    redis_monitor::{Monitor, words},
    redis_server::Redis,
};

const PAGE: &str = include_str!("../../../docs/architecture.md");
/// What the page calls the commands that follow each purchase.
const RECORD: &str = "history record, written in the background";
/// The exchanges with Redis for which purchases wait, as metrics name them.
const AWAITED: [&str; 6] = ["generation", "acquire", "read", "write", "release", "take"];

/// The lines of the page below this one, to the end of their paragraph or block.
fn below(title: &str) -> Vec<&'static str> {
    let (_, rest) = PAGE.split_once(&format!("\n{title}\n")).expect(title);
    rest.lines().take_while(|line| !line.is_empty() && *line != "```").collect()
}

/// A command as the page writes it. There, `<names>` stand for values, each always for the same
/// one, and `…` stands for all that follows.
fn as_listed<'a>(commands: &str, listed: &'a str, values: &mut HashMap<&'a str, String>) -> String {
    let mut listed = listed.split(' ');
    let mut rendered = Vec::new();
    for word in words(commands) {
        let expected = listed.next().unwrap_or_default();
        if expected == "…" {
            rendered.push(expected.to_owned());
            break;
        }
        let is_value = expected.starts_with('<')
            && *values.entry(expected).or_insert_with(|| word.clone()) == word;
        rendered.push(if is_value {
            expected.to_owned()
        } else if word.is_empty() {
            "\"\"".to_owned()
        } else {
            word
        });
    }
    rendered.join(" ")
}

/// How many messages to Redis purchases have waited for so far.
async fn awaited(server: &Server) -> f64 {
    let metrics = server.get("/metrics").await.text;
    let count = |step: &str| {
        let labels = format!("backend=\"redis\",op=\"{step}\",outcome=\"ok\"");
        value(&metrics, &format!("locklab_backend_request_duration_seconds_count{{{labels}}}"))
    };
    AWAITED.into_iter().map(count).sum()
}

/// Buys a ticket, and waits for its record. Gives all that Redis was told of tickets meanwhile.
async fn buy(server: &Server, redis: &Redis, monitor: &mut Monitor, lock: &str) -> Vec<String> {
    // The lease outlasts the test.
    let path = format!("/purchase?product=tickets&lock={lock}&ttl=600s");
    assert_eq!(server.post(&path).await.outcome(), "sold", "{lock}");
    let mut commands = Vec::<String>::new();
    until("the purchase is recorded", async || {
        commands.extend(monitor.commands(redis).await);
        commands.iter().any(|line| line.contains("\"history:tickets\""))
    })
    .await;
    // What a script does is part of one command.
    commands.retain(|line| line.contains(":tickets\"") && !line.contains(" lua] "));
    commands
}

#[tokio::test]
async fn redis_commands_match_the_architecture_page() {
    let (redis, server) = Redis::with_server(&["--command-timeout", "30s"]).await;
    server.reset("tickets", 100).await;
    let mut monitor = Monitor::start(&redis).await;
    for lock in ["safe", "none", "atomic"] {
        // Redis learns the scripts from the first purchase.
        buy(&server, &redis, &mut monitor, lock).await;
        let before = awaited(&server).await;
        let commands = buy(&server, &redis, &mut monitor, lock).await;
        let messages = awaited(&server).await - before;

        let listed = [below(&format!("lock={lock}")), below(RECORD)].concat();
        let numbered = listed.iter().filter(|line| !line.starts_with(' ')).count();
        assert_eq!(messages, numbered as f64, "messages that a purchase under {lock} waits for");
        let is_number = |letter: char| letter == ' ' || letter.is_ascii_digit();
        let listed: Vec<&str> =
            listed.into_iter().map(|line| line.trim_start_matches(is_number)).collect();
        let mut values = HashMap::new();
        let commands = commands.iter().enumerate().map(|(at, line)| {
            as_listed(line, listed.get(at).copied().unwrap_or_default(), &mut values)
        });
        assert_eq!(commands.collect::<Vec<String>>(), listed, "{lock}");
    }
}
