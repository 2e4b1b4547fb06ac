//! Masks secrets for a report. A finding is rendered from a masked copy, so that no wording or
//! shortening can expose a value. Judging always uses the original.

use std::iter;

use crate::{
    app::{
        diagnosis::analysis::Diagnosis,
        judge::{
            comparison::{
                record::Source,
                record_diff::{Cell, DiffKind, RecordDiff},
            },
            outcome::Run,
        },
        model::{
            history::History,
            redis_key,
            statement::{reply::Reply, sql_tokenizer::map_quoted},
            step::Step,
        },
        project::{
            secrets::{Secrets, is_encoded},
            settings::Project,
        },
        report::content::{Content, PairContent},
        results::{finding::Finding, recording_summary::RecordingSummary},
    },
    engine::text::shorten,
};

/// How much of a response's start, and of a log's end, the copy keeps. A report shows less.
const BODY_MAX: usize = 4 << 10;
const LOG_MAX: usize = 32 << 10;
/// How many characters of a decoded value are shown, and how many precede its first difference.
const DECODED_MAX: usize = 36;
const DECODED_LEAD: usize = 10;

/// A copy with masked differences, statements, replies and output.
pub(super) fn finding(finding: &Finding, project: &Project) -> Finding {
    let secrets = &project.secrets;
    let mut finding = harm(finding, secrets);
    let Run { history: History { steps, exchanges, endings, logs, .. }, outcome } =
        &mut finding.run;
    steps.iter_mut().for_each(|step| mask_step(step, project));
    for exchange in exchanges {
        exchange.body.truncate(BODY_MAX);
        exchange.body = secrets.mask_output(&String::from_utf8_lossy(&exchange.body)).into();
        for text in iter::once(&mut exchange.request).chain(&mut exchange.location) {
            *text = secrets.mask_output(text);
        }
    }
    let streams = endings.values_mut().flat_map(|ending| [&mut ending.stdout, &mut ending.stderr]);
    for text in streams.chain(logs.values_mut()).chain(&mut finding.follow_up.window_end) {
        let start = text.floor_char_boundary(text.len().saturating_sub(LOG_MAX));
        *text = secrets.mask_output(&text[text[..start].rfind('\n').unwrap_or(0)..]);
    }
    let rows = outcome.violation.iter_mut().flat_map(|violation| &mut violation.rows);
    for value in rows.flatten().flatten() {
        *value = secrets.mask_value(value);
    }
    finding
}

/// A copy with masked differences, which suffices for a title.
pub(super) fn harm(finding: &Finding, secrets: &Secrets) -> Finding {
    let mut masked = finding.clone();
    let Diagnosis { differences, other_order, .. } = &mut masked.diagnosis;
    let other = other_order.iter_mut().flat_map(|order| &mut order.difference);
    for difference in masked.harm.differences.iter_mut().chain(differences).chain(other) {
        mask_difference(difference, &finding.run, secrets);
    }
    masked
}

fn mask_step(Step { statement, preamble, reply, .. }: &mut Step, project: &Project) {
    let secrets = &project.secrets;
    let mask_value = |value: &str| secrets.mask_value(value);
    let mut texts = Vec::from_iter(preamble);
    if !statement.map_displayed_values(project.db.dialect(), mask_value) {
        let mask = if statement.commands.is_empty() { Secrets::mask_output } else { mask_redis };
        for text in [&mut statement.text, &mut statement.compact_text, &mut statement.full_text] {
            *text = mask(secrets, text);
        }
    }
    texts.extend(&mut statement.comment);
    match reply {
        Reply::Rows { first, .. } => {
            first.iter_mut().for_each(|value| *value = map_quoted(value, mask_value));
        }
        Reply::Value(value) => *value = mask_value(value),
        Reply::Error { message, .. } => texts.push(message),
        Reply::Done | Reply::Written { .. } => {}
    }
    for text in texts {
        *text = secrets.mask_output(text);
    }
}

