//! Which Redis keys hold data, as opposed to a cache or a counter of attempts.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            cache_fill::{self, KeyUse, LaterWork},
            comparison::{
                key_records,
                record::{self, Effect},
                record_diff::{Cell, DiffKind, RecordDiff},
            },
            outcome::Run,
        },
        model::{
            encoding,
            ids::{Role, Slot},
            plan::Experiment,
            redis_key,
            statement::{
                parsed::{Statement, is_redis_update},
                reply::Reply,
            },
            step::Step,
            tokens, word_lists,
        },
    },
    engine::redis_command::KeyId,
};

/// Whether a key holds data in an application that also uses SQL: it is computed from its own old
/// value, and is no copy of a row. A wrong value in such a key fails the check. A key with a TTL may
/// be a session or a count of attempts, so it counts only if `run` has lost an update of a number.
///
/// ```text
/// A: GET stock -> 5, SET stock 4
/// B:                              GET stock -> 4, SET stock 3
/// ```
pub(super) fn is_data(baseline: &Baseline<'_>, run: &Run, key: &KeyId, diff: &RecordDiff) -> bool {
    let has_lost_number = has_lost_number(run, &key.1, diff);
    Role::OPERATIONS.into_iter().any(|first| {
        let run = baseline.starting_with(first);
        // Only the actors that follow the first operation count: they find the key as it was left.
        let is_modified = [first.other(), Role::Worker]
            .into_iter()
            .any(|role| reads_then_writes(run, role, &key.1));
        (run.state.persistent_keys.contains(key) || has_lost_number)
            && is_modified
            && !is_copied_from_rows(run, key)
    })
}

/// Whether only numbers are wrong in a key, after an actor wrote it from a stale read. In a cache of
/// something that is computed from rows, the right value was written too, and then replaced.
///
/// ```text
/// A: GET stock -> 5,                              SET stock 4
/// B:                 GET stock -> 5, SET stock 4
/// ```
fn has_lost_number(run: &Run, key: &[u8], diff: &RecordDiff) -> bool {
    let DiffKind::Changed { cells } = &diff.kind else { return false };
    let [Cell { value, serial_value, .. }] = &cells[..] else { return false };
    let unsigned = [value, serial_value].map(|text| text.replace('-', ""));
    let [own, serial] = unsigned.each_ref().map(|text| tokens::numbers(text));
    let differing = Vec::from_iter(own.iter().zip(&serial).filter(|(own, serial)| own != serial));
    let has_only_wrong_numbers = own.len() == serial.len()
        && differing
            .iter()
            .all(|(own, serial)| tokens::is_number(own) && tokens::is_number(serial));

    let is_right = |argument: &String| {
        record::text(&record::parse(argument)) == *serial_value
            || differing.iter().any(|(_, serial)| argument == **serial)
    };
    let has_stored_result = |role: Role| {
        let is_source =
            |Step { statement, .. }: &Step| !statement.tables.is_empty() && !statement.is_insert();
        let mut steps = run.steps_of(role).skip_while(|step| !is_source(step));
        steps
            .any(|step| overwrites(step, key) && step.statement.clauses.values.iter().any(is_right))
    };
    has_only_wrong_numbers
        && has_stale_write(run, key)
        && !word_lists::SESSIONS.has_word_of(&encoding::text(key))
        && !Role::OPERATIONS.into_iter().any(has_stored_result)
}

/// Whether an actor has overwritten a key that another one had changed since its last read.
fn has_stale_write(run: &Run, key: &[u8]) -> bool {
    let mut is_stale: BTreeMap<Slot, bool> = BTreeMap::new();
    for (_, step) in run.performed().filter(|(_, step)| step.statement.keys.contains(key)) {
        if step.is_read() {
            is_stale.insert(step.slot, false);
        } else if overwrites(step, key) && is_stale.get(&step.slot) == Some(&true) {
            return true;
        } else if step.has_effect() && !step.statement.only_sets_ttl() {
            is_stale.iter_mut().for_each(|(slot, it)| *it |= *slot != step.slot);
        }
    }
    false
}

/// Whether a step has stored a value, as opposed to adding to the one that is there.
fn overwrites(step: &Step, key: &[u8]) -> bool {
    let is_store = |name: &str| is_redis_update(name) && !redis_key::is_increment(name);
    let statement = &step.statement;
    step.has_effect()
        && statement.keys.contains(key)
        && (statement.is_script() || statement.commands.iter().any(|(name, _)| is_store(name)))
}

