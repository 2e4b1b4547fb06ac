//! The roles and faults of a schedule, and its text for `--replay`.

use std::{fmt, str::FromStr};

use crate::{app::search::explorer::Pause, engine::scheduler::Role};

pub(crate) const A: Role = 0;
pub(crate) const B: Role = 1;
/// Both workers have this role, because either may get a job.
pub(crate) const WORKER: Role = 2;
const LETTERS: [&str; 3] = ["A", "B", "W"];

pub(crate) fn letter(role: Role) -> &'static str {
    LETTERS[role]
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::Display, strum::EnumString)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum FaultKind {
    /// The operation and its application are killed before the step.
    Crash,
    /// The step takes effect, but its connection closes before the reply.
    LostReply,
    /// The step gets an error, so that the application prints a stack trace.
    Rejection,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Fault {
    pub step: Pause,
    pub kind: FaultKind,
}

/// For example, `A:5e1f09c2.1`, `pay,cancel/BA/W:5e1f09c2.1` or `twice/A:5e1f09c2.1+crash`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Replay {
    /// The operations of A and B, if they come from a file.
    pub operations: Option<[String; 2]>,
    /// Whether B repeats A's operation, with the same `BUYER`.
    pub is_retry: bool,
    pub first: Role,
    pub pauses: Vec<Pause>,
    pub fault: Option<Fault>,
}

impl fmt::Display for Replay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text =
            |it: &Pause| format!("{}:{:08x}.{}", letter(it.actor), it.label, it.occurrence + 1);
        let mut steps: Vec<String> = self.pauses.iter().map(text).collect();
        steps.extend(self.fault.map(|fault| format!("{}+{}", text(&fault.step), fault.kind)));
        let parts = [
            self.operations.as_ref().map(|it| it.join(",")),
            self.is_retry.then(|| "twice".to_owned()),
            (self.first != usual_first(&self.pauses))
                .then(|| if self.first == A { "AB" } else { "BA" }.to_owned()),
            (!steps.is_empty()).then(|| steps.join(",")),
        ];
        f.write_str(&parts.into_iter().flatten().collect::<Vec<_>>().join("/"))
    }
}

/// The operation that pauses first also starts first, unless the text says otherwise.
fn usual_first(pauses: &[Pause]) -> Role {
    pauses.first().map(|pause| pause.actor).filter(|role| *role != WORKER).unwrap_or(A)
}

impl FromStr for Replay {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        parse(text).ok_or("expected a schedule from a report of check-app, such as A:5e1f09c2.1")
    }
}

fn parse(text: &str) -> Option<Replay> {
    let mut parts = text.split('/').peekable();
    let names = parts.next_if(|it| it.contains(',') && !it.contains(':'));
    let names = names.and_then(|it| it.split_once(','));
    let is_retry = parts.next_if_eq(&"twice").is_some();
    let first = parts.next_if(|it| ["AB", "BA"].contains(it));
    let mut pauses = Vec::new();
    let mut fault = None;
    for step in parts.next().into_iter().flat_map(|it| it.split(',')) {
        match step.split_once('+') {
            Some((step, kind)) => {
                fault = Some(Fault {
                    step: pause(step)?,
                    kind: kind.parse().ok().filter(|it| *it != FaultKind::Rejection)?,
                });
            }
            None => pauses.push(pause(step)?),
        }
    }
    let is_valid = match pauses.len() {
        0 => is_retry,
        count => count <= 2 && fault.is_none(),
    };
    (is_valid && parts.next().is_none()).then(|| Replay {
        operations: names.map(|(a, b)| [a.to_owned(), b.to_owned()]),
        is_retry,
        first: first.map_or(usual_first(&pauses), |it| if it == "AB" { A } else { B }),
        pauses,
        fault,
    })
}

fn pause(text: &str) -> Option<Pause> {
    let (role, statement) = text.split_once(':')?;
    let (label, number) = statement.split_once('.').filter(|(label, _)| label.len() == 8)?;
    Some(Pause {
        actor: LETTERS.iter().position(|it| *it == role)?,
        label: u32::from_str_radix(label, 16).ok()?,
        occurrence: number.parse::<usize>().ok()?.checked_sub(1)?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_printed_schedule_is_read_back() {
        for (text, first) in [
            ("A:0000beef.1", A),
            ("B:ffffffff.12,A:00000000.1", B),
            ("pay,cancel/BA/W:0000beef.1", B),
            ("AB/B:0000beef.1", A),
            ("twice", A),
            ("twice,twice/twice/A:0000beef.2+lost-reply", A),
        ] {
            let replay: Replay = text.parse().unwrap();
            assert_eq!((replay.to_string(), replay.first), (text.to_owned(), first));
        }
    }

    #[test]
    fn a_damaged_schedule_is_rejected() {
        for text in [
            "",
            "A:beef.1",
            "C:0000beef.1",
            "A:0000beef.0",
            "A:0000beef.1,",
            "A:0000beef.1+crash",
            "twice/A:0000beef.1+rejection",
            "pay,cancel",
            "A:0000beef.1/A:0000beef.1",
        ] {
            assert!(text.parse::<Replay>().is_err(), "{text}");
        }
    }
}
