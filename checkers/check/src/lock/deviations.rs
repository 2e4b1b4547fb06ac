//! The schedules of the search: where it starts, and what it tries at each step that it discovers.
//!
//! A worker's next step depends on the replies that it has had. So each step first gets every kind
//! of reply, arrives once while another worker holds the lock, and is followed once by a crash. A
//! step counts as new if it, the step before it, or that step's reply is new. The remaining budget
//! repeats these deviations on each longer path to a step.

use crate::{
    engine::scheduler::{self, Actor, Change, Deviation, StepId, Trace, frontier},
    lock::{
        trial::Trial,
        worker_history::{Delivery, Phase, ReplyKind},
    },
};

pub(crate) type Schedule = scheduler::Schedule<Label, Action>;
pub(crate) type Candidate = frontier::Candidate<Goal, Plan>;

/// The start states. Nothing else is searched if they fail.
pub(crate) const RANK_START: u8 = 0;
pub(crate) const RANK_NEW_STEP: u8 = 1;
pub(crate) const RANK_NEW_PATH: u8 = 2;

/// The bound on deviations, including those that arrange the start state.
const DEVIATIONS_MAX: usize = 6;
/// Later turns of a retry loop are not reached reliably, and show nothing new.
const OCCURRENCES_MAX: usize = 3;
/// How many of the commands that set up a connection get a late reply.
const SETUP_COMMANDS_MAX: usize = 3;

const OOM: &str = "OOM command not allowed when used memory > 'maxmemory'.";
const READONLY: &str = "READONLY You can't write against a read only replica.";

/// What no budget makes the search try, for the report.
pub(crate) fn bounds() -> String {
    format!(
        "A schedule has at most {DEVIATIONS_MAX} switches and faults, and 2 Redis faults. None is \
         placed after repetition {OCCURRENCES_MAX} of a command, after setup command \
         {SETUP_COMMANDS_MAX}, at a later renewal, or at an unrelated command during the work"
    )
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Label {
    /// The process starts.
    Start,
    Command(Phase, String),
    /// Its call of `/read` arrives.
    Read,
    /// Its work ends: `/read` returns.
    Work,
    /// Its call of `/write` arrives.
    Write,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Action {
    /// Every lease expires.
    Expire,
    /// The worker is killed, and later every lease expires.
    Crash,
    /// The worker's work lasts until it has renewed its lease.
    WorkUntilRenewal,
    /// No other worker runs until this one gets the lock or gives up.
    AwaitAcquireResult,
    /// A fault of this command only.
    Deliver(Delivery),
    /// The reply to this setup command, such as `SELECT`, arrives after the worker's timeout.
    DelaySetupReply(usize),
    /// From now on, the worker's connections are refused.
    Refuse,
    /// From now on, the worker gets no reply.
    Blackhole,
    /// From now on, the worker gets `-LOADING`.
    Loading,
}

impl Action {
    /// Whether a worker may take all of `--patience` to react to it.
    pub(crate) fn may_block_until_timeout(self) -> bool {
        matches!(
            self,
            Self::AwaitAcquireResult
                | Self::Deliver(Delivery::DelayReply)
                | Self::DelaySetupReply(_)
                | Self::Refuse
                | Self::Blackhole
                | Self::Loading
        )
    }

    /// Whether it is more than an order or a pace that healthy workers may have.
    fn is_fault(self) -> bool {
        !matches!(self, Self::WorkUntilRenewal | Self::AwaitAcquireResult)
    }

    pub(crate) fn is_redis_fault(self) -> bool {
        !matches!(
            self,
            Self::Expire | Self::Crash | Self::WorkUntilRenewal | Self::AwaitAcquireResult
        )
    }
}

/// A schedule that runs in real time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Timing {
    /// A holder is killed, and others keep using the lock.
    Traffic,
    /// The oldest holder of a semaphore releases, and the time of its expiry passes.
    OldestReleases,
    /// It is killed instead.
    OldestCrashes,
    /// A worker gets the lock after a long wait.
    LongWait,
}

/// A schedule, and the trial that it counts for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Plan {
    pub schedule: Schedule,
    pub trial: Trial,
    /// Replaces the schedule.
    pub timing: Option<Timing>,
}

impl Plan {
    pub(crate) fn may_block_until_timeout(&self) -> bool {
        self.schedule.actions().any(|action| action.may_block_until_timeout())
    }

    /// How many crashes, expiries and Redis faults it injects.
    pub(crate) fn faults(&self) -> usize {
        let has_crash = matches!(self.timing, Some(Timing::Traffic | Timing::OldestCrashes));
        self.schedule.actions().filter(|action| action.is_fault()).count() + usize::from(has_crash)
    }

