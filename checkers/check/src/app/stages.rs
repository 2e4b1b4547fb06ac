//! Takes one check through its stages: the testbed, a recording, the search, the diagnosis, and the
//! report.

use std::{
    cell::Cell,
    io::{self, IsTerminal},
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
            context::Context, database::external::ExternalServer, files::Files, public_port,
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
    if let Some(notice) = context.files.borrow().overlay_notice() {
        context.notify(&notice);
    }
    let mut listeners = Vec::new();
    if let Some(recording) = &project.recording {
        let (address, bound) = public_port::open(recording.port).await?;
        context.public_address = Some(address);
        listeners = bound;
    }
    if let Some(url) = &project.db_server {
        context.external = Some(ExternalServer::connect(url).await?);
    }
    let check = Box::pin(run(&context, stop, listener, listeners));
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

/// `public` are the listeners at the address of a recording.
async fn run(
    context: &Context<'_>,
    stop: &CancellationToken,
    listener: &Listener<'_>,
    public: Vec<TcpListener>,
) -> Fallible<AppReport> {
    let mut check = unless_stopped(stop, Box::pin(Check::start(context))).await?;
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
    let had_undo_log = context.copy_reason().is_none();
    let mut searched = search(&mut check, stop, listener).await;
    if had_undo_log && context.copy_reason().is_some() {
        check = unless_stopped(stop, Box::pin(check.start_over())).await?;
        searched = search(&mut check, stop, listener).await;
    }
    let mut report = searched?;
    while wants_another_check(&check, &report, stop, listener).await {
        match unless_stopped(stop, Box::pin(check.repeat_failed_pairs())).await {
            Ok(()) => report = search(&mut check, stop, listener).await?,
            Err(Inconclusive { reason, .. }) => {
                context.notify(&format!("The findings were not checked again: {reason}"));
            }
        }
    }
    Ok(report)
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
) -> Fallible<AppReport> {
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
    if searched.is_ok() {
        context.off_the_clock(Box::pin(check.check_locks(stop))).await;
        let preview = |result: &CheckResult<'_>| (listener.preview)(&AppReport::of(result));
        // The verdict stands, even if the user does not wait for its diagnosis.
        if let Err(Inconclusive { reason, .. }) =
            unless_stopped(stop, Box::pin(check.follow_up(&preview))).await
        {
            context.notify(&format!("The search for source lines and fixes ended early: {reason}"));
        }
        check.abandon_fixes();
    }
    accept(&check.result).map_err(Inconclusive::new)?;
    if let Some(path) = &context.project.runs_file {
        let catalog = check.runners[0].testbed.gate().borrow().catalog.as_deref().cloned();
        let requests = check.saved_requests.clone();
        SavedCheck::of(check.result(), catalog.unwrap_or_default(), requests).write(path)?;
    }
    Ok(AppReport::of(check.result()))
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
