//! Which responses mean that an operation succeeded, and whether it did any work.
//!
//! A status alone does not say so: a form may answer a refusal with 200, and a missing login with a
//! redirect. So success is learned from the serial runs in which the operation had an effect.

use std::collections::BTreeSet;

use url::Url;

use crate::{
    app::{
        judge::{outcome::Run, refusal, writes},
        model::{
            exchange::Exchange,
            exit::Exit,
            history::History,
            ids::Role,
            statement::{parsed::PLAIN_SETS, sql_facts::Kind},
            step::Step,
            word_lists,
        },
        project::{
            ignored_data::Ignored,
            operation::{Operation, SuccessRule},
            recorded_request::RecordedRequest,
        },
    },
    engine::redis_command::KeyId,
};

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Success {
    /// Any status below 400, until more is known.
    #[default]
    NoError,
    Configured(SuccessRule),
    /// Any 2xx.
    Ok,
    /// A redirect to one of these places, in which `*` stands for an id.
    Redirect(BTreeSet<String>),
}

impl Success {
    pub(crate) fn of(operation: &Operation) -> Self {
        operation.success.clone().map_or(Self::NoError, Self::Configured)
    }

    /// `roles` are those that the operation has in these serial runs.
    pub(crate) fn learn(
        operation: &Operation,
        roles: &[Role],
        serial: &[Run],
        ignored: &Ignored,
    ) -> Self {
        let runs = serial.iter().flat_map(|run| roles.iter().map(move |role| (run, *role)));
        // A recorded request is known to succeed when it runs first.
        let runs = runs.filter(|(run, role)| {
            operation.recorded().is_none() || run.plan.order.first() == Some(role)
        });
        let effective =
            runs.filter(|(run, role)| run.has_ended_well(*role) && has_effect(run, *role, ignored));
        let responses: Vec<&Exchange> =
            effective.filter_map(|(run, role)| only_response(run, role)).collect();
        let places: BTreeSet<String> =
            responses.iter().filter_map(|response| place(response)).collect();

        match &operation.success {
            None if !places.is_empty() => {
                Self::Redirect(places.iter().map(|place| generalized(place, &places)).collect())
            }
            None if !responses.is_empty() && responses.iter().all(|response| response.is_ok()) => {
                Self::Ok
            }
            _ => Self::of(operation),
        }
    }

    pub(crate) fn is_met(&self, run: &History, role: Role) -> bool {
        let is_accepted = match (self, only_response(run, role)) {
            (Self::Configured(rule), _) => {
                let Some(response) = run.exchanges_of(role).next_back() else {
                    return run.has_ended_well(role);
                };
                // A request has no exit code, so the rule may also accept an error status.
                let has_exited_well = run
                    .endings
                    .get(&role)
                    .is_some_and(|ending| ending.exit.is_none_or(|exit| exit == Exit::Code(0)));
                return has_exited_well && meets(rule, response);
            }
            (_, Some(response)) if !response.rpc_errors().is_empty() => false,
            (Self::Ok, Some(response)) => response.is_ok(),
            (Self::Redirect(places), Some(response)) => {
                place(response).is_some_and(|own| places.iter().any(|place| is_like(&own, place)))
            }
            _ => true,
        };
        is_accepted && run.has_ended_well(role)
    }
}

/// Whether a replay has got the recorded response, ids aside, and has changed something again.
pub(crate) fn is_replayed(
    request: &RecordedRequest,
    run: &History,
    role: Role,
    ignored: &Ignored,
) -> bool {
    let Some(response) = run.exchanges_of(role).next_back() else { return false };
    let recorded = Exchange {
        status: Some(request.status),
        location: request.location.clone(),
        body: Vec::new(),
        request: String::new(),
        ..*response
    };
    let has_changed = if request.is_incidental { has_written } else { has_effect };
    let is_same_place = match [&recorded, response].map(place) {
        [Some(recorded), Some(own)] => {
            is_like(&own, &generalized(&recorded, &BTreeSet::from([own.clone()])))
        }
        [recorded, own] => recorded == own,
    };

    let has_new_error = !request.is_refused && !response.rpc_errors().is_empty();
    let has_same_response = response.status == recorded.status && is_same_place && !has_new_error;
    let has_done_work = has_changed(run, role, ignored) || run.has_job();
    has_same_response && has_done_work && !refusal::deviates(&request.behavior, run, role, ignored)
}

