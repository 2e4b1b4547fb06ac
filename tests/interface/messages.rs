//! Every command, flag, variable, make target, route and manual page that a message names exists.

use std::{collections::BTreeSet, fs};

use clap::Command;
use locklab::{http, program};

use locklab_test_support::repository::{files, make_targets, package_files, root, rules};

/// What the names of Locklab's variables begin with.
const VARIABLE_PREFIXES: [&str; 7] =
    ["LOCKLAB_", "REDIS_", "REDLOCK_", "ETCD_", "ZOOKEEPER_", "POSTGRES_", "MYSQL_"];
/// Absolute paths that are not routes.
const FOLDERS: &[&str] = &["bin", "dev", "etc", "opt", "path", "proc", "root", "tmp", "usr", "var"];
/// Words that are not Locklab's flags or routes: the start of a file's path, and of the word.
const FOREIGN: &[(&str, &str)] = &[
    // The endpoint of workers, and paths in etcd and ZooKeeper.
    ("checkers/check/", "/"),
    ("crates/locks/src/clients/", "/"),
    // Scripts that run other programs.
    ("crates/embedded/", "--"),
    ("crates/scenarios/src/harness/faults/netns.rs", "--net"),
    ("crates/server/src/http/lock_listing.rs", "--"),
    // What `check-app` passes to an application, and flags of Bundler, curl, MariaDB, Node and workers.
    ("checkers/check/src/app/testbed/environment.rs", "MYSQL_"),
    ("checkers/check/src/app/testbed/environment.rs", "POSTGRES_"),
    ("checkers/check/src/app/project/example.rs", "--local"),
    ("checkers/check/src/app/testbed/exit_code_probe.rs", "--fail"),
    ("checkers/check/src/app/testbed/commands.rs", "--skip-ssl"),
    ("checkers/check/src/app/testbed/hooks.rs", "--stack-trace-limit"),
    ("checkers/check/src/app/project/init", "--"),
    ("checkers/check/src/app/report/headline.rs", "--concurrency"),
    ("checkers/check/src/app/testbed/database/mysql.rs", "--"),
    ("help of check-app", "/"),
    // CSS, a unit, and parts of paths.
    ("checkers/check/src/app/report/html.rs", "--actors:"),
    ("checkers/check/src/app/report/html.rs", "--column:"),
    ("crates/cli/src/compare.rs", "/s"),
    ("crates/lab-report/src/html.rs", "--strategy:"),
    ("crates/server/src/http/ui/assets.rs", "/images.rs"),
    ("crates/server/src/http/ui/race.rs", "/report."),
    ("crates/server/src/http/ui/recommendation.rs", "/s"),
];

/// The string literals of Rust source, without its tests and comments.
fn literals(source: &str) -> Vec<String> {
    let mut rest = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let mut literals = Vec::new();
    while let Some(first) = rest.chars().next() {
        if rest.starts_with("//") {
            rest = rest.split_once('\n').map_or("", |(_, next)| next);
        } else if let Some(next) = rest.strip_prefix("'\"'").or(rest.strip_prefix("'\\\"'")) {
            rest = next;
        } else if let Some((raw, next)) =
            rest.strip_prefix("r#\"").and_then(|it| it.split_once("\"#"))
        {
            literals.push(raw.to_owned());
            rest = next;
        } else if first == '"' {
            let mut characters = rest[1..].chars();
            let mut literal = String::new();
            while let Some(character) = characters.next().filter(|it| *it != '"') {
                match (character == '\\').then(|| characters.next().unwrap()) {
                    Some('\n') => characters = characters.as_str().trim_start().chars(),
                    Some('n') => literal.push('\n'),
                    escaped => literal.push(escaped.unwrap_or(character)),
                }
            }
            literals.push(literal);
            rest = characters.as_str();
        } else {
            rest = &rest[first.len_utf8()..];
        }
    }
    literals
}

/// The start of `text` that consists of letters, digits and these characters.
fn name<'a>(text: &'a str, others: &str) -> &'a str {
    text.split(|it: char| !it.is_ascii_alphanumeric() && !others.contains(it)).next().unwrap()
}

