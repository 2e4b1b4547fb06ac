//! A model of a shop with a correct lock, for property tests: generates the records of its servers
//! and the counts of its store. Any audit finding in them is a false positive.
//!
//! Buyers wait concurrently and are served one at a time, on any server. The faults are lost
//! replies (to writes that did or did not take effect), server crashes, and a holder that pauses
//! until its lease expires and whose write is rejected.

use proptest::{collection::vec, prelude::*};
use strum::{IntoStaticStr, VariantArray};

use crate::{
    history::{Event, EventKind, examples::event},
    outcome::Outcome,
};
use locklab_locks::step::Step;

/// How long a lease lasts: longer than any buyer takes, unless the buyer sleeps.
const TTL_NS: u64 = 1_000;
/// The strategies that the model covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "lowercase")]
enum LockStrategy {
    /// Under a lease that expires.
    Safe,
    /// Under a lease with a fencing token.
    Fenced,
    /// Under a lease that never expires.
    Mutex,
    /// Through a consumer on another server.
    Queue,
    /// Without a lock: the buyer reads again if another buyer was faster.
    Optimistic,
    /// In one atomic step.
    Atomic,
}

/// What goes wrong for a buyer, if it gets that far.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Scenario {
    Served,
    /// The buyer gives up waiting for the lock.
    Busy,
    AcquireLost,
    /// The reply to the write is lost. True if the write took effect.
    WriteLost(bool),
    /// The server dies during the write. True if the write took effect.
    Crashed(bool),
    ReleaseLost,
    /// The buyer sleeps until its lease has expired, and its write is rejected.
    Paused,
}

/// A buyer to be simulated.
#[derive(Debug, Clone)]
struct Buyer {
    strategy: LockStrategy,
    scenario: Scenario,
    server: usize,
    quantity: u32,
    waited_ns: u64,
    pace_ns: u64,
    hands_over: bool,
}

/// What one server would have recorded of an order, by the time of the simulation.
#[derive(Debug, Clone)]
pub struct Lane {
    pub order_id: String,
    pub server: usize,
    pub lock: &'static str,
    pub events: Vec<Event>,
}

/// The store's counts for the product. This is not the type `Tally`, because `history` may not
/// import from `stock`.
#[derive(Debug, Clone, Copy)]
pub struct Counts {
    pub initial: i64,
    pub stock: i64,
    pub sold: i64,
}

/// A simulated shop, and what happened in it.
#[derive(Debug, Clone)]
pub struct SimulatedShop {
    pub counts: Counts,
    pub lanes: Vec<Lane>,
    /// The number of orders with an unknown outcome.
    pub unknown: u64,
    /// Units that were sold without confirmation to any client.
    pub unconfirmed: i64,
    /// Whether a buyer slept until its lease had expired.
    pub has_paused_holder: bool,
    pub now_ns: u64,
    fencing_token: u64,
    /// The time of the last sale, and the counts just before it.
    before: (u64, Counts),
    /// The lease that was handed over last: the server and strategy of its holder, and its token.
    handed_over: Option<(usize, LockStrategy, String)>,
}

fn buyer() -> impl Strategy<Value = Buyer> {
    let strategy = prop::sample::select(LockStrategy::VARIANTS);
    let scenario = prop_oneof![
        6 => Just(Scenario::Served),
        1 => Just(Scenario::Busy),
        1 => Just(Scenario::AcquireLost),
        2 => any::<bool>().prop_map(Scenario::WriteLost),
        2 => any::<bool>().prop_map(Scenario::Crashed),
        1 => Just(Scenario::ReleaseLost),
        1 => Just(Scenario::Paused),
    ];
    let numbers = (0..4_usize, 1..4_u32, 0..400_u64, 1..20_u64, any::<bool>());
    (strategy, scenario, numbers).prop_map(|(strategy, scenario, numbers)| {
        let (server, quantity, waited_ns, pace_ns, hands_over) = numbers;
        Buyer { strategy, scenario, server, quantity, waited_ns, pace_ns, hands_over }
    })
}

