//! Names a request by its method and its route, which are the same in every recording.

use std::collections::BTreeSet;

use hyper::Method;
use percent_encoding::percent_decode;

use crate::{
    app::{
        model::{step::Step, table::Change, word_lists},
        project::recorded_request::RecordedRequest,
    },
    engine::text::shorten,
};

/// How many values of each kind are remembered, and how much of a body is searched for them.
const VALUES_MAX: usize = 100_000;
const BODY_MAX: usize = 64 << 10;
const KEY_LENGTHS: std::ops::RangeInclusive<usize> = 5..=64;

#[derive(Default)]
pub(super) struct Routes {
    /// The values that the application has stored without getting them from a client.
    generated: BTreeSet<String>,
    /// The words of the clients, in lower case.
    sent: BTreeSet<String>,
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

    /// For example, `POST /orders/*/pay`. An id has a digit, or is a generated value that one of the
    /// request's `steps` looks up.
    pub(super) fn of(&self, request: &RecordedRequest, steps: &[Step]) -> String {
        let is_id = |segment: &str| {
            let is_version =
                segment.strip_prefix('v').is_some_and(|number| number.parse::<u8>().is_ok())
                    || word_lists::ROUTE_WORDS.has(segment);
            let is_looked_up = || {
                steps.iter().any(|step| {
                    step.statement.clauses.equal_values.iter().any(|value| value == segment)
                })
            };
            !is_version && segment.contains(|it: char| it.is_ascii_digit() || it == ',')
                || self.generated.contains(segment) && is_looked_up()
        };
        let segments =
            request.uri.path().split('/').map(|segment| if is_id(segment) { "*" } else { segment });
        let path = segments.collect::<Vec<_>>().join("/");
        let body = &request.body[..request.body.len().min(BODY_MAX)];
        let method = word_of(body, "_method").filter(|_| request.method == Method::POST);
        let method =
            method.map_or_else(|| request.method.to_string(), |method| method.to_uppercase());
        let action = word_of(request.uri.query().unwrap_or_default().as_bytes(), "action");
        let query = action.map(|action| format!("?action={action}")).unwrap_or_default();
        shorten(&format!("{method} {path}{query}"), 150)
    }
}

/// The value of a field of a form, if it is a plain word. Rails and Laravel send a form's real method
/// that way, and PHP applications often the name of the page.
fn word_of(form: &[u8], name: &str) -> Option<String> {
    let (_, value) = form_urlencoded::parse(form).find(|(field, _)| field == name)?;
    (!value.is_empty() && value.chars().all(is_key_character)).then(|| value.into_owned())
}

fn is_key_character(character: char) -> bool {
    character.is_ascii_alphabetic() || "-_".contains(character)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_route_has_the_real_method_and_the_action() {
        for (uri, body, route) in [
            ("/issues/7?page=2", "title=a", "POST /issues/*"),
            ("/issues/7", "_method=delete&token=1", "DELETE /issues/*"),
            ("/index.php?title=Apple&action=submit", "", "POST /index.php?action=submit"),
            ("/index.php?action=4f2,1", "_method=", "POST /index.php"),
        ] {
            let request = RecordedRequest {
                method: Method::POST,
                uri: uri.parse().unwrap(),
                body: body.into(),
                ..RecordedRequest::default()
            };
            assert_eq!(Routes::default().of(&request, &[]), route);
        }
    }
}
