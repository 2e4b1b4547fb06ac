//! Names a request by what the application dispatches on, which is the same in every recording.

use std::collections::BTreeSet;

use hyper::Method;
use percent_encoding::percent_decode;

use crate::{
    app::{
        model::{statement::sql_tokenizer::VALUE_MAX, step::Step, table::Change, word_lists},
        project::{recorded_request::RecordedRequest, secrets::is_secret_name},
        recording::{
            procedures,
            request_fields::{self, Field, Origin},
        },
    },
    engine::text::shorten,
};

/// How many values of each kind are remembered, and how much of a body is searched for them.
const VALUES_MAX: usize = 100_000;
const BODY_MAX: usize = 64 << 10;
const KEY_LENGTHS: std::ops::RangeInclusive<usize> = 5..=64;
/// The shortest token without a digit, and the longest word.
const TOKEN_MIN: usize = 16;
const WORD_MAX: usize = 64;
const ROUTE_MAX: usize = 150;

#[derive(Default)]
pub(super) struct Routes {
    /// The values that the application has stored without getting them from a client.
    generated: BTreeSet<String>,
    /// The words of the clients, in lower case.
    sent: BTreeSet<String>,
    /// The segments that a client had used before the application stored them.
    chosen: BTreeSet<String>,
}

impl Routes {
    pub(super) fn learn(&mut self, request: &RecordedRequest, changes: &[Change]) {
        let is_key =
            |text: &str| KEY_LENGTHS.contains(&text.len()) && text.chars().all(is_key_character);
        let body = percent_decode(&request.body[..request.body.len().min(BODY_MAX)])
            .decode_utf8_lossy()
            .to_lowercase();
        let words = body.split(|it| !is_key_character(it)).filter(|word| is_key(word));
        self.sent.extend(words.take(VALUES_MAX.saturating_sub(self.sent.len())).map(str::to_owned));
        let segments =
            request.uri.path().split('/').filter(|it| is_key(it) && !self.generated.contains(*it));
        self.chosen
            .extend(segments.take(VALUES_MAX.saturating_sub(self.chosen.len())).map(str::to_owned));
        let values = |is_new: bool| {
            changes
                .iter()
                .filter(move |change| (change.count > 0) == is_new)
                .flat_map(|change| change.row.iter().flatten())
        };
        let old: BTreeSet<&String> = values(false).collect();
        let new = values(true).filter(|value| {
            is_key(value) && !old.contains(value) && !self.sent.contains(&value.to_lowercase())
        });
        self.generated.extend(new.take(VALUES_MAX.saturating_sub(self.generated.len())).cloned());
    }

    /// For example, `POST /orders/*/pay`, `POST /graphql refundOrder` or `POST /?_action=send`. It has
    /// no comma, which separates the values of `--only`.
    pub(super) fn of(&self, request: &RecordedRequest, steps: &[Step]) -> String {
        let fields = request_fields::of(request);
        let path = request.uri.path();
        let is_trpc = path.contains("/trpc/")
            || fields.iter().any(|it| it.origin == Origin::Query && it.name == "batch");
        let decoded = percent_decode(path.as_bytes()).decode_utf8_lossy();
        let path = match decoded.rsplit_once('/') {
            Some((base, calls)) if is_trpc && calls.split(',').all(is_word) => {
                format!(
                    "{}/{}",
                    self.pattern(base, steps),
                    joined(calls.split(',').map(str::to_owned).collect(), "+")
                )
            }
            _ => self.pattern(path, steps),
        };
        let procedures = procedures::of(request, &fields);
        let selectors = fields.iter().filter_map(|field| self.selector(field, &path, steps));
        let suffix = match joined(selectors.collect(), "&") {
            _ if !procedures.is_empty() => format!(" {}", joined(procedures, "+")),
            query if query.is_empty() => query,
            query => format!("?{query}"),
        };
        shorten(&format!("{} {path}{suffix}", method(request)), ROUTE_MAX)
    }

    /// The route as older values of `--only` and older accepted entries have it. It must not change.
    pub(super) fn former(&self, request: &RecordedRequest, steps: &[Step]) -> String {
        let segments = request.uri.path().split('/');
        let path =
            Vec::from_iter(segments.map(|it| if self.may_be_id(it, steps) { "*" } else { it }))
                .join("/");
        let action = word_of(request.uri.query().unwrap_or_default().as_bytes(), "action");
        let query = action.map(|action| format!("?action={action}")).unwrap_or_default();
        shorten(&format!("{} {path}{query}", method(request)), ROUTE_MAX)
    }

