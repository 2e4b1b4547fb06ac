//! Error responses as problem details: `application/problem+json` (RFC 9457).

use std::{collections::BTreeMap, fmt};

use axum::{
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use serde::Serialize;
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{self, ContentBuilder, Ref, RefOr},
};

use crate::response::json;
use locklab_locks::error::BackendError;
use locklab_parsers::suggestion::suggest;
use locklab_shop::{
    order::receipt::{Failure, Receipt},
    outcome::Outcome,
    product::Product,
    reason::Reason,
    strategy::StrategyId,
};

pub(crate) const PROBLEM_JSON: &str = "application/problem+json";
/// The `Retry-After` value, in seconds. A backend that was down may have recovered by then.
const RETRY_AFTER: HeaderValue = HeaderValue::from_static("1");

/// The valid values.
#[derive(Debug, Clone, Serialize, ToSchema)]
#[serde(untagged)]
pub enum Valid {
    /// A description of the valid values.
    Words(String),
    /// A list of all valid values.
    OneOf(Vec<String>),
}

impl Valid {
    /// The "did you mean" suffix for an error message; empty if no valid value is close.
    pub fn suggestion(&self, given: &str) -> String {
        let Self::OneOf(valid) = self else { return String::new() };
        let valid: Vec<&str> = valid.iter().map(String::as_str).collect();
        did_you_mean(suggest(given, &valid))
    }
}

fn did_you_mean(suggestion: Option<&str>) -> String {
    suggestion.map(|it| format!("; did you mean {it:?}?")).unwrap_or_default()
}

impl fmt::Display for Valid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Words(words) => f.write_str(words),
            Self::OneOf(choices) => write!(f, "one of {}", choices.join(", ")),
        }
    }
}

impl<T: Into<String>> From<T> for Valid {
    fn from(words: T) -> Self {
        Self::Words(words.into())
    }
}

/// An error response, as RFC 9457 problem details.
#[must_use]
#[derive(Debug, Clone, Default, Serialize, ToSchema)]
pub struct Problem {
    /// The problem type: a stable identifier for clients to match on.
    #[schema(example = "urn:locklab:problem:invalid-parameter")]
    r#type: &'static str,
    /// A short summary of the problem type.
    pub title: &'static str,
    /// The HTTP status.
    status: u16,
    /// What is wrong with this request.
    pub detail: String,
    /// The name of the invalid parameter.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub parameter: Option<String>,
    /// The valid values, parameters or routes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    valid: Option<Valid>,
    /// The outcome of the purchase, if it started.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    outcome: Option<Outcome>,
    /// Why the purchase failed, if its request was valid.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reason: Option<Reason>,
    /// How many times the purchase retried before it failed, if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    retries: Option<u32>,
    /// The request that creates the missing product.
    #[serde(skip)]
    pub fix: Option<String>,
    /// Whether the error is permanent for this server process.
    #[serde(skip)]
    is_permanent: bool,
}

macro_rules! kinds {
    ($($constructor:ident, $status:ident, $type:literal, $title:literal;)*) => {
        $(
            pub fn $constructor(detail: impl Into<String>) -> Self {
                Self {
                    r#type: concat!("urn:locklab:problem:", $type),
                    title: $title,
                    status: StatusCode::$status.as_u16(),
                    detail: detail.into(),
                    ..Self::default()
                }
            }
        )*
    };
}

