//! Sends each recorded request again, alone and to the other application, before any pair runs.

use std::{cmp::Reverse, collections::BTreeSet, mem};

use tokio::time::{self, Instant};

use crate::{
    app::{
        judge::success,
        model::{
            history::History,
            ids::Role,
            statement::{parsed::Label, reply::Reply},
        },
        project::{
            operation::Operation, operation_pair::OperationPair, recorded_request::RecordedRequest,
        },
        recording::selection::{Selection, WrittenTables},
        run::{
            actors::{Conditions, RAISE_PATIENCE, WAITS_FOR_ADVISORY_LOCK},
            calibration::Calibration,
            runner::Runner,
        },
        waits,
    },
    engine::{
        inconclusive::{Fallible, Inconclusive},
        text::{list, shorten},
    },
};

/// With at most this many requests, each is watched if any has work after its response.
const WATCHED_MAX: usize = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
enum Cause {
    #[strum(
        to_string = "Only the process that served the recording accepts it, so that process keeps sessions or other state in its memory. Store sessions in the database, in Redis or in a cookie: in Gitea, for example, set `PROVIDER = db` under `[session]`, and in Express give `express-session` a `store`"
    )]
    Memory,
    #[strum(
        to_string = "It ran alone, so an earlier request has not released that lock. Release an advisory lock on the connection that acquired it, which a pool does not guarantee"
    )]
    HeldLock,
    #[strum(
        to_string = "Its statement probably has a value that the application keeps in memory, or an id that a sequence gives only once. Turn such caches off for the check"
    )]
    Statement,
    #[strum(to_string = "So it could not be sent again")]
    Aborted,
    #[strum(
        to_string = "Its token or its signature has probably expired, or can be used only once. Lengthen its lifetime for the check"
    )]
    Token,
    #[strum(
        to_string = "Files of the project have changed since the recording began, and it may depend on one. Name the folders that the application writes in `files`, or with --files"
    )]
    File,
    #[strum(
        to_string = "Its rows and Redis keys were restored, so it depends on something else, such as the time, a cache in memory, a generated id, another server, or data on disk"
    )]
    Other,
}

/// How a replay differs from the recording.
pub(super) struct Mismatch {
    pub difference: String,
    /// What its run suggests.
    cause: Cause,
}

/// What the replays have shown about the tables that the recorded requests wrote.
#[derive(Default)]
struct WriteTiming {
    /// A request wrote it before its response, both times.
    foreground: BTreeSet<String>,
    /// A request wrote it only one of the two times.
    erratic: BTreeSet<String>,
    /// A request wrote it both times.
    steady: BTreeSet<String>,
}

impl WriteTiming {
    fn add(&mut self, recorded: &WrittenTables, replayed: &WrittenTables) {
        self.foreground.extend(&recorded.before_response & &replayed.before_response);
        self.erratic.extend(&recorded.all ^ &replayed.all);
        self.steady.extend(&recorded.all & &replayed.all);
    }

    fn is_background(&self, table: &String) -> bool {
        !self.foreground.contains(table)
            && (self.erratic.contains(table) || !self.steady.contains(table))
    }
}

