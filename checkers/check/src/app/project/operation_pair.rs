//! The actors of a run: two operations, and perhaps two workers.

use std::{collections::BTreeSet, fmt};

use crate::app::{
    model::{
        history::History,
        ids::{Role, Slot},
        plan::{Experiment, Fault, FaultKind, Plan},
        replay_flag::Replay,
    },
    project::{operation::Operation, settings::Project},
};

/// The target of the log lines about pairs and their runs.
pub(crate) const PAIRS_LOG: &str = "locklab_check::pairs";

#[derive(Clone)]
pub(crate) struct OperationPair<'a> {
    pub project: &'a Project,
    /// Those of A and B.
    operations: [&'a Operation; 2],
    pub has_workers: bool,
    /// Whether B repeats A's operation, as a client does that got no answer.
    pub is_retry: bool,
    /// Whether B needs a row that A creates. It then races only A's job, and gets the id of that row.
    pub follows_job: bool,
}

impl<'a> OperationPair<'a> {
    pub(crate) fn new(project: &'a Project, operations: [&'a Operation; 2]) -> Self {
        Self {
            project,
            operations,
            has_workers: project.worker.is_some(),
            is_retry: false,

            follows_job: false,
        }
    }

    pub(crate) fn retry(project: &'a Project, operation: &'a Operation) -> Self {
        Self { is_retry: true, ..Self::new(project, [operation; 2]) }
    }

    /// The operations with these names, or else the only one.
    pub(crate) fn named(project: &'a Project, names: Option<&[String; 2]>, is_retry: bool) -> Self {
        let operation = |index: usize| {
            let name = names.map(|names| &names[index]);
            let named = project.operations().iter().find(|it| it.name.as_ref() == name);
            named.unwrap_or(&project.operations()[0])
        };
        if is_retry {
            Self::retry(project, operation(0))
        } else {
            Self::new(project, [0, 1].map(operation))
        }
    }

    pub(crate) fn get(&self, role: Role) -> &'a Operation {
        self.operations[usize::from(role == Role::B)]
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (Role, &'a Operation)> + use<'a> {
        Role::OPERATIONS.into_iter().zip(self.operations)
    }

    pub(crate) fn experiment(&self, run: &History) -> Experiment {
        match run.fault.map(|fault| fault.kind) {
            Some(FaultKind::WriteError) => Experiment::FailedWrite,
            fault if self.is_retry && run.plan.pauses.is_empty() => Experiment::Retry(fault),
            _ => Experiment::Interleave,
        }
    }

    /// The value of `BUYER` for an operation.
    pub(crate) fn buyer(&self, role: Role) -> u8 {
        if self.is_retry { Slot::A.buyer() } else { role.slot().buyer() }
    }

    pub(crate) fn has_one_operation(&self) -> bool {
        self.operations[0].name == self.operations[1].name
    }

    /// Whether both send the very same request, as a double click does. Only then do the
    /// schedules in which B starts mirror those in which A does.
    pub(crate) fn is_identical(&self) -> bool {
        self.is_retry || self.has_one_operation() && self.operations[0].is_same_for_both_buyers()
    }

    pub(crate) fn may_be_reset(&self) -> bool {
        self.operations[0].recorded().is_some_and(|request| request.may_be_reset)
    }

    pub(crate) fn has_prepare(&self) -> bool {
        self.operations.iter().any(|operation| operation.prepare.is_some())
    }

    pub(crate) fn alone(&self, role: Role) -> Plan {
        self.order(&[role], 1)
    }

    /// The operations in this order. The workers drain after the first `drained_after` of them, and
    /// after each later one.
    pub(crate) fn order(&self, operations: &[Role], drained_after: usize) -> Plan {
        let (before, after) = operations.split_at(drained_after.min(operations.len()));
        let workers: &[Role] = if self.has_workers { &[Role::Worker; 2] } else { &[] };
        Plan::serial(&[before, workers, after].concat())
    }

    /// The order from which schedules branch.
    pub(crate) fn starting_with(&self, first: Role) -> Plan {
        self.order(&[first, first.other()], 1)
    }

    /// The names of the operations, if they come from a file.
    pub(crate) fn names(&self) -> Option<[String; 2]> {
        let name = |role: Role| self.get(role).name.clone();
        Some([name(Role::A)?, name(Role::B)?])
    }

    /// For example, `pay + cancel`.
    pub(crate) fn name(&self) -> String {
        self.names().map_or_else(|| "the operation".to_owned(), |names| names.join(" + "))
    }

    /// Writes a line about this pair for `--log debug`, with secrets masked.
    pub(crate) fn log(&self, event: fmt::Arguments<'_>) {
        let line = || self.project.secrets.mask_message(&format!("{}: {event}", self.name()));
        tracing::debug!(target: PAIRS_LOG, "{}", line());
    }

    pub(crate) fn routes(&self) -> BTreeSet<String> {
        self.operations
            .iter()
            .filter_map(|operation| operation.route())
            .map(str::to_owned)
            .collect()
    }

    /// `None` unless the operations are recorded.
    pub(crate) fn former_routes(&self) -> Option<BTreeSet<String>> {
        self.operations
            .iter()
            .map(|operation| Some(operation.recorded()?.former_route.clone()))
            .collect()
    }

    /// For example, `A`, `pay (A)` or `worker 1`.
    pub(crate) fn title(&self, slot: Slot) -> String {
        match &self.get(slot.role()).name {
            Some(name) if slot.is_operation() => format!("{name} ({slot})"),
            _ => slot.to_string(),
        }
    }

    /// The value of `--replay`, unless the run is an ordinary serial one.
    pub(crate) fn replay(&self, plan: &Plan, fault: Option<Fault>) -> Option<Replay> {
        ((self.is_retry || !plan.pauses.is_empty()) && self.project.recording.is_none()).then(
            || Replay {
                operations: self.names(),
                is_retry: self.is_retry,
                first: plan.order[0],
                pauses: plan.pauses.clone(),
                fault,
            },
        )
    }
}
