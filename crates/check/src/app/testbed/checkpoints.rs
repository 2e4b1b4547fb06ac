//! The states that a recording has passed through. Each can be made the seed again.
//!
//! A checkpoint holds only the rows that differ from the checkpoint before it, so a recording costs
//! what it changes, whatever its length.

use std::mem;

use crate::{
    app::{
        project::recorded_request::CheckpointId,
        testbed::{
            database::table::RowDelta, files::FileSnapshot, redis_seed::RedisDump, servers::Testbed,
        },
    },
    engine::inconclusive::Measured,
};

/// The bytes of the rows and the Redis values of all checkpoints.
const SIZE_MAX: usize = 256 << 20;

#[derive(Clone, Default)]
struct Checkpoint {
    /// For each store, the changes since the checkpoint before.
    rows: Vec<RowDelta>,
    keys: RedisDump,
    files: FileSnapshot,
}

#[derive(Default)]
pub(crate) struct Checkpoints {
    kept: Vec<Checkpoint>,
    /// The present state, while the recording goes on.
    present: Checkpoint,
    /// The one that is the seed, after the recording.
    current: Option<CheckpointId>,
    size: usize,
}

impl Checkpoints {
    /// Keeps the state that the last [`Testbed::advance`] has seen.
    pub(crate) fn keep(&mut self) -> CheckpointId {
        let rows = mem::take(&mut self.present.rows);
        self.size += rows.iter().map(RowDelta::size).sum::<usize>();
        self.size += self.kept.last().map_or(0, |last| self.present.keys.size_beyond(&last.keys));
        self.kept.push(Checkpoint { rows, ..self.present.clone() });
        CheckpointId(self.kept.len() - 1)
    }

    pub(crate) fn is_full(&self) -> bool {
        self.size + self.present.rows.iter().map(RowDelta::size).sum::<usize>() > SIZE_MAX
    }

    /// The changes to one store that lead from one checkpoint to another.
    fn path(
        &self,
        store: usize,
        CheckpointId(from): CheckpointId,
        CheckpointId(to): CheckpointId,
    ) -> RowDelta {
        let mut path = RowDelta::default();
        let between = self.kept[from.min(to) + 1..=from.max(to)]
            .iter()
            .filter_map(|checkpoint| checkpoint.rows.get(store));
        between.for_each(|delta| path.add(delta, if from < to { 1 } else { -1 }));
        path
    }
}

impl Testbed<'_> {
    /// Makes the present state the seed, during a recording.
    pub(crate) async fn advance(&mut self, reads_files: bool) -> Measured<()> {
        let present = &mut self.checkpoints.present;
        present.rows.resize_with(self.stores.len(), RowDelta::default);
        for (store, rows) in self.stores.iter_mut().zip(&mut present.rows) {
            rows.add(&store.adopt_changes().await?, 1);
        }
        if let Some(redis) = &mut self.redis {
            redis.update(&mut present.keys).await?;
        }
        if reads_files {
            present.files = self.context.files.borrow_mut().snapshot()?;
        }
        Ok(())
    }

    /// Keeps the last state of a recording, from which the others can be reached.
    pub(crate) async fn end_recording(&mut self) -> Measured<()> {
        self.gate().end_run();
        self.advance(true).await?;
        self.checkpoints.current = Some(self.checkpoints.keep());
        Ok(())
    }

    /// Makes a checkpoint the seed. The next reset brings its keys and its files back.
    pub(crate) async fn go_to(
        &mut self,
        target: CheckpointId,
        is_ignored: &dyn Fn(&str) -> bool,
    ) -> Measured<()> {
        let Some(current) = self.checkpoints.current.filter(|current| *current != target) else {
            return Ok(());
        };
        for (number, store) in self.stores.iter_mut().enumerate() {
            store.shift_seed(&self.checkpoints.path(number, current, target)).await?;
        }
        self.checkpoints.current = Some(target);
        let Checkpoint { keys, files, .. } = &self.checkpoints.kept[target.0];
        self.file_seed = files.clone();
        if let Some(redis) = &mut self.redis {
            redis.load(keys).await?;
            redis.save_loaded().await?;
        }
        for store in &mut self.stores {
            store.restore(is_ignored).await?;
            store.order_rows().await?;
        }
        Ok(())
    }
}