/// Whether a request that does not replay in another one's state does other work there: a toggle
/// goes the other way, or a request that was refused is accepted.
pub(crate) fn does_other_work(
    request: &RecordedRequest,
    run: &History,
    role: Role,
    ignored: &Ignored,
) -> bool {
    let is_accepted = !request.is_refused && Success::NoError.is_met(run, role);
    let [own, recorded] = [&refusal::writes(run, role, ignored), &request.behavior.writes];
    let has_new_write = own.keys().any(|name| !recorded.contains_key(name));
    // A refusal may still add to an audit log.
    let has_real_write = !request.needs_earlier_state
        && (own.len() == recorded.len() || own.values().any(|it| !it.is_blind));
    is_accepted && has_effect(run, role, ignored) && (has_new_write || has_real_write)
}

fn meets(SuccessRule { status, location, body }: &SuccessRule, response: &Exchange) -> bool {
    let has_location = |pattern: &String| {
        let own = response.location.as_deref().map(path_and_query).unwrap_or_default();
        let own =
            if pattern.contains('?') { &own } else { own.split('?').next().unwrap_or_default() };
        is_like(own, &path_and_query(pattern))
    };
    response.status.is_some_and(|own| status.map_or(own < 400, |status| own == status))
        && location.as_ref().is_none_or(has_location)
        && body.as_ref().is_none_or(|text| String::from_utf8_lossy(&response.body).contains(text))
}

/// The response of an operation that sends one request. A longer script judges its own.
pub(super) fn only_response(run: &History, role: Role) -> Option<&Exchange> {
    let mut exchanges = run.exchanges_of(role);
    exchanges.next().filter(|_| exchanges.next().is_none())
}

/// Each instance of the application has its own port, so the origin is left out.
fn path_and_query(location: &str) -> String {
    let url = Url::parse("http://localhost").and_then(|base| base.join(location));
    url.map_or_else(
        |_| location.to_owned(),
        |url| url[url::Position::BeforePath..url::Position::AfterQuery].to_owned(),
    )
}

const SEPARATORS: [char; 4] = ['/', '?', '&', '='];

/// Where a response redirects, with `*` for each part that has a digit.
fn place(response: &Exchange) -> Option<String> {
    let location =
        response.location.as_ref().filter(|_| matches!(response.status, Some(300..400)))?;
    let part = |part: &str| {
        let name = part.trim_end_matches(SEPARATORS);
        if name.contains(|character: char| character.is_ascii_digit()) {
            format!("*{}", &part[name.len()..])
        } else {
            part.to_owned()
        }
    };
    Some(path_and_query(location).split_inclusive(SEPARATORS).map(part).collect())
}

/// A place with `*` for a later part in which alone it differs from another: an id without digits.
fn generalized(place: &str, places: &BTreeSet<String>) -> String {
    let parts: Vec<&str> = place.split_inclusive(SEPARATORS).collect();
    let with_id_at = |index: usize| {
        let separator = &parts[index][parts[index].trim_end_matches(SEPARATORS).len()..];
        format!("{}*{separator}{}", parts[..index].concat(), parts[index + 1..].concat())
    };
    let mut patterns = (2..parts.len()).map(with_id_at);
    let shared = patterns
        .find(|pattern| places.iter().any(|other| other != place && is_like(other, pattern)));
    shared.unwrap_or_else(|| place.to_owned())
}

/// Whether two places are equal, where `*` in the pattern stands for any one part.
fn is_like(place: &str, pattern: &str) -> bool {
    let [own, expected] = [place, pattern].map(|text| text.split(SEPARATORS));
    own.clone().count() == expected.clone().count()
        && own.zip(expected).all(|(own, expected)| expected == "*" || own == expected)
}

/// The places to which an operation redirects after its work, but that also look like a refusal.
pub(super) fn unclear_places(
    success: &Success,
    serial: &[Run],
    role: Role,
    ignored: &Ignored,
) -> Vec<String> {
    let Success::Redirect(places) = success else { return Vec::new() };
    let idle =
        serial.iter().filter(|run| success.is_met(run, role) && !has_effect(run, role, ignored));
    let refusals = idle.filter_map(|run| place(only_response(run, role)?));
    let is_login = |place: &&String| {
        let letters = place.split('?').next().unwrap_or_default().replace(['-', '_'], "");
        word_lists::LOGINS.has_part_of(&letters)
    };
    refusals.chain(places.iter().filter(is_login).cloned()).collect()
}

