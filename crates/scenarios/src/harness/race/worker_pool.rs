//! Spawns and controls the worker processes of a race. Each re-executes this binary, exchanges JSON
//! lines over standard input and output, and exits at EOF.

use std::{io, process::Stdio};

use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    process::{Child, Command},
    sync::mpsc,
    time::{self, Duration},
};

use super::{
    buyer_plan::Plan,
    worker_process::{WorkerCommand, WorkerEvent},
};
use crate::{AGAIN, Harness, ScenarioError};
use locklab_report::RunEntry;
use locklab_shop::measure::{clock, proc};

/// The message timeout: several times what the slowest lock needs to become free.
const MESSAGE_TIMEOUT: Duration = Duration::from_secs(60);
/// The error if a worker exits early. Its own standard error has the cause.
const GONE: &str = "a worker process exited early";
/// The start delay, which lets the start message reach all workers.
pub const START: Duration = Duration::from_millis(20);

/// The worker processes, and their messages.
pub struct BuyerProcesses {
    environment: Vec<(&'static str, String)>,
    members: Vec<Member>,
    /// The message timeout for the current plans.
    patience: Duration,
    /// The number of buyers that have not finished.
    out: usize,
    sender: mpsc::Sender<(usize, Option<WorkerEvent>)>,
    told: mpsc::Receiver<(usize, Option<WorkerEvent>)>,
}

struct Member {
    child: Child,
    pid: Pid,
    /// Whether the worker was killed or asked to exit.
    is_dismissed: bool,
}

impl BuyerProcesses {
    /// Creates an empty set of processes.
    pub fn new(harness: &Harness) -> Self {
        let (sender, told) = mpsc::channel(1_024);
        Self {
            // For a duplicate name the last value wins, which is that of an embedded server.
            environment: [&harness.config.environment()[..], &harness.lab.reach[..]].concat(),
            members: Vec::new(),
            patience: MESSAGE_TIMEOUT,
            out: 0,
            sender,
            told,
        }
    }

    /// Starts a process for each list of plans, and waits until all are ready.
    pub async fn start(harness: &Harness, hands: Vec<Vec<Plan>>) -> Result<Self, ScenarioError> {
        let mut processes = Self::new(harness);
        for _ in &hands {
            processes.hire()?;
        }
        processes.deal(hands).await?;
        Ok(processes)
    }

    /// Starts another process, and returns its number.
    pub fn hire(&mut self) -> Result<usize, ScenarioError> {
        let mut command = Command::from(locklab_cli::again(&self.environment)?);
        command.arg("buyers");
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        // Ctrl-C in a terminal only reaches this process. Workers exit when their input closes.
        command.process_group(0).kill_on_drop(true);
        let mut child = command.spawn()?;
        let gone = || io::Error::from(io::ErrorKind::BrokenPipe);
        let stdout = child.stdout.take().ok_or_else(gone)?;
        let pid = child.id().and_then(|pid| i32::try_from(pid).ok()).ok_or_else(gone)?;
        let (index, sender) = (self.members.len(), self.sender.clone());
        tokio::spawn(async move {
            let mut lines = BufReader::new(stdout).lines();
            while let Ok(Some(line)) = lines.next_line().await {
                let Ok(told) = serde_json::from_str(&line) else { continue };
                if sender.send((index, Some(told))).await.is_err() {
                    return;
                }
            }
            sender.send((index, None)).await.ok();
        });
        self.members.push(Member { child, pid: Pid::from_raw(pid), is_dismissed: false });
        Ok(index)
    }

    /// Gives each process its plans, and waits until all are ready.
    pub async fn deal(&mut self, hands: Vec<Vec<Plan>>) -> Result<(), ScenarioError> {
        let longest = hands.iter().flatten().map(Plan::longest).max();
        self.patience = MESSAGE_TIMEOUT + longest.unwrap_or_default();
        let mut unready = hands.len();
        for (index, plans) in hands.into_iter().enumerate() {
            self.out += plans.len();
            self.say(index, &WorkerCommand::Plans(plans)).await?;
        }
        let are_ready = |_, told| {
            unready -= usize::from(matches!(told, WorkerEvent::Ready));
            (unready == 0).then_some(())
        };
        self.until("all worker processes are ready", are_ready).await
    }

    /// Makes all buyers start at the same instant.
    pub async fn go(&mut self) -> Result<(), ScenarioError> {
        let at_ns = clock::now_ns() + START.as_nanos() as u64;
        for index in 0..self.members.len() {
            self.say(index, &WorkerCommand::Start { at_ns }).await?;
        }
        Ok(())
    }

