//! The states that a recording has passed through. Each can be made the seed again.
//!
//! A checkpoint holds only the rows that differ from the checkpoint before it, so a recording costs
//! what it changes, whatever its length.

use std::mem;

use crate::app::{
    project::recorded_request::CheckpointId,
    testbed::{database::undo_rows::RowDelta, files::FileSnapshot, redis_seed::RedisDump},
};

/// The bytes of the rows and the Redis values of all checkpoints.
const SIZE_MAX: usize = 256 << 20;

#[derive(Clone, Default)]
pub(super) struct Checkpoint {
    /// For each store, the changes since the checkpoint before.
    pub(super) rows: Vec<RowDelta>,
    pub(super) keys: RedisDump,
    pub(super) files: FileSnapshot,
}

#[derive(Default)]
pub(crate) struct Checkpoints {
    pub(super) kept: Vec<Checkpoint>,
    /// The present state, while the recording goes on.
    pub(super) present: Checkpoint,
    /// The one that is the seed, after the recording.
    pub(super) current: Option<CheckpointId>,
    size: usize,
}

impl Checkpoints {
    /// Keeps the state that the testbed saw when it last advanced.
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
    pub(super) fn path(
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
