//! Extracts request parameters from the query string and the body (JSON, or a form on admin
//! routes). The query string takes precedence.

use std::{borrow::Cow, fmt, iter};

use axum::{
    body::Body,
    http::{HeaderMap, HeaderValue, Method, header, request::Parts},
};
use http_body_util::BodyExt;
use hyper::body::Body as _;
use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value;
use tokio::time::{self, Duration};

use crate::{
    middleware::security::require_admin,
    request::{
        param_table::{AnyParameter, Parameter, Parameters},
        param_types::{Input, text_of},
        strict_json::StrictJson,
    },
    response::problem::{Problem, Valid},
};

const BODY_MAX: usize = 16 * 1024;
const BODY_TIMEOUT: Duration = Duration::from_secs(10);

/// The field of a form that holds the admin token. Only a body may have it, so that the token is
/// never in a URL.
const TOKEN: &str = "admin_token";

/// The names and values of a form, or of a query.
pub type RawParams = Vec<(String, String)>;

/// The parameters of one request.
#[derive(Debug, Default)]
pub struct Fields<'a> {
    query: FieldList<'a>,
    /// Body values are validated even if the query overrides them.
    body: FieldList<'a>,
    /// The members of the body that are `null`. They count as absent.
    nulls: Vec<String>,
}

/// The names of parameters, and what was given for them.
type FieldList<'a> = Vec<(&'static str, Field<'a>)>;

#[derive(Debug)]
enum Field<'a> {
    /// A string from a query or a form.
    Text(Cow<'a, str>),
    /// A member of a JSON body. It is an array if the parameter may have several values.
    Json(Value),
}

impl Field<'_> {
    fn read<T: Input>(&self, name: &str) -> Result<T, Problem> {
        let value = match self {
            Self::Text(text) => T::parse(text),
            Self::Json(value) => text_of(value, T::TYPES).and_then(|text| T::parse(&text)),
        };
        value.ok_or_else(|| invalid(name, self, T::valid()))
    }
}

impl<'a> Fields<'a> {
    /// Reads the parameters of a request. Rejects repeated ones, and those not in `known`.
    ///
    /// # Errors
    /// The body or a parameter is not valid. The problem names the valid values. Nothing was
    /// changed.
    pub async fn read(parts: &'a Parts, body: Body, known: Parameters) -> Result<Self, Problem> {
        if parts.method == Method::HEAD {
            let detail =
                "HEAD is not allowed, because this route has side effects. Use GET or POST";
            return Err(Problem::method_not_allowed(detail));
        }
        let mut members = FieldList::new();
        let mut nulls = Vec::new();
        for (name, value) in read_body(parts, body).await? {
            let is_null = value.is_null();
            insert(&mut members, known, &name, Field::Json(value))?;
            nulls.extend(is_null.then_some(name));
        }
        Ok(Self { body: members, nulls, ..Self::query(parts.uri.query(), known)? })
    }

    /// Reads the parameters of an admin's request. If the body is a form, `given` gets its names
    /// and values and those of the query, but not the token.
    ///
    /// # Errors
    /// The request is not from an admin, or its body or a parameter is not valid. Nothing was
    /// changed.
    pub async fn read_as_admin(
        admin_token: Option<&str>,
        parts: &'a Parts,
        body: Body,
        known: Parameters,
        given: &mut RawParams,
    ) -> Result<Self, Problem> {
        if !has_type(&parts.headers, "application/x-www-form-urlencoded") {
            require_admin(admin_token, &parts.headers)?;
            return Self::read(parts, body, known).await;
        }
        *given = pairs(&read_bytes(body).await?);
        let mut headers = parts.headers.clone();
        if let Some(at) = given.iter().position(|(name, _)| name == TOKEN) {
            let (_, token) = given.remove(at);
            if let Ok(bearer) = HeaderValue::try_from(format!("Bearer {token}")) {
                headers.insert(header::AUTHORIZATION, bearer);
            }
        }
        let form_pairs = given.clone();
        let query = parts.uri.query();
        given.extend(pairs(query.unwrap_or_default().as_bytes()));
        require_admin(admin_token, &headers)?;
        let mut form = FieldList::new();
        for (name, value) in form_pairs {
            insert(&mut form, known, &name, Field::Text(value.into()))?;
        }
        Ok(Self { body: form, ..Self::query(query, known)? })
    }

