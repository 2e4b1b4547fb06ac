//! Checks sales against the ledger's counter, which orders them without a clock.
//!
//! Each sale returns the total of units sold. If a purchase read when `r` units were sold, and its
//! sale of `q` units raised the total to `c`, no other sale came in between if and only if `c − q =
//! r`. Otherwise another purchase wrote, or the ledger regressed.
//!
//! - A purchase that reads and does not write (sold out, fenced, lost, busy, conflict) has no
//!   effect.
//! - A purchase that retries is checked against its last read before the write.
//! - An atomic sale has no gap between read and write. It records no read, and is not checked here.
//!   So a strategy whose write does not depend on its read must not record the read.
//! - Under SKIP LOCKED, the numbers are those of unit rows. No two sales may have the same.

use std::collections::HashMap;

use crate::{
    audit::{
        findings::{Findings, describe_order, ms, short, units},
        mistakes::stale_read_cause,
    },
    history::trace::{ConfirmedSale, End, Read, Trace, Traces},
    stock::ledger::Tally,
    strategy::{Family, StrategyId},
};

/// What the sales of a history add up to.
pub(super) struct SaleAnomalies {
    /// Sales for which another request sold between the read and the write.
    pub(super) interleaved: u64,
    /// Sales under an older fencing token than one before; `None` if no sale had a token.
    pub(super) regressions: Option<u64>,
    /// Orders with an unknown outcome.
    pub(super) unknown: u64,
    /// Units in the ledger that neither a confirmed sale nor an order with an unknown end explains.
    pub(super) unexplained: i64,
}

/// A confirmed sale, with the order that made it.
#[derive(Clone, Copy)]
struct OrderSale<'t, 'a> {
    trace: &'t Trace<'a>,
    sale: ConfirmedSale<'a>,
}

/// Judges the sales of a history against its ledger.
pub(super) fn judge(tally: &Tally, traces: &Traces<'_>, findings: &mut Findings) -> SaleAnomalies {
    let of = |trace| Trace::sales(trace).map(move |sale| OrderSale { trace, sale });
    let mut sales: Vec<OrderSale<'_, '_>> = traces.iter().flat_map(of).collect();
    // Sorted as the store committed them. Two sales with the same count are a finding of their own;
    // sorting them by token keeps them from also looking like a fencing regression.
    sales.sort_by_key(|OrderSale { sale, .. }| (sale.sold, sale.fencing_token));
    let (lost, unexplained) = reconcile(tally, traces, &sales);
    if lost > 0 {
        let confirmed = units(tally.sold.saturating_add(lost));
        let counted = tally.sold;
        let line = match traces.iter().find_map(custom_seller) {
            Some(name) => format!(
                "buyers were told that they had bought {confirmed}, but the ledger counts only \
                 {counted} as sold. Check that `{name}` adds each sale to the ledger"
            ),
            None => format!(
                "the data store confirmed the sale of {confirmed}, but now counts only {counted} \
                 as sold. The data store has lost writes"
            ),
        };
        findings.add("lost sales", [line]);
    }
    findings.add("duplicate sale", duplicate_sales(traces, &sales));
    findings.add("denied sale", traces.iter().filter_map(unreported_sale));
    let interleaved: Vec<_> = sales.iter().filter_map(|sold| interleaved(traces, sold)).collect();
    let count = interleaved.len() as u64;
    findings.add("stale read", interleaved);
    let regressions = regressions(tally, &sales);
    let fenced = sales.iter().any(|sold| sold.sale.fencing_token.is_some());
    let fencing = fenced.then_some(regressions.len() as u64);
    findings.add("fencing regression", regressions);
    let is_unknown = |trace: &&Trace<'_>| matches!(trace.end(), End::Unknown(_) | End::Open);
    let unknown = traces.iter().filter(is_unknown).count() as u64;
    SaleAnomalies { interleaved: count, regressions: fencing, unknown, unexplained }
}

