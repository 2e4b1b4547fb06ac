//! Parses and validates the lock parameters of a purchase: TTL, extensions, retries and mistake.

use tokio::time::Duration;

use crate::{
    request::{
        param_table::{BASE, CAP, EXTENSIONS, MAX_RETRIES, MISTAKE, RETRY, TTL, WAIT},
        param_types::{EXTENSIONS_MAX, RETRIES_MAX},
        params::Fields,
    },
    response::problem::{Problem, Valid},
    state::ApiState,
};
use locklab_locks::wait::{RetryOptions, RetryPolicy};
use locklab_shop::{mistake::Mistake, registry::Definition, strategy::StrategyId};

/// The ttl of the leases. Rejects a ttl that is too long or too short for the strategy.
pub fn ttl(fields: &mut Fields, app: &ApiState, strategy: StrategyId) -> Result<Duration, Problem> {
    let ttl = fields.take_or_default(&TTL)?.0;
    let name = strategy.name();
    if let Some(max) = app.backends.ttl_max(strategy).filter(|max| ttl > *max) {
        let max = max.as_millis();
        let detail = format!(
            "with lock={name}, the ttl cannot exceed the server's --redlock-restart-delay. Send a \
             ttl of at most {max} ms"
        );
        let valid = format!("at most {max} ms with lock={name}");
        return Err(Problem::invalid(TTL.name, detail, valid));
    }
    if let Some((min, reason)) = strategy.definition().ttl_min().filter(|(min, _)| ttl < *min) {
        let min = min.as_millis();
        let detail = format!(
            "the ttl is too short for lock={name}, which {reason}. Send a ttl of at least {min} ms"
        );
        let valid = format!("at least {min} ms with lock={name}");
        return Err(Problem::invalid(TTL.name, detail, valid));
    }
    Ok(ttl)
}

/// How often leases may be extended. Rejects extensions if the strategy cannot extend leases.
pub fn extensions(fields: &mut Fields, strategy: StrategyId) -> Result<u32, Problem> {
    let extensions = fields.take_or_default(&EXTENSIONS)?.0;
    if extensions == 0 || strategy.definition().extends_leases {
        return Ok(extensions);
    }
    let extending = Definition::all().filter(|definition| definition.extends_leases);
    let extending: Vec<&str> = extending.map(|definition| definition.name).collect();
    let name = strategy.name();
    let extending = extending.join(", ");
    let valid = format!("0 with lock={name}, or up to {EXTENSIONS_MAX} with lock={extending}");
    let detail = format!(
        "lock={name} does not support the extensions parameter. Remove extensions={extensions}, or \
         use lock={extending}"
    );
    Err(Problem::invalid(EXTENSIONS.name, detail, valid))
}

/// How the purchase is to misuse its lock. Rejects a mistake that does not apply to the strategy.
pub fn mistake(fields: &mut Fields, strategy: StrategyId) -> Result<Option<Mistake>, Problem> {
    let Some(mistake) = fields.take(&MISTAKE)? else { return Ok(None) };
    let applies = |id: &StrategyId| id.definition().mistakes().any(|it| it == mistake);
    if applies(&strategy) {
        return Ok(Some(mistake));
    }
    let locks: Vec<&str> = StrategyId::all().filter(applies).map(|id| id.name()).collect();
    let locks = locks.join(", ");
    let mistakes: Vec<String> =
        strategy.definition().mistakes().map(|it| it.name().to_owned()).collect();
    let lock = strategy.name();
    let name = mistake.name();
    if mistakes.is_empty() {
        let detail = format!(
            "mistake={name} does not apply to lock={lock}, which has no separate lock to misuse. \
             Remove the parameter, or use one of these locks: {locks}"
        );
        let valid = format!("{name} with one of these locks: {locks}");
        return Err(Problem::invalid(MISTAKE.name, detail, valid));
    }
    let detail = format!(
        "mistake={name} does not apply to lock={lock}. Use one of these locks: {locks}. Or use one \
         of these mistakes: {}",
        mistakes.join(", ")
    );
    Err(Problem::invalid(MISTAKE.name, detail, Valid::OneOf(mistakes)))
}

/// The retry policy, backoff and timeout for acquiring the lock.
pub fn retry_options(fields: &mut Fields) -> Result<RetryOptions, Problem> {
    let policy = match fields.take(&RETRY)? {
        Some(policy) => policy,
        // One attempt would not wait.
        None if fields.has(&WAIT) => RetryPolicy::Jitter,
        None => RetryPolicy::None,
    };
    let max_retries = match fields.has(&WAIT) && !fields.has(&MAX_RETRIES) {
        // The default must not cut the wait short.
        true => RETRIES_MAX as u32,
        false => fields.take_or_default(&MAX_RETRIES)?.0,
    };
    let base = fields.take_or_default(&BASE)?.0;
    // The default must not cut a longer base.
    let cap_min = if fields.has(&CAP) { Duration::ZERO } else { base };
    Ok(RetryOptions {
        policy,
        base,
        cap: fields.take_or_default(&CAP)?.0.max(cap_min),
        max_retries,
        wait: fields.take_or_default(&WAIT)?.0,
        ..RetryOptions::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_defaults_are_those_of_the_library() {
        let options = retry_options(&mut Fields::default()).unwrap();
        let defaults = RetryOptions { seed: options.seed, ..RetryOptions::default() };
        assert_eq!(format!("{options:?}"), format!("{defaults:?}"));
    }

    #[test]
    fn no_default_overrides_a_given_retry_parameter() {
        use RetryPolicy::{Fixed, Jitter, None};
        for (query, expected) in [
            ("wait=10s", (Jitter, 1_000)),
            ("wait=10s&retry=fixed", (Fixed, 1_000)),
            ("wait=10s&retry=none", (None, 1_000)),
            ("wait=10s&max_retries=2", (Jitter, 2)),
            // A client may share these between requests with and without a policy.
            ("base=5ms&max_retries=2", (None, 2)),
            ("retry=fixed", (Fixed, 15)),
        ] {
            let known = const { &[&RETRY.any, &BASE.any, &MAX_RETRIES.any, &WAIT.any] };
            let options = retry_options(&mut Fields::query(Some(query), known).unwrap()).unwrap();
            assert_eq!((options.policy, options.max_retries), expected, "{query}");
        }
    }

    #[test]
    fn only_a_given_cap_cuts_the_base() {
        for (query, cap) in [("base=4s", 4), ("base=1s", 2), ("base=4s&cap=2s", 2)] {
            let mut fields = Fields::query(Some(query), const { &[&BASE.any, &CAP.any] }).unwrap();
            assert_eq!(retry_options(&mut fields).unwrap().cap.as_secs(), cap, "{query}");
        }
    }

    #[test]
    fn retry_parameters_set_the_retry_options() {
        let query = "retry=jitter&base=1ms&cap=2ms&max_retries=3&wait=4ms";
        let mut fields = Fields::query(
            Some(query),
            const { &[&RETRY.any, &BASE.any, &CAP.any, &MAX_RETRIES.any, &WAIT.any] },
        )
        .unwrap();
        let RetryOptions { policy, base, cap, max_retries, wait, .. } =
            retry_options(&mut fields).unwrap();
        let times = [base, cap, wait].map(|time| time.as_millis());
        assert_eq!((policy, max_retries, times), (RetryPolicy::Jitter, 3, [1, 2, 4]));
    }
}
