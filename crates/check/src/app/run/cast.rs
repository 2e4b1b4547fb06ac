//! The actors of a run: two operations, and perhaps two workers.

use crate::{
    app::{
        project::{operation::Operation, settings::Project},
        proxy::gate::{OPERATION_SLOTS, SLOTS},
        run::replay_flag::{A, B, Fault, Replay, WORKER, letter},
        search::explorer::Plan,
    },
    engine::scheduler::Role,
};

#[derive(Clone, Copy)]
pub(crate) struct Actor<'a> {
    pub role: Role,
    /// `None` for a worker.
    pub operation: Option<&'a Operation>,
    pub buyer: u8,
}

#[derive(Clone)]
pub(crate) struct Cast<'a> {
    /// By slot. An operation's slot is its role.
    pub actors: Vec<Actor<'a>>,
    /// Whether B repeats A's operation, as a client does that got no answer.
    pub is_retry: bool,
}

impl<'a> Cast<'a> {
    pub(crate) fn pair(project: &Project, operations: [&'a Operation; 2]) -> Self {
        let operation =
            |role: Role| Actor { role, operation: Some(operations[role]), buyer: role as u8 + 1 };
        let workers = (OPERATION_SLOTS..SLOTS).filter(|_| project.worker.is_some());
        let workers = workers.map(|_| Actor { role: WORKER, operation: None, buyer: 1 });
        Self { actors: [A, B].map(operation).into_iter().chain(workers).collect(), is_retry: false }
    }

    pub(crate) fn retry(project: &Project, operation: &'a Operation) -> Self {
        let mut cast = Self { is_retry: true, ..Self::pair(project, [operation; 2]) };
        cast.actors[B].buyer = cast.actors[A].buyer;
        cast
    }

    pub(crate) fn operations(&self) -> impl Iterator<Item = (Role, &'a Operation)> {
        self.actors.iter().filter_map(|actor| Some((actor.role, actor.operation?)))
    }

    pub(crate) fn has_workers(&self) -> bool {
        self.actors.len() > OPERATION_SLOTS
    }

    pub(crate) fn has_one_operation(&self) -> bool {
        self.actors[A].operation.map(|it| &it.name) == self.actors[B].operation.map(|it| &it.name)
    }

    /// The operations in this order. The workers drain after the first `drained_after` of them, and
    /// after each later one.
    pub(crate) fn order(&self, operations: &[Role], drained_after: usize) -> Plan {
        let (before, after) = operations.split_at(drained_after.min(operations.len()));
        let workers = self.actors[OPERATION_SLOTS..].iter().map(|actor| actor.role);
        Plan::serial(
            &before.iter().copied().chain(workers).chain(after.iter().copied()).collect::<Vec<_>>(),
        )
    }

    /// The order from which schedules branch.
    pub(crate) fn starting_with(&self, first: Role) -> Plan {
        self.order(&[first, other(first)], 1)
    }

    /// The names of the operations, if they come from a file.
    pub(crate) fn names(&self) -> Option<[String; 2]> {
        let name = |role: Role| self.actors[role].operation?.name.clone();
        Some([name(A)?, name(B)?])
    }

    /// For example, `A`, `pay (A)` or `worker 1`.
    pub(crate) fn title(&self, slot: usize) -> String {
        match self.actors[slot].operation.map(|it| &it.name) {
            Some(Some(name)) => format!("{name} ({})", letter(slot)),
            Some(None) => letter(slot).to_owned(),
            None => format!("worker {}", slot - OPERATION_SLOTS + 1),
        }
    }

    /// The value of `--replay`, unless the run is an ordinary serial one.
    pub(crate) fn replay(&self, plan: &Plan, fault: Option<Fault>) -> Option<Replay> {
        (self.is_retry || !plan.pauses.is_empty()).then(|| Replay {
            operations: self.names(),
            is_retry: self.is_retry,
            first: plan.order[0],
            pauses: plan.pauses.clone(),
            fault,
        })
    }
}

pub(crate) fn other(role: Role) -> Role {
    if role == A { B } else { A }
}

/// The slot of the actor at this position of a plan.
pub(crate) fn slot(plan: &Plan, position: usize) -> usize {
    let role = plan.order[position];
    role + plan.order[..position].iter().filter(|it| **it == role).count()
}
