//! The flags of `locklab check`.

use std::ffi::OsString;

use clap::{
    Args, ValueEnum, ValueHint,
    builder::{PossibleValuesParser, TypedValueParser},
};
use tokio::time::Duration;

use crate::{
    lock_profile::{TTL_MAX, TTL_MIN},
    trial::{Trial, seconds},
};
use locklab_locks::duration;

/// Correct workers: the name of each language, and the source code.
pub const EXAMPLES: [(&str, &str); 4] = [
    ("php", include_str!("../workers/worker.php")),
    ("python", include_str!("../workers/worker.py")),
    ("node", include_str!("../workers/worker.js")),
    ("sh", include_str!("../workers/worker.sh")),
];

/// Test your own Redis lock, in any language, by fault injection
///
/// COMMAND is a worker: a small program that connects to REDIS_URL (or REDIS_HOST, REDIS_PORT and
/// REDIS_PASSWORD) and acquires your lock once. While it holds the lock, it calls GET
/// $LOCKLAB/read, then GET $LOCKLAB/write. Then it releases the lock and exits. If it does not get
/// the lock, it calls neither. To start: locklab check --example python > worker.py
///
/// Locklab runs the worker about 40 times against private Redis servers, and delays or drops its
/// commands. Mistakes (release, held, race, down, crash, late-release) set the exit code. The other
/// trials show limits, which most correct locks have: they fail only with --require.
///
/// Warning: a worker that ignores these variables, for example because of a cached configuration,
/// reaches your real Redis. Locklab reports that after the first run, but cannot prevent it.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// Print an example program that uses a Redis lock correctly
    #[arg(long, value_name = "LANGUAGE", conflicts_with = "command")]
    #[arg(value_parser = EXAMPLES.map(|(name, _)| name))]
    example: Option<String>,

    /// Run only these trials. Locklab always runs the `release` and `held` trials, because all
    /// other trials depend on them
    #[arg(long, value_name = "TRIALS", value_delimiter = ',')]
    only: Vec<Trial>,

    /// Fail the check unless your lock withstands these faults
    #[arg(long, value_name = "LIMITS", value_delimiter = ',', value_parser = limit())]
    pub(crate) require: Vec<Trial>,

    /// How long your lock lasts. Set this flag only if your lock does not use a Redis key's TTL.
    /// For example, some locks store their expiry time in a key's value
    #[arg(long, value_name = "DURATION", value_parser = between(TTL_MIN, TTL_MAX))]
    pub(crate) ttl: Option<Duration>,

    /// How long Locklab waits while your program keeps retrying. Choose a duration longer than your
    /// program's timeout for acquiring a lock
    #[arg(long, value_name = "DURATION", default_value = "15s")]
    #[arg(value_parser = between(Duration::from_secs(1), Duration::from_secs(600)))]
    pub(crate) patience: Duration,

    /// How many test cases run concurrently. Each test case starts its own Redis and up to 3 copies
    /// of your program
    #[arg(long, value_name = "N", default_value_t = 16)]
    #[arg(value_parser = clap::value_parser!(u8).range(1..=64))]
    pub(crate) jobs: u8,

    /// The worker and its arguments; it may reach your real Redis if it ignores REDIS_URL
    #[arg(last = true, required_unless_present = "example", value_hint = ValueHint::CommandName)]
    pub(crate) command: Vec<OsString>,
}

impl CheckArgs {
    /// The source code that `--example` asks for.
    #[must_use]
    pub fn example(&self) -> Option<&'static str> {
        let example = EXAMPLES.iter().find(|(name, _)| Some(*name) == self.example.as_deref());
        example.map(|(_, source)| *source)
    }

    /// The selected trials, in the order of the card.
    pub(crate) fn trials(&self) -> Vec<Trial> {
        let is_named = |trial: &Trial| self.only.contains(trial) || self.require.contains(trial);
        let all = Trial::value_variants().iter().copied();
        all.filter(|it| self.only.is_empty() || it.is_prerequisite() || is_named(it)).collect()
    }
}

fn limit() -> impl TypedValueParser<Value = Trial> {
    let limits = Trial::value_variants().iter().filter(|trial| trial.is_limit());
    PossibleValuesParser::new(limits.filter_map(Trial::to_possible_value))
        .try_map(|name| Trial::from_str(&name, false))
}

fn between(min: Duration, max: Duration) -> impl Fn(&str) -> Result<Duration, String> + Clone {
    move |text| match duration::parse_flag(text) {
        Ok(duration) if (min..=max).contains(&duration) => Ok(duration),
        _ => Err(format!(
            "expected a duration from {} to {}, such as 5s",
            seconds(min),
            seconds(max)
        )),
    }
}
