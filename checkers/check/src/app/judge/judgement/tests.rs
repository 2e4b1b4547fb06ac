//! The verdict on written-out outcomes.

use serde_json::json;

use super::*;
use crate::app::{
    judge::{
        baseline::Baseline,
        comparison::record::{Effect, Record, Source},
        harm::Harm,
        outcome::{Outcome, Run, UnhandledError},
        references::References,
        serial_orders,
        tolerances::{Excuse, Reruns},
    },
    model::{
        history::{History, Violation},
        ids::Role,
        plan::{Experiment, FaultKind, Plan},
        verdict::Verdict,
    },
    project::{
        cli_flags::CheckAppArgs, ignored_data::Ignored, operation::Operation,
        operation_pair::OperationPair, settings::Project,
    },
};

fn record(source: Source, name: &str, value: &str) -> Record {
    Record::new(source, name, [("value".to_owned(), json!(value))].into_iter().collect())
}

/// An outcome in which each of these operations succeeded, and added an order.
fn sales(roles: &[Role]) -> Outcome {
    let records = roles.iter().map(|role| record(Source::Table, "orders", role.letter())).collect();
    Outcome { succeeded: roles.iter().copied().collect(), records, ..Outcome::default() }
}

fn with(mut outcome: Outcome, records: &[Record]) -> Outcome {
    outcome.records.extend_from_slice(records);
    outcome
}

fn run_of(order: &[Role], mut outcome: Outcome) -> Run {
    let refused = order.iter().filter(|role| !outcome.succeeded.contains(role));
    outcome.refusals = refused.map(|role| (*role, (Some(409), None))).collect();
    let history = History::of_recording(Vec::new(), Vec::new(), Vec::new());
    Run { history: History { plan: Plan::serial(order), ..history }, outcome }
}

/// `serial` gives the outcome of each order.
fn baseline_of(serial: impl Fn(&[Role]) -> Outcome) -> Baseline<'static> {
    let command = <CheckAppArgs as clap::Args>::augment_args(clap::Command::new("check-app"));
    let matches = command.get_matches_from(["check-app", "--setup", "true", "--", "true"]);
    let args = clap::FromArgMatches::from_arg_matches(&matches).unwrap();
    let operations =
        OperationPair::named(Box::leak(Box::new(Project::load(&args).unwrap())), None, false);
    let orders = [&[Role::A, Role::B][..], &[Role::B, Role::A], &[Role::A], &[Role::B]];
    let runs = orders.map(|order| run_of(order, serial(order)));
    let mut references = References::default();
    for run in &runs {
        references.add(&run.plan, &run.outcome);
    }
    Baseline { references, ..Baseline::new(operations, &Ignored::default(), runs.to_vec(), false) }
}

fn harms_of(baseline: &Baseline<'_>, outcome: &Outcome, experiment: Experiment) -> Vec<Harm> {
    judge(&run_of(&Role::OPERATIONS, outcome.clone()), experiment, baseline, Reruns::default())
        .harms
}

fn last_unit() -> Baseline<'static> {
    baseline_of(|order| sales(&order[..1]))
}

fn verdicts(baseline: &Baseline<'_>, outcome: &Outcome) -> Vec<Verdict> {
    harms_of(baseline, outcome, Experiment::Interleave).iter().map(|it| it.verdict).collect()
}

#[test]
fn each_difference_has_its_verdict_and_the_worst_one_counts() {
    let error =
        |outcome| Outcome { errors: [(Role::B, UnhandledError::ServerError)].into(), ..outcome };
    let orphan = || with(sales(&[Role::A]), &[record(Source::Table, "orders", "B")]);
    let violation = Some(Violation { query: String::new(), rows: Vec::new() });
    for (outcome, expected) in [
        (sales(&[Role::A]), None),
        (sales(&[]), None),
        (sales(&[Role::A, Role::B]), Some(Verdict::Race)),
        (
            Outcome { has_expired_lease: true, ..sales(&[Role::A, Role::B]) },
            Some(Verdict::LeaseExpired),
        ),
        (Outcome { has_expired_lease: true, ..sales(&[Role::B]) }, None),
        (Outcome { violation, ..sales(&[Role::B]) }, Some(Verdict::Invariant)),
        (orphan(), Some(Verdict::Leftover)),
        (error(Outcome { has_deadlock: true, ..sales(&[Role::A]) }), Some(Verdict::Deadlock)),
        (error(sales(&[Role::A])), Some(Verdict::Error)),
    ] {
        assert_eq!(verdicts(&last_unit(), &outcome), Vec::from_iter(expected), "{outcome:?}");
    }
    assert_eq!(verdicts(&last_unit(), &error(orphan())), [Verdict::Leftover, Verdict::Error]);
}