    /// Whether it has a digit, or is a generated value that one of the request's `steps` looks up.
    fn may_be_id(&self, segment: &str, steps: &[Step]) -> bool {
        let is_fixed = segment.strip_prefix('v').is_some_and(|number| number.parse::<u8>().is_ok())
            || word_lists::ROUTE_WORDS.has(segment);
        !is_fixed && segment.contains(|it: char| it.is_ascii_digit() || it == ',')
            || self.generated.contains(segment) && is_looked_up(segment, steps)
    }

    /// A path with `*` for each id and each token.
    fn pattern(&self, path: &str, steps: &[Step]) -> String {
        let is_id = |segment: &str| {
            let is_key = is_looked_up(segment, steps);
            let is_token = looks_random(segment)
                || is_key && segment.len() >= TOKEN_MIN && segment.chars().all(char::is_alphabetic);
            let is_fixed = self.chosen.contains(segment) || is_version(segment) && !is_key;
            is_token || self.may_be_id(segment, steps) && !is_fixed
        };
        Vec::from_iter(path.split('/').map(|it| if is_id(it) { "*" } else { it })).join("/")
    }

    /// A field as a part of the route, if it selects the handler.
    fn selector(&self, field: &Field, path: &str, steps: &[Step]) -> Option<String> {
        let Field { origin, name, value } = field;
        let is_path = |text: &str| {
            text.contains('/')
                && text.chars().all(|it| it.is_ascii_alphanumeric() || "/_-.".contains(it))
        };
        // One script serves many pages, so its query must say which.
        let is_script_query = *origin == Origin::Query
            && (path == "/"
                || path.rsplit_once('.').is_some_and(|(_, it)| word_lists::SCRIPTS.has(it)));
        let group = word_lists::DISPATCH_FIELDS.group_of(name.trim_start_matches('_'));
        let dispatches =
            group == Some(0) || (group.is_some() || is_script_query) && !is_data(value, steps);
        match origin {
            Origin::Nested => None,
            Origin::Query if value.is_empty() && is_path(name) => Some(self.pattern(name, steps)),
            _ if !dispatches || name == "_method" || !is_word(name) || is_secret_name(name) => None,
            _ if is_path(value) => Some(format!("{name}={}", self.pattern(value, steps))),
            _ => (is_word(value) && (group.is_some() || !value.contains(char::is_numeric)))
                .then(|| format!("{name}={value}")),
        }
    }
}

/// The value of a field of a form, if it is a plain word.
fn word_of(form: &[u8], name: &str) -> Option<String> {
    let (_, value) = form_urlencoded::parse(form).find(|(field, _)| field == name)?;
    (!value.is_empty() && value.chars().all(is_key_character)).then(|| value.into_owned())
}

fn is_key_character(character: char) -> bool {
    character.is_ascii_alphabetic() || "-_".contains(character)
}

/// Rails and Laravel send a form's real method in a field.
fn method(request: &RecordedRequest) -> String {
    let body = &request.body[..request.body.len().min(BODY_MAX)];
    let method = word_of(body, "_method").filter(|_| request.method == Method::POST);
    method.map_or_else(|| request.method.to_string(), |method| method.to_uppercase())
}

fn joined(parts: BTreeSet<String>, separator: &str) -> String {
    Vec::from_iter(parts).join(separator)
}

fn is_looked_up(value: &str, steps: &[Step]) -> bool {
    let value = shorten(value, VALUE_MAX);
    steps.iter().any(|step| step.statement.clauses.equal_values.contains(&value))
}

/// Whether a statement has this value.
pub(super) fn is_data(value: &str, steps: &[Step]) -> bool {
    let mut values = steps.iter().flat_map(|step| &step.statement.clauses.values);
    values.any(|own| own.eq_ignore_ascii_case(value))
}

/// Whether a programmer may have written it, as `cart.add` or `enable2fa`.
pub(super) fn is_word(text: &str) -> bool {
    text.len() <= WORD_MAX
        && text.starts_with(is_key_character)
        && text.chars().all(|it| it.is_ascii_alphanumeric() || "_-.:".contains(it))
        && text.matches(char::is_numeric).count() <= 2
        && !looks_random(text)
}

