//! Adds "did you mean" suggestions to clap's errors.

use std::env;

use clap::{
    Command,
    builder::StyledStr,
    error::{ContextKind, ContextValue, ErrorKind},
};

use locklab_parsers::suggestion::{is_typo, suggest};

/// Replaces clap's suggestion with that of [`suggest`], and puts it before the valid values.
pub(super) fn add_to_error(mut error: clap::Error, command: &Command) -> clap::Error {
    // Clap also suggests hidden flags, and puts its suggestion into the usage line.
    if error.remove(ContextKind::SuggestedArg).is_some() {
        error.remove(ContextKind::Usage);
    }
    let Some(suggestion) = for_error(&error, command) else { return error };
    let mut tips = vec![StyledStr::from(format!("did you mean '{suggestion}'?"))];
    if let Some(ContextValue::Strings(values)) = error.remove(ContextKind::ValidValue) {
        tips.push(StyledStr::from(format!("possible values: {}", values.join(", "))));
    }
    if let Some(ContextValue::StyledStrs(others)) = error.remove(ContextKind::Suggested) {
        tips.extend(others);
    }
    for kind in [ContextKind::SuggestedValue, ContextKind::SuggestedSubcommand, ContextKind::Usage]
    {
        error.remove(kind);
    }
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
    error
}

/// The suggestion for an unknown value, flag or subcommand.
fn for_error(error: &clap::Error, command: &Command) -> Option<String> {
    let text = |kind: ContextKind| error.get(kind).map(ToString::to_string);
    match error.kind() {
        ErrorKind::InvalidValue => {
            let ContextValue::Strings(values) = error.get(ContextKind::ValidValue)? else {
                return None;
            };
            let values: Vec<&str> = values.iter().map(String::as_str).collect();
            suggest(&text(ContextKind::InvalidValue)?, &values).map(str::to_owned)
        }
        ErrorKind::InvalidSubcommand => {
            let visible = command.get_subcommands().filter(|it| !it.is_hide_set());
            let names: Vec<&str> = visible.map(Command::get_name).collect();
            suggest(&text(ContextKind::InvalidSubcommand)?, &names).map(str::to_owned)
        }
        ErrorKind::UnknownArgument => {
            let given = text(ContextKind::InvalidArg)?;
            // A flag belongs to the subcommand that precedes it.
            let owner = env::args_os()
                .skip(1)
                .take_while(|word| !word.as_encoded_bytes().starts_with(given.as_bytes()))
                .find_map(|word| command.find_subcommand(word))
                .unwrap_or(command);
            let name = given.strip_prefix("--")?;
            let visible = owner.get_arguments().filter(|it| !it.is_hide_set());
            // A flag that only `serve --help` lists is suggested for a typo, but not for a guess.
            // Without a subcommand, the command is `serve`.
            let is_serve = owner.get_name() == command.get_name();
            let flags = visible.filter_map(|it| {
                let is_listed = is_serve || !it.is_hide_long_help_set();
                it.get_long().filter(|flag| is_listed || is_typo(name, flag))
            });
            let flags: Vec<&str> = flags.collect();
            suggest(name, &flags).filter(|flag| *flag != name).map(|flag| format!("--{flag}"))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use locklab_shop::strategy::StrategyId;

    use super::*;

    #[test]
    fn typos_and_guesses_suggest_a_strategy() {
        let names: Vec<&str> = StrategyId::built_in().map(|id| id.name()).collect();
        for &name in &names {
            assert_eq!(suggest(&name.to_uppercase().replace('-', "_"), &names), Some(name));
        }
        for (given, expected) in [
            ("save", Some("safe")),
            ("redis", Some("safe")),
            ("reddis", Some("safe")),
            ("redlok", Some("redlock")),
            ("GET_LOCK", Some("mysql-lock")),
            ("xyz", None),
            ("", None),
        ] {
            assert_eq!(suggest(given, &names), expected, "{given}");
        }
        assert_eq!(suggest("redis", &["etcd", "fenced"]), Some("fenced"));
    }
}
