//! Help, shell completions and man pages, generated from the command-line definition.

use std::{fs, io, path::PathBuf};

use clap::{Arg, Args, Command};
use clap_complete::Shell;
use clap_mangen::Man;

use super::{
    config::{HTTP_SERVER_HEADING, LOGS, SERVERS},
    scenarios::{is_scenario, supports_latency, uses_external_backends},
};

/// The shell for which `locklab completions` prints a script.
#[derive(Debug, Clone, Args)]
pub struct CompletionsArgs {
    /// The shell that will use the completion script
    shell: Shell,
}

/// The place to which `locklab man` writes.
#[derive(Debug, Clone, Args)]
pub struct ManArgs {
    /// Write a man page for each command to this directory. Locklab creates this directory if
    /// needed. Without this flag, Locklab prints the main man page
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
}

impl CompletionsArgs {
    /// The completion script for the shell.
    #[must_use]
    pub fn script(&self, command_line: &Command) -> Vec<u8> {
        let mut command = public(command_line);
        let mut script = Vec::new();
        let name = command.get_name().to_owned();
        clap_complete::generate(self.shell, &mut command, name, &mut script);
        script
    }
}

impl ManArgs {
    /// Writes the pages into the folder that the user has named. Without a folder, returns the page
    /// to print.
    ///
    /// # Errors
    /// A file could not be written.
    pub fn write(&self, command_line: &Command) -> io::Result<Vec<u8>> {
        let pages = pages(command_line);
        let mut page = Vec::new();
        let Some(folder) = &self.dir else {
            Man::new(pages).render(&mut page)?;
            return Ok(page);
        };
        let written = fs::create_dir_all(folder);
        let written = written.and_then(|()| clap_mangen::generate_to(pages, folder));
        written.map(|()| page).map_err(|error| {
            let text = format!(
                "cannot write the man pages to {}: {error}. Set --dir to a writable directory",
                folder.display()
            );
            io::Error::new(error.kind(), text)
        })
    }
}

/// The command line as manual pages show it. Each page explains all flags, also those that the help
/// of the subcommand hides.
fn pages(command_line: &Command) -> Command {
    let show = |arg: Arg| arg.hide_short_help(false).hide_long_help(false);
    let pages = public(command_line).disable_help_subcommand(true).mut_args(show);
    pages.mut_subcommands(|subcommand| subcommand.mut_args(show))
}

/// Says where the flags of the configuration are explained.
const EXTERNAL_BACKENDS_HELP: &str = "\
    By default, this command starts its own backend servers, such as Redis.\n\
    To use your own servers, set their URLs, for example with --redis-url or REDIS_URL.\n\
    `locklab serve --help` lists the flags and environment variables for all backends.";
/// Says why some scenarios use none of these flags.
const EMBEDDED_BACKENDS_HELP: &str =
    "This command always starts its own backend servers, because it injects faults into them.";

/// Gives every subcommand the flags of the configuration. The help of `serve` explains them. The
/// help of other subcommands hides them, so that it shows only what the subcommand is about.
pub fn with_inherited_flags(command: Command) -> Command {
    let under = |heading| {
        let global = command.get_arguments().filter(|arg| arg.is_global_set());
        global.filter(move |arg| arg.get_help_heading() == Some(heading))
    };
    // The help shows flags in this order, after those of the subcommand itself.
    let global: Vec<Arg> =
        [HTTP_SERVER_HEADING, SERVERS, LOGS].into_iter().flat_map(under).cloned().collect();
    let hide = |arg: Arg| arg.hide_short_help(true).hide_long_help(true);
    let command = command.mut_args(hide);
    command.mut_subcommands(|subcommand| {
        let name = subcommand.get_name().to_owned();
        let is_own = |arg: &Arg| subcommand.get_arguments().any(|own| own.get_id() == arg.get_id());
        let inherited: Vec<Arg> = global.iter().filter(|arg| !is_own(arg)).cloned().collect();
        let adapt = |arg: Arg| match arg.get_id().as_str() {
            // Flags without a heading come first.
            "listen" | "embed" if name == "serve" => arg.help_heading(None::<&str>),
            _ if name == "serve" => arg,
            "listen" if name == "healthcheck" => {
                arg.help("IP address and port of the Locklab server to check")
            }
            "latency" if is_scenario(&name) && supports_latency(&name) => arg,
            "waiter_limit" | "postgres_pool_size" | "mysql_pool_size" if name == "compare" => {
                arg.hide_short_help(false)
            }
            _ => hide(arg),
        };
        let subcommand = subcommand.args(inherited.into_iter().map(adapt));
        if is_scenario(&name) {
            let servers = if uses_external_backends(&name) {
                EXTERNAL_BACKENDS_HELP
            } else {
                EMBEDDED_BACKENDS_HELP
            };
            subcommand.after_help(format!("{servers}\n`locklab --help` lists the exit codes."))
        } else {
            subcommand
        }
    })
}

/// The command line without hidden subcommands, which only scenarios use.
fn public(all: &Command) -> Command {
    let subcommands = all.get_subcommands().filter(|it| !it.is_hide_set()).cloned();
    let public = Command::new("locklab")
        .version(env!("CARGO_PKG_VERSION"))
        .args(all.get_arguments().cloned())
        .subcommands(subcommands);
    let public = all.get_about().cloned().into_iter().fold(public, Command::about);
    all.get_after_help().cloned().into_iter().fold(public, Command::after_help)
}
