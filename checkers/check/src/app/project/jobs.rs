//! The value of `--jobs`.

use std::{fs, num::NonZero, str::FromStr, thread};

const JOBS_MAX: usize = 32;
/// Each job starts after the one before it, so more of them rarely pay off.
const AUTO_MAX: usize = 8;
/// The bytes that are set aside for a job's servers and its instances of the application.
const JOB_MEMORY: u64 = 2 << 30;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Jobs {
    Auto,
    Fixed(usize),
}

impl FromStr for Jobs {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.parse() {
            Ok(count @ 1..=JOBS_MAX) => Ok(Self::Fixed(count)),
            _ if text.eq_ignore_ascii_case("auto") => Ok(Self::Auto),
            _ => Err(format!("expected a number from 1 to {JOBS_MAX}, or \"auto\"")),
        }
    }
}

impl Jobs {
    pub(crate) fn count(self) -> usize {
        match self {
            Self::Fixed(count) => count,
            Self::Auto => fitting(cores(), available_memory()),
        }
    }
}

pub(crate) fn cores() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

fn fitting(cores: usize, memory: Option<u64>) -> usize {
    memory.map_or(cores, |bytes| cores.min((bytes / JOB_MEMORY) as usize)).clamp(1, AUTO_MAX)
}

/// In bytes, within the limit of a container. Only Linux tells.
fn available_memory() -> Option<u64> {
    let limits = ["/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"];
    let limit = |path| fs::read_to_string(path).ok()?.trim().parse().ok();
    limits.into_iter().filter_map(limit).chain(locklab_proc::available_memory()).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn auto_is_bounded_by_cores_and_by_memory() {
        for (cores, gibibytes, jobs) in
            [(2, Some(24), 2), (16, Some(7), 3), (4, Some(1), 1), (64, None, 8)]
        {
            assert_eq!(fitting(cores, gibibytes.map(|size: u64| size << 30)), jobs);
        }
    }
}
