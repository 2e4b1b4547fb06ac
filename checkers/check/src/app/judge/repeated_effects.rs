//! Finds a side effect that a race has repeated: a notification, a message, an increment or a script.
//! Locklab does not know what such a step does, so only the user can tell whether twice is too often.
//!
//! ```text
//! A: SELECT paid -> false,                                          UPDATE paid, LPUSH mails
//! B:                       SELECT paid -> false, UPDATE paid, LPUSH mails
//! ```

use std::collections::{BTreeMap, BTreeSet};

use crate::app::{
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
    model::{ids::Role, verdict::Verdict},
};

/// The effects that a schedule has more often than any serial run.
pub(super) fn find(run: &Run, baseline: &Baseline<'_>) -> Option<Harm> {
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