/// Whether these runs show that a key is a cache: it is a copy of other data, and is never computed
/// from its own value.
pub(crate) fn is_cache(runs: &[&Run], key: &[u8]) -> bool {
    let roles = [Role::A, Role::B, Role::Worker];
    let is_copy = |run: &&Run| {
        roles.iter().any(|role| fills(run, *role, key))
            || run.outcome.keys.keys().any(|id| id.1 == key && is_copied_from_rows(run, id))
    };
    let is_modified = |run: &&Run| roles.iter().any(|role| reads_then_writes(run, *role, key));
    runs.iter().any(is_copy) && !runs.iter().any(is_modified)
}

/// Whether an operation has missed a key, read elsewhere, and stored the result.
///
/// ```text
/// fill:    GET price -> nil, SELECT price -> 30, SETEX price 30
/// no fill: GET seen -> nil,                      SETEX seen 1
/// ```
pub(crate) fn fills(run: &Run, role: Role, key: &[u8]) -> bool {
    let uses_key = |step: &Step| step.statement.keys.contains(key);
    let is_source = |step: &Step| !uses_key(step) && !step.has_effect();
    let mut steps = run.steps_of(role);
    // Each `any` continues where the previous one stopped, so the steps must come in this order.
    // `classify` alone accepts any miss of an HTTP `GET`. `Absent` selects its stricter rules.
    steps.any(uses_key)
        && steps.any(is_source)
        && steps.any(|step| uses_key(step) && step.statement.may_change())
        && cache_fill::classify(run, role, key, LaterWork::Absent) != KeyUse::Other
}

/// Whether an actor finds a value in the key, and then changes it. A write after a miss does not
/// count, because it may only fill a cache.
///
/// ```text
/// yes: GET stock -> 5,   SET stock 4
/// no:  GET stock -> nil, SET stock 5
/// ```
fn reads_then_writes(run: &Run, role: Role, key: &[u8]) -> bool {
    let mut uses = run.steps_of(role).filter(|step| step.statement.keys.contains(key));
    let is_hit = |step: &Step| {
        let Reply::Value(value) = &step.reply else { return step.is_read() };
        // From `EXISTS`, `LLEN` or `TTL`, such a number means that the key is missing.
        let returns_value = step.statement.commands.iter().any(|(name, _)| name.contains("GET"));
        let is_missing = !returns_value && value.parse::<i64>().is_ok_and(|number| number <= 0);
        step.is_read() && !is_missing && !["", "nil", "OK"].contains(&value.as_str())
    };
    uses.any(is_hit) && uses.any(|step| step.has_effect() && !step.statement.only_sets_ttl())
}

/// Whether the key ends with a value that the run has written to a seeded row, or has computed
/// from the rows that it wrote, as a count does.
fn is_copied_from_rows(run: &Run, key: &KeyId) -> bool {
    let text = run.outcome.keys.get(key).map(record::text).unwrap_or_default();
    let words = tokens::words(&text);
    let is_in_key = |value: &str| {
        let own = tokens::words(value.trim_matches('\''));
        !own.is_empty() && words.windows(own.len()).any(|window| window == own)
    };

    let updates = run.outcome.effects().filter(|row| row.effect == Effect::Updated);
    let mut updated =
        updates.flat_map(|row| row.fields().filter(|(name, _)| !row.key.contains(name)));
    // A count is in no written row. It shows as a value that only one of the operations has read.
    //   A: INSERT likes, SELECT count -> 1, SET likes 1
    //   B:                                              INSERT likes, SELECT count -> 2, SET likes 2
    let [one, other] = Role::OPERATIONS.map(|role| {
        BTreeSet::from_iter(run.steps_of(role).flat_map(|step| step.reply.first_row()))
    });
    // What only the earlier writer has read, such as its buyer's id, equals the value by chance.
    let last_write = run.performed().rfind(|(_, step)| overwrites(step, &key.1));
    let computed = match last_write.map(|(_, step)| step.role()) {
        Some(Role::A) => &one - &other,
        Some(Role::B) => &other - &one,
        _ => &one ^ &other,
    };
    updated.any(|(_, value)| is_in_key(&record::text(value)))
        || computed.iter().any(|value| is_in_key(value))
}