/// Everything that a message may name.
struct Interface {
    line: Command,
    variables: BTreeSet<String>,
    routes: Vec<String>,
    targets: Vec<String>,
}

impl Interface {
    /// `literals` are searched for the variables that are not those of flags.
    fn new<'a>(literals: impl Iterator<Item = &'a str>) -> Self {
        let line = program::command_line();
        let of_flags = line.get_arguments().filter_map(|flag| flag.get_env()?.to_str());
        let mut variables: BTreeSet<String> = of_flags.map(str::to_owned).collect();
        variables.extend(literals.filter(|it| name(it, "_") == *it).map(str::to_owned));
        let routes = http::description().paths.paths.into_keys().collect();
        Self { line, variables, routes, targets: make_targets() }
    }

    /// Whether this command has the flag. Without a command: whether any has it.
    fn has_flag(&self, command: Option<&str>, flag: &str) -> bool {
        let is_meant = |it: &&Command| command.is_none_or(|name| it.get_name() == name);
        let commands = self.line.get_subcommands().filter(is_meant).chain([&self.line]);
        let mut flags = commands.flat_map(Command::get_arguments).filter_map(|it| it.get_long());
        ["help", "version"].contains(&flag) || flags.any(|it| it == flag)
    }

    fn has_route(&self, path: &str) -> bool {
        let matches = |route: &String| {
            let mut segments = route.split('/');
            let is_next = |segment: &str| {
                segments.next().is_some_and(|it| it == segment || it.starts_with('{'))
            };
            path.trim_end_matches('/').split('/').all(is_next)
        };
        self.routes.iter().any(matches)
    }

    /// Whether what one word names exists.
    fn has(&self, command: Option<&str>, word: &str) -> bool {
        if let Some(flag) = word.strip_prefix("--").map(|it| name(it, "-")) {
            !flag.starts_with(char::is_alphabetic) || self.has_flag(command, flag)
        } else if VARIABLE_PREFIXES.iter().any(|it| word.starts_with(it)) {
            let variable = name(word, "_");
            let is_pattern = variable.ends_with('_');
            self.variables.iter().any(|it| it == variable || is_pattern && it.starts_with(variable))
        } else if let Some((before, link)) = word.split_once("docs/")
            && ["", "/", "checkers/"].contains(&before)
        {
            // A URL serves both manuals, and a path names its folder.
            let folders = if before == "/" { vec!["", "checkers/"] } else { vec![before] };
            let link = name(link, "-_./#").trim_end_matches('.');
            folders.iter().any(|folder| has_page(folder, link))
        } else if let Some(path) = word.strip_prefix('/') {
            let is_route =
                path.starts_with(char::is_lowercase) && !FOLDERS.contains(&name(path, ""));
            !is_route || self.has_route(name(word, "/-_.").trim_end_matches('.'))
        } else {
            true
        }
    }

    /// What a message of this command names that does not exist.
    fn unknown<'a>(&self, command: Option<&str>, message: &'a str) -> Vec<&'a str> {
        let mut unknown = Vec::new();
        for (index, part) in message.split('`').enumerate() {
            let words: Vec<&str> = part.split_whitespace().collect();
            let mut command = command;
            match (index % 2 == 1, &words[..]) {
                (true, ["make", target, ..]) => {
                    if !self.targets.iter().any(|it| it == target) {
                        unknown.push(*target);
                    }
                    continue;
                }
                (true, ["locklab", own, ..]) if own.starts_with(char::is_lowercase) => {
                    if self.line.find_subcommand(own).is_none() {
                        unknown.push(*own);
                    }
                    command = Some(*own);
                }
                // A command of another program.
                (true, [first, _, ..]) if *first != "locklab" && !first.starts_with('-') => {
                    continue;
                }
                _ => {}
            }
            let words = words.into_iter().map(|word| word.trim_start_matches(['(', '"', '\'']));
            unknown.extend(words.filter(|word| !self.has(command, word)));
        }
        unknown
    }
}

