//! The audit: checks one product for overselling and mutual exclusion violations, using only its
//! ledger and history.
//!
//! It distinguishes three kinds of findings. Only the last is always a bug in the shop:
//!
//! - Double grants (`grants`): two clients held one lock at once. The lock service broke its
//!   guarantee, unless a client overwrote the lock.
//! - Stale holders (`beliefs`): two clients assumed at the same time that they held the lock. That
//!   is normal for a lease that expires: a process pause is enough.
//! - Interleaved writes (`effects`): another purchase wrote between a purchase's read and its
//!   write.
//!
//! `ok` covers the writes, and whether clients received correct results. An order with an unknown
//! outcome counts as neither a sale nor a failure, so the audit result holds either way.

mod cross_clock;
mod findings;
mod intervals;
mod leases;
mod mistakes;
mod sales;
mod tested;
#[cfg(test)]
mod tests;

use serde::Serialize;
use utoipa::ToSchema;

pub use self::tested::Tested;
use self::{findings::Findings, leases::LeaseOverlaps};
use crate::{
    history::{Record, collisions::Observed, trace::Traces},
    stock::{AuditInput, ledger::Tally},
};

/// The result of auditing a product's ledger and history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = Verdict)]
pub struct AuditResult {
    /// Whether the audit passed. To pass, every unit must be accounted for and sold at most once.
    /// No sale may use a stale read, and fencing tokens must never decrease. Every client must have
    /// received a correct response.
    pub ok: bool,
    /// Whether the purchases put their strategy to the test. Unless this is `yes`, a broken lock
    /// may have passed too.
    pub tested: Tested,
    /// Units sold beyond the initial stock.
    pub oversold: i64,
    /// Units that were sold but are still in stock, because a later write overwrote the sale.
    pub lost_updates: i64,
    /// Counts of mutual exclusion violations, by kind.
    pub overlaps: Overlaps,
    /// The number of sales with a lower fencing token than an earlier sale; null if no sale had a
    /// token.
    pub fencing: Option<u64>,
    /// Orders whose outcome is unknown to the client.
    pub unknown: u64,
    /// The number of events audited.
    pub events: u64,
    /// Human-readable findings. Misused locks, double grants, stale holders and lost leases are
    /// listed too, but do not make `ok` false.
    pub evidence: Vec<String>,
    /// Warnings about what the audit could not check.
    pub gaps: Vec<String>,
}

impl AuditResult {
    /// Audits a product from its store's data. Lost writes are in neither the ledger nor the
    /// history, so possible data loss is reported as a gap.
    #[must_use]
    pub fn over(evidence: &AuditInput) -> Self {
        let AuditInput { tally, history, recorded, is_replaced, observed } = evidence;
        let mut verdict = judge_with(tally, history, *recorded, *observed);
        if *is_replaced {
            let gap = "the data store was restarted or replaced since the last reset, so confirmed \
                sales may be missing";
            verdict.gaps.push(gap.to_owned());
        }
        verdict
    }
}

/// Counts of mutual exclusion violations, by kind.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = OverlapsReply)]
pub struct Overlaps {
    /// Double grants: pairs of leases on one lock that were valid at the same time. Either the
    /// lock service lost a lock, or a client overwrote it, as with `mistake=get-then-set`.
    pub grants: u64,
    /// Stale holders: pairs of clients that both assumed they held the lock. This is normal when a
    /// lease expires.
    pub beliefs: u64,
    /// Stale reads: sales that read the stock, and then wrote it after another purchase had changed
    /// it.
    pub effects: u64,
    /// Pairs of leases on different machines that may have overlapped. The machines' clocks are too
    /// imprecise to tell.
    pub unclear: u64,
}

/// A product's audit result, with its stock and ledger counts.
#[derive(Debug, Serialize, ToSchema)]
pub struct Audit {
    /// The stock and the ledger.
    #[serde(flatten)]
    pub tally: Tally,
    /// The audit result.
    #[serde(flatten)]
    pub verdict: AuditResult,
}