/// A shop that has served some buyers.
pub fn shops() -> impl Strategy<Value = SimulatedShop> {
    (0..60_i64, vec(buyer(), 0..24))
        .prop_map(|(initial, buyers)| SimulatedShop::simulate(initial, &buyers))
}

impl SimulatedShop {
    /// Serves these buyers, one after the other.
    fn simulate(initial: i64, buyers: &[Buyer]) -> Self {
        let counts = Counts { initial, stock: initial, sold: 0 };
        let mut shop = Self {
            counts,
            before: (0, counts),
            lanes: Vec::new(),
            unknown: 0,
            unconfirmed: 0,
            has_paused_holder: false,
            now_ns: 1_000,
            fencing_token: 0,
            handed_over: None,
        };
        for (number, buyer) in buyers.iter().enumerate() {
            shop.serve(number, buyer);
        }
        shop
    }

    fn serve(&mut self, number: usize, buyer: &Buyer) {
        let Buyer { strategy, scenario, server, quantity, .. } = *buyer;
        let mut client = Vec::new();
        let mut seller = Vec::new();
        let invoked_ns = self.now_ns - buyer.waited_ns.min(self.now_ns);
        client.push(event(invoked_ns, EventKind::Invoke { quantity }));
        let end = match (strategy, scenario) {
            (LockStrategy::Atomic, _) => self.take(buyer, &mut seller),
            (LockStrategy::Optimistic, _) => self.exec(buyer, invoked_ns, &mut seller),
            (_, Scenario::Busy) => Some(EventKind::Fail { outcome: Outcome::Busy }),
            (_, Scenario::AcquireLost) => {
                // The buyer may have held the lock until the lease expired.
                self.now_ns += TTL_NS;
                Some(EventKind::Unknown { step: Step::Acquire })
            }
            _ => self.hold(number, buyer, &mut seller),
        };
        self.unknown += u64::from(matches!(end, None | Some(EventKind::Unknown { .. })));
        let last_ns = seller.iter().map(|event| event.at_ns).max().unwrap_or(invoked_ns);
        client.extend(end.map(|kind| event(self.now_ns.max(last_ns) + 1, kind)));
        self.now_ns += 2;
        let lock = strategy.into();
        let mut record = |server, mut events: Vec<Event>| {
            events.sort();
            self.lanes.push(Lane { order_id: format!("order-{number:04}"), server, lock, events });
        };
        if strategy == LockStrategy::Queue {
            record(server, client);
            record((server + 1) % 4, seller);
        } else {
            // A server may record the end of an order before or after the release of its lease.
            client.extend(seller);
            record(server, client);
        }
    }

    /// Moves the time on by one step of this buyer.
    fn tick(&mut self, buyer: &Buyer) -> u64 {
        self.now_ns += buyer.pace_ns;
        self.now_ns
    }

    /// Counts a sale.
    fn sell(&mut self, quantity: u32) {
        self.before = (self.now_ns, self.counts);
        self.counts.sold += i64::from(quantity);
        self.counts.stock -= i64::from(quantity);
    }

