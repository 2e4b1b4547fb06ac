//! The named values of a request's query and body.

use serde_json::Value;

use crate::app::{
    model::{
        multipart::{self, Part},
        rpc::REQUEST_MAX,
    },
    project::recorded_request::RecordedRequest,
};

const FIELDS_MAX: usize = 1_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Query,
    Body,
    /// Below the top level of a JSON body.
    Nested,
}

pub(super) struct Field {
    pub origin: Origin,
    pub name: String,
    /// Empty for a JSON value that is no string.
    pub value: String,
}

pub(super) fn of(request: &RecordedRequest) -> Vec<Field> {
    let body = &request.body[..request.body.len().min(REQUEST_MAX)];

    let mut fields = of_form(request.uri.query().unwrap_or_default().as_bytes(), Origin::Query);
    if let Some(parts) = multipart::parts(&request.headers, body) {
        fields.extend(parts.filter(|part| !part.is_file).map(of_part).take(FIELDS_MAX));
    } else if let Ok(mut json) = serde_json::from_slice::<Value>(body) {
        json.sort_all_objects();
        add_members(&mut fields, &json, Origin::Body);
    } else {
        fields.extend(of_form(body, Origin::Body));
    }
    fields
}

fn of_form(form: &[u8], origin: Origin) -> Vec<Field> {
    let pairs = form_urlencoded::parse(form).into_owned().take(FIELDS_MAX);
    pairs.map(|(name, value)| Field { origin, name, value }).collect()
}

fn of_part(Part { name, content, .. }: Part<'_>) -> Field {
    Field { origin: Origin::Body, name, value: String::from_utf8_lossy(content).into_owned() }
}

fn add_members(fields: &mut Vec<Field>, json: &Value, origin: Origin) {
    for item in json.as_array().into_iter().flatten() {
        add_members(fields, item, origin);
    }
    for (name, member) in json.as_object().into_iter().flatten() {
        if origin == Origin::Body || fields.len() < FIELDS_MAX {
            let value = member.as_str().unwrap_or_default().to_owned();
            fields.push(Field { origin, name: name.clone(), value });
            add_members(fields, member, Origin::Nested);
        }
    }
}
