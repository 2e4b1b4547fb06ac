//! Takes one check through its stages: the testbed, a recording, the search, the diagnosis, and the
//! report.

use std::{
    cell::Cell,
    io::{self, IsTerminal},
    mem,
    os::fd::AsFd,
};

use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::{
    app::{
        model::{ids::Slot, verdict::Severity},
        project::{
            accepted::{self, Fingerprint, NewEntries},
            operation_pair::OperationPair,
            settings::Project,
        },
        proxy::public_relay::PublicRelay,
        recording::clients,
        report::{document::AppReport, finding_title},
        results::{check_result::CheckResult, finding::Finding},
        search::{pairs::Check, saved_runs::SavedCheck},
        testbed::{
            context::Context,
            database::external::ExternalServer,
            files::{Files, Task},
            public_port,
        },
    },
    engine::{
        inconclusive::{Fallible, Inconclusive, unless_stopped},
        isolation,
        process_group::reap_after,
    },
};

/// Receives what a check has to say before its report.
pub struct Listener<'a> {
    /// The current step.
    pub progress: &'a dyn Fn(String),
    /// A line that should stay on the screen.
    pub notice: &'a dyn Fn(&str),
    /// The report so far, before each fix is tried. Its text is the start of the final text.
    pub preview: &'a dyn Fn(&AppReport),
}

/// Opens the way to the servers that the user has named, and cleans up on them afterwards.
pub(super) async fn with_outside_servers(
    project: &Project,
    stop: &CancellationToken,
    listener: &Listener<'_>,
) -> Fallible<AppReport> {
    let mut forwarders = isolation::allow(&project.allowed_ports).await?;
    let mut context = Context::new(project, listener.progress, listener.notice);
    if let Some(port) = project.redis_port.filter(|_| isolation::is_active()) {
        context.redis_router.listen(&mut forwarders, port).await?;
    }
    context.files = Files::open(project)?.into();
    let mut listeners = Vec::new();
    if let Some(recording) = &project.recording {
        let (address, bound) = public_port::open(recording.port).await?;
        context.public_address = Some(address);
        listeners = bound;
    }
    if let Some(url) = &project.db_server {
        context.external = Some(ExternalServer::connect(url).await?);
    }
    let check = Box::pin(attempt_layouts(&context, stop, listener, &listeners));
    let report = reap_after(unless_refused(context.external.as_ref(), check)).await;
    // Only now is every daemon of the commands dead, so none can reach the real folders.
    let report = context.files.borrow_mut().close(report);
    if let Some(server) = &context.external
        && let Err(Inconclusive { reason, .. }) = server.drop_all().await
    {
        context.notify(&reason);
    }
    if let (Err(Inconclusive { reason, .. }), Some(path)) = (&report, &project.runs_file) {
        SavedCheck::Unchecked(reason.clone()).write(path)?;
    }
    report
}

/// Ends the check when a command tries another database, even if that command ignores the error.
async fn unless_refused(
    server: Option<&ExternalServer>,
    check: impl Future<Output = Fallible<AppReport>>,
) -> Fallible<AppReport> {
    let Some(server) = server else { return check.await };
    tokio::select! {
        biased;
        refusal = server.guard.refusal() => Err(refusal),
        report = check => report,
    }
}

/// The result of one attempt at the check.
struct AttemptResult {
    report: AppReport,
    /// What `--accept` has yet to write, because a second attempt may replace this one.
    unsaved_entries: NewEntries,
}

