//! A schedule as the value of `--replay`.

use std::{fmt, str::FromStr};

use crate::app::model::{
    ids::Role,
    plan::{Fault, FaultKind, Pause},
    statement::parsed::Label,
};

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
            |it: &Pause| format!("{}:{:08x}.{}", it.actor.letter(), it.label.0, it.occurrence + 1);
        let mut steps: Vec<String> = self.pauses.iter().map(text).collect();
        steps.extend(self.fault.map(|fault| format!("{}+{}", text(&fault.step), fault.kind)));
        let parts = [
            self.operations.as_ref().map(|it| it.join(",")),
            self.is_retry.then(|| "twice".to_owned()),
            (self.first != usual_first(&self.pauses))
                .then(|| if self.first == Role::A { "AB" } else { "BA" }.to_owned()),
            (!steps.is_empty()).then(|| steps.join(",")),
        ];
        f.write_str(&parts.into_iter().flatten().collect::<Vec<_>>().join("/"))
    }
}

/// The operation that pauses first also starts first, unless the text says otherwise.
fn usual_first(pauses: &[Pause]) -> Role {
    pauses.first().map(|pause| pause.actor).filter(|role| *role != Role::Worker).unwrap_or(Role::A)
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
        first: first.map_or(usual_first(&pauses), |it| if it == "AB" { Role::A } else { Role::B }),
        pauses,
        fault,
    })
}

fn pause(text: &str) -> Option<Pause> {
    let (role, statement) = text.split_once(':')?;
    let (label, number) = statement.split_once('.').filter(|(label, _)| label.len() == 8)?;
    Some(Pause {
        actor: role.parse().ok()?,
        label: Label(u32::from_str_radix(label, 16).ok()?),
        occurrence: number.parse::<usize>().ok()?.checked_sub(1)?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_printed_schedule_is_read_back() {
        for (text, first) in [
            ("A:0000beef.1", Role::A),
            ("B:ffffffff.12,A:00000000.1", Role::B),
            ("pay,cancel/BA/W:0000beef.1", Role::B),
            ("AB/B:0000beef.1", Role::A),
            ("twice", Role::A),
            ("twice,twice/twice/A:0000beef.2+lost-reply", Role::A),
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
