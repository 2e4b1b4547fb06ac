//! Puts the harm of a finding into words.

use std::{collections::BTreeSet, mem};

use locklab_report::counted;

use crate::{
    app::{
        diagnosis::other_order::OtherOrder,
        judge::{
            ambiguity::Ambiguity,
            comparison::{
                key_records,
                record::{CALL_ORDER, Source},
                record_diff::{Cell, DiffKind, MISSING, RecordDiff},
            },
            harm::Harm,
            outcome::{Run, UnhandledError},
        },
        model::{
            ids::Role,
            lock_watch::AcquireFailure,
            plan::FaultKind,
            statement::sql_facts::{Kind, Verb},
            verdict::{Severity, Verdict},
        },
        project::operation_pair::OperationPair,
        report::{
            content::{DifferenceContent, Excerpt},
            lock_wording, masking,
        },
        results::finding::Finding,
    },
    engine::text::{abbreviate, list, shorten},
};

/// The most characters of a value that are displayed, and how many precede its first difference.
const VALUE_MAX: usize = 36;
const LEAD: usize = 10;
/// If two values of a row take more characters, only the first is named.
const CELLS_MAX: usize = 120;
const COLUMNS_MAX: usize = 3;
const OUTPUT_LINES_MAX: usize = 40;

pub(super) fn differences(finding: &Finding) -> Vec<DifferenceContent> {
    let contrast = match finding.harm.verdict {
        Verdict::Retry | Verdict::Repeat => "after one run",
        Verdict::LostEvent | Verdict::PartialLoss => "without the error",
        Verdict::Order => "with A first",
        _ => "in a serial run",
    };
    let mut contents: Vec<DifferenceContent> = Vec::new();
    let mut seen = BTreeSet::new();
    let mut order = nearest_order(finding);
    for difference in finding.diagnosis.differences.clone() {
        if let Some(text) = describe_repeat(&difference, &finding.harm) {
            contents.push(DifferenceContent { summary: text.clone(), text, difference });
            continue;
        }
        if seen.insert(describe(&difference, contrast, "")) {
            let text = describe(&difference, contrast, &mem::take(&mut order));
            contents.push(DifferenceContent {
                text,
                summary: describe_briefly(&difference),
                difference,
            });
        }
    }
    contents
}

/// `None` unless the harm is a repeated side effect.
fn describe_repeat(difference: &RecordDiff, harm: &Harm) -> Option<String> {
    let (Some(Ambiguity::RepeatedEffect { is_identical }), DiffKind::Extra { count, serial_count }) =
        (&harm.ambiguity, &difference.kind)
    else {
        return None;
    };
    let name = shorten(&difference.name, 60);
    let values = if *is_identical { " with the same values" } else { "" };
    Some(format!(
        "{name} was sent {count} times{values}, but at most {serial_count} in a serial run"
    ))
}

/// Empty if the title holds for both orders.
fn nearest_order(finding: &Finding) -> String {
    let first = finding.diagnosis.other_order.as_ref().map(|other| other.first.other().letter());
    first.map(|first| format!(" (if {first} runs first)")).unwrap_or_default()
}

/// `contrast` and `order` say which run has the other value.
fn describe(difference: &RecordDiff, contrast: &str, order: &str) -> String {
    let name = shorten(&difference.name, 60);
    let noun = noun(difference);
    let values = difference.row.iter().filter(|(_, it)| !it.is_empty()).take(COLUMNS_MAX);
    let row = values
        .map(|(column, it)| format!("{column}={}", abbreviate(it, 20)))
        .collect::<Vec<_>>()
        .join(", ");
    match &difference.kind {
        DiffKind::Extra { count, serial_count } | DiffKind::Missing { count, serial_count } => {
            format!("{}, but {serial_count} {contrast}{order}", amount(difference, *count))
        }
        DiffKind::Deleted => {
            format!("{name} lost its {noun} ({row}), but it stays {contrast}{order}")
        }
        DiffKind::Kept => {
            format!("{name} still has its {noun} ({row}), but it is gone {contrast}{order}")
        }
        DiffKind::Changed { cells }
            if difference.source == Source::Call
                && cells.iter().all(|cell| cell.column == CALL_ORDER) =>
        {
            format!("the calls of {name} overwrite each other, and the wrong one arrived last")
        }
        DiffKind::Changed { cells } => {
            let cell = |cell: &Cell| {
                let [value, serial] = excerpts(&cell.value, &cell.serial_value);
                // Masks can make them equal.
                let serial = if serial == value { "another value" } else { &serial };
                format!("{} is {value}, but {serial} {contrast}", place(difference, cell, &row))
            };
            let texts = Vec::from_iter(cells.iter().take(2).map(cell));
            let shown = if texts.concat().chars().count() > CELLS_MAX { 1 } else { texts.len() };
            let more = match cells.len() - shown {
                0 => String::new(),
                count => format!(
                    ". {}",
                    counted(count as u64, "more value differs", "more values differ")
                ),
            };
            texts[..shown].join(". ") + order + &more
        }
    }
}

