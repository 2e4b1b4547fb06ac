//! The lifecycle of a server process: startup, serving and graceful shutdown.

use std::{future, sync::Arc};

use tokio::time::Instant;

use super::error::ServerError;
use crate::{lab::HttpLab, scenario, signals::Signals};
use locklab_cli::Config;

/// An open lab that serves until the first signal.
pub(super) struct Server {
    pub(super) lab: HttpLab,
    pub(super) signals: Signals,
}

impl Server {
    /// Opens a lab. `None`: a signal came before it was open.
    ///
    /// # Errors
    /// The lab could not be opened.
    pub(super) async fn open(config: &Config) -> Result<Option<Self>, ServerError> {
        let signals = Signals::listen()?;
        tokio::select! {
            lab = HttpLab::open(config, signals.first.clone()) => {
                let lab = lab?;
                #[cfg(debug_assertions)]
                end_pauses_on_sigusr1(&lab)?;
                Ok(Some(Self { lab, signals }))
            }
            () = signals.first.cancelled() => {
                // No request was served yet, so there is nothing to finish.
                locklab_embedded::end_all().await;
                Ok(None)
            }
        }
    }

    /// Calls `serve`, which runs until the first signal and returns the drain deadline. Runs
    /// requested races meanwhile. Then closes the lab.
    ///
    /// # Errors
    /// Purchases took too long, and were cancelled.
    pub(super) async fn until_stopped(
        self,
        config: &Config,
        serve: impl AsyncFnOnce(&HttpLab) -> Instant,
    ) -> Result<(), ServerError> {
        let lab = Arc::new(self.lab);
        let stop = self.signals.first.clone();
        // Boxed, because deeply nested futures exceed the compiler's recursion limit.
        let races = Box::pin(async {
            scenario::host(Arc::clone(&lab), config, stop).await;
            future::pending::<()>().await;
        });
        let deadline = tokio::select! {
            // Poll the race host first, so that it is registered before the first request.
            biased;
            () = races => Instant::now(),
            deadline = Box::pin(serve(&lab)) => deadline,
        };
        // All other users of the lab have ended by now, so this is the last reference.
        let Some(lab) = Arc::into_inner(lab) else { return Err(ServerError::Abandoned) };
        if lab.close(deadline).await { Ok(()) } else { Err(ServerError::Abandoned) }
    }
}

/// Lets tests hold a purchase with a pause fault, and resume it when they choose. Release builds
/// have no such signal.
#[cfg(debug_assertions)]
fn end_pauses_on_sigusr1(lab: &HttpLab) -> std::io::Result<()> {
    use tokio::signal::unix::{SignalKind, signal};

    let mut sigusr1 = signal(SignalKind::user_defined1())?;
    let faults = Arc::clone(lab.faults());
    tokio::spawn(async move {
        while sigusr1.recv().await.is_some() {
            faults.end_pauses();
        }
    });
    Ok(())
}
