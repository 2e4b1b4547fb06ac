//! Chooses among the threads, tasks or calls of a process the one that has sent a statement.

use crate::app::{
    diagnosis::{source_call_sites, source_files, source_wrappers::StepStack},
    model::{
        history::History,
        stack::{AsyncCall, Frame, Sample, Stack},
        statement::sql_facts::Kind,
    },
};

/// The stack of each step whose sender is certain.
pub(crate) fn stacks(run: &History, mut samples: Vec<Sample>) -> Vec<StepStack> {
    source_call_sites::resolve(run, &mut samples);
    let stacks = run.trace.iter().filter_map(|(traced, index)| {
        let sample = samples.iter().find(|sample| sample.step == Some(*index))?;
        let statement = &run.steps[*index].statement;
        let frames = sender(sample, &samples, statement.kind == Kind::Redis)?;
        Some(StepStack::new(traced.id, statement, frames.to_vec()))
    });
    stacks.collect()
}

fn sender<'a>(sample: &'a Sample, samples: &[Sample], is_redis: bool) -> Option<&'a [Frame]> {
    let others =
        samples.iter().filter(|other| other.process == sample.process && other.step != sample.step);
    let (idle, busy): (Vec<&Sample>, Vec<&Sample>) = others.partition(|other| other.step.is_none());
    if sample.dump.has_async_calls() {
        let kind = if is_redis { AsyncCall::Redis } else { AsyncCall::Other };
        return only_call(sample, &idle, kind);
    }
    let is_in_all = |samples: &[&Sample], stack: &Stack| {
        !samples.is_empty() && samples.iter().all(|other| other.dump.stacks.contains(stack))
    };
    let mut candidates = Vec::from_iter(&sample.dump.stacks);

    // Background threads and event loops stay where they are. A command has no idle sample.
    let background = if idle.is_empty() { &busy } else { &idle };
    candidates.retain(|stack| !stack.is_empty() && !is_in_all(background, stack));
    // A task that awaits the whole request stays there from one statement to the next.
    prefer(&mut candidates, |stack| !is_in_all(&busy, stack));

    let is_in_client = |stack: &Stack| {
        let mut called =
            stack.iter().take_while(|frame| source_files::source_line(frame).is_none());
        called.find_map(source_files::client).is_some_and(|path| path.contains("redis") == is_redis)
    };
    prefer(&mut candidates, is_in_client);
    prefer(&mut candidates, |stack| has_line(stack));
    let first = *candidates.first()?;
    // The frames that the idle process has too only run the server.
    let outer = idle.iter().flat_map(|sample| &sample.dump.stacks).map(|stack| {
        stack.iter().rev().zip(first.iter().rev()).take_while(|(idle, own)| idle == own).count()
    });
    let frames = &first[..first.len() - outer.max().unwrap_or_default()];
    (candidates.iter().all(|stack| *stack == first) && has_line(frames)).then_some(frames)
}

/// Any call in flight may be the held one, so there is no tie-break. Only a known caller that also
/// waits in the idle process, such as a queue's poll, is ruled out.
fn only_call<'a>(sample: &'a Sample, idle: &[&Sample], kind: AsyncCall) -> Option<&'a [Frame]> {
    let is_background =
        |stack: &Stack| stack.len() > 1 && idle.iter().any(|it| it.dump.stacks.contains(stack));
    let stacks = sample.dump.stacks.iter();
    let mut calls = stacks.filter(|it| AsyncCall::of(it) == Some(kind) && !is_background(it));
    let first = calls.next()?;
    (calls.next().is_none() && has_line(first)).then_some(first.as_slice())
}

/// Whether Node's hook gives this stack to statements on unrelated tables. It reports the project's
/// nearest line, which for an application in a package may be only a middleware's `next()`.
pub(crate) fn is_unspecific(stack: &StepStack, all: &[StepStack]) -> bool {
    let mut same_call = all.iter().filter(|it| it.frames == stack.frames && !it.tables.is_empty());
    AsyncCall::of(&stack.frames) == Some(AsyncCall::Other)
        && !stack.tables.is_empty()
        && same_call.any(|other| other.tables.is_disjoint(&stack.tables))
}

fn has_line(stack: &[Frame]) -> bool {
    stack.iter().any(|frame| source_files::source_line(frame).is_some())
}

fn prefer(candidates: &mut Vec<&Stack>, is_preferred: impl Fn(&Stack) -> bool) {
    if candidates.len() > 1 && candidates.iter().any(|stack| is_preferred(stack)) {
        candidates.retain(|stack| is_preferred(stack));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::{stack::StackDump, step::StepIndex};

    /// The sender of the first dump. A stack lists its modules, and the last dump is the idle one.
    fn chosen(dumps: &[&[&str]]) -> Option<String> {
        let stack = |modules: &&str| -> String {
            modules
                .split(' ')
                .map(|name| format!("/site-packages/{name}.py\t1\t{name}\n"))
                .collect()
        };
        let samples = Vec::from_iter(dumps.iter().enumerate().map(|(index, stacks)| Sample {
            process: 1,
            step: (index + 1 < dumps.len()).then_some(StepIndex(index)),
            dump: StackDump::parse(&Vec::from_iter(stacks.iter().map(stack)).join("\n")),
        }));
        sender(&samples[0], &samples, false)?.last()?.function.clone()
    }

    #[test]
    fn threads_that_stay_in_place_are_not_the_sender() {
        let listener = "redis listen";
        assert_eq!(chosen(&[&[listener, "buy"], &[listener]]).unwrap(), "buy");
        assert_eq!(chosen(&[&["middleware", "buy"], &["middleware", "pay"], &[]]).unwrap(), "buy");
        assert_eq!(chosen(&[&["middleware", "psycopg buy"], &[]]).unwrap(), "buy");
    }

    #[test]
    fn the_heartbeat_of_a_queue_is_not_the_sender() {
        assert_eq!(chosen(&[&["redis sidekiq", "buy"], &[]]).unwrap(), "buy");
        assert_eq!(chosen(&[&["psycopg celery", "psycopg buy"], &[]]).unwrap(), "buy");
    }

    #[test]
    fn the_script_that_starts_the_server_is_no_caller() {
        assert_eq!(chosen(&[&["buy serve manage"], &["accept serve manage"]]).unwrap(), "buy");
    }

    #[test]
    fn an_uncertain_sender_gets_no_line() {
        assert_eq!(chosen(&[&["psycopg buy", "psycopg audit"], &[]]), None);
        assert_eq!(chosen(&[&["event_loop"], &["event_loop"]]), None);
        assert_eq!(chosen(&[&["timer", "psycopg django"], &[]]), None);
    }
}
