//! Selects the recorded requests to check: of those that write, the first and the last with each
//! route and set of statements.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
};

use tokio::time::{Duration, Instant};

use crate::app::{
    judge::{generated::Generated, refusal, success},
    model::{
        history::History, ids::Role, new_ids::NewIds, statement::parsed::Label, step::Step,
        table::Change,
    },
    project::{
        ignored_data::Ignored,
        recorded_request::{self, CheckpointId, RecordedRequest},
        secrets::Secrets,
        settings::RecordingSettings,
    },
    recording::{fixtures::Replacement, routes::Routes, row_use::RowUse, variants},
    results::recording_summary::RecordingSummary,
    run::calibration::Calibration,
    waits,
};

/// The most requests that are checked, and the bytes of their bodies.
const SELECTED_MAX: usize = 300;
const BODIES_MAX: usize = 256 << 20;
/// Every kept run has copies of its rows. The requests that write at least `LARGE_WRITE` bytes keep
/// their values up to the first sum, and then digests up to the second.
const LARGE_WRITE: usize = 1 << 20;
const VALUES_MAX: usize = 16 << 20;
const DIGESTS_MAX: usize = 64 << 20;
/// The most requests that a report names as left out.
const LEFT_OUT_MAX: usize = 200;
/// From this many requests that write only one table, the user is told how to leave them out.
const DOMINANT_MIN: usize = 10;

const POSSIBLE_RESET: &str = "it resets the database, perhaps for a test suite, so it ran only against \
    itself, and its findings are warnings. If your users send it, select it with --only";

pub(crate) const REPEAT_SUFFIX: &str = " (last)";

/// A request that has been relayed.
pub(crate) struct Observed {
    pub request: RecordedRequest,
    pub(super) run: History,
    /// Whether it changed something.
    pub(super) writes: bool,
    /// Why it cannot be checked.
    pub(super) problem: Option<String>,
    pub(super) has_job: bool,
    /// How long it went on writing after its response.
    linger: Duration,
    row_use: RowUse,
}

impl Observed {
    pub(super) fn new(
        mut request: RecordedRequest,
        run: History,
        ignored: &Ignored,
        responded_at: Option<Instant>,
    ) -> Self {
        if let Some(exchange) = run.exchanges.first() {
            request.status = exchange.status.unwrap_or_default();
            request.is_refused = request.status >= 400 || !exchange.rpc_errors().is_empty();
            request.location.clone_from(&exchange.location);
        }
        let late = run.steps.iter().filter(|step| step.follows_response && step.has_effect());
        let linger = late
            .filter_map(|step| Some(step.held_at?.saturating_duration_since(responded_at?)))
            .max();
        request.is_incidental = !success::has_effect(&run, Role::A, ignored)
            || recorded_request::looks_static(&request.method, &request.uri);
        let writes = success::has_written(&run, Role::A, ignored);
        if writes {
            request.behavior = refusal::behavior(&run, Role::A, ignored, &Generated::default());
        }
        request.recorded_at = responded_at;
        request.tables = run.steps.iter().flat_map(|step| step.statement.tables.clone()).collect();
        Self {
            writes,
            problem: None,
            has_job: false,
            linger: linger.map_or(Duration::ZERO, |linger| linger + waits::LINGER_MARGIN),
            row_use: RowUse::of(&run, ignored),
            request,
            run,
        }
    }

    /// A job, or a response that is still open, may write what the request's own steps do not show.
    pub(super) fn note_later_work(&mut self, has_job: bool, has_ended: bool) {
        self.has_job = has_job;
        self.request.new_ids = has_job.then(|| NewIds::of(&self.run.state.changes));
        self.row_use.has_hidden_use |= has_job;
        if (has_job || !has_ended) && !self.request.method.is_safe() {
            self.writes = true;
            self.request.is_incidental = false;
        }
    }
}

/// A request to check.
pub(crate) struct Selected {
    pub name: String,
    pub request: RecordedRequest,
    /// The other buyer's request in the same state.
    pub partner: Option<RecordedRequest>,
    pub calibration: Calibration,
    pub tables: WrittenTables,
    pub(super) signature: Signature,
    traits: Vec<String>,
    replacement: Option<Replacement>,
    large_write: usize,
    pub(super) row_use: RowUse,
}