#[test]
fn an_error_that_a_serial_run_has_is_a_refusal() {
    let raising = |class: &str, outcome| Outcome {
        errors: [(Role::B, UnhandledError::Exception(class.to_owned()))].into(),
        ..outcome
    };
    let baseline = baseline_of(|order| raising("SoldOut", sales(&order[..1])));
    assert_eq!(verdicts(&baseline, &raising("SoldOut", sales(&[Role::A]))), []);
    assert_eq!(
        verdicts(&baseline, &raising("IntegrityError", sales(&[Role::A]))),
        [Verdict::Error]
    );
}

#[test]
fn an_operation_may_abort_or_skip_its_turn() {
    let baseline = baseline_of(sales);
    assert_eq!(verdicts(&baseline, &sales(&[Role::B])), []);
    let silent = Outcome { succeeded: [Role::A, Role::B].into(), ..sales(&[Role::A]) };
    assert_eq!(verdicts(&baseline, &silent), [Verdict::Race]);
    assert_eq!(verdicts(&baseline, &Outcome { skipped: [Role::B].into(), ..silent }), []);
}

#[test]
fn a_second_outside_call_is_a_race() {
    let charges = |count| {
        let calls = vec![record(Source::Call, "POST /charges", "5"); count];
        with(Outcome { succeeded: [Role::A, Role::B].into(), ..Outcome::default() }, &calls)
    };
    let harms = harms_of(&baseline_of(|_| charges(1)), &charges(2), Experiment::Interleave);
    assert_eq!(harms[0].verdict, Verdict::Race);
    assert_eq!(Vec::from_iter(harms[0].subjects()), ["POST /charges"]);
}

#[test]
fn replies_must_come_from_one_serial_order_unless_they_report_a_conflict() {
    let replying = |replies: &[(Role, &str)]| {
        let roles: Vec<Role> = replies.iter().map(|(role, _)| *role).collect();
        let replies = replies.iter().map(|(role, it)| record(Source::Reply, role.letter(), it));
        with(sales(&roles), &replies.collect::<Vec<_>>())
    };
    let baseline = baseline_of(|order| {
        replying(&order.iter().copied().zip(["seat 1", "seat 2"]).collect::<Vec<_>>())
    });
    assert_eq!(verdicts(&baseline, &replying(&[(Role::A, "seat 2"), (Role::B, "seat 1")])), []);
    for (reply, is_contended, expected) in [
        ("seat 2", false, &[Verdict::Reply][..]),
        ("seat 2", true, &[Verdict::Reply]),
        ("seat 1, after a retry", false, &[Verdict::Reply]),
        ("seat 1, after a retry", true, &[]),
    ] {
        let contended = is_contended.then_some(Role::B).into_iter().collect();
        let outcome = Outcome { contended, ..replying(&[(Role::A, "seat 2"), (Role::B, reply)]) };
        assert_eq!(verdicts(&baseline, &outcome), expected, "{reply}");
    }
}

#[test]
fn the_conflict_of_one_operation_does_not_excuse_the_reply_of_the_other() {
    let replying = |texts: [&str; 2]| {
        with(
            sales(&Role::OPERATIONS),
            &[record(Source::Reply, "A", texts[0]), record(Source::Reply, "B", texts[1])],
        )
    };
    let outcome = Outcome { contended: [Role::B].into(), ..replying(["wrong", "retried"]) };
    assert_eq!(verdicts(&baseline_of(|_| replying(["ok", "ok"])), &outcome), [Verdict::Reply]);
}

#[test]
fn the_serial_error_of_one_operation_does_not_excuse_that_of_another() {
    let failing = |role: Role| Outcome {
        errors: [(role, UnhandledError::ServerError)].into(),
        ..sales(&[role.other()])
    };
    let mut baseline =
        baseline_of(
            |order| if order == Role::OPERATIONS { failing(Role::B) } else { sales(order) },
        );
    assert_eq!(verdicts(&baseline, &failing(Role::A)), []);
    let first = baseline.operations.get(Role::A);
    let other = Box::leak(Box::new(Operation { name: Some("other".to_owned()), ..first.clone() }));
    baseline.operations = OperationPair::new(baseline.operations.project, [first, other]);
    assert_eq!(verdicts(&baseline, &failing(Role::A)), [Verdict::Error]);
}

