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
    client::Purchases,
    worker_process::{WorkerCommand, WorkerEvent},
};
use crate::{AGAIN, Harness, ScenarioError, harness::settings};
use locklab_shop::measure::{clock, proc};

/// The message timeout: several times what the slowest lock needs to become free.
const MESSAGE_TIMEOUT: Duration = Duration::from_secs(60);
/// The error if a worker exits early. Its own standard error has the cause.
const WORKER_EXITED: &str = "a worker process exited early";
/// The start delay, which lets the start message reach all workers.
pub const START_DELAY: Duration = Duration::from_millis(20);

/// The worker processes, and their messages.
pub struct WorkerPool {
    environment: Vec<(&'static str, String)>,
    workers: Vec<Worker>,
    /// The message timeout for the current plans.
    event_timeout: Duration,
    /// The number of buyers that have not finished.
    pending: usize,
    sender: mpsc::Sender<(usize, Option<WorkerEvent>)>,
    events: mpsc::Receiver<(usize, Option<WorkerEvent>)>,
}

struct Worker {
    child: Child,
    pid: Pid,
    /// Whether the worker was killed or asked to exit.
    is_exit_expected: bool,
}

impl WorkerPool {
    /// Creates an empty set of processes.
    pub fn new(harness: &Harness) -> Self {
        let (sender, events) = mpsc::channel(1_024);
        Self {
            // For a duplicate name the last value wins, which is that of an embedded server.
            environment: [&harness.config.environment()[..], &harness.lab.child_env[..]].concat(),
            workers: Vec::new(),
            event_timeout: MESSAGE_TIMEOUT,
            pending: 0,
            sender,
            events,
        }
    }

    /// Starts a process for each list of plans, and waits until all are ready.
    pub async fn start(
        harness: &Harness,
        assignments: Vec<Vec<Plan>>,
    ) -> Result<Self, ScenarioError> {
        let mut processes = Self::new(harness);
        for _ in &assignments {
            processes.spawn()?;
        }
        processes.assign(assignments).await?;
        Ok(processes)
    }

    /// Starts another process, and returns its number.
    pub fn spawn(&mut self) -> Result<usize, ScenarioError> {
        let mut command = Command::from(locklab_cli::again(&self.environment)?);
        command.arg("buyers");
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        // Ctrl-C in a terminal only reaches this process. Workers exit when their input closes.
        command.process_group(0).kill_on_drop(true);
        let mut child = command.spawn()?;
        let broken_pipe = || io::Error::from(io::ErrorKind::BrokenPipe);
        let stdout = child.stdout.take().ok_or_else(broken_pipe)?;
        let pid = child.id().and_then(|pid| i32::try_from(pid).ok()).ok_or_else(broken_pipe)?;
        let index = self.workers.len();
        let sender = self.sender.clone();
        tokio::spawn(async move {
            let mut lines = BufReader::new(stdout).lines();
            while let Ok(Some(line)) = lines.next_line().await {
                let Ok(event) = serde_json::from_str(&line) else { continue };
                if sender.send((index, Some(event))).await.is_err() {
                    return;
                }
            }
            sender.send((index, None)).await.ok();
        });
        self.workers.push(Worker { child, pid: Pid::from_raw(pid), is_exit_expected: false });
        Ok(index)
    }

    /// Gives each process its plans, and waits until all are ready.
    pub async fn assign(&mut self, assignments: Vec<Vec<Plan>>) -> Result<(), ScenarioError> {
        let longest = assignments.iter().flatten().map(Plan::longest).max();
        self.event_timeout = MESSAGE_TIMEOUT + longest.unwrap_or_default();
        let mut unready = assignments.len();
        for (index, plans) in assignments.into_iter().enumerate() {
            self.pending += plans.len();
            self.send(index, &WorkerCommand::Plans(plans)).await?;
        }
        let are_ready = |_, event| {
            unready -= usize::from(matches!(event, WorkerEvent::Ready));
            (unready == 0).then_some(())
        };
        self.until("all worker processes are ready", are_ready).await
    }

    /// Makes all buyers start at the same instant.
    pub async fn release(&mut self) -> Result<(), ScenarioError> {
        let at_ns = clock::now_ns() + START_DELAY.as_nanos() as u64;
        for index in 0..self.workers.len() {
            self.send(index, &WorkerCommand::Start { at_ns }).await?;
        }
        Ok(())
    }

    /// Makes all buyers start at the same instant, and waits for their purchases.
    pub async fn race(&mut self) -> Result<Purchases, ScenarioError> {
        self.release().await?;
        self.purchases().await
    }