    /// Reads a query string alone.
    ///
    /// # Errors
    /// A parameter is not valid. The problem names the valid values.
    pub fn query(query: Option<&'a str>, known: Parameters) -> Result<Self, Problem> {
        let mut fields = Self { query: Vec::with_capacity(8), ..Self::default() };
        for (name, value) in query.unwrap_or_default().split('&').filter_map(decode_pair) {
            insert(&mut fields.query, known, &name, Field::Text(value))?;
        }
        Ok(fields)
    }

    /// The effective value.
    fn find(&self, name: &str) -> Option<&Field<'a>> {
        let mut fields = self.query.iter().chain(&self.body);
        fields.find(|(it, _)| *it == name).map(|(_, field)| field)
    }

    pub fn has(&self, parameter: &AnyParameter) -> bool {
        self.find(parameter.name).is_some()
    }

    /// Whether the body has this parameter as `null`.
    pub fn is_null(&self, parameter: &AnyParameter) -> bool {
        parameter.names().any(|name| self.nulls.iter().any(|null| null == name))
    }

    /// The text of a parameter, if it is a number without a unit.
    pub fn bare(&self, name: &str) -> Option<Cow<'_, str>> {
        let text: Cow<'_, str> = match self.find(name)? {
            Field::Text(text) => Cow::Borrowed(text),
            Field::Json(Value::String(text)) => Cow::Borrowed(text),
            // JSON does not tell 100.0 from 100.
            Field::Json(value) => value.as_f64()?.to_string().into(),
        };
        text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.').then_some(text)
    }

    /// The value of a parameter, if it was given.
    ///
    /// # Errors
    /// The parameter was given and is not valid.
    pub fn take<T: Input>(&mut self, parameter: &Parameter<T>) -> Result<Option<T>, Problem> {
        let mut value = None;
        // The query comes last, and wins.
        for fields in [&mut self.body, &mut self.query] {
            if let Some(at) = fields.iter().position(|(name, _)| *name == parameter.name) {
                value = Some(fields.remove(at).1.read(parameter.name)?);
            }
        }
        Ok(value)
    }

    /// The value of a parameter, or else its default from the table.
    ///
    /// # Errors
    /// The parameter is not valid, or is missing and has no default.
    pub fn take_or_default<T: Input + Clone>(
        &mut self,
        parameter: &Parameter<T>,
    ) -> Result<T, Problem> {
        let name = parameter.name;
        let missing =
            || Problem::invalid(name, format!("parameter {name:?} is missing"), T::valid());
        self.take(parameter)?.or_else(|| parameter.default_value().cloned()).ok_or_else(missing)
    }

    /// The values of a parameter that may be given several times.
    ///
    /// # Errors
    /// One of the values is not valid.
    pub fn take_all<T: Input>(&mut self, parameter: &Parameter<T>) -> Result<Vec<T>, Problem> {
        let name = parameter.name;
        let max = parameter.max_values;
        let query = extract_values(&mut self.query, name);
        let body = extract_values(&mut self.body, name);
        let (given, overridden) = if query.is_empty() { (body, query) } else { (query, body) };
        if given.len() > max {
            let count = given.len();
            let detail = format!("parameter {name:?} has {count} values. Send at most {max}");
            return Err(Problem::invalid(name, detail, format!("at most {max} values")));
        }
        overridden.iter().try_for_each(|field| field.read::<T>(name).map(drop))?;
        given.iter().map(|field| field.read(name)).collect()
    }
}

