//! The stacks of the user's programs.

use crate::app::model::step::StepIndex;

/// Begins the name of the folder of hooks, whose frames are never the user's.
pub(crate) const HOOK_FOLDER: &str = "locklab-hooks-";

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Frame {
    pub file: String,
    pub line: u32,
    pub function: Option<String>,
}

/// The innermost frame comes first.
pub(crate) type Stack = Vec<Frame>;

/// Node has no waiting threads, so its hook lists the calls that wait for a server instead.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AsyncCall {
    Redis,
    Other,
}

impl AsyncCall {
    /// Reads the marker with which such a stack begins. `None` for the stack of a thread.
    pub(crate) fn of(stack: &[Frame]) -> Option<Self> {
        match stack.first()?.file.as_str() {
            "<redis call>" => Some(Self::Redis),
            "<other call>" => Some(Self::Other),
            _ => None,
        }
    }
}

/// A statement in PHP that may have called the driver.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CallSite {
    pub first_line: u32,
    pub last_line: u32,
    pub discards_result: bool,
    pub code: String,
}

/// What a hook has written.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct StackDump {
    /// That of the thread which handled the signal comes first.
    pub stacks: Vec<Stack>,
    /// Present if the innermost frame has already moved on from its call.
    pub call_sites: Option<Vec<CallSite>>,
}

impl StackDump {
    pub(crate) fn has_async_calls(&self) -> bool {
        self.stacks.iter().any(|stack| AsyncCall::of(stack).is_some())
    }

    /// The lines at which Node runs a waiting call, if its source file has that call elsewhere.
    pub(crate) fn moved_lines(&self) -> impl Iterator<Item = (String, u32)> {
        let rows = self.stacks.iter().flatten().filter(|row| row.file == "<moved>");
        rows.filter_map(|row| Some((row.function.clone()?, row.line)))
    }

    /// A frame is a line of tab-separated fields, and an empty line ends a stack. `?` marks call sites.
    pub(crate) fn parse(text: &str) -> Self {
        let frame = |row: &str| match row.split('\t').collect::<Vec<_>>()[..] {
            [file, line, function] => Some(Frame {
                file: file.to_owned(),
                line: line.parse().ok()?,
                function: (!function.is_empty()).then(|| function.to_owned()),
            }),
            _ => None,
        };
        let call_site = |row: &str| match row.split('\t').collect::<Vec<_>>()[..] {
            ["?", first, last, discards_result, code] => Some(CallSite {
                first_line: first.parse().ok()?,
                last_line: last.parse().ok()?,
                discards_result: discards_result == "1",
                code: code.to_owned(),
            }),
            _ => None,
        };
        let rows: Vec<&str> = text.lines().collect();
        let stacks = rows.split(|row| row.is_empty());
        Self {
            stacks: stacks.map(|rows| rows.iter().copied().filter_map(frame).collect()).collect(),
            call_sites: text
                .starts_with("?\n")
                .then(|| text.lines().filter_map(call_site).collect()),
        }
    }
}

/// The stacks of a process at one moment.
#[derive(Debug, Clone)]
pub(crate) struct Sample {
    pub process: i32,
    /// The step that it was waiting for. `None` once the run has ended.
    pub step: Option<StepIndex>,
    pub dump: StackDump,
}