impl Selected {
    /// Whether both have changed one row or Redis key in the recording.
    pub(crate) fn changes_row_of(&self, other: &Self) -> bool {
        self.row_use.changes_row_of(&other.row_use)
    }

    /// Whether this value of `--only` selects it.
    pub(crate) fn matches(&self, wanted: &str) -> bool {
        wanted.trim_end_matches(REPEAT_SUFFIX) == self.name.trim_end_matches(REPEAT_SUFFIX)
            || has_route(&self.request, wanted)
    }
}

/// A route, and a hash of the statements before the response.
pub(super) type Signature = (String, u64);

/// A request that was refused, or changed nothing. It may write in the state before an earlier one.
pub(crate) struct Refused {
    pub request: RecordedRequest,
    pub(super) row_use: RowUse,
    signature: Signature,
}

#[derive(Default)]
pub(crate) struct Selection {
    pub selected: Vec<Selected>,
    pub refused: Vec<Refused>,
    pub summary: RecordingSummary,
    /// The first response with a status of 500 or more, and the application's output.
    pub server_error: Option<String>,
    /// The statements that wrote after a response, with their tables.
    pub late_writes: BTreeMap<Label, String>,
    /// The routes of the requests that were meant to write, and succeeded, but changed nothing in
    /// their turn.
    pub effectless_routes: BTreeSet<String>,
    pub(super) routes: Routes,
    /// Whether the first request with each signature was done with its response.
    signatures: BTreeMap<Signature, bool>,
    /// Those of the requests that changed nothing.
    idle_signatures: BTreeSet<Signature>,
    body_bytes: usize,
}

impl Selection {
    /// How large the next body may be.
    pub(super) fn room(&self) -> usize {
        BODIES_MAX.saturating_sub(self.body_bytes)
    }

    fn signature(&self, request: &RecordedRequest, steps: &[Step]) -> Signature {
        let labels: BTreeSet<u32> = steps
            .iter()
            .filter(|step| !step.follows_response)
            .map(|step| step.statement.label().0)
            .collect();
        (
            self.routes.of(request, steps),
            BuildHasherDefault::<DefaultHasher>::default().hash_one(labels),
        )
    }

    /// Whether an earlier request like this one did nothing after its response.
    pub(super) fn is_prompt(&self, request: &RecordedRequest, steps: &[Step]) -> bool {
        let signature = self.signature(request, steps);
        self.signatures
            .get(&signature)
            .copied()
            .unwrap_or_else(|| self.idle_signatures.contains(&signature))
    }

