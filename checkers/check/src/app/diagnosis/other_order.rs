//! Why a run does not match the serial order that its differences are not relative to.

use crate::app::{
    judge::{
        baseline::Baseline,
        comparison::record_diff::{DiffKind, RecordDiff},
        harm::Harm,
        impact::Impact,
        outcome::Run,
    },
    model::{ids::Role, verdict::Verdict},
};

#[derive(Clone)]
pub(crate) struct OtherOrder {
    pub first: Role,
    /// An operation that has succeeded in the run, but is refused in this order.
    pub refused: Option<Role>,
    /// The gravest one, if the same operations succeed.
    pub difference: Option<RecordDiff>,
}

/// `None` if what the title says, with its `leading` difference, holds for both orders.
pub(super) fn of(
    harm: &Harm,
    run: &Run,
    leading: Option<&RecordDiff>,
    baseline: &Baseline<'_>,
) -> Option<OtherOrder> {
    let operations = &baseline.operations;
    if operations.has_one_operation() || !matches!(harm.verdict, Verdict::Race | Verdict::Leftover)
    {
        return None;
    }
    let nearest = Role::OPERATIONS
        .into_iter()
        .find(|first| operations.starting_with(*first) == harm.nearest)?;
    let plan = operations.starting_with(nearest.other());
    let reference = baseline.references.all.iter().find(|reference| reference.plan == plan)?;
    let differences = reference.pattern.data_differences(run.outcome.sample());

    if *reference.succeeded() == harm.serial_successes
        && leading.is_none_or(|own| differences.iter().any(|other| says_the_same(own, other)))
    {
        return None;
    }
    // After one run, an order's generated values look like differences.
    let is_comparable =
        *reference.succeeded() == run.outcome.succeeded && reference.samples.len() > 1;
    Some(OtherOrder {
        first: nearest.other(),
        refused: run.outcome.succeeded.difference(reference.succeeded()).next().copied(),
        difference: differences.into_iter().min_by_key(Impact::of).filter(|_| is_comparable),
    })
}

/// A title has up to two values of a row. Times always differ between two orders.
fn says_the_same(own: &RecordDiff, other: &RecordDiff) -> bool {
    own.name == other.name
        && match (&own.kind, &other.kind) {
            (DiffKind::Changed { cells }, DiffKind::Changed { cells: others }) => {
                own.row == other.row
                    && cells
                        .iter()
                        .take(2)
                        .all(|cell| cell.is_present_time || others.contains(cell))
            }
            (kind, other) => kind == other,
        }
}
