//! Relays the requests of the clients one at a time, and keeps a checkpoint before each one that is
//! to be checked.

use std::{
    collections::{BTreeSet, VecDeque},
    mem,
    net::SocketAddr,
};

use locklab_report::counted;
use tokio::time::{self, Duration, Instant};

use crate::{
    app::{
        model::{
            history::History,
            ids::Slot,
            statement::{parsed::Label, sql_facts::Kind},
            step::Step,
            table::Change,
        },
        project::{ignored_data::Ignored, recorded_request, settings::RecordingSettings},
        proxy::{
            direct_access::Bypass,
            idle_log::IdleStatement,
            public_relay::{Arrival, PublicRelay},
        },
        recording::{
            clients::Clients,
            fixtures,
            queue::Queue,
            relayed_request::RelayedRequest,
            saved_requests::SavedRequest,
            selection::{Observed, Selection},
        },
        run::runner::Runner,
        testbed::{commands::announcing_refusals, servers::Testbed},
        waits,
    },
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive},
        process_group::Process,
    },
};

/// The recording ends after this many requests.
const REQUESTS_MAX: usize = 20_000;
/// How many requests that have yielded are kept open.
const YIELDED_MAX: usize = 200;
/// The entries of the undo log that a checked request may have.
const ENTRIES_MAX: usize = 50_000;
/// Their bytes. Two such requests and their undoing must fit in one read of the log.
const WRITTEN_MAX: usize = 32 << 20;
/// How many routes get a notice for a server error.
const FAILED_ROUTES_MAX: usize = 3;
const OVERLAP: &str =
    "it idled for 2 s, so later requests ran beside it, and its writes may have overlapped theirs";
const RESET: &str =
    "it resets the database, as a test suite does. To check it, make it a named operation";
const MIGRATION: &str = "it changes the schema. To check it, make it a named operation";
const OVERDUE: &str = "its response did not end in time. If it is only slow, raise --patience";

struct Recorder<'r, 'a> {
    testbed: &'r mut Testbed<'a>,
    ignored: &'r Ignored,
    settings: &'r RecordingSettings,
    queue: Queue<'r>,
    /// The requests that are still open, but have let the next one pass.
    yielded: VecDeque<RelayedRequest>,
    /// Whether a request may have written files since they were last read.
    has_written: bool,
    /// When the last request ended its turn.
    turn_ended_at: Instant,
    /// How much the application had printed when that request began.
    output_offset: usize,
    /// The routes whose server errors were announced.
    failed_routes: BTreeSet<String>,
    /// Whether the last request was for a file, and sent no statement.
    follows_static_file: bool,
    selection: Selection,
    /// Every request, only for `--save-runs`.
    saved: &'r mut Vec<SavedRequest>,
}

pub(crate) async fn record(
    runner: &mut Runner<'_>,
    settings: &RecordingSettings,
    relay: &mut PublicRelay,
    address: SocketAddr,
    saved: &mut Vec<SavedRequest>,
) -> Fallible<Selection> {
    let Runner { testbed, ignored, .. } = runner;
    testbed.begin_recording().await?;
    let queue = Queue::new(&mut relay.arrivals, Clients::start(testbed, settings, address)?);
    let mut recorder = Recorder {
        testbed,
        ignored,
        settings,
        queue,
        yielded: VecDeque::new(),
        has_written: true,
        turn_ended_at: Instant::now(),
        output_offset: 0,
        failed_routes: BTreeSet::new(),
        follows_static_file: false,
        selection: Selection::default(),
        saved,
    };
    let context = recorder.testbed.context;
    let failure = announcing_refusals(context, Box::pin(recorder.relay_all())).await?;
    context
        .files
        .borrow_mut()
        .check_outputs(recorder.queue.clients.processes().iter().map(Process::output))?;
    // Without a request to check, the report follows at once.
    if let Some(failure) = failure.as_ref().filter(|_| !recorder.selection.selected.is_empty()) {
        context.notify(&format!("The recording is incomplete: {failure}"));
    }
    recorder.note_stray_steps();
    let Recorder { mut selection, .. } = recorder;
    selection.summary.failure = failure.or(selection.summary.failure);
    relay.end_recording();
    runner.testbed.end_recording().await?;
    Ok(selection)
}

