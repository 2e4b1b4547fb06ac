//! Controls the candidates of a leader election: real processes, which are killed, paused or told
//! to resign.

use nix::{sys::signal::Signal, unistd::Pid};
use tokio::time::Duration;

use crate::{
    Harness, ScenarioError,
    harness::race::{
        buyer_plan::Plan,
        worker_pool::WorkerPool,
        worker_process::{WorkerCommand, WorkerEvent},
    },
};
use locklab_report::timeline::Mark;
use locklab_shop::{measure::clock, shop::leader::LeaderEvent};

/// The maximum number of attempts to pause a leader in the middle of a job.
const STOPS_MAX: u32 = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LeaderFault {
    Kill,
    /// SIGSTOP stops the leader in the middle of its work. SIGCONT follows when another leads.
    Stop,
    Resign,
}

/// A fault injected into a leader, and the resulting handover.
#[derive(Debug, Clone, Copy)]
pub struct Handover {
    pub fault: LeaderFault,
    /// The time until another leader was elected.
    pub gap: Duration,
    /// What happened to the work of a leader that was stopped; `None` for the others.
    pub late: Option<StaleWrite>,
}

/// The outcome of a stale leader's write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StaleWrite {
    /// The store accepted the write.
    Accepted,
    /// The store rejected the write, because it has seen a newer fencing token.
    Fenced,
    /// The leader was not stopped in the middle of any work.
    Missed,
}

pub struct Election {
    candidates: WorkerPool,
    /// The plan that every candidate gets.
    plan: Plan,
    /// The faults injected into each candidate, with their times.
    marks: Vec<Vec<Mark>>,
    leader: usize,
    from_ns: u64,
}

/// What is known at the end of an election, apart from the history.
pub struct ElectionLog {
    /// When the election began, in nanoseconds by the machine's clock.
    pub from_ns: u64,
    /// When all candidates were asked to resign, in nanoseconds by the machine's clock.
    pub until_ns: u64,
    /// The process of each candidate, and what was done to it.
    pub lanes: Vec<(Pid, Vec<Mark>)>,
}

impl Election {
    /// Starts the candidates, and waits until one of them leads.
    pub async fn start(
        harness: &Harness,
        plan: Plan,
        candidates: u8,
    ) -> Result<Self, ScenarioError> {
        let marks = Vec::new();
        let from_ns = clock::now_ns();
        let mut election =
            Self { candidates: WorkerPool::new(harness), plan, marks, leader: 0, from_ns };
        for _ in 0..candidates {
            election.join().await?;
        }
        let works = |_, _, leader_event| leader_event == Some(LeaderEvent::Done);
        election.until("a leader completes a task", works).await?;
        Ok(election)
    }

    /// Adds a candidate. When this returns, the candidate is campaigning.
    async fn join(&mut self) -> Result<(), ScenarioError> {
        let index = self.candidates.spawn()?;
        self.marks.push(Vec::new());
        self.candidates.send(index, &WorkerCommand::Plans(vec![self.plan.clone()])).await?;
        self.until("a candidate is ready", |worker, _, leader_event| {
            worker == index && leader_event.is_none()
        })
        .await?;
        self.candidates.send(index, &WorkerCommand::Start { at_ns: clock::now_ns() }).await
    }

    /// Waits for a message that `predicate` accepts. It gets the candidate's number, the time and
    /// the event, which is `None` for the ready message.
    async fn until(
        &mut self,
        what: &str,
        mut predicate: impl FnMut(usize, u64, Option<LeaderEvent>) -> bool,
    ) -> Result<(u64, Option<LeaderEvent>), ScenarioError> {
        let leader = &mut self.leader;
        let on_event = |worker, event| {
            let (at_ns, leader_event) = match event {
                WorkerEvent::Career { at_ns, career: leader_event } => (at_ns, Some(leader_event)),
                _ => (0, None),
            };
            if matches!(leader_event, Some(LeaderEvent::Elected { .. })) {
                *leader = worker;
            }
            predicate(worker, at_ns, leader_event).then_some((at_ns, leader_event))
        };
        self.candidates.until(what, on_event).await
    }

