//! Whether the serial runs show that two requests do not notice each other, so that no schedule
//! needs to run. In doubt, they do notice.

use std::collections::{BTreeMap, BTreeSet};

use crate::app::{
    judge::{baseline::Baseline, outcome::Run},
    model::{
        behavior,
        ids::Role,
        overlap::{Access, Overlap, overlap},
        statement::{
            parsed::{Label, Statement},
            reply::Reply,
            sql_facts::Kind,
        },
        step::Step,
    },
};

pub(crate) fn is_shown(baseline: &Baseline<'_>) -> bool {
    let [forward, backward] = Role::OPERATIONS.map(|first| baseline.starting_with(first));
    let sees_the_same = |role: Role| view(forward, role) == view(backward, role);
    let is_undisturbed =
        |run: &Run| run.outcome.succeeded.len() == 2 && run.outcome.violation.is_none();

    [forward, backward].into_iter().all(is_undisturbed)
        && Role::OPERATIONS.into_iter().all(sees_the_same)
        && result(forward) == result(backward)
        && !has_hidden_conflict(forward)
}

/// The statements of an operation, each with what it returned.
fn view(run: &Run, role: Role) -> Vec<(Label, Vec<String>)> {
    let ids = run.new_ids();
    let step = |step: &Step| {
        let (count, text) = match &step.reply {
            Reply::Rows { count, first, .. } => (count.to_string(), first.join(" ")),
            reply => (String::new(), reply.summary(|_| false)),
        };
        let words = behavior::stable_words(&text, &ids).map(str::to_owned);
        (step.statement.label(), words.chain([count]).collect())
    };
    run.steps_of(role).map(step).collect()
}

/// The words of each row, call, key and reply.
fn result(run: &Run) -> Vec<String> {
    let ids = run.new_ids();
    let values = run.outcome.records.iter().map(|it| &it.fields).chain(run.outcome.keys.values());
    let mut texts = Vec::from_iter(
        values.map(|it| Vec::from_iter(behavior::stable_words(&it.to_string(), &ids)).join(" ")),
    );
    texts.sort();
    texts
}

/// What no serial order shows: a job, a deadlock, or a state that an operation commits and then undoes.
///
/// ```text
/// A: DELETE prices,                 INSERT prices
/// B:                SELECT prices -> no rows
/// ```
fn has_hidden_conflict(run: &Run) -> bool {
    let has_interim_state = |role: Role| {
        let mut commits = BTreeMap::new();
        let mut writes = run
            .steps_of(role)
            .filter(|step| step.has_effect() && step.statement.kind != Kind::Call);
        writes.any(|write| {
            let Statement { target, keys, .. } = &write.statement;
            let earlier = commits.insert((target, keys), write.transaction);
            let follows_commit = earlier.is_some_and(|it| it.is_none() || it != write.transaction);
            let may_see = |read: &Step| {
                read.is_read() && overlap(Access::Read(read), Access::Write(write)) != Overlap::None
            };
            follows_commit && run.steps_of(role.other()).any(may_see)
        })
    };

    let [own, rival] = Role::OPERATIONS.map(|role| {
        let locks = run.steps_of(role).map(|step| &step.statement).filter(|it| it.is_locking());
        BTreeSet::from_iter(locks.map(|lock| (&lock.tables, &lock.clauses.values)))
    });
    run.has_job()
        || own.intersection(&rival).count() > 1
        || Role::OPERATIONS.into_iter().any(has_interim_state)
}
