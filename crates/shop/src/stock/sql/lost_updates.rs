//! Records which strategy last lost an update of a product, so that an oversell can be attributed.
//!
//! The record is one row for each product in `locklab_answers`. A table of its own would need a
//! migration, and so rights that the user of an existing database may not have.

use super::transaction::Transaction;
use crate::{product::Product, stock::ledger::Sold, strategy::StrategyId};
use locklab_locks::{
    clients::{metrics::Op, sql::Session},
    error::BackendError,
};

/// The `generation` of these rows; no real generation contains a space. `name` is the product,
/// `claim` the strategy, and `answer` the generation in which the update was lost.
const MARK: &str = "lost update";

impl Transaction {
    /// Records `strategy` if `sale` has lost an update. The sale has locked the product's row, so
    /// these statements cannot race.
    ///
    /// # Errors
    /// The database did not answer, or rejected a statement: nothing is committed.
    pub(crate) async fn record_lost_update(
        &mut self,
        strategy: StrategyId,
        product: &Product,
        sale: &Sold,
    ) -> Result<(), BackendError> {
        if sale.lost_updates() == 0 {
            return Ok(());
        }
        let name = strategy.name();
        let generation = sale.generation.0.as_str();
        let values =
            [MARK.into(), product.as_str().into(), name.into(), generation.into(), i64::MAX.into()];
        self.delete_lost_update(Op::Write, product).await?;
        let insert = "INSERT INTO locklab_answers (generation, name, claim, answer, until_ms) \
                      VALUES (?, ?, ?, ?, ?)";
        self.change(Op::Write, insert, &values).await.map(drop)
    }

    /// Deletes the record of a product, which never expires by itself.
    pub(super) async fn delete_lost_update(
        &mut self,
        op: Op,
        product: &Product,
    ) -> Result<(), BackendError> {
        let delete = "DELETE FROM locklab_answers WHERE generation = ? AND name = ?";
        self.change(op, delete, &[MARK.into(), product.as_str().into()]).await.map(drop)
    }
}

/// The strategy that last lost an update in the generation of `sale`, if any did.
pub(super) async fn last_strategy(
    session: &mut Session,
    product: &Product,
    sale: &Sold,
) -> Result<Option<StrategyId>, BackendError> {
    let sql = "SELECT claim FROM locklab_answers WHERE generation = ? AND name = ? AND answer = ?";
    let values = [MARK.into(), product.as_str().into(), sale.generation.0.as_str().into()];
    let rows: Vec<(String,)> = session.rows(Op::Tally, sql, &values).await?;
    Ok(rows.first().and_then(|(name,)| name.parse().ok()))
}