impl Problem {
    kinds! {
        invalid_parameter, BAD_REQUEST, "invalid-parameter", "Invalid parameter";
        malformed_body, BAD_REQUEST, "malformed-body", "The body is not a JSON object";
        malformed_request, BAD_REQUEST, "malformed-request", "Missing or invalid Host header";
        refused, FORBIDDEN, "refused", "Request rejected";
        unauthorized, UNAUTHORIZED, "unauthorized", "Admin token required";
        unknown_route, NOT_FOUND, "unknown-route", "Route not found";
        unknown_race, NOT_FOUND, "unknown-race", "Race not found";
        unknown_product, NOT_FOUND, "unknown-product", "Product not found";
        unknown_lease, NOT_FOUND, "unknown-lease", "Lease not found";
        method_not_allowed, METHOD_NOT_ALLOWED, "method-not-allowed",
            "Method not allowed";
        slow_body, REQUEST_TIMEOUT, "slow-body", "Request body timed out";
        body_too_large, PAYLOAD_TOO_LARGE, "body-too-large", "The body is too large";
        head_too_large, REQUEST_HEADER_FIELDS_TOO_LARGE, "head-too-large",
            "The URL or the headers are too large";
        media_type, UNSUPPORTED_MEDIA_TYPE, "unsupported-media-type", "The body is not JSON";
        race_under_way, CONFLICT, "race-under-way", "Another race is running";
        foreign_key, CONFLICT, "foreign-key", "The product's key is not Locklab's";
        sold_by_unit, CONFLICT, "sold-by-unit", "The product needs a reset for this strategy";
        key_in_use, CONFLICT, "idempotency-key-in-use", "The purchase is still in progress";
        key_reused, UNPROCESSABLE_ENTITY, "idempotency-key-reused",
            "The Idempotency-Key was used for another purchase";
        queue_full, TOO_MANY_REQUESTS, "queue-full", "The product's queue is full";
        unavailable, SERVICE_UNAVAILABLE, "unavailable", "Backend unavailable";
        silent, SERVICE_UNAVAILABLE, "silent-servers", "A server process is not responding";
        overload, SERVICE_UNAVAILABLE, "overload", "The server is overloaded";
        draining, SERVICE_UNAVAILABLE, "draining", "The server is shutting down";
        crashed, INTERNAL_SERVER_ERROR, "crashed", "Crashed by an injected fault";
        internal, INTERNAL_SERVER_ERROR, "internal", "Internal error";
    }

