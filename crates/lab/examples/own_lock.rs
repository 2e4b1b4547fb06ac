//! Races 20 buyers for 10 units under a lock of your own, and prints the audit.
#![expect(clippy::print_stdout, reason = "an example")]

use std::sync::Arc;

use clap::FromArgMatches;
use locklab_cli::Cli;
use locklab_lab::Lab;
use locklab_locks::{
    clients::metrics::Op,
    clients::redis::{RedisClient, ScriptCall},
    error::{BackendError, Cause},
    lock::safe::{KeyLock, KeyLockVariant, lock_key, released_channel},
    lock::{Claim, ReleaseOutcome},
    wait::RetryPolicy,
};
use locklab_shop::audit::{Audit, Verdict};
use locklab_shop::{order::Order, product::Product, strategy::StrategyId};

/// Acquires as `safe` does, but releases with UNLINK. Override `grant` to acquire differently.
struct Unlink;

/// Without the PUBLISH, buyers with `retry=notify` are not woken by a release.
const RELEASE: &str = "
    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
    redis.call('PUBLISH', ARGV[2], '')
    return redis.call('UNLINK', KEYS[1])";

impl KeyLockVariant for Unlink {
    async fn release(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<ReleaseOutcome, BackendError> {
        let script = redis::Script::new(RELEASE);
        let mut call = ScriptCall::of(&script, 1);
        call.arg(lock_key(redis, name));
        call.arg(claim.token.as_str()).arg(released_channel(redis, name));
        let is_released = redis.script(Op::Release, &call).await?;
        Ok(if is_released { ReleaseOutcome::Released } else { ReleaseOutcome::Expired })
    }
}

#[tokio::main]
async fn main() -> Result<(), Cause> {
    // Without flags and variables, the lab starts an embedded Redis.
    let defaults = Cli::command_line().mut_args(|flag| flag.env(None::<&str>));
    let config = Cli::from_arg_matches(&defaults.get_matches_from(["locklab"]))?.config;
    let replaced = StrategyId::Safe;
    let lab = Lab::open_with_lock(&config, replaced, |backends| {
        Arc::new(KeyLock::<Unlink>::new(Arc::clone(&backends.redis)))
    });
    let lab = lab.await?;
    let product = Product::default();
    lab.shop().reset(&product, 10, Some(replaced)).await?;

    let buyers = (0..20).map(async |_| {
        let mut order = Order::of(replaced, product.clone());
        order.patience.policy = RetryPolicy::Notify;
        lab.shop().purchase(&order).await
    });
    futures_util::future::join_all(buyers).await;

    lab.shop().flush().await;
    let evidence = lab.shop().evidence(&product, replaced.row().store).await?;
    lab.close().await;
    let evidence = evidence.ok_or("the product is gone")?;
    let audit = Audit { tally: evidence.tally, verdict: Verdict::over(&evidence) };
    println!("{}", serde_json::to_string_pretty(&audit)?);
    if audit.verdict.ok && audit.tally.sold == 10 { Ok(()) } else { Err("the lock failed".into()) }
}

#[test]
fn sells_exactly_the_stock() -> Result<(), Cause> {
    main()
}
