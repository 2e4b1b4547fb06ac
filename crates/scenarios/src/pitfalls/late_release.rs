//! A holder releases its expired lock while a second buyer holds it, and then a third buyer
//! arrives. The first one is late only after its write, so the expiry alone does no harm.

use std::collections::BTreeMap;

use nix::sys::signal::Signal;
use serde_json::json;
use tokio::time::{self, Duration};

use super::{FIRST, RETRY_DELAY, SLACK, Trial, mark};
use crate::{
    AGAIN, FinalState, ScenarioError, StallMonitor,
    harness::{
        final_state::describe_outcome,
        holder_process::{self, Holder},
        race::buyer_plan::Plan,
    },
};
use locklab_lab_report::{Run, RunEntry};
use locklab_locks::step::Step;
use locklab_report::{
    Claim, Part, Picture,
    timeline::{Meaning, Shade},
};
use locklab_shop::{order::Order, outcome::Outcome};

/// One for the first buyer, and one for which the other two compete.
pub(super) const UNITS: u64 = 2;
const SECOND: &str = "second buyer";
const THIRD: &str = "third buyer";
/// The TTL of the later buyers, whose locks must not expire.
const LONG_TTL: Duration = Duration::from_secs(10);
/// Spreads the events over the timeline. Their order does not depend on it. It is also the third
/// buyer's work and wait, and three of them must fit in [`LONG_TTL`].
const GAP: Duration = Duration::from_millis(200);

struct Observed {
    entries: [RunEntry; 3],
    stopped_ns: u64,
    resumed_ns: u64,
    /// Whether Redis had the second buyer's lock before the late release, and none after it.
    is_deleted: bool,
}

pub(super) async fn run(trial: Trial<'_>, part: &mut Part) -> Result<Run, ScenarioError> {
    let Trial { harness, lock, product, number, tested, .. } = trial;
    let observed = interleave(trial).await?;
    let final_state = FinalState::of(&harness.lab, product, lock).await?;
    tested.note(lock, final_state.verdict.tested);
    observed.judge(part, trial, &final_state);
    if number == 1 {
        part.pictures.extend(observed.picture(&final_state));
    }
    let conditions = json!({
        "run": number, "lock": lock.name(), "stopped_ns": observed.stopped_ns,
        "resumed_ns": observed.resumed_ns, "lock_deleted": observed.is_deleted,
        "buyers": observed.buyers(),
    });
    final_state.show(part, conditions);
    Ok(Run {
        run: number,
        processes: 3,
        retry: "fixed",
        ..final_state.run(observed.entries.into())
    })
}

/// Runs the three purchases. Each step begins only when the one before it has been confirmed.
async fn interleave(trial: Trial<'_>) -> Result<Observed, ScenarioError> {
    let Trial { harness, lock, ttl, product, .. } = trial;
    let order = |ttl, wait| Order {
        ttl,
        patience: holder_process::fixed_retry(RETRY_DELAY, wait),
        ..Order::of(lock, product.clone())
    };
    let monitor = StallMonitor::start();
    let not_measured = |buyer, margin, fix: &str| {
        let excuse = monitor.schedule(margin).excuse().unwrap_or_else(|| fix.to_owned());
        ScenarioError::NotMeasured(format!("the {buyer} lost its lock before its write. {excuse}"))
    };
    let plan = Plan::new(0, order(ttl, SLACK));
    let mut first = Holder::start(harness, plan, Step::Release).await?;
    // The signal also stops the renewals of `watchdog`.
    let stopped_ns = first.signal(Signal::SIGSTOP)?;
    let plan = Plan::new(1, order(LONG_TTL, ttl + SLACK));
    let mut second = Holder::start(harness, plan, Step::Write).await?;
    time::sleep(GAP).await;

    let was_held = trial.holder().await?.is_some();
    let resumed_ns = first.resume().await?;
    let first = first.entry().await?;
    let is_deleted = trial.holder().await?.is_none();

    let third = Plan::new(2, Order { delay: GAP, ..order(LONG_TTL, GAP) });
    let third = holder_process::buy(harness, third).await?;
    time::sleep(GAP).await;
    second.resume().await?;
    let second = second.entry().await?;
    if first.outcome == Outcome::Lost {
        return Err(not_measured(FIRST, ttl, "Raise --ttl"));
    }
    if second.hold_ms >= lock.definition().validity(LONG_TTL).as_secs_f64() * 1e3 {
        return Err(not_measured(SECOND, LONG_TTL, &format!("Its TTL was {LONG_TTL:?}; {AGAIN}")));
    }
    if !was_held {
        let reason = format!("the lock showed no holder while the {SECOND} was paused");
        return Err(ScenarioError::NotMeasured(reason));
    }
    Ok(Observed { entries: [first, second, third], stopped_ns, resumed_ns, is_deleted })
}

