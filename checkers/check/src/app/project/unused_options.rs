//! Notices about the flags and keys that have no effect in the mode of a check.

use clap::{Arg, Args, Command};

use crate::{
    app::project::{cli_flags::CheckAppArgs, settings::Project, toml_file::NAME},
    engine::isolation::settings::Isolation,
};

/// The lines for standard error. There is no `project` with `--init` and `--example`.
#[must_use]
pub fn unused_option_notices(args: &CheckAppArgs, project: Option<&Project>) -> Vec<String> {
    match project {
        Some(project) => rules(args, project),
        None => Vec::from_iter(generator(args)),
    }
}

fn rules(args: &CheckAppArgs, project: &Project) -> Vec<String> {
    let is_recording = project.recording.is_some();
    let replay = project.replay.as_ref();
    let mut replayed = replay.iter().flat_map(|it| it.operations.iter().flatten());
    let obstacle = project.seed_cache_obstacle();
    // Flags and keys, when they have no effect, and how the notice goes on.
    let rules = [
        (
            "--idempotent --prepare --replay idempotent prepare success",
            is_recording,
            "in a recording. Check a named operation or a single command instead, without --record",
        ),
        (
            "serve worker operations",
            args.is_single_command(),
            "on a single command. Pass --serve or --worker if it needs them",
        ),
        ("--every-pair record", !is_recording, "without --record"),
        ("invariants", !project.db.is_sql(), "with --db redis"),
        (
            "--allow-port allow-ports",
            project.isolation == Isolation::Off,
            "without isolation: your commands can reach any server. To restrict them, pass --isolate",
        ),
        (
            "setup-inputs",
            obstacle.is_some(),
            &format!("{}, so the setup runs in every check", obstacle.unwrap_or_default()),
        ),
        (
            "--overlay overlay",
            project.files.is_empty() || project.isolation == Isolation::Off,
            "without both `files` and isolation",
        ),
        ("--jobs jobs", project.has_capped_jobs, "with `files`, which allows only one job"),
        (
            "success",
            project.serve.is_none() && project.operations().iter().any(|it| it.success.is_some()),
            "without `serve`, because there is no response to match. Make `run` exit with 0 only if it succeeded",
        ),
        (
            "--only",
            replayed.any(|name| !args.only.iter().any(|it| it.trim() == name)),
            "with this --replay value, which selects other operations",
        ),
        (
            "--idempotent",
            replay.is_some_and(|it| !it.is_retry),
            "with this --replay value, which has no retry. To check retries, omit --replay",
        ),
        (
            "--budget --jobs",
            replay.is_some(),
            "with --replay, unless its schedule no longer applies",
        ),
        ("--require require", replay.is_some(), "with --replay, which checks no Redis lock"),
        ("--details", args.given.has("quiet") || args.given.has("json"), "with --quiet or --json"),
    ];
    let file = &project.file;
    let is_given = |option: &&str| match option.strip_prefix("--") {
        Some(flag) => args.given.has(&flag.replace('-', "_")),
        None if args.is_single_command() => file.keys.contains(*option) && !args.given.has(option),
        None => file.keys.contains(*option) || file.operation_keys.contains(*option),
    };
    let rules = rules.into_iter().filter(|(_, applies, _)| *applies);
    rules
        .filter_map(|(options, _, rest)| notice(options.split(' ').filter(is_given), rest))
        .collect()
}

/// `--init` and `--example` read only `--db`.
fn generator(args: &CheckAppArgs) -> Option<String> {
    let mode = if args.init { "init" } else { "example" };
    let command = CheckAppArgs::augment_args(Command::new(mode));
    let flags = command.get_arguments().filter_map(Arg::get_long);
    let unused = flags
        .chain(["json", "html", "junit", "quiet"])
        .filter(|flag| ![mode, "db"].contains(flag) && args.given.has(&flag.replace('-', "_")));
    let rest = format!(
        "with --{mode}, which only writes files. Edit {NAME}, or pass flags to the check itself"
    );
    notice(unused.map(|flag| format!("--{flag}")), &rest)
}

/// Flags come before keys in `options`.
fn notice(options: impl Iterator<Item = impl AsRef<str>>, rest: &str) -> Option<String> {
    let quote = |it: &str| if it.starts_with('-') { it.to_owned() } else { format!("`{it}`") };
    let names = Vec::from_iter(options.map(|option| quote(option.as_ref())));
    let place = if names.last()?.starts_with('-') { String::new() } else { format!(" in {NAME}") };
    let verb = if names.len() == 1 { "has" } else { "have" };
    Some(format!("{}{place} {verb} no effect {rest}.", names.join(", ")))
}
