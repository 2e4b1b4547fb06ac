//! The scheduler and the frontier, on scripted actors that share a counter and a mutex.

use std::convert::Infallible;

use futures_util::FutureExt;

use super::{
    frontier::{Candidate, Frontier},
    *,
};

type Script = &'static [&'static str];
type Plan = Schedule<&'static str, Kill>;

const UNLOCKED: Script = &["read", "write"];
const LOCKED: Script = &["lock", "read", "write", "unlock"];

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Kill;

/// Each actor runs the same script.
#[derive(Default)]
struct Scripted {
    script: Script,
    positions: BTreeMap<Actor, usize>,
    copies: BTreeMap<Actor, usize>,
    counter: usize,
    is_locked: bool,
    /// Whether waking a waiter frees the mutex, like the expiry of a lease.
    expires: bool,
}

impl Scripted {
    fn next(&self, actor: Actor) -> Option<&'static str> {
        self.script.get(self.positions.get(&actor).copied().unwrap_or_default()).copied()
    }
}

impl System for Scripted {
    type Label = &'static str;
    type Role = Actor;
    type Action = Kill;
    type Error = Infallible;

    fn role(&self, actor: Actor) -> Actor {
        actor
    }

    async fn state(&mut self, actor: Actor) -> Result<State<&'static str>, Infallible> {
        Ok(match self.next(actor) {
            Some("lock") if self.is_locked => State::Waiting,
            Some(label) => State::Ready(label),
            None => State::Ended,
        })
    }

    async fn perform(&mut self, actor: Actor) -> Result<(), Infallible> {
        match self.next(actor).unwrap() {
            "read" => drop(self.copies.insert(actor, self.counter)),
            "write" => self.counter = self.copies[&actor] + 1,
            "spin" => return Ok(()),
            label => self.is_locked = label == "lock",
        }
        *self.positions.entry(actor).or_default() += 1;
        Ok(())
    }

    async fn inject(&mut self, actor: Actor, _: &Kill) -> Result<(), Infallible> {
        self.positions.insert(actor, usize::MAX);
        Ok(())
    }

    async fn wake(&mut self, actors: &[Actor]) -> Result<Option<Actor>, Infallible> {
        self.is_locked &= !self.expires;
        Ok(self.expires.then_some(actors[0]))
    }
}

fn play(mut system: Scripted, schedule: &Plan) -> (Trace<&'static str>, Scripted) {
    let Ok(trace) = run(&mut system, schedule).now_or_never().unwrap();
    (trace, system)
}

fn actors(script: Script) -> Scripted {
    Scripted { script, ..Scripted::default() }
}

fn order(trace: &Trace<&str>) -> String {
    let steps = trace.steps.iter().map(|(step, _)| format!("{}{}", step.actor, step.label));
    steps.collect::<Vec<_>>().join(" ")
}

fn before(
    actor: Actor,
    label: &'static str,
    change: Change<&'static str, Kill>,
) -> Deviation<&'static str, Kill> {
    Deviation { before: StepId { actor, label, occurrence: 0 }, change }
}

fn switch(to: Actor) -> Change<&'static str, Kill> {
    Change::Switch { to, until: None }
}

#[test]
fn actors_run_in_turn_by_default() {
    let (trace, _) = play(actors(UNLOCKED), &Plan { actors: 2, deviations: Vec::new() });
    assert_eq!(order(&trace), "0read 0write 1read 1write");
    assert!(trace.is_complete);
}

#[test]
fn nested_switches_return_to_the_interrupted_actors() {
    let deviations = vec![before(0, "write", switch(1)), before(1, "write", switch(2))];
    let (trace, _) = play(actors(UNLOCKED), &Plan { actors: 1, deviations });
    assert_eq!(order(&trace), "0read 1read 2read 2write 1write 0write");
}

#[test]
fn switch_stops_before_its_last_step() {
    let deviations = vec![before(0, "write", Change::Switch { to: 1, until: Some("write") })];
    let (trace, _) = play(actors(UNLOCKED), &Plan { actors: 1, deviations });
    assert_eq!(order(&trace), "0read 1read 0write 1write");
}

#[test]
fn waiting_actor_yields_and_continues_later() {
    let deviations = vec![before(0, "write", switch(1))];
    let (trace, _) = play(actors(LOCKED), &Plan { actors: 1, deviations });
    assert_eq!(order(&trace), "0lock 0read 0write 0unlock 1lock 1read 1write 1unlock");
}

