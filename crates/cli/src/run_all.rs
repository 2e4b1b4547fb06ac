//! The flags of `locklab run-all`.

use std::path::PathBuf;

use clap::{Args, Command};

use super::{parsers::processes, race::RunArgs};

/// How `locklab run-all` runs its scenarios, and where it writes their results.
#[derive(Debug, Clone, Args)]
pub struct RunAllArgs {
    /// Write the purchase results of `locklab oversell` to this directory, as JSON. With several
    /// runs, each file name starts with the run number
    #[arg(long, value_name = "FOLDER")]
    pub output: Option<PathBuf>,

    /// Number of OS processes that run the clients
    #[arg(long, default_value_t = 1, value_parser = processes())]
    pub processes: u32,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}

impl RunAllArgs {
    /// Parses the flags of another scenario, with the number of runs and the seed of this one.
    ///
    /// # Errors
    /// The scenario has no such flags.
    pub fn with<A: Args>(&self, flags: &[&str]) -> Result<A, String> {
        let run = [format!("--runs={}", self.run.runs), format!("--seed={}", self.run.seed)];
        let args = flags.iter().copied().chain(run.iter().map(String::as_str));
        let command = A::augment_args(Command::new("run-all").no_binary_name(true));
        let matches = command.try_get_matches_from(args);
        matches.and_then(|it| A::from_arg_matches(&it)).map_err(|error| error.to_string())
    }
}
