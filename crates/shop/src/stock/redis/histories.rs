//! History storage in Redis: one call appends the records of many products, and a history is read
//! in pages.

use redis::Cmd;
use tokio::time::{Duration, Instant};

use super::{RedisStock, scripts, tally};
use crate::{
    history::Record,
    product::Product,
    stock::{AuditInput, PendingRecord, ledger::Generation},
};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{DedicatedConnection, RedisKey, ScriptCall},
    },
    error::BackendError,
};

/// The key of the sorted set that assigns the slots for histories.
pub(super) const HISTORIES_KEY: &str = "locklab:histories";
/// How many products may have a history.
const HISTORIES_MAX: u32 = 100;
/// For how long after its last record a history cannot be replaced by that of another product, in
/// seconds.
const HISTORY_IDLE_S: u32 = 5;
/// For how long after a product was found to have no place for a history, only how many records it
/// has is sent.
const NO_SLOT_TTL: Duration = Duration::from_secs(2);
/// How many products one call is about. Redis serves others between the calls.
const PRODUCTS_PER_CALL: usize = 32;

/// How many records are read at once. Redis serves others between these pieces.
const PAGE_SIZE: u64 = 256;
/// How often a history is read from its beginning at most: each reset of the product makes the
/// reader start again.
const HISTORY_READS_MAX: u32 = 5;

/// One piece of a history: the stock; `initial`, `sold` and generation; how many records there were
/// since the reset; the place of the first record that follows; the records; and the mark of the
/// server.
type Page =
    (Option<String>, (Option<i64>, Option<i64>, Option<String>), u64, u64, Vec<Vec<u8>>, String);

/// The answer to records: nothing, or the histories that there are too many of, and the generations
/// of products that have no place for one.
type AppendReply = Option<(Vec<String>, String)>;

/// Records of one product, and whether there may be a place for them.
type Batch<'a> = (&'a [PendingRecord], bool);

impl RedisStock {
    /// The key of the sorted set of histories. `None` in a cluster, where no script can use it
    /// together with the keys of a product.
    fn histories(&self) -> Option<RedisKey<'_, &'static str>> {
        (!self.redis.is_cluster()).then(|| self.redis.key(HISTORIES_KEY, ""))
    }

    /// Reads numbers and history of a product.
    pub(super) async fn read_evidence(
        &self,
        product: &Product,
    ) -> Result<Option<AuditInput>, BackendError> {
        // Uses a dedicated connection, so that buyers do not wait behind a long history.
        let mut conn = self.redis.exclusive(product.as_str()).await?;
        for _ in 0..HISTORY_READS_MAX {
            match self.read_history(&mut conn, product).await {
                Ok(Some(read)) => return Ok(read),
                Ok(None) => {}
                Err(_) if conn.has_moved() => {
                    conn = self.redis.exclusive(product.as_str()).await?;
                }
                Err(error) => return Err(error),
            }
        }
        let cause = "the product keeps being reset".into();
        Err(BackendError::Contended { backend: "redis", cause })
    }

    /// Reads numbers and history of a product, piece by piece. The outer `None`: the product was
    /// reset meanwhile. The inner `None`: it was never put on sale.
    async fn read_history(
        &self,
        conn: &mut DedicatedConnection<'_>,
        product: &Product,
    ) -> Result<Option<Option<AuditInput>>, BackendError> {
        let mut first_page = None;
        let mut texts = Vec::new();
        let mut next = 0;
        loop {
            let mut pipe = redis::pipe();
            // Loaded each time: a pipeline cannot be retried after NOSCRIPT.
            pipe.cmd("SCRIPT").arg("LOAD").arg(scripts::READ_CODE.as_str()).ignore();
            let read = pipe.cmd("EVALSHA").arg(scripts::READ.get_hash()).arg(4);
            read.arg(self.stock(product)).arg(self.ledger(product));
            read.arg(self.history(product)).arg(self.recorded(product)).arg(next).arg(PAGE_SIZE);
            let (page,): (Page,) = conn.pipeline(Op::Tally, &pipe).await?;
            let (stock, (initial, sold, generation), recorded, first, records, server) = page;
            let Some(now) = tally(stock, initial, sold)? else { return Ok(Some(None)) };
            // The result is as of the first piece: later records are about later sales.
            let (tally, of, end) = first_page.get_or_insert((now, generation.clone(), recorded));
            if *of != generation {
                return Ok(None);
            }
            next = first + records.len() as u64;
            let is_complete = records.is_empty() || next >= *end;
            texts.extend(records.into_iter().take(end.saturating_sub(first) as usize));
            if is_complete {
                let evidence = AuditInput::beside(*tally, *end, move || parsed(texts)).await?;
                let is_replaced =
                    generation.is_some_and(|it| Generation(it).is_from_elsewhere(&server));
                return Ok(Some(Some(AuditInput { is_replaced, ..evidence })));
            }
        }
    }

