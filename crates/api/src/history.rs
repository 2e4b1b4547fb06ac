//! `/history/{product}`: exports the recorded events of a product as JSON Lines or EDN.

use std::{convert::Infallible, sync::Arc};

use axum::{
    body::{Body, Bytes},
    extract::State,
    http::{Extensions, Uri, header},
    response::{IntoResponse, Response},
};
use futures_util::stream;
use serde::Serialize;
use utoipa::{
    IntoResponses, ToSchema,
    openapi::{
        ContentBuilder, ObjectBuilder, Ref, RefOr, ResponseBuilder,
        schema::{SchemaType, Type},
    },
};

use crate::{
    limits::client_quota::QuotaPermit,
    product_lookup::{
        ProductPath, ProductPathParam, product_from_path, product_from_query, with_audit_input,
    },
    request::{
        client::Client,
        param_table::{FORMAT, PRODUCT, STORE_STRATEGY, parameters},
        param_types::Format,
        params::Fields,
    },
    response::problem::{Problem, Responses, describe_responses},
    state::ApiState,
};
use locklab_shop::{
    history::{Event, Record, edn::edn, store_clock::StoreClock},
    product::Product,
    run_id::RunId,
    stock::AuditInput,
};

/// The chunk size of a history response, in bytes.
const CHUNK_BYTES: usize = 64 * 1024;
/// The most chunks buffered across all history responses: 256 MiB.
pub const UNSENT_CHUNKS_MAX: usize = 4_096;

const JSON_LINES: &str = "application/jsonl";
const EDN: &str = "application/edn";

parameters!(HistoryParameters: STORE_STRATEGY, FORMAT);
parameters!(HistoryQueryParameters: PRODUCT, STORE_STRATEGY, FORMAT);

/// One event of a purchase. Each line of the response holds one event.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
pub struct EventReply<'a> {
    /// The clock that the timestamps come from.
    clock: &'a str,
    /// What happened, and when.
    #[serde(flatten)]
    event: &'a Event,
    /// The order ID.
    order_id: &'a str,
    /// The ID of the server process that recorded the event.
    server: &'a str,
    /// The name of the strategy.
    lock: &'a str,
    /// The load test's `X-Run-Id`, if the client sent one.
    #[serde(skip_serializing_if = "Option::is_none")]
    run_id: Option<&'a str>,
    /// True if `fault=skip@lock-row` made the order read without `FOR UPDATE`; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    skips_row_lock: Option<bool>,
    /// The offset between this event's clock and the data store's clock; absent if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    store_clock: Option<StoreClock>,
}

/// Describes the reply in each of its formats.
pub struct HistoryReply;

impl IntoResponses for HistoryReply {
    fn responses() -> Responses {
        let text = |about: &str| {
            let schema_type = SchemaType::Type(Type::String);
            let schema = ObjectBuilder::new().schema_type(schema_type).description(Some(about));
            ContentBuilder::new().schema(Some(schema)).build()
        };
        let line = ContentBuilder::new().schema(Some(Ref::from_schema_name("EventReply"))).build();
        let response = ResponseBuilder::new()
            .description("The retained events, in chronological order")
            .content(JSON_LINES, line)
            .content(EDN, text("One operation per line, for Jepsen's checkers"));
        let problems = describe_responses::<()>(&[], &[400, 404, 500, 503]);
        let response = ("200".to_owned(), RefOr::T(response.build()));
        problems.into_iter().chain([response]).collect()
    }
}

/// Returns the recorded events of a product's purchases.
#[utoipa::path(
    get,
    path = "/history/{product}",
    tag = "evidence",
    params(ProductPathParam, HistoryParameters),
    responses(HistoryReply)
)]
pub async fn history(
    State(app): State<Arc<ApiState>>,
    path: ProductPath,
    uri: Uri,
    extensions: Extensions,
) -> Result<Response, Problem> {
    read_history(&app, product_from_path(path, &uri, HistoryParameters::ALL)?, extensions.get())
        .await
}

/// Returns the recorded events of the product given in the query string.
#[utoipa::path(
    get,
    path = "/history",
    tag = "evidence",
    params(HistoryQueryParameters),
    responses(HistoryReply)
)]
pub async fn history_by_query(
    State(app): State<Arc<ApiState>>,
    uri: Uri,
    extensions: Extensions,
) -> Result<Response, Problem> {
    read_history(&app, product_from_query(&uri, HistoryQueryParameters::ALL)?, extensions.get())
        .await
}

async fn read_history(
    app: &ApiState,
    (product, mut fields): (Product, Fields<'_>),
    client: Option<&Client>,
) -> Result<Response, Problem> {
    let store_strategy = fields.take(&STORE_STRATEGY)?;
    let format = fields.take_or_default(&FORMAT)?;
    let write = move |_, AuditInput { history, .. }| match format {
        Format::Jsonl => (JSON_LINES, lines(&history)),
        Format::Edn => (EDN, edn(&history)),
    };
    let (media_type, text) = with_audit_input(app, &product, store_strategy, write).await?;
    let text = unsent_chunks(app, client, text)?;
    Ok(([(header::CONTENT_TYPE, media_type)], text).into_response())
}

/// Streams a large text. It counts against the `unsent_chunks` quota until the client has read it.
fn unsent_chunks(app: &ApiState, client: Option<&Client>, text: String) -> Result<Body, Problem> {
    let chunks = text.len().div_ceil(CHUNK_BYTES);
    let Some(quota) = app.unsent_chunks.take(client.map(|client| client.address), chunks) else {
        return Err(Problem::overload(format!(
            "too many history downloads are still in progress (at most {} MiB unread). Finish \
             reading earlier responses, or retry later",
            (UNSENT_CHUNKS_MAX * CHUNK_BYTES) >> 20
        )));
    };
    let text = Bytes::from(text);
    let chunk = move |index: usize| {
        // Moves the permit into the closure, so it is held until the body is dropped.
        let _: &QuotaPermit = &quota;
        let start = index * CHUNK_BYTES;
        Ok::<_, Infallible>(text.slice(start..text.len().min(start + CHUNK_BYTES)))
    };
    Ok(Body::from_stream(stream::iter((0..chunks).map(chunk))))
}

fn lines(history: &[Record]) -> String {
    let mut events: Vec<EventReply<'_>> = history.iter().flat_map(replies).collect();
    // Sorts by clock first, because times from different clocks are not comparable.
    events.sort_unstable();
    // An event may be there twice: if the store's reply was lost, its record was sent again.
    events.dedup();
    let lines = events.iter().filter_map(|reply| serde_json::to_string(reply).ok());
    lines.map(|line| line + "\n").collect()
}

fn replies(record: &Record) -> impl Iterator<Item = EventReply<'_>> {
    let Record { order_id, server, clock, store_clock, lock, run_id, events, .. } = record;
    let run_id = run_id.as_ref().map(RunId::as_str);
    let store_clock = *store_clock;
    events.iter().map(move |event| EventReply {
        clock,
        event,
        order_id,
        server,
        lock,
        run_id,
        skips_row_lock: record.skips_row_lock.then_some(true),
        store_clock,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::history::examples::{granted, record, released};

    /// If the reply of the store is lost, the server sends the record again.
    #[test]
    fn duplicate_events_are_listed_once() {
        let record = record("a", "s", &[granted(1, "t", None), released(2, None, "released")]);
        let text = lines(&[record.clone(), record]);
        assert_eq!(text.lines().count(), 2, "{text}");
    }
}
