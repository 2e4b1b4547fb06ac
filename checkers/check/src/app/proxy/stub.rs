//! The HTTP server at `STUB_URL`, which stands in for a payment provider or any other service.

use std::{
    cmp::Reverse,
    hash::{BuildHasher, BuildHasherDefault, DefaultHasher},
    io,
};

use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::{
    Request, Response,
    body::{Bytes, Incoming},
    header, server,
    service::service_fn,
};
use hyper_util::rt::TokioIo;
use serde_json::{Map, Value, json};
use tokio::net::TcpStream;

use crate::{
    app::{
        model::{
            encoding,
            exchange::{Call, Channel, REPLAYED},
            statement::{parsed::Statement, reply::Reply},
            step::{REJECTION, Tampering},
        },
        project::{
            secrets::{MASK, Priority, is_secret_name},
            stub_reply::StubReply,
        },
        proxy::{session::Session, socket::MESSAGE_MAX},
    },
    engine::{resp::Closed, text::shorten},
};

const ID_PREFIX: &str = "stub_";
const CREDENTIAL_HEADERS: [&str; 3] = ["authorization", "x-api-key", "api-key"];
const KEY_HEADERS: [&str; 3] = ["idempotency-key", "x-idempotency-key", "paypal-request-id"];

pub(super) async fn serve(
    client: TcpStream,
    replies: &[StubReply],
    session: &Session,
) -> Result<(), Closed> {
    client.set_nodelay(true).ok();
    let service = service_fn(|request| async move {
        let client_port = session.client_port;
        let mut session = Session::open(session.gate.clone(), session.slot);
        session.client_port = client_port;
        let (status, body) =
            answer(request, replies, session).await.map_err(|_| io::ErrorKind::BrokenPipe)?;
        let response = Response::builder().header(header::CONTENT_TYPE, "application/json");
        response.status(status).body(Full::new(Bytes::from(body))).map_err(io::Error::other)
    });
    let mut connection = server::conn::http1::Builder::new();
    connection.half_close(true).serve_connection(TokioIo::new(client), service).await.ok();
    Ok(())
}

async fn answer(
    request: Request<Incoming>,
    replies: &[StubReply],
    mut session: Session,
) -> Result<(u16, String), Closed> {
    let (head, body) = request.into_parts();
    let body = match Limited::new(body, MESSAGE_MAX).collect().await {
        Ok(body) => body.to_bytes(),
        Err(error) => {
            if error.is::<LengthLimitError>() {
                session.gate.record_violation("sent more than 64 MiB to the stub at once");
            }
            return Err(Closed::Disconnected);
        }
    };
    session.gate.secrets().add_request(&head.uri, &head.headers, &body, Priority::Low);
    let path = head.uri.path();
    let name = format!("{} {}", head.method, generalized(path));
    let header = |name: &str| head.headers.get(name).and_then(|it| it.to_str().ok());
    let is_form = header("content-type").is_some_and(|it| it.contains("x-www-form-urlencoded"));
    let mut content = body_parameters(&body, is_form);
    let query = head.uri.query().unwrap_or_default();
    form(query.as_bytes()).into_iter().for_each(|(name, value)| add(&mut content, name, value));
    content.sort_keys();
    content.values_mut().for_each(Value::sort_all_objects);
    let text = format!("stub: {} {path} {}", head.method, masked(&content));
    session.hold(Some(Statement::call(&name, shorten(&text, 160)))).await?;
    if generalized(path) != path {
        add(&mut content, "path".to_owned(), json!(path));
    }

    // The first of those that specify the most parameters.
    let configured = replies.iter().filter(|it| it.matches(&head.method, &head.uri));
    let configured = configured.min_by_key(|it| Reverse(it.query.len()));
    let known = path.split('/').rfind(|it| it.starts_with(ID_PREFIX));
    let is_lookup = head.method.is_safe();
    let id = known.filter(|_| is_lookup).map_or_else(new_id, str::to_owned);
    let (status, mut reply) = configured
        .map_or((200, json!({ "status": "succeeded" })), |it| (it.status, it.body.clone()));
    if let Some(members) =
        reply.as_object_mut().filter(|_| !is_lookup || known.is_some() || configured.is_none())
    {
        members.entry("id").or_insert(json!(id));
    }
    reply.sort_all_objects();
    let call = Call {
        channel: Channel::Http,
        name,
        content: Value::Object(content),
        query: query.to_owned(),
        idempotency_key: KEY_HEADERS.into_iter().find_map(header).map(str::to_owned),
        account: CREDENTIAL_HEADERS
            .into_iter()
            .find_map(header)
            .map(|credentials| BuildHasherDefault::<DefaultHasher>::new().hash_one(credentials)),
        response: (status, reply.to_string()),
    };
    let (response, summary) = if session.must(Tampering::Reject) {
        (error(400, "invalid_request_error", REJECTION), Reply::error(REJECTION, None))
    } else if is_lookup {
        (call.response, Reply::Done)
    } else {
        record(&session, call)
    };
    session.finish(summary, false).await?;
    Ok(response)
}