/// Why correct code may have this difference in a key, if it may. The difference is then a gap
/// instead of a harm, and the text follows the name of the key in the report.
pub(super) fn doubt(
    run: &Run,
    experiment: Experiment,
    baseline: &Baseline<'_>,
    diff: &RecordDiff,
) -> Option<&'static str> {
    let key = diff.redis_key().filter(|_| experiment == Experiment::Interleave)?.as_bytes();
    let is_read = is_key_read(run, key);
    let is_only_here = matches!(diff.kind, DiffKind::Extra { serial_count: 0, .. });

    // A counter that no step reads is likely a statistic, which retries may rightly change.
    if !is_read && counts_attempts(run, baseline, key) {
        // A key that is named after a random member, as from `SPOP`, gets here too: the serial run
        // drew another member, and never incremented this key. `diff.name` omits such members.
        let is_random = diff.name != redis_key::pattern(key);
        Some(if is_random && !run.outcome.random_members.is_empty() {
            "which is named after a random member"
        } else {
            "which was incremented for an attempt that failed"
        })
    } else if differs_in_ids(run, diff, key) {
        Some("whose ids from a counter are in another order")
    } else {
        (is_read && is_only_here && has_ttl(run, key)).then_some("which may be a cache")
    }
}

fn is_key_read(run: &Run, key: &[u8]) -> bool {
    run.steps.iter().any(|step| !step.statement.may_change() && step.statement.keys.contains(key))
}

/// Whether a run has changed this key, and the key expires.
pub(super) fn has_ttl(run: &Run, key: &[u8]) -> bool {
    run.state.key_changes.iter().flatten().any(|change| change.key.1 == key && change.has_ttl)
}

/// Whether an operation that met a conflict has incremented the key for an attempt that it gave up.
///
/// ```text
/// A: SET lock NX,                                  SET stock 4, DEL lock
/// B:              INCR attempts, SET lock NX -> nil
/// ```
fn counts_attempts(run: &Run, baseline: &Baseline<'_>, key: &[u8]) -> bool {
    let may_increment = |step: &&Step| {
        let Statement { commands, keys, .. } = &step.statement;
        let increments =
            commands.iter().any(|(name, own)| own == key && redis_key::is_increment(name));
        let is_script_on_key = step.statement.is_script() && keys.contains(key);
        step.has_effect() && (increments || is_script_on_key)
    };
    Role::OPERATIONS.into_iter().any(|role| {
        let [own, serial] = [run, baseline.starting_with(role)]
            .map(|run| run.steps_of(role).filter(may_increment).count());
        let has_given_up =
            run.outcome.contended.contains(&role) && !run.outcome.succeeded.contains(&role);
        own > if has_given_up { 0 } else { serial }
    })
}

/// Whether two new entries differ only in numbers that `INCR` has handed out. A restore sets such a
/// counter back, so its ids look like constants. The value of a key that is read is never an id.
///
/// ```text
/// A: INCR ids -> 1,                                  DECR stock, SET order:1
/// B:                INCR ids -> 2, DECR stock, SET order:2
/// ```
fn differs_in_ids(run: &Run, diff: &RecordDiff, key: &[u8]) -> bool {
    let DiffKind::Changed { cells } = &diff.kind else { return false };
    let uses_key = |step: &&Step| step.statement.keys.contains(key);
    let increments =
        |step: &&Step| step.statement.commands.iter().any(|(name, _)| name.contains("INCR"));
    let is_computed = is_key_read(run, key)
        || run
            .steps
            .iter()
            .filter(uses_key)
            .any(|step| increments(&step) || step.statement.is_script());

    // The ids are the replies to increments of other keys. A Redis reply has no columns to select.
    let id_steps = run.steps.iter().filter(|step| !uses_key(step) && increments(step));
    let ids = BTreeSet::from_iter(id_steps.map(|step| step.reply.summary(|_column| false)));
    let without_ids = |text: &str| {
        String::from_iter(tokens::numbers(text).into_iter().filter(|it| !ids.contains(*it)))
    };
    cells.iter().all(|cell| {
        // A computed value may equal an id by chance, so then only key and field names can be ids.
        let may_be_id =
            !is_computed || [key_records::KEY, key_records::FIELD].contains(&cell.column.as_str());
        may_be_id && without_ids(&cell.value) == without_ids(&cell.serial_value)
    })
}