/// Half of the letters of a token are capitals, and far fewer of a name in camel case.
fn looks_random(text: &str) -> bool {
    text.len() >= TOKEN_MIN
        && text.contains(char::is_lowercase)
        && 3 * text.matches(char::is_uppercase).count() >= text.len()
}

/// For example, `2.0`, `v1.1` or `v1beta2`.
fn is_version(segment: &str) -> bool {
    let numbers =
        segment.trim_start_matches(['v', 'V']).replace("alpha", ".0").replace("beta", ".0");
    let parts = numbers.split('.');
    (segment.starts_with(['v', 'V']) || (2..=3).contains(&parts.clone().count()))
        && parts.into_iter().all(|number| number.parse::<u8>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn post(uri: &str, body: &str) -> RecordedRequest {
        let mut request = RecordedRequest {
            method: Method::POST,
            uri: uri.parse().unwrap(),
            body: body.to_owned().into(),
            ..RecordedRequest::default()
        };
        if body.starts_with("--") {
            request
                .headers
                .insert("content-type", "multipart/form-data; boundary=x".parse().unwrap());
        }
        request
    }

    #[test]
    fn a_route_has_what_selects_the_handler_and_keeps_its_former_name() {
        let upload = "--x\r\nContent-Disposition: form-data; name=\"op\"\r\n\r\nimport\r\n--x--";
        for (uri, body, route, former) in [
            ("/issues/7?page=2&tab=all", "title=a", "POST /issues/*", "POST /issues/*"),
            ("/issues/7", "_method=delete&token=1", "DELETE /issues/*", "DELETE /issues/*"),
            (
                "/a.php?token=abc&action=save",
                "",
                "POST /a.php?action=save",
                "POST /a.php?action=save",
            ),
            ("/a.php?action=4f2,1", "_method=", "POST /a.php", "POST /a.php"),
            ("/a.php?c=feed&a=add&id=f3", "", "POST /a.php?a=add&c=feed", "POST /a.php"),
            ("/?_task=mail", "_action=send&to=ann", "POST /?_action=send&_task=mail", "POST /"),
            ("/?rest_route=%2Fv2%2Fposts%2F5", "", "POST /?rest_route=/v2/posts/*", "POST /"),
            ("/cart?/add", "", "POST /cart?/add", "POST /cart"),
            ("/cart", upload, "POST /cart?op=import", "POST /cart"),
            ("/api", r#"{"cmd":"pay","x":{"op":"no"}}"#, "POST /api?cmd=pay", "POST /api"),
            ("/api/2.0/runs/20", "", "POST /api/2.0/runs/*", "POST /api/*/runs/*"),
            ("/v1beta1/10.0.0.1", "", "POST /v1beta1/*", "POST /*/*"),
            ("/trpc/b.set2fa,a.add,a.add?batch=1", "", "POST /trpc/a.add+b.set2fa", "POST /trpc/*"),
            ("/join/xKqPzRmWbTnLcVhG", "", "POST /join/*", "POST /join/xKqPzRmWbTnLcVhG"),
            ("/CreateOrderLineItem", "", "POST /CreateOrderLineItem", "POST /CreateOrderLineItem"),
        ] {
            assert_eq!(Routes::default().of(&post(uri, body), &[]), route);
            assert_eq!(Routes::default().former(&post(uri, body), &[]), former);
        }
    }

    #[test]
    fn a_remote_call_is_named_by_its_procedures() {
        for (body, suffix) in [
            (
                r#"{"query":"mutation($a:I={b:1}){x:pay(n:\"\\\")}\")@a{id} #no\n ship __typename}"}"#,
                " pay+ship",
            ),
            (
                r#"{"query":"fragment F on T{id} query A{a} mutation B{b{...F}}","operationName":"B"}"#,
                " b",
            ),
            (r#"[{"operationName":"Persisted"},{"query":"{cart{id}}"}]"#, " Persisted+cart"),
            (
                "--x\r\nname=\"operations\"\r\n\r\n{\"query\":\"mutation{upload}\"}\r\n--x--",
                " upload",
            ),
            ("query=mutation%7Bpay%7D", " pay"),
            (r#"{"jsonrpc":"2.0","method":"order.pay","params":[1]}"#, " order.pay"),
            ("<methodCall><methodName>wp.newPost</methodName>", " wp.newPost"),
            (r#"{"query":"red {shoes}"}"#, ""),
        ] {
            assert_eq!(
                Routes::default().of(&post("/api", body), &[]),
                format!("POST /api{suffix}")
            );
        }
    }
}