impl Observed {
    /// The name of each buyer, by its order.
    fn buyers(&self) -> BTreeMap<&str, &'static str> {
        self.entries.iter().map(|entry| &*entry.order_id).zip([FIRST, SECOND, THIRD]).collect()
    }

    fn judge(&self, part: &mut Part, trial: Trial<'_>, final_state: &FinalState) {
        let [_, second, third] = &self.entries;
        let release = format!(
            "the {SECOND} took the expired lock for {LONG_TTL:?}, and read the stock. After the \
             {FIRST}'s release, Redis {} that lock",
            if self.is_deleted { "no longer had" } else { "still had" }
        );
        let sales = format!(
            "the {THIRD} {}. Then the {SECOND} {}. {}",
            describe_outcome(third.outcome),
            describe_outcome(second.outcome),
            final_state.numbers()
        );
        if trial.expects_bug() {
            part.check(
                Claim::new("lock-deleted", "the late DEL frees the second buyer's lock"),
                release,
                self.is_deleted,
            );
            let is_oversold = third.success && final_state.tally.oversold() == 1;
            part.check(
                Claim::new("oversold", "a third buyer gets in, so the product is oversold"),
                sales,
                is_oversold,
            );
        } else {
            let claim = match trial.lock.definition().is_custom {
                true => Claim::new(
                    "lock-kept",
                    "the late release leaves the second buyer's lock, if nothing interrupts that \
                     release",
                ),
                false => Claim::new("lock-kept", "the late release leaves the second buyer's lock"),
            };
            part.check(claim, release, !self.is_deleted);
            let is_exact = third.outcome == Outcome::Busy && final_state.is_exact(UNITS);
            part.check(
                Claim::new("no-oversell", "a third buyer is blocked, so there is no oversell"),
                sales,
                is_exact,
            );
        }
    }

    fn picture(&self, final_state: &FinalState) -> Option<Picture> {
        let [first, _, third] = &self.entries;
        let buyers = self.buyers();
        let mut timeline = final_state.timeline(|id| buyers.get(id).copied().map(str::to_owned))?;
        for lane in &mut timeline.lanes {
            // The first buyer has left its critical section, so it races with no other.
            lane.spans.retain(|span| span.shade != Shade::Overlap || span.from_ns > first.ended_ns);
            // The second buyer's history cannot know when its lock was deleted.
            if self.is_deleted && lane.name == SECOND {
                for held in lane.spans.iter_mut().filter(|span| span.shade == Shade::Granted) {
                    held.until_ns = first.ended_ns;
                }
            }
        }
        timeline.legend = vec![
            (Shade::Granted, Meaning::label("holds the lock")),
            (Shade::Believed, Meaning::label("has lost the lock")),
        ];
        if third.lock_acquired {
            timeline.legend.push((Shade::Overlap, Meaning::label("concurrent holders")));
        }
        mark(&mut timeline, FIRST, self.stopped_ns, ('S', Meaning::PAUSED));
        mark(&mut timeline, FIRST, self.resumed_ns, ('C', Meaning::RESUMES));
        let release = if self.is_deleted {
            (
                'D',
                Meaning::event(
                    "deletes the lock",
                    "{who} deletes the lock that another buyer holds",
                ),
            )
        } else {
            (
                'L',
                Meaning::event("leaves the lock", "{who} leaves the lock that another buyer holds"),
            )
        };
        mark(&mut timeline, FIRST, first.ended_ns, release);
        // In text, later marks cover earlier ones, and the sale matters more than the pause.
        timeline.lanes[0].marks.sort_by_key(|mark| mark.letter != 'S');
        Some(Picture::Timeline(timeline))
    }
}
