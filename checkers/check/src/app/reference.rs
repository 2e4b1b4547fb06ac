//! Generates `checkers/docs/check-app-reference.md`, and fails if that page is out of date. A new
//! flag, key, variable, verdict, anomaly, gap or excuse cannot be left out of it.

use std::{collections::BTreeMap, env, fs, iter, net::SocketAddr};

use clap::{Args, Command, ValueEnum};
use serde::Serialize;
use strum::VariantArray;

use crate::app::{
    diagnosis::anomalies::Anomaly,
    judge::{
        gap::Gap,
        tolerances::{TOLERANCES, Tolerance},
    },
    model::{
        login::Login,
        statement::dialect::Dialect,
        verdict::Verdict,
        word_lists::{self, WordList},
    },
    project::{cli_flags::CheckAppArgs, toml_file::ProjectFile},
    testbed::environment::{Addresses, Environment},
};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/check-app-reference.md");
const TEMPLATE: &str = include_str!("reference.txt");
/// If this is set, the page is written instead of compared.
const WRITE: &str = "LOCKLAB_DOCS";

fn table(headings: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let line = |cells: Vec<String>| {
        format!(
            "| {} |",
            cells.iter().map(|cell| cell.replace('|', "\\|")).collect::<Vec<_>>().join(" | ")
        )
    };
    let head = [
        line(headings.iter().map(|heading| (*heading).to_owned()).collect()),
        format!("|{}", "---|".repeat(headings.len())),
    ];
    head.into_iter().chain(rows.map(line)).collect::<Vec<_>>().join("\n")
}

/// Its name in the JSON.
fn id(value: impl Serialize) -> String {
    format!("`{}`", serde_json::to_value(value).unwrap().as_str().unwrap())
}

fn flags() -> String {
    let command = CheckAppArgs::augment_args(Command::new("check-app"));
    let row = |flag: &clap::Arg| {
        let value = flag
            .get_value_names()
            .filter(|_| flag.get_action().takes_values())
            .map(|names| format!(" {}", names[0]));
        let default = flag
            .get_default_values()
            .first()
            .filter(|_| !flag.is_hide_default_value_set())
            .map(|value| format!(" The default is `{}`.", value.display()));
        let help = flag
            .get_long_help()
            .or(flag.get_help())?
            .to_string()
            .replace('*', "\\*")
            .replace('$', "\\$");
        Some(vec![
            format!("`--{}{}`", flag.get_long()?, value.unwrap_or_default()),
            format!("{help}.{}", default.unwrap_or_default()),
        ])
    };
    table(
        &["flag", "meaning"],
        command.get_arguments().filter(|flag| !flag.is_hide_set()).filter_map(row),
    )
}

/// The keys that the error for an unknown one lists.
fn keys(prefix: &str, describe: fn(&str) -> &'static str) -> String {
    let error = toml::from_str::<ProjectFile>(&format!("{prefix}unknown = 1")).err().unwrap();
    let names = error.message().split('`').skip(3).step_by(2);
    table(
        &["key", "meaning"],
        names.map(|name| vec![format!("`{name}`"), describe(name).to_owned()]),
    )
}