/// Decodes one `name=value` of a query. Most have no escapes, and skip the slower decoder.
fn decode_pair(pair: &str) -> Option<(Cow<'_, str>, Cow<'_, str>)> {
    let has_escapes = pair.bytes().any(|byte| matches!(byte, b'%' | b'+'));
    match pair.split_once('=') {
        Some((name, value)) if !has_escapes => Some((name.into(), value.into())),
        _ => form_urlencoded::parse(pair.as_bytes()).next(),
    }
}

/// Adds a parameter, unless it is `null`. Rejects unknown and repeated parameters.
fn insert<'a>(
    fields: &mut FieldList<'a>,
    known: Parameters,
    name: &str,
    field: Field<'a>,
) -> Result<(), Problem> {
    let Some(parameter) = known.iter().find(|it| it.is_named(name)) else {
        let name = shorten(name);
        let names =
            Valid::OneOf(known.iter().flat_map(|it| it.names()).map(str::to_owned).collect());
        let detail = format!("unknown parameter {name:?}{}", names.suggestion(&name));
        return Err(Problem::invalid(&name, detail, names));
    };
    // Typed clients send every field, and `null` for those that are not set.
    if matches!(field, Field::Json(Value::Null)) {
        return Ok(());
    }
    let name = parameter.name;
    if parameter.max_values > 1 && matches!(&field, Field::Json(value) if !value.is_array()) {
        return Err(invalid(name, &field, "a JSON array".into()));
    }
    // A query has such a parameter several times, and a body has one array.
    let may_repeat = parameter.max_values > 1 && matches!(field, Field::Text(_));
    if !may_repeat && fields.iter().any(|(it, _)| *it == name) {
        let detail = format!("parameter {name:?} is given more than once. Send it only once");
        return Err(Problem::invalid(
            name,
            detail,
            "one value, sent with either the name of the parameter or its alias",
        ));
    }
    fields.push((name, field));
    Ok(())
}

/// Takes each value of a parameter that may have several.
fn extract_values<'a>(fields: &mut FieldList<'a>, name: &str) -> Vec<Field<'a>> {
    let mut values = Vec::new();
    for (_, field) in fields.extract_if(.., |(it, _)| *it == name) {
        match field {
            Field::Json(Value::Array(array)) => {
                values.extend(array.into_iter().map(Field::Json));
            }
            single => values.push(single),
        }
    }
    values
}

fn invalid(name: &str, field: &Field, valid: Valid) -> Problem {
    let given = match field {
        Field::Text(text) => format!("{:?}", shorten(text)),
        Field::Json(value) => shorten(&value.to_string()),
    };
    let detail = match &valid {
        Valid::Words(words) => {
            format!("invalid value {given} for parameter {name:?}. Expected {words}")
        }
        // The list follows in the `valid` member.
        Valid::OneOf(_) => {
            let suggestion = valid.suggestion(given.trim_matches('"'));
            format!("invalid value {given} for parameter {name:?}{suggestion}")
        }
    };
    Problem::invalid(name, detail, valid)
}

/// Reads the names and values of a form, or of a query.
pub fn pairs(text: &[u8]) -> RawParams {
    form_urlencoded::parse(text).into_owned().collect()
}

