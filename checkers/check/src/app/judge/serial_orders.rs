//! Compares the two serial orders with each other, for what no schedule can show.

use crate::app::{
    judge::{
        comparison::{
            pattern::Sample,
            record::{Effect, Record, text},
            record_diff::{DiffKind, RecordDiff},
        },
        harm::Harm,
        references::{Reference, References},
    },
    model::{ids::Role, verdict::Verdict},
};

/// The seeded values that the two serial orders leave different, although all operations succeed.
pub(crate) fn order_dependence(references: &References) -> Option<Harm> {
    let first = |role: Role| {
        let starts =
            |it: &&Reference| it.plan.order.iter().find(|it| **it != Role::Worker) == Some(&role);
        references.all.iter().filter(|it| it.succeeded().len() == 2).find(starts)
    };
    let (one, other) =
        first(Role::A).zip(first(Role::B)).filter(|_| !references.depends_on_chance())?;

    let run = &other.samples[0];
    let updates: Vec<&Record> = one.samples[0]
        .effects()
        .chain(run.effects())
        .filter(|it| it.effect == Effect::Updated)
        .collect();
    let is_seeded = |difference: &RecordDiff| {
        let has_key = |it: &Record| {
            difference.row.iter().all(|(name, value)| text(&it.fields[name]) == *value)
        };
        matches!(difference.kind, DiffKind::Changed { .. })
            && updates.iter().any(|it| it.name == difference.name && has_key(it))
    };

    let sample: Sample<'_> = run.sample();
    let mut differences = one.pattern.data_differences(sample);
    differences.retain(is_seeded);
    let differs = !differences.is_empty() && !one.pattern.matches_data(sample);
    differs.then(|| Harm::new(Verdict::Order, differences, one))
}
