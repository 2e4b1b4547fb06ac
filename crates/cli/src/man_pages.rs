//! Shell completions and man pages, generated from the command-line definition.

use std::{fs, io, path::PathBuf};

use clap::{Arg, Args, Command};
use clap_complete::Shell;
use clap_mangen::Man;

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