    pub(super) fn note_late_writes<'s>(&mut self, steps: impl Iterator<Item = &'s Step>) {
        self.late_writes.extend(
            steps.filter_map(|step| Some((step.statement.label(), step.statement.target.clone()?))),
        );
    }

    /// Returns the name of a request if it is to be checked, and then keeps the state before it.
    /// `keep_checkpoint` gets the checkpoint that is no longer needed.
    pub(super) fn offer(
        &mut self,
        mut observed: Observed,
        settings: &RecordingSettings,
        keep_checkpoint: impl FnOnce(Option<CheckpointId>) -> CheckpointId,
    ) -> Option<String> {
        let signature = self.signature(&observed.request, &observed.run.steps);
        self.bound_rows(&signature, &mut observed);
        let is_selected = self.consider(signature.clone(), &mut observed, &settings.only);
        let is_kept = self.keep_refused(&signature, &observed, &settings.only);
        settings.add_secrets(&observed.request, is_selected || is_kept);
        is_selected.then(|| {
            let replaced = self.remove_repeat(&signature, &observed.request);
            observed.request.checkpoint = keep_checkpoint(replaced);
            self.add(signature, observed, &settings.secrets)
        })
    }

    /// Keeps the first and the last refused request of each kind. Returns whether this is one.
    fn keep_refused(
        &mut self,
        signature: &Signature,
        observed: &Observed,
        only: &[String],
    ) -> bool {
        let Observed { request, run, problem, row_use, .. } = observed;
        let may_be_refused =
            !request.method.is_safe() && (request.is_refused || request.is_incidental);
        let is_replayable = !run.steps.is_empty() && problem.is_none() && is_wanted(request, only);
        // A request that has worked is checked against itself.
        let worked = self
            .selected
            .iter()
            .map(|it| &it.request)
            .filter(|it| !it.is_refused && !it.is_incidental);
        let is_known =
            worked.chain(self.refused.iter().map(|it| &it.request)).any(|it| it.is_same(request));
        let latest = self.selected.last().filter(|_| may_be_refused && is_replayable && !is_known);
        let Some(checkpoint) = latest.map(|it| it.request.checkpoint) else { return false };

        let mut alike =
            (0..self.refused.len()).filter(|index| self.refused[*index].signature == *signature);
        if let Some(merged) = alike.nth(1) {
            self.body_bytes -= self.refused.remove(merged).request.body.len();
        }
        if self.refused.len() == SELECTED_MAX {
            self.summary.leave_out(
                "other refused requests",
                "a recording keeps only so many. Select some with --only",
            );
            return false;
        }
        self.body_bytes += request.body.len();
        let request = RecordedRequest {
            checkpoint,
            needs_earlier_state: true,
            is_refused: false,
            is_incidental: false,
            is_repeat: false,
            ..request.clone()
        };
        self.refused.push(Refused {
            request,
            row_use: row_use.clone(),
            signature: signature.clone(),
        });
        true
    }

    /// Bounds the memory that the rows of all selected requests take.
    fn bound_rows(
        &self,
        signature: &Signature,
        Observed { request, run, problem, .. }: &mut Observed,
    ) {
        let merged = self.alike(signature, request).get(1).map(|index| &self.selected[*index]);
        let held = self.selected.iter().map(|selected| selected.large_write).sum::<usize>()
            - merged.map_or(0, |merged| merged.large_write);
        request.keeps_digests = large_write(run) > VALUES_MAX.saturating_sub(held);
        if request.keeps_digests {
            run.state.changes.iter_mut().for_each(Change::digest_long_values);
        }
        if large_write(run) > DIGESTS_MAX.saturating_sub(held) {
            let limit = DIGESTS_MAX >> 20;
            problem.get_or_insert(format!(
                "the requests before it write {limit} MiB of small rows. Select it with --only"
            ));
        }
    }

    /// The indexes of the selected requests that are like this one: the first, and the last so far.
    fn alike(&self, signature: &Signature, request: &RecordedRequest) -> Vec<usize> {
        let is_alike = |other: &Selected| {
            other.signature == *signature && other.request.is_incidental == request.is_incidental
        };
        (0..self.selected.len()).filter(|index| is_alike(&self.selected[*index])).collect()
    }

    /// Merges the request that was the last of its kind before this one. Returns its checkpoint.
    fn remove_repeat(
        &mut self,
        signature: &Signature,
        request: &RecordedRequest,
    ) -> Option<CheckpointId> {
        let Selected { request, partner, .. } =
            self.selected.remove(*self.alike(signature, request).get(1)?);
        self.body_bytes -= request.body.len() + partner.map_or(0, |partner| partner.body.len());
        self.summary.merged += 1;
        Some(request.checkpoint)
    }

    /// Counts a request, and gives it its route. Returns whether it is to be checked.
    fn consider(&mut self, signature: Signature, observed: &mut Observed, only: &[String]) -> bool {
        let Observed { request, run, writes, problem, has_job, linger, .. } = observed;
        if run.steps.is_empty() && recorded_request::looks_static(&request.method, &request.uri) {
            return false;
        }
        self.summary.requests += 1;
        self.note_late_writes(
            run.steps.iter().filter(|step| step.follows_response && step.has_effect()),
        );

        request.route.clone_from(&signature.0);
        request.former_route = self.routes.former(request, &run.steps);
        self.routes.learn(request, &run.state.changes);
        let is_prompt = !*has_job && linger.is_zero();
        let is_wanted = is_wanted(request, only);
        if !*writes {
            let has_room = self.effectless_routes.len() < LEFT_OUT_MAX;
            if is_wanted && has_room && !request.method.is_safe() && !request.is_refused {
                self.effectless_routes.insert(request.route.clone());
            }
            self.idle_signatures.insert(signature);
            return false;
        }
        self.summary.writing += 1;
        request.is_repeat = !self.alike(&signature, request).is_empty();
        // Incidental requests have a limit of their own, so that they displace no other.
        let peers = self
            .selected
            .iter()
            .map(|other| &other.request)
            .filter(|other| !other.is_repeat && other.is_incidental == request.is_incidental);
        let is_full = (!request.is_repeat && peers.count() == SELECTED_MAX).then(|| format!("a recording checks at most {SELECTED_MAX} different requests. Select some with --only"));
        if !is_wanted {
            self.summary.filtered += 1;
            self.signatures.insert(signature, is_prompt);
        } else if let Some(reason) = problem.clone().or(is_full) {
            let name = if self.summary.left_out.len() < LEFT_OUT_MAX {
                &request.route
            } else {
                "other requests"
            };
            self.summary.leave_out(name, &reason);
        } else {
            self.signatures.entry(signature).or_insert(is_prompt);
            return true;
        }
        false
    }

    /// Returns its name so far.
    fn add(
        &mut self,
        signature: Signature,
        Observed { request, run, has_job, linger, row_use, .. }: Observed,
        secrets: &Secrets,
    ) -> String {
        let first = self.alike(&signature, &request).first().map(|index| &self.selected[*index]);
        let name = request.route.clone() + first.map_or("", |_| REPEAT_SUFFIX);
        let mut calibration = Calibration { must_watch: has_job, ..Calibration::default() };
        calibration.timing.linger = linger;
        // The recorder may not have waited for the later work of a repeat.
        if let Some(first) = first {
            calibration = calibration.merge(&first.calibration);
        }
        calibration.timing.occurrences = run
            .trace
            .iter()
            .map(|(traced, _)| (traced.id.label, traced.id.occurrence + 1))
            .collect();
        // An empty map would say that no operation has reached the test database yet.
        calibration.timing.occurrences.entry(Label::default()).or_default();
        self.body_bytes += request.body.len();
        self.selected.push(Selected {
            name: name.clone(),
            replacement: Replacement::of(&request, &run),
            traits: variants::traits(&request, &run.steps, secrets),
            request,
            partner: None,
            calibration,
            tables: WrittenTables::of(&run),
            large_write: large_write(&run),
            signature,
            row_use,
        });
        name
    }

    /// Names the variants of each route once all are known, and keeps those that `only` selects.
    pub(crate) fn name_variants(&mut self, only: &[String]) {
        let mut routes: BTreeMap<&String, Vec<&Selected>> = BTreeMap::new();
        for first in self.selected.iter().filter(|selected| !selected.request.is_repeat) {
            routes.entry(&first.request.route).or_default().push(first);
        }
        let mut names = BTreeMap::new();
        for (route, firsts) in routes {
            let hash =
                |first: &Selected| first.signature.1 ^ u64::from(first.request.is_incidental);
            let variants =
                Vec::from_iter(firsts.iter().map(|first| (&first.traits[..], hash(first))));
            for (first, suffix) in firsts.iter().zip(variants::suffixes(&variants)) {
                let indexes = self.alike(&first.signature, &first.request).into_iter();
                names.extend(
                    indexes.zip(["", REPEAT_SUFFIX].map(|last| format!("{route}{suffix}{last}"))),
                );
            }
        }
        for (index, name) in names {
            self.selected[index].name = name;
        }
        let count = self.selected.len();
        self.selected.retain(|it| only.is_empty() || only.iter().any(|wanted| it.matches(wanted)));
        self.summary.filtered += count - self.selected.len();
        if only.is_empty() {
            self.mark_resets();
        }
    }

    fn mark_resets(&mut self) {
        let others = self
            .selected
            .iter()
            .filter(|selected| selected.replacement.is_none() && !selected.request.is_incidental);
        let written = others.flat_map(|selected| selected.tables.all.clone()).collect();
        for Selected { request, replacement, .. } in &mut self.selected {
            request.may_be_reset = replacement.as_ref().is_some_and(|it| it.may_be_reset(&written));
            if request.may_be_reset {
                self.summary.leave_out(&request.route, POSSIBLE_RESET);
            }
        }
    }

    /// Counts the other buyer's request. `is_wanted` is whether the one before it was selected.
    pub(super) fn add_partner(
        &mut self,
        Observed { request, run, problem, .. }: Observed,
        settings: &RecordingSettings,
        is_wanted: bool,
    ) {
        settings.add_secrets(&request, is_wanted);
        self.summary.requests += 1;
        let route = self.routes.of(&request, &run.steps);
        let former_route = self.routes.former(&request, &run.steps);
        self.routes.learn(&request, &run.state.changes);
        let Some(first) = self.selected.last_mut().filter(|_| is_wanted) else { return };
        if let Some(reason) = problem {
            return self.summary.leave_out(&route, &reason);
        }
        self.body_bytes += request.body.len();
        // It came second, and may have been refused. In the state before both, it gets the first one's response.
        let response = if route == first.request.route { &first.request } else { &request };
        let RecordedRequest { status, is_refused, location, behavior, .. } = response.clone();
        first.partner = Some(RecordedRequest {
            route,
            former_route,
            checkpoint: first.request.checkpoint,
            is_incidental: first.request.is_incidental,
            is_repeat: first.request.is_repeat,
            status,
            is_refused,
            location,
            behavior,
            ..request
        });
    }

    /// How many of the selected requests are checked first.
    pub(crate) fn primary_count(&self) -> usize {
        self.selected.iter().filter(|selected| selected.request.is_primary()).count()
    }

    /// The table that many of the selected requests write and nothing else, with their number.
    pub(crate) fn dominant_table(&self) -> Option<(&String, usize)> {
        let mut counts: BTreeMap<&String, usize> = BTreeMap::new();
        for tables in self
            .selected
            .iter()
            .map(|selected| &selected.tables.all)
            .filter(|tables| tables.len() == 1)
        {
            tables.iter().for_each(|table| *counts.entry(table).or_default() += 1);
        }
        counts
            .into_iter()
            .max_by_key(|(_, count)| *count)
            .filter(|(_, count)| *count >= DOMINANT_MIN)
    }

    /// The routes of the requests that changed something.
    pub(crate) fn routes(&self) -> Vec<String> {
        Vec::from_iter(
            self.signatures.keys().map(|(route, _)| route.clone()).collect::<BTreeSet<_>>(),
        )
    }
}