#[test]
fn run_ends_unless_the_system_wakes_a_waiter() {
    let schedule = Plan { actors: 2, deviations: vec![before(0, "read", Change::Inject(Kill))] };
    assert_eq!(order(&play(actors(LOCKED), &schedule).0), "0lock");
    let (trace, _) = play(Scripted { expires: true, ..actors(LOCKED) }, &schedule);
    assert_eq!(order(&trace), "0lock 1lock 1read 1write 1unlock");
}

#[test]
fn step_is_identified_by_its_occurrence() {
    let step = StepId { actor: 0, label: "read", occurrence: 1 };
    let deviations = vec![Deviation { before: step, change: switch(1) }];
    let (trace, _) = play(actors(&["read", "read"]), &Plan { actors: 1, deviations });
    assert_eq!(order(&trace), "0read 1read 1read 0read");
}

#[test]
fn missed_deviation_or_endless_actor_leaves_the_trace_incomplete() {
    let schedule = Plan { actors: 1, deviations: vec![before(0, "lock", switch(1))] };
    assert!(!play(actors(UNLOCKED), &schedule).0.is_complete);
    assert!(!play(actors(&["spin"]), &Plan { actors: 1, deviations: Vec::new() }).0.is_complete);
}

#[test]
fn branch_keeps_only_the_preceding_deviations() {
    let schedule = Plan { actors: 1, deviations: vec![before(0, "write", switch(1))] };
    let (trace, _) = play(actors(UNLOCKED), &schedule);
    let early = schedule.branch(&trace, 0, vec![Change::Inject(Kill)]);
    assert_eq!(early.deviations, [before(0, "read", Change::Inject(Kill))]);
    let late = schedule.branch(&trace, 2, vec![switch(trace.started_by(2))]);
    assert_eq!(late.deviations, [before(0, "write", switch(1)), before(1, "write", switch(2))]);
    assert_eq!((late.actors, late.all_actors()), (1, 3));
}

/// Preempts each step once. Returns the schedules that lose an update, and how many ran.
fn search(script: Script) -> (Vec<String>, usize) {
    let mut frontier = Frontier::new(100);
    frontier.add(Candidate {
        rank: 0,
        group: 0,
        goal: "",
        item: Plan { actors: 1, deviations: Vec::new() },
    });
    let mut failures = Vec::new();
    let mut runs = 0;
    while let batch @ [_, ..] = &frontier.next_batch(1)[..] {
        for schedule in batch {
            let (trace, system) = play(actors(script), schedule);
            runs += 1;
            if system.counter < schedule.all_actors() {
                failures.push(order(&trace));
            }
            for (index, (step, _)) in trace.steps.iter().enumerate() {
                let item = schedule.branch(&trace, index, vec![switch(trace.started_by(index))]);
                frontier.add(Candidate { rank: 1, group: 0, goal: step.label, item });
            }
        }
    }
    (failures, runs)
}

#[test]
fn search_finds_a_lost_update_only_without_the_mutex() {
    assert_eq!(search(UNLOCKED), (vec!["0read 1read 1write 0write".to_owned()], 3));
    assert_eq!(search(LOCKED), (Vec::new(), 5));
}

#[test]
fn frontier_spends_its_budget_by_rank_and_keeps_the_rest() {
    let mut frontier = Frontier::new(3);
    for (rank, goal, item) in
        [(2, 1, 'a'), (1, 2, 'b'), (1, 2, 'c'), (1, 3, 'b'), (2, 4, 'd'), (2, 5, 'e')]
    {
        frontier.add(Candidate { rank, group: 0, goal, item });
    }
    assert_eq!(frontier.next_batch(2), ['b']);
    assert!(frontier.next_batch(1).is_empty());
    assert_eq!(frontier.next_batch(2), ['a', 'd']);
    assert!(frontier.next_batch(2).is_empty());
    assert_eq!(Vec::from_iter(frontier.pending()), [(2, &'e')]);
}

#[test]
fn frontier_shares_a_short_budget_among_groups_and_later_discoveries() {
    let mut frontier = Frontier::new(40);
    for item in 0..102 {
        frontier.add(Candidate { rank: 1, group: u8::from(item >= 100), goal: item, item });
    }
    let batch = frontier.next_batch(1);
    assert_eq!((batch.len(), &batch[..5]), (20, &[0, 100, 1, 101, 2][..]));
    frontier.add(Candidate { rank: 1, group: 2, goal: 200, item: 200 });
    assert_eq!(frontier.next_batch(1)[0], 200);
}
