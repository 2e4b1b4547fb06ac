//! Redis Sentinel failover experiments: the effect of lost writes on locks, the fencing token
//! counter and sales.

use serde_json::json;
use tokio::{
    time::{Duration, Instant},
    try_join,
};

use super::{
    Context,
    buyer_pair::{Pair, TTL, format_receipt},
    sentinel_deployment::Replicated,
};
use crate::{
    Progress, STEP_TIMEOUT, ScenarioError,
    harness::two_buyers::{self, FirstBuyer, TwoBuyerRun},
};
use locklab_cli::Config;
use locklab_locks::{step::Step, token::OwnerToken};
use locklab_report::{Claim, LockOutcome, Part};
use locklab_shop::{
    measure::clock::millis,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    strategy::StrategyId,
};

/// The TTL of a lease that must be renewed soon after the failover.
const SHORT_TTL: Duration = Duration::from_secs(9);
/// How many grants are lost in the failover that rolls back the counter.
const LOST_GRANTS: usize = 3;

/// What happens while the first buyer holds the lock.
#[derive(Debug, Clone, Copy)]
struct Case {
    lock: StrategyId,
    /// How many replicas have to acknowledge the lock.
    acked: u32,
    /// The replicas that the lock is not replicated to.
    cut: &'static [usize],
    /// The replicas that die together with the primary.
    lost: &'static [usize],
    /// Whether the first buyer works until its lease is lost. If not, it writes as soon as the
    /// second buyer has a response.
    keeps_working: bool,
}

impl Case {
    /// The lock reaches both replicas, and only the primary dies.
    fn of(lock: StrategyId) -> Self {
        Self { lock, acked: 0, cut: &[], lost: &[], keeps_working: false }
    }
}

/// Runs both buyers with a failover in between. Also returns the time from the kill to each buyer's
/// response, in ms.
async fn run_buyers(
    context: &Context<'_>,
    case: Case,
) -> Result<(TwoBuyerRun, [f64; 2]), ScenarioError> {
    let Case { lock, acked, cut, lost, keeps_working } = case;
    let mut redis = Replicated::start().await?;
    let acks = |config: &mut Config| config.redis.redis_replicas_acked = acked;
    let pair = Pair::open(context, (lock, 1), [&redis.url; 2], &acks).await?;
    cut.iter().for_each(|&replica| redis.cut(replica));
    let ttl = if keeps_working { SHORT_TTL } else { TTL };
    let first = if keeps_working {
        let order = Order { ttl, delay: STEP_TIMEOUT, ..pair.order.clone() };
        FirstBuyer::arrive(&pair.labs[0], order, Step::Work, Duration::ZERO).await?
    } else {
        pair.first(Step::Work).await?
    };
    if first.has_arrived {
        let key = format!("{}lock:{}", context.config.redis_prefix, pair.product);
        redis.until_replicated(&key, cut).await?;
    }
    let killed = Instant::now();
    redis.fail_over(lost).await?;
    let second = pair.second().await?;
    let second_answered = killed.elapsed().saturating_sub(second.work);
    let (first, ended) = first.end().await?;
    let answered = [ended.saturating_duration_since(killed), second_answered];
    let conditions = json!({
        "lock": lock.name(), "replicas_acked": acked, "replicas_cut_off": cut,
        "replicas_lost": lost, "ttl_ms": ttl.as_millis() as u64,
        "answered_ms": answered.map(|it| it.as_millis() as u64),
    });
    let two_buyer_run = pair.summarize([first, second], redis.roles, conditions).await?;
    Ok((two_buyer_run, answered.map(millis)))
}

/// Runs a case and its control, and draws the case. `what` is the progress message.
async fn compare(
    context: &Context<'_>,
    part: &mut Part,
    [case, control]: [Case; 2],
    what: &str,
) -> Result<[TwoBuyerRun; 2], ScenarioError> {
    let _progress = Progress::spinner(what);
    let ((mut observed, [first, second]), (control, [_, after])) =
        try_join!(run_buyers(context, case), run_buyers(context, control))?;
    observed.draw(part);
    part.waited(
        "downtime",
        "downtime during failover",
        "the failover caused {} of downtime",
        vec![second, after],
    );
    if case.keeps_working {
        part.measure("detection-time", "time to detect the lost lock", "ms", vec![first]);
    }
    Ok([observed, control])
}

