//! `locklab advise`: its recommendations, lock-free strategies first, and their measurements.

mod terminal;

use std::{
    fs::File,
    io::{Read, Write},
    process::{Command, Output, Stdio},
};

use nix::pty::openpty;
use serde_json::Value;

use crate::support::{
    binary::{command, found, list, measured_by, output, read, refused},
    sql_servers::Postgres,
};

/// A case without what is changed, what that costs, and what there is.
const LOAD: [&str; 6] = ["--work", "2ms", "--worst", "500ms", "--buyers", "4"];

fn patient(arguments: &[&str]) -> Command {
    let mut command = command(&[&["advise"], arguments].concat());
    // A busy machine is no fault.
    command.env("LOCKLAB_SQL_TIMEOUT", "10s");
    command
}

async fn advise(arguments: &[&str]) -> Output {
    output(patient(arguments)).await
}

/// The advice on a case, in which everything is as expected.
async fn report(load: &[&str], case: &[&str]) -> Value {
    found(patient(&[&["--json"], load, case].concat())).await
}

/// The first cells of the rows of a part's table.
fn names(part: &Value) -> Vec<&str> {
    let rows = list(part, "tables").first().map_or(&[][..], |table| list(table, "rows"));
    rows.iter().map(|row| row[0].as_str().unwrap()).collect()
}

fn titles(report: &Value) -> Vec<&str> {
    list(report, "parts").iter().map(|part| part["title"].as_str().unwrap()).collect()
}

/// A number at Redis: one step comes first, and every strategy that fits is really raced and really
/// paused.
#[tokio::test]
#[ignore = "slow"]
async fn counter_gets_lock_free_advice() {
    let case = ["--change", "counter", "--double-sale", "forbidden"];
    let there = ["--processes", "many", "--have", "redis"];
    let report = report(&LOAD, &[case, there].concat()).await;
    let parts = list(&report, "parts");
    assert_eq!(parts[0]["title"], "First: you need no lock");
    assert_eq!(names(&parts[1]), ["atomic", "optimistic", "queue", "fenced"]);
    assert!(names(&parts[2]).contains(&"safe"));
    let (side_by_side, shown) = parts[3..].split_last().unwrap();
    assert_eq!(shown.len(), 4);
    assert_eq!(list(&parts[0], "evidence")[0]["double_sale"], "forbidden");
    for part in shown {
        let [race, pause, ..] = list(part, "evidence") else { panic!("{part:#}") };
        assert!(race["sold"].as_i64().unwrap() > 0 && race["ok"] == true, "{race:#}");
        assert_eq!((&race["lost_updates"], &race["oversold"]), (&0.into(), &0.into()));
        assert_eq!(list(race, "units").len(), 4, "as many buyers as in the case");
        assert!(pause["audit"]["ok"] == true && pause["audit"]["sold"] == 1, "{pause:#}");
    }
    for row in list(&list(side_by_side, "tables")[0], "rows") {
        assert_eq!((&row[2], &row[5]), (&"0".into(), &"sold once".into()), "{row}");
    }
}

/// A row: what the database does by itself comes before any lock, and no lock without fencing or
/// layers fits.
#[tokio::test]
#[ignore = "slow"]
async fn row_gets_database_advice_first() {
    let postgres = Postgres::shared().await;
    let case = ["--change", "row", "--double-sale", "costly", "--processes", "one"];
    let there = ["--have", "postgres", "--postgres-url", &postgres.url];
    let report = report(&LOAD, &[&case[..], &there].concat()).await;
    let parts = list(&report, "parts");
    assert_eq!(parts[0]["title"], "First: you need no lock");
    let fits = ["postgres-atomic", "mutex", "postgres-row", "postgres-optimistic"];
    assert_eq!(names(&parts[1]), fits);
    let out = ["safe", "watchdog", "redlock", "postgres-advisory", "mysql-row"];
    assert!(out.iter().all(|name| names(&parts[2]).contains(name)));
}

/// What is outside cannot refuse a write: no lock can guarantee anything, and a write that lands
/// late is shown.
#[tokio::test]
async fn external_resource_gets_no_guarantee() {
    let case = ["--change", "outside", "--double-sale", "forbidden", "--processes", "many"];
    let report = report(&LOAD, &case).await;
    let parts = list(&report, "parts");
    assert_eq!(parts[0]["title"], "First: it may be that you need no lock");
    assert!(names(&parts[0]).iter().any(|line| line.starts_with("No lock can guarantee it")));
    assert_eq!(titles(&report)[1], "Nothing fits");
    let [.., control] = parts else { panic!("{report:#}") };
    assert!(
        list(control, "checks")[0]["claim"].as_str().unwrap().contains("stale write is accepted")
    );
    assert_eq!(list(control, "evidence")[0]["audit"]["oversold"], 1);
}

/// Work that may outlast a lease rules out leases that nobody renews. Longer work than can be
/// waited for is scaled, and that is said.
#[tokio::test]
#[ignore = "slow"]
async fn long_work_needs_a_renewed_lease() {
    let case = ["--change", "outside", "--double-sale", "annoying", "--processes", "many"];
    let load = ["--work", "2s", "--worst", "10s", "--buyers", "500", "--have", "redis"];
    let report = report(&load, &case).await;
    let parts = list(&report, "parts");
    assert_eq!(names(&parts[1]), ["watchdog"]);
    assert!(["safe", "fenced"].iter().all(|name| names(&parts[2]).contains(name)));
    let title = titles(&report)[3];
    assert!(title.contains("work of 20ms instead of 2s, 50 buyers instead of 500"), "{title}");
    assert_eq!(list(&parts[3], "evidence").len(), 1, "it does not promise to survive a pause");
}

