//! "Did you mean" suggestions, shared by the command line and the HTTP API.

use std::env;

use clap::{
    Command,
    builder::StyledStr,
    error::{ContextKind, ContextValue, ErrorKind},
};

/// The Jaro similarity above which a word counts as a typo of a valid name, as in clap.
const NAME_SIMILARITY: f64 = 0.7;
/// The same for an alias. It is stricter, because there are many aliases to match by accident.
const ALIAS_SIMILARITY: f64 = 0.9;

/// Names, each with the words that users guess for it. An alias is only suggested, never accepted,
/// and only where its name is valid. If it has several valid names, the first one wins.
const ALIASES: &[(&str, &str)] = &[
    // Strategies and backends.
    ("none", "no off false nolock unsafe"),
    ("mutex", "local memory in-process synchronized"),
    ("naive", "setnx-expire"),
    ("safe", "redis valkey setnx default redis-py laravel symfony"),
    ("watchdog", "redisson renew heartbeat"),
    ("fenced", "fencing fencing-token redis"),
    ("zookeeper", "zk curator"),
    ("optimistic", "cas watch occ version"),
    ("atomic", "lua decr"),
    ("postgres-row", "postgres postgresql pg psql sql db database row for-update pessimistic"),
    ("postgres-advisory", "advisory pg-advisory pg-advisory-lock"),
    ("mysql-row", "mysql mariadb innodb"),
    ("mysql-lock", "get-lock"),
    ("postgres", "postgresql pg psql"),
    ("mysql", "mariadb"),
    ("redis", "valkey"),
    // Other values.
    ("fixed", "constant poll spin"),
    ("exponential", "backoff exp"),
    ("jitter", "random full-jitter true yes"),
    ("notify", "pubsub block"),
    ("fifo", "fair queue"),
    ("true", "yes on 1"),
    ("false", "no off 0"),
    // Parameters and flags.
    ("lock", "strategy backend mode algorithm"),
    ("product", "sku item id name key resource"),
    ("quantity", "qty count amount units n"),
    ("stock", "quantity qty count amount units inventory"),
    ("wait", "timeout lock-timeout wait-timeout acquire-timeout blocking-timeout deadline"),
    ("ttl", "lease lease-time expire expiry expiration px timeout"),
    ("delay", "work sleep latency hold"),
    ("work", "delay sleep latency hold"),
    ("retry", "backoff policy retry-policy"),
    ("max_retries", "retries attempts max-attempts tries"),
    ("items", "cart products"),
    ("concurrency", "clients buyers users vus threads"),
    ("buyers", "clients concurrency users vus threads"),
    ("listen", "port bind host address addr"),
    // Routes and commands.
    ("purchase", "buy order orders checkout sell"),
    ("reset", "restock init"),
    ("livez", "healthcheck ping liveness"),
    ("readyz", "ready readiness status"),
    ("openapi.json", "openapi swagger swagger.json api-docs"),
    ("serve", "run start up"),
    ("advise", "recommend choose which"),
    ("check", "test verify"),
    ("oversell", "race"),
    ("compare", "bench benchmark"),
    ("nemesis", "chaos jepsen"),
];

/// The name in `valid` that the user most likely meant by `given`, ignoring case, `-` and `_`.
#[must_use]
pub fn suggest<'a>(given: &str, valid: &[&'a str]) -> Option<&'a str> {
    let given = normalize(given);
    let mut candidates: Vec<(&str, &'a str, f64)> =
        valid.iter().map(|name| (*name, *name, NAME_SIMILARITY)).collect();
    for (target, aliases) in ALIASES {
        if let Some(name) = valid.iter().find(|name| normalize(name) == normalize(target)) {
            candidates.extend(aliases.split(' ').map(|alias| (alias, *name, ALIAS_SIMILARITY)));
        }
    }
    let similar = candidates.into_iter().filter_map(|(spelling, name, threshold)| {
        let similarity = strsim::jaro(&given, &normalize(spelling));
        (similarity > threshold).then_some((similarity, name))
    });
    // Unlike `max_by`, `min_by` keeps the first of equal candidates.
    similar.min_by(|one, other| other.0.total_cmp(&one.0)).map(|(_, name)| name)
}

fn normalize(word: &str) -> String {
    word.trim().to_lowercase().replace(['-', '_'], "")
}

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
            let is_close =
                |flag| strsim::jaro(&normalize(name), &normalize(flag)) > ALIAS_SIMILARITY;
            let visible = owner.get_arguments().filter(|it| !it.is_hide_set());
            // A flag that only `serve --help` lists is suggested for a typo, but not for a guess.
            // Without a subcommand, the command is `serve`.
            let is_serve = owner.get_name() == command.get_name();
            let flags = visible.filter_map(|it| {
                let is_listed = is_serve || !it.is_hide_long_help_set();
                it.get_long().filter(|flag| is_listed || is_close(flag))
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
    fn every_alias_suggests_its_name_where_that_is_valid() {
        for &(name, aliases) in ALIASES {
            for alias in aliases.split(' ') {
                assert_eq!(suggest(alias, &["zzz", name]), Some(name), "{alias}");
                assert_eq!(suggest(&alias.to_uppercase(), &[name]), Some(name), "{alias}");
                assert_eq!(suggest(alias, &["zzz"]), None, "{alias}");
            }
        }
    }

    #[test]
    fn typos_and_guesses_suggest_a_strategy() {
        let names: Vec<&str> = StrategyId::standard().map(|id| id.name()).collect();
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