/// The primary dies before the lock is replicated.
pub async fn lost(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let replicated = Case::of(StrategyId::Safe);
    let cases = [Case { cut: &[0, 1], ..replicated }, replicated];
    let [observed, control] = compare(context, part, cases, "Killing the Redis primary").await?;
    let claim =
        Claim::new("oversell", "the lock was not replicated, so two buyers hold it and oversell");
    observed.check(part, claim, observed.is_oversold());
    let claim = Claim::control(
        "control-blocked",
        "the lock was replicated, so the second buyer cannot acquire it",
    );
    control.check(part, claim, control.is_second_blocked());
    Ok(())
}

/// The lock needs one replica's acknowledgement, and the primary dies before it is replicated.
pub async fn wait(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let replicated = Case { acked: 1, ..Case::of(StrategyId::Safe) };
    let cases = [Case { cut: &[0, 1], ..replicated }, replicated];
    let [observed, control] =
        compare(context, part, cases, "Killing the Redis primary, with WAIT 1").await?;
    let claim =
        Claim::new("not-granted", "an unreplicated lock is not granted, so there is no oversell");
    observed.check(part, claim, observed.is_sold_once([Outcome::Unavailable, Outcome::Sold]));
    let claim = Claim::control(
        "control-blocked",
        "a replicated lock is granted, and survives the failover",
    );
    control.check(part, claim, control.is_second_blocked());
    Ok(())
}

/// One replica has confirmed the lock, and dies together with the primary.
pub async fn wait_lost(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let confirmed = Case { acked: 1, cut: &[1], ..Case::of(StrategyId::Safe) };
    let cases = [Case { lost: &[0], ..confirmed }, Case { lost: &[1], ..confirmed }];
    let [observed, control] =
        compare(context, part, cases, "Killing the Redis primary and one replica").await?;
    let claim = Claim::new(
        "oversell",
        "the replica that acknowledged the lock also fails, so two buyers hold the lock and \
         oversell",
    );
    observed.check(part, claim, observed.is_oversold());
    let claim = Claim::control(
        "control-blocked",
        "the other replica fails instead, so the second buyer cannot acquire the lock",
    );
    control.check(part, claim, control.is_second_blocked());
    Ok(())
}

/// The watchdog renews a lock at a new primary that lacks it. The holder learns of the loss, but
/// not immediately.
pub async fn watchdog(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let unreplicated = Case { cut: &[0, 1], ..Case::of(StrategyId::Watchdog) };
    let cases = [Case { keeps_working: true, ..unreplicated }, unreplicated];
    let [observed, control] =
        compare(context, part, cases, "Killing the Redis primary of a `watchdog` lock").await?;
    let claim = Claim::new(
        "loss-detected",
        "the holder detects the lost lock at its next renewal, and does not write",
    );
    observed.check(part, claim, observed.is_sold_once([Outcome::Lost, Outcome::Sold]));
    let claim = Claim::control(
        "control-oversell",
        "if the work finishes before the next renewal, the product is oversold",
    );
    control.check(part, claim, control.is_oversold());
    Ok(())
}

/// A grant is lost, which rolls back the fencing token counter.
pub async fn fenced(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let replicated = Case::of(StrategyId::Fenced);
    let cases = [Case { cut: &[0, 1], ..replicated }, replicated];
    let [observed, control] =
        compare(context, part, cases, "Killing the Redis primary of a `fenced` lock").await?;
    let [one, other] = observed.receipts.each_ref().map(|it| it.line().fencing_token);
    let claim = Claim::new(
        "oversell",
        "the failover loses one lock acquisition, so two buyers get the same fencing token and \
         oversell",
    );
    observed.check(part, claim, observed.is_oversold() && one.is_some() && one == other);
    let claim = Claim::control(
        "control-blocked",
        "the lock was replicated, so the second buyer cannot acquire the lock",
    );
    control.check(part, claim, control.is_second_blocked());
    token_rollback(context, part).await
}