    /// Makes all buyers start at the same instant, and waits for their purchases.
    pub async fn race(&mut self) -> Result<Vec<RunEntry>, ScenarioError> {
        self.go().await?;
        self.entries().await
    }

    /// Sends a message to a process, in one line.
    pub async fn say(&mut self, index: usize, what: &WorkerCommand) -> Result<(), ScenarioError> {
        let mut line = serde_json::to_vec(what).map_err(io::Error::from)?;
        line.push(b'\n');
        if let Some(stdin) = &mut self.members[index].child.stdin {
            stdin.write_all(&line).await?;
        }
        Ok(())
    }

    /// Waits for a message for which `see` returns a value.
    pub async fn until<S>(
        &mut self,
        what: &str,
        mut see: impl FnMut(usize, WorkerEvent) -> Option<S>,
    ) -> Result<S, ScenarioError> {
        let Self { told, members, patience, .. } = self;
        let seen = async {
            loop {
                match told.recv().await {
                    Some((by, Some(told))) => {
                        if let Some(seen) = see(by, told) {
                            return Ok(seen);
                        }
                    }
                    Some((by, None)) if members[by].is_dismissed => {}
                    _ => return Err(GONE.to_owned()),
                }
            }
        };
        let seen = time::timeout(*patience, seen).await.unwrap_or_else(|_| {
            Err(format!("timed out after {} s waiting until {what}; {AGAIN}", patience.as_secs()))
        });
        seen.map_err(ScenarioError::NotMeasured)
    }

    /// Waits until a buyer is paused by an injected fault.
    pub async fn standing(&mut self) -> Result<(), ScenarioError> {
        let see = |_, told| match told {
            WorkerEvent::Standing => Some(Ok(())),
            WorkerEvent::Ended(entries) => Some(Err(entries)),
            WorkerEvent::Ready | WorkerEvent::Career { .. } => None,
        };
        self.until("the holder is paused", see).await?.map_err(|entries| {
            let ended: &str = entries.last().map_or("nothing", |entry| entry.outcome.into());
            let why = format!("the holder finished before it could be paused (outcome: {ended})");
            ScenarioError::NotMeasured(why)
        })
    }

    /// Waits until every buyer has finished, and returns all purchases.
    pub async fn entries(&mut self) -> Result<Vec<RunEntry>, ScenarioError> {
        let (mut entries, mut out) = (Vec::new(), std::mem::take(&mut self.out));
        let have_ended = |_, told| {
            if let WorkerEvent::Ended(of_one) = told {
                entries.extend(of_one);
                out -= 1;
            }
            (out == 0).then_some(())
        };
        self.until("all purchases finish", have_ended).await?;
        Ok(entries)
    }

    /// The ids of the processes, by their numbers.
    pub fn pids(&self) -> impl Iterator<Item = Pid> {
        self.members.iter().map(|member| member.pid)
    }

    /// The workers' CPU time so far; `None` if unavailable.
    pub fn cpu(&self) -> Option<Duration> {
        self.pids().map(proc::cpu).sum()
    }

    /// Sends a signal to a process. One that is killed sends no more messages.
    pub fn signal(&mut self, index: usize, signal: Signal) -> Result<(), ScenarioError> {
        let member = &mut self.members[index];
        member.is_dismissed |= signal == Signal::SIGKILL;
        signal::kill(member.pid, signal).map_err(io::Error::from)?;
        Ok(())
    }

    /// Tells a process to exit, and resumes it if it is stopped.
    pub fn dismiss(&mut self, index: usize) {
        let member = &mut self.members[index];
        member.is_dismissed = true;
        drop(member.child.stdin.take());
        // An error means that it has already exited.
        signal::kill(member.pid, Signal::SIGCONT).ok();
    }

    /// Asks all workers to exit, and waits until they have flushed their records.
    pub async fn end(mut self) -> Result<(), ScenarioError> {
        (0..self.members.len()).for_each(|index| self.dismiss(index));
        // Drain the workers' output, or they could not exit.
        let drain = tokio::spawn(async move { while self.told.recv().await.is_some() {} });
        for Member { mut child, pid, .. } in self.members {
            let ended = time::timeout(MESSAGE_TIMEOUT, child.wait()).await;
            ended.map_err(|_| {
                ScenarioError::NotMeasured(format!("process {pid} did not exit; {AGAIN}"))
            })??;
        }
        drain.abort();
        Ok(())
    }
}
