//! What an actor does: a command, or an HTTP request.

use std::ffi::OsString;

use serde::Deserialize;

use crate::{
    app::project::{recorded_request::RecordedRequest, request_template::RequestTemplate},
    engine::flags::shell_words,
};

#[derive(Debug, Clone)]
pub(crate) struct Operation {
    /// `None` for the command line's.
    pub name: Option<String>,
    pub action: Action,
    pub prepare: Option<OsString>,
    pub is_idempotent: bool,
    pub success: Option<SuccessRule>,
}

impl Operation {
    pub(crate) fn new(name: Option<String>, action: Action) -> Self {
        Self { name, action, prepare: None, is_idempotent: false, success: None }
    }

    pub(crate) fn recorded(&self) -> Option<&RecordedRequest> {
        match &self.action {
            Action::Recorded(request) => Some(request),
            _ => None,
        }
    }

    pub(crate) fn is_request(&self) -> bool {
        matches!(self.action, Action::Request(_) | Action::Recorded(_))
    }

    pub(crate) fn is_same_for_both_buyers(&self) -> bool {
        match &self.action {
            // Each text of a request is in its debug form.
            Action::Request(template) => {
                self.prepare.is_none() && !format!("{template:?}").contains("BUYER")
            }
            action => matches!(action, Action::Recorded(_)),
        }
    }

    /// The name by which `--only` and accepted findings know it.
    pub(crate) fn route(&self) -> Option<&str> {
        self.recorded().map(|request| request.route.as_str()).or(self.name.as_deref())
    }
}

/// What the response of a success has.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(
    deny_unknown_fields,
    expecting = "a table, such as { status = 302, location = \"/orders/*\" }"
)]
pub(crate) struct SuccessRule {
    pub status: Option<u16>,
    /// The path to which it redirects, in which `*` stands for one segment.
    pub location: Option<String>,
    /// A text that its body contains.
    pub body: Option<String>,
}

#[derive(Debug, Clone)]
pub(crate) enum Action {
    Program(Vec<OsString>),
    Script(OsString),
    Request(RequestTemplate),
    Recorded(Box<RecordedRequest>),
}

impl Action {
    pub(crate) fn display(&self) -> String {
        match self {
            Self::Program(words) => shell_words(words),
            Self::Recorded(request) => request.line(),
            Self::Script(script) => script.to_string_lossy().replace(char::is_control, " "),
            Self::Request(request) => format!("{} {}", request.method, request.path),
        }
    }
}
