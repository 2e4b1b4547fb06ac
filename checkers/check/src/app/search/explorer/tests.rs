//! Runs the explorer on scripted actors with a toy store, and compares it with brute force.

use std::convert::Infallible;

use Instruction::*;
use futures_util::FutureExt;
use rand::{RngExt, SeedableRng, rngs::SmallRng};

use super::*;
use crate::{
    app::model::{
        coverage::{Budget, Coverage, Shard},
        statement::parsed::Label,
    },
    engine::scheduler::{self, Actor, State, System},
};

const TABLES: usize = 5;
const UNLIMITED: Budget = Budget { schedules: usize::MAX, covers_single_pauses: true };

#[derive(Debug, Clone, Copy)]
enum Instruction {
    /// Adds a table's value to the actor's register.
    Read(usize),
    /// Stores a value that depends on the register.
    Write(usize),
    /// Like `Read`, and skips the next instruction if the value is not 0.
    SkipIfSet(usize),
    /// Increments a table that the footprint does not name, as a trigger does.
    Trigger(usize),
    Lock,
    Unlock,
}

type Program = Vec<Instruction>;
/// The tables, and the register of each actor.
type Outcome = ([u64; TABLES], Vec<u64>);

struct Store<'a> {
    programs: &'a [Program],
    order: &'a [Role],
    tables: [u64; TABLES],
    registers: Vec<u64>,
    counters: Vec<usize>,
    holder: Option<usize>,
    /// As with a real server, a wait is known only once the actor has tried.
    has_started: [bool; 2],
    /// The position and the footprint of each step, and whether it was uncontended.
    performed: Vec<(Position, Footprint, bool)>,
}

impl Store<'_> {
    fn peek(&self, role: usize) -> State<Label> {
        match self.programs[role].get(self.counters[role]) {
            None => State::Ended,
            Some(Lock) if self.holder.is_some_and(|it| it != role) => State::Waiting,
            Some(_) => State::Ready(Label(self.counters[role] as u32)),
        }
    }
}

impl System for Store<'_> {
    type Label = Label;
    type Role = Role;
    type Action = Infallible;
    type Error = Infallible;

    fn role(&self, actor: Actor) -> Role {
        self.order[actor]
    }

    async fn state(&mut self, actor: Actor) -> Result<State<Label>, Infallible> {
        let role = self.order[actor] as usize;
        self.has_started[role] = true;
        Ok(self.peek(role))
    }

    async fn perform(&mut self, actor: Actor) -> Result<(), Infallible> {
        let role = self.order[actor] as usize;
        let other = 1 - role;
        let is_uncontended =
            self.has_started[other] && !matches!(self.peek(other), State::Ready(_));
        let instruction = self.programs[role][self.counters[role]];
        let mut footprint = Footprint::default();
        let register = &mut self.registers[role];
        self.counters[role] += 1;
        match instruction {
            Read(table) | SkipIfSet(table) => {
                footprint.reads.insert(&table.to_string(), &BTreeSet::new());
                *register = register.wrapping_mul(31).wrapping_add(self.tables[table]);
                let skips = matches!(instruction, SkipIfSet(_)) && self.tables[table] != 0;
                self.counters[role] += usize::from(skips);
            }
            Write(table) => {
                footprint.writes.insert(&table.to_string(), &BTreeSet::new());
                self.tables[table] = register.wrapping_mul(7).wrapping_add(role as u64 + 1);
            }
            Trigger(table) => {
                footprint.is_unknown = true;
                self.tables[table] = self.tables[table].wrapping_add(100);
            }
            Lock | Unlock => {
                footprint.writes.insert("lock", &BTreeSet::new());
                let holder = self.holder.filter(|it| *it != role);
                self.holder = if matches!(instruction, Lock) { Some(role) } else { holder };
            }
        }
        self.performed.push((Position(actor), footprint, is_uncontended));
        Ok(())
    }

    async fn inject(&mut self, _: Actor, action: &Infallible) -> Result<(), Infallible> {
        match *action {}
    }

    async fn wake(&mut self, _: &[Actor]) -> Result<Option<Actor>, Infallible> {
        Ok(None)
    }
}

struct Run {
    outcome: Outcome,
    steps: Vec<TracedStep>,
    reached: usize,
}