    /// Sends a message to a process, in one line.
    pub async fn send(
        &mut self,
        index: usize,
        command: &WorkerCommand,
    ) -> Result<(), ScenarioError> {
        if let WorkerCommand::Plans(plans) = command {
            plans.iter().for_each(|plan| settings::note(plan.buyer, &plan.order));
        }
        let mut line = serde_json::to_vec(command).map_err(io::Error::from)?;
        line.push(b'\n');
        if let Some(stdin) = &mut self.workers[index].child.stdin {
            stdin.write_all(&line).await?;
        }
        Ok(())
    }

    /// Waits for a message for which `on_event` returns a value.
    pub async fn until<S>(
        &mut self,
        what: &str,
        mut on_event: impl FnMut(usize, WorkerEvent) -> Option<S>,
    ) -> Result<S, ScenarioError> {
        let Self { events, workers, event_timeout, .. } = self;
        let result = async {
            loop {
                match events.recv().await {
                    Some((worker, Some(event))) => {
                        if let Some(result) = on_event(worker, event) {
                            return Ok(result);
                        }
                    }
                    Some((worker, None)) if workers[worker].is_exit_expected => {}
                    _ => return Err(WORKER_EXITED.to_owned()),
                }
            }
        };
        let result = time::timeout(*event_timeout, result).await.unwrap_or_else(|_| {
            Err(format!(
                "timed out after {} s waiting until {what}; {AGAIN}",
                event_timeout.as_secs()
            ))
        });
        result.map_err(ScenarioError::NotMeasured)
    }

    /// Waits until a buyer is paused by an injected fault. `hint` ends the error if the buyer
    /// completes its purchase without a pause.
    pub async fn wait_until_paused(&mut self, hint: &str) -> Result<(), ScenarioError> {
        let on_event = |_, event| match event {
            WorkerEvent::Standing => Some(Ok(())),
            WorkerEvent::Ended(purchases) => Some(Err(purchases.entries)),
            WorkerEvent::Ready | WorkerEvent::Career { .. } => None,
        };
        self.until("the holder is paused", on_event).await?.map_err(|entries| {
            let outcome: &str = entries.last().map_or("nothing", |entry| entry.outcome.into());
            let detail = match entries.last() {
                Some(entry) if entry.success => Some(hint.to_owned()),
                Some(entry) => entry.error.as_ref().map(|it| format!(". The error was: {it}")),
                None => None,
            };
            let reason = format!(
                "the holder finished before it could be paused (outcome: {outcome}){}",
                detail.unwrap_or_default()
            );
            ScenarioError::NotMeasured(reason)
        })
    }

    /// Waits until every buyer has finished, and returns all purchases.
    pub async fn purchases(&mut self) -> Result<Purchases, ScenarioError> {
        let mut all = Purchases::default();
        let mut pending = std::mem::take(&mut self.pending);
        let have_ended = |_, event| {
            if let WorkerEvent::Ended(purchases) = event {
                all.add(*purchases);
                pending -= 1;
            }
            (pending == 0).then_some(())
        };
        self.until("all purchases finish", have_ended).await?;
        Ok(all)
    }

    /// The ids of the processes, by their numbers.
    pub fn pids(&self) -> impl Iterator<Item = Pid> {
        self.workers.iter().map(|worker| worker.pid)
    }

    /// The workers' CPU time so far; `None` if unavailable.
    pub fn cpu(&self) -> Option<Duration> {
        self.pids().map(proc::cpu).sum()
    }

    /// Sends a signal to a process. One that is killed sends no more messages.
    pub fn signal(&mut self, index: usize, signal: Signal) -> Result<(), ScenarioError> {
        let worker = &mut self.workers[index];
        worker.is_exit_expected |= signal == Signal::SIGKILL;
        signal::kill(worker.pid, signal).map_err(io::Error::from)?;
        Ok(())
    }

    /// Tells a process to exit, and resumes it if it is stopped.
    pub fn disconnect(&mut self, index: usize) {
        let worker = &mut self.workers[index];
        worker.is_exit_expected = true;
        drop(worker.child.stdin.take());
        // An error means that it has already exited.
        signal::kill(worker.pid, Signal::SIGCONT).ok();
    }

    /// Asks all workers to exit, and waits until they have flushed their records.
    pub async fn end(mut self) -> Result<(), ScenarioError> {
        (0..self.workers.len()).for_each(|index| self.disconnect(index));
        // Drain the workers' output, or they could not exit.
        let drain = tokio::spawn(async move { while self.events.recv().await.is_some() {} });
        for Worker { mut child, pid, .. } in self.workers {
            let outcome = time::timeout(MESSAGE_TIMEOUT, child.wait()).await;
            outcome.map_err(|_| {
                ScenarioError::NotMeasured(format!("process {pid} did not exit; {AGAIN}"))
            })??;
        }
        drain.abort();
        Ok(())
    }
}
