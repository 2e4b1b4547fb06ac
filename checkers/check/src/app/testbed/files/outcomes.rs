//! Counts what has succeeded and failed in one attempt at a check, to compare it with another.

use std::collections::HashMap;

/// Something that may fail because of the layout of `files`.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Task {
    Setup,
    Startup,
    /// A recorded request with this route.
    Request(String),
    /// A turn of the pair with this name.
    Pair(String),
    /// The recording, or else the search, as a whole.
    Runs,
}

#[derive(Clone, Copy, Default)]
struct Counts {
    successes: usize,
    failures: usize,
}

#[derive(Default)]
pub(super) struct Outcomes(HashMap<Task, Counts>);

impl Outcomes {
    pub(super) fn add(&mut self, task: Task, has_succeeded: bool) {
        let counts = self.0.entry(task).or_default();
        *if has_succeeded { &mut counts.successes } else { &mut counts.failures } += 1;
    }

    pub(super) fn has_failure(&self) -> bool {
        self.failed().next().is_some()
    }

    pub(super) fn has_failed(&self, task: &Task) -> bool {
        self.counts(task).failures > 0
    }

    pub(super) fn is_complete(&self) -> bool {
        self.0.contains_key(&Task::Runs)
    }

    /// Whether something that failed in `first` has now succeeded. `None` while that is open.
    pub(super) fn improves_on(&self, first: &Self) -> Option<bool> {
        if first.failed().any(|(task, old)| self.counts(task).successes > old.successes) {
            Some(true)
        } else if first.failed().all(|(task, old)| self.counts(task).failures >= old.failures) {
            Some(false)
        } else {
            // A route with a random part has another name in each attempt.
            self.is_complete().then(|| {
                self.failed().count() < first.failed().count()
                    && self.successes() > first.successes()
            })
        }
    }

    fn counts(&self, task: &Task) -> Counts {
        self.0.get(task).copied().unwrap_or_default()
    }

    fn failed(&self) -> impl Iterator<Item = (&Task, &Counts)> {
        self.0.iter().filter(|(_, counts)| counts.failures > 0)
    }

    fn successes(&self) -> usize {
        self.0.values().map(|counts| counts.successes).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each word is a route, with `!` if it has failed. A `.` ends the recording.
    fn recording(requests: &str) -> Outcomes {
        let mut outcomes = Outcomes::default();
        for word in requests.split(' ') {
            let route = Task::Request(word.replace('!', ""));
            outcomes.add(if word == "." { Task::Runs } else { route }, !word.ends_with('!'));
        }
        outcomes
    }

    #[test]
    fn only_a_success_of_what_failed_is_an_improvement() {
        for (first, second, expected) in [
            ("weather! buy .", "weather!", Some(false)),
            ("weather! upload! .", "weather!", None),
            ("weather! upload! .", "weather! upload", Some(true)),
            ("upload upload! .", "upload", None),
            ("health! health! health .", "health! health .", Some(false)),
            ("login upload! .", "login .", Some(false)),
            ("files/abc! .", "files/xyz .", Some(true)),
            ("files/abc! .", "files/xyz! .", Some(false)),
        ] {
            assert_eq!(recording(second).improves_on(&recording(first)), expected, "{second}");
        }
    }
}