/// Makes a second attempt if the layout of `files` may have caused a failure.
async fn attempt_layouts(
    context: &Context<'_>,
    stop: &CancellationToken,
    listener: &Listener<'_>,
    public: &[TcpListener],
) -> Fallible<AppReport> {
    if let Some(notice) = context.files.borrow_mut().begin_first_attempt() {
        context.notify(&notice);
    }
    let mut outcome = attempt_until_done(context, stop, listener, public).await;
    let notice = (!stop.is_cancelled()).then(|| context.files.borrow_mut().begin_second_attempt());
    let start_over = async |notice: &str| {
        context.notify(notice);
        context.stop_clock();
        context.progress("Starting the database");
        context.set_status(String::new());
        attempt_until_done(context, stop, listener, public).await
    };
    if let Some(notice) = notice.flatten() {
        let mut second = start_over(&notice).await;
        if second.is_err() && !stop.is_cancelled() && context.files.borrow_mut().show_new_paths()? {
            second = start_over("Trying again with the files that the first attempt has added.")
                .await
                .or(second);
        }
        if context.files.borrow_mut().end_second_attempt()? {
            outcome = second;
        } else if !stop.is_cancelled() {
            context.notify("The overlay did not help, so the result is that of the first attempt.");
        }
    }
    let AttemptResult { report, unsaved_entries } = outcome?;
    accepted::add(&unsaved_entries).map_err(Inconclusive::new)?;
    Ok(report)
}

/// Starts over, once at most, if the undo log turns out not to suffice.
async fn attempt_until_done(
    context: &Context<'_>,
    stop: &CancellationToken,
    listener: &Listener<'_>,
    public: &[TcpListener],
) -> Fallible<AttemptResult> {
    loop {
        let had_undo_log = context.copy_reason().is_none();
        let listeners = public.iter().map(duplicate).collect::<io::Result<_>>()?;
        let outcome = attempt(context, stop, listener, listeners).await;
        let Some(reason) = context.copy_reason().filter(|_| had_undo_log) else {
            return noted(context, Task::Runs, outcome);
        };
        context.notify(&format!(
            "Starting over, with a fresh copy of the database for each run: {reason}."
        ));
        context.files.borrow_mut().forget_outcomes();
    }
}

/// Counts the result of a task towards the choice of a layout.
fn noted<T>(context: &Context<'_>, task: Task, result: Fallible<T>) -> Fallible<T> {
    let may_go_on = context.files.borrow_mut().note_outcome(task, result.is_ok());
    result.and_then(|value| may_go_on.map(|()| value))
}

fn duplicate(listener: &TcpListener) -> io::Result<TcpListener> {
    TcpListener::from_std(listener.as_fd().try_clone_to_owned()?.into())
}

/// `public` are the listeners at the address of a recording.
async fn attempt(
    context: &Context<'_>,
    stop: &CancellationToken,
    listener: &Listener<'_>,
    public: Vec<TcpListener>,
) -> Fallible<AttemptResult> {
    let started = unless_stopped(stop, Box::pin(Check::start(context))).await;
    let mut check = noted(context, Task::Startup, started)?;
    let testbeds = check.runners.iter().map(|runner| &runner.testbed);
    let upstreams = testbeds.map(|testbed| {
        (testbed.gate().clone(), Slot::OPERATIONS.map(|slot| testbed.addresses[&slot].app))
    });
    let mut relay = PublicRelay::start(public, upstreams.collect());
    if let Some((settings, address)) =
        context.project.recording.as_ref().zip(context.public_address)
    {
        unless_stopped(stop, Box::pin(check.record(settings, &mut relay, address))).await?;
    }
    let mut outcome = search(&mut check, stop, listener).await?;
    while wants_another_check(&check, &outcome.report, stop, listener).await {
        match unless_stopped(stop, Box::pin(check.repeat_failed_pairs())).await {
            Ok(()) => outcome = search(&mut check, stop, listener).await?,
            Err(Inconclusive { reason, .. }) => {
                context.notify(&format!("The findings were not checked again: {reason}"));
            }
        }
    }
    Ok(outcome)
}

/// A recording by hand is not lost with its report: the user may fix the code, and check the
/// findings again.
async fn wants_another_check(
    check: &Check<'_>,
    report: &AppReport,
    stop: &CancellationToken,
    listener: &Listener<'_>,
) -> bool {
    let has_failure = check.result.pairs.iter().any(|pair| pair.failures().next().is_some());
    if !has_failure
        || !check.context.project.is_recorded_by_hand()
        || !io::stdin().is_terminal()
        || stop.is_cancelled()
        // `--time` may have cut the last run short.
        || check.context.files.borrow_mut().end_run().is_err()
    {
        return false;
    }
    (listener.preview)(report);
    check.context.set_status(String::new());
    check.context.notify("To check these findings again, fix your code and press Enter. To quit, type q and press Enter.");
    check.context.progress("Waiting for your fix");
    matches!(stop.run_until_cancelled(clients::read_line()).await, Some(Ok(Some(line))) if line.trim().is_empty())
}

