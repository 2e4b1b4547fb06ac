//! The command-line interface: every flag with its environment variable, default and unit. Other
//! code does not read environment variables, except `crates/embedded`, which passes `PATH` and
//! `TMPDIR` to embedded servers, and the checkers, which pass the environment to your commands.

mod advise;
mod anomaly;
mod charge;
mod choose_ttl;
mod command_groups;
mod compare;
mod config;
mod embed;
mod environment;
mod failover;
mod flag_checks;
mod flag_names;
mod inherited;
mod inherited_flags;
mod latency;
mod leader;
mod lock_flag;
mod man_pages;
mod named_strategies;
mod nemesis;
mod output;
mod parsers;
mod partition;
mod pitfalls;
mod race;
mod redis;
mod run_all;
mod scenarios;
mod secret;
mod server_process;
mod sql_connection;
mod suggestion;
mod tls;

use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser, Subcommand, error::ErrorKind};

pub use self::advise::{
    AdviseArgs, AdviseOptions, Change, DoubleSale, Failover, Runs, Spread, Target, Value,
    WANTING_MAX, WorkWhen, values,
};
pub use self::anomaly::{Anomaly, AnomalyArgs, AnomalyName, AnomalySelection};
pub use self::charge::ChargeArgs;
pub use self::choose_ttl::{ChooseTtlArgs, HoldsFormat};
pub use self::compare::CompareArgs;
#[doc(hidden)]
pub use self::compare::CompareOptions;
pub use self::config::{Config, LogFormat};
pub use self::embed::Embed;
pub use self::environment::{
    GithubActions, again, check_threads, reexec_with_clean_env, wants_ascii,
};
pub use self::failover::{FailoverArgs, FailoverPart};
pub use self::flag_checks::LabFlag;
#[doc(hidden)]
pub use self::latency::{LATENCY_MAX_SECS, LatencyFlag};
pub use self::leader::LeaderArgs;
#[doc(hidden)]
pub use self::lock_flag::with_added_strategies;
pub use self::man_pages::{CompletionsArgs, ManArgs};
pub use self::nemesis::{FaultName, NemesisArgs};
pub use self::output::OutputArgs;
pub use self::parsers::{each_once, name};
pub use self::partition::{How, PartName, PartitionArgs, Via};
#[doc(hidden)]
pub use self::pitfalls::{Pitfall, PitfallsArgs};
pub use self::race::{
    CrashArgs, DeadlockArgs, Expect, OversellArgs, PauseArgs, RetryArgs, RunArgs,
};
pub use self::redis::{RedisArgs, RedisMode};
pub use self::run_all::RunAllArgs;
pub use self::scenarios::Scenario;
pub use self::secret::Secret;
pub use self::server_process::MemberArgs;
pub use self::sql_connection::DatabaseArgs;
#[doc(hidden)]
pub use self::sql_connection::waits_on_connection;
#[doc(hidden)]
pub use self::tls::TlsArgs;

/// The exit code for invalid usage or configuration: `EX_USAGE` of sysexits.h.
pub const EXIT_USAGE: u8 = 64;

/// The exit code if a command failed for another reason.
pub const EXIT_FAILURE: u8 = 1;

/// The end of the top-level help.
const EXIT_CODES: &str = concat!(
    "Exit codes: 0      All checks passed.\n",
    "            1      A check failed.\n",
    "            2      Locklab could not measure a result.\n",
    "            64     The command line or the configuration is invalid.\n",
    "            128+N  The command was stopped by signal number N.",
);

/// The text below the list of commands.
const AFTER_HELP: &str = "\
    `locklab COMMAND --help` lists a command's flags. `locklab man | man -l -` lists\n\
    all commands, such as `completions`.";

/// Locklab tests distributed locks. It sells limited stock and detects overselling.
#[derive(Debug, Parser)]
#[command(name = "locklab", version, max_term_width = 100)]
#[command(after_help = format!("{AFTER_HELP}\n\n{EXIT_CODES}"))]
pub struct Cli {
    /// The flags of the configuration.
    #[command(flatten)]
    pub config: Config,
    /// The command. Without one, the program serves.
    #[command(subcommand)]
    pub command: Option<Command>,
}

impl Cli {
    /// Reads the command line.
    ///
    /// # Errors
    /// The command line is not valid, or asks for the help or the version.
    pub fn read() -> Result<Self, clap::Error> {
        Self::read_with(&[]).map(|(cli, _)| cli)
    }