/// Returns for each request whether it replays, and completes its calibration.
pub(super) async fn replay_all(
    runner: &mut Runner<'_>,
    operations: &[Operation],
    selection: &mut Selection,
) -> Fallible<Vec<bool>> {
    let ended_at = Instant::now();
    let project = runner.project();
    let count = selection.selected.len();
    let mut write_timing = WriteTiming::default();
    let mut failures = Vec::new();
    // The requests that only the process of the recording accepts.
    let mut bound_to_process = BTreeSet::new();
    for (index, (operation, selected)) in operations.iter().zip(&selection.selected).enumerate() {
        runner
            .testbed
            .context
            .progress(format!("Replaying each request alone: {index} of {count}"));
        runner.calibration = selected.calibration.clone();
        let operations = OperationPair::new(project, [operation; 2]);
        match replay(runner, &operations, Role::B).await? {
            Ok(run) => write_timing.add(&selected.tables, &WrittenTables::of(&run)),
            Err(Mismatch { difference, cause }) => {
                let cause = match cause {
                    Cause::Aborted
                        if operation.recorded().is_some_and(|request| {
                            runner.testbed.checkpoints.loss(request.checkpoint).is_some()
                        }) =>
                    {
                        cause
                    }
                    _ if replay(runner, &operations, Role::A).await?.is_ok() => {
                        bound_to_process.insert(index);
                        if cause == Cause::HeldLock { cause } else { Cause::Memory }
                    }
                    Cause::Other if runner.testbed.context.files.borrow().has_unnamed_changes() => {
                        Cause::File
                    }
                    _ => cause,
                };
                failures.push((index, difference, cause));
            }
        }
    }
    let is_primary =
        |index: usize| operations[index].recorded().is_some_and(RecordedRequest::is_primary);
    let primary_count = selection.primary_count();
    let is_majority = |failures: &[(usize, String, Cause)], count: usize| {
        2 * failures.iter().filter(|(index, ..)| is_primary(*index)).count() > count
    };
    let causes: Vec<Cause> = failures.iter().map(|(.., cause)| *cause).collect();
    let commonest = causes.iter().max_by_key(|cause| {
        (causes.iter().filter(|other| other == cause).count(), Reverse(**cause))
    });
    if let Some(cause) =
        commonest.filter(|cause| **cause == Cause::Memory && is_majority(&failures, primary_count))
    {
        return Err(most_fail(selection, &failures, *cause));
    }

    let mut replays = vec![true; count];
    for (index, difference, cause) in &failures {
        let selected = &mut selection.selected[*index];
        let reason = if *cause == Cause::HeldLock {
            format!("and otherwise {difference}")
        } else {
            "so it keeps state in memory".to_owned()
        };
        // An application may have cached the rows of a later state.
        runner.calibration = Calibration {
            restart_reason: Some(format!(
                "{} replays only after a restart, {reason}",
                selected.name
            )),
            ..selected.calibration.clone()
        };
        let may_be_cache = !bound_to_process.contains(index)
            && is_primary(*index)
            && !is_majority(&failures, primary_count.max(WATCHED_MAX));
        replays[*index] = may_be_cache
            && replay(runner, &OperationPair::new(project, [&operations[*index]; 2]), Role::B)
                .await?
                .is_ok();
        if replays[*index] {
            selected.calibration = runner.calibration.clone();
        } else {
            selection.summary.leave_out(&selected.name, &format!("{difference}. {cause}"));
        }
    }
    failures.retain(|(index, ..)| !replays[*index]);
    if let Some(cause) = commonest.filter(|_| is_majority(&failures, primary_count)) {
        return Err(most_fail(selection, &failures, *cause));
    }
    time::sleep_until(ended_at + waits::LATE_WORK).await;
    account_for_late_work(runner, selection, &write_timing);
    Ok(replays)
}

pub(super) async fn replay(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    role: Role,
) -> Fallible<Result<History, Mismatch>> {
    let conditions = Conditions { is_warm_up: true, ..Conditions::default() };
    let run = match runner.run_under(operations, &operations.alone(role), &conditions).await {
        Ok(run) => run,
        Err(Inconclusive { reason, .. }) => {
            runner.testbed.recover().await?;
            // The lock explains the timeout, so the hint and the output after it are left out.
            let wait = reason.split(RAISE_PATIENCE).next();
            let wait = wait.filter(|text| text.contains(WAITS_FOR_ADVISORY_LOCK));
            return Ok(Err(Mismatch {
                difference: shorten(wait.unwrap_or(&reason), 300).trim_end_matches('.').to_owned(),
                cause: if wait.is_some() { Cause::HeldLock } else { Cause::Aborted },
            }));
        }
    };
    let Some(request) = operations
        .get(role)
        .recorded()
        .filter(|request| !success::is_replayed(request, &run, role, &runner.ignored))
    else {
        return Ok(Ok(run));
    };

    let response = run.exchanges_of(role).next_back();
    let status = response.and_then(|response| response.status);
    let describe = |status: Option<u16>, location: Option<&String>| match (status, location) {
        (Some(status), Some(location)) => format!("{status} to {}", shorten(location, 80)),
        (status, _) => status.map_or_else(|| "no response".to_owned(), |status| status.to_string()),
    };
    let recorded = describe(Some(request.status), request.location.as_ref());
    let difference =
        match describe(status, response.and_then(|response| response.location.as_ref())) {
            own if own == recorded && success::has_effect(&run, role, &runner.ignored) => {
                "it left out its writes and replied differently when it was sent again".to_owned()
            }
            own if own == recorded => "it changed nothing when it was sent again".to_owned(),
            own => format!("it got {recorded} in the recording, and {own} when it was sent again"),
        };

    let mut steps = run.steps_of(role);
    if let Some(lock) = steps.find(|it| it.statement.is_advisory_lock() && it.is_refused_lock()) {
        let lock = runner.project().secrets.mask_output(&lock.statement.text);
        let difference =
            format!("{difference}, because the advisory lock of `{lock}` was still held");
        return Ok(Err(Mismatch { difference, cause: Cause::HeldLock }));
    }

    let error = run.steps_of(role).find_map(|step| match &step.reply {
        Reply::Error { message, .. } => Some(message),
        _ => None,
    });
    Ok(Err(match (status, error) {
        (Some(401 | 403 | 419), _) => Mismatch { difference, cause: Cause::Token },
        (_, Some(error)) => Mismatch {
            difference: format!(
                "{difference}, after the error `{}`",
                runner.project().secrets.mask_output(error)
            ),
            cause: Cause::Statement,
        },
        _ => Mismatch { difference, cause: Cause::Other },
    }))
}