/// `row` is the key of a table's row, or empty.
fn place(difference: &RecordDiff, Cell { column, path, .. }: &Cell, row: &str) -> String {
    let name = shorten(&difference.name, 60);
    match difference.source {
        Source::Table if row.is_empty() => format!("{name}.{column}{path}"),
        Source::Table => format!("{name}.{column}{path} ({row})"),
        Source::Reply if column == "body" && path.is_empty() => format!("{name}'s reply"),
        Source::Reply => {
            format!("{}{path} in {name}'s reply", if path.is_empty() { column } else { "" })
        }
        Source::Redis => {
            let key = shorten(difference.redis_key().unwrap_or_default(), 60);
            let field = difference
                .column(key_records::FIELD)
                .map(|it| abbreviate(it, 20))
                .unwrap_or_default();
            match field + path {
                part if part.is_empty() => format!("the Redis key {key}"),
                part => format!("{part} in the Redis key {key}"),
            }
        }
        Source::Call | Source::Email => format!("{column}{path} of {name}"),
    }
}

/// Without the row, and with one value at most.
fn describe_briefly(difference: &RecordDiff) -> String {
    let name = shorten(&difference.name, 60);
    match &difference.kind {
        DiffKind::Extra { count, serial_count } | DiffKind::Missing { count, serial_count } => {
            format!("{}, not {serial_count}", amount(difference, *count))
        }
        DiffKind::Deleted => format!("{name} lost a {}", noun(difference)),
        DiffKind::Kept => format!("{name} keeps a {} that should be gone", noun(difference)),
        DiffKind::Changed { cells } => {
            let Some(cell) = cells.iter().find(|cell| cell.column != CALL_ORDER) else {
                return format!("the wrong call of {name} arrived last");
            };
            let place = place(difference, cell, "");
            let [value, serial] = excerpts(&cell.value, &cell.serial_value);
            if cell.is_present_time || value == serial || value.len() + serial.len() > VALUE_MAX {
                format!("{place} differs")
            } else {
                format!("{place} is {value}, not {serial}")
            }
        }
    }
}

fn noun(difference: &RecordDiff) -> &'static str {
    if difference.source == Source::Redis { "value" } else { "row" }
}

fn amount(difference: &RecordDiff, count: usize) -> String {
    let name = shorten(&difference.name, 60);
    let counted = |one, many| counted(count as u64, one, many);
    match difference.source {
        Source::Call => format!("{name} was called {}", counted("time", "times")),
        Source::Email => format!("{} sent", counted("email was", "emails were")),
        Source::Redis => format!("Redis has {} in {name}", counted("new entry", "new entries")),
        _ => format!("{name} has {}", counted("new row", "new rows")),
    }
}

/// Both values around their first difference, as literals.
fn excerpts(one: &str, other: &str) -> [String; 2] {
    let shared = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let is_long = [one, other].iter().any(|it| it.chars().count() > VALUE_MAX);
    let lead = if is_long { shared.saturating_sub(LEAD) } else { 0 };
    let mut before = one.chars().take(shared).skip(lead);
    let skipped = lead + before.position(|it| lead == 0 || " /,".contains(it)).unwrap_or_default();
    [one, other].map(|value| {
        let rest: String = value.chars().skip(skipped).collect();
        let is_bare = value.parse::<f64>().is_ok()
            || value == "NULL"
            || value == MISSING
            || value.starts_with("now ")
            || value.starts_with("a value of");
        let text = format!("{}{}", if skipped > 0 { "…" } else { "" }, shorten(&rest, VALUE_MAX));
        if is_bare { text } else { format!("'{text}'") }
    })
}