impl Recorder<'_, '_> {
    /// Returns why the recording has ended early, if it has.
    async fn relay_all(&mut self) -> Fallible<Option<String>> {
        let context = self.testbed.context;
        let patience = context.project.patience;
        let deadline = Instant::now() + waits::CLIENT;
        context.progress("Recording");
        let reason = loop {
            self.testbed.release_databases();
            let (is_writing, wrote_at) = self.client_writes();
            let active_at = self.turn_ended_at.max(wrote_at.unwrap_or(self.turn_ended_at));
            // A request would see half of a migration. But the client may also be waiting for that request.
            let may_relay = !is_writing || self.turn_ended_at.elapsed() > patience;
            let is_command = !self.queue.clients.processes().is_empty();
            if let Some(status) = self.testbed.processes[Slot::A].as_ref().and_then(Process::status)
            {
                let reason = format!("the application exited during the recording ({status})");
                return Ok(Some(
                    self.testbed.commands.explain(&reason, &[]).await.reason
                        + &self.latest_output(),
                ));
            } else if self.selection.summary.requests >= REQUESTS_MAX
                || self.testbed.checkpoints.is_full()
            {
                let limit = match self.testbed.checkpoints.is_full() {
                    true => "256 MiB of changed data".to_owned(),
                    false => format!("{REQUESTS_MAX} requests"),
                };
                break format!(
                    "the recording was cut at its limit of {limit}. Record a shorter journey"
                );
            } else if is_command && Instant::now() > deadline {
                break format!(
                    "the client was stopped after {} minutes. Record a shorter journey",
                    waits::CLIENT.as_secs() / 60
                );
            } else if may_relay && let Some((arrival, partner)) = self.queue.next() {
                self.testbed.gate().update_direct(|direct| direct.is_held = true);
                self.record_request(arrival, partner).await?;
                self.testbed.gate().update_direct(|direct| direct.is_held = false);
                context.progress(format!(
                    "Recording: {}, {} to check",
                    counted(self.selection.summary.requests as u64, "request", "requests"),
                    self.selection.selected.len()
                ));
                self.turn_ended_at = Instant::now();
            } else if may_relay && self.queue.clients.have_ended() {
                // In lockstep, the second buyer may be refused, because the stock is scarce.
                match self
                    .queue
                    .clients
                    .processes()
                    .first()
                    .and_then(Process::status)
                    .filter(|status| !status.success())
                {
                    Some(status) => break format!("the client failed ({status})"),
                    None => return Ok(None),
                }
            } else if is_command && may_relay && active_at.elapsed() > patience {
                break format!(
                    "the client sent no request for {}, and was stopped. If it is only slow, raise --patience",
                    seconds(patience)
                );
            } else {
                self.queue.receive().await;
            }
        };
        let client = Vec::from_iter(
            self.queue.clients.processes().first().map(|process| ("client", process)),
        );
        Ok(Some(self.testbed.commands.explain(&reason, &client).await.reason))
    }

    /// Whether the client is writing to the database itself, and when it last did.
    fn client_writes(&self) -> (bool, Option<Instant>) {
        let direct = &self.testbed.gate().borrow().direct;
        (
            direct.pending > 0
                || direct.bypassed_at.is_some_and(|at| at.elapsed() < waits::MIGRATION),
            direct.active_at,
        )
    }

    /// Whether a request or a statement waits for its turn.
    fn is_awaited(&self) -> bool {
        !self.queue.is_empty() || self.testbed.gate().borrow().direct.pending > 0
    }

    /// `partner` is the other buyer's request, in lockstep.
    async fn record_request(&mut self, arrival: Arrival, partner: Option<Arrival>) -> Fallible<()> {
        let observed = self.relay(arrival, false).await?;
        let name = self
            .selection
            .offer(observed, self.settings, |replaced| self.testbed.checkpoints.keep(replaced));
        if name.is_some() {
            self.testbed.mark_sequences().await?;
        }
        let is_new = self.selection.selected.last().is_some_and(|last| !last.request.is_repeat);
        if let Some(name) = name.as_ref().filter(|_| is_new) {
            self.testbed.context.notify(&format!("Recorded {name}"));
        }
        if let Some(partner) = partner {
            let observed = self.relay(partner, true).await?;
            self.selection.add_partner(observed, self.settings, name.is_some());
        }
        Ok(())
    }