    /// Adds records to the histories of their products.
    pub(super) async fn add(&self, pending: &[PendingRecord]) -> Result<(), BackendError> {
        let same = |one: &PendingRecord, next: &PendingRecord| {
            (&one.product, &one.generation) == (&next.product, &next.generation)
        };
        let each = pending.chunk_by(same);
        if self.redis.is_cluster() {
            return self.add_per_product(&each.collect::<Vec<_>>()).await;
        }
        let all = self.with_slots(each);
        let mut pipe = redis::pipe();
        // Loaded each time: a pipeline cannot be retried after NOSCRIPT.
        pipe.cmd("SCRIPT").arg("LOAD").arg(scripts::RECORD_CODE.as_str()).ignore();
        for batches in all.chunks(PRODUCTS_PER_CALL) {
            pipe.add_command(self.call(batches));
        }
        let mut added: Vec<AppendReply> = self.redis.pipeline(Op::Record, &pipe).await?;
        let now = Instant::now();
        for (_, generations) in added.iter().flatten() {
            let found = generations.split_ascii_whitespace().map(|it| (it.to_owned(), now));
            self.without_history_slot.lock().extend(found);
        }
        // The last call knows best.
        let (surplus, _) = added.pop().flatten().unwrap_or_default();
        for history in surplus {
            let mut evict = ScriptCall::of(&scripts::EVICT_HISTORY, 2);
            evict.arg(self.histories()).arg(history).arg(HISTORIES_MAX).arg(HISTORY_IDLE_S);
            // If this fails, the next record leads to another try.
            self.redis.script::<i64>(Op::Record, &evict).await.ok();
        }
        Ok(())
    }

    /// Says of each product whether there may be a place for its records.
    fn with_slots<'a>(&self, all: impl Iterator<Item = &'a [PendingRecord]>) -> Vec<Batch<'a>> {
        let mut without_history_slot = self.without_history_slot.lock();
        let now = Instant::now();
        without_history_slot.retain(|_, since| now - *since < NO_SLOT_TTL);
        let has_no_slot = |pending: &[PendingRecord]| {
            let generation = pending[0].generation.as_ref();
            generation.is_some_and(|it| without_history_slot.contains_key(&it.0))
        };
        all.map(|pending| (pending, !has_no_slot(pending))).collect()
    }

    /// Adds records to histories in a cluster. Each product has a call of its own, because others
    /// may be at another node. The products that have a history are counted first, in one set for
    /// all nodes.
    async fn add_per_product(&self, all: &[&[PendingRecord]]) -> Result<(), BackendError> {
        for pending in all {
            let product = &pending[0].product;
            // A product evicts no other while its node is down, or while its keys are apart because
            // their slot is being moved.
            let mut exists = redis::cmd("EXISTS");
            exists.arg(self.ledger(product)).arg(self.history(product)).arg(self.recorded(product));
            self.redis.command::<i64>(Op::Record, &exists).await?;
            let mut admit = ScriptCall::of(&scripts::ADMIT, 1);
            admit.arg(self.redis.key(HISTORIES_KEY, "")).arg(product.as_str());
            admit.arg(HISTORIES_MAX).arg(HISTORY_IDLE_S);
            let (has_slot, oldest): (u32, Option<String>) =
                self.redis.script(Op::Record, &admit).await?;
            if let Some(oldest) = oldest {
                let mut delete = redis::cmd("DEL");
                delete.arg(self.redis.key("history:", &oldest));
                // If this fails, the history ends with its product.
                self.redis.command::<i64>(Op::Record, &delete).await.ok();
            }
            let add = ScriptCall::written(&scripts::RECORD, self.call(&[(*pending, has_slot > 0)]));
            self.redis.script::<AppendReply>(Op::Record, &add).await?;
        }
        Ok(())
    }

    /// A call that adds the records of some products, those of each in a slice of their own. In a
    /// cluster, all of these products have to be in one slot.
    fn call(&self, batches: &[Batch<'_>]) -> Cmd {
        let given = |(pending, has_slot): &Batch<'_>| if *has_slot { pending.len() } else { 0 };
        let records: usize = batches.iter().map(given).sum();
        let histories = self.histories();
        // The record of a purchase has less than 1 kB, and comes with a few names.
        let mut call = Cmd::with_capacity(
            7 + 6 * batches.len() + records,
            256 * batches.len() + 1_024 * records,
        );
        call.arg("EVALSHA").arg(scripts::RECORD.get_hash());
        call.arg(3 * batches.len() + usize::from(histories.is_some()));
        for PendingRecord { product, .. } in batches.iter().map(|(pending, _)| &pending[0]) {
            call.arg(self.ledger(product)).arg(self.history(product)).arg(self.recorded(product));
        }
        call.arg(histories).arg(self.records_max).arg(HISTORIES_MAX).arg(HISTORY_IDLE_S);
        // JSON comes in pieces of a few bytes. A command takes longer for each than a buffer does.
        let mut json: Vec<u8> = Vec::with_capacity(1_024);
        for batch in batches {
            let pending = batch.0;
            let given = given(batch);
            let generation = &pending[0].generation;
            call.arg(generation.as_ref().map_or("", |generation| &generation.0));
            call.arg(pending.len()).arg(given);
            for entry in &pending[..given] {
                json.clear();
                serde_json::to_writer(&mut json, &entry.record).ok();
                call.arg(&json);
            }
        }
        call
    }
}

/// Reads records from JSON. One that this version cannot read, because another version or another
/// program wrote it, is left out. It then counts as one that was dropped.
fn parsed(texts: Vec<Vec<u8>>) -> Vec<Record> {
    texts.into_iter().filter_map(|text| serde_json::from_slice(&text).ok()).collect()
}
