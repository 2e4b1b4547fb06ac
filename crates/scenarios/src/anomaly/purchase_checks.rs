//! The reads and outcomes of an anomaly's purchases, and the check of both against the ledger.

use serde::Serialize;

use locklab_report::counted;
use locklab_shop::stock::ledger::Tally;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Purchase {
    pub buyer: &'static str,
    pub session: i64,
    #[serde(flatten)]
    pub read_stock: StockRead,
    #[serde(rename = "did")]
    pub outcome: PurchaseResult,
}

/// What a buyer read of the stock, and what was true at that moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct StockRead {
    pub read: i64,
    /// How many units there really were, by the committed sales.
    pub free: i64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PurchaseResult {
    Sold,
    /// The buyer read a stock of 0.
    TurnedAway,
    /// The database rejected a statement of the buyer.
    Failed(String),
}

impl Purchase {
    pub fn seen(&self) -> String {
        let Self { buyer, session, read_stock: StockRead { read, free }, outcome } = self;
        let who = if *buyer == "buyer" { "buyer".to_owned() } else { format!("{buyer} buyer") };
        let real =
            if read == free { String::new() } else { format!(", but the real stock was {free}") };
        let outcome = match outcome {
            PurchaseResult::Sold => "That buyer completed its purchase".to_owned(),
            PurchaseResult::TurnedAway => "That buyer found the product sold out".to_owned(),
            PurchaseResult::Failed(reason) => format!("That buyer got an error ({reason})"),
        };
        format!("The {who} (session {session}) read a stock of {read}{real}. {outcome}")
    }
}

/// The units sold and oversold, as sentences.
pub fn totals(tally: &Tally) -> String {
    let units = counted(tally.sold.max(0) as u64, "unit was", "units were");
    let harm = match tally.oversold() {
        0 => "Nothing was oversold".to_owned(),
        oversold => format!("The product was oversold by {oversold}"),
    };
    format!("In total, {units} sold from a stock of {}. {harm}", tally.initial)
}

/// How the purchases of an experiment should end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ExpectedResult {
    /// Oversold by 1, because a buyer read too high a stock.
    Misread,
    /// Oversold by 1 despite correct reads, because the purchases overlapped.
    Overlap,
    /// No oversell: the last buyer reads a stock of 0.
    TurnedAway,
    /// No oversell: the database rejects the last buyer.
    Failed,
}

impl ExpectedResult {
    pub fn is_met(self, purchases: &[Purchase], tally: &Tally) -> bool {
        let is_exact = tally.initial > 0 && tally.sold == tally.initial;
        let is_oversold_by_one = tally.initial > 0 && tally.oversold() == 1;
        let all_sold = purchases.iter().all(|purchase| purchase.outcome == PurchaseResult::Sold);
        let misread = purchases
            .iter()
            .any(|Purchase { read_stock: stock_read, .. }| stock_read.read > stock_read.free);
        let turned_away =
            purchases.iter().any(|purchase| purchase.outcome == PurchaseResult::TurnedAway);
        let failed =
            purchases.iter().any(|purchase| matches!(purchase.outcome, PurchaseResult::Failed(_)));
        match self {
            Self::Misread => is_oversold_by_one && all_sold && misread,
            Self::Overlap => is_oversold_by_one && all_sold && !misread && purchases.len() > 1,
            Self::TurnedAway => is_exact && turned_away && !failed && !misread,
            Self::Failed => is_exact && failed && !turned_away,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn purchase(read: i64, free: i64, outcome: PurchaseResult) -> Purchase {
        Purchase { buyer: "first", session: 1, read_stock: StockRead { read, free }, outcome }
    }

    fn tally(initial: i64, sold: i64) -> Tally {
        Tally { initial, stock: 0, sold }
    }

    /// Each expected result matches its own evidence and no other.
    #[test]
    fn expected_results_are_mutually_exclusive() {
        let right = purchase(1, 1, PurchaseResult::Sold);
        let stale = purchase(1, 0, PurchaseResult::Sold);
        let away = purchase(0, 0, PurchaseResult::TurnedAway);
        let failed = purchase(1, 1, PurchaseResult::Failed("gone".to_owned()));
        let cases = [
            (vec![right.clone(), stale.clone()], tally(1, 2), vec![ExpectedResult::Misread]),
            (vec![right.clone(), away.clone()], tally(1, 1), vec![ExpectedResult::TurnedAway]),
            (vec![failed.clone(), right.clone()], tally(1, 1), vec![ExpectedResult::Failed]),
            // The ledger contradicts the buyers.
            (vec![right.clone(), stale], tally(1, 1), vec![]),
            (vec![right.clone(), away.clone()], tally(1, 2), vec![]),
            (vec![right.clone(), right.clone()], tally(1, 2), vec![ExpectedResult::Overlap]),
            // If nothing was sold or on sale, nothing is proved.
            (vec![failed, away], tally(1, 0), vec![]),
            (vec![right], tally(1, 1), vec![]),
            (vec![], tally(0, 0), vec![]),
        ];
        for (purchases, tally, expected) in cases {
            let all = [
                ExpectedResult::Misread,
                ExpectedResult::Overlap,
                ExpectedResult::TurnedAway,
                ExpectedResult::Failed,
            ];
            let result = all.into_iter().filter(|ends| ends.is_met(&purchases, &tally));
            assert_eq!(result.collect::<Vec<_>>(), expected, "{purchases:?} {tally:?}");
        }
    }
}