/// Whether a link such as `alerts.md#oversold` leads to a page, and to a heading of it.
fn has_page(folder: &str, link: &str) -> bool {
    let (page, anchor) = link.split_once('#').unwrap_or((link, ""));
    let path = match page {
        "load-tests.md" => root().join("load-tests/README.md"),
        _ => root().join(folder).join("docs").join(page),
    };
    let has_anchor = |text: String| {
        let headings = text.lines().filter_map(|line| line.strip_prefix('#')?.split_once(' '));
        let mut anchors = headings.map(|(_, heading)| heading.to_lowercase().replace(' ', "-"));
        anchors.any(|it| it.replace(|c: char| c != '-' && !c.is_alphanumeric(), "") == anchor)
    };
    path.exists() && (anchor.is_empty() || fs::read_to_string(path).is_ok_and(has_anchor))
}

/// The help of a command and of its own flags.
fn help(command: &Command) -> Vec<String> {
    let flags = command.get_arguments().filter_map(|it| it.get_long_help().or(it.get_help()));
    flags.chain(command.get_long_about()).map(ToString::to_string).collect()
}

#[test]
fn messages_name_only_what_exists() {
    let sources = files("src", "rs").into_iter().chain(package_files());
    // The simulator has a command line of its own.
    let is_shipped = |path: &str| {
        path.contains("src/") && !path.contains("/tests") && !path.contains("/simulator/")
    };
    let mut messages: Vec<(String, String)> = Vec::new();
    for (path, source) in sources.filter(|(path, _)| is_shipped(path)) {
        messages.extend(literals(&source).into_iter().map(|it| (path.clone(), it)));
    }
    let interface = Interface::new(messages.iter().map(|(_, it)| it.as_str()));
    // A single word is an argument or a name, unless it is a link of a page.
    messages.retain(|(path, it)| {
        it.contains(' ') || path.starts_with("crates/server/src/http/ui") && it.starts_with('/')
    });
    for command in interface.line.get_subcommands().chain([&interface.line]) {
        let place = format!("help of {}", command.get_name());
        messages.extend(help(command).into_iter().map(|it| (place.clone(), it)));
    }
    for rule in rules() {
        let description = rule["annotations"]["description"].as_str().unwrap_or_default();
        messages.push((format!("alert {}", rule["alert"]), description.to_owned()));
    }
    assert!(messages.len() > 1_000, "{}", messages.len());

    let mut unknown = BTreeSet::new();
    for (place, message) in &messages {
        // A scenario's messages may advise only its own flags.
        let folders = ["crates/scenarios/src/", "crates/", "checkers/"];
        let module = folders.into_iter().find_map(|folder| place.strip_prefix(folder));
        let module =
            if place.starts_with("checkers/check/src/app") { Some("check_app") } else { module };
        let module = module.map(|it| name(it, "_").replace('_', "-"));
        let command = module.filter(|it| interface.line.find_subcommand(it).is_some());
        // `run-all` has the command lines of other scenarios.
        let command = command.as_deref().filter(|it| *it != "run-all");
        let mut words = interface.unknown(command, message);
        words.retain(|word| {
            !FOREIGN.iter().any(|(path, start)| place.starts_with(path) && word.starts_with(start))
        });
        unknown.extend(words.into_iter().map(|word| format!("{place}: {word} in {message:.90}")));
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn every_kind_of_wrong_name_is_detected() {
    let interface = Interface::new([].into_iter());
    for (right, wrong) in [
        ("Raise --ttl.", "Raise --concurrency."),
        ("Run `locklab oversell --stock 1`", "Run `locklab oversell --ttl-edge`"),
        ("Run `locklab pause`", "Run `locklab stall`"),
        ("Set it (REDIS_URL)", "Set it (REDIS_URI)"),
        ("Run `make build`", "Run `make built`"),
        ("See /audit/p.", "See /audits/p."),
        ("See docs/servers.md.", "See docs/server.md."),
        ("See /docs/alerts.md#oversold", "See /docs/alerts.md#undersold"),
    ] {
        assert_eq!(interface.unknown(Some("crash"), right), [""; 0]);
        assert_eq!(interface.unknown(Some("crash"), wrong).len(), 1, "{wrong}");
    }
    let source = "// \"no\"\nf('\"', \"a \\\n   \\\"b\\\"\", r#\"c\"d\"#)";
    assert_eq!(literals(source), ["a \"b\"", "c\"d"]);
}
