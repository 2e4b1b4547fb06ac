//! Names the anomaly of a finding from its steps. If none fits, there is no advice.

use std::collections::BTreeSet;

use crate::app::{
    actors::Event,
    comparison::{difference::DifferenceKind, ignore::Ignored, record::Source},
    database::table,
    diagnosis::{
        deadlock,
        history::History,
        locks, stale_read,
        vocabulary::{Anomaly, Explanation},
    },
    judge::Harm,
    observation::is_void_write,
    replay::{A, B, WORKER},
    run::Run,
    traffic::{gate::Step, statement::Kind},
    verdict::Verdict,
};

/// Without an anomaly, the most steps of each actor that are shown.
const SHOWN_MAX: usize = 3;

pub(crate) struct Diagnosis {
    pub explanation: Option<Explanation>,
    /// The steps whose source lines matter, as indices into the run's steps.
    pub culprits: Vec<usize>,
    /// All steps of the conflict.
    pub steps: BTreeSet<usize>,
}

/// `serial` begins with the runs in which A and B go first.
pub(crate) fn diagnose(harm: &Harm, run: &Run, serial: &[Run], ignored: &Ignored) -> Diagnosis {
    let history = History::new(run);
    let is_ignored = |step: &Step| {
        let tables = &step.statement.tables;
        !tables.is_empty() && tables.iter().all(|it| ignored.has_word(it))
    };
    let named =
        harm.differences.iter().filter(|it| !matches!(it.source, Source::Reply | Source::Redis));
    let mut harmed: BTreeSet<String> = named.map(|it| table::word(&it.name)).collect();
    let failed = history.all().filter(|it| history[*it].reply.conflict().is_some());
    harmed.extend(failed.filter_map(|it| history[it].statement.target.clone()));
    let stale_read = || {
        let stale = stale_read::find(&history, &harmed, serial, &is_ignored)?;
        locks::explain(&history, stale).or_else(|| {
            Some(locks::note_different_keys(&history, stale, stale_read::explain(&history, stale)?))
        })
    };
    let has_extra_rows =
        harm.differences.iter().any(|it| matches!(it.kind, DifferenceKind::Extra { .. }));
    let explanation = match harm.verdict {
        Verdict::Retry | Verdict::Repeat => retry(&history, harm),
        _ if run.plan.pauses.is_empty() => None,
        Verdict::Deadlock => deadlock::explain(&history),
        Verdict::LeaseExpired => expired_lock(&history, stale_read()),
        Verdict::Cache => stale_cache(&history).or_else(stale_read),
        Verdict::Leftover => {
            job_before_commit(&history).or_else(|| partial_commit(&history, &harmed))
        }
        _ => job_before_commit(&history)
            .or_else(|| {
                deadlock::missing_retry(&history).filter(|_| harm.verdict == Verdict::Error)
            })
            .or_else(|| locks::ignored_refusal(&history))
            .or_else(|| locks::ignored_empty_lock(&history, serial))
            .or_else(|| ignored_row_count(&history, serial, &is_ignored))
            .or_else(|| read_back(&history, harm, serial))
            .or_else(stale_read)
            .or_else(|| locks::merged_replacements(&history).filter(|_| has_extra_rows)),
    };
    let (culprits, mut steps) = match &explanation {
        Some(it) => (it.culprits.clone(), it.culprits.iter().chain(&it.context).copied().collect()),
        None => unexplained(&history, &harmed, &is_ignored),
    };
    let is_notable =
        |it: &usize| history[*it].reply.conflict().is_some() || history[*it].tampering.is_some();
    steps.extend(history.all().filter(is_notable).take(SHOWN_MAX));
    let ends: Vec<usize> = steps.iter().filter_map(|it| history.end_of(*it)).collect();
    steps.extend(ends);
    Diagnosis { explanation, culprits, steps }
}

