//! The top-level help, which lists the commands in groups. clap has only one flat list.

use clap::Command;

/// The headings and their commands, in display order. Other commands are listed under [`OTHER`].
const GROUPS: [(&str, &[&str]); 4] = [
    ("Run the server", &["serve", "healthcheck"]),
    ("Choose and check a lock", &["advise", "check", "choose-ttl", "charge"]),
    (
        "See locks fail",
        &[
            "oversell",
            "pause",
            "crash",
            "deadlock",
            "failover",
            "partition",
            "leader",
            "anomaly",
            "nemesis",
            "run-all",
        ],
    ),
    ("Measure", &["compare", "retry"]),
];

const OTHER: &str = "Other";

/// Sets a help template that lists every visible subcommand with its summary.
pub(super) fn with_grouped_help(command: Command) -> Command {
    let header = *command.get_styles().get_header();
    let literal = *command.get_styles().get_literal();
    let line = |name: &str, summary: &str| format!("  {literal}{name:<13}{literal:#} {summary}\n");
    let group = |heading: &str, names: &[&str]| {
        let mut text = format!("\n{header}{heading}:{header:#}\n");
        for subcommand in names.iter().filter_map(|name| command.find_subcommand(*name)) {
            let summary = subcommand.get_about().map(ToString::to_string).unwrap_or_default();
            text += &line(subcommand.get_name(), &summary);
        }
        text
    };
    let ungrouped: Vec<&str> = command
        .get_subcommands()
        .filter(|subcommand| !subcommand.is_hide_set())
        .map(Command::get_name)
        .filter(|name| GROUPS.iter().all(|(_, names)| !names.contains(name)))
        .collect();
    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    for (heading, names) in GROUPS {
        template += &group(heading, names);
    }
    template += &group(OTHER, &ungrouped);
    // clap adds these three later, when it builds the command.
    template += &line("help", "Print the help of a command");
    template += &group("Options", &[]);
    template += &line("-h, --help", "Print help");
    template += line("-V, --version", "Print version").trim_end();
    template += "{after-help}";
    command.help_template(template)
}