/// The bytes of the rows that a run has written, or 0 if they are few.
fn large_write(run: &History) -> usize {
    let size = run.state.changes.iter().map(Change::size).sum();
    if size < LARGE_WRITE { 0 } else { size }
}

fn is_wanted(request: &RecordedRequest, only: &[String]) -> bool {
    only.is_empty()
        || only.iter().any(|name| has_route(request, name.split(" [").next().unwrap_or(name)))
}

/// Whether a value of `--only` is the route of a request, its former route, or its procedure. Former
/// names may end in a number.
fn has_route(request: &RecordedRequest, name: &str) -> bool {
    let route = name.split(" (").next().unwrap_or(name).split(" #").next();
    [Some(&*request.route), Some(&*request.former_route), request.route.split(' ').nth(2)]
        .contains(&route)
}

pub(crate) struct WrittenTables {
    pub all: BTreeSet<String>,
    pub before_response: BTreeSet<String>,
}

impl WrittenTables {
    pub(crate) fn of(run: &History) -> Self {
        let writes = || run.steps.iter().filter(|step| step.has_effect());
        let table = |step: &Step| step.statement.target.clone();
        Self {
            all: writes().filter_map(table).collect(),
            before_response: writes()
                .filter(|step| !step.follows_response)
                .filter_map(table)
                .collect(),
        }
    }
}