    /// Records a fault injected into a candidate now.
    fn mark(&mut self, candidate: usize, letter: char) -> u64 {
        let at_ns = clock::now_ns();
        self.marks[candidate].push(Mark { at_ns, letter });
        at_ns
    }

    /// Kills the leader, pauses the next one, and makes the third resign.
    pub async fn round(&mut self) -> Result<Vec<Handover>, ScenarioError> {
        let mut handovers = Vec::new();
        for fault in [LeaderFault::Kill, LeaderFault::Stop, LeaderFault::Resign] {
            handovers.push(self.inject(fault).await?);
        }
        Ok(handovers)
    }

    /// Injects a fault into the leader, and waits until another one leads and has done some work.
    async fn inject(&mut self, fault: LeaderFault) -> Result<Handover, ScenarioError> {
        let leader = self.leader;
        let since_ns = match fault {
            LeaderFault::Stop => return self.pause_leader_mid_job().await,
            LeaderFault::Kill => {
                let at_ns = self.mark(leader, 'K');
                self.candidates.signal(leader, Signal::SIGKILL)?;
                at_ns
            }
            LeaderFault::Resign => {
                let at_ns = self.mark(leader, 'R');
                self.candidates.disconnect(leader);
                at_ns
            }
        };
        let gap = self.until_successor(since_ns).await?;
        self.join().await?;
        Ok(Handover { fault, gap, late: None })
    }

    /// Pauses leaders until one is caught in the middle of a job, at most [`STOPS_MAX`] times.
    async fn pause_leader_mid_job(&mut self) -> Result<Handover, ScenarioError> {
        let mut stops = 1;
        loop {
            let (gap, late) = self.stop().await?;
            if late != StaleWrite::Missed || stops == STOPS_MAX {
                return Ok(Handover { fault: LeaderFault::Stop, gap, late: Some(late) });
            }
            stops += 1;
        }
    }

    /// Pauses the leader in the middle of a job, until its successor has completed one.
    async fn stop(&mut self) -> Result<(Duration, StaleWrite), ScenarioError> {
        let now_ns = clock::now_ns();
        let leader = self.leader;
        let begins = |worker, at_ns, leader_event| {
            worker == leader && leader_event == Some(LeaderEvent::Begun) && at_ns > now_ns
        };
        self.until("the leader starts a task", begins).await?;
        let stopped_ns = self.mark(leader, 'S');
        self.candidates.signal(leader, Signal::SIGSTOP)?;
        let until_successor = self.until_successor(stopped_ns).await;
        let resumed_ns = self.mark(leader, 'C');
        self.candidates.signal(leader, Signal::SIGCONT)?;
        let gap = until_successor?;
        let is_late = |worker, at_ns, leader_event| {
            let ends = matches!(
                leader_event,
                Some(LeaderEvent::Done | LeaderEvent::Fenced | LeaderEvent::Deposed)
            );
            worker == leader && ends && at_ns > resumed_ns
        };
        let late = match self.until("the paused leader resumes", is_late).await? {
            (_, Some(LeaderEvent::Done)) => StaleWrite::Accepted,
            (_, Some(LeaderEvent::Fenced)) => StaleWrite::Fenced,
            _ => StaleWrite::Missed,
        };
        Ok((gap, late))
    }

    /// Waits until a leader that was elected after `since_ns` works. Returns the time to its
    /// election.
    async fn until_successor(&mut self, since_ns: u64) -> Result<Duration, ScenarioError> {
        let is_next = |_, at_ns, leader_event| {
            matches!(leader_event, Some(LeaderEvent::Elected { .. })) && at_ns > since_ns
        };
        let (elected_ns, _) = self.until("a new leader is elected", is_next).await?;
        let leader = self.leader;
        let works =
            |worker, _, leader_event| worker == leader && leader_event == Some(LeaderEvent::Done);
        self.until("the new leader completes a task", works).await?;
        Ok(Duration::from_nanos(elected_ns - since_ns))
    }

    /// Makes all candidates resign, and waits until their records have reached the store.
    pub async fn end(self) -> Result<ElectionLog, ScenarioError> {
        let until_ns = clock::now_ns();
        let lanes = self.candidates.pids().zip(self.marks).collect();
        self.candidates.end().await?;
        Ok(ElectionLog { from_ns: self.from_ns, until_ns, lanes })
    }
}