/// Whether an operation has shown in a run that it does its work. One that sends no request through
/// Locklab has only its exit code to show.
pub(crate) fn has_worked(run: &Run, role: Role, operation: &Operation, ignored: &Ignored) -> bool {
    let is_read = |exchange: &Exchange| exchange.request.starts_with("GET ") && exchange.is_ok();
    let needs_no_write = operation.success.is_some()
        || operation.recorded().is_some_and(|request| request.is_incidental)
        || run.exchanges_of(role).all(is_read);
    run.outcome.succeeded.contains(&role) && (needs_no_write || has_effect(run, role, ignored))
}

/// Whether an operation changed anything for good, even if only its session.
pub(crate) fn has_written(run: &History, role: Role, ignored: &Ignored) -> bool {
    run.steps_of(role).any(|step| writes::is_lasting(run, step, ignored))
}

/// Whether an operation changed more than a refused request may. That is a guess.
pub(crate) fn has_effect(run: &History, role: Role, ignored: &Ignored) -> bool {
    // A refused request may also write to Redis: to its session, or to a rate limit.
    let is_redis_work = |step: &Step| {
        let is_session =
            |(_, key): KeyId| word_lists::SESSIONS.has_word_of(&String::from_utf8_lossy(&key));
        let is_upkeep = |(name, _): &(String, Vec<u8>)| {
            PLAIN_SETS.contains(&name.as_str()) || name.contains("INCR") || name.contains("EXPIRE")
        };
        let is_ok = run.exchanges_of(role).all(Exchange::is_ok);
        let is_enqueue = run.has_job() && !step.statement.commands.iter().all(is_upkeep);
        match step.written_keys().all(is_session) {
            true => step.statement.may_delete_key(),
            false if is_enqueue => true,
            false => match &run.state.key_changes {
                Some(changes) => !changes.is_empty(),
                None => is_ok && !step.statement.is_redis_claim(),
            },
        }
    };

    let mut steps = run.steps_of(role).filter(|step| step.has_effect());
    steps.any(|step| {
        if step.statement.kind == Kind::Redis {
            is_redis_work(step)
        } else {
            writes::is_lasting_work(run, step, ignored)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::ids::Slot;

    fn redirect(location: &str) -> Exchange {
        let location = Some(location.to_owned());
        Exchange {
            slot: Slot::A,
            request: String::new(),
            status: Some(302),
            location,
            is_dropped: false,
            is_graphql: false,
            sets_cookie: false,
            body: b"Thanks".to_vec(),
        }
    }

    #[test]
    fn a_place_keeps_its_words_and_loses_its_ids() {
        let learned = [
            "http://127.0.0.1:8000/orders/17/?step=done#top",
            "/u/ann",
            "/u/bob",
            "/thanks",
            "/queued",
        ];
        let places: BTreeSet<String> =
            learned.iter().filter_map(|it| place(&redirect(it))).collect();
        for (location, expected) in [
            ("/orders/9/?step=done", true),
            ("/orders/9/?step=failed", false),
            ("/u/eve", true),
            ("/login", false),
        ] {
            let own = place(&redirect(location)).unwrap();
            assert_eq!(
                places.iter().any(|it| is_like(&own, &generalized(it, &places))),
                expected,
                "{location}"
            );
        }
    }

    #[test]
    fn every_part_of_a_rule_must_hold() {
        let rule = |status, location: &str, body: &str| SuccessRule {
            status,
            location: Some(location.to_owned()),
            body: Some(body.to_owned()),
        };
        for (rule, expected) in [
            (rule(None, "/orders/*", "Thanks"), true),
            (rule(Some(302), "/orders/7?new=1", "han"), true),
            (rule(Some(303), "/orders/*", "Thanks"), false),
            (rule(None, "/orders", "Thanks"), false),
            (rule(None, "/orders/*", "Sorry"), false),
        ] {
            assert_eq!(
                meets(&rule, &redirect("https://shop/orders/7?new=1")),
                expected,
                "{rule:?}"
            );
        }
    }
}