/// The steps around the pause, and those that use the tables that differ.
fn unexplained(
    history: &History<'_>,
    harmed: &BTreeSet<String>,
    is_ignored: &dyn Fn(&Step) -> bool,
) -> (Vec<usize>, BTreeSet<usize>) {
    let paused = history.paused();
    let opener = paused.and_then(|it| history.before(it).rfind(|it| !is_ignored(&history[*it])));
    let mut steps: BTreeSet<usize> = opener.into_iter().chain(paused).collect();
    let is_harmed = |it: &usize| {
        let statement = &history[*it].statement;
        let has_waited = history.run.events.contains(&Event::Waited(*it));
        let is_related = harmed.is_empty()
            || !statement.tables.is_disjoint(harmed)
            || statement.kind == Kind::Call;
        has_waited || statement.may_change() && is_related && !is_ignored(&history[*it])
    };
    let slots: BTreeSet<usize> = history.all().map(|it| history[it].slot).collect();
    steps.extend(
        slots.into_iter().flat_map(|slot| history.of(slot).filter(is_harmed).take(SHOWN_MAX)),
    );
    let failed = history.all().find(|it| history[*it].reply.conflict().is_some());
    let culprits = opener
        .into_iter()
        .chain(failed.or(paused))
        .filter(|it| history[*it].statement.kind != Kind::End);
    (culprits.collect(), steps)
}

fn job_before_commit(history: &History<'_>) -> Option<Explanation> {
    let is_job = |it: &usize| history[*it].slot >= WORKER && !history[*it].is_poll;
    history.all().filter(is_job).filter(|it| history[*it].statement.kind < Kind::Redis).find_map(|job| {
        let is_uncommitted = |it: &usize| {
            let step = &history[*it];
            step.slot < WORKER
                && step.has_effect()
                && step.statement.target.as_ref().is_some_and(|it| history[job].statement.tables.contains(it))
                && history.time(*it) < history.time(job)
                && history.visible_at(*it).is_some_and(|at| at > history.time(job))
        };
        let write = history.all().find(is_uncommitted)?;
        let is_enqueue = |it: &usize| history[*it].statement.kind == Kind::Redis && history[*it].statement.may_change();
        let enqueue = history.of(history[write].slot).filter(is_enqueue).rfind(|it| history.time(*it) < history.time(job))?;
        // The job must be this operation's: the first that a worker began after the enqueue.
        let is_own = history.before(job).filter(is_job).all(|it| history.time(it) > history.time(enqueue));
        let cause = format!("{} enqueued the job before its commit, so the worker could not see its write.", history.actor(write));
        let advice = "Enqueue the job after the commit, as with Django's `on_commit`, Rails' `after_commit` or Laravel's `afterCommit`.";
        is_own.then(|| Explanation::new(Anomaly::JobBeforeCommit, cause, advice).at(&[enqueue, job]).beside([write]))
    })
}

/// A guarded write that matched no row, after which the operation reported success.
fn ignored_row_count(
    history: &History<'_>,
    serial: &[Run],
    is_ignored: &dyn Fn(&Step) -> bool,
) -> Option<Explanation> {
    let is_void = |it: &usize| {
        let step = &history[*it];
        let is_same = |other: &Step| other.statement.label() == step.statement.label();
        let usually_writes = serial.get(step.slot).is_some_and(|run| {
            let mut same = run.steps_of(step.slot).filter(|it| is_same(it)).peekable();
            same.peek().is_some() && same.all(Step::has_effect)
        });
        // If it is also void when the operation runs second, the code expects that.
        let is_expected =
            serial.iter().flat_map(|run| &run.steps).any(|it| is_same(it) && is_void_write(it));
        is_void_write(step)
            && !is_ignored(step)
            && usually_writes
            && !is_expected
            && history.run.outcome.succeeded.contains(&step.slot)
            && !history.after(*it).any(|later| {
                history[later].statement.target == step.statement.target
                    && history[later].has_effect()
            })
    };
    let void = history.all().find(is_void)?;
    let next = history.after(void).find(|it| history.is_lasting_work(*it));
    Some(
        Explanation::new(
            Anomaly::UncheckedResult,
            format!("{}'s write changed no row, because the other one came first, but it went on and succeeded.", history.actor(void)),
            "Check the number of rows that the write changed, and stop or retry if it is 0.",
        )
        .at(&[void, next.unwrap_or(void)])
        .beside(history.twin(void)),
    )
}