/// One buyer alone would prove nothing of a lock, so there are two.
#[tokio::test]
async fn single_client_is_raced_against_a_second() {
    let case = ["--change", "outside", "--double-sale", "annoying", "--processes", "many"];
    let load = ["--work", "1ms", "--worst", "10s", "--buyers", "1", "--have", "redis"];
    let report = report(&load, &case).await;
    let title = titles(&report)[3];
    assert!(title.contains("scaled: 2 buyers instead of 1"), "{title}");
}

/// A server that is not there: what needs it fits, is not measured, and how to get it is said.
#[tokio::test]
#[ignore = "slow"]
async fn missing_server_is_not_measured() {
    let case = ["--change", "outside", "--double-sale", "annoying", "--processes", "many"];
    let closed = ["--redlock-urls", "redis://127.0.0.1:1,redis://127.0.0.1:2,redis://127.0.0.1:3"];
    let servers = ["--have", "redlock"];
    let output = advise(&[&["--json"], &LOAD[..], &case, &servers, &closed].concat()).await;
    let (code, report) = read(&output);
    assert_eq!(code, 2, "{report:#}");
    let [_, fitting, _, redlock, side_by_side] = list(&report, "parts") else {
        panic!("{report:#}")
    };
    assert_eq!(names(fitting), ["redlock"]);
    let check = &list(redlock, "checks")[0];
    assert_eq!(check["met"], "unknown");
    assert!(check["seen"].as_str().unwrap().contains("--redlock-urls"), "{check:#}");
    assert!(list(redlock, "evidence").is_empty());
    assert_eq!(side_by_side["title"], "Side by side (measured: 0 of 1 that fit)");
    assert_eq!(list(&list(side_by_side, "tables")[0], "rows")[0][3], "–");
}

#[tokio::test]
#[ignore = "slow"]
async fn text_fits_a_terminal() {
    let case = ["--change", "counter", "--double-sale", "annoying", "--processes", "one"];
    let output = advise(&[&LOAD[..], &case, &["--have", "redis"]].concat()).await;
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.starts_with("Choose `atomic`: ") && text.contains("First: you need no"), "{text}");
    assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
}

/// Without a terminal nobody is asked: every flag that is missing is named, with what is valid.
#[test]
fn missing_flags_are_listed_without_a_terminal() {
    let said = |arguments: &[&str]| refused(&[&["advise"], arguments].concat());
    let all = said(&[]);
    for flag in ["--work", "--worst", "--buyers", "--processes one|many", "counter|row|outside"] {
        assert!(all.contains(flag), "{flag}: {all}");
    }
    let some = said(&[&LOAD[..], &["--change", "row", "--processes", "one"]].concat());
    assert!(some.contains("--double-sale annoying|costly|forbidden"), "{some}");
    assert!(!some.contains("--work"), "{some}");
    let less = ["--work", "2s", "--worst", "1s", "--buyers", "1", "--change", "row"];
    let less = said(&[&less[..], &["--double-sale", "costly", "--processes", "one"]].concat());
    assert!(less.contains("--worst"), "{less}");
    assert!(said(&["--change", "mail"]).contains("outside"));
    assert!(said(&["--have", "oracle"]).contains("zookeeper"));
}

/// On a terminal, whatever is missing is asked for, and nothing else.
#[tokio::test]
#[ignore = "slow"]
async fn missing_flags_are_prompted_on_a_terminal() {
    let case = ["--change", "counter", "--processes", "one", "--have", "redis"];
    let load = ["--work", "1ms", "--buyers", "2", "--json"];
    let mut command = command(&[&["advise"], &case[..], &load].concat());
    let talk = move || {
        let terminal = openpty(None, None).unwrap();
        let (mut hears, says) = (File::from(terminal.master), terminal.slave);
        command.env("TERM", "xterm").stdout(Stdio::piped());
        command.stdin(says.try_clone().unwrap()).stderr(says);
        let child = command.spawn().unwrap();
        let mut seen = String::new();
        for (question, answer) in [
            ("longest", "500us\r"),
            ("more", "\u{15}100ms\r"),
            ("cost", "\r"),
            ("after the sale", "\r"),
            ("take over", "\r"),
        ] {
            let mut bytes = [0; 1_024];
            while !seen.contains(question) {
                let read = hears.read(&mut bytes).unwrap();
                seen.push_str(&String::from_utf8_lossy(&bytes[..read]));
            }
            seen.clear();
            hears.write_all(answer.as_bytes()).unwrap();
        }
        // Somebody has to read what is shown, or its writer waits.
        std::thread::spawn(move || std::io::copy(&mut hears, &mut std::io::sink()));
        child.wait_with_output().unwrap()
    };
    let output = tokio::task::spawn_blocking(move || measured_by(talk)).await.unwrap();
    let (code, report) = read(&output);
    assert_eq!(code, 0, "{report:#}");
    let fits = names(&list(&report, "parts")[1]);
    assert!(fits.starts_with(&["atomic"]) && fits.contains(&"safe"), "it only annoys: {fits:?}");
}