fn most_fail(
    selection: &Selection,
    failures: &[(usize, String, Cause)],
    cause: Cause,
) -> Inconclusive {
    let example = failures.iter().find(|(.., own)| *own == cause).map(|(index, difference, _)| {
        format!(" For example, {}: {difference}.", selection.selected[*index].name)
    });
    Inconclusive::new(format!(
        "{} of {} requests do not replay.{} {cause}.",
        failures.len(),
        selection.selected.len(),
        example.unwrap_or_default()
    ))
}

/// Work after a response is waited for if that is affordable. Otherwise, the tables that it writes
/// at no fixed time are not compared.
fn account_for_late_work(
    runner: &mut Runner<'_>,
    selection: &mut Selection,
    write_timing: &WriteTiming,
) {
    let gate = runner.testbed.gate().clone();
    let mut late = mem::take(&mut selection.late_writes);
    let polls: BTreeSet<Label> = {
        let log = &gate.borrow().application_idle.0;
        let writes = log.iter().filter(|(_, idle)| idle.has_changed_something());
        late.extend(
            writes.filter_map(|(label, idle)| Some((*label, idle.statement.target.clone()?))),
        );
        log.iter()
            .filter(|(_, idle)| {
                idle.is_periodic() && idle.sent_at.len() > 1 && !idle.has_changed_something()
            })
            .map(|(label, _)| *label)
            .collect()
    };

    late.retain(|label, table| {
        !gate.borrow().background.contains(label) && !runner.ignored.has_word(table)
    });
    gate.add_background(&polls);
    note_unowned_writes(
        selection,
        &late.values().cloned().collect::<BTreeSet<_>>() - &write_timing.steady,
    );

    if selection.primary_count() <= WATCHED_MAX {
        selection
            .selected
            .iter_mut()
            .for_each(|selected| selected.calibration.must_watch |= !late.is_empty());
    } else {
        late.retain(|_, table| write_timing.is_background(table));
        gate.add_background(&late.keys().copied().collect());
        selection.summary.background_tables = late.into_values().collect();
        runner.ignored.add_background(&selection.summary.background_tables);
    }
    gate.forget_idle_statements();
}

/// A late write that no replay has repeated may be the work of a request that seemed to change
/// nothing, and so is not checked.
fn note_unowned_writes(selection: &mut Selection, tables: BTreeSet<String>) {
    let Selection { selected, summary, effectless_routes, .. } = selection;
    if tables.is_empty() {
        return;
    }
    let reason = format!(
        "it changed nothing before the next request, but a later write to {} may be its work. To check it, let the client wait after it",
        list(Vec::from_iter(tables))
    );
    for route in effectless_routes.iter() {
        if selected.iter().all(|selected| selected.request.route != *route) {
            summary.leave_out(route, &reason);
        }
    }
}

/// Sends each request to B's application in a further testbed, which fills its caches. Returns
/// the index of each request that does not replay there, with what it got.
pub(super) async fn warm_up(
    runner: &mut Runner<'_>,
    requests: &[(&Operation, Calibration)],
) -> Fallible<Vec<(usize, String)>> {
    let mut failures = Vec::new();
    for (index, (operation, calibration)) in requests.iter().enumerate() {
        runner.calibration = calibration.clone();
        let operations = OperationPair::new(runner.project(), [operation; 2]);
        let replayed = replay(runner, &operations, Role::B).await?;
        failures.extend(replayed.err().map(|mismatch| (index, mismatch.difference)));
    }
    Ok(failures)
}