    async fn relay(&mut self, arrival: Arrival, is_partner: bool) -> Fallible<Observed> {
        self.note_stray_steps();
        let is_safe = arrival.request.method().is_safe();
        let looks_static =
            recorded_request::looks_static(arrival.request.method(), arrival.request.uri());
        // A page may load hundreds of files, which all have the same state before them.
        if !(looks_static && self.follows_static_file)
            || self.client_writes().1 > Some(self.turn_ended_at)
        {
            self.testbed.advance(mem::replace(&mut self.has_written, !is_safe) || !is_safe).await?;
        }
        self.testbed.context.files.borrow_mut().begin_run(None)?;
        self.output_offset =
            self.testbed.processes[Slot::A].as_ref().map_or(0, Process::output_length);
        let gate = self.testbed.gate().clone();
        let started = Instant::now();
        let mut relayed = RelayedRequest::begin(
            arrival,
            &gate,
            self.testbed.addresses[&Slot::A].app,
            self.selection.room(),
        );
        let yield_reason = self.await_response(&mut relayed).await;
        let has_ended = yield_reason.is_none();
        // After the response, only a worker is expected to write files.
        if self.testbed.context.project.worker.is_none() {
            self.testbed.end_file_writes()?;
        }
        let has_job = has_ended && self.await_later_work(&relayed, started).await;
        self.testbed.end_file_writes()?;

        let (steps, exchanges, violation) = gate.take_recorded();
        self.follows_static_file = looks_static && steps.is_empty();
        let (request, body_problem) = relayed.take_request();
        let (changes, restore_problem) = match self.read_changes(&steps, has_job).await? {
            Ok(changes) => (changes, None),
            Err(problem) => {
                // Its rows count towards the limit of the recording before the next request adds more.
                if has_ended {
                    self.testbed.advance(false).await?;
                }
                (Vec::new(), Some(problem))
            }
        };
        let mut run = History::of_recording(steps, exchanges, changes);
        let key_problem = self.read_key_changes(&mut run).await.err().map(|error| error.reason);
        let mut observed = Observed::new(request, run, self.ignored, relayed.responded_at);
        observed.note_later_work(has_job, has_ended);
        // MySQL reports no changed row for `TRUNCATE` or a migration.
        observed.writes |= restore_problem.is_some() && !is_safe;
        observed.problem = violation.or(restore_problem).or(key_problem).or_else(|| {
            let no_response = (observed.request.status == 0).then_some("it got no response");
            yield_reason.or(no_response).or(body_problem).map(str::to_owned)
        });
        if self.testbed.context.project.runs_file.is_some() {
            self.saved.push(SavedRequest::of(&observed, has_ended, is_partner));
        }
        if observed.request.status >= 500 {
            self.announce_server_error(&observed).await;
            let mut files = self.testbed.context.files.borrow_mut();
            let bodies = observed.run.exchanges.iter().map(|it| String::from_utf8_lossy(&it.body));
            files.check_outputs(bodies.chain([self.latest_output().into()]))?;
        }
        self.has_written |= observed.writes;
        if !has_ended {
            self.yielded.truncate(YIELDED_MAX);
            self.yielded.push_front(relayed);
        }
        Ok(observed)
    }

    /// What the application has printed since the last request began.
    fn latest_output(&self) -> String {
        let app = self.testbed.processes[Slot::A].iter();
        app.map(|app| self.testbed.commands.output("application", app, self.output_offset))
            .collect()
    }