    /// The same order of workers, with nothing going wrong.
    pub(crate) fn without_faults(&self) -> Self {
        let mut plan = self.clone();
        let is_fault = |change: &_| matches!(change, Change::Inject(it) if Action::is_fault(*it));
        plan.schedule.deviations.retain(|deviation| !is_fault(&deviation.change));
        plan
    }
}

/// The circumstances and the result of a step in a run.
#[derive(Debug, Clone, Default)]
pub(crate) struct StepFacts {
    /// Another worker that was in its critical section, with a lease that had not expired.
    pub holder: Option<Actor>,
    /// Whether another worker was waiting for the lock.
    pub has_waiter: bool,
    pub is_after_expiry: bool,
    /// For a command only.
    pub reply: Option<ReplyKind>,
    pub mutates: bool,
    pub is_lock_command: bool,
    /// Whether a timer sent it while the worker was kept waiting. Another run may not have it.
    pub is_timer_driven: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Move {
    /// Another worker tries to enter, and stays in its critical section if it does.
    Contend,
    /// The same, after the leases have expired.
    ExpireAndContend,
    /// The same, but the other worker is already waiting when they expire.
    WaitAndExpire,
    /// Another worker runs to its end.
    Overtake,
    /// The holder runs to its end, so that this step finds the lock free.
    AwaitRelease,
    Inject(Action),
}

type Path = Vec<(Label, ReplyKind)>;

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Goal {
    Start(Plan),
    /// A move before a step, after the end of a path.
    Step {
        action: Move,
        label: Label,
        path: Path,
        is_held: bool,
        has_waiter: bool,
        /// Whether the worker got the lock by waiting.
        has_waited: bool,
    },
    /// The same after a whole path, with or without an expiry.
    Path {
        action: Move,
        label: Label,
        path: Path,
        is_held: bool,
        is_after_expiry: bool,
    },
    /// A third worker tries the lock after this step changed Redis during another's work.
    Probe {
        label: Label,
        path: Path,
        is_after_expiry: bool,
        has_waited: bool,
    },
}

/// The lock is free and then released, or a live worker holds it.
pub(crate) fn prerequisites() -> Vec<Candidate> {
    vec![
        start(RANK_START, Trial::Release, 2, Vec::new()),
        start(RANK_START, Trial::Held, 1, vec![held()]),
    ]
}

/// The start states that need no discovered step.
pub(crate) fn extra_start_states(setup_commands: usize, holders: u8) -> Vec<Candidate> {
    let inject = |actor, label, action| before(actor, label, Change::Inject(action));
    let starts = [
        (Trial::Held, 1, vec![held(), inject(1, Label::Start, Action::AwaitAcquireResult)]),
        (Trial::Down, 1, vec![held(), inject(1, Label::Start, Action::Refuse)]),
        (Trial::Crash, 1, vec![inject(0, Label::Work, Action::Crash)]),
        (Trial::Handover, 2, vec![inject(0, Label::Work, Action::Crash)]),
        (Trial::LateRenewal, 1, vec![inject(0, Label::Read, Action::WorkUntilRenewal)]),
    ];
    let delays = (0..setup_commands.min(SETUP_COMMANDS_MAX)).map(|number| {
        (Trial::Down, 1, vec![held(), inject(1, Label::Start, Action::DelaySetupReply(number))])
    });
    // The release of a permit may free more than one.
    let refilled = (Trial::Handover, 2, vec![before(1, Label::Work, contend(2))]);
    let starts = starts.into_iter().chain(delays).chain((holders > 1).then_some(refilled));
    starts
        .map(|(trial, actors, deviations)| start(RANK_NEW_STEP, trial, actors, deviations))
        .chain([Timing::Traffic, Timing::OldestReleases, Timing::OldestCrashes].map(timed))
        .collect()
}

fn timed(timing: Timing) -> Candidate {
    let trial = if timing == Timing::Traffic { Trial::Crash } else { Trial::Handover };
    let schedule = Schedule { actors: 0, deviations: Vec::new() };
    let item = Plan { schedule, trial, timing: Some(timing) };
    candidate(RANK_NEW_STEP, Goal::Start(item.clone()), item)
}

fn candidate(rank: u8, goal: Goal, item: Plan) -> Candidate {
    Candidate { rank, group: item.trial as u8, goal, item }
}

fn held() -> Deviation<Label, Action> {
    before(0, Label::Work, contend(1))
}

fn contend(to: Actor) -> Change<Label, Action> {
    Change::Switch { to, until: Some(Label::Work) }
}

fn before(actor: Actor, label: Label, change: Change<Label, Action>) -> Deviation<Label, Action> {
    Deviation { before: StepId { actor, label, occurrence: 0 }, change }
}

fn start(
    rank: u8,
    trial: Trial,
    actors: usize,
    deviations: Vec<Deviation<Label, Action>>,
) -> Candidate {
    let item = Plan { schedule: Schedule { actors, deviations }, trial, timing: None };
    candidate(rank, Goal::Start(item.clone()), item)
}

/// What one worker has done before a step.
#[derive(Default, Clone)]
struct Progress {
    /// Its commands and their replies, without repetitions.
    path: Path,
    has_mutated: bool,
    /// Whether its last command changed Redis.
    has_just_mutated: bool,
    /// Whether it has met another holder.
    has_waited: bool,
    /// Whether it has then entered. A retry may store another token or TTL than the first try.
    is_former_waiter: bool,
}

/// The schedules that branch off a run without findings.
pub(crate) fn branches(
    plan: &Plan,
    trace: &Trace<Label>,
    facts: &[StepFacts],
    is_run_once: bool,
) -> Vec<Candidate> {
    let mut workers = vec![Progress::default(); plan.schedule.all_actors()];
    let mut candidates = Vec::new();
    for (index, ((step, _), facts)) in trace.steps.iter().zip(facts).enumerate() {
        // The client repeats such a command at once, and the repetition is branched at.
        if facts.reply == Some(ReplyKind::NoScript) {
            continue;
        }
        let progress = &mut workers[step.actor];
        let point =
            BranchPoint { plan, trace, index, label: &step.label, facts, progress, is_run_once };
        if facts.is_timer_driven {
            continue;
        }
        if step.occurrence < OCCURRENCES_MAX {
            candidates.extend(point.moves().into_iter().flat_map(|it| point.candidates(it)));
            candidates.extend(point.probe());
        }
        progress.has_waited |= facts.holder.is_some();
        if step.label == Label::Read && progress.has_waited {
            progress.is_former_waiter = true;
            candidates.push(timed(Timing::LongWait));
        }
        if let Some(reply) = facts.reply {
            let entry = (step.label.clone(), reply);
            progress.path.retain(|earlier| *earlier != entry);
            progress.path.push(entry);
            progress.has_mutated |= facts.mutates;
            progress.has_just_mutated = facts.mutates;
        }
    }
    candidates.retain(|it| it.item.schedule.deviations.len() <= DEVIATIONS_MAX);
    candidates
}

/// A step of a run, at which other schedules can deviate.
struct BranchPoint<'a> {
    plan: &'a Plan,
    trace: &'a Trace<Label>,
    index: usize,
    label: &'a Label,
    facts: &'a StepFacts,
    progress: &'a Progress,
    is_run_once: bool,
}

