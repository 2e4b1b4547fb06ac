//! The procedures that a request calls: GraphQL's root fields, or the methods of JSON-RPC and XML-RPC.

use std::{collections::BTreeSet, iter};

use serde::Deserialize;
use serde_json::Value;

use crate::app::{
    model::rpc::REQUEST_MAX,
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
        match root_fields(&document, self.operation_name.as_deref().filter(|name| !name.is_empty()))
        {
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

/// Those of the operation with this name, or else of the first, without their aliases.
fn root_fields(document: &str, operation: Option<&str>) -> Vec<String> {
    let tokens = outer_tokens(document);
    let definitions = tokens.split(|token| *token == "}").filter_map(|definition| {
        Some(definition.split_at(definition.iter().position(|token| *token == "{")?))
    });
    let selected = definitions
        .filter(|(head, _)| matches!(head, [] | ["mutation" | "query" | "subscription", ..]))
        .min_by_key(|(head, _)| operation.is_some() && head.get(1).copied() != operation);
    let Some((_, body)) = selected else { return Vec::new() };
    let is_field = |index: &usize| {
        body[*index].starts_with(char::is_alphabetic)
            && !["@", ".", "on"].contains(&body[index - 1])
            && body.get(index + 1) != Some(&":")
    };
    (1..body.len()).filter(is_field).map(|index| body[index].to_owned()).collect()
}

/// The tokens of a GraphQL document, without arguments and without nested selections.
fn outer_tokens(document: &str) -> Vec<&str> {
    let mut parentheses = 0;
    let mut braces = 0;
    let is_outer = |token: &&str| {
        parentheses += i32::from(*token == "(");
        braces += i32::from(*token == "{");
        let is_outer = parentheses == 0 && braces <= 1;
        parentheses -= i32::from(*token == ")");
        braces -= i32::from(*token == "}");
        is_outer
    };
    tokens(document).filter(|token| !token.starts_with(['#', '"'])).filter(is_outer).collect()
}

fn tokens(mut rest: &str) -> impl Iterator<Item = &str> {
    let is_name = |character: char| character.is_alphanumeric() || character == '_';
    iter::from_fn(move || {
        rest = rest.trim_start();
        let mut is_escaped = false;
        let ends_string = |character: char| {
            let is_end = character == '"' && !is_escaped;
            is_escaped = character == '\\' && !is_escaped;
            is_end
        };
        let length = match rest.chars().next()? {
            '#' => rest.find('\n'),
            '"' if rest.starts_with("\"\"\"") => rest[3..].find("\"\"\"").map(|end| end + 6),
            '"' => rest[1..].find(ends_string).map(|end| end + 2),
            first if is_name(first) => rest.find(|character| !is_name(character)),
            first => Some(first.len_utf8()),
        };
        let (token, following) = rest.split_at(length.unwrap_or(rest.len()));
        rest = following;
        Some(token)
    })
}