fn project_key(name: &str) -> &'static str {
    match name {
        "db" => "`\"postgres\"`, `\"mysql\"` or `\"redis\"`, as `--db`.",
        "setup" => "As `--setup`. An SQL database requires it.",
        "setup-inputs" => {
            "A list of glob patterns. Locklab reuses the seed until one of these files changes. Some modes [ignore it](#options-without-effect)."
        }
        "serve" => "As `--serve`.",
        "worker" => "As `--worker`.",
        "record" => {
            "The command of the client for `--record`. If the file has no operation, Locklab records without that flag."
        }
        "files" => "A list, as `--files`.",
        "overlay" => {
            "`true` has the effect of `--overlay`. `false` rules out an [overlay](check-app-files.md#the-overlay)."
        }
        "ignore" => "A list, as `--ignore`.",
        "invariants" => "A list, as `--invariant`.",
        "stub-replies" => "A list, as `--stub-reply`.",
        "allow" => "A list, as `--allow`.",
        "require" => "A list, as `--require`.",
        "strict" => "`true` has the effect of `--strict`. No flag turns it off.",
        "jobs" => "A number or `\"auto\"`, as `--jobs`.",
        "isolate" => {
            "`false` has the effect of `--no-isolate`, and `true` that of `--isolate`. `LOCKLAB_ISOLATE` overrides it."
        }
        "allow-ports" => "A list, as `--allow-port`.",
        "redis-port" => "As `--redis-port`.",
        "operations" => "One table for each operation, such as `[operations.pay]`.",
        _ => panic!("describe the key `{name}`"),
    }
}

fn operation_key(name: &str) -> &'static str {
    match name {
        "run" => {
            "A shell command that performs the operation, and exits with 0 only if it succeeded."
        }
        "request" => {
            "A method and a path, such as `\"POST /orders\"`, in place of `run`. Its path, headers and body may contain `$BUYER` and `$TOKEN`."
        }
        "headers" => "A table of the request's headers.",
        "json" => {
            "The request's body, as a table or as a string of JSON. It also sends `Accept: application/json`."
        }
        "form" => "The request's body, as a table of form fields.",
        "prepare" => "As `--prepare`.",
        "idempotent" => "`true` has the effect of `--idempotent`.",
        "success" => {
            "What the response of a success has: `{ status = 302, location = \"/orders/*\", body = \"Thank you\" }`. Each key is optional. `*` stands for one segment, and `body` is a text that the response contains."
        }
        _ => panic!("describe the key `{name}`"),
    }
}

/// Variables with the same value share a row.
fn variables() -> String {
    let at = |port| SocketAddr::from(([127, 0, 0, 1], port));
    let addresses = Addresses {
        database: at(5432),
        redis: at(6379),
        app: at(8000),
        stub: at(8001),
        smtp: at(2525),
    };
    let mut environment = Environment::with_variables(Dialect::Postgres, iter::empty());
    environment.login = Login {
        user: "user".to_owned(),
        database: "database".to_owned(),
        ..Login::embedded("password")
    };
    "redis-password".clone_into(&mut environment.redis_password);
    let mut names: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (name, value) in environment.variables(addresses, 1) {
        names.entry(value).or_default().push(format!("`{name}`"));
    }
    let mut rows: Vec<_> = names
        .into_iter()
        .map(|(value, names)| {
            vec![
                names.join(", "),
                if value.is_empty() { "empty".to_owned() } else { format!("`{value}`") },
            ]
        })
        .collect();
    rows.sort();
    table(&["variables", "example"], rows.into_iter())
}

