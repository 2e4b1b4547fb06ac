//! GraphQL and JSON-RPC, which report a failure in the body of a 200.

use serde_json::{Map, Value};

use crate::app::model::tokens;

/// How much of a request is searched for its GraphQL document.
pub(crate) const REQUEST_MAX: usize = 1 << 20;
const DOCUMENT_STARTS: [&str; 6] = ["mutation", "query", "subscription", "fragment", "{", "#"];
/// JSON-RPC's code for an internal error.
const INTERNAL_ERROR: i64 = -32_603;

/// Whether a query string or a body has a GraphQL document, or the id of a persisted one. The body
/// may be cut, or be a multipart upload, so it is not parsed.
pub(crate) fn is_graphql(request: &[u8]) -> bool {
    let is_document = |text: &str| {
        let text = text.trim_start();
        DOCUMENT_STARTS.iter().any(|start| text.starts_with(start)) && text.contains('{')
    };
    let text = String::from_utf8_lossy(request)
        .replace("\\n", " ")
        .replace("\\r", " ")
        .replace("\\t", " ");
    let mut members = text
        .split("\"query\"")
        .skip(1)
        .filter_map(|rest| rest.trim_start().strip_prefix(':')?.trim_start().strip_prefix('"'));
    members.any(is_document)
        || form_urlencoded::parse(request)
            .any(|(name, value)| name == "query" && is_document(&value))
        || ["persistedQuery", "\"operationName\""].iter().any(|member| text.contains(member))
}

/// The errors of a response without a result. Partial data, or one result in a batch, is a success.
pub(crate) fn errors(response: &[u8], is_graphql: bool) -> Vec<Value> {
    let errors_of = |response: &Value| {
        let is_json_rpc = response.get("jsonrpc").is_some();
        let fields = response["data"].as_object().into_iter().flatten();
        let mut values = fields.filter(|(name, _)| *name != "__typename").map(|(_, value)| value);
        match response["errors"].as_array() {
            Some(errors) if is_graphql && values.all(Value::is_null) => Some(errors.clone()),
            _ => (is_json_rpc && !response["error"].is_null())
                .then(|| vec![response["error"].clone()]),
        }
    };
    let batch = match serde_json::from_slice(response).unwrap_or_default() {
        Value::Array(batch) => batch,
        response => vec![response],
    };
    batch.iter().map(errors_of).collect::<Option<Vec<_>>>().unwrap_or_default().concat()
}

/// An error that the server calls its own, as it would with a 500.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct InternalError {
    /// Its class, or else its message without values.
    name: String,
    /// Whether only a code says so, which Apollo also gives to an error that is thrown on purpose.
    pub may_be_deliberate: bool,
}

/// The first such error anywhere in a JSON response, or in a stream of JSON lines.
pub(crate) fn internal_error(
    response: &[u8],
    is_generated: &dyn Fn(&str) -> bool,
) -> Option<InternalError> {
    fn find(value: &Value, is_generated: &dyn Fn(&str) -> bool) -> Option<InternalError> {
        let find = |value| find(value, is_generated);
        match value {
            Value::Array(items) => items.iter().find_map(find),
            Value::Object(members) => {
                as_internal(value, is_generated).or_else(|| members.values().find_map(find))
            }
            _ => None,
        }
    }
    serde_json::Deserializer::from_slice(response).into_iter().map_while(Result::ok).find_map(
        |mut value: Value| {
            value.sort_all_objects();
            find(&value, is_generated)
        },
    )
}

fn as_internal(error: &Value, is_generated: &dyn Fn(&str) -> bool) -> Option<InternalError> {
    let message = error["message"].as_str().unwrap_or_default();
    let extensions = &error["extensions"];
    let labels = extensions.as_object().into_iter().flat_map(Map::values);
    let label = labels.filter_map(Value::as_str).find(|label| says_internal(label));
    let is_explicit = error["code"] == INTERNAL_ERROR || says_internal(message);

    let trace =
        extensions["stacktrace"][0].as_str().or(extensions["exception"]["stacktrace"][0].as_str());
    let class = trace.and_then(|line| line.split(':').next()).filter(|class| *class != "Error");
    // The engine itself throws this class too, for a null that the schema forbids.
    let is_deliberate = class == Some("GraphQLError") && !message.contains("non-nullable");
    (is_explicit || label.is_some() && !is_deliberate).then(|| InternalError {
        name: class.map_or_else(|| tokens::skeleton(message, is_generated), str::to_owned),
        may_be_deliberate: !is_explicit
            && class.is_none()
            && label == Some("INTERNAL_SERVER_ERROR"),
    })
}

fn says_internal(label: &str) -> bool {
    let label = label.to_lowercase().replace(['_', '-'], " ");
    let starts = ["internal error", "internal server error", "unexpected error"];
    label == "internal" || starts.iter().any(|start| label.starts_with(start))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_search_is_no_graphql_request() {
        for (request, expected) in [
            (r#"{"variables": {}, "query" : "\n mutation Pay { pay }"}"#, true),
            (r#"[{"query":"{ cart }"}]"#, true),
            ("query=mutation+%7B+pay+%7D", true),
            (r#"{"extensions": {"persistedQuery": {"version": 1}}}"#, true),
            (r#"{"query": "red shoes"}"#, false),
            (r#"{"query": {"match": {}}}"#, false),
            ("query=mutations", false),
        ] {
            assert_eq!(is_graphql(request.as_bytes()), expected, "{request}");
        }
    }

    #[test]
    fn only_a_response_without_a_result_is_a_refusal() {
        for (response, is_graphql, expected) in [
            (json!({"data": {"pay": null}, "errors": [{}]}), true, 1),
            (json!({"errors": [{}]}), true, 1),
            (json!({"errors": [{}]}), false, 0),
            (json!({"data": {"pay": null}}), true, 0),
            (json!({"data": {"pay": {"receipt": null}}, "errors": [{}]}), true, 0),
            (json!({"data": {"pay": 1, "mail": null}, "errors": [{}]}), true, 0),
            (json!({"jsonrpc": "2.0", "error": {"code": 1}}), false, 1),
            (json!([{"jsonrpc": "2.0", "error": {}}, {"jsonrpc": "2.0", "result": 1}]), false, 0),
        ] {
            let errors = errors(response.to_string().as_bytes(), is_graphql);
            assert_eq!(errors.len(), expected, "{response}");
        }
    }

    #[test]
    fn an_internal_error_has_a_code_or_says_so() {
        let of = |error: &Value| {
            internal_error(format!("{{}}\n[{{\"error\": {error}}}]").as_bytes(), &|_| false)
        };
        let is_internal = |error: &Value| of(error).is_some();
        let apollo = |message: &str, trace: &[&str]| json!({"message": message, "extensions": {"code": "INTERNAL_SERVER_ERROR", "stacktrace": trace}});
        assert!(!is_internal(&apollo("Conflict", &["GraphQLError: Conflict"])));
        assert!(!of(&apollo("x is null", &["TypeError: x is null"])).unwrap().may_be_deliberate);
        assert_eq!(of(&apollo("No hold 7", &[])), of(&apollo("No hold 12", &[])));
        assert_ne!(of(&apollo("No hold 7", &[])), of(&apollo("x is null", &[])));

        assert!(is_internal(&json!({"code": -32_603})));
        assert!(is_internal(&json!({"extensions": {"code": "INTERNAL_SERVER_ERROR"}})));
        assert!(!is_internal(&json!({"message": "Internal transfers are closed."})));
    }
}
