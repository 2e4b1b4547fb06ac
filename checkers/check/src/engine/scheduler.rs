//! Runs concurrent actors one step at a time, in a chosen order.
//!
//! This is stateless model checking with a bound on deviations, as in CHESS. By default, each actor
//! runs to its end before the next one starts. A [`Schedule`] lists the deviations from that order.
//! The scheduler knows nothing about what a step does: a [`System`] tells it whether an actor is
//! ready, waits or has ended.

pub(crate) mod frontier;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde::{Deserialize, Serialize};

/// Ends a run whose actors never stop taking steps.
const STEPS_MAX: usize = 20_000;

/// Actors are numbered from 0.
pub(crate) type Actor = usize;

pub(crate) enum State<Label> {
    /// The actor's next step is held, until [`System::perform`].
    Ready(Label),
    /// The actor is blocked, sleeps, or repeats a step that has had no result.
    Waiting,
    Ended,
}

/// The actors of one run.
pub(crate) trait System {
    /// Names a step, in the same way in every run.
    type Label: Clone + Ord;
    /// Names an actor in a schedule. Interchangeable actors have the same role.
    type Role: Copy + Ord;
    /// A fault, or another event that a schedule can inject.
    type Action;
    type Error;

    fn role(&self, actor: Actor) -> Self::Role;

    /// Waits until the actor's state is known.
    async fn state(&mut self, actor: Actor) -> Result<State<Self::Label>, Self::Error>;

    /// The actor whose step [`Self::state`] has just returned lets the others run first.
    fn on_yield(&mut self) {}

    /// Lets the actor take the step that [`Self::state`] has just returned.
    async fn perform(&mut self, actor: Actor) -> Result<(), Self::Error>;

    /// Injects an action before the step that [`Self::state`] has just returned.
    async fn inject(&mut self, actor: Actor, action: &Self::Action) -> Result<(), Self::Error>;

    /// All of these actors wait. Returns one that is ready or has ended now, or `None` to end the
    /// run.
    async fn wake(&mut self, actors: &[Actor]) -> Result<Option<Actor>, Self::Error>;
}