/// Searches the pairs, diagnoses their findings, and makes the report.
async fn search(
    check: &mut Check<'_>,
    stop: &CancellationToken,
    listener: &Listener<'_>,
) -> Fallible<AttemptResult> {
    let context = check.context;
    let had_undo_log = context.copy_reason().is_none();
    let is_first = Cell::new(true);
    let announce = |finding: &Finding, operations: &OperationPair<'_>| {
        let hint = if is_first.replace(false) {
            " The check goes on; Ctrl-C prints the report so far."
        } else {
            ""
        };
        context.notify(&format!(
            "Found `{}`. {}{hint}",
            finding.harm.verdict,
            finding_title::headline(finding, operations)
        ));
    };
    let searched = unless_stopped(stop, Box::pin(check.search(&announce))).await;
    if let Err(reason) = &searched.as_ref().map_err(Inconclusive::message) {
        check.abort(reason.clone());
    }
    if had_undo_log && context.copy_reason().is_some()
        || check.result.pairs.is_empty() && searched.is_err()
    {
        return Err(searched
            .err()
            .unwrap_or_else(|| Inconclusive::new("no pair was checked".to_owned())));
    }
    context.files.borrow_mut().note_outcome(Task::Runs, searched.is_ok())?;
    let is_final = !context.files.borrow().needs_second_attempt();
    if searched.is_ok() {
        context.off_the_clock(Box::pin(check.check_locks(stop))).await;
        let preview = |result: &CheckResult<'_>| {
            if is_final {
                (listener.preview)(&AppReport::of(result));
            }
        };
        // The verdict stands, even if the user does not wait for its diagnosis.
        if let Err(Inconclusive { reason, .. }) =
            unless_stopped(stop, Box::pin(check.follow_up(&preview))).await
        {
            context.notify(&format!("The search for source lines and fixes ended early: {reason}"));
        }
        check.abandon_fixes();
    }
    let mut unsaved_entries = new_entries(&check.result);
    if is_final {
        accepted::add(&mem::take(&mut unsaved_entries)).map_err(Inconclusive::new)?;
    }
    if let Some(path) = &context.project.runs_file {
        let catalog = check.runners[0].testbed.gate().borrow().catalog.as_deref().cloned();
        let requests = check.saved_requests.clone();
        SavedCheck::of(check.result(), catalog.unwrap_or_default(), requests).write(path)?;
    }
    Ok(AttemptResult { report: AppReport::of(check.result()), unsaved_entries })
}

/// Adds what `--accept` has accepted to their file.
pub(super) fn accept(result: &CheckResult<'_>) -> Result<(), String> {
    accepted::add(&new_entries(result))
}

fn new_entries(result: &CheckResult<'_>) -> NewEntries {
    let mut new: Vec<(Fingerprint, String)> = Vec::new();
    for (place, finding) in
        result.findings().into_iter().filter(|(_, finding)| finding.severity == Severity::Accepted)
    {
        let fingerprint = finding.fingerprint.masked(&result.project.secrets);
        let is_known = result.pairs[place.pair].accepted_entry(&finding.fingerprint).is_some()
            || new.iter().any(|(other, _)| {
                other.covers(&fingerprint)
                    && other.statements == fingerprint.statements
                    && other.read == fingerprint.read
            });
        if !is_known {
            let title =
                finding_title::headline(finding, &result.pairs[place.pair].baseline.operations);
            new.push((fingerprint, title));
        }
    }
    let gaps = result.unraced_gaps().into_iter().filter(|it| it.is_accepted && it.entry.is_none());
    NewEntries { findings: new, gaps: gaps.map(|gap| (gap.routes.clone(), gap.title())).collect() }
}
