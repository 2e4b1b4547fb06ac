//! The supervisor's handle to a child server process: spawn, readiness and termination.

use std::{
    io,
    process::{ExitStatus, Stdio},
};

use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    process::{Child, ChildStdin, Command},
    sync::watch,
    time::{self, Duration},
};
use tokio_util::task::AbortOnDropHandle;

use super::child_process::READY_LINE;
use locklab_cli::LatencyFlag;
use locklab_lab::latency::BackendLatency;

/// A server process. It is killed when this is dropped.
pub(super) struct Process {
    pub(super) pid: Pid,
    child: Child,
    /// Owns the standard input. The process exits when that closes.
    _stdin: AbortOnDropHandle<io::Result<()>>,
}

impl Process {
    /// Starts a process. [`Self::wait_until_ready`] waits for it.
    ///
    /// # Errors
    /// The process could not be spawned.
    pub(super) fn start(
        mut command: Command,
        latencies: watch::Receiver<Vec<BackendLatency>>,
    ) -> io::Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        // Ctrl-C in a terminal reaches only the supervisor, which then signals the others.
        let mut child = command.process_group(0).kill_on_drop(true).spawn()?;
        let pid = child.id().and_then(|pid| i32::try_from(pid).ok());
        let pid = Pid::from_raw(pid.ok_or(io::ErrorKind::NotFound)?);
        // Waiting for a child would close its input.
        let stdin = child.stdin.take().ok_or(io::ErrorKind::BrokenPipe)?;
        let _stdin = AbortOnDropHandle::new(tokio::spawn(send_latencies(stdin, latencies)));
        Ok(Self { pid, child, _stdin })
    }

    /// Waits until the process is ready. Returns its exit status if it exits first.
    pub(super) async fn wait_until_ready(&mut self) -> io::Result<Result<(), ExitStatus>> {
        let stdout = self.child.stdout.take().ok_or(io::ErrorKind::BrokenPipe)?;
        let mut line = String::new();
        BufReader::new(stdout).read_line(&mut line).await?;
        if line.trim() == READY_LINE { Ok(Ok(())) } else { Ok(Err(self.wait_for_exit().await?)) }
    }

    /// Waits until the process exits.
    ///
    /// # Cancellation
    /// Cancel-safe: the next call returns the exit status.
    pub(super) async fn wait_for_exit(&mut self) -> io::Result<ExitStatus> {
        self.child.wait().await
    }

    /// Sends SIGTERM, and kills the process after the timeout. Returns whether it exited cleanly.
    pub(super) async fn terminate(mut self, timeout: Duration) -> bool {
        // An error means that it has exited. A stopped process needs SIGCONT to handle SIGTERM.
        signal::kill(self.pid, Signal::SIGTERM).ok();
        signal::kill(self.pid, Signal::SIGCONT).ok();
        let status = time::timeout(timeout, self.child.wait()).await;
        matches!(status, Ok(Ok(status)) if status.success())
    }
}

/// Writes the current latencies as a line, and again after each change.
async fn send_latencies(
    mut stdin: ChildStdin,
    mut latencies: watch::Receiver<Vec<BackendLatency>>,
) -> io::Result<()> {
    loop {
        let current: LatencyFlag =
            latencies.borrow_and_update().iter().map(|it| (it.backend, it.current)).collect();
        stdin.write_all(format!("{current}\n").as_bytes()).await?;
        latencies.changed().await.map_err(io::Error::other)?;
    }
}
