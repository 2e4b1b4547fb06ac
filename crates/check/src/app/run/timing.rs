//! How long the user's programs take, as learned from their runs.

use std::collections::BTreeMap;

use tokio::time::Duration;

use crate::app::statement::parsed::Label;

#[derive(Debug, Clone, Default)]
pub(crate) struct Timing {
    /// The most times that one role sends each statement without concurrency, by label.
    pub occurrences: BTreeMap<Label, usize>,
    /// The longest that an operation sleeps between two statements.
    pub longest_sleep: Duration,
    /// How long the application goes on after its response.
    pub linger: Duration,
    /// The longest that a worker has been quiet before a statement of a job.
    pub job_gap: Duration,
}

impl Timing {
    /// An actor that sleeps this long waits for something that no server reports, such as a message
    /// or a file lock. A wrong guess changes the order of a run, but not how it is judged.
    pub(crate) fn stall(&self) -> Duration {
        Duration::from_millis(1_200) + 2 * self.longest_sleep
    }

    /// A worker that sleeps this long has no job.
    pub(crate) fn idle(&self) -> Duration {
        Duration::from_millis(120) + self.job_gap.mul_f64(1.25)
    }
}
