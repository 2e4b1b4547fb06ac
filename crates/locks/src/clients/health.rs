//! A read-only handle to a backend's health status and circuit breaker state.

use std::{fmt, sync::Arc};

use tokio::{
    sync::watch,
    time::{self, Duration},
};

use crate::{
    clients::{circuit, client_state::ClientState, status::ServerStatus},
    error::BackendError,
};

/// For how long a reply shows that the server responds. It also limits the rate of probes.
const REPLY_TTL: Duration = Duration::from_millis(100);
/// The longest wait for a probe, whose own timeout may allow for a migration.
const PROBE_WAIT_MAX: Duration = Duration::from_secs(15);

/// The health of a server. Reading it sends no request. The supervisor keeps probing the server
/// while a `Health` exists.
pub struct Health {
    client_state: Arc<ClientState>,
    status: watch::Receiver<ServerStatus>,
}

impl Health {
    pub(super) fn new(client_state: &Arc<ClientState>) -> Self {
        Self { client_state: Arc::clone(client_state), status: client_state.status.subscribe() }
    }

    /// The name of the server in errors and metrics.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.client_state.name()
    }

    /// The result of the last health probe.
    #[must_use]
    pub fn status(&self) -> ServerStatus {
        self.status.borrow().clone()
    }

    /// Whether the last health probe passed.
    #[must_use]
    pub fn is_up(&self) -> bool {
        self.status.borrow().is_healthy()
    }

    /// Fails unless the server responds now. Without a recent reply, this waits for a health probe,
    /// which all callers share, and which needs no pooled connection. Internal to Locklab.
    #[doc(hidden)]
    pub async fn check(&self) -> Result<(), BackendError> {
        let client_state = &self.client_state;
        let mut status = client_state.status.subscribe();
        let has_replied = client_state.replied_at.lock().is_some_and(|at| at.elapsed() < REPLY_TTL);
        if self.is_up() && !has_replied {
            client_state.probe_trigger.notify_one();
            if time::timeout(PROBE_WAIT_MAX, status.changed()).await.is_err() {
                return Err(client_state.unavailable("the health check timed out"));
            }
        }
        match self.status().reason() {
            Some(reason) => Err(client_state.unavailable(&**reason)),
            None => Ok(()),
        }
    }

    /// The state of the circuit breaker.
    #[must_use]
    pub fn circuit(&self) -> circuit::State {
        self.client_state.circuit.state()
    }

    /// Used capacity at the last probe, from 0 to 1. `None` if there is no known limit.
    #[must_use]
    pub fn fullness(&self) -> Option<f64> {
        self.client_state.metrics.fullness()
    }

    /// Sets a known cause of timeouts and its fix, which errors then name. Internal to Locklab.
    #[doc(hidden)]
    pub fn set_timeout_hint(&self, hint: Option<Arc<str>>) {
        *self.client_state.timeout_hint.lock() = hint;
    }

    /// The text of [`Self::set_timeout_hint`], if it applies now. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn timeout_hint(&self) -> Option<Arc<str>> {
        self.client_state.hint()
    }

    /// Waits until the server is healthy or, if `up` is false, unhealthy.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn until(&self, up: bool) {
        let mut status = self.status.clone();
        // Fails only when the supervisor has ended, which it does after the last client.
        status.wait_for(|status| status.is_healthy() == up).await.ok();
    }
}

impl fmt::Debug for Health {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Health").field(&*self.status.borrow()).finish()
    }
}
