//! Kills the lock holder's process, and measures how long the next buyer is blocked.

use std::collections::BTreeMap;

use nix::sys::signal::Signal;
use serde_json::json;
use tokio::time::Duration;

use super::{
    ReleasedBy, SLACK, outcome,
    release_verdict::{self, Attempt, Crash, Verdict},
};
use crate::{
    FinalState, Harness, ScenarioError, StallMonitor,
    harness::{
        holder_process::{self, Holder},
        race::buyer_plan::Plan,
        schedule::Schedule,
        untested::TestedLocks,
    },
};
use locklab_lab_report::RunEntry;
use locklab_locks::{step::Step, wait::RetryOptions};
use locklab_report::{
    Claim, Part, Picture, counted,
    timeline::{EXPIRY, Lane, Mark, Meaning, Shade},
};
use locklab_shop::{
    order::Order,
    strategy::{Family, StrategyId},
};

/// Units on sale when the holder is killed.
const UNITS: u64 = 5;
/// The next buyer's retry delay.
const BASE: Duration = Duration::from_millis(10);

/// Kills the process of a holder just before it writes. Returns how long the next buyer waited, in
/// ms, if it was served at all.
pub async fn kill(
    harness: &Harness,
    ttl: Duration,
    lock: StrategyId,
    run: u32,
    part: &mut Part,
    tested: &TestedLocks,
) -> Result<Option<f64>, ScenarioError> {
    let product = harness.create_product("crash", lock, UNITS).await?;
    let plan = |buyer, wait| {
        let retry = holder_process::fixed_retry(BASE, wait);
        Plan::new(buyer, Order { ttl, patience: retry, ..Order::of(lock, product.clone()) })
    };
    let step = holder_process::first_supported_step(lock, &[Step::BeforeWrite, Step::Take])
        .unwrap_or(Step::Write);
    // The holder uses the default retry options: it may wait for a connection, or in a queue.
    let mut victim = plan(0, Duration::ZERO);
    victim.order.patience = RetryOptions::default();
    let victim_id = victim.order.id.as_str().to_owned();
    let monitor = StallMonitor::start();
    let mut victim = Holder::start(harness, victim, step).await?;
    let before = holder_process::buy(harness, plan(1, Duration::ZERO)).await?;
    let killed_ns = victim.signal(Signal::SIGKILL)?;
    let at_once = holder_process::buy(harness, plan(2, Duration::ZERO)).await?;
    let next = holder_process::buy(harness, plan(3, ttl + SLACK)).await?;
    let schedule = monitor.schedule(ttl);
    let began_ns = victim.began_ns;
    victim.end().await?;
    let final_state = FinalState::of(&harness.lab, &product, lock).await?;
    tested.note(lock, final_state.verdict.tested);
    let acquired_ns = next.began_ns + (next.wait_ms * 1e6) as u64;
    let killed = Killed {
        lock,
        ttl,
        victim_id,
        began_ns,
        killed_ns,
        acquired_ns,
        before,
        at_once,
        next,
        final_state,
    };
    killed.check_release_time(part, schedule);
    killed.check_sales(part);
    if run == 1 {
        part.pictures.extend(killed.picture());
    }
    let name = lock.name();
    let buyers = killed.buyers();
    let conditions = json!({ "run": run, "lock": name, "killed_ns": killed_ns, "buyers": buyers });
    killed.final_state.show(part, conditions);
    Ok(killed.next.success.then(|| killed.blocked_ms()))
}

/// The name of the holder that was killed, in the picture.
const KILLED_BUYER: &str = "first buyer";
/// The name of the buyer whose wait is measured.
const NEXT_BUYER: &str = "next buyer";

/// A holder that was killed, and the buyers who came before and after.
struct Killed {
    lock: StrategyId,
    ttl: Duration,
    victim_id: String,
    /// When the holder was started, in nanoseconds by the machine's clock.
    began_ns: u64,
    killed_ns: u64,
    /// When the next buyer had the lock, in nanoseconds by the machine's clock.
    acquired_ns: u64,
    /// The buyer who came while the holder lived.
    before: RunEntry,
    /// The buyer who came just after the kill, and did not wait.
    at_once: RunEntry,
    /// The buyer who came after that, and waited.
    next: RunEntry,
    final_state: FinalState,
}

impl Killed {
    fn blocked_ms(&self) -> f64 {
        self.acquired_ns.saturating_sub(self.killed_ns) as f64 / 1e6
    }