    /// The last part of the problem type, such as `overload`.
    pub(crate) fn kind(&self) -> &'static str {
        self.r#type.rsplit(':').next().unwrap_or_default()
    }

    pub fn status(&self) -> StatusCode {
        StatusCode::from_u16(self.status).unwrap_or_default()
    }

    /// The error message for a rejected form.
    pub fn rejection_message(&self) -> String {
        match self.status() {
            StatusCode::UNAUTHORIZED => "That is not the admin token of this server.".to_owned(),
            _ => self.detail_for_page(),
        }
    }

    /// The detail and the list of valid values. JSON has the list only in `valid`, but a page shows
    /// only the detail.
    fn detail_for_page(&self) -> String {
        match &self.valid {
            Some(Valid::OneOf(valid)) if !valid.is_empty() => {
                format!("{} (valid choices: {})", self.detail, valid.join(", "))
            }
            _ => self.detail.clone(),
        }
    }

    /// The 404 for a path that matches none of `routes`.
    pub fn no_route(path: &str, suggestion: Option<&str>, routes: &[String]) -> Self {
        let detail = format!("there is no route {path}{}", did_you_mean(suggestion));
        Self { valid: Some(Valid::OneOf(routes.to_vec())), ..Self::unknown_route(detail) }
    }

    /// The problem for an invalid parameter. `valid` lists the accepted values.
    pub fn invalid(parameter: &str, detail: impl Into<String>, valid: impl Into<Valid>) -> Self {
        let parameter = Some(parameter.to_owned());
        let valid = Some(valid.into());
        Self { parameter, valid, ..Self::invalid_parameter(detail) }
    }

    pub fn advise(mut self, advice: &str) -> Self {
        self.detail = format!("{}. {advice}", self.detail);
        self
    }

    pub fn because(self, reason: Reason) -> Self {
        Self { reason: Some(reason), ..self }
    }

    /// Marks the error as permanent, so the response has no `Retry-After`.
    pub fn permanent(self) -> Self {
        Self { is_permanent: true, ..self }
    }

    /// The problem for a product that is not found under this strategy, or at all. A reset without
    /// a strategy would also affect the product in other stores.
    pub fn absent(product: &Product, strategy: Option<StrategyId>) -> Self {
        let lock = strategy.map(|strategy| strategy.name());
        let scope = lock.map(|lock| format!(" for lock={lock}")).unwrap_or_default();
        let lock = lock.map(|lock| format!("&lock={lock}")).unwrap_or_default();
        let reset = format!("reset?product={product}&stock=1{lock}");
        let detail =
            format!("product {product} not found{scope}. To create it, send POST /{reset}");
        Self { fix: Some(reset), ..Self::unknown_product(detail) }
    }

    /// `has_backends`: whether all backends of the strategy are configured.
    pub fn failed_purchase(strategy: StrategyId, receipt: &Receipt, has_backends: bool) -> Self {
        let outcome = receipt.outcome;
        let mut problem = match (outcome, &receipt.failure) {
            (_, Some(Failure::Absent(product))) => Self::absent(product, Some(strategy)),
            (_, Some(failure @ Failure::QueueFull(_))) => Self::queue_full(failure.to_string()),
            (_, Some(failure @ Failure::SoldByUnit(_))) => Self::sold_by_unit(failure.to_string()),
            (_, Some(failure @ Failure::KeyInUse)) => Self::key_in_use(failure.to_string()),
            (_, Some(failure @ Failure::KeyReused(_))) => Self::key_reused(failure.to_string()),
            // The cause names the missing backend, and no step was tried.
            (_, Some(Failure::Backend { error: BackendError::Unavailable { cause, .. }, .. }))
                if !has_backends =>
            {
                Self::unavailable(cause.to_string())
            }
            (Outcome::Unavailable, Some(failure)) => Self::unavailable(failure.to_string()),
            (_, Some(Failure::Backend { error, .. })) if error.is_crash() => {
                Self::crashed(error.to_string())
            }
            (_, Some(failure)) => Self::internal(failure.to_string()),
            (_, None) => Self::internal("the purchase failed for an unknown reason"),
        };
        problem.outcome = Some(outcome);
        problem.reason = receipt.reason;
        problem.retries = (receipt.retries > 0).then_some(receipt.retries);
        problem
    }
}

impl From<BackendError> for Problem {
    fn from(error: BackendError) -> Self {
        if error.is_no_capacity() {
            Self::overload(error.to_string())
        } else if error.is_transient() {
            // Includes lock wait timeouts on a row, which a retry may get past.
            Self::unavailable(error.to_string())
        } else {
            Self::internal(error.to_string())
        }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status = self.status();
        let body = json::to_line(&self).unwrap_or_default();
        let mut response = (status, body).into_response();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(PROBLEM_JSON));
        match status {
            StatusCode::SERVICE_UNAVAILABLE
            | StatusCode::CONFLICT
            | StatusCode::TOO_MANY_REQUESTS
                if !self.is_permanent =>
            {
                headers.insert(header::RETRY_AFTER, RETRY_AFTER);
            }
            StatusCode::UNAUTHORIZED => {
                let bearer = HeaderValue::from_static("Bearer");
                headers.insert(header::WWW_AUTHENTICATE, bearer);
            }
            _ => {}
        }
        // Browsers get it as a page.
        let detail = self.detail_for_page();
        response.extensions_mut().insert(Self { detail, ..self });
        response
    }
}

/// The replies of a route, by status.
pub type Responses = BTreeMap<String, RefOr<openapi::Response>>;