#[test]
fn a_success_after_a_failed_write_must_keep_the_invariants() {
    let violation = Some(Violation { query: String::new(), rows: Vec::new() });
    let outcome = Outcome { violation, ..sales(&[Role::A]) };
    assert_eq!(
        harms_of(&last_unit(), &outcome, Experiment::FailedWrite)[0].verdict,
        Verdict::Invariant
    );
}

#[test]
fn a_stale_key_is_a_warning_and_a_missing_one_is_not() {
    let cached = |price: Option<&str>, outcome| {
        let keys = price.map(|it| ((0, b"price".to_vec()), json!(it))).into_iter().collect();
        Outcome { keys, ..outcome }
    };
    let baseline =
        baseline_of(|order| cached((order == [Role::B, Role::A]).then_some("200"), sales(order)));
    for (price, expected) in [(None, &[][..]), (Some("200"), &[]), (Some("100"), &[Verdict::Cache])]
    {
        assert_eq!(verdicts(&baseline, &cached(price, sales(&[Role::A, Role::B]))), expected);
    }
}

#[test]
fn the_orders_are_compared_with_each_other_in_seeded_values_only() {
    let last_write = |effect| {
        baseline_of(move |order| {
            let state = Record {
                effect,
                ..record(Source::Table, "state", order[order.len() - 1].letter())
            };
            with(sales(order), &[state])
        })
    };
    let harm = serial_orders::order_dependence(&last_write(Effect::Updated).references).unwrap();
    assert_eq!(Vec::from_iter(harm.subjects()), ["state.value"]);
    assert!(serial_orders::order_dependence(&last_write(Effect::Inserted).references).is_none());
    assert!(serial_orders::order_dependence(&last_unit().references).is_none());
}

#[test]
fn only_an_unkeyed_call_after_a_fault_may_repeat() {
    for (has_idempotency_key, has_fault, expected) in [
        (false, true, Verdict::Repeat),
        (false, false, Verdict::Retry),
        (true, true, Verdict::Retry),
    ] {
        let call = Record { has_idempotency_key, ..record(Source::Call, "POST /charges", "5") };
        let calling = |count| with(sales(&[Role::A]), &vec![call.clone(); count]);
        let baseline = baseline_of(|_| calling(1));
        let retry = Experiment::Retry(has_fault.then_some(FaultKind::Crash));
        assert!(harms_of(&baseline, &calling(1), retry).is_empty());
        assert_eq!(harms_of(&baseline, &calling(2), retry)[0].verdict, expected);
    }
}

#[test]
fn another_outcome_of_one_order_is_chance() {
    let mut baseline = last_unit();
    assert!(
        !baseline.references.add(&Plan::serial(&[Role::A, Role::B]), &sales(&[Role::A]))
            && !baseline.references.depends_on_chance()
    );
    assert!(
        baseline.references.add(&Plan::serial(&[Role::A, Role::B]), &sales(&[Role::A, Role::B]))
            && baseline.references.depends_on_chance()
    );
    assert_eq!(verdicts(&baseline, &sales(&[Role::A, Role::B])), []);
}

#[test]
fn an_accidental_prefix_is_in_an_uncompared_cell_but_another_column_is_not() {
    let run = |data: &str, state: &str| {
        let fields =
            [("data", data), ("state", state)].map(|(name, it)| (name.to_owned(), json!(it)));
        with(
            sales(&[Role::A, Role::B]),
            &[Record::new(Source::Table, "sessions", fields.into_iter().collect())],
        )
    };
    let mut baseline = Baseline { references: References::default(), ..last_unit() };
    for data in ["eJx-ab", "eJx-cd"] {
        baseline.references.add(&Plan::serial(&[Role::A, Role::B]), &run(data, "paid"));
    }
    let is_uncompared = |outcome| {
        let reruns = Reruns { is_unrepeated: true, ..Reruns::default() };
        let judgement =
            judge(&run_of(&Role::OPERATIONS, outcome), Experiment::Interleave, &baseline, reruns);
        judgement.harms.is_empty() && judgement.excuses == [Excuse::RandomValue]
    };
    assert!(is_uncompared(run("eJy-ef", "paid")));
    assert!(!is_uncompared(run("eJy-ef", "open")));
}
