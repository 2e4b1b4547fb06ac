//! A per-backend circuit breaker. While the backend is down, commands fail fast instead of each
//! waiting for its timeout.

use std::sync::atomic::{AtomicU32, Ordering};

use enum_map::Enum;
use parking_lot::Mutex;
use serde::Serialize;
use strum::IntoStaticStr;
use tokio::time::{Duration, Instant};

/// Consecutive unanswered commands that open the circuit.
const FAILURE_THRESHOLD: u32 = 5;
/// How long the circuit stays open before it becomes half-open.
const OPEN_DURATION: Duration = Duration::from_millis(500);

/// The state of a circuit breaker.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr, Serialize)]
#[cfg_attr(feature = "utoipa", derive(utoipa::ToSchema))]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// Commands are sent.
    Closed,
    /// Commands fail fast.
    Open,
    /// Commands are sent. The first reply closes the circuit, and the first failure reopens it.
    HalfOpen,
}

/// The circuit breaker of one backend.
pub struct Circuit {
    /// Consecutive unanswered commands. Changes only while `state` is locked. At 0 the circuit is
    /// closed, so the fast path takes no lock.
    failures: AtomicU32,
    /// The state, and since when.
    state: Mutex<(State, Instant)>,
    on_change: Box<dyn Fn(State) + Send + Sync>,
}

impl Circuit {
    /// A closed circuit, which calls `on_change` whenever its state changes. `on_change` must not
    /// use the circuit.
    #[must_use]
    pub fn new(on_change: impl Fn(State) + Send + Sync + 'static) -> Self {
        let state = Mutex::new((State::Closed, Instant::now()));
        Self { failures: AtomicU32::default(), state, on_change: Box::new(on_change) }
    }

    /// Whether a command may be sent now.
    #[must_use]
    pub fn lets_through(&self) -> bool {
        if self.failures.load(Ordering::Relaxed) == 0 {
            return true;
        }
        let mut current = self.state.lock();
        let (state, since) = *current;
        if state == State::Open && since.elapsed() >= OPEN_DURATION {
            self.transition(&mut current, State::HalfOpen);
        }
        current.0 != State::Open
    }

    /// Records whether a command was answered.
    pub fn record(&self, is_success: bool) {
        if is_success && self.failures.load(Ordering::Relaxed) == 0 {
            return;
        }
        let mut current = self.state.lock();
        let (state, _) = *current;
        match state {
            // The command was sent before the circuit opened.
            State::Open => {}
            _ if is_success => self.transition(&mut current, State::Closed),
            _ => {
                let failures = self.failures.fetch_add(1, Ordering::Relaxed) + 1;
                if state == State::HalfOpen || failures >= FAILURE_THRESHOLD {
                    self.transition(&mut current, State::Open);
                }
            }
        }
    }

    /// Closes the circuit immediately, because the backend has recovered.
    pub fn close(&self) {
        self.transition(&mut self.state.lock(), State::Closed);
    }

    /// Reports the change while the state is locked, so that no report is overtaken by a later one.
    fn transition(&self, current: &mut (State, Instant), state: State) {
        if state == State::Closed {
            self.failures.store(0, Ordering::Relaxed);
        }
        if current.0 != state {
            *current = (state, Instant::now());
            (self.on_change)(state);
        }
    }

    /// The present state of the circuit.
    #[must_use]
    pub fn state(&self) -> State {
        self.state.lock().0
    }
}

#[cfg(test)]
mod tests {
    use std::{sync::Arc, thread};

    use tokio::time;

    use super::*;

    /// One thread opens the circuit while another one closes it.
    #[test]
    fn last_callback_matches_the_final_state() {
        let last_state = Arc::new(Mutex::new(State::Closed));
        let listener = Arc::clone(&last_state);
        let circuit = Circuit::new(move |state| *listener.lock() = state);
        for _ in 0..2_000 {
            thread::scope(|scope| {
                scope.spawn(|| (0..FAILURE_THRESHOLD).for_each(|_| circuit.record(false)));
                scope.spawn(|| (0..FAILURE_THRESHOLD).for_each(|_| circuit.close()));
            });
            circuit.close();
            assert_eq!((circuit.state(), *last_state.lock()), (State::Closed, State::Closed));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn open_period_follows_the_paused_clock() {
        let circuit = Circuit::new(|_| {});
        let fail = |times| (0..times).for_each(|_| circuit.record(false));
        for _ in 0..2 {
            fail(FAILURE_THRESHOLD - 1);
            assert!(circuit.lets_through(), "an answer makes up for all failures before it");
            circuit.record(true);
        }
        fail(FAILURE_THRESHOLD);
        assert!(!circuit.lets_through());
        circuit.record(true);
        assert!(!circuit.lets_through(), "an answer that comes late does not close it");
        time::advance(OPEN_DURATION - Duration::from_millis(1)).await;
        assert_eq!((circuit.lets_through(), circuit.state()), (false, State::Open));
        time::advance(Duration::from_millis(1)).await;
        assert_eq!((circuit.lets_through(), circuit.state()), (true, State::HalfOpen));
        fail(1);
        assert!(!circuit.lets_through(), "one failure opens it again");
        time::advance(OPEN_DURATION).await;
        assert!(circuit.lets_through());
        circuit.record(true);
        assert_eq!(circuit.state(), State::Closed);
        fail(FAILURE_THRESHOLD);
        assert!(!circuit.lets_through());
        circuit.close();
        assert!(circuit.lets_through(), "the backend is known to answer again");
    }
}
