//! The sleeps of the precise timer, and the task that wakes them.

use std::{
    collections::BTreeMap,
    io, mem,
    os::fd::AsFd,
    pin::Pin,
    sync::Arc,
    task::{Context, Poll, Waker},
};

use nix::sys::timerfd::{ClockId, Expiration, TimerFd, TimerFlags, TimerSetTimeFlags};
use parking_lot::Mutex;
use tokio::{
    net::unix::pipe::Receiver,
    time::{Duration, Instant},
};

static TIMER: Mutex<Option<Arc<Timer>>> = Mutex::new(None);

pub(super) fn start() -> io::Result<()> {
    *TIMER.lock() = Some(Timer::spawn()?);
    Ok(())
}

pub(super) fn is_started() -> bool {
    TIMER.lock().is_some()
}

/// `None` if no timer was started. The sleep ends early if the timer's runtime shuts down.
pub(super) fn sleep_until(deadline: Instant) -> Option<Sleep> {
    TIMER.lock().clone().map(|timer| timer.sleep_until(deadline))
}

pub(super) struct Timer {
    fd: TimerFd,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// By deadline and id.
    sleeps: BTreeMap<(Instant, u64), Waker>,
    next_id: u64,
    is_stopped: bool,
}

impl Timer {
    pub(super) fn spawn() -> io::Result<Arc<Self>> {
        let flags = TimerFlags::TFD_NONBLOCK | TimerFlags::TFD_CLOEXEC;
        let fd = TimerFd::new(ClockId::CLOCK_MONOTONIC, flags)?;
        // Only its readiness is used. `AsyncFd` has no safe constructor.
        let expiries = Receiver::from_owned_fd_unchecked(fd.as_fd().try_clone_to_owned()?)?;
        let timer = Arc::new(Self { fd, state: Mutex::default() });
        tokio::spawn(Driver(Arc::clone(&timer)).run(expiries));
        Ok(timer)
    }

    pub(super) fn sleep_until(self: Arc<Self>, deadline: Instant) -> Sleep {
        Sleep { timer: self, deadline, id: None }
    }

    /// Replaces the previous deadline, and discards its expiry, so the descriptor is never read.
    fn set(&self, deadline: Instant) -> nix::Result<()> {
        // Zero would disarm the timer.
        let delay = deadline.saturating_duration_since(Instant::now()).max(Duration::from_nanos(1));
        self.fd.set(Expiration::OneShot(delay.into()), TimerSetTimeFlags::empty())
    }

    /// Moves the wakers of all sleeps that have ended to `due`, and sets the next deadline.
    fn take_due(&self, due: &mut Vec<Waker>) -> nix::Result<()> {
        let mut state = self.state.lock();
        let now = Instant::now();
        while let Some(first) = state.sleeps.first_entry() {
            let (deadline, _) = *first.key();
            if deadline > now {
                return self.set(deadline);
            }
            due.push(first.remove());
        }
        Ok(())
    }
}

/// Wakes the sleeps. When it is dropped, it ends all of them, so that none hangs.
struct Driver(Arc<Timer>);

impl Driver {
    async fn run(self, expiries: Receiver) {
        let mut due = Vec::new();
        while expiries.readable().await.is_ok() {
            // Clears the readiness.
            expiries.try_io(|| Err::<(), _>(io::ErrorKind::WouldBlock.into())).ok();
            let result = self.0.take_due(&mut due);
            due.drain(..).for_each(Waker::wake);
            if result.is_err() {
                return;
            }
        }
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        let mut state = self.0.state.lock();
        state.is_stopped = true;
        let sleeps = mem::take(&mut state.sleeps);
        drop(state);
        sleeps.into_values().for_each(Waker::wake);
    }
}

pub(super) struct Sleep {
    timer: Arc<Timer>,
    deadline: Instant,
    /// Set from the first poll on.
    id: Option<u64>,
}

impl Future for Sleep {
    type Output = ();

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<()> {
        let Self { timer, deadline, id } = self.get_mut();
        let mut state = timer.state.lock();
        if let Some(id) = *id {
            let Some(waker) = state.sleeps.get_mut(&(*deadline, id)) else {
                return Poll::Ready(());
            };
            waker.clone_from(cx.waker());
            return Poll::Pending;
        }
        let is_earliest = state.sleeps.keys().next().is_none_or(|(first, _)| *deadline < *first);
        if state.is_stopped || is_earliest && timer.set(*deadline).is_err() {
            return Poll::Ready(());
        }
        state.next_id += 1;
        let key = (*deadline, *id.insert(state.next_id));
        state.sleeps.insert(key, cx.waker().clone());
        Poll::Pending
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        // The waker is dropped outside the mutex, because that may drop a task with its sleep.
        let waker =
            self.id.and_then(|id| self.timer.state.lock().sleeps.remove(&(self.deadline, id)));
        drop(waker);
    }
}

#[cfg(test)]
mod tests {
    use futures_util::{FutureExt, future::join_all};
    use tokio::{runtime::Builder, time};

    use super::*;

    const HOUR: Duration = Duration::from_secs(3_600);
    const DEADLINE: Duration = Duration::from_secs(60);

    fn sleep(timer: &Arc<Timer>, delay: Duration) -> Sleep {
        Arc::clone(timer).sleep_until(Instant::now() + delay)
    }

    /// Each sleep is registered behind a later one, which must not delay it.
    #[tokio::test]
    async fn every_sleep_ends_and_none_early() {
        let timer = Timer::spawn().unwrap();
        let mut longest = sleep(&timer, HOUR);
        assert!((&mut longest).now_or_never().is_none());
        let sleeps = (0..100).rev().map(async |step| {
            let sleep = sleep(&timer, Duration::from_micros(37) * step);
            let deadline = sleep.deadline;
            sleep.await;
            assert!(Instant::now() >= deadline);
        });
        time::timeout(DEADLINE, join_all(sleeps)).await.unwrap();
        assert!(longest.now_or_never().is_none());
    }

    #[tokio::test]
    async fn cancelled_sleep_frees_its_entry_and_blocks_no_other() {
        let timer = Timer::spawn().unwrap();
        let mut earliest = sleep(&timer, Duration::from_millis(1));
        let mut next = sleep(&timer, Duration::from_millis(2));
        assert!((&mut earliest).now_or_never().is_none() && (&mut next).now_or_never().is_none());
        drop(earliest);
        assert_eq!(timer.state.lock().sleeps.len(), 1);
        time::timeout(DEADLINE, next).await.unwrap();
    }

    #[test]
    fn sleeps_end_with_the_runtime_of_the_timer() {
        let runtime = Builder::new_current_thread().enable_io().build().unwrap();
        let timer = runtime.block_on(async { Timer::spawn() }).unwrap();
        let mut pending = sleep(&timer, HOUR);
        assert!((&mut pending).now_or_never().is_none());
        drop(runtime);
        assert!(pending.now_or_never().is_some() && sleep(&timer, HOUR).now_or_never().is_some());
    }
}