/// The verdict, the first difference, and which operations succeeded.
pub(super) fn title(
    finding: &Finding,
    operations: &OperationPair<'_>,
    differences: &[DifferenceContent],
) -> String {
    let first = differences.first().map(|it| it.text.clone());
    // The title of a pair begins with both routes, and the headings have their letters.
    let has_routes = operations.project.recording.is_some() && !operations.has_one_operation();
    let name = |role: Role| {
        if has_routes { role.letter().to_owned() } else { operations.title(role.slot()) }
    };
    let (failure, text) = describe_harm(finding, operations, first, &name);
    let pair = operations.names().filter(|_| {
        operations.is_retry
            || !operations.has_one_operation()
            || !text.contains(" (A)") && !text.contains(" (B)")
    });
    let pair = pair.as_ref().map(pair_phrase).unwrap_or_default();
    match finding.severity {
        Severity::Failure | Severity::Accepted => format!("{failure}{pair}: {text}."),
        Severity::Warning => format!("Warning ({}){pair}: {text}.", label(finding)),
        Severity::Note => format!("Note ({}){pair}: {text}.", label(finding)),
    }
}

pub(super) fn pair_phrase([a, b]: &[String; 2]) -> String {
    if a == b { format!(" in {a}") } else { format!(" between {a} and {b}") }
}

/// Why the serial order that the title does not name is no match either.
pub(super) fn other_order(finding: &Finding) -> Option<String> {
    let OtherOrder { first, refused, difference } = finding.diagnosis.other_order.as_ref()?;
    let first = first.letter();
    Some(match refused {
        Some(role) => format!("If {first} runs first, {} is refused.", role.letter()),
        None => describe(difference.as_ref()?, &format!("if {first} runs first"), "") + ".",
    })
}

/// What follows the names of the operations in a list of findings.
pub(super) fn summary(finding: &Finding, operations: &OperationPair<'_>) -> String {
    let Finding { harm, run, diagnosis, .. } = finding;
    let name =
        |role: Role| if operations.has_one_operation() { "one" } else { role.letter() }.to_owned();
    let first = diagnosis.differences.first();
    let first = first.map(|it| describe_repeat(it, harm).unwrap_or_else(|| describe_briefly(it)));
    let is_bypass = run.outcome.succeeded.len() > harm.serial_successes.len();
    match (harm.verdict, first, run.outcome.errors.last_key_value()) {
        (Verdict::Race, Some(first), _) if is_bypass => format!("{first}; both succeeded"),
        (Verdict::Race | Verdict::DoubleDelete, None, _) if is_bypass => {
            format!("both succeeded, but the {}", data_claim(run, operations))
        }
        (Verdict::Deadlock, ..) => "a deadlock".to_owned(),
        (Verdict::Constraint, ..) => "one fails at a constraint".to_owned(),
        (Verdict::Error, _, Some((role, error))) => format!("{} ended with {error}", name(*role)),
        (_, first, _) => describe_harm(finding, operations, first, &name).1,
    }
}

/// The verdict `cache` also covers keys that nothing shows to be one.
fn is_unknown_key(finding: &Finding) -> bool {
    finding.harm.verdict == Verdict::Cache && !finding.diagnosis.is_in_cache
}

pub(super) fn label(finding: &Finding) -> String {
    if is_unknown_key(finding) { "Redis key".to_owned() } else { finding.harm.verdict.to_string() }
}

pub(super) fn relevance(finding @ Finding { harm, run, .. }: &Finding) -> Option<&'static str> {
    if is_unknown_key(finding) && finding.severity == Severity::Warning {
        return Some("If this key holds data, that is a race. --strict makes it fail the check.");
    }
    (harm.verdict == Verdict::Race && harm.differences.is_empty() && only_deletes(run)).then_some(
        "That is harmless for a double delete, but harmful if the success grants something, as with a one-time code.",
    )
}

fn only_deletes(run: &Run) -> bool {
    let mut writes = run.steps.iter().filter(|step| !step.is_poll && step.has_effect());
    writes.all(|step| step.statement.facts.verb == Verb::Delete)
}

/// What can be said of the data if both succeeded, and nothing differs. A unit that is sold twice
/// leaves the same stock as one sale.
fn data_claim(run: &Run, operations: &OperationPair<'_>) -> String {
    let project = operations.project;
    let writes_keys =
        run.steps.iter().any(|step| step.statement.kind == Kind::Redis && step.has_effect());
    let is_partial = project.db.is_sql() && writes_keys || !project.ignore.is_empty();
    let data = if is_partial { "compared data" } else { "data" };
    format!("{data} {}", if only_deletes(run) { "is right" } else { "shows only one success" })
}