fn run(programs: &[Program], plan: &Plan) -> Run {
    let mut store = Store {
        programs,
        order: &plan.order,
        tables: [0; TABLES],
        registers: vec![0; programs.len()],
        counters: vec![0; programs.len()],
        holder: None,
        has_started: [false; 2],
        performed: Vec::new(),
    };
    let trace = scheduler::run(&mut store, &plan.schedule()).now_or_never().unwrap().unwrap();
    let steps = trace.steps.iter().zip(store.performed).map(|(&(id, pauses_before), step)| {
        let (position, footprint, is_uncontended) = step;
        TracedStep { id, position, pauses_before, footprint, is_uncontended }
    });
    Run { outcome: (store.tables, store.registers), steps: steps.collect(), reached: trace.applied }
}

fn serial_plans() -> [Plan; 2] {
    [Plan::serial(&[Role::A, Role::B]), Plan::serial(&[Role::B, Role::A])]
}

/// Every schedule with up to `bound` pauses, before any step.
fn brute_force(programs: &[Program], bound: usize) -> (BTreeSet<Outcome>, usize) {
    let mut plans = serial_plans().to_vec();
    let mut outcomes = BTreeSet::new();
    let mut count = 0;
    while let Some(plan) = plans.pop() {
        let run = run(programs, &plan);
        let pauses = plan.pauses.len();
        let later = run.steps.iter().filter(|it| it.pauses_before == pauses && pauses < bound);
        plans.extend(later.map(|step| plan.with(step.id)));
        outcomes.insert(run.outcome);
        count += usize::from(pauses > 0);
    }
    (outcomes, count)
}

struct Search {
    outcomes: BTreeSet<Outcome>,
    plans: Vec<Plan>,
    coverage: Coverage,
}

fn explore(programs: &[Program], mut explorer: Explorer, depth: Depth) -> Search {
    let mut outcomes = BTreeSet::new();
    for plan in serial_plans() {
        let run = run(programs, &plan);
        explorer.branch_from(&plan, &run.steps);
        outcomes.insert(run.outcome);
    }
    let mut plans = Vec::new();
    while let Some(plan) = explorer.next(depth) {
        let run = run(programs, &plan);
        explorer.record(&plan, &run.steps, run.reached);
        outcomes.insert(run.outcome);
        plans.push(plan);
    }
    Search { outcomes, plans, coverage: explorer.coverage() }
}

fn explore_all(programs: &[Program], depth: Depth) -> Search {
    explore(programs, Explorer::new(UNLIMITED, Shard::WHOLE), depth)
}

fn random_programs(seed: u64) -> [Program; 2] {
    let mut random = SmallRng::seed_from_u64(seed);
    [(); 2].map(|()| {
        let length = random.random_range(1..8);
        let mut instruction = |_| {
            let table = random.random_range(0..TABLES);
            match random.random_range(0..20) {
                0..7 => Read(table),
                7..15 => Write(table),
                15..19 => SkipIfSet(table),
                _ => Trigger(table),
            }
        };
        let mut program: Program = (0..length).map(&mut instruction).collect();
        if random.random_bool(0.4) {
            let start = random.random_range(0..=length);
            program.insert(random.random_range(start..=length), Unlock);
            program.insert(start, Lock);
        }
        program
    })
}

#[test]
#[ignore = "slow"]
fn finds_every_outcome_of_brute_force_with_fewer_schedules() {
    let mut explored = 0;
    let mut forced = 0;
    let mut racy = 0;
    for seed in 0..400 {
        let programs = random_programs(seed);
        for (bound, depth) in [(1, Depth::SinglePauses), (2, Depth::All)] {
            let (expected, count) = brute_force(&programs, bound);
            let search = explore_all(&programs, depth);
            assert_eq!(search.outcomes, expected, "seed {seed}, bound {bound}: {programs:?}");
            assert_eq!(search.coverage.missed, [0, 0]);
            explored += search.plans.len();
            forced += count;
            racy += usize::from(expected.len() > 2);
        }
    }
    assert!(racy > 150, "only {racy} searches had more than the serial outcomes");
    assert!(explored * 4 < forced, "{explored} of {forced} schedules");
}

#[test]
fn shards_together_miss_nothing() {
    for seed in 0..400 {
        let programs = random_programs(seed);
        let shard = |number| Explorer::new(UNLIMITED, Shard { number, count: 3 });
        let outcomes = (1..=3).flat_map(|it| explore(&programs, shard(it), Depth::All).outcomes);
        let expected = explore_all(&programs, Depth::All).outcomes;
        assert_eq!(outcomes.collect::<BTreeSet<_>>(), expected, "seed {seed}: {programs:?}");
    }
}