/// An operation reads its own write back, and gets the other one's.
fn read_back(history: &History<'_>, harm: &Harm, serial: &[Run]) -> Option<Explanation> {
    let paused = history.paused()?;
    let is_read = |it: &usize| {
        history[*it].statement.kind == Kind::Read && history.time(*it) >= history.time(paused)
    };
    let read = history.of(history[paused].slot).find(is_read).filter(|it| *it == paused)?;
    let reader = &history[read].statement;
    let writes_it = |it: &usize| {
        history[*it].has_effect()
            && history[*it].statement.target.as_ref().is_some_and(|it| reader.tables.contains(it))
    };
    let write = history.before(read).rfind(writes_it)?;
    let rival = history.twin(write).filter(|it| {
        history.time(write) < history.time(*it) && history.time(*it) < history.time(read)
    })?;
    let twin = history.twin(read).filter(|it| history[*it].reply == history[read].reply)?;
    let is_total = reader.has("count (") || reader.has("sum (");
    let is_changed =
        harm.differences.iter().any(|it| matches!(it.kind, DifferenceKind::Changed { .. }));
    let usual: BTreeSet<String> = serial
        .first()?
        .steps
        .iter()
        .filter(|it| it.statement.label() == reader.label())
        .map(|it| it.reply.summary(|_| false))
        .collect();
    (!is_total && is_changed && usual.len() > 1).then(|| {
        Explanation::new(
            Anomaly::ReadBack,
            format!("{} read the result of its write with a second statement, and got {}'s.", history.actor(read), history.actor(rival)),
            "Take the value from the write itself: with `RETURNING`, or in MySQL with `LAST_INSERT_ID()`.",
        )
        .at(&[write, read])
        .beside([rival, twin])
    })
}

fn expired_lock(history: &History<'_>, race: Option<Explanation>) -> Option<Explanation> {
    let mut grants = history
        .all()
        .filter(|it| history[*it].statement.is_redis_claim() && history[*it].has_effect());
    let first = grants.next()?;
    let race = race.map(|it| [it.culprits, it.context].concat()).unwrap_or_default();
    Some(
        Explanation::new(
            Anomaly::ExpiredLock,
            format!("{}'s lock expired while it was paused, and the other one acquired it.", history.actor(first)),
            "A longer TTL only makes this rarer. Let the database decide: lock the row with `FOR UPDATE`, in one transaction with the write.",
        )
        .at(&[first])
        .beside(grants.next())
        .beside(race),
    )
}

/// An actor caches what it read or wrote, after another one has changed it.
fn stale_cache(history: &History<'_>) -> Option<Explanation> {
    let is_set =
        |it: &usize| history[*it].statement.kind == Kind::Redis && history[*it].has_effect();
    history.all().filter(is_set).rev().find_map(|set| {
        let source = history.before(set).rfind(|it| !history[*it].statement.tables.is_empty())?;
        let is_newer = |it: &usize| {
            history[*it].has_effect()
                && history[*it].statement.target.as_ref().is_some_and(|it| history[source].statement.tables.contains(it))
                && history.visible_at(*it).is_some_and(|at| at > history.time(source))
        };
        let change = history.of_others(set).find(is_newer)?;
        let shares_key = |it: &usize| history[*it].written_keys().any(|key| history[set].written_keys().any(|it| it == key));
        let invalidation = history.of(history[change].slot).rfind(shares_key).filter(|it| history.time(*it) < history.time(set))?;
        let is_early = history.visible_at(change).is_some_and(|at| at > history.time(invalidation));
        let (cause, advice) = match is_early {
            true => (
                format!("{} invalidated the key before its commit, and {} cached the old value again.", history.actor(change), history.actor(set)),
                "Put the row's version into the key. Invalidating after the commit only narrows the window, because a slow reader can still cache the old value.",
            ),
            false => (
                format!("{} cached its older value after {} had changed the row and the key.", history.actor(set), history.actor(change)),
                "Hold the row's lock from the SQL statement until the key is set, or put the row's version into the key. Otherwise, only the TTL bounds how long it is stale.",
            ),
        };
        Some(Explanation::new(Anomaly::StaleCache, cause, advice).at(&[source, set]).beside([change, invalidation]))
    })
}