fn verdict(verdict: Verdict) -> Vec<String> {
    let meaning = match verdict {
        Verdict::Race => "Both operations succeeded, and no serial run ends like this.",
        Verdict::Invariant => "A query of `--invariant` returned a row.",
        Verdict::LeaseExpired => {
            "The data matches no serial run, after a Redis lock expired. A [forced expiry](check-app-locks.md) counts only with `--require`."
        }
        Verdict::LateRelease => "A client deleted another one's Redis lock.",
        Verdict::NoTtl => "A Redis lock had no TTL after some step.",
        Verdict::LockLeak => "A refused client kept a Redis lock.",
        Verdict::FailOpen => "A client did not get a Redis or SQL lock, and did its work anyway.",
        Verdict::Leftover => "An operation failed, and the data matches no serial run.",
        Verdict::Deadlock => "A deadlock failed an operation, which did not retry.",
        Verdict::Retry => "Running an idempotent operation again changed the outcome.",
        Verdict::LostEvent => {
            "An idempotent operation reported success after a database error, and did none of its work."
        }
        Verdict::Error => {
            "An operation ended with a 500, a stack trace or a crash that no serial run has. In GraphQL and JSON-RPC, an internal error or a database error counts as a 500. So does a database error in any other refusal with a 2xx status."
        }
        Verdict::Procedure => "A stored procedure commits on its own, so it cannot be paused.",
        Verdict::Constraint => {
            "A violated constraint failed an operation that succeeds in every serial order, and the status was not 409."
        }
        Verdict::DoubleDelete => {
            "Both operations only deleted the same rows, and got an empty 2xx response without a new cookie. One at a time, the second is refused. That is harmful for a one-time code."
        }
        Verdict::InsertOrder => {
            "Two `INSERT … VALUES` list the same unique keys in opposite orders, so they can deadlock."
        }
        Verdict::Duplicate => {
            "A notification, a Redis message, an increment or a script was sent more often than in any serial run. The check is [inconclusive](what-a-pass-proves.md#possible-races) until you fix or accept that."
        }
        Verdict::Reply => "The data matches a serial run, but a response does not.",
        Verdict::Cache => {
            "In an application with both SQL and Redis, a Redis value matches no serial run, and the key does not hold primary data. The finding's title says \"Cache\" if the key is used as one, and otherwise \"Redis key\"."
        }
        Verdict::Repeat => "A retry repeats an email, or a call without an idempotency key.",
        Verdict::PartialLoss => {
            "An idempotent operation reported success after a database error, and did only part of its work."
        }
        Verdict::Order => {
            "The two serial orders leave different values. The text report shows this note only if a status goes backwards, as from `shipped` to `paid`, or with `--details`."
        }
    };
    let severity = if verdict == Verdict::Procedure {
        "inconclusive".to_owned()
    } else {
        verdict.severity(false, &[]).to_string()
    };
    vec![id(verdict), severity, meaning.to_owned()]
}

fn anomaly(anomaly: Anomaly) -> Vec<String> {
    vec![id(anomaly), anomaly.to_string(), meaning(&anomaly)]
}

/// The doc comment of a variant.
fn meaning(variant: &impl strum::EnumMessage) -> String {
    variant.get_documentation().unwrap().trim().replace('\n', " ")
}

fn gap(gap: Gap) -> Vec<String> {
    vec![id(gap), meaning(&gap)]
}

#[test]
fn the_reference_is_up_to_date() {
    let tolerance = |row: &Tolerance| {
        vec![row.excuse.map_or_else(|| "not counted".to_owned(), id), row.reason.to_owned()]
    };
    let word_list = |list: &WordList| vec![list.words.to_owned(), list.effect.to_owned()];
    let sections = [
        ("{flags}", flags()),
        ("{keys}", keys("", project_key)),
        ("{operation-keys}", keys("[operations.a]\n", operation_key)),
        ("{variables}", variables()),
        (
            "{verdicts}",
            table(
                &["verdict", "severity", "meaning"],
                Verdict::value_variants().iter().copied().map(verdict),
            ),
        ),
        (
            "{anomalies}",
            table(
                &["anomaly", "name in the text", "meaning"],
                Anomaly::VARIANTS.iter().copied().map(anomaly),
            ),
        ),
        ("{words}", table(&["words", "effect"], word_lists::ALL.iter().map(word_list))),
        ("{gaps}", table(&["gap", "meaning"], Gap::VARIANTS.iter().copied().map(gap))),
        ("{excuses}", table(&["excuse", "meaning"], TOLERANCES.iter().map(tolerance))),
    ];
    let page =
        sections.iter().fold(TEMPLATE.to_owned(), |page, (name, text)| page.replace(name, text));
    if env::var_os(WRITE).is_some() {
        fs::write(PAGE, &page).unwrap();
    }
    assert!(
        fs::read_to_string(PAGE).unwrap() == page,
        "checkers/docs/check-app-reference.md is out of date. To rewrite it, set {WRITE}"
    );
}
