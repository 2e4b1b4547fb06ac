//! Shows what happened in a case: as a timeline, and as a log of commands.

use tokio::time::Instant;

use crate::{
    engine::redis_command::KeyId,
    lock::{
        keyspace_observer::Effect,
        trial::Finding,
        worker_history::{History, Step},
    },
};
use locklab_report::{
    Timeline,
    timeline::{Lane, Mark, Meaning, Shade, Span},
};

/// How many commands are listed per worker: half from its start, half from its end.
const COMMANDS_MAX: usize = 8;
/// How many events the timeline marks per worker.
const MARKS_MAX: usize = 50;
const LETTERS: [(char, Meaning); 9] = [
    ('S', Meaning::label("sets the key")),
    ('D', Meaning::label("deletes the key")),
    ('W', Meaning::label("writes")),
    ('T', Meaning::EXPIRY),
    ('E', Meaning::label("Redis fault")),
    ('K', Meaning::KILLED),
    ('P', Meaning::PAUSED),
    ('N', Meaning::PARTITIONED),
    ('L', Meaning::label("Redis loses the lock")),
];

/// A finding, and the histories of the run that it comes from.
pub(crate) struct Outcome {
    pub finding: Finding,
    pub workers: Vec<History>,
    /// Later events are not shown.
    pub ended: Instant,
}

impl From<Finding> for Outcome {
    fn from(finding: Finding) -> Self {
        Self { finding, workers: Vec::new(), ended: Instant::now() }
    }
}

/// The commands that were delivered, each with its time and reply. The middle of a long list is
/// left out.
fn command_log(worker: &History, until: Instant) -> Vec<(Instant, String)> {
    let is_shown =
        |step: &&Step| step.delivery.is_some() && !step.got_noscript() && step.finished() <= until;
    let steps: Vec<&Step> = worker.steps.iter().filter(is_shown).collect();
    let omitted = COMMANDS_MAX / 2..steps.len().saturating_sub(COMMANDS_MAX / 2);
    let mut log = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        if !omitted.contains(&index) {
            let reply = step.reply.as_ref().map_or("no reply", |reply| &reply.text);
            log.push((step.finished(), format!("{} -> {reply}", step.text)));
        } else if index == omitted.start {
            log.push((step.finished(), format!("({} more)", omitted.len())));
        }
    }
    log
}

pub(crate) fn commands(worker: &History) -> Vec<String> {
    command_log(worker, Instant::now()).into_iter().map(|(_, command)| command).collect()
}

/// Time, worker and event, in the order in which they happened.
pub(crate) fn log(workers: &[History], until: Instant) -> Vec<Vec<String>> {
    let mut events: Vec<(Instant, char, String)> = Vec::new();
    for worker in workers {
        events.extend(
            command_log(worker, until).into_iter().map(|(at, text)| (at, worker.name, text)),
        );
        let calls = [(worker.entered, "enters the critical section"), (worker.wrote, "writes")];
        let calls = calls.into_iter().filter_map(|(at, description)| Some((at?, description)));
        let notes =
            calls.chain(worker.notes.iter().map(|(at, _, description)| (*at, *description)));
        let notes = notes.filter(|(at, _)| *at <= until);
        events.extend(notes.map(|(at, description)| (at, worker.name, format!("({description})"))));
    }
    events.sort_by_key(|(at, ..)| *at);
    let Some(&(start, ..)) = events.first() else { return Vec::new() };
    let row = |(at, name, event): (Instant, char, String)| {
        vec![(at - start).as_millis().to_string(), name.to_string(), event]
    };
    events.into_iter().map(row).collect()
}

pub(crate) fn timeline(
    workers: &[History],
    keys: &[KeyId],
    holders: u8,
    ended: Instant,
) -> Timeline {
    let firsts = workers.iter().filter_map(|worker| worker.steps.first());
    let start = firsts.map(Step::finished).min().unwrap_or(ended);
    let ns = |at: Instant| (at - start).as_nanos() as u64;
    // A margin, because a case ends at the moment when the overlap begins.
    let until_ns = ns(ended) + ns(ended) / 8;
    let section = |worker: &History| {
        let entered = worker.entered.filter(|at| *at <= ended)?;
        Some((ns(entered), worker.left().filter(|at| *at <= ended).map_or(until_ns, ns)))
    };
    let sections: Vec<(u64, u64)> = workers.iter().filter_map(section).collect();
    // From each entry that is one too many, until enough of those holders have left.
    let excess = |&(entered, _): &(u64, u64)| {
        let present = sections.iter().filter(|(from, until)| (*from..*until).contains(&entered));
        let mut exits: Vec<u64> = present.map(|(_, until)| *until).collect();
        exits.sort_unstable();
        Some((entered, *exits.iter().nth_back(holders.into())?))
    };
    let excesses: Vec<(u64, u64)> = sections.iter().filter_map(excess).collect();
    let lane = |worker: &History| {
        let mut spans = Vec::new();
        if let Some((from_ns, until_ns)) = section(worker) {
            spans.push(Span { from_ns, until_ns, shade: Shade::Granted });
            let overlaps = excesses.iter().map(|&(from, until)| Span {
                from_ns: from.max(from_ns),
                until_ns: until.min(until_ns),
                shade: Shade::Overlap,
            });
            spans.extend(overlaps.filter(|span| span.from_ns < span.until_ns));
        }
        let changes = worker.steps.iter().filter_map(|step| match step.effect(keys)? {
            Effect::Created | Effect::Overwritten => Some((step.finished(), 'S')),
            Effect::Deleted => Some((step.finished(), 'D')),
            _ => None,
        });
        let notes = worker.notes.iter().map(|(at, letter, _)| (*at, *letter));
        let marks = worker.wrote.map(|at| (at, 'W')).into_iter().chain(notes).chain(changes);
        let marks = marks
            .filter(|(at, _)| *at <= ended)
            .map(|(at, letter)| Mark { at_ns: ns(at), letter })
            .collect();
        Lane::new(worker.name.to_string(), spans, marks)
    };
    let overlap = if holders == 1 { "two holders" } else { "too many holders" };
    let mut timeline = Timeline {
        title: "Timeline".to_owned(),
        from_ns: 0,
        until_ns,
        legend: vec![
            (Shade::Granted, Meaning::label("critical section")),
            (Shade::Overlap, Meaning::label(overlap)),
        ],
        letters: LETTERS.to_vec(),
        lanes: workers
            .iter()
            .map(lane)
            .filter(|it| !it.spans.is_empty() || !it.marks.is_empty())
            .collect(),
        ..Timeline::default()
    };
    for lane in timeline.lanes.iter_mut().filter(|lane| lane.marks.len() > MARKS_MAX) {
        lane.marks.truncate(MARKS_MAX);
        timeline.title = format!("Timeline (up to {MARKS_MAX} events per worker)");
    }
    // Drops the letters that do not occur.
    timeline.cut(until_ns);
    timeline
}