/// Audits a product from its ledger and its history.
///
/// `recorded` is how many records the history was given since the last reset. Records that were
/// dropped since cause no findings.
///
/// The tally must be at least as new as the history: a sale is in the ledger before it is in the
/// history, so an older tally would lack sales that the history shows. Both must be of the same
/// generation, because each reset clears the ledger.
#[must_use]
pub fn judge(tally: &Tally, history: &[Record], recorded: u64) -> AuditResult {
    judge_with(tally, history, recorded, None)
}

fn judge_with(
    tally: &Tally,
    history: &[Record],
    recorded: u64,
    observed: Option<Observed>,
) -> AuditResult {
    let traces = Traces::new(history);
    let dropped = recorded.saturating_sub(history.len() as u64);
    let mut findings = Findings::default();
    check_conservation(tally, &mut findings);
    let effects = sales::judge(tally, &traces, &mut findings);
    let ok = findings.is_empty();
    mistakes::report(&traces, &mut findings);
    let leases = leases::judge(&traces, &mut findings);
    let LeaseOverlaps { grants, beliefs, unclear, .. } = leases;
    let has_raced = tally.lost_updates() > 0 || tally.oversold() > 0 || effects.interleaved > 0;
    let is_whole = dropped == 0 && effects.unexplained <= 0;
    AuditResult {
        ok,
        tested: tested::judge(tally.stock, history, &traces, observed, has_raced, is_whole),
        oversold: tally.oversold(),
        lost_updates: tally.lost_updates(),
        overlaps: Overlaps { grants, beliefs, effects: effects.interleaved, unclear },
        fencing: effects.regressions,
        unknown: effects.unknown,
        events: traces.events(),
        evidence: findings.lines(),
        gaps: gaps(&traces, recorded, dropped, effects.unexplained, &leases),
    }
}

/// Judges whether units were conserved: sold + left = initial, and sold ≤ initial. The ledger says
/// how many were sold. The stock says how many are left, which is too many after a lost update.
fn check_conservation(tally: &Tally, findings: &mut Findings) {
    let Tally { initial, stock, sold } = *tally;
    let expected = tally.expected();
    if tally.oversold() > 0 {
        let line = format!("{} from a stock of {initial}", findings::units_sold(sold));
        findings.add("oversold", [line]);
    }
    if tally.lost_updates() > 0 {
        let sold = findings::units_sold(sold);
        let line = format!("{sold}, but the stock only went from {initial} to {stock}");
        findings.add("lost updates", [line]);
    }
    if stock < expected {
        let line = format!(
            "after selling {sold} of {initial} units, the stock should be {expected}. It is only \
             {stock}. The ledger has no sale for the missing units"
        );
        findings.add("foreign write", [line]);
    }
}

/// Warnings about what the audit could not check.
fn gaps(
    traces: &Traces<'_>,
    recorded: u64,
    dropped: u64,
    unexplained: i64,
    leases: &LeaseOverlaps,
) -> Vec<String> {
    let mut gaps = Vec::new();
    if dropped > 0 {
        gaps.push(format!(
            "the history has dropped {dropped} of its records, so the audit could not check them"
        ));
    } else if recorded == 0 && unexplained > 0 {
        gaps.push("no history was recorded, so only the totals were audited".to_owned());
    } else if unexplained > 0 {
        gaps.push(format!(
            "{} without a matching order in the history. A Locklab instance may have crashed, or \
             may not have written its records yet",
            findings::units_sold(unexplained)
        ));
    }
    let clocks = leases::clocks(traces);
    if clocks > 1 && !leases.is_complete {
        gaps.push(format!(
            "the lease times come from {clocks} different clocks. Some offsets between those \
             clocks are unknown. The audit may therefore have missed overlaps between machines"
        ));
    }
    if leases.unclear > 0 {
        gaps.push(format!(
            "some leases on different machines may have overlapped. The clocks are not precise \
             enough to tell. The number of lease pairs in doubt is {}",
            leases.unclear
        ));
    }
    gaps
}
