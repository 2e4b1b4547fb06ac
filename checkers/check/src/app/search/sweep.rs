//! Records an application, and adds the pairs of its requests to the search.

use std::net::SocketAddr;

use futures_util::future::try_join_all;
use locklab_report::counted;

use crate::{
    app::{
        model::ids::Role,
        project::{
            operation::Operation, operation_pair::OperationPair, settings::RecordingSettings,
        },
        proxy::public_relay::PublicRelay,
        recording::{
            recorder,
            selection::{Selected, Selection},
        },
        results::{pair_result::PairResult, recording_summary::LeftOut},
        run::{actors::Conditions, expiries::Expiries, probe_cache::ProbeCache},
        search::{
            pairs::{Check, OUT_OF_TIME, Placement},
            replay_pass,
            sweep_plan::{self, PlannedPair},
        },
    },
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        text::list,
    },
};

/// Further pairs are a gap.
const PAIRS_MAX: usize = 10_000;
const STALE_VIEW: &str = "this materialized view was out of date before some requests, and their checks saw it refreshed. Let only the setup refresh it";
const ONLY_INCIDENTAL: &str = "the recorded requests seem to have changed only sessions, so the client may not have logged in. If these are the requests to check, select them with --only";

impl<'a> Check<'a> {
    /// Returns when the pairs are known, and the time of `--time` has started.
    pub(crate) async fn record(
        &mut self,
        settings: &RecordingSettings,
        relay: &mut PublicRelay,
        address: SocketAddr,
    ) -> Fallible<()> {
        let context = self.context;
        let runner = &mut self.runners[0];
        let tables: Vec<_> =
            runner.testbed.stores.iter().flat_map(|store| store.tables.clone()).collect();
        match runner.ignored.check(&tables) {
            Err(Inconclusive { reason, .. }) if settings.client.is_some() => context
                .notify(&format!("Unless the client migrates, the check will fail: {reason}.")),
            checked => checked?,
        }

        let mut selection =
            recorder::record(runner, settings, relay, address, &mut self.saved_requests).await?;
        runner.ignored.check(&runner.testbed.checkpoints.tables())?;
        selection.name_variants(&settings.only);
        if selection.selected.is_empty() {
            return inconclusive(explain_empty(&selection, settings));
        }

        for wanted in &settings.only {
            if !selection.selected.iter().any(|it| it.matches(wanted)) {
                context.notify(&format!(
                    "--only '{wanted}' has no effect, because it matches no recorded request that can be checked."
                ));
            }
        }

        if selection.primary_count() == 0 && settings.only.is_empty() {
            selection.summary.failure.get_or_insert_with(|| ONLY_INCIDENTAL.to_owned());
        }

        context.start_clock();
        context.notify(&format!(
            "Checking {} of {}.",
            selection.selected.len(),
            counted(selection.summary.requests as u64, "recorded request", "recorded requests")
        ));
        if let Some((table, count)) = selection.dominant_table() {
            context.notify(&format!(
                "{count} of them write only to {table}. If that is a cache or a log, --ignore {table} leaves more time for the others."
            ));
        }

        let operations = context.project.set_operations(sweep_plan::operations(&selection));
        let replays =
            context.within_time(Box::pin(self.replay_requests(operations, &mut selection))).await;
        let replays =
            replays.unwrap_or_else(|| inconclusive(with_failure(OUT_OF_TIME, &selection)))?;
        let mut plan = sweep_plan::pairs(context.project, &selection, &replays);
        selection.summary.unreached_pairs = plan.split_off(plan.len().min(PAIRS_MAX)).len();
        for PlannedPair { operations, round, requests, if_unraced } in plan {
            self.unraced.plan(&operations, if_unraced);
            let [one, other] = requests.map(|index| &selection.selected[index].calibration);
            let calibration = one.clone().merge(other);
            self.turns.add(operations, round, Some(calibration));
        }

        let checked = selection.selected.iter().zip(replays).filter(|(_, replays)| *replays);
        selection.summary.checked = checked.map(|(selected, _)| selected.name.clone()).collect();
        for view in &self.runners[0].testbed.checkpoints.unrestored_views {
            selection.summary.leave_out(&format!("the reads of {view}"), STALE_VIEW);
        }
        self.result.recording = Some(selection.summary);
        Ok(())
    }

