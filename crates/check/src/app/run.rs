//! Runs one schedule from the seed, and records what happened.

use std::collections::BTreeSet;

use tokio::time::Duration;

use crate::{
    app::{
        args::CheckAppArgs,
        buyers::{Buyers, Event, Operation, Timing},
        comparison::Comparison,
        database::{Change, Row},
        gate::Step,
        plan::{Buyer, Pause, Plan},
        statement::Conflict,
        testbed::Testbed,
    },
    engine::{
        inconclusive::{Inconclusive, Measured},
        scheduler,
    },
};

/// The most rows of an invariant's result that are kept.
const VIOLATIONS_MAX: usize = 10;

/// A step that was performed.
pub(crate) struct Performed {
    /// An index into [`Run::steps`].
    index: usize,
    /// The pause that would come right before it.
    pub pause: Pause,
    /// How many pauses had occurred.
    pub pauses_before: usize,
}

/// The rows that a query of `--invariant` returned.
pub(crate) struct Violation {
    pub query: String,
    pub rows: Vec<Row>,
}

pub(crate) struct Run {
    pub plan: Plan,
    pub steps: Vec<Step>,
    pub events: Vec<Event>,
    performed: Vec<Performed>,
    /// Whether every pause of the plan was reached.
    pub is_complete: bool,
    pub operations: [Operation; 2],
    pub succeeded: BTreeSet<Buyer>,
    pub changes: Vec<Change>,
    pub violation: Option<Violation>,
    pub has_expired_key: bool,
    pub longest_sleep: Duration,
}

impl Run {
    /// The steps in the order in which they were sent.
    pub(crate) fn performed(&self) -> impl DoubleEndedIterator<Item = (&Performed, &Step)> {
        self.performed.iter().map(|it| (it, &self.steps[it.index]))
    }

    pub(crate) fn steps_of(&self, buyer: Buyer) -> impl DoubleEndedIterator<Item = &Step> {
        self.performed().map(|(_, step)| step).filter(move |step| step.buyer == buyer)
    }

    /// The step that this pause comes before.
    pub(crate) fn step_at(&self, pause: Pause) -> Option<&Step> {
        self.performed().find(|(it, _)| it.pause == pause).map(|(_, step)| step)
    }

    /// The conflicts that the database reported to buyers that failed.
    pub(crate) fn conflicts(&self) -> BTreeSet<Conflict> {
        let failed = self.steps.iter().filter(|step| !self.succeeded.contains(&step.buyer));
        failed.filter_map(|step| step.reply.conflict).collect()
    }

    /// For example, "A succeeds, B fails".
    pub(crate) fn successes(&self) -> String {
        let text = |buyer: &Buyer| format!("{buyer} {}", self.result_of(*buyer));
        self.plan.order.iter().map(text).collect::<Vec<_>>().join(", ")
    }

    pub(crate) fn result_of(&self, buyer: Buyer) -> &'static str {
        if self.succeeded.contains(&buyer) { "succeeds" } else { "fails" }
    }
}

pub(crate) struct Runner<'a> {
    pub testbed: Testbed<'a>,
    pub comparison: Comparison,
    pub timing: Timing,
    /// Whether the applications keep state that survives a restore.
    pub restarts_apps: bool,
}

impl<'a> Runner<'a> {
    pub(crate) fn new(testbed: Testbed<'a>) -> Measured<Self> {
        let tables = testbed.database.tables.clone();
        let comparison = Comparison::new(tables, &testbed.commands.args.ignore)?;
        Ok(Self { testbed, comparison, timing: Timing::default(), restarts_apps: false })
    }

    pub(crate) fn args(&self) -> &'a CheckAppArgs {
        self.testbed.commands.args
    }

    pub(crate) async fn run(&mut self, plan: &Plan) -> Measured<Run> {
        Box::pin(self.testbed.reset(&self.comparison.ignored_tables, self.restarts_apps)).await?;
        let mut buyers = Buyers::start(&mut self.testbed, &self.timing, plan)?;
        let trace = Box::pin(scheduler::run(&mut buyers, &plan.schedule())).await?;
        let Buyers { operations, events, performed, longest_sleep, .. } = buyers;
        let mut steps = Vec::new();
        self.testbed.gate().send_modify(|it| steps = it.end_run());
        self.testbed.await_disconnects().await?;
        let performed =
            performed.into_iter().zip(trace.steps).map(|(index, (id, pauses_before))| {
                let buyer = plan.order[id.actor];
                let pause = Pause { buyer, label: id.label, occurrence: id.occurrence };
                Performed { index, pause, pauses_before }
            });
        let has_succeeded = |buyer: &Buyer| {
            let process = operations[*buyer as usize].process.as_ref();
            process.and_then(|it| it.status()).is_some_and(|it| it.success())
        };
        Ok(Run {
            plan: plan.clone(),
            steps,
            events,
            performed: performed.collect(),
            is_complete: trace.is_complete,
            succeeded: plan.order.iter().copied().filter(has_succeeded).collect(),
            operations,
            changes: self.testbed.database.changes().await?,
            violation: self.violation().await?,
            has_expired_key: self.testbed.redis.has_expired_key().await?,
            longest_sleep,
        })
    }

    /// The first invariant that the present rows violate.
    pub(crate) async fn violation(&mut self) -> Measured<Option<Violation>> {
        for query in &self.args().invariant {
            let mut rows =
                self.testbed.database.read(query).await.map_err(|Inconclusive(error)| {
                    Inconclusive(format!("the query of --invariant failed: {error}"))
                })?;
            if !rows.is_empty() {
                rows.truncate(VIOLATIONS_MAX);
                return Ok(Some(Violation { query: query.clone(), rows }));
            }
        }
        Ok(None)
    }

    /// Adds the output of a buyer's programs in this run to the reason for a failure.
    pub(crate) async fn explain(&self, reason: &str, run: &Run, buyer: Buyer) -> Inconclusive {
        self.testbed.explain(reason, buyer, run.operations[buyer as usize].process.as_ref()).await
    }
}
