//! A duration in a flag or a variable needs a unit.

use std::{any::TypeId, time::Duration};

use locklab_test_support::binary::{command, text};

/// The error for one flag of a command, if its value is not accepted.
fn error(subcommand: &str, flag: &str, value: &str) -> Option<String> {
    let arguments = ["locklab", subcommand, &format!("--{flag}={value}")];
    let error = locklab::program::command_line().try_get_matches_from(arguments).err()?;
    (error.kind() == clap::error::ErrorKind::ValueValidation).then(|| error.to_string())
}

#[test]
fn only_the_flags_of_the_predecessor_take_a_bare_number() {
    let command_line = locklab::program::command_line();
    let mut accepted = Vec::new();
    for subcommand in command_line.get_subcommands() {
        let name = subcommand.get_name();
        let durations = subcommand.get_arguments().filter(|flag| {
            flag.get_value_parser().type_id() == TypeId::of::<Duration>()
                && (name == "serve" || !flag.is_global_set())
        });
        for flag in durations.filter_map(|it| it.get_long()) {
            for value in ["20", "600", "601"] {
                match error(name, flag, value) {
                    Some(error) => assert!(error.contains("needs a unit"), "{name}: {error}"),
                    None => accepted.push(format!("{name} --{flag}={value}")),
                }
            }
        }
    }
    accepted.sort();
    let expected = [
        "crash --ttl=600",
        "crash --ttl=601",
        "crash --work=600",
        "crash --work=601",
        "deadlock --ttl=601",
        "oversell --delay=20",
        "oversell --delay=600",
        "oversell --delay=601",
        "oversell --ttl=601",
        "oversell --work=600",
        "oversell --work=601",
        "retry --ttl=601",
        "retry --work=600",
        "retry --work=601",
    ];
    assert_eq!(accepted, expected);
}

#[test]
fn durations_within_other_values_need_a_unit_except_in_latency() {
    assert!(error("check-app", "time", "60000").unwrap().contains("as in 60000s or 60000ms"));
    assert!(error("check", "rate", "3/2000").unwrap().contains("with a unit"));
    assert!(error("compare", "work", "0,5").unwrap().contains("as in 5s or 5ms"));
    for (flag, value) in [("latency", "2"), ("latency", "redis=2"), ("work", "0")] {
        assert_eq!(error("compare", flag, value), None);
    }
}

#[test]
fn the_error_names_the_variable() {
    let output = command(&["healthcheck"]).env("LOCKLAB_KEEP", "3600").output().unwrap();
    let stderr = text(&output.stderr);
    assert_eq!(output.status.code(), Some(64), "{stderr}");
    assert!(
        stderr.contains("LOCKLAB_KEEP") && stderr.contains("as in 3600s or 3600ms"),
        "{stderr}"
    );
}
