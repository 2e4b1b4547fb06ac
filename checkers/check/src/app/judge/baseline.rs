//! The serial runs of a pair, which define its correct outcomes.

use std::{collections::BTreeSet, mem};

use crate::{
    app::{
        judge::{
            evidence::{Entry, Evidence},
            observation::Observer,
            outcome::{Run, UnhandledError},
            references::References,
            repeatability,
            worker_names::WorkerNames,
        },
        model::{ids::Role, plan::Plan, statement::parsed::is_redis_read, step::Step},
        project::{ignored_data::Ignored, operation_pair::OperationPair},
    },
    engine::redis_command::KeyId,
};

#[derive(Clone)]
pub(crate) struct Baseline<'a> {
    pub operations: OperationPair<'a>,
    pub observer: Observer,
    /// The first run of each order so far: A first, B first, and any others.
    pub serial: Vec<Run>,
    pub references: References,

    /// Whether one schedule can pass in one run and fail in the next.
    pub order_varies: bool,
    /// Whether two runs have shown that no statement carries a clock reading.
    pub sends_no_time: bool,
    /// The orders that were repeated at other paces, to see what a clock or chance can do.
    pub varied: BTreeSet<Plan>,
    /// Whether the orders of whole requests are among the references.
    pub has_request_orders: bool,
    /// The repeats of an order in which other operations succeeded than the first time.
    pub deviating: Vec<Run>,
    /// Kept only for `--save-runs`.
    pub evidence: Option<Evidence>,
}

impl<'a> Baseline<'a> {
    /// `serial` has both orders, and then any repeats of them.
    pub(crate) fn new(
        operations: OperationPair<'a>,
        ignored: &Ignored,
        mut serial: Vec<Run>,
        order_varies: bool,
    ) -> Self {
        let evidence = operations
            .project
            .runs_file
            .as_ref()
            .map(|_| Evidence::new(serial.clone(), order_varies));
        let mut references = References::default();
        let observer = Observer::new(&operations, ignored, &serial);
        for run in &mut serial {
            observer.update(run);
            references.add(&run.plan, &run.outcome);
        }
        let repeats = serial.split_off(Role::OPERATIONS.len());
        let repeat = repeats.iter().find(|repeat| repeat.plan == serial[0].plan);
        let sends_no_time =
            repeat.is_some_and(|repeat| repeatability::sends_no_time(&serial[0], repeat));

        Self {
            operations,
            observer,
            serial,
            references,

            order_varies,
            sends_no_time,
            varied: BTreeSet::new(),
            has_request_orders: false,
            deviating: Vec::new(),
            evidence,
        }
    }

    /// A copy whose evidence has only the serial runs.
    pub(crate) fn fork(&self) -> Self {
        let mut copy = self.clone();
        if let Some(evidence) = &mut copy.evidence {
            evidence.entries.retain(|entry| matches!(entry, Entry::Reference(_)));
        }
        copy
    }

    /// The serial run of both operations in which this one comes first.
    pub(crate) fn starting_with(&self, role: Role) -> &Run {
        &self.serial[usize::from(role == Role::B)]
    }

    /// The run of an operation alone, if there has been one. Otherwise, the run in which it comes first.
    pub(crate) fn alone(&self, role: Role) -> &Run {
        let plan = self.operations.alone(role);
        self.serial.iter().find(|run| run.plan == plan).unwrap_or(self.starting_with(role))
    }

    /// Whether the operations store no time, so that their pace cannot change an outcome.
    pub(crate) fn is_clock_free(&self) -> bool {
        self.sends_no_time && !self.stores_time()
    }

    /// Whether a kept sample of this order began after this Unix time. An older one may differ
    /// from a suspect only because time has passed.
    pub(crate) fn has_run_since(&self, plan: &Plan, time: f64) -> bool {
        let references = self.references.all.iter().filter(|reference| reference.plan == *plan);
        references.flat_map(|reference| &reference.samples).any(|sample| sample.clock.start > time)
    }

    fn stores_time(&self) -> bool {
        self.references.all.iter().any(|reference| reference.pattern.has_time())
    }

    /// Accepts the outcome of another run without concurrency as correct.
    pub(crate) fn add_reference(&mut self, mut run: Run) {
        if let Some(evidence) = &mut self.evidence {
            evidence.entries.push(Entry::Reference(run.clone()));
        }
        let mut plan = run.plan.clone();
        if mem::take(&mut plan.swaps_workers) {
            self.observer.worker_names = WorkerNames::learn(&self.serial, &run);
            self.observer.update(&mut run);
        }
        let is_new = self.references.add(&plan, &run.outcome);
        match self.serial.iter().find(|first| first.plan == run.plan) {
            Some(first) if is_new && first.outcome.succeeded != run.outcome.succeeded => {
                self.deviating.push(run);
            }
            Some(first) => {
                self.sends_no_time |=
                    run.endings.len() == 2 && repeatability::sends_no_time(first, &run);
            }
            None if plan.pauses.is_empty() => self.serial.push(run),
            None => {}
        }
    }

    /// Notes whether a run shows that an operation sends its writes in varying order. Returns whether
    /// that is new.
    pub(crate) fn learn_order(&mut self, run: &Run) -> bool {
        let is_new = !self.order_varies && repeatability::order_varies(&[&self.serial[0], run]);
        self.order_varies |= is_new;
        if let Some(evidence) = &mut self.evidence {
            evidence.order_varies = self.order_varies;
        }
        is_new
    }

    /// Whether both serial orders use a key, so that its name is not a generated one. The keys that a
    /// worker's library only writes do not count.
    pub(super) fn has_fixed_name(&self, (_, key): &KeyId) -> bool {
        let uses_it = |step: &Step| {
            let is_relevant = |name: &str| step.slot.is_operation() || is_redis_read(name);
            !step.is_poll
                && step.statement.commands.iter().any(|(name, own)| own == key && is_relevant(name))
        };
        Role::OPERATIONS
            .into_iter()
            .all(|first| self.starting_with(first).steps.iter().any(uses_it))
    }

    /// Whether an operation has this error in a serial run, in either role.
    pub(crate) fn has_error(&self, role: Role, error: &UnhandledError) -> bool {
        let is_same = |other: Role| other == role || self.operations.has_one_operation();
        self.references.errors.iter().any(|(other, known)| is_same(*other) && known == error)
    }

    /// Whether a race could leave a trace.
    pub(crate) fn has_effects(&self) -> bool {
        // Two operations may cancel each other out, so the runs of one count too.
        let mut outcomes =
            self.serial.iter().filter(|run| !run.plan.order.is_empty()).map(|run| &run.outcome);
        outcomes.any(|it| it.effects().next().is_some() || !it.keys.is_empty())
    }
}
