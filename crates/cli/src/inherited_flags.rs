//! Gives every subcommand the global flags, and chooses which of them its help shows.

use clap::{Arg, Command};

use super::{
    config::{HTTP_SERVER_HEADING, LOGS, SERVERS},
    scenarios::{is_scenario, supports_latency, uses_external_backends},
};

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
