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
/// COMMAND is a small program of yours that acquires your lock once. The report refers to your
/// program as "the worker". To get an example program, run `locklab check --example python >
/// worker.py`.
///
/// Your program must connect to the Redis server in the REDIS_URL environment variable.
/// Alternatively, your program can read REDIS_HOST, REDIS_PORT and REDIS_PASSWORD. The LOCKLAB
/// environment variable contains the URL of an HTTP server. While your program holds the lock, it
/// must call GET $LOCKLAB/read and then GET $LOCKLAB/write. Your program must then release the lock
/// and exit. If your program does not get the lock, it must exit without making these HTTP calls.
///
/// Locklab runs your program about 40 times against temporary Redis servers. During these runs,
/// Locklab delays or drops your program's Redis commands. The runs are grouped into tests, which
/// are called trials. Six trials look for bugs in your lock: `release`, `held`, `race`, `down`,
/// `crash` and `late-release`. If any of these six trials finds a bug, the command fails. The
/// remaining trials inject faults that usually break even a correct lock. By default, they do not
/// fail the command. If your lock must pass one of them, list it in --require.
///
/// Warning: if your program ignores the Redis environment variables, it will connect to your real
/// Redis. For example, a cached configuration can override those variables. Locklab cannot block a
/// connection to your real Redis. It can only warn you after your program's first run.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// Print an example program that uses a Redis lock correctly
    #[arg(long, value_name = "LANGUAGE", conflicts_with = "command")]
    #[arg(value_parser = EXAMPLES.map(|(name, _)| name))]
    example: Option<String>,

    /// Run only these trials, separated by commas. The `release` and `held` trials always run,
    /// because all other trials depend on them
    #[arg(long, value_name = "TRIALS", value_delimiter = ',')]
    only: Vec<Trial>,

    /// Faults that your lock must withstand, separated by commas. If one of these faults breaks
    /// your lock, the command fails
    #[arg(long, value_name = "LIMITS", value_delimiter = ',', value_parser = limit())]
    pub(crate) require: Vec<Trial>,

    /// How long your lock lasts before it expires. You need this flag only if your lock's Redis key
    /// has no TTL. For example, some locks store their expiry time in the key's value
    #[arg(long, value_name = "DURATION", value_parser = between(TTL_MIN, TTL_MAX))]
    pub(crate) ttl: Option<Duration>,

    /// How long Locklab waits for your program to acquire the lock or give up. This duration must
    /// be longer than your program's own lock timeout
    #[arg(long, value_name = "DURATION", default_value = "15s")]
    #[arg(value_parser = between(Duration::from_secs(1), Duration::from_secs(600)))]
    pub(crate) patience: Duration,

    /// Number of test cases to run in parallel. Each test case starts its own Redis and up to 3
    /// copies of your program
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