/// Several grants are lost, so the counter falls behind the tokens that the store has seen.
async fn token_rollback(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Rolling back the fencing token counter");
    let lock = StrategyId::Fenced;
    let units = LOST_GRANTS as u64 + 1;
    let mut redis = Replicated::start().await?;
    let pair = Pair::open(context, (lock, units), [&redis.url; 2], &|_| ()).await?;
    (0..2).for_each(|replica| redis.cut(replica));
    let mut before = Vec::new();
    let mut after = Vec::new();
    for _ in 0..LOST_GRANTS {
        let order = Order { id: OwnerToken::random(), ..pair.order.clone() };
        before.push(two_buyers::buy(&pair.labs[0], 0, &order).await);
    }
    redis.fail_over(&[]).await?;
    for _ in 0..LOST_GRANTS {
        after.push(pair.second().await?);
    }
    let final_state = pair.close().await?;
    let ended = |all: &[Receipt], outcomes: [Outcome; LOST_GRANTS]| {
        all.iter().map(|receipt| receipt.outcome).eq(outcomes)
    };
    // The last token is reissued, so it is not stale.
    let is_met = ended(&before, [Outcome::Sold; LOST_GRANTS])
        && ended(&after, [Outcome::Fenced, Outcome::Fenced, Outcome::Sold])
        && final_state.is_exact(units);
    let claim = Claim::new(
        "token-rollback",
        format!(
            "the failover rolls the token counter back by {LOST_GRANTS}. The data store rejects \
             valid lock holders until the counter catches up"
        ),
    );
    let descriptions: Vec<String> = after.iter().map(format_receipt).collect();
    part.check(
        claim,
        format!(
            "the outcomes after the failover were {}. {}",
            descriptions.join(", "),
            final_state.numbers()
        ),
        is_met,
    );
    final_state.show(part, json!({ "lock": lock.name(), "grants_forgotten": LOST_GRANTS }));
    Ok(())
}

/// An atomic sale needs no lock, but is still lost with its primary.
pub async fn sale(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Killing the Redis primary after a sale");
    let (observed, replicated) = try_join!(sell(context, &[0, 1]), sell(context, &[]))?;
    let claim = Claim::new(
        "sale-lost",
        "the sale was not replicated, so the same unit is confirmed to two buyers. The audit only \
         warns that sales may be missing",
    );
    let is_met =
        observed.is_sold_once([Outcome::Sold; 2]) && !observed.final_state.verdict.gaps.is_empty();
    observed.check(part, claim, is_met);
    if is_met {
        // The ledger has lost one of the two sales.
        part.record_outcome(StrategyId::Atomic.name(), Some(LockOutcome::Oversold));
    }
    let claim = Claim::control(
        "control-sold-out",
        "the sale was replicated, so the second buyer gets `sold_out`",
    );
    replicated.check(part, claim, replicated.is_sold_once([Outcome::Sold, Outcome::SoldOut]));
    Ok(())
}

/// The first buyer buys the unit, the primary dies, and the second buyer comes. The sale is not
/// replicated to `cut`.
async fn sell(context: &Context<'_>, cut: &[usize]) -> Result<TwoBuyerRun, ScenarioError> {
    let mut redis = Replicated::start().await?;
    let lock = StrategyId::Atomic;
    let pair = Pair::open(context, (lock, 1), [&redis.url; 2], &|_| ()).await?;
    let key = |kind: &str| format!("{}{kind}:{}", context.config.redis_prefix, pair.product);
    redis.until_replicated(&key("ledger"), &[]).await?;
    cut.iter().for_each(|&replica| redis.cut(replica));
    let first = two_buyers::buy(&pair.labs[0], 0, &pair.order).await;
    pair.until_recorded().await?;
    // A replica that has the record also has the earlier sale.
    redis.until_replicated(&key("history"), cut).await?;
    redis.fail_over(&[]).await?;
    let second = pair.second().await?;
    let conditions = json!({ "lock": lock.name(), "replicas_cut_off": cut });
    pair.summarize([first, second], redis.roles, conditions).await
}
