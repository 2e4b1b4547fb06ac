//! "Did you mean" suggestions, shared by the command line and the HTTP API.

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

/// Whether `given` is so close to `name` that it is a typo, and not a guess.
#[must_use]
pub fn is_typo(given: &str, name: &str) -> bool {
    strsim::jaro(&normalize(given), &normalize(name)) > ALIAS_SIMILARITY
}

fn normalize(word: &str) -> String {
    word.trim().to_lowercase().replace(['-', '_'], "")
}

#[cfg(test)]
mod tests {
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
}
