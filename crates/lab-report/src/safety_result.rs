//! Classifies and describes the totals of a product.

use locklab_report::LockOutcome;
use locklab_shop::stock::ledger::Tally;

/// Classifies a product's totals. `None` if nothing was sold.
#[must_use]
pub fn lock_outcome(tally: &Tally, ok: bool, has_refused: bool) -> Option<LockOutcome> {
    Some(match (tally.oversold(), tally.lost_updates()) {
        (1.., _) => LockOutcome::Oversold,
        (_, 1..) => LockOutcome::LostUpdates,
        _ if !ok => LockOutcome::Inconsistent,
        _ if tally.sold == 0 => return None,
        _ if has_refused => LockOutcome::StaleWriteRejected,
        _ => LockOutcome::NoOversell,
    })
}

/// A product's sales and audit result, in words.
#[must_use]
pub fn numbers(tally: &Tally, ok: bool) -> String {
    let Tally { initial, sold, .. } = tally;
    let units = if *sold == 1 { "unit was" } else { "units were" };
    let found = if ok { "audit passed" } else { "audit failed" };
    // After an oversell there are lost updates as well, which would say nothing new.
    let harm = match (tally.oversold(), tally.lost_updates()) {
        (oversold @ 1.., _) => format!("The product was oversold by {oversold}"),
        (_, 1) => "Nothing was oversold, but 1 update was lost".to_owned(),
        (_, lost @ 2..) => format!("Nothing was oversold, but {lost} updates were lost"),
        _ if ok => "Nothing was oversold".to_owned(),
        // The ledger may lack sales, so it cannot rule out an oversell.
        _ => {
            return format!("The ledger counts {sold} sold from a stock of {initial}. The {found}");
        }
    };
    format!("{sold} {units} sold from a stock of {initial}. {harm}. The {found}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_that_the_numbers_show_counts() {
        let of = |stock, sold, ok, has_refused| {
            lock_outcome(&Tally { initial: 2, stock, sold }, ok, has_refused)
        };
        assert_eq!(of(2, 0, true, false), None);
        assert_eq!(of(1, 1, true, false), Some(LockOutcome::NoOversell));
        assert_eq!(of(1, 1, true, true), Some(LockOutcome::StaleWriteRejected));
        assert_eq!(of(1, 1, false, true), Some(LockOutcome::Inconsistent));
        assert_eq!(of(1, 2, false, true), Some(LockOutcome::LostUpdates));
        assert_eq!(of(0, 3, false, true), Some(LockOutcome::Oversold));
    }
}