fn body_parameters(body: &[u8], is_form: bool) -> Map<String, Value> {
    let json = str::from_utf8(body).map(encoding::with_long_numbers_quoted);
    match json.ok().and_then(|json| serde_json::from_str(&json).ok()) {
        Some(Value::Object(members)) => members,
        _ if is_form || body.is_empty() => form(body),
        _ => Map::from_iter([("body".to_owned(), json!(encoding::text(body)))]),
    }
}

/// Adds a part of the URL to the parameters of a call, and keeps an earlier one of that name.
fn add(parameters: &mut Map<String, Value>, name: String, value: Value) {
    let earlier_name = format!("parameter {name}");
    if let Some(earlier) = parameters.insert(name, value) {
        add(parameters, earlier_name, earlier);
    }
}

/// The parameters of a call for display. Commands inherit the user's real credentials.
fn masked(parameters: &Map<String, Value>) -> String {
    let parameter = |(name, value): (&String, &Value)| {
        format!(
            "{name}={}",
            if is_secret_name(name) { MASK.to_owned() } else { masked_value(value) }
        )
    };
    parameters.iter().map(parameter).collect::<Vec<_>>().join(" ")
}

fn masked_value(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Object(members) => format!("{{{}}}", masked(members)),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(masked_value).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

/// Records a call, unless it repeats an idempotency key: that gets the first response again.
pub(super) fn record(session: &Session, call: Call) -> ((u16, String), Reply) {
    match session.gate.record_call(&call) {
        None => {
            let status = call.response.0.to_string();
            (call.response, Reply::Value(status))
        }
        Some(first) if (&first.name, &first.content) == (&call.name, &call.content) => {
            (first.response, Reply::Value(REPLAYED.to_owned()))
        }
        Some(_) => {
            let message = "This idempotency key was first used with other parameters";
            (error(400, "idempotency_error", message), Reply::error(message, None))
        }
    }
}

fn error(status: u16, kind: &str, message: &str) -> (u16, String) {
    (status, json!({ "error": { "type": kind, "message": message } }).to_string())
}

fn new_id() -> String {
    format!("{ID_PREFIX}{:024x}", rand::random::<u128>() >> 32)
}

fn form(encoded: &[u8]) -> Map<String, Value> {
    let mut members = Map::new();
    for (name, value) in form_urlencoded::parse(encoded) {
        let earlier = members.get(&*name).and_then(Value::as_str);
        let value = earlier.map_or_else(|| value.to_string(), |it| format!("{it},{value}"));
        members.insert(name.into_owned(), Value::String(value));
    }
    members
}

/// The path with `*` for each segment that may be an id.
fn generalized(path: &str) -> String {
    let is_version = |it: &str| it.len() <= 3 && it.starts_with('v');
    let is_id = |it: &str| it.contains(|it: char| it.is_ascii_digit()) && !is_version(it);
    path.split('/').map(|it| if is_id(it) { "*" } else { it }).collect::<Vec<_>>().join("/")
}

#[cfg(test)]
mod tests {
    use hyper::{Method, Uri};

    use super::*;

    #[test]
    fn a_reply_has_an_optional_status_and_wildcards() {
        let reply: StubReply = r#"post /v1/*/capture 402 {"a": 1}"#.parse().unwrap();
        assert_eq!((reply.status, &reply.body), (402, &json!({ "a": 1 })));
        assert!(reply.matches(&Method::POST, &Uri::from_static("/v1/ch_1/capture")));
        assert!(!reply.matches(&Method::POST, &Uri::from_static("/v1/ch_1/capture/2")));
        assert!(!reply.matches(&Method::GET, &Uri::from_static("/v1/ch_1/capture")));
        assert_eq!(r#"GET /a {"a": 1}"#.parse::<StubReply>().unwrap().status, 200);
        for text in ["GET", "GET /a", "GET a {}", "GET /a {a}", "GET /a#b {}", "GET /ch_* {}"] {
            assert!(text.parse::<StubReply>().unwrap_err().contains("METHOD PATH"), "{text}");
        }
    }

    #[test]
    fn a_query_matches_in_any_order_and_encoding() {
        let reply: StubReply = "GET /é?a=x+y&b=* {}".parse().unwrap();
        for (uri, expected) in [
            ("/%C3%A9?c=3&b=2&a=x%20y", true),
            ("/%C3%A9?a=x+y", false),
            ("/%C3%A9?a=x&b=2", false),
        ] {
            assert_eq!(reply.matches(&Method::GET, &Uri::from_static(uri)), expected, "{uri}");
        }
    }

    #[test]
    fn amounts_that_differ_in_their_last_digit_stay_apart() {
        let [one, other] = [1, 2].map(|digit| {
            let body = format!(r#"{{"wei": 10000000000000000000000{digit}, "fee": 0.5}}"#);
            body_parameters(body.as_bytes(), false)
        });
        assert_eq!(json!(one), json!({ "wei": "100000000000000000000001", "fee": 0.5 }));
        assert_ne!(one, other);
    }

    #[test]
    fn secrets_are_masked_at_any_depth() {
        let parameters = json!({ "a": 5, "client_secret": "x", "d": [{ "Token": "y", "e": "z" }] });
        assert_eq!(
            masked(parameters.as_object().unwrap()),
            "a=5 client_secret=*** d=[{Token=*** e=z}]"
        );
    }
}