    async fn announce_server_error(&mut self, Observed { request, run, .. }: &Observed) {
        let context = self.testbed.context;
        self.settings.add_secrets(request, true);
        let route = self.selection.routes.of(request, &run.steps);
        if self.failed_routes.len() == FAILED_ROUTES_MAX
            || !self.failed_routes.insert(route.clone())
        {
            return;
        }
        let reason = format!("the application answered {route} with {}", request.status);
        let Inconclusive { reason: mut text, .. } =
            self.testbed.commands.explain(&reason, &[]).await;
        match self.latest_output() {
            output if output.is_empty() => {
                text += "\nIt printed nothing, so look in its log.";
                for response in run.exchanges.iter().filter(|it| !it.body.is_empty()) {
                    text +=
                        &format!("\n{}", context.project.secrets.mask_output(&response.describe()));
                }
            }
            output => text += &output,
        }
        context.notify(&format!("While recording, {text}"));
        self.selection.server_error.get_or_insert(text);
    }

    async fn read_key_changes(&mut self, run: &mut History) -> Fallible<()> {
        let is_needed =
            !self.testbed.context.project.db.is_sql() && run.steps.iter().any(Step::has_effect);
        if let Some(redis) = self.testbed.redis.as_mut().filter(|_| is_needed) {
            run.state.key_changes = Some(redis.changes(self.ignored).await?);
        }
        Ok(())
    }

    /// The rows that a request has changed, or else why it is not checked.
    async fn read_changes(
        &mut self,
        steps: &[Step],
        has_job: bool,
    ) -> Fallible<Result<Vec<Change>, String>> {
        self.testbed.probe_logs().await;
        let bypass = self.testbed.gate().borrow().direct.bypass;
        if bypass > Bypass::None && self.testbed.was_migrated().await? {
            // The first probe fails if the request has also ended Locklab's session.
            let is_reset = self.testbed.probe_logs().await;
            return Ok(Err(if is_reset { RESET } else { MIGRATION }.to_owned()));
        }
        if bypass == Bypass::Certain && fixtures::empties_tables(steps) {
            return Ok(Err(RESET.to_owned()));
        }
        if bypass == Bypass::Certain {
            let step = steps.iter().find(|step| step.statement.defeats_undo_log);
            let statement = step.map_or_else(
                || "a statement of its job".to_owned(),
                |step| format!("`{}`", step.statement.text),
            );
            return Ok(Err(format!(
                "a recording cannot undo {statement} after each run. To check it, make it a named operation"
            )));
        }
        let mut changes = Vec::new();
        for store in
            self.testbed.stores.iter_mut().filter(|_| has_job || steps.iter().any(Step::has_effect))
        {
            match store.log_size().await? {
                [0, _] => {}
                [1..ENTRIES_MAX, 0..WRITTEN_MAX] => {
                    changes.extend(store.changes().await?);
                }
                _ => {
                    return Ok(Err(format!(
                        "it writes more than {ENTRIES_MAX} rows or {} MiB. Record it with less data",
                        WRITTEN_MAX >> 20
                    )));
                }
            }
        }
        Ok(Ok(changes))
    }