#[test]
fn shards_divide_the_work() {
    let programs = [vec![Write(0); 7], vec![Write(0); 7]];
    let shard = |number| Explorer::new(UNLIMITED, Shard { number, count: 3 });
    let counts = [1, 2, 3].map(|it| explore(&programs, shard(it), Depth::All).coverage.run[0]);
    assert_eq!(counts, [4, 4, 4]);
}

#[test]
fn independent_steps_add_no_schedules() {
    let program = |reads| [vec![Read(1); reads], vec![Read(0), Read(2), Write(0)]].concat();
    for reads in [0, 160] {
        let search = explore_all(&[program(reads), program(reads)], Depth::All);
        assert_eq!(search.coverage.run, [2, 2]);
    }
}

#[test]
fn a_blocked_actor_adds_no_second_pauses() {
    let program = vec![Lock, Read(0), Write(0), Unlock];
    assert_eq!(explore_all(&[program.clone(), program], Depth::All).coverage.run, [6, 0]);
}

#[test]
fn actors_without_a_conflict_still_overlap_once() {
    let search = explore_all(&[vec![Write(0)], vec![Write(1)]], Depth::All);
    assert_eq!(search.coverage.run, [1, 0]);
}

/// 160 reads of a table that is also written, and a lost update after them.
fn late_race() -> [Program; 2] {
    [(); 2].map(|()| [vec![Read(1); 10], vec![Read(0), Write(0), Write(1)]].concat())
}

#[test]
fn suspicious_pauses_come_first() {
    let search = explore_all(&late_race(), Depth::SinglePauses);
    let labels: Vec<u32> = search.plans.iter().map(|plan| plan.pauses[0].label.0).collect();
    // B sends what A does, so its pauses come after all of A's.
    let (own, mirrored) = labels.split_at(labels.len() / 2);
    assert_eq!(own[..2], [11, 12]);
    assert_eq!(own, mirrored);
}

#[test]
fn only_the_default_budget_covers_every_single_pause() {
    let programs = [vec![Write(0); 11], vec![Write(0); 11]];
    let coverage = |schedules, covers_single_pauses| {
        let explorer = Explorer::new(Budget { schedules, covers_single_pauses }, Shard::WHOLE);
        let Coverage { run, pending, .. } = explore(&programs, explorer, Depth::All).coverage;
        (run, pending[0])
    };
    assert_eq!(coverage(5, true), ([20, 0], 0));
    assert_eq!(coverage(25, true), ([20, 5], 0));
    assert_eq!(coverage(5, false), ([5, 0], 15));
}

#[test]
fn a_missed_pause_is_retried_and_never_counted_as_run() {
    let program = vec![Read(0), Write(0)];
    let plan = Plan::serial(&[Role::A, Role::B]);
    let serial = run(&[program.clone(), program], &plan);
    let mut explorer = Explorer::new(UNLIMITED, Shard::WHOLE);
    explorer.branch_from(&plan, &serial.steps);
    let mut attempts = 0;
    while let Some(plan) = explorer.next(Depth::All) {
        explorer.record(&plan, &serial.steps, 0);
        attempts += 1;
    }
    assert_eq!(attempts, ATTEMPTS_MAX);
    assert_eq!(explorer.coverage(), Coverage { missed: [1, 0], ..Coverage::default() });
}

#[test]
fn mirrored_schedules_displace_no_other_from_the_budget() {
    let programs = vec![vec![Read(0), Write(0), Read(1), Write(1)]; 2];
    let explore = |serial: &[Plan], schedules| {
        let mut explorer =
            Explorer::new(Budget { schedules, covers_single_pauses: false }, Shard::WHOLE);
        explorer.refund_mirrored();
        serial.iter().for_each(|plan| explorer.branch_from(plan, &run(&programs, plan).steps));
        let mut plans = Vec::new();
        while let Some(plan) = explorer.next(Depth::All) {
            let Run { steps, reached, .. } = run(&programs, &plan);
            explorer.record(&plan, &steps, reached);
            plans.push(plan);
        }
        plans
    };
    for budget in 1..10 {
        let mut plans = explore(&serial_plans(), budget);
        assert!(plans.len() < 2 * budget, "{plans:?}");
        plans.retain(|plan| plan.order[0] == Role::A);
        assert_eq!(plans, explore(&serial_plans()[..1], budget));
    }
}
