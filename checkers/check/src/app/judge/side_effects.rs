//! Finds a side effect that a race has repeated: a notification, a message, an increment or a script.
//! Locklab does not know what such a step does, so only the user can tell whether twice is too often.
//!
//! ```text
//! A: SELECT paid -> false,                                          UPDATE paid, LPUSH mails
//! B:                       SELECT paid -> false, UPDATE paid, LPUSH mails
//! ```

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        judge::{
            ambiguity::Ambiguity,
            baseline::Baseline,
            comparison::{
                record::Source,
                record_diff::{DiffKind, RecordDiff},
            },
            data_keys,
            harm::Harm,
            outcome::{Outcome, Run},
            tolerances,
        },
        model::{
            ids::Role,
            redis_key,
            statement::parsed::MESSAGE_COMMANDS,
            step::{Step, StepIndex},
            verdict::Verdict,
        },
        project::ignored_data::Ignored,
    },
    engine::redis_command,
};

#[derive(Debug, Clone)]
pub(crate) struct SideEffect {
    /// The command and the pattern of its key, such as `PUBLISH orders:*`.
    pub name: String,
    pub step: StepIndex,
    values: Vec<String>,
    /// Whether it may be meant for a worker, whose jobs are then judged instead.
    may_enqueue: bool,
}

/// That of one step. The commands of a `MULTI` share their values, and so count as one effect.
pub(super) fn of(run: &Run, index: StepIndex, ignored: &Ignored) -> Option<SideEffect> {
    let step = &run.steps[index];
    let statement = &step.statement;
    if step.is_poll || step.reply.is_error() || step.is_aborted_transaction() {
        return None;
    }
    let effect = |name: String, may_enqueue| SideEffect {
        name,
        step: index,
        values: statement.clauses.values.clone(),
        may_enqueue,
    };
    if statement.facts.notifies || statement.may_notify && !step.is_void_write() {
        return (!run.is_rolled_back(step)).then(|| effect("NOTIFY".to_owned(), true));
    }

    let own = || run.steps.iter().enumerate().filter(|(_, it)| it.slot == step.slot);
    // A script on a key that its sender also reads or releases belongs to a cache or a lock.
    let is_only_use = || {
        own().all(|(other, it)| {
            other == index.0
                || it.reply.is_error()
                || it.statement.keys.is_disjoint(&statement.keys)
        })
    };
    // A counter of attempts also counts a refusal, and each retry.
    let may_count_attempts = || {
        let is_earlier_try = |(other, it): (usize, &Step)| {
            other < index.0 && it.statement.label() == statement.label()
        };
        !run.outcome.succeeded.contains(&step.role())
            || own().any(|(_, it)| it.is_refused_lock())
            || run.outcome.contended.contains(&step.role()) && own().any(is_earlier_try)
    };
    let commands = statement.commands.iter().filter(|(_, key)| !ignored.has_key(key));
    let effects = commands.filter_map(|(command, key)| {
        let named = |command: &str| format!("{command} {}", redis_key::pattern(key));
        match command.as_str() {
            "PUBLISH" | "SPUBLISH" => Some((named(command), false)),
            _ if step.slot.is_worker() => None,
            // A client first sends a script, and later only its hash.
            _ if redis_command::is_script(command) => {
                (step.has_effect() && is_only_use()).then(|| (named("EVAL"), true))
            }
            _ if redis_key::is_increment(command) => {
                (!may_count_attempts()).then(|| (named(command), false))
            }
            _ => MESSAGE_COMMANDS.contains(&command.as_str()).then(|| (named(command), true)),
        }
    });
    let effects = BTreeMap::from_iter(effects);
    let may_enqueue = effects.values().all(|it| *it);
    (!effects.is_empty())
        .then(|| effect(Vec::from_iter(effects.into_keys()).join(" + "), may_enqueue))
}

/// The effects that a schedule has more often than any serial run.
pub(super) fn repeated(run: &Run, baseline: &Baseline<'_>) -> Option<Harm> {
    let effects = run.outcome.side_effects.iter();
    let effects = effects.filter(|it| !(it.may_enqueue && baseline.operations.has_workers));
    let names = BTreeSet::from_iter(effects.map(|it| &it.name));
    let repeat = |name: &String| {
        let serial = baseline.references.all.iter().flat_map(|it| &it.samples);
        let serial = Vec::from_iter(serial.map(|outcome| counts(outcome, name)));
        let own = counts(&run.outcome, name);
        [false, true].into_iter().find_map(|is_identical| {
            let count = own[usize::from(is_identical)];
            let serial_count = serial.iter().map(|it| it[usize::from(is_identical)]).max()?;
            let difference = RecordDiff {
                source: Source::Call,
                name: name.clone(),
                row: Vec::new(),
                kind: DiffKind::Extra { count, serial_count },
                is_unkeyed_call: false,
            };
            (count > serial_count && serial_count > 0).then_some((difference, is_identical))
        })
    };
    let (differences, identical): (Vec<_>, Vec<_>) = names.into_iter().filter_map(repeat).unzip();
    let ambiguity = Ambiguity::RepeatedEffect { is_identical: *identical.first()? };
    if has_double_fill(run) || tolerances::shares_work(run, baseline) {
        return None;
    }
    let harm =
        Harm::new(Verdict::Duplicate, differences, baseline.references.nearest(&run.outcome));
    Some(Harm { ambiguity: Some(ambiguity), ..harm })
}

/// How many effects with this name a run has: in all, and at most with the same values.
fn counts(outcome: &Outcome, name: &str) -> [usize; 2] {
    let mut counts: BTreeMap<&[String], usize> = BTreeMap::new();
    for effect in outcome.side_effects.iter().filter(|it| it.name == name) {
        *counts.entry(&effect.values).or_default() += 1;
    }
    [counts.values().sum(), counts.into_values().max().unwrap_or_default()]
}

/// Whether both operations missed one cache and filled it, so that both did what a miss does.
fn has_double_fill(run: &Run) -> bool {
    let keys = BTreeSet::from_iter(run.steps_of(Role::A).flat_map(|it| &it.statement.keys));
    keys.into_iter()
        .any(|key| Role::OPERATIONS.into_iter().all(|role| data_keys::fills(run, role, key)))
}
