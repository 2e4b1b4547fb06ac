//! Reconciles the responses that clients received for a product with its ledger. It uses no other
//! input.

use std::collections::{BTreeMap, HashSet};

use serde::{Deserialize, Serialize};

use locklab_report::counted;

/// The maximum number of distinct invalid responses that are counted separately.
const INVALID_RESPONSES_MAX: usize = 20;

/// The client-side totals for a product.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Count {
    pub units: u64,
    /// The number of confirmed sales.
    pub sold: u64,
    /// The number of purchases with an unknown outcome.
    pub unknown: u64,
    pub all: u64,
    /// The number of responses that reported an expired lease.
    pub outlived: u64,
    /// The number of stale writes that the store rejected.
    pub fenced: u64,
    /// Sales whose first response was lost, and that a retry confirmed.
    pub unheard: u64,
    /// The order ids of the sales. Each belongs to one buyer.
    #[serde(skip)]
    pub sales: HashSet<String>,
    /// Invalid responses, with their counts.
    pub wrongs: BTreeMap<String, u64>,
}

/// The `/audit` response for a product.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct AuditReply {
    pub ok: bool,
    /// The remaining stock.
    pub stock: i64,
    /// Units on sale at the last reset.
    pub initial: i64,
    /// Units sold, according to the ledger.
    pub sold: i64,
    /// Each finding, in words.
    pub evidence: Vec<String>,
}

/// A kind of finding against a strategy or a server.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violation {
    /// The ledger has fewer sales than were confirmed, or more than are possible.
    Ledger,
    /// An SQL product's counter of sold units differs from the sum of its orders.
    PartialSale,
    /// `/audit` passes although the numbers do not add up.
    Audit,
    /// A client got an invalid response.
    InvalidResponse,
    /// An oversell or a lost update.
    Oversell,
}

impl Count {
    /// Counts a sale. Two clients must never get the same order id.
    pub fn sell(&mut self, sale: String) {
        self.sold += 1;
        if !self.sales.insert(sale) {
            self.record_invalid("one order ID returned to two clients".to_owned());
        }
    }

    /// Counts an invalid response. If there are too many kinds, further ones are counted together.
    pub fn record_invalid(&mut self, message: String) {
        let is_kept =
            self.wrongs.len() < INVALID_RESPONSES_MAX || self.wrongs.contains_key(&message);
        let message = if is_kept { message } else { "other invalid responses".to_owned() };
        *self.wrongs.entry(message).or_default() += 1;
    }

    /// Adds the numbers of another product.
    pub fn add(&mut self, other: &Self) {
        self.units += other.units;
        self.sold += other.sold;
        self.unknown += other.unknown;
        self.all += other.all;
        self.outlived += other.outlived;
        self.fenced += other.fenced;
        self.unheard += other.unheard;
    }

    /// Returns all violations with their evidence. If the ledger is lost, confirmed sales are
    /// compared with the initial stock.
    pub fn judge(&self, audited: Option<&AuditReply>) -> Vec<(Violation, String)> {
        let mut findings: Vec<(Violation, String)> = self
            .wrongs
            .iter()
            .map(|(it, times)| {
                let responses = counted(*times, "invalid response", "invalid responses");
                (Violation::InvalidResponse, format!("Clients got {responses}: {it}"))
            })
            .collect();
        let Self { units, sold, unknown, .. } = *self;
        let unsure = counted(unknown, "purchase", "purchases");
        let message = format!(
            "Responses confirmed the sale of {sold} of {units} units. {unsure} had an unknown \
             outcome"
        );
        let mut is_exact = sold <= units;
        if let Some(AuditReply { ok, stock, initial, sold: ledger, evidence }) = audited {
            let observed =
                format!("{message}. The data store has {ledger} sold and {stock} in stock");
            if !(sold..=sold + unknown).contains(&(*ledger).max(0).unsigned_abs()) {
                findings.push((Violation::Ledger, observed.clone()));
            }
            let adds_up = ledger <= initial && stock + ledger == *initial;
            is_exact &= adds_up;
            if *ok && !is_exact {
                findings.push((Violation::Audit, format!("{observed}. Yet /audit passed")));
            }
            if !ok {
                let reason = evidence.first().cloned().unwrap_or_default();
                findings
                    .push((Violation::Oversell, format!("{observed}. /audit reported: {reason}")));
                return findings;
            }
        }
        if !is_exact {
            findings.push((Violation::Oversell, message));
        }
        findings
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(sold: u64, unknown: u64) -> Count {
        let mut count = Count { units: 10, unknown, ..Count::default() };
        (0..sold).for_each(|sale| count.sell(sale.to_string()));
        count
    }

    fn audited(sold: i64, stock: i64, ok: bool) -> AuditReply {
        AuditReply { ok, stock, initial: 10, sold, evidence: Vec::new() }
    }

    fn violations(count: &Count, audited: Option<&AuditReply>) -> Vec<Violation> {
        count.judge(audited).into_iter().map(|(violation, _)| violation).collect()
    }

    #[test]
    fn unknown_outcomes_may_be_sold_or_not() {
        for ledger in 7..=9 {
            assert_eq!(violations(&count(7, 2), Some(&audited(ledger, 10 - ledger, true))), []);
        }
        assert_eq!(violations(&count(10, 0), None), []);
    }

    /// The control: each kind of finding is planted, and found.
    #[test]
    fn injected_violations_are_detected() {
        let findings =
            |count: &Count, ledger, stock, ok| violations(count, Some(&audited(ledger, stock, ok)));
        assert_eq!(findings(&count(7, 2), 6, 4, true), [Violation::Ledger], "a sale was forgotten");
        assert_eq!(
            findings(&count(7, 2), 10, 0, true),
            [Violation::Ledger],
            "one that no client asked for"
        );
        assert_eq!(
            findings(&count(7, 0), 7, 4, false),
            [Violation::Oversell],
            "an update was lost"
        );
        assert_eq!(findings(&count(11, 0), 11, 0, false), [Violation::Oversell], "sold twice");
        assert_eq!(
            findings(&count(7, 0), 7, 4, true),
            [Violation::Audit, Violation::Oversell],
            "a blind one"
        );
        assert_eq!(violations(&count(11, 0), None), [Violation::Oversell], "with no ledger left");
        let mut two = count(7, 0);
        two.sell("3".to_owned());
        assert_eq!(
            findings(&two, 8, 2, true),
            [Violation::InvalidResponse],
            "one sale for two buyers"
        );
    }
}