/// Truncates client input, so that responses and logs do not echo kilobytes of it.
pub fn shorten(text: &str) -> String {
    const CHARS_MAX: usize = 80;
    match text.char_indices().nth(CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

async fn read_body(parts: &Parts, body: Body) -> Result<Vec<(String, Value)>, Problem> {
    let bytes = read_bytes(body).await?;
    if bytes.is_empty() {
        return Ok(Vec::new());
    }
    if parts.method != Method::POST {
        let detail = format!(
            "a {} request cannot have a body. Put the parameters in the query string, or use POST",
            parts.method
        );
        return Err(Problem::malformed_body(detail));
    }
    if !has_type(&parts.headers, "application/json") {
        let given = parts.headers.get(header::CONTENT_TYPE);
        let given = given.map_or("missing", |value| value.to_str().unwrap_or("?"));
        return Err(Problem::media_type(format!(
            "the request's Content-Type is {}. Send the body as application/json, or put the \
             parameters in the query string",
            shorten(given)
        )));
    }
    // Clients put charsets into Content-Encoding, and proxies decompress without removing it. So
    // the header only explains why a body is not JSON.
    parse_members(&bytes).map_err(|problem| match compression(&parts.headers) {
        Some(coding) => Problem::media_type(format!(
            "Content-Encoding: {coding} is not supported; send the body uncompressed"
        )),
        None => problem,
    })
}

/// The compression that `Content-Encoding` names, if any.
fn compression(headers: &HeaderMap) -> Option<&'static str> {
    const CODINGS: [&str; 6] = ["br", "compress", "deflate", "gzip", "x-gzip", "zstd"];
    let values = headers.get_all(header::CONTENT_ENCODING).iter().filter_map(|it| it.to_str().ok());
    let mut codings = values.flat_map(|value| value.split(',')).map(str::trim);
    codings.find_map(|name| CODINGS.into_iter().find(|coding| coding.eq_ignore_ascii_case(name)))
}

fn parse_members(bytes: &[u8]) -> Result<Vec<(String, Value)>, Problem> {
    // Strip a byte order mark.
    let bytes = bytes.trim_prefix(b"\xEF\xBB\xBF");
    // JSON has no zero bytes, but ASCII text in UTF-16 has one in every pair.
    if bytes.iter().take(4).any(|byte| *byte == 0) {
        return Err(Problem::malformed_body("the body is in UTF-16 or UTF-32; send it in UTF-8"));
    }
    let mut json = serde_json::Deserializer::from_slice(bytes);
    let members =
        json.deserialize_map(MembersVisitor).and_then(|members| json.end().map(|()| members));
    members.map_err(|error| {
        Problem::malformed_body(format!(
            "the request body must be a single JSON object. The JSON parser reported: {error}"
        ))
    })
}

/// Reads the members of a JSON object in order, keeping duplicates, so that [`Fields`] can reject
/// them by parameter name.
struct MembersVisitor;

impl<'de> Visitor<'de> for MembersVisitor {
    type Value = Vec<(String, Value)>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let entries = iter::from_fn(|| map.next_entry().transpose());
        entries.map(|entry| entry.map(|(name, StrictJson(value))| (name, value))).collect()
    }
}

/// Whether a body is of this media type. Its parameters, such as `charset`, do not matter.
fn has_type(headers: &HeaderMap, media_type: &str) -> bool {
    let given = headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let essence = given.unwrap_or_default().split(';').next().unwrap_or_default();
    essence.trim().eq_ignore_ascii_case(media_type)
}

/// Reads a whole body.
///
/// # Errors
/// The body is too large, took too long, or was truncated.
pub async fn read_bytes(body: Body) -> Result<Vec<u8>, Problem> {
    if body.is_end_stream() {
        return Ok(Vec::new());
    }
    time::timeout(BODY_TIMEOUT, collect(body)).await.unwrap_or_else(|_| {
        let seconds = BODY_TIMEOUT.as_secs();
        Err(Problem::slow_body(format!(
            "the request body arrived too slowly. Send the whole body within {seconds} s"
        )))
    })
}

/// Reads a body of at most [`BODY_MAX`] bytes.
async fn collect(mut body: Body) -> Result<Vec<u8>, Problem> {
    let mut bytes = Vec::new();
    while bytes.len() as u64 + body.size_hint().lower() <= BODY_MAX as u64 {
        let Some(frame) = body.frame().await else { return Ok(bytes) };
        let frame = frame
            .map_err(|error| Problem::malformed_body(format!("the body is incomplete: {error}")))?;
        bytes.extend_from_slice(&frame.into_data().unwrap_or_default());
    }
    // The rest is discarded while the response is sent. Closing the connection instead would give a
    // client that is still writing a connection error.
    tokio::spawn(time::timeout(BODY_TIMEOUT, async move {
        while let Some(Ok(_)) = body.frame().await {}
    }));
    Err(Problem::body_too_large(format!(
        "the request body is too large. Send at most {BODY_MAX} bytes"
    )))
}

#[cfg(test)]
mod tests;