    /// Buys under a lease. Records what the selling server sees, and gives the end of the order.
    fn hold(&mut self, number: usize, buyer: &Buyer, log: &mut Vec<Event>) -> Option<EventKind> {
        let Buyer { strategy, scenario, server, .. } = *buyer;
        let inherited = self.handed_over.take().filter(|it| (it.0, it.1) == (server, strategy));
        self.fencing_token += u64::from(inherited.is_none());
        let token = inherited.map_or_else(|| format!("t{number}"), |(.., token)| token);
        let since_ns = self.tick(buyer);
        let at_ns = self.tick(buyer);
        let until_ns = (strategy != LockStrategy::Mutex).then_some(since_ns + TTL_NS);
        let fencing_token = (strategy == LockStrategy::Fenced).then_some(self.fencing_token);
        let exclusive = true;
        let held = token.clone();
        log.push(event(
            at_ns,
            EventKind::Granted { since_ns, token, fencing_token, until_ns, exclusive },
        ));
        let enough = self.read(buyer, log);
        if scenario == Scenario::Paused && strategy == LockStrategy::Fenced {
            self.has_paused_holder = true;
            let since_ns = at_ns + 5 * TTL_NS;
            let how = "expired".to_owned();
            log.push(event(since_ns + 1, EventKind::Released { since_ns, until_ns, how }));
            self.now_ns = at_ns + TTL_NS;
            return Some(EventKind::Fail { outcome: Outcome::Fenced });
        }
        let end = if enough {
            self.write(buyer, fencing_token, log)
        } else {
            Some(EventKind::Fail { outcome: Outcome::SoldOut })
        };
        if end.is_none() {
            // A crashed server's lease is never released.
            self.now_ns = at_ns + TTL_NS;
            return end;
        }
        let hands_over = buyer.hands_over && end == Some(EventKind::Ok);
        let how = match (scenario, hands_over) {
            (Scenario::ReleaseLost, _) => "unknown",
            (_, true) => {
                self.handed_over = Some((server, strategy, held));
                "handed_over"
            }
            _ => "released",
        };
        let since_ns = self.tick(buyer);
        let at_ns = self.tick(buyer);
        let how = how.to_owned();
        log.push(event(at_ns, EventKind::Released { since_ns, until_ns, how }));
        end
    }

    /// Reads the stock. Returns whether there are enough units.
    fn read(&mut self, buyer: &Buyer, log: &mut Vec<Event>) -> bool {
        let since_ns = self.tick(buyer);
        let at_ns = self.tick(buyer);
        let Counts { stock, sold, .. } = self.counts;
        log.push(event(at_ns, EventKind::Read { since_ns, stock, sold }));
        stock >= i64::from(buyer.quantity)
    }

    /// Writes a sale, unless the buyer's fate prevents that. `None`: the server has died.
    fn write(
        &mut self,
        buyer: &Buyer,
        fencing_token: Option<u64>,
        log: &mut Vec<Event>,
    ) -> Option<EventKind> {
        let Buyer { strategy, scenario, quantity, .. } = *buyer;
        if !matches!(scenario, Scenario::WriteLost(false) | Scenario::Crashed(false)) {
            self.sell(quantity);
        }
        let since_ns = self.tick(buyer);
        let at_ns = self.tick(buyer);
        let Counts { stock, sold, .. } = self.counts;
        match scenario {
            Scenario::WriteLost(took_effect) | Scenario::Crashed(took_effect) => {
                self.unconfirmed += if took_effect { i64::from(quantity) } else { 0 };
                let step = if strategy == LockStrategy::Atomic { Step::Take } else { Step::Write };
                matches!(scenario, Scenario::WriteLost(_)).then_some(EventKind::Unknown { step })
            }
            _ => {
                let written = EventKind::Written { since_ns, stock, quantity, sold, fencing_token };
                log.push(event(at_ns, written));
                Some(EventKind::Ok)
            }
        }
    }

    /// Buys in one atomic step.
    fn take(&mut self, buyer: &Buyer, log: &mut Vec<Event>) -> Option<EventKind> {
        if self.counts.stock < i64::from(buyer.quantity) {
            self.tick(buyer);
            return Some(EventKind::Fail { outcome: Outcome::SoldOut });
        }
        self.write(buyer, None, log)
    }

    /// Reads the stock. If another buyer has sold since, reads again. Then sells.
    fn exec(&mut self, buyer: &Buyer, invoked_ns: u64, log: &mut Vec<Event>) -> Option<EventKind> {
        let (sold_ns, Counts { stock, sold, .. }) = self.before;
        if invoked_ns < sold_ns {
            let since_ns = invoked_ns;
            let at_ns = self.tick(buyer);
            log.push(event(at_ns, EventKind::Read { since_ns, stock, sold }));
        }
        if !self.read(buyer, log) {
            return Some(EventKind::Fail { outcome: Outcome::SoldOut });
        }
        self.write(buyer, None, log)
    }
}
