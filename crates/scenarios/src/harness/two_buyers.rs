//! The two-buyer fixture: the first buyer holds the lock while a fault hits the servers, and then
//! the second tries to buy the same unit.

use std::{io, sync::Arc};

use serde_json::Value;
use tokio::{
    task::JoinHandle,
    time::{Duration, Instant},
};

use super::{
    schedule::{Purchases, Schedule},
    settings,
};
use crate::{FinalState, ScenarioError, until};
use locklab_lab::Lab;
use locklab_locks::{
    fault::{Action, Fault, FaultMetrics, Faults},
    step::Step,
};
use locklab_report::{Claim, Part, Picture, Timeline};
use locklab_shop::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
};

/// The second buyer's retry delay.
pub const BASE: Duration = Duration::from_millis(20);

/// The first buyer, paused at a step of the purchase or finished before it.
pub struct FirstBuyer {
    /// Whether the buyer reached that step.
    pub has_arrived: bool,
    purchase: JoinHandle<(Receipt, Instant)>,
    faults: Arc<FaultMetrics>,
}

impl FirstBuyer {
    /// Starts the buyer, and pauses it at this step for at most `pause`. A zero-length pause still
    /// signals that the step was reached.
    pub async fn arrive(
        lab: &Lab,
        order: Order,
        step: Step,
        pause: Duration,
    ) -> Result<Self, ScenarioError> {
        settings::note(0, &order);
        let shop = Arc::clone(lab.shop());
        let faults = Arc::clone(lab.faults());
        let pauses = faults.pauses();
        let pause = Fault { action: Action::Pause(pause), step };
        let order = Order { faults: Faults::new(vec![pause], Arc::clone(&faults)), ..order };
        let purchase = tokio::spawn(async move { (shop.purchase(&order).await, Instant::now()) });
        let has_arrived = || pauses.has_changed().unwrap_or_default();
        until("the first buyer arrives", async || purchase.is_finished() || has_arrived()).await?;
        Ok(Self { has_arrived: has_arrived(), purchase, faults })
    }

    pub fn is_finished(&self) -> bool {
        self.purchase.is_finished()
    }

    /// Resumes the buyer. Returns its receipt and the time of completion.
    pub async fn end(self) -> Result<(Receipt, Instant), ScenarioError> {
        self.faults.end_pauses();
        Ok(self.purchase.await.map_err(io::Error::other)?)
    }
}

/// Makes a purchase as the first (0) or the second buyer (1).
pub async fn buy(lab: &Lab, buyer: u32, order: &Order) -> Receipt {
    settings::note(buyer, order);
    lab.shop().purchase(order).await
}

/// How both purchases ended, and what was recorded.
pub struct TwoBuyerRun {
    /// The receipt of the buyer who came first, and that of the other one.
    pub receipts: [Receipt; 2],
    /// A description of each buyer's outcome.
    pub descriptions: [String; 2],
    /// The final state of the ledger and the history.
    pub final_state: FinalState,
    /// Who held the lock, and when.
    pub timeline: Option<Timeline>,
    /// The conditions of the run.
    pub conditions: Value,
    pub schedule: Schedule,
}

impl TwoBuyerRun {
    fn ended(&self, answers: [Outcome; 2]) -> bool {
        self.receipts.each_ref().map(|receipt| receipt.outcome) == answers
    }

    /// Whether both buyers held the lock at the same time, and both sold the only unit.
    pub fn is_oversold(&self) -> bool {
        let two_held = self.final_state.verdict.overlaps.grants > 0;
        self.ended([Outcome::Sold; 2]) && two_held && self.final_state.tally.oversold() == 1
    }

    /// Whether the ledger has exactly one sale, and the buyers had these outcomes.
    pub fn is_sold_once(&self, answers: [Outcome; 2]) -> bool {
        self.ended(answers) && self.final_state.is_exact(1)
    }

    /// Whether the first buyer sold the unit, and the second one did not get the lock.
    pub fn is_second_blocked(&self) -> bool {
        self.is_sold_once([Outcome::Sold, Outcome::Busy])
    }

    /// Adds a check of the result, the lock's outcome and the recorded evidence.
    pub fn check(&self, part: &mut Part, claim: Claim, is_met: bool) {
        let [first, second] = &self.descriptions;
        let numbers = self.final_state.numbers();
        let outcomes = self.receipts.each_ref().map(|receipt| receipt.outcome);
        let audit_passed = self.final_state.verdict.ok;
        Purchases { outcomes, audit_passed, schedule: self.schedule }.check(
            part,
            claim,
            format!(
                "the first buyer's outcome was {first}. The second buyer's outcome was {second}. \
                 {numbers}"
            ),
            is_met,
        );
        self.final_state.show(part, &self.conditions);
    }

    /// Adds a picture of who held the lock.
    pub fn draw(&mut self, part: &mut Part) {
        part.pictures.extend(self.timeline.take().map(Picture::Timeline));
    }
}

/// The outcome of a purchase, with an optional detail in parentheses.
pub fn format_receipt(receipt: &Receipt, detail: Option<String>) -> String {
    let outcome = <&str>::from(receipt.outcome);
    detail.map_or_else(|| outcome.to_owned(), |detail| format!("{outcome} ({detail})"))
}