/// Identifies a step by its label and not its position, which other steps would shift.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct StepId<Label, Role = Actor> {
    pub actor: Role,
    pub label: Label,
    /// How many steps with this label the role has taken before.
    pub occurrence: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Change<Label, Action> {
    /// Runs another actor until it waits, ends, or is about to take the step `until`. Then the
    /// interrupted actor continues.
    Switch {
        to: Actor,
        until: Option<Label>,
    },
    /// Runs all other actors until they end, wait or yield too. The first to yield continues first.
    Yield,
    Inject(Action),
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Deviation<Label, Action, Role = Actor> {
    pub before: StepId<Label, Role>,
    pub change: Change<Label, Action>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Schedule<Label, Action, Role = Actor> {
    /// How many actors run in turn. Further ones start only when a deviation switches to them.
    pub actors: usize,
    /// In the order in which they occur.
    pub deviations: Vec<Deviation<Label, Action, Role>>,
}

/// What a run did.
#[derive(Debug)]
pub(crate) struct Trace<Label, Role = Actor> {
    /// Each step, with the number of deviations that preceded it.
    pub steps: Vec<(StepId<Label, Role>, usize)>,
    /// How many deviations occurred.
    pub applied: usize,
    /// Whether every deviation occurred, and the run came to its end.
    pub is_complete: bool,
}

impl<Label: Clone, Action: Clone> Schedule<Label, Action> {
    /// The number of actors, including those that deviations start.
    pub(crate) fn all_actors(&self) -> usize {
        let targets = self.deviations.iter().map(|deviation| match deviation.change {
            Change::Switch { to, .. } => to + 1,
            Change::Yield | Change::Inject(_) => 0,
        });
        targets.fold(self.actors, usize::max)
    }

    pub(crate) fn actions(&self) -> impl Iterator<Item = &Action> {
        self.deviations.iter().filter_map(|deviation| match &deviation.change {
            Change::Inject(action) => Some(action),
            Change::Switch { .. } | Change::Yield => None,
        })
    }

    /// The schedule that follows `trace`, a run of this one, up to the step at `index`, and makes
    /// `changes` there.
    pub(crate) fn branch(
        &self,
        trace: &Trace<Label>,
        index: usize,
        changes: Vec<Change<Label, Action>>,
    ) -> Self {
        let (step, preceding) = &trace.steps[index];
        let added = changes.into_iter().map(|change| Deviation { before: step.clone(), change });
        Self {
            actors: self.actors.min(trace.started_by(index)),
            deviations: self.deviations[..*preceding].iter().cloned().chain(added).collect(),
        }
    }
}

impl<Label> Trace<Label> {
    /// How many actors have started, up to and including the step at `index`. This is also the
    /// number of the next new actor.
    pub(crate) fn started_by(&self, index: usize) -> usize {
        self.steps[..=index].iter().map(|(step, _)| step.actor + 1).max().unwrap_or_default()
    }
}

/// A switch that is in progress.
struct Preemption<Label> {
    interrupted: Actor,
    until: Option<Label>,
}

/// Runs a schedule. Actors that do not reach a deviation's step leave the trace incomplete.
pub(crate) async fn run<S: System>(
    system: &mut S,
    schedule: &Schedule<S::Label, S::Action, S::Role>,
) -> Result<Trace<S::Label, S::Role>, S::Error> {
    let mut steps = Vec::new();
    let mut live: BTreeSet<Actor> = (0..schedule.actors).collect();
    let mut occurrences: BTreeMap<(S::Role, S::Label), usize> = BTreeMap::new();
    let mut preemptions: Vec<Preemption<S::Label>> = Vec::new();
    let mut yielded: VecDeque<Actor> = VecDeque::new();
    let mut applied = 0;
    let mut actor = 0;
    while steps.len() < STEPS_MAX {
        let state = system.state(actor).await?;
        if matches!(state, State::Ended) {
            live.remove(&actor);
        }
        let State::Ready(label) = state else {
            actor = match preemptions.pop() {
                Some(preemption) => preemption.interrupted,
                None => match next_actor(system, &mut live, &mut yielded).await? {
                    Some(next) => next,
                    None => {
                        let is_complete = applied == schedule.deviations.len();
                        return Ok(Trace { steps, applied, is_complete });
                    }
                },
            };
            continue;
        };
        if let Some(preemption) = preemptions.pop_if(|it| it.until.as_ref() == Some(&label)) {
            actor = preemption.interrupted;
            continue;
        }
        let role = system.role(actor);
        let occurrence = occurrences.entry((role, label.clone())).or_default();
        let step = StepId { actor: role, label, occurrence: *occurrence };
        match schedule.deviations.get(applied).filter(|deviation| deviation.before == step) {
            Some(deviation) => {
                applied += 1;
                match &deviation.change {
                    Change::Inject(action) => system.inject(actor, action).await?,
                    Change::Switch { to, until } => {
                        preemptions.push(Preemption { interrupted: actor, until: until.clone() });
                        live.insert(*to);
                        actor = *to;
                    }
                    Change::Yield => {
                        system.on_yield();
                        live.remove(&actor);
                        yielded.push_back(actor);
                        actor = next_actor(system, &mut live, &mut yielded).await?.unwrap_or(actor);
                    }
                }
            }
            None => {
                *occurrence += 1;
                system.perform(actor).await?;
                steps.push((step, applied));
            }
        }
    }
    Ok(Trace { steps, applied, is_complete: false })
}

/// The first actor that is ready, or else one that has yielded, or else one that the system wakes.
async fn next_actor<S: System>(
    system: &mut S,
    live: &mut BTreeSet<Actor>,
    yielded: &mut VecDeque<Actor>,
) -> Result<Option<Actor>, S::Error> {
    let mut waiting = Vec::new();
    for actor in live.clone() {
        match system.state(actor).await? {
            State::Ready(_) => return Ok(Some(actor)),
            State::Waiting => waiting.push(actor),
            State::Ended => drop(live.remove(&actor)),
        }
    }
    if let Some(actor) = yielded.pop_front() {
        live.insert(actor);
        return Ok(Some(actor));
    }
    if waiting.is_empty() { Ok(None) } else { system.wake(&waiting).await }
}