    /// Checks when the lock became free.
    fn check_release_time(&self, part: &mut Part, schedule: Schedule) {
        let Self { ttl, before, at_once, next, .. } = self;
        let blocked_ms = self.blocked_ms();
        let observed = format!(
            "the second buyer arrived before the crash and {}. The third buyer arrived right after \
             the crash and {}. The next buyer kept retrying, and {} after {blocked_ms:.0} ms",
            outcome(before),
            outcome(at_once),
            outcome(next)
        );
        let released_by = ReleasedBy::of(self.lock);
        let claim = match released_by {
            ReleasedBy::NotHeld => {
                Claim::new("not-blocked", "the killed process blocks no other buyer")
            }
            ReleasedBy::Connection => Claim::new(
                "released-on-disconnect",
                "the lock is released as soon as the killed buyer's connection closes, before the \
                 TTL expires",
            ),
            ReleasedBy::Session => Claim::new(
                "released-on-session-expiry",
                "the next buyer is served once the killed buyer's session expires",
            ),
            ReleasedBy::Ttl => Claim::new(
                "released-on-expiry",
                "the next buyer is served only after the killed buyer's lock expires",
            ),
        };
        let crash = Crash {
            began_ns: self.began_ns,
            killed_ns: self.killed_ns,
            ttl_ns: ttl.as_nanos() as u64,
            before: attempt(before),
            at_once: attempt(at_once),
            next: attempt(next),
        };
        match release_verdict::decide(released_by, &crash) {
            Verdict::TtlTooShort(reason) => {
                schedule.check(part, claim, format!("{observed}. {reason}. Raise --ttl"), false);
            }
            verdict => part.check(claim, observed, verdict == Verdict::Met),
        }
    }

    /// Checks that the units sold match the confirmed purchases.
    fn check_sales(&self, part: &mut Part) {
        let Self { before, at_once, next, final_state, .. } = self;
        let successes = [before, at_once, next].into_iter().filter(|entry| entry.success).count();
        let confirmed = counted(successes as u64, "purchase was", "purchases were");
        let observed = format!("{confirmed} confirmed. {}", final_state.numbers());
        let is_ok = final_state.verdict.ok;
        let sold = final_state.tally.sold - successes as i64;
        if self.lock.definition().steps.contains(&Step::Enqueue) {
            // The ticket of the dead holder is still in the queue, and may be served.
            let claim = Claim::new(
                "order-at-most-once",
                "the killed buyer's order is processed at most once",
            );
            part.check(claim, observed, is_ok && (0..=1).contains(&sold));
        } else {
            let claim = Claim::new("no-sale-to-killed", "no unit is sold to the killed buyer");
            part.check(claim, observed, is_ok && sold == 0);
        }
    }

    /// The name of each buyer, by its order.
    fn buyers(&self) -> BTreeMap<&str, &'static str> {
        BTreeMap::from([
            (&*self.victim_id, KILLED_BUYER),
            (&self.before.order_id, "second buyer"),
            (&self.at_once.order_id, "third buyer"),
            (&self.next.order_id, NEXT_BUYER),
        ])
    }

    /// A timeline of who held the lock, with the kill.
    fn picture(&self) -> Option<Picture> {
        let killed_ns = self.killed_ns;
        let acquired_ns = self.acquired_ns;
        let buyers = self.buyers();
        let mut timeline =
            self.final_state.timeline(|id| buyers.get(id).copied().map(str::to_owned))?;
        if timeline.lanes.iter().all(|lane| lane.name != KILLED_BUYER) {
            // It died before it sent anything. As with a lock, show the kill and the next buyer.
            if ReleasedBy::of(self.lock) == ReleasedBy::NotHeld && self.final_state.verdict.ok {
                timeline.lanes.retain(|lane| lane.name == NEXT_BUYER);
            }
            timeline.lanes.insert(0, Lane::new(KILLED_BUYER, Vec::new(), Vec::new()));
        }
        timeline.lanes.sort_by_key(|lane| lane.name == NEXT_BUYER);
        // The kill may come before all events: under `queue`, the holder died while it waited, and
        // was served later.
        timeline.from_ns = timeline.from_ns.min(killed_ns);
        // When the server has freed the lock, if that was not by its TTL. The history knows only
        // when the holder last read.
        let freed_ns = match ReleasedBy::of(self.lock) {
            ReleasedBy::Connection => Some(killed_ns),
            ReleasedBy::Session if self.lock.definition().family() == Family::Lock => {
                Some(acquired_ns)
            }
            _ => None,
        };
        for lane in timeline.lanes.iter_mut().filter(|lane| lane.name == KILLED_BUYER) {
            if let Some(freed_ns) = freed_ns {
                for held in lane.spans.iter_mut().filter(|it| it.shade == Shade::Granted) {
                    held.until_ns = freed_ns.max(held.from_ns);
                }
                lane.marks.retain(|mark| mark.letter != EXPIRY);
            }
            lane.marks.push(Mark { at_ns: killed_ns, letter: 'K' });
        }
        if freed_ns.is_some() {
            let spans = timeline.lanes.iter().flat_map(|lane| &lane.spans);
            timeline.until_ns = spans.map(|span| span.until_ns).fold(acquired_ns, u64::max);
            timeline.letters.retain(|(letter, _)| *letter != EXPIRY);
        }
        timeline.letters.push(('K', Meaning::KILLED));
        Some(Picture::Timeline(timeline))
    }
}

fn attempt(entry: &RunEntry) -> Attempt {
    let granted_by_ns = entry.ended_ns.saturating_sub((entry.hold_ms * 1e6) as u64);
    Attempt { outcome: entry.outcome, granted_by_ns }
}
