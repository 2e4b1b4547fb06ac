//! Reads the generations of products. Concurrent purchases share one statement, as their
//! commands share a pipeline at Redis: this read is Locklab's bookkeeping, not a step of any lock.

use std::{iter, sync::Arc};

use parking_lot::Mutex;
use tokio::{
    sync::{Semaphore, oneshot},
    time::{self, Duration},
};

use crate::{product::Product, stock::ledger::Generation};
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{SqlClient, Value},
    },
    error::BackendError,
    wait::stopwatch::Wait,
};

/// How long a read waits for a shared statement before it sends its own. A slow database thus adds
/// little to the timeout of a purchase.
const BATCH_WAIT_MAX: Duration = Duration::from_millis(20);
/// The most products in one statement. A power of two.
const PRODUCTS_MAX: usize = 16;

pub(super) struct GenerationReader {
    /// The reads that no statement has taken yet. Each is answered by one that is sent after it
    /// began, so it sees every earlier reset.
    waiting: Mutex<Vec<(Product, oneshot::Sender<Option<Generation>>)>>,
    /// Held by the caller whose statement is in flight.
    turn: Semaphore,
}

impl Default for GenerationReader {
    fn default() -> Self {
        Self { waiting: Mutex::default(), turn: Semaphore::new(1) }
    }
}

impl GenerationReader {
    /// The generation of a product. `None`: it was never put on sale.
    ///
    /// # Cancellation
    /// Safe. If the statement is cancelled or fails, the reads that shared it send their own.
    pub(super) async fn read(
        &self,
        client: &Arc<SqlClient>,
        product: &Product,
    ) -> Result<Option<Generation>, BackendError> {
        let (sender, receiver) = oneshot::channel();
        self.waiting.lock().push((product.clone(), sender));
        let _turn = tokio::select! {
            biased;
            Ok(generation) = Wait::Backend.label(receiver) => return Ok(generation),
            turn = time::timeout(BATCH_WAIT_MAX, self.turn.acquire()) => turn,
        };
        let others: Vec<_> = {
            let mut waiting = self.waiting.lock();
            waiting.retain(|(_, sender)| !sender.is_closed());
            let count = waiting.len().min(PRODUCTS_MAX - 1);
            waiting.drain(..count).collect()
        };
        // Padded with this product, so that only a few different statements are prepared.
        let products = others.iter().map(|(other, _)| other).chain(iter::repeat(product));
        let count = (others.len() + 1).next_power_of_two();
        let values: Vec<Value<'_>> = products.take(count).map(|it| it.as_str().into()).collect();
        let sql = format!(
            "SELECT product, generation FROM locklab_products WHERE product IN ({})",
            vec!["?"; count].join(", ")
        );
        let mut session = client.session_soon().await?;
        let rows: Vec<(String, String)> =
            session.rows_prepared(Duration::ZERO, Op::Generation, &sql, &values).await?;
        let generation = |product: &Product| {
            let row = rows.iter().find(|(name, _)| name == product.as_str());
            row.map(|(_, generation)| Generation(generation.clone()))
        };
        for (other, sender) in others {
            sender.send(generation(&other)).ok();
        }
        Ok(generation(product))
    }
}