/// Describes the replies of a route: those with a `T`, and those with a [`Problem`].
pub fn describe_responses<T: ToSchema>(successes: &[(u16, &str)], problems: &[u16]) -> Responses {
    let mut responses = BTreeMap::<String, openapi::Response>::new();
    let mut describe = |status: u16, about: &str, schema: &str, media_type: &str| {
        let content = ContentBuilder::new().schema(Some(Ref::from_schema_name(schema))).build();
        let response = responses.entry(status.to_string()).or_default();
        if !response.description.is_empty() {
            response.description.push_str(". This status can also mean: ");
        }
        response.description.push_str(about);
        response.content.insert(media_type.to_owned(), content.into());
    };
    for &(status, about) in successes {
        describe(status, about, &T::name(), "application/json");
    }
    for &status in problems {
        describe(status, about(status), &Problem::name(), PROBLEM_JSON);
    }
    responses.into_iter().map(|(status, response)| (status, RefOr::T(response))).collect()
}

/// Adds the common errors to a route's description: any route can reject a request, and some also a
/// body or an admin token. An error without a described body is a [`Problem`], which browsers get
/// as a page.
pub fn describe_problems(operation: &mut openapi::path::Operation) {
    let mut problems = vec![400, 403, 503];
    if operation.security.is_some() {
        problems.push(401);
    }
    if operation.request_body.is_some() {
        problems.extend([408, 413]);
    }
    let responses = &mut operation.responses.responses;
    for (status, problem_response) in describe_responses::<Problem>(&[], &problems) {
        responses.entry(status).or_insert(problem_response);
    }
    for (status, response) in responses {
        let RefOr::T(openapi::Response { content, .. }) = response else { continue };
        if content.is_empty() && status.as_str() >= "400" {
            let problem = Ref::from_schema_name(Problem::name());
            let problem = ContentBuilder::new().schema(Some(problem)).build();
            content.insert(PROBLEM_JSON.to_owned(), problem.into());
        }
        if content.contains_key(PROBLEM_JSON) {
            let page = ContentBuilder::new().schema(Some(String::schema())).build();
            content.entry("text/html".to_owned()).or_insert(page.into());
        }
    }
}

fn about(status: u16) -> &'static str {
    match status {
        400 => "A parameter, the body or the Host header is invalid. Nothing was changed",
        403 => {
            "The host name is not allowed, or the request came from another site. Nothing was \
             changed"
        }
        401 => "Admin token required",
        404 => "Product not found",
        409 => {
            "A purchase with this Idempotency-Key is still in progress, or the product has been sold \
                with SKIP LOCKED, and needs a reset for this strategy"
        }
        429 => "The queue is full, or the estimated waiting time exceeds `wait`. See Retry-After",
        422 => "The Idempotency-Key was used for another purchase",
        408 => "Request body timed out",
        413 => "The body is too large",
        415 => "The body is not JSON",
        500 => {
            "A backend rejected a command, an injected fault crashed the request, or an internal \
             error occurred"
        }
        _ => "A backend is down, or the server is overloaded or shutting down. See Retry-After",
    }
}

#[cfg(test)]
mod tests {
    use locklab_locks::error::Cause;

    use super::*;

    /// A transient error, such as a locked row, is a 503, which tells clients to retry.
    #[test]
    fn transient_error_is_a_503() {
        let status = |error: fn(&'static str, Cause) -> BackendError| {
            Problem::from(error("redis", "why".into())).status
        };
        assert_eq!(status(|backend, cause| BackendError::Contended { backend, cause }), 503);
        assert_eq!(status(|backend, cause| BackendError::Undone { backend, cause }), 503);
        assert_eq!(status(|backend, cause| BackendError::Unavailable { backend, cause }), 503);
        assert_eq!(status(|backend, cause| BackendError::Unknown { backend, cause }), 503);
        assert_eq!(status(|backend, cause| BackendError::Refused { backend, cause }), 500);
    }

    #[test]
    fn full_pool_does_not_blame_the_backend() {
        let problem = Problem::from(BackendError::no_capacity("redis", "the pool is full"));
        assert_eq!((problem.status, problem.r#type), (503, "urn:locklab:problem:overload"));
    }
}