/// The strategy of a confirmed order, if it is the user's own code that has to write the ledger.
fn custom_seller(trace: &Trace<'_>) -> Option<&'static str> {
    let ended = trace.ended().filter(|_| trace.end() == End::Sold)?;
    let strategy = ended.origin.lock.parse::<StrategyId>().ok()?;
    let definition = strategy.definition();
    (strategy.definition().is_custom && definition.family() == Family::LockFree)
        .then_some(definition.name)
}

/// Returns two numbers of units: those that the store confirmed although the ledger lacks them, and
/// those in the ledger that neither a confirmed sale nor an order with an unknown end explains.
fn reconcile(tally: &Tally, traces: &Traces<'_>, sales: &[OrderSale<'_, '_>]) -> (i64, i64) {
    let mut confirmed = 0;
    let mut possible = 0;
    for trace in traces.iter() {
        let written: i64 = trace.sales().map(|sale| sale.quantity).sum();
        let requested = trace.invoked().map_or(0, |(_, quantity)| i64::from(quantity));
        if written > 0 {
            confirmed += written;
        } else if trace.end() == End::Sold {
            confirmed += requested;
        } else if trace.may_have_sold() {
            possible += requested;
        }
    }
    // The ledger only counts up, so the highest count in the history also shows lost sales, even if
    // the history no longer has those sales themselves.
    let counted = sales.iter().rev().find(|sold| !is_of_unit_rows(&sold.sale));
    let highest = counted.map_or(0, |last| last.sale.sold);
    let lost = confirmed.max(highest).saturating_sub(tally.sold).max(0);
    (lost, tally.sold.saturating_sub(confirmed + possible).max(0))
}

/// Orders that were written more than once, and units that two orders got.
fn duplicate_sales(traces: &Traces<'_>, sales: &[OrderSale<'_, '_>]) -> Vec<String> {
    let mut lines = Vec::new();
    for trace in traces.iter() {
        let counts: Vec<String> = trace.sales().map(|sale| unit(&sale)).collect();
        if counts.len() > 1 {
            let order = short(trace.order_id);
            let times = counts.len();
            let counts = counts.join(", then as ");
            lines.push(format!("order {order} was recorded {times} times, first as {counts}"));
        }
    }
    // The sale that reaches furthest is kept, because a big sale can cover several small ones.
    let mut furthest: Option<&OrderSale<'_, '_>> = None;
    for sold in sales {
        let is_scattered = sold.sale.quantity > 1 && is_of_unit_rows(&sold.sale);
        let before = if is_scattered { sold.sale.sold - 1 } else { first_unit(&sold.sale) };
        match furthest {
            Some(other)
                if other.sale.sold > before && other.trace.order_id != sold.trace.order_id =>
            {
                lines.push(format!(
                    "{} got {}, but {} also got {}",
                    describe_order(other.sale.origin),
                    unit(&other.sale),
                    describe_order(sold.sale.origin),
                    unit(&sold.sale)
                ));
            }
            _ => {}
        }
        if furthest.is_none_or(|other| other.sale.sold < sold.sale.sold) {
            furthest = Some(sold);
        }
    }
    lines
}

/// A request that reported no sale, although the ledger has one.
fn unreported_sale(trace: &Trace<'_>) -> Option<String> {
    let outcome: &str = trace.failure()?.into();
    let sale = trace.sales().next()?;
    Some(format!(
        "{} bought {}, but the response reported no sale (outcome: {outcome})",
        describe_order(sale.origin),
        unit(&sale)
    ))
}

/// A sale for which another request sold between the read and the write.
fn interleaved(traces: &Traces<'_>, sold: &OrderSale<'_, '_>) -> Option<String> {
    let OrderSale { trace, sale } = sold;
    let Read { at_ns: read_ns, sold: read, .. } = sale.read?;
    let before = first_unit(sale);
    // If the order was written twice, its own first sale does not count as another request's.
    let own = trace.sales().filter(|own| own.sold > read && own.sold <= before);
    let own: i64 = own.map(|own| own.quantity).sum();
    let between = before.saturating_sub(read).saturating_sub(own);
    if between == 0 {
        return None;
    }
    let cause = stale_read_cause(trace, sale).map(|it| format!(". {it}")).unwrap_or_default();
    Some(format!(
        "{} read the stock at {}, but did not buy {} until {}. In between, the number of units \
         sold went from {read} to {before}{cause}",
        describe_order(sold.sale.origin),
        ms(traces, sale.origin.clock, read_ns),
        unit(sale),
        ms(traces, sale.origin.clock, sale.at_ns)
    ))
}

/// Sales under an older fencing token than the newest of the same issuer that the store had seen. A
/// sale that the store has lost is not one of them: newer tokens may have come after it.
fn regressions(tally: &Tally, sales: &[OrderSale<'_, '_>]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut by_issuer: HashMap<&str, Option<(u64, &OrderSale<'_, '_>)>> = HashMap::new();
    for (sold, is_rolled_back) in sales.iter().zip(rolled_back(tally, sales)) {
        let Some(token) = sold.sale.fencing_token else { continue };
        let strategy = sold.sale.origin.lock.parse::<StrategyId>();
        let issuer = strategy.map_or("", |it| it.definition().backend_name());
        let newest = by_issuer.entry(issuer).or_default();
        match newest.filter(|(newer, _)| token < *newer) {
            None => *newest = Some((token, sold)),
            Some(_) if is_rolled_back => {}
            Some((newer, before)) => lines.push(format!(
                "{} bought {} with fencing token {token}. Earlier, {} had bought {} with the \
                 higher token {newer}",
                describe_order(sold.sale.origin),
                unit(&sold.sale),
                describe_order(before.sale.origin),
                unit(&before.sale)
            )),
        }
    }
    lines
}

/// Whether the store may have lost each of these sales: its ledger ends before, or another order
/// got the same units.
fn rolled_back(tally: &Tally, sales: &[OrderSale<'_, '_>]) -> Vec<bool> {
    // Without a gap, each sale begins where the one before has ended.
    let mut next = tally.sold;
    let mut rolled_back = Vec::with_capacity(sales.len());
    for OrderSale { sale, .. } in sales.iter().rev() {
        rolled_back.push(sale.sold > next);
        next = next.min(first_unit(sale));
    }
    rolled_back.reverse();
    rolled_back
}

/// Whether the sale's number is that of its last unit, and not a count: units with lower numbers
/// may be unsold, or belong to other orders.
fn is_of_unit_rows(sale: &ConfirmedSale<'_>) -> bool {
    sale.origin.lock.parse::<StrategyId>().is_ok_and(|it| it.definition().locks_units())
}

/// The units that were sold before this sale.
fn first_unit(sale: &ConfirmedSale<'_>) -> i64 {
    sale.sold.saturating_sub(sale.quantity)
}

/// The units of a sale, as numbered by the ledger: `unit 7`, `units 7 to 9`.
fn unit(sale: &ConfirmedSale<'_>) -> String {
    let first = first_unit(sale).saturating_add(1);
    let last = sale.sold;
    if first == last { format!("unit {last}") } else { format!("units {first} to {last}") }
}