/// The name of the verdict, and what happened. `first` is the gravest difference.
fn describe_harm(
    finding @ Finding { harm, run, .. }: &Finding,
    operations: &OperationPair<'_>,
    first: Option<String>,
    name: &dyn Fn(Role) -> String,
) -> (&'static str, String) {
    if let Some(lock) = &finding.lock {
        return lock_wording::fault(finding, lock, first, operations.project);
    }
    let failed = Role::OPERATIONS.into_iter().find(|it| !run.outcome.succeeded.contains(it));
    let name = |role: Option<Role>| role.map(name).unwrap_or_default();
    let refused = Role::OPERATIONS.into_iter().find(|it| !harm.serial_successes.contains(it));
    let data = data_claim(run, operations);
    let both = match operations.has_one_operation() {
        true => "both succeeded. Run one at a time, the second is refused".to_owned(),
        false => format!("both succeeded. Run one at a time, {} is refused", name(refused)),
    };
    let error = run
        .outcome
        .errors
        .get(&failed.unwrap_or(Role::A))
        .map(|error| format!(" with {error}"))
        .unwrap_or_default();
    match harm.verdict {
        Verdict::Race | Verdict::LeaseExpired => {
            let label =
                if harm.verdict == Verdict::Race { "Race" } else { "Race after a lock expired" };
            let text = match (first, refused) {
                (Some(first), Some(_)) if failed.is_none() => format!("{both}. {first}"),
                (Some(first), _) => first,
                (None, Some(_)) if failed.is_none() => {
                    format!("{both}{}. The {data}", nearest_order(finding))
                }
                (None, _) => "no serial order ends as this schedule does".to_owned(),
            };
            (label, text)
        }
        Verdict::Invariant if run.plan.pauses.is_empty() && run.fault.is_none() => {
            ("Invariant", "a query of --invariant returns rows even without concurrency".to_owned())
        }
        Verdict::Invariant => {
            ("Invariant", "a query of --invariant returns rows after this schedule".to_owned())
        }
        Verdict::Leftover => (
            "Leftover",
            format!(
                "{} failed{error}, and {}",
                name(failed),
                first.unwrap_or_else(|| "no serial order ends so".to_owned())
            ),
        ),
        Verdict::Deadlock => ("Deadlock", format!("the database aborted {}", name(failed))),
        Verdict::Error => {
            let (role, error) = run
                .outcome
                .errors
                .last_key_value()
                .map_or((None, String::new()), |(role, it)| (Some(*role), it.to_string()));
            let steps = role.into_iter().flat_map(|role| run.steps_of(role));
            // The class of an exception already says what happened.
            let is_named = matches!(
                run.outcome.errors.values().next_back(),
                Some(UnhandledError::Exception(_))
            );
            let conflict =
                steps.filter_map(|it| it.reply.conflict()).next_back().filter(|_| !is_named);
            let cause = conflict.map(|it| format!(" after {it}")).unwrap_or_default();
            ("Error", format!("{} ended with {error}{cause}, which no serial run does", name(role)))
        }
        Verdict::Retry | Verdict::Repeat => {
            let occasion = match run.fault.map(|it| it.kind) {
                Some(FaultKind::Crash) => "after a crash and a retry",
                Some(_) => "after a lost reply and a retry",
                None => "after two runs",
            };
            ("Retry", format!("{occasion}, {}", first.unwrap_or_default()))
        }
        Verdict::LostEvent | Verdict::PartialLoss => (
            "Lost event",
            format!(
                "after a database error, it reported success, but {}",
                first.unwrap_or_default()
            ),
        ),
        Verdict::Constraint => {
            let violation = |role| Some((role, run.fatal_violation(role)?.reply.constraint()));
            let (role, constraint) = Role::OPERATIONS.into_iter().find_map(violation).unzip();
            let constraint = constraint.flatten().unwrap_or("a constraint");
            (
                "Constraint",
                format!(
                    "{} failed after a violation of {constraint}, but succeeds in every serial order",
                    name(role)
                ),
            )
        }
        Verdict::DoubleDelete => (
            "Double delete",
            format!("{both}. The {data}. This is harmful if the deleted row is a one-time code"),
        ),
        Verdict::InsertOrder => (
            "Insert order",
            "two inserts list the same unique keys in opposite orders, and can deadlock under load"
                .to_owned(),
        ),
        Verdict::Order => ("Order", format!("with B first, {}", first.unwrap_or_default())),
        Verdict::LateRelease | Verdict::NoTtl | Verdict::LockLeak => ("Lock", String::new()),
        Verdict::FailOpen => {
            let occasion = match run.lock_watch.conditions.sql_denial.map(|it| it.failure) {
                Some(AcquireFailure::Error) => "gets an error when it asks",
                _ => "gives up waiting",
            };
            let result = lock_wording::damage(finding, first);
            (
                "Fail-open lock",
                format!(
                    "a client that {occasion} for an SQL lock goes on without the lock: {result}"
                ),
            )
        }
        Verdict::Duplicate => ("Duplicate", first.unwrap_or_default()),
        Verdict::Reply if matches!(harm.ambiguity, Some(Ambiguity::SplitWork { .. })) => {
            let reply = first.map(|it| format!(", and {it}")).unwrap_or_default();
            ("Reply", format!("each operation did only a part of the work{reply}"))
        }
        Verdict::Reply => ("Reply", first.unwrap_or_default()),
        Verdict::Cache if is_unknown_key(finding) => ("Redis key", first.unwrap_or_default()),
        Verdict::Cache | Verdict::Procedure => ("Cache", first.unwrap_or_default()),
    }
}