    /// Returns why the request has yielded instead, if it has.
    async fn await_response(&mut self, relayed: &mut RelayedRequest) -> Option<&'static str> {
        let deadline = Instant::now() + self.testbed.context.project.patience;
        loop {
            relayed.ended.run_until_cancelled(self.queue.receive()).await;
            self.testbed.release_databases();
            relayed.observe(self.testbed.gate());
            if relayed.ended.is_cancelled() {
                return None;
            }
            let Some(app) = &self.testbed.processes[Slot::A] else { return Some(OVERDUE) };
            if relayed.active_at.elapsed() >= waits::OWN_REQUEST {
                self.queue.pass_own_requests(app, self.testbed.addresses[&Slot::A].app);
            }
            let is_in_the_way = self.is_awaited() || self.queue.clients.have_ended();
            if is_in_the_way && relayed.may_yield() && app.is_asleep() {
                return Some(OVERLAP);
            }
            // Also if no other request waits: the client may be waiting for this one.
            if Instant::now() > deadline {
                return Some(OVERDUE);
            }
        }
    }

    /// Waits for what the application does after its response, and for the jobs. Returns whether
    /// there was a job.
    async fn await_later_work(&mut self, relayed: &RelayedRequest, started: Instant) -> bool {
        let testbed = &*self.testbed;
        let gate = testbed.gate();
        let responded_at = Instant::now();
        let mut expected_until = responded_at;
        let (may_write, is_prompt) = {
            let steps = &gate.borrow().steps;
            (
                steps.iter().any(Step::has_effect) || !relayed.request.method.is_safe(),
                self.selection.is_prompt(&relayed.request, steps),
            )
        };
        let has_workers = testbed.context.project.worker.is_some();
        loop {
            let (has_transaction, active_at, job_at, poll_period) = {
                let traffic = gate.borrow();
                let mut labels = BTreeSet::new();
                let new_steps =
                    traffic.steps.iter().filter(|step| labels.insert(step.statement.label()));
                let is_job = |(label, idle): &(&Label, &IdleStatement)| {
                    idle.last_at > started
                        && !traffic.polls.labels.contains(label)
                        && idle.statement.kind != Kind::Redis
                };
                let job_at =
                    traffic.worker_idle.0.iter().filter(is_job).map(|(_, idle)| idle.last_at).max();
                let is_polling =
                    Slot::WORKERS.iter().all(|slot| traffic.clients[*slot].blocked == 0);
                let period =
                    if is_polling && has_workers { traffic.polls.period } else { Duration::ZERO };
                (
                    traffic.clients[Slot::A].transactions > 0,
                    new_steps.filter_map(|step| step.held_at).max(),
                    job_at,
                    period,
                )
            };
            let quiet_since =
                (responded_at + poll_period).max(active_at.max(job_at).unwrap_or(responded_at));
            let are_asleep = || {
                [Slot::A, Slot::Worker1, Slot::Worker2]
                    .iter()
                    .flat_map(|slot| &testbed.processes[*slot])
                    .all(Process::is_asleep)
            };
            if !is_prompt && job_at.is_none() && self.expects_work(relayed, responded_at) {
                self.queue.receive().await;
                expected_until = Instant::now();
                continue;
            }
            let is_settled = !may_write
                || is_prompt
                || Instant::now() >= quiet_since + waits::SETTLED && are_asleep();
            let limit = if job_at.is_some() {
                testbed.context.project.patience
            } else {
                waits::OPEN_TRANSACTION + poll_period
            };
            if is_settled && !has_transaction || expected_until.elapsed() > limit {
                return job_at.is_some() && may_write;
            }
            time::sleep(waits::FIRST_TICK.max(responded_at.elapsed() / 4).min(waits::TICK)).await;
        }
    }

    /// Whether a request's first write may be yet to come. A 202 says so. After any other success,
    /// the wait must not delay the client, because a search or a login may never write.
    fn expects_work(&self, relayed: &RelayedRequest, responded_at: Instant) -> bool {
        let traffic = self.testbed.gate().borrow();
        let mut writes = traffic.steps.iter().filter(|step| step.has_effect());
        let is_pending = match traffic.exchanges.first().and_then(|exchange| exchange.status) {
            Some(202) => !writes.any(|step| step.follows_response),
            Some(..400) => {
                writes.next().is_none() && self.queue.is_empty() && traffic.direct.pending == 0
            }
            _ => false,
        };
        is_pending && !relayed.request.method.is_safe() && responded_at.elapsed() < waits::LATE_WORK
    }

    /// Accounts for the statements that were sent between two turns.
    fn note_stray_steps(&mut self) {
        let gate = self.testbed.gate();
        // The second application gets no request, so whatever it repeats is a poll.
        let polls = gate
            .borrow()
            .application_idle
            .0
            .iter()
            .filter(|(_, idle)| idle.is_periodic())
            .map(|(label, _)| *label)
            .collect();
        gate.add_background(&polls);
        let (steps, ..) = gate.take_recorded();
        let mut writes = steps
            .iter()
            .filter(|step| step.has_effect() && !polls.contains(&step.statement.label()))
            .peekable();
        for relayed in self
            .yielded
            .iter()
            .filter(|relayed| relayed.request.method.is_safe() && writes.peek().is_some())
        {
            self.selection
                .summary
                .leave_out(&self.selection.routes.of(&relayed.request, &[]), OVERLAP);
        }
        self.selection.note_late_writes(writes);
        self.yielded.retain(|relayed| !relayed.ended.is_cancelled());
    }
}
