//! Makes a state of a recording the seed of the testbed.

use crate::{
    app::{
        project::recorded_request::CheckpointId,
        testbed::{checkpoints::Checkpoint, database::undo_rows::RowDelta, servers::Testbed},
    },
    engine::inconclusive::Fallible,
};

impl Testbed<'_> {
    /// Makes the present state the seed, during a recording.
    pub(crate) async fn advance(&mut self, reads_files: bool) -> Fallible<()> {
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
    pub(crate) async fn end_recording(&mut self) -> Fallible<()> {
        self.gate().end_run();
        self.advance(true).await?;
        self.checkpoints.current = Some(self.checkpoints.keep(None));
        Ok(())
    }

    /// Takes over the checkpoints of the testbed that has just ended a recording. The rows are compared,
    /// because each application may have written others when it started.
    pub(crate) async fn adopt_recording(&mut self, source: &mut Self) -> Fallible<()> {
        for (store, source) in self.stores.iter_mut().zip(&mut source.stores) {
            store.copy_from(source).await?;
        }
        self.checkpoints = source.checkpoints.clone();
        self.gate().add_background(&source.gate().borrow().background);
        Ok(())
    }

    /// Makes a checkpoint the seed. The next reset brings its keys and its files back.
    pub(crate) async fn go_to(
        &mut self,
        target: CheckpointId,
        is_ignored: &dyn Fn(&str) -> bool,
    ) -> Fallible<()> {
        let Some(current) = self.checkpoints.current.filter(|current| *current != target) else {
            return Ok(());
        };
        for (number, store) in self.stores.iter_mut().enumerate() {
            store.shift_seed(&self.checkpoints.path(number, current, target)).await?;
        }
        self.checkpoints.current = Some(target);
        let Checkpoint { keys, files, .. } = &self.checkpoints.kept[&target];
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
