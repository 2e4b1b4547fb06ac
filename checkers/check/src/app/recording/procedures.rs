//! The procedures that a request calls: GraphQL's root fields, or the methods of JSON-RPC and XML-RPC.

use std::collections::BTreeSet;

use serde::Deserialize;
use serde_json::Value;

use crate::app::{
    model::{graphql, rpc::REQUEST_MAX},
    project::recorded_request::RecordedRequest,
    recording::request_fields::{Field, Origin},
};

/// The members that name a call. The others are skipped, however large they are.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Call {
    query: Option<String>,
    operation_name: Option<String>,
    jsonrpc: Value,
    method: Option<String>,
}

impl Call {
    fn procedures(self) -> Vec<String> {
        let document = self.query.unwrap_or_default();
        match graphql::root_fields(
            &document,
            self.operation_name.as_deref().filter(|name| !name.is_empty()),
        ) {
            _ if !self.jsonrpc.is_null() => Vec::from_iter(self.method),
            // A persisted query has only its name.
            fields if fields.is_empty() => Vec::from_iter(self.operation_name),
            fields => fields,
        }
    }
}

pub(super) fn of(request: &RecordedRequest, fields: &[Field]) -> BTreeSet<String> {
    let field = |name: &str| {
        let own = fields.iter().find(|field| field.origin != Origin::Nested && field.name == name);
        own.map(|field| field.value.clone())
    };
    let text = String::from_utf8_lossy(&request.body[..request.body.len().min(REQUEST_MAX)]);
    // An upload has its JSON in this part.
    let upload = field("operations").filter(|json| !json.is_empty());
    let json = upload.as_ref().map_or(&request.body[..], String::as_bytes);
    let calls = match json.trim_ascii_start() {
        [b'[', ..] => serde_json::from_slice(json),
        _ => serde_json::from_slice(json).map(|call: Call| vec![call]),
    };
    let calls = calls.unwrap_or_else(|_| {
        let query =
            field("query").or_else(|| text.starts_with("mutation").then(|| text.to_string()));
        vec![Call { query, operation_name: field("operationName"), ..Call::default() }]
    });
    let xml = text.split_once("<methodName>").filter(|_| text.starts_with('<'));
    let method = xml.and_then(|(_, rest)| rest.split('<').next()).map(str::to_owned);
    let is_name = |name: &String| {
        !name.is_empty()
            && name.chars().all(|it| it.is_ascii_alphanumeric() || "_-./:".contains(it))
    };
    calls.into_iter().flat_map(Call::procedures).chain(method).filter(is_name).collect()
}
