//! Process and machine statistics from `/proc`, and the revision of the build. On other systems
//! than Linux, every statistic is unknown.

#[cfg(target_os = "linux")]
mod open_file;
#[cfg_attr(target_os = "linux", path = "linux.rs")]
#[cfg_attr(not(target_os = "linux"), path = "unsupported.rs")]
mod platform;
pub mod revision;

use std::{collections::HashMap, time::Duration};

#[cfg(target_os = "linux")]
pub use open_file::may_be_open;
pub use platform::*;

/// A TCP socket of IPv4 or IPv6.
#[derive(Debug, Clone, Copy)]
pub struct TcpSocket {
    pub local_port: u16,
    pub remote_port: u16,
    pub is_listening: bool,
    pub inode: u64,
}

/// The scheduler's statistics of the threads of a process and of its descendants, by thread id.
#[derive(Debug, Clone, Default)]
pub struct RunQueues(HashMap<i32, RunQueue>);

/// How long a thread has waited for a core so far, and in how many turns.
#[derive(Debug, Clone, Copy, Default)]
struct RunQueue {
    wait: Duration,
    turns: u64,
    is_descendant: bool,
}

impl RunQueues {
    /// How long a thread that was ready has waited for a core on average since `earlier`: in the
    /// process itself, and in its descendants. Zero if it is not known.
    #[must_use]
    pub fn mean_waits_since(&self, earlier: &Self) -> [Duration; 2] {
        [false, true].map(|is_descendant| {
            let (mut wait, mut turns) = (Duration::ZERO, 0);
            for (thread, now) in self.0.iter().filter(|(_, it)| it.is_descendant == is_descendant) {
                let then = earlier.0.get(thread).copied().unwrap_or_default();
                wait += now.wait.saturating_sub(then.wait);
                turns += now.turns.saturating_sub(then.turns);
            }
            wait.div_f64(turns.max(1) as f64)
        })
    }
}

/// Clock ticks, summed over all cores.
#[derive(Debug, Clone, Copy)]
pub struct CpuTicks {
    pub idle: u64,
    pub total: u64,
}
