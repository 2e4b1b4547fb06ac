//! Measures system suspend time, as when a laptop sleeps. Backends count that time toward a TTL;
//! tokio's clock and timers do not, on Linux and macOS.
//!
//! A virtual machine may not notice that its host paused it. No clock can detect that.

use std::sync::{
    Arc,
    atomic::{AtomicU64, Ordering},
};

use tokio::time::{self, Duration, Instant};

/// How often a timer checks for a system suspend.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The shortest suspend that counts, in ns. Smaller differences are noise from reading two clocks
/// one after the other.
const SUSPEND_MIN_NS: u64 = 10_000_000;

/// The source of system suspend time: the system clocks, or a [simulation](Self::simulated).
#[derive(Debug, Clone, Default)]
pub struct Suspension(Option<Arc<AtomicU64>>);

impl Suspension {
    /// A machine that is suspended when [`Self::suspend`] is called. For tests only. All clones are
    /// the same machine.
    #[must_use]
    pub fn simulated() -> Self {
        Self(Some(Arc::default()))
    }

    /// Simulates a suspend of this duration. Does nothing on the real clocks.
    pub fn suspend(&self, time: Duration) {
        if let Some(simulated) = &self.0 {
            simulated.fetch_add(time.as_nanos() as u64, Ordering::Relaxed);
        }
    }

    /// For how long the machine has been suspended since it was started, in ns. Stays exactly the
    /// same until it is suspended again.
    #[must_use]
    pub fn total_ns(&self) -> u64 {
        self.0.as_ref().map_or_else(total_ns, |simulated| simulated.load(Ordering::Relaxed))
    }

    /// For how long the machine was suspended since the total was `before_ns`.
    #[must_use]
    pub fn since(&self, before_ns: u64) -> Duration {
        Duration::from_nanos(self.total_ns().saturating_sub(before_ns))
    }

    /// When a deadline comes, by the clock of tokio. It was set when the total was `before_ns`, and
    /// comes sooner if the machine was suspended since.
    #[must_use]
    pub fn due(&self, deadline: Instant, before_ns: u64) -> Instant {
        deadline.checked_sub(self.since(before_ns)).unwrap_or_else(Instant::now)
    }

    /// Waits until a deadline has come, as [`Self::due`] says.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn until(&self, deadline: Instant, before_ns: u64) {
        loop {
            let due = self.due(deadline, before_ns);
            let now = Instant::now();
            if now >= due {
                return;
            }
            time::sleep_until(due.min(now + POLL_INTERVAL)).await;
        }
    }

    /// Sleeps until `end` on tokio's clock. After a system suspend, returns within a second of
    /// resuming, because the timer may be overdue.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn sleep_until(&self, end: Instant) {
        let before_ns = self.total_ns();
        while Instant::now() < end && self.since(before_ns).is_zero() {
            time::sleep_until(end.min(Instant::now() + POLL_INTERVAL)).await;
        }
    }
}

/// For how long this machine has been suspended, in ns.
fn total_ns() -> u64 {
    static CACHED_TOTAL_NS: AtomicU64 = AtomicU64::new(0);
    static MEASURED_AT: AtomicU64 = AtomicU64::new(0);
    // Every deadline check comes here. Within one tick, the machine cannot have been suspended.
    let tick = clock_tick();
    if tick != Some(MEASURED_AT.load(Ordering::Acquire)) {
        measure(&CACHED_TOTAL_NS);
        MEASURED_AT.store(tick.unwrap_or_default(), Ordering::Release);
    }
    CACHED_TOTAL_NS.load(Ordering::Relaxed)
}

/// Updates the known total, if the clocks show a suspend.
fn measure(total_ns: &AtomicU64) {
    let known = total_ns.load(Ordering::Relaxed);
    let is_new = |total: &u64| total.abs_diff(known) >= SUSPEND_MIN_NS;
    // A process pause between the two clock reads inflates the total, so take the smaller of two
    // samples.
    let total = Some(suspended_ns_from_clocks())
        .filter(is_new)
        .map(|first| first.min(suspended_ns_from_clocks()));
    if let Some(total) = total.filter(is_new) {
        // Fails if another thread has measured the same suspend.
        total_ns.compare_exchange(known, total, Ordering::Relaxed, Ordering::Relaxed).ok();
    }
}

/// The wall clock as of the kernel's last tick, in ns. It is much cheaper to read than an exact
/// clock, and advances during a suspend.
#[cfg(target_os = "linux")]
fn clock_tick() -> Option<u64> {
    let time = nix::time::ClockId::CLOCK_REALTIME_COARSE.now().ok()?;
    Some(Duration::from(time).as_nanos() as u64)
}

#[cfg(not(target_os = "linux"))]
fn clock_tick() -> Option<u64> {
    None
}

/// How far the clock that runs during suspend is ahead of tokio's, in ns.
#[cfg(any(target_os = "linux", target_os = "macos"))]
fn suspended_ns_from_clocks() -> u64 {
    use nix::{
        libc,
        time::{ClockId, clock_gettime},
    };

    #[cfg(target_os = "linux")]
    let (awake, always) = (libc::CLOCK_MONOTONIC, libc::CLOCK_BOOTTIME);
    #[cfg(target_os = "macos")]
    let (awake, always) = (libc::CLOCK_UPTIME_RAW, libc::CLOCK_MONOTONIC_RAW);
    let read =
        |clock| clock_gettime(ClockId::from_raw(clock)).map_or(Duration::ZERO, Duration::from);
    // In this order, a pause between the two makes the difference larger, and never smaller.
    let awake = read(awake);
    read(always).saturating_sub(awake).as_nanos() as u64
}

/// On other platforms, suspend time is unknown, or tokio's clock includes it.
#[cfg(not(any(target_os = "linux", target_os = "macos")))]
fn suspended_ns_from_clocks() -> u64 {
    0
}
