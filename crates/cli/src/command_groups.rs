//! The top-level help, which lists the commands in groups. clap has only one flat list.

use clap::Command;

/// The commands that most users need, in display order.
const MAIN: [&str; 6] = ["serve", "advise", "check", "check-app", "compare", "choose-ttl"];

/// The demonstrations. Related ones share a line.
const DEMONSTRATIONS: [(&[&str], &str); 7] = [
    (&["oversell", "retry"], "Clients race for limited stock"),
    (&["pitfalls"], "Why SETNX, EXPIRE and DEL make an unsafe lock"),
    (&["pause", "crash", "deadlock"], "A lock holder pauses, dies or deadlocks"),
    (&["failover", "partition", "nemesis"], "Servers and networks fail"),
    (&["anomaly", "charge"], "SQL mistakes, and reserving before payment"),
    (&["leader"], "Leader election"),
    (&["run-all"], "Run oversell, deadlock, crash and retry"),
];

/// Sets a help template that lists these commands. The man pages and completions have all others.
pub(super) fn with_grouped_help(command: Command) -> Command {
    let header = *command.get_styles().get_header();
    let literal = *command.get_styles().get_literal();
    let heading = |text: &str| format!("\n{header}{text}:{header:#}\n");
    let line = |name: &str, width: usize, summary: &str| {
        format!("  {literal}{name:<width$}{literal:#}  {summary}\n")
    };
    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    template += &heading("Commands");
    for subcommand in MAIN.iter().filter_map(|name| command.find_subcommand(*name)) {
        let summary = subcommand.get_about().map(ToString::to_string).unwrap_or_default();
        template += &line(subcommand.get_name(), 10, &summary);
    }
    template += &heading("Demonstrations");
    for (names, summary) in DEMONSTRATIONS {
        template += &line(&names.join(", "), 28, summary);
    }
    // clap adds these two later, when it builds the command.
    template += &heading("Options");
    template += &line("-h, --help", 13, "Print help");
    template += line("-V, --version", 13, "Print version").trim_end();
    template += "{after-help}";
    command.help_template(template)
}
