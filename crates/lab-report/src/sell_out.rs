//! How the sale of a limited stock went: when it sold out, and who got the units.

use serde::Serialize;

use crate::RunEntry;
use locklab_shop::{measure::sample, outcome::Outcome};

/// How many points the curve of a sale has, after its start.
const CURVE_POINTS: usize = 25;

/// Times are in ms, from the first client's arrival. NaN means that it did not happen.
#[derive(Debug, Clone, Default, Serialize)]
pub struct SellOut {
    /// When the last unit was sold. With carts: the last that a cart could be filled with.
    pub sold_out_after_ms: f64,
    /// The same for the hottest product, if one is hotter.
    pub hottest_sold_out_after_ms: f64,
    /// The p99 latency of the clients that were told "sold out".
    pub sold_out_p99_ms: f64,
    /// Of the clients who would have bought if all had been served in order, the share that did not.
    pub early_losers: f64,
    /// The units that are left.
    pub unsold: i64,
    /// How many of the unsold units a client wanted.
    pub missed: i64,
    /// The units sold until each time.
    #[serde(skip)]
    pub curve: Vec<(f64, f64)>,
}

impl SellOut {
    /// Sums up purchases of `cart` products each. Every product began with `stock` units, and has
    /// `left` by its ledger. `None` if there was no purchase.
    #[must_use]
    pub fn of(
        entries: &[RunEntry],
        cart: i64,
        (stock, left): (i64, &[i64]),
        hottest: Option<usize>,
    ) -> Option<Self> {
        let mut in_order = Vec::from_iter(entries);
        in_order.sort_by_key(|it| it.began_ns);
        let start_ns = in_order.first()?.began_ns;
        let ms =
            |from_ns: u64, entry: &RunEntry| entry.ended_ns.saturating_sub(from_ns) as f64 / 1e6;

        let mut ideal = vec![stock; left.len()];
        let early = Vec::from_iter(in_order.iter().filter(|entry| {
            let has_stock = products(entry).iter().all(|it| ideal[*it] > 0);
            products(entry).iter().for_each(|it| ideal[*it] -= i64::from(has_stock));
            has_stock
        }));
        let unsold = left.iter().map(|it| *it.max(&0)).sum::<i64>();
        let mut missed = (unsold - ideal.iter().sum::<i64>()).max(0);
        if cart > 1 {
            // In another order, carts leave other units, without any fault.
            let failed = entries.iter().filter(|it| !it.success && it.outcome != Outcome::SoldOut);
            missed = missed.min(failed.count() as i64 * cart);
        }

        let sales = || entries.iter().filter(|it| it.success);
        let mut sales_ms = Vec::from_iter(sales().map(|it| ms(start_ns, it)));
        sales_ms.sort_by(f64::total_cmp);
        let is_sold_out = left.iter().filter(|it| **it > 0).count() < cart as usize;
        let hottest = hottest.filter(|it| left[*it] <= 0);
        let hot =
            sales().filter(|it| hottest.is_some_and(|hottest| it.products.contains(&hottest)));
        let refused = entries.iter().filter(|it| it.outcome == Outcome::SoldOut);
        let counts = (1..=CURVE_POINTS).map(|it| (it * sales_ms.len()).div_ceil(CURVE_POINTS));
        let points =
            counts.filter_map(|it| Some((sales_ms[it.checked_sub(1)?], (it as i64 * cart) as f64)));
        let mut curve = Vec::from_iter([(0.0, 0.0)].into_iter().chain(points));
        curve.dedup();
        Some(Self {
            sold_out_after_ms: sales_ms.last().copied().filter(|_| is_sold_out).unwrap_or(f64::NAN),
            hottest_sold_out_after_ms: hot.map(|it| ms(start_ns, it)).fold(f64::NAN, f64::max),
            sold_out_p99_ms: sample::quantile(
                &Vec::from_iter(refused.map(|it| ms(it.began_ns, it))),
                0.99,
            ),
            early_losers: early.iter().filter(|it| !it.success).count() as f64 / early.len() as f64,
            unsold,
            missed,
            curve,
        })
    }
}

/// An entry lists its products only if there are several.
fn products(entry: &RunEntry) -> &[usize] {
    if entry.products.is_empty() { &[0] } else { &entry.products }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Outcome::{Busy, Sold, SoldOut};
    use locklab_shop::{
        order::{Order, receipt::Receipt},
        product::Product,
        strategy::StrategyId,
    };

    /// The clients arrive 1 ms apart, each with its cart, its outcome and its end in ms.
    fn sale(cart: i64, clients: &[(&[usize], Outcome, u64)], left: &[i64]) -> SellOut {
        let order = Order::of(StrategyId::default(), Product::default());
        let entries = (0..).zip(clients).map(|(at_ms, &(products, outcome, end_ms)): (u64, _)| {
            let receipt = Receipt { outcome, ..Receipt::blank(1) };
            let entry = RunEntry::new(0, &order, &receipt, at_ms * 1_000_000, end_ms * 1_000_000);
            RunEntry { products: products.to_vec(), ..entry }
        });
        SellOut::of(&Vec::from_iter(entries), cart, (2, left), Some(0)).unwrap()
    }

    #[test]
    fn a_late_buyer_who_overtakes_makes_an_early_loser() {
        let sale = sale(1, &[(&[], Sold, 10), (&[], SoldOut, 101), (&[], Sold, 20)], &[0]);
        assert_eq!(
            [sale.sold_out_after_ms, sale.sold_out_p99_ms, sale.early_losers],
            [20.0, 100.0, 0.5]
        );
        assert_eq!(sale.curve, [(0.0, 0.0), (10.0, 1.0), (20.0, 2.0)]);
    }

    #[test]
    fn only_stock_that_a_client_wanted_is_missed() {
        let cold = sale(1, &[(&[0], Sold, 5), (&[0], Sold, 9), (&[1], Busy, 30)], &[0, 2]);
        assert_eq!((cold.unsold, cold.missed, cold.hottest_sold_out_after_ms), (2, 1, 9.0));
        assert!(cold.sold_out_after_ms.is_nan());
        let carts =
            sale(2, &[(&[0, 2], Sold, 5), (&[0, 2], Sold, 9), (&[0, 1], SoldOut, 9)], &[0, 2, 0]);
        assert_eq!((carts.missed, carts.sold_out_after_ms, carts.early_losers), (0, 9.0, 0.0));
    }
}
