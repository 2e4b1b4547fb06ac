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
use locklab_shop::number;

/// Correct workers: the name of each language, and the source code.
pub const EXAMPLES: [(&str, &str); 4] = [
    ("php", include_str!("../workers/worker.php")),
    ("python", include_str!("../workers/worker.py")),
    ("node", include_str!("../workers/worker.js")),
    ("sh", include_str!("../workers/worker.sh")),
];

/// Test your own Redis lock, in any language, by fault injection
///
/// COMMAND is a small program of yours that acquires your lock once. Locklab's report calls your
/// program the worker. To get an example program, run `locklab check --example python > worker.py`.
///
/// Your program must connect to the Redis server in the REDIS_URL environment variable.
/// Alternatively, your program can read REDIS_HOST, REDIS_PORT and REDIS_PASSWORD. The LOCKLAB
/// environment variable contains the URL of an HTTP server. While your program holds the lock, it
/// must call GET $LOCKLAB/read and then GET $LOCKLAB/write. Your program must then release the lock
/// and exit. If your program does not get the lock, it must exit without making these HTTP calls.
///
/// Locklab runs your program about 40 times against temporary Redis servers. During these runs,
/// Locklab delays or drops your program's Redis commands. Six trials look for bugs in your lock.
/// These trials are named `release`, `held`, `race`, `down`, `crash` and `late-release`. If one of
/// these six trials finds a bug, the check fails. The other trials inject faults that even a
/// correct lock usually cannot withstand. Those trials can fail the check only if you list them in
/// the --require flag.
///
/// Warning: if your program ignores the Redis environment variables, it will connect to your real
/// Redis. For example, a cached configuration can override those variables. Locklab cannot stop
/// your program from using your real Redis, but reports the problem after the first run.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// Print an example program that uses a Redis lock correctly
    #[arg(long, value_name = "LANGUAGE", conflicts_with = "command")]
    #[arg(value_parser = EXAMPLES.map(|(name, _)| name))]
    example: Option<String>,

    /// Run only these trials, separated by commas. Locklab always runs the trials named `release`
    /// and `held`, because all other trials depend on them
    #[arg(long, value_name = "TRIALS", value_delimiter = ',')]
    only: Vec<Trial>,

    /// Faults that your lock must withstand, separated by commas. If one of these faults defeats
    /// your lock, the check fails
    #[arg(long, value_name = "LIMITS", value_delimiter = ',', value_parser = limit())]
    pub(crate) require: Vec<Trial>,

    /// How long your lock lasts before it expires. Set this flag only if your lock does not set a
    /// TTL on its Redis key. For example, some locks store their expiry time in the key's value
    #[arg(long, value_name = "DURATION", value_parser = between(TTL_MIN, TTL_MAX))]
    pub(crate) ttl: Option<Duration>,

    /// How long Locklab waits for your program to acquire the lock or give up. Choose a duration
    /// longer than your program's timeout for acquiring a lock
    #[arg(long, value_name = "DURATION", default_value = "15s")]
    #[arg(value_parser = between(Duration::from_secs(1), Duration::from_secs(600)))]
    pub(crate) patience: Duration,

    /// How many test cases run concurrently. Each test case starts its own Redis and up to 3 copies
    /// of your program
    #[arg(long, value_name = "N", default_value_t = 16)]
    #[arg(value_parser = number::between::<u8>(1, 64))]
    pub(crate) jobs: u8,

    /// Your program and its arguments. If your program ignores REDIS_URL, it may connect to your
    /// real Redis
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