impl BranchPoint<'_> {
    fn earlier_actions(&self) -> Vec<Action> {
        self.plan.schedule.branch(self.trace, self.index, Vec::new()).actions().copied().collect()
    }

    /// The moves that can make a difference here.
    fn moves(&self) -> Vec<Move> {
        let phase = match self.label {
            Label::Start | Label::Read => return Vec::new(),
            // Unrelated traffic during the work, such as a heartbeat, comes at random times.
            Label::Command(Phase::Work, _) if !self.facts.is_lock_command => return Vec::new(),
            Label::Command(phase, _) => Some(*phase),
            Label::Work | Label::Write => None,
        };
        let is_held = self.facts.holder.is_some();
        let is_first = self.progress.path.is_empty();
        let mut moves = Vec::new();
        if !is_held {
            // Even a first command can be out of date, if it carries a clock reading.
            moves.push(Move::Contend);
            moves.extend(phase.filter(|_| !is_first).map(|_| Move::Overtake));
        }
        if is_held && !is_first && phase == Some(Phase::Acquire) {
            moves.push(Move::AwaitRelease);
        }
        if phase.is_some() && self.progress.has_mutated && !is_held {
            moves.extend([Move::ExpireAndContend, Move::Inject(Action::Expire)]);
            moves.extend(self.progress.is_former_waiter.then_some(Move::WaitAndExpire));
        }
        if self.progress.has_just_mutated || self.facts.has_waiter && *self.label == Label::Work {
            moves.push(Move::Inject(Action::Crash));
        }
        let Some(phase) = phase else { return moves };
        let mut faults =
            vec![Action::Deliver(Delivery::LoseReply), Action::Deliver(Delivery::Reject(READONLY))];
        // A first command that never arrives does most harm while another worker holds the lock.
        if is_held || !is_first {
            faults.push(Action::Deliver(Delivery::Drop));
            // A holder that loses Redis for good is a limit of every lease.
            if phase == Phase::Acquire
                && !self
                    .earlier_actions()
                    .iter()
                    .any(|it| it.may_block_until_timeout() || it.is_redis_fault())
            {
                let oom = Action::Deliver(Delivery::Reject(OOM));
                let late = Action::Deliver(Delivery::DelayReply);
                faults.extend([oom, late, Action::Refuse, Action::Blackhole, Action::Loading]);
            }
        }
        moves.extend(faults.into_iter().map(Move::Inject));
        moves
    }

    /// A move as the first at a new step, and as the first on a new path.
    fn candidates(&self, action: Move) -> Vec<Candidate> {
        let faults = self.earlier_actions().iter().filter(|it| it.is_redis_fault()).count();
        let is_fault = matches!(action, Move::Inject(action) if action.is_redis_fault());
        if is_fault && faults > 1 {
            return Vec::new();
        }
        let item = self.plan(action);
        // Without a command between them, the end of the work and the write are the same moment.
        let label = if *self.label == Label::Write { Label::Work } else { self.label.clone() };
        let is_held = self.facts.holder.is_some();
        let mut candidates = Vec::new();
        let is_essential = match action {
            // A finished worker leaves a lock as it found it, but not a run-once guard.
            Move::Overtake => self.is_run_once,
            Move::Inject(Action::Expire) => false,
            _ if is_fault => {
                faults == 0 && (self.facts.is_lock_command || self.progress.path.is_empty())
            }
            _ => true,
        };
        if is_essential {
            let has_waiter = self.facts.has_waiter
                && action == Move::Inject(Action::Crash)
                && label == Label::Work;
            let goal = Goal::Step {
                action,
                label: label.clone(),
                path: self.last_command(),
                is_held,
                has_waiter,
                has_waited: self.progress.is_former_waiter,
            };
            candidates.push(candidate(RANK_NEW_STEP, goal, item.clone()));
        }
        if !item.may_block_until_timeout() {
            let path = self.progress.path.clone();
            let is_after_expiry = self.facts.is_after_expiry && !is_fault;
            let goal = Goal::Path { action, label, path, is_held, is_after_expiry };
            candidates.push(candidate(RANK_NEW_PATH, goal, item));
        }
        candidates
    }

    fn last_command(&self) -> Path {
        Vec::from_iter(self.progress.path.last().cloned())
    }

    fn plan(&self, action: Move) -> Plan {
        let contender = self.trace.started_by(self.index);
        let changes = match action {
            Move::Contend => vec![contend(contender)],
            Move::ExpireAndContend => vec![Change::Inject(Action::Expire), contend(contender)],
            Move::WaitAndExpire => {
                vec![contend(contender), Change::Inject(Action::Expire), contend(contender)]
            }
            Move::Overtake => vec![Change::Switch { to: contender, until: None }],
            Move::AwaitRelease => {
                vec![Change::Switch { to: self.facts.holder.unwrap_or(contender), until: None }]
            }
            Move::Inject(action) => vec![Change::Inject(action)],
        };
        let schedule = self.plan.schedule.branch(self.trace, self.index, changes);
        let is_faulty = schedule.actions().any(|action| action.is_redis_fault());
        let is_late = matches!(
            action,
            Move::ExpireAndContend | Move::WaitAndExpire | Move::Inject(Action::Expire)
        );
        let trial = match self.label {
            _ if action == Move::Inject(Action::Crash) => Trial::Crash,
            Label::Command(Phase::Work, _) if is_late => Trial::LateRenewal,
            Label::Command(Phase::Release, _) if is_late => Trial::LateRelease,
            _ if is_faulty => Trial::Down,
            Label::Command(Phase::Release, _) => Trial::LateRelease,
            Label::Command(Phase::Work, _) | Label::Write => Trial::EarlyRelease,
            _ if self.progress.has_waited || self.facts.is_after_expiry => Trial::Handover,
            Label::Command(Phase::Acquire, _) => Trial::Race,
            _ => Trial::Held,
        };
        Plan { schedule, trial, timing: None }
    }

    /// If this step changed Redis while another worker held the lock, a third worker shows whether
    /// the lock still holds.
    fn probe(&self) -> Option<Candidate> {
        let holder = self.facts.holder.filter(|_| self.facts.mutates)?;
        let mut later = self.trace.steps.iter().enumerate().skip(self.index);
        let (index, _) = later.find(|(_, (step, _))| step.actor == holder)?;
        let changes = vec![contend(self.trace.started_by(index))];
        let schedule = self.plan.schedule.branch(self.trace, index, changes);
        let is_after_expiry = self.facts.is_after_expiry;
        let goal = Goal::Probe {
            label: self.label.clone(),
            path: self.last_command(),
            is_after_expiry,
            has_waited: self.progress.is_former_waiter,
        };
        Some(candidate(RANK_NEW_STEP, goal, Plan { schedule, ..self.plan.clone() }))
    }
}