/// An operation commits a write, and is refused by a later statement.
fn partial_commit(history: &History<'_>, harmed: &BTreeSet<String>) -> Option<Explanation> {
    let slot = [A, B].into_iter().find(|it| !history.run.outcome.succeeded.contains(it))?;
    let is_harmful = |it: &usize| {
        let statement = &history[*it].statement;
        history.is_lasting_work(*it)
            && (statement.kind == Kind::Call || !statement.tables.is_disjoint(harmed))
    };
    let write = history.of(slot).find(is_harmful)?;
    let committed = history.visible_at(write)?;
    let is_refusal = |it: &usize| is_void_write(&history[*it]) || history[*it].reply.is_error();
    let refusal =
        history.after(write).find(|it| history.time(*it) > committed && is_refusal(it))?;
    let is_unseen_request =
        history.run.exchanges.is_empty() && history[write].session != history[refusal].session;
    let advice = if history[write].statement.kind == Kind::Call {
        "Make the call only after the write that can be refused, or undo it when that fails."
    } else if is_unseen_request {
        "If these are two requests, and the first may stay as a cart does, move it to --prepare. Otherwise, do both writes in one transaction."
    } else if history[write].request != history[refusal].request {
        return None;
    } else {
        "Do both writes in one transaction, and roll it back when the operation fails."
    };
    let cause = format!(
        "{} failed after an earlier step of it had already taken effect.",
        history.actor(write)
    );
    Some(
        Explanation::new(Anomaly::PartialCommit, cause, advice)
            .at(&[write, refusal])
            .beside(history.twin(refusal)),
    )
}

fn retry(history: &History<'_>, harm: &Harm) -> Option<Explanation> {
    let first = harm.differences.first()?;
    let is_call = matches!(first.source, Source::Call | Source::Email);
    let is_harmed = |it: &usize| {
        let statement = &history[*it].statement;
        let is_target = statement.target.as_deref() == Some(&table::word(&first.name));
        history.is_lasting(*it) && if is_call { statement.kind == Kind::Call } else { is_target }
    };
    let [own, repeated] = [A, B].map(|slot| history.of(slot).find(is_harmed));
    let is_extra = matches!(first.kind, DifferenceKind::Extra { .. });
    let (anomaly, cause, advice) = match (history.run.fault, is_call) {
        (_, true) if is_extra && first.source == Source::Call => (
            Anomaly::UnrecognizedRepeat,
            "The retry made the call again, and the service could not tell that it was a repeat.",
            "Send an idempotency key that is the same in every attempt, such as the id of the order.",
        ),
        (_, true) => return None,
        (None, false) => (
            Anomaly::UnrecognizedRepeat,
            "The second run did the work again.",
            "Insert the id of the request or event under a unique constraint, in one transaction with the work, and stop if it exists.",
        ),
        (Some(_), false) => (
            Anomaly::PartialCommit,
            match own.and(repeated) {
                Some(_) => {
                    "The first run committed its work, but not the record of it, so the retry did it again."
                }
                None => {
                    "The first run committed only a part of its writes, and the retry did not complete them."
                }
            },
            "Commit the work and the record of it in one database transaction.",
        ),
    };
    let committed = history.of(A).filter(|it| history.is_lasting(*it));
    let culprits: Vec<usize> = own.or(committed.clone().next_back()).into_iter().collect();
    let retried =
        history.of(B).filter(|it| history[*it].statement.kind != Kind::End).take(SHOWN_MAX);
    let has_workers = history.all().any(|it| history[it].slot >= WORKER);
    (!has_workers).then(|| {
        Explanation::new(anomaly, cause, advice)
            .at(&culprits)
            .beside(committed.take(SHOWN_MAX))
            .beside(retried)
            .beside(repeated)
    })
}
