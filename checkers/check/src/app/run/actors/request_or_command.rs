//! One execution of an operation: the user's command, or a request that Locklab sends.

use std::{net::SocketAddr, process::ExitStatus, sync::Arc};

use http_body_util::{BodyExt, Full};
use hyper::{Request, body::Bytes};
use parking_lot::Mutex;
use tokio_util::task::AbortOnDropHandle;

use crate::{
    app::{
        model::ids::Slot,
        project::{operation::Action, request_template::Placeholders},
        proxy::{gate::Gate, http},
        testbed::commands::{Commands, Identity},
    },
    engine::{
        inconclusive::{Fallible, Inconclusive},
        process_group::Process,
    },
};

/// Dropping it ends the command or the request.
pub(crate) enum Execution {
    Command(Process),
    Request { has_succeeded: Arc<Mutex<Option<bool>>>, _task: AbortOnDropHandle<()> },
}

impl Execution {
    /// A command gets the address in `identity`, which may be a relay's. A request goes to `app`.
    pub(super) fn start(
        commands: &Commands<'_>,
        action: &Action,
        identity: &Identity,
        slot: Slot,
        app: SocketAddr,
    ) -> Fallible<Self> {
        let request = match action {
            Action::Program(words) => return commands.spawn(words, identity).map(Self::Command),
            Action::Script(script) => {
                return commands.spawn_shell(script, identity).map(Self::Command);
            }
            Action::Recorded(request) => request.build(),
            Action::Request(template) => {
                let token = identity.token.as_deref().unwrap_or_default();
                let values = Placeholders { buyer: identity.buyer, token };
                let request = template.build(values, app).map_err(|error| {
                    Inconclusive::new(format!(
                        "cannot send {}: {error}. Check the last line that `prepare` prints",
                        action.display()
                    ))
                })?;
                template.add_secrets(&request, values, &commands.project.secrets);
                request
            }
        };
        let has_succeeded = Arc::default();
        let task = tokio::spawn(send(
            commands.gate.clone(),
            slot,
            app,
            request,
            Arc::clone(&has_succeeded),
        ));
        Ok(Self::Request { has_succeeded, _task: AbortOnDropHandle::new(task) })
    }

    /// `None` while it runs.
    pub(crate) fn has_succeeded(&self) -> Option<bool> {
        match self {
            Self::Command(process) => process.status().as_ref().map(ExitStatus::success),
            Self::Request { has_succeeded, .. } => *has_succeeded.lock(),
        }
    }

    pub(crate) fn process(&self) -> Option<&Process> {
        match self {
            Self::Command(process) => Some(process),
            Self::Request { .. } => None,
        }
    }
}

async fn send(
    gate: Gate,
    slot: Slot,
    app: SocketAddr,
    request: Request<Full<Bytes>>,
    has_succeeded: Arc<Mutex<Option<bool>>>,
) {
    let mut is_success = false;
    if let Ok(mut response) = http::send(gate.clone(), slot, app, request).await {
        is_success = response.status().as_u16() < 400;
        while let Some(Ok(_)) = response.body_mut().frame().await {}
    }
    *has_succeeded.lock() = Some(is_success);
    gate.notify();
}
