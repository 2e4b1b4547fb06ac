//! Signal handling: the first signal starts a graceful shutdown, and the second exits immediately.

use std::{
    io, process,
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicU8, Ordering},
    },
};

use nix::sys::signal::Signal;
use tokio::{
    signal::unix::{SignalKind, signal},
    sync::mpsc,
    time::{self, Duration},
};
use tokio_util::sync::CancellationToken;

use locklab_shop::measure::proc;

/// The shutdown signals.
const SIGNALS: [Signal; 3] = [Signal::SIGHUP, Signal::SIGINT, Signal::SIGTERM];
/// A signal this soon after the first is ignored as a duplicate. Wrappers forward signals that the
/// terminal has already sent to the group, and some supervisors send two at once.
const DEBOUNCE: Duration = Duration::from_millis(100);

/// The shutdown signal listener.
#[derive(Clone, Default)]
pub struct Signals {
    /// Cancelled by the first signal.
    pub first: CancellationToken,
    number: Arc<AtomicU8>,
    ignores_second_signal: Arc<AtomicBool>,
}

impl Signals {
    /// Installs the signal handlers. A second signal ends this process and its embedded servers
    /// immediately.
    ///
    /// # Errors
    /// A handler could not be installed.
    pub fn listen() -> io::Result<Self> {
        let (sender, mut signals) = mpsc::channel(SIGNALS.len());
        for kind in SIGNALS {
            // Under `nohup`, the process must survive the end of its terminal.
            if kind == Signal::SIGHUP && proc::ignores(kind) {
                continue;
            }
            let mut signal = signal(SignalKind::from_raw(kind as i32))?;
            let sender = sender.clone();
            tokio::spawn(async move {
                while signal.recv().await.is_some() && sender.send(kind).await.is_ok() {}
            });
        }
        let listening = Self::default();
        let Self { first, number, ignores_second_signal } = listening.clone();
        tokio::spawn(async move {
            let Some(signal) = signals.recv().await else { return };
            number.store(signal as u8, Ordering::Relaxed);
            first.cancel();
            tracing::info!(%signal, "shutting down; a second signal exits immediately");
            let debounce = async { while signals.recv().await.is_some() {} };
            time::timeout(DEBOUNCE, debounce).await.ok();
            let Some(signal) = signals.recv().await else { return };
            if ignores_second_signal.load(Ordering::Relaxed) {
                return;
            }
            tracing::warn!(%signal, "exiting before shutdown completed");
            locklab_embedded::end_all().await;
            process::exit(code(signal as u8).into());
        });
        Ok(listening)
    }

    /// Ignores further signals, so that graceful shutdown always completes.
    pub fn be_patient(&self) {
        self.ignores_second_signal.store(true, Ordering::Relaxed);
    }

    /// The exit code after the first signal has stopped a command.
    #[must_use]
    pub fn exit(&self) -> u8 {
        code(self.number.load(Ordering::Relaxed))
    }
}

/// The exit code that shells use for a process which a signal has ended.
fn code(signal: u8) -> u8 {
    128 + signal
}
