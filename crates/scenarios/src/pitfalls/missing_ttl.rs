//! Kills a holder after the first command of its acquire. If that was SETNX, the key has no TTL.

use std::collections::BTreeMap;

use nix::sys::signal::Signal;
use serde_json::json;

use super::{FIRST, RETRY_DELAY, SLACK, Trial, mark};
use crate::{
    FinalState, ScenarioError,
    harness::{
        final_state::describe_outcome,
        holder_process::{self, Holder},
        race::buyer_plan::Plan,
    },
};
use locklab_lab_report::RunEntry;
use locklab_locks::{lock::holders::Expiry, step::Step};
use locklab_report::{
    Claim, Part, Picture, Timeline,
    timeline::{EXPIRY, Lane, Meaning, Shade, Span},
};
use locklab_shop::{measure::clock, order::Order, outcome::Outcome};

const NEXT: &str = "next buyer";
/// For how many TTLs the next buyer retries a lock that is expected to be stuck.
const TTLS_AWAITED: u32 = 3;

pub(super) async fn run(trial: Trial<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let Trial { harness, lock, ttl, product, number, tested } = trial;
    let order = || Order::of(lock, product.clone());
    let step = holder_process::first_supported_step(lock, &[Step::BetweenSetnxAndExpire])
        .unwrap_or(Step::AfterAcquire);
    let plan = Plan::new(0, Order { ttl, ..order() });
    let first_id = plan.order.id.as_str().to_owned();
    let mut first = Holder::start(harness, plan, step).await?;
    let killed_ns = first.signal(Signal::SIGKILL)?;
    first.end().await?;

    let asked_ns = clock::now_ns();
    let expiry = trial.holder().await?.map(|holder| holder.ends);
    let (key, expires_ns) = match expiry {
        Some(Expiry::After(left)) => (
            format!("the lock had {} ms left", left.as_millis()),
            Some(asked_ns + left.as_nanos() as u64),
        ),
        Some(_) => ("the lock had no TTL".to_owned(), None),
        None => ("the lock was free".to_owned(), Some(killed_ns)),
    };
    // A lock without a TTL may still become free, if a waiter repairs it.
    let wait =
        if expires_ns.is_none() && trial.expects_bug() { ttl * TTLS_AWAITED } else { ttl + SLACK };
    let next = Order { patience: holder_process::fixed_retry(RETRY_DELAY, wait), ..order() };
    let next = holder_process::buy(harness, Plan::new(1, next)).await?;
    let is_stuck = trial.holder().await?.is_some_and(|holder| holder.ends == Expiry::Never);
    let final_state = FinalState::of(&harness.lab, product, lock).await?;
    tested.note(lock, final_state.verdict.tested);

    let observed = format!(
        "after the kill, Redis reported that {key}. The {NEXT} retried for {:.0} ms, and {}. {}",
        next.wait_ms,
        describe_outcome(next.outcome),
        final_state.numbers()
    );
    if trial.expects_bug() {
        let is_blocked = next.outcome == Outcome::Busy && final_state.tally.sold == 0;
        let claim =
            Claim::new("lock-stuck", "EXPIRE is never sent, so the lock blocks every later buyer");
        part.check(claim, observed, is_stuck && is_blocked);
    } else {
        // The commands of a custom lock are unknown, so only its outcome is judged.
        let (claim, is_explained) = match step {
            _ if !lock.definition().is_custom => (
                Claim::new(
                    "lock-expires",
                    "the lock is created with its TTL, so the next buyer is served",
                ),
                expires_ns.is_some(),
            ),
            Step::AfterAcquire => (
                Claim::new(
                    "lock-expires",
                    "the next buyer is served after a kill that follows a complete acquire",
                ),
                true,
            ),
            _ => (
                Claim::new(
                    "lock-expires",
                    "the next buyer is served after a kill between the commands of the acquire",
                ),
                true,
            ),
        };
        part.check(claim, observed, is_explained && next.success && final_state.is_exact(1));
    }
    let lesson = if is_stuck { "its lock never expires" } else { "the next buyer waited {}" };
    part.waited("wait-time", "time that the next buyer waited", lesson, vec![next.wait_ms]);
    if number == 1 {
        part.pictures.push(picture(&final_state, killed_ns, expires_ns, &next));
    }
    let buyers = BTreeMap::from([(&first_id, FIRST), (&next.order_id, NEXT)]);
    let conditions = json!({
        "run": number, "lock": lock.name(), "killed_ns": killed_ns, "stuck": is_stuck,
        "buyers": buyers,
    });
    final_state.show(part, conditions);
    Ok(())
}

/// A buyer that dies inside its acquire records no lease, so its lane shows what Redis reported.
fn picture(
    final_state: &FinalState,
    killed_ns: u64,
    expires_ns: Option<u64>,
    next: &RunEntry,
) -> Picture {
    let until_ns = expires_ns.unwrap_or(next.began_ns + (next.wait_ms * 1e6) as u64);
    let held = Span { from_ns: killed_ns, until_ns, shade: Shade::Granted };
    let recorded = final_state.timeline(|id| (id == next.order_id).then(|| NEXT.to_owned()));
    let mut timeline = Timeline {
        title: "Lock timeline".to_owned(),
        from_ns: killed_ns,
        legend: vec![(Shade::Granted, Meaning::label("holds the lock"))],
        ..recorded.unwrap_or_default()
    };
    timeline.lanes.retain(|lane| lane.name == NEXT);
    for lane in &mut timeline.lanes {
        lane.marks.retain(|mark| mark.letter != '.');
    }
    timeline.lanes.insert(0, Lane::new(FIRST, vec![held], vec![]));
    mark(&mut timeline, FIRST, killed_ns, ('K', Meaning::KILLED));
    // A lock that was already free may not have expired.
    if let Some(at_ns) = expires_ns.filter(|it| *it > killed_ns) {
        mark(&mut timeline, FIRST, at_ns, (EXPIRY, Meaning::EXPIRY));
    }
    mark(&mut timeline, NEXT, next.began_ns, ('.', Meaning::WAITING));
    Picture::Timeline(timeline)
}
