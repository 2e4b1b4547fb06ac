//! CPU time of this process, in microseconds. [`super::proc`] reads that of others, in ticks of 10 ms.

use nix::sys::{
    resource::{UsageWho, getrusage},
    time::TimeValLike,
};
use tokio::time::Duration;

/// The CPU time that all threads of this process have used so far.
#[must_use]
pub fn here() -> Option<Duration> {
    let usage = getrusage(UsageWho::RUSAGE_SELF).ok()?;
    let micros = (usage.user_time() + usage.system_time()).num_microseconds();
    Some(Duration::from_micros(u64::try_from(micros).ok()?))
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use nix::unistd::Pid;

    use super::*;
    use crate::measure::proc;

    #[test]
    fn work_takes_processor_time() {
        let before = here().unwrap();
        let mut sum = 0_u64;
        while here().unwrap() < before + Duration::from_millis(30) {
            sum = std::hint::black_box(sum.wrapping_add(1));
        }
        let ticks = proc::cpu(Pid::this()).unwrap();
        assert!(ticks >= Duration::from_millis(20), "two ticks at least");
        assert!(proc::cpu(Pid::from_raw(i32::MAX)).is_none(), "there is no such process");
    }
}
