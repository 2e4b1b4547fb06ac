//! Compares the steps of serial runs: with each other, and between the two operations.

use std::collections::BTreeSet;

use crate::app::{
    judge::{
        comparison::{
            pattern::{Pattern, Sample},
            record::Record,
        },
        generated::Generated,
        outcome::Run,
    },
    model::{
        ids::Role,
        statement::{parsed::Label, sql_facts::Kind},
        step::Step,
    },
    waits,
};

/// A larger number may be a Unix time.
const ID_MAX: u32 = 10_000_000;

/// Whether the same operations succeed, and change the same number of rows in the same columns.
pub(crate) fn are_alike(one: &Run, other: &Run) -> bool {
    let mut effects = [one, other].map(|it| it.outcome.effects().cloned().collect::<Vec<Record>>());
    let generated = Generated::learn(&[one, other]);
    effects.iter_mut().for_each(|records| generated.mask_names(records));
    let samples = [0, 1].map(|it| Sample { records: &effects[it], clock: one.outcome.clock });
    one.outcome.succeeded == other.outcome.succeeded && Pattern::learn(&samples).is_some()
}

/// The steps of the first run that a later run lacks.
pub(crate) fn skipped_steps<'a>(
    first: &'a Run,
    later: &Run,
) -> impl Iterator<Item = &'a Step> + Clone + use<'a> {
    let labels: BTreeSet<Label> = later.steps.iter().map(|it| it.statement.label()).collect();
    first
        .steps_of(Role::A)
        .chain(first.steps_of(Role::B))
        .filter(move |it| !labels.contains(&it.statement.label()))
}

/// A read of a table that operations write, which only the first run sent. Its cached result
/// outlives a restore of the seed.
pub(crate) fn cached_read<'a>(first: &'a Run, later: &Run) -> Option<(&'a Step, &'a String)> {
    let written: BTreeSet<&String> = first
        .steps
        .iter()
        .filter(|it| it.has_effect())
        .filter_map(|it| it.statement.target.as_ref())
        .collect();
    let mut reads = skipped_steps(first, later).filter(|it| it.statement.kind == Kind::Read);
    reads.find_map(|step| {
        Some((step, step.statement.tables.iter().find(|it| written.contains(it))?))
    })
}

/// Why the application must be restarted for each run.
pub(crate) fn restart_reason(first: &Run, later: &Run) -> String {
    let any = skipped_steps(first, later).find_map(|it| Some((it, it.statement.tables.first()?)));
    match cached_read(first, later).or(any) {
        Some((step, table)) => format!(
            "only its first run sent `{}`, so it probably caches {table} in memory. If that \
             cache expires, let it outlast the check. If the operations change what it holds, turn it off",
            step.statement.text
        ),
        None => "a later run of the same statements ended differently, so it keeps state in memory"
            .to_owned(),
    }
}

/// Whether two runs of one order show that no statement carries a clock reading: they are seconds
/// apart, and send the same text, except for ids from a sequence. A Redis key may expire, so it
/// always counts as a clock.
pub(crate) fn sends_no_time(first: &Run, repeat: &Run) -> bool {
    let is_next_id = |one: &str, other: &str| {
        one.parse::<u32>()
            .is_ok_and(|one| other.parse().is_ok_and(|other| (one..ID_MAX).contains(&other)))
    };
    let is_same = |(one, other): (&Step, &Step)| {
        let [own, again] = [one, other]
            .map(|step| step.statement.full_text.split([' ', ',', '(', ')', '\'', '=']));
        one.statement.kind != Kind::Redis
            && own.clone().count() == again.clone().count()
            && own.zip(again).all(|(one, other)| one == other || is_next_id(one, other))
    };
    let [start, end] = [first, repeat].map(|run| run.outcome.clock.start);
    let longest = first.outcome.clock.length.max(repeat.outcome.clock.length);
    let are_seconds_apart = (end - start).abs() >= longest + waits::NEXT_SECOND.as_secs_f64();
    are_seconds_apart
        && have_same_statements(first, repeat)
        && first.steps.iter().zip(&repeat.steps).all(is_same)
}

pub(crate) fn have_same_statements(one: &Run, other: &Run) -> bool {
    one.steps
        .iter()
        .map(|step| step.statement.label())
        .eq(other.steps.iter().map(|step| step.statement.label()))
}

/// Whether an operation sends the same writes in different orders, as a loop over a set does.
pub(crate) fn order_varies(runs: &[&Run]) -> bool {
    let values = |run: &Run, role: Role| -> BTreeSet<String> {
        run.steps_of(role).flat_map(|it| it.statement.clauses.filter_values.clone()).collect()
    };
    let is_permuted = |one: &Run, other: &Run, role: Role| {
        let shared = &values(one, role) & &values(other, role);
        let [mut one, mut other] = [one, other].map(|run| {
            let writes = run
                .steps_of(role)
                .map(|it| &it.statement)
                .filter(|it| !it.footprint.writes.is_empty());
            let stable = |values: &[String]| {
                values.iter().filter(|it| shared.contains(*it)).cloned().collect::<Vec<_>>()
            };
            writes.map(|it| (it.label(), stable(&it.clauses.filter_values))).collect::<Vec<_>>()
        });
        let differs = one != other;
        one.sort();
        other.sort();
        differs && one == other
    };

    runs.iter().any(|one| {
        runs.iter()
            .any(|other| Role::OPERATIONS.into_iter().any(|role| is_permuted(one, other, role)))
    })
}