/// What follows the key of a command is a value, except for the fields of a hash.
fn mask_redis(secrets: &Secrets, text: &str) -> String {
    let mask_command = |command: &str| {
        let mut words: Vec<String> = command.split(' ').map(str::to_owned).collect();
        let name = usize::from(words[0].ends_with(':'));
        let stride =
            1 + usize::from(words.get(name).is_some_and(|name| name.starts_with(['H', 'h'])));
        for word in words.iter_mut().skip(name + 1 + stride).step_by(stride) {
            *word = secrets.mask_value(word);
        }
        words.join(" ")
    };
    secrets.mask_output(text).split("; ").map(mask_command).collect::<Vec<_>>().join("; ")
}

/// The comparison decodes values such as sessions. Of those, only the part that differs is shown.
fn mask_difference(difference: &mut RecordDiff, run: &Run, secrets: &Secrets) {
    let RecordDiff { source, name, row, kind, .. } = difference;
    for (column, value) in row {
        if *source == Source::Redis {
            *value = secrets.mask_output(value);
        }
        *value = secrets.mask_value(value);
        if value.len() > DECODED_MAX && is_stored_encoded(run, name, column) {
            *value = format!("<{} decoded bytes>", value.len());
        }
    }
    if let DiffKind::Changed { cells } = kind {
        for Cell { column, path, value, serial_value, .. } in cells {
            *path = secrets.mask_output(path);
            *value = secrets.mask_value(value);
            *serial_value = secrets.mask_value(serial_value);
            if value.len().max(serial_value.len()) > DECODED_MAX
                && is_stored_encoded(run, name, column)
            {
                [*value, *serial_value] = differing_parts(value, serial_value);
            }
        }
    }
    if matches!(source, Source::Redis | Source::Call) {
        *name = secrets.mask_output(name);
    }
}

/// `name` is that of a table, or a Redis key.
fn is_stored_encoded(run: &Run, name: &str, column: &str) -> bool {
    let writes = run.steps.iter().filter(|step| {
        step.written_keys()
            .any(|(_, key)| key == name.as_bytes() || redis_key::pattern(&key) == name)
    });
    let mut arguments = writes.flat_map(|step| &step.statement.clauses.values);
    let changes = run.state.changes.iter().filter(|change| change.table.name == name);
    let mut cells = changes.flat_map(|change| change.table.columns.iter().zip(&change.row));
    cells.any(|(own, value)| own.name == column && value.as_deref().is_some_and(is_encoded))
        || arguments.any(|argument| argument != name && is_encoded(argument))
}

fn differing_parts(one: &str, other: &str) -> [String; 2] {
    let shared = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let skipped = shared.saturating_sub(DECODED_LEAD);
    let lead = if skipped > 0 { "…" } else { "" };
    [one, other].map(|value| {
        lead.to_owned() + &shorten(&value.chars().skip(skipped).collect::<String>(), DECODED_MAX)
    })
}

/// Masks the texts outside of the findings, which may quote a command, a statement or a response.
pub(super) fn messages(content: &mut Content, secrets: &Secrets) {
    let Content { headline, reason, findings, recording, pairs, caveats, facts, .. } = content;
    let is_title = findings.first().is_some_and(|finding| finding.title == *headline);
    let mut texts: Vec<&mut String> =
        reason.iter_mut().chain((!is_title).then_some(headline)).collect();
    texts.extend(facts.iter_mut().map(|fact| &mut fact.text));
    texts.extend(caveats.gaps.iter_mut().map(|gap| &mut gap.text));
    for PairContent { reason, caveats, .. } in pairs {
        texts.extend(reason.iter_mut().chain(caveats.gaps.iter_mut().map(|gap| &mut gap.text)));
    }
    if let Some(RecordingSummary { left_out, failure, .. }) = recording {
        texts.extend(
            failure.iter_mut().chain(left_out.iter_mut().map(|left_out| &mut left_out.reason)),
        );
    }
    for text in texts {
        *text = secrets.mask_message(text);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redis_command_keeps_its_key_and_its_fields() {
        let secrets = Secrets::default();
        secrets.add_login("admin", "admin");
        let masked = mask_redis(&secrets, "redis: SET admin admin; HSET admin:1 admin admin");
        assert_eq!(masked, "redis: SET admin ***; HSET admin:1 admin ***");
    }
}