/// The title of a finding on its own.
pub(crate) fn headline(finding: &Finding, operations: &OperationPair<'_>) -> String {
    let finding = &masking::harm(finding, &operations.project.secrets);
    title(finding, operations, &differences(finding))
}

/// The rows that violate an invariant, and the output of each operation that failed.
pub(super) fn evidence(run: &Run, operations: &OperationPair<'_>) -> Vec<Excerpt> {
    let mut excerpts = Vec::new();
    if let Some(violation) = &run.outcome.violation {
        let row = |row: &Vec<Option<String>>| {
            list(row.iter().map(|it| shorten(it.as_deref().unwrap_or("NULL"), 40)).collect())
        };
        excerpts.push(Excerpt {
            title: violation.query.clone(),
            lines: violation.rows.iter().map(row).collect(),
        });
    }
    for (role, ending) in run.endings.iter().filter(|(role, _)| {
        !run.outcome.succeeded.contains(role) || run.outcome.errors.contains_key(role)
    }) {
        let exchange = run.exchanges_of(*role).rfind(|it| {
            it.status.is_none_or(|status| {
                status >= 400 || ending.has_succeeded && !run.outcome.succeeded.contains(role)
            })
        });
        let log = if run.outcome.errors.contains_key(role) { run.log(*role) } else { "" };
        let texts = if exchange.is_some() { [log, ""] } else { [&*ending.stdout, &ending.stderr] };
        let mut lines: Vec<String> = texts
            .into_iter()
            .flat_map(str::lines)
            .filter(|it| !it.trim().is_empty())
            .map(|it| shorten(it, 300))
            .collect();
        lines.drain(..lines.len().saturating_sub(OUTPUT_LINES_MAX));
        lines.extend(exchange.map(|it| it.describe()));
        if !lines.is_empty() {
            excerpts.push(Excerpt {
                title: format!("Output of {}", operations.title(role.slot())),
                lines,
            });
        }
    }
    excerpts
}

/// For example, "A succeeds, B is refused".
pub(super) fn successes(run: &Run) -> String {
    let operations = run.plan.order.iter().filter(|it| run.endings.contains_key(it));
    let text = |role: &Role| {
        format!(
            "{} {}",
            role.letter(),
            if run.outcome.succeeded.contains(role) {
                "succeeds"
            } else if run.outcome.errors.contains_key(role) {
                "fails"
            } else {
                "is refused"
            }
        )
    };
    operations.map(text).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_values_are_shown_where_they_differ() {
        let [one, other] =
            ["7", "8"].map(|it| format!("{}hits:{it}{}", "a".repeat(200), "z".repeat(200)));
        let [one, other] = excerpts(&one, &other);
        assert!(
            one.starts_with("'…aaaaahits:7zz")
                && other.contains("hits:8")
                && one.chars().count() < 42,
            "{one}"
        );
        assert_eq!(excerpts("4", "paid"), ["4", "'paid'"]);
    }
}
