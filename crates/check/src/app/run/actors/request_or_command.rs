//! One execution of an operation: the user's command, or a request that Locklab sends.

use std::{net::SocketAddr, process::ExitStatus, sync::Arc};

use http_body_util::{BodyExt, Full};
use hyper::{Request, body::Bytes, header};
use parking_lot::Mutex;
use serde_json::Value;
use tokio_util::task::AbortOnDropHandle;

use crate::{
    app::{
        project::operation::{Action, RequestTemplate},
        proxy::{gate::Gate, http},
        run::ids::Slot,
        testbed::commands::{Commands, Identity},
    },
    engine::{
        inconclusive::{Inconclusive, Measured},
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
    ) -> Measured<Self> {
        let template = match action {
            Action::Program(words) => return commands.spawn(words, identity).map(Self::Command),
            Action::Script(script) => {
                return commands.spawn_shell(script, identity).map(Self::Command);
            }
            Action::Request(template) => template,
        };
        let request = build(template, identity, app)?;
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

fn build(
    template: &RequestTemplate,
    identity: &Identity,
    app: SocketAddr,
) -> Measured<Request<Full<Bytes>>> {
    let token = identity.token.as_deref().unwrap_or_default();
    let fill_with = |text: &str, token: &str| {
        let buyer = identity.buyer.to_string();
        // The token comes last, so that a `$` in it stays text.
        let text = text.replace("${BUYER}", &buyer).replace("$BUYER", &buyer);
        text.replace("${TOKEN}", "$TOKEN").replace("$TOKEN", token)
    };
    let fill = |text: &str| fill_with(text, token);
    let encoded_token = form_urlencoded::byte_serialize(token.as_bytes()).collect::<String>();
    let path = fill_with(&template.path, &encoded_token.replace('+', "%20"));
    let path: String =
        path.bytes()
            .map(|it| {
                if it.is_ascii_graphic() {
                    char::from(it).to_string()
                } else {
                    format!("%{it:02X}")
                }
            })
            .collect();
    let (content_type, body) = match &template.json {
        Some(json) => (Some("application/json"), fill_json(json, &fill).to_string()),
        None if template.form.is_empty() => (None, String::new()),
        None => {
            let mut form = form_urlencoded::Serializer::new(String::new());
            form.extend_pairs(template.form.iter().map(|(name, it)| (name, fill(it))));
            (Some("application/x-www-form-urlencoded"), form.finish())
        }
    };
    let mut request = Request::builder().method(&template.method).uri(path);
    for (name, value) in &template.headers {
        request = request.header(name, fill(value));
    }
    let defaults = [
        (header::HOST, Some(app.to_string())),
        // Laravel and Rails otherwise answer a refusal with a redirect.
        (header::ACCEPT, template.json.as_ref().map(|_| "application/json".to_owned())),
        (header::CONTENT_TYPE, content_type.map(str::to_owned)),
        (header::CONTENT_LENGTH, (!template.method.is_safe()).then(|| body.len().to_string())),
    ];
    for (name, value) in defaults {
        if let Some(value) =
            value.filter(|_| request.headers_ref().is_some_and(|it| !it.contains_key(&name)))
        {
            request = request.header(name, value);
        }
    }
    request.body(Full::new(Bytes::from(body))).map_err(|error| {
        Inconclusive(format!(
            "cannot send {} {}: {error}. Check its path, and the last line that `prepare` prints",
            template.method, template.path
        ))
    })
}

fn fill_json(json: &Value, fill: &dyn Fn(&str) -> String) -> Value {
    match json {
        Value::String(text) => Value::String(fill(text)),
        Value::Array(items) => items.iter().map(|it| fill_json(it, fill)).collect(),
        Value::Object(members) => {
            members.iter().map(|(name, it)| (name.clone(), fill_json(it, fill))).collect()
        }
        other => other.clone(),
    }
}