    /// Reads a command line that has `extra` subcommands. If one of them is given, `command` is
    /// `None`, and the matches have its arguments.
    ///
    /// # Errors
    /// Those of [`Self::read`].
    pub fn read_with(extra: &[clap::Command]) -> Result<(Self, ArgMatches), clap::Error> {
        let command_line = || with_added_strategies(Self::command_line_with(extra));
        let mut command = command_line();
        let mut matches = command.try_get_matches_from_mut(environment::arguments());
        let shadowed_env_flag =
            matches.as_ref().ok().and_then(|it| environment::shadowed_env_flag(&command, it));
        if let Some(flag) = shadowed_env_flag {
            // Reads it again, without that variable.
            command = command_line().mut_arg(flag, |flag| flag.env(None::<&'static str>));
            matches = command.try_get_matches_from_mut(environment::arguments());
        }
        let matches = matches.map_err(|error| {
            let error = suggestion::add_to_error(error, &command);
            environment::add_env_var_to_error(error, &mut command)
        })?;
        let mut cli =
            Self::from_arg_matches(&matches).map_err(|error| error.format(&mut command))?;
        cli.config.clear_empty_values();
        cli.config.inherited = inherited::Inherited::read();
        environment::complete_postgres_url(&mut cli.config);
        let name = matches.subcommand_name().unwrap_or("serve");
        if !cli.config.latency.is_empty() && !scenarios::supports_latency(name) {
            let message = format!(
                "`locklab {name}` does not support --latency (LOCKLAB_LATENCY), because it makes \
                 its own connections to the servers. Remove the flag, or unset the variable\n"
            );
            return Err(clap::Error::raw(ErrorKind::ArgumentConflict, message));
        }
        cli.config.is_child =
            matches!(cli.command, Some(Command::Member(_) | Command::Scenario(Scenario::Buyers)));
        cli.config.read_strategies(&matches);
        cli.config.advise = AdviseOptions::from_matches(&matches);
        cli.config.compare = CompareOptions::from_matches(&matches);
        cli.config.holds_format = HoldsFormat::from_matches(&matches);
        if let Some(Command::Scenario(scenario)) = &mut cli.command {
            flag_names::apply(scenario, &matches);
            scenario.fit_defaults(&matches);
        }
        cli.config.advise.lab_flags = flag_checks::check(&cli, &command, &matches)?;
        Ok((cli, matches))
    }

    /// The definition of the command line. Every subcommand accepts all flags of the configuration.
    #[must_use]
    pub fn command_line() -> clap::Command {
        Self::command_line_with(&[])
    }

    /// The same with `extra` subcommands, which [`Command`] has no variant for.
    #[must_use]
    pub fn command_line_with(extra: &[clap::Command]) -> clap::Command {
        let command = Self::command().subcommands(extra).mut_subcommands(HoldsFormat::augment);
        let command =
            command.mut_subcommands(flag_names::augment).mut_subcommands(CompareOptions::augment);
        let command = command_groups::with_grouped_help(command);
        inherited_flags::with_inherited_flags(command.mut_args(|flag| flag.global(true)))
    }
}

/// A command of the program.
#[derive(Debug, Clone, Subcommand)]
pub enum Command {
    /// Start the HTTP server (the default command)
    Serve,
    /// One of the server processes that `serve --servers` starts
    #[command(hide = true)]
    Member(MemberArgs),
    /// Check whether a running server is ready
    Healthcheck,
    /// A scenario, which shows how locks behave.
    #[command(flatten)]
    Scenario(Scenario),
    /// Print a shell completion script
    ///
    /// To enable completion in the current bash session, run `source <(locklab completions bash)`.
    ///
    /// To enable completion permanently, save the script to a file. For bash, save the script as
    /// ~/.local/share/bash-completion/completions/locklab. For fish, save the script as
    /// ~/.config/fish/completions/locklab.fish. For zsh, save the script as _locklab in a directory
    /// that $fpath lists.
    Completions(CompletionsArgs),
    /// Print the man page, or write all man pages to a directory
    ///
    /// To read the man page, run `locklab man | man -l -`.
    Man(ManArgs),
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_command_line_is_consistent() {
        super::Cli::command_line().debug_assert();
    }
}