    /// Returns for each request whether it replays. Further testbeds are dropped unless the same
    /// requests replay there.
    async fn replay_requests(
        &mut self,
        operations: &[Operation],
        selection: &mut Selection,
    ) -> Fallible<Vec<bool>> {
        let (first, others) = self.runners.split_at_mut(1);
        let first = &mut first[0];
        let mut copied = Ok(());
        for other in &mut *others {
            copied = copied.and(other.testbed.adopt_recording(&mut first.testbed).await);
        }

        let calibrations = selection.selected.iter().map(|selected| selected.calibration.clone());
        let requests = Vec::from_iter(operations.iter().zip(calibrations));
        let warm_up = async {
            copied?;
            try_join_all(others.iter_mut().map(|other| replay_pass::warm_up(other, &requests)))
                .await
        };
        let (replays, failures) =
            tokio::join!(replay_pass::replay_all(first, operations, selection), warm_up);

        let replays = replays?;
        for other in others {
            other.ignored = first.ignored.clone();
            other.cold_requests =
                operations.iter().map(|operation| operation.name.clone()).collect();
            other.testbed.gate().add_background(&first.testbed.gate().borrow().background);
            other.testbed.gate().forget_idle_statements();
        }

        let describe = |(index, difference): (usize, String)| {
            let Selected { name, calibration, .. } = &selection.selected[index];
            (replays[index] && calibration.restart_reason.is_none())
                .then(|| format!("for {name}, {difference}"))
        };
        let problem = match failures {
            Ok(failures) => failures.into_iter().flatten().find_map(describe),
            Err(Inconclusive { reason, .. }) => Some(reason),
        };
        if let Some(problem) = problem {
            self.context.notify(&format!("Only one job runs, because the recording does not replay in another one: {problem}."));
            self.runners.truncate(1);
        }
        Ok(replays)
    }

    /// Restarts the application, and keeps only the pairs that have failed, to search them again.
    pub(crate) async fn repeat_failed_pairs(&mut self) -> Fallible<()> {
        // One testbed is enough for a few pairs, and restarts sooner.
        self.runners.truncate(1);
        self.runners[0].testbed.gate().set_rewrite(None);
        self.runners[0].testbed.commands.hooks = None;
        self.runners[0].probes = ProbeCache::default();
        self.runners[0].expiries = Expiries::default();
        self.runners[0].testbed.recover().await?;
        self.context.files.borrow_mut().reload_project()?;
        let mut failed = Vec::new();
        let pairs = self.result.pairs.iter().zip(&self.placements);
        for (PairResult { baseline, .. }, Placement { calibration, .. }) in
            pairs.filter(|(pair, _)| pair.failures().next().is_some())
        {
            let operations = OperationPair::new(
                self.context.project,
                Role::OPERATIONS.map(|role| baseline.operations.get(role)),
            );
            // The new processes have yet to fill their caches. If they do not start, the findings stay.
            let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
            self.runners[0].calibration = calibration.clone();
            self.runners[0]
                .run_under(&operations, &operations.starting_with(Role::A), &warm_up)
                .await?;
            failed.push((operations, calibration.clone()));
        }

        self.clear();
        if let Some(recording) = &mut self.result.recording {
            let operations = || failed.iter().flat_map(|(operations, _)| operations.iter());
            recording
                .checked
                .retain(|name| operations().any(|(_, it)| it.name.as_ref() == Some(name)));
        }

        for (operations, calibration) in failed {
            self.turns.add(operations, 0, Some(calibration));
        }

        self.runners[0].testbed.gate().forget_idle_statements();
        self.context.restart_clock();
        Ok(())
    }
}

fn explain_empty(selection: &Selection, settings: &RecordingSettings) -> String {
    let summary = &selection.summary;
    let requests = counted(summary.requests as u64, "recorded request", "recorded requests");
    let reason = match summary.left_out.first() {
        Some(LeftOut { request, reason, .. }) => format!("no request can be checked. {request} was left out: {reason}"),
        None if summary.filtered > 0 => format!("no recorded request matches --only. The routes that changed something are {}", list(selection.routes())),
        None if selection.server_error.is_some() => format!("no recorded request changed anything, and {}", selection.server_error.as_deref().unwrap_or_default().trim_end_matches('.')),
        None if summary.requests > 0 => format!("none of the {requests} changed anything, so there is nothing to check. Log in and submit a form. If a request did write, check that the application uses DATABASE_URL and REDIS_URL"),
        None if settings.client.is_some() => "no request was recorded. Make the client send its requests to $APP_URL. If it has a port built in, pass that with --record-port".to_owned(),
        None => "no request was recorded. Open the printed address before you press Enter. Without a terminal, put a client's command after --".to_owned(),
    };
    with_failure(&reason, selection)
}

/// Adds why the recording is incomplete, if it is.
fn with_failure(reason: &str, selection: &Selection) -> String {
    selection.summary.failure.as_ref().map_or_else(
        || format!("{reason}."),
        |failure| format!("{reason}.\nBefore that, {failure}"),
    )
}
