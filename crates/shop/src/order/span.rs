//! Tracing spans of a purchase, following OpenTelemetry's conventions. All have level TRACE and a
//! dedicated target, so they cost nothing unless spans are collected.

use std::{fmt::Display, mem, thread};

use opentelemetry::{
    Context, TraceId,
    propagation::{Extractor, TextMapPropagator},
    trace::TraceContextExt,
};
use opentelemetry_sdk::propagation::TraceContextPropagator;
use tracing::{Level, Span, field::Empty, trace_span};
use tracing_opentelemetry::OpenTelemetrySpanExt;

use crate::{
    order::{Order, receipt::Receipt},
    product::Product,
    run_id::RunId,
};

/// The target of all spans, by which collectors select them.
pub const TARGET: &str = "locklab::span";
const ROUTE: &str = "/purchase";

/// The span that the client's `traceparent` header names (W3C Trace Context), if spans are
/// collected. An invalid header is ignored, as the standard demands.
#[must_use]
pub fn parent(headers: &dyn Extractor) -> Option<Context> {
    let is_collected = tracing::span_enabled!(target: TARGET, Level::TRACE);
    is_collected.then(|| TraceContextPropagator::new().extract(headers))
}

/// The span of a whole purchase by an HTTP request with this method, as a child of the client's
/// span.
#[must_use]
pub fn request(order: &Order, method: &str, parent: Option<Context>) -> Span {
    let span = trace_span!(
        target: TARGET,
        "purchase",
        otel.name = format_args!("{method} {ROUTE}"),
        otel.kind = "server",
        http.request.method = method,
        http.route = ROUTE,
        http.response.status_code = Empty,
        url.scheme = "http",
        url.path = ROUTE,
        "error.type" = Empty,
        lock = order.strategy.name(),
        product = %order.items[0].product,
        order_id = order.id.as_str(),
        run_id = order.run_id.as_ref().map(RunId::as_str),
        outcome = Empty,
        retries = Empty,
        otel.status_code = Empty,
        otel.status_description = Empty,
    );
    if let Some(parent) = parent {
        // Fails only if no spans are collected.
        span.set_parent(parent).ok();
    }
    span
}

/// Records on the current span, which must be that of a purchase, how the purchase ended.
pub fn end(receipt: &Receipt) {
    // Collectors get unsigned numbers as text, and could not compare them.
    let retries = i64::from(receipt.retries);
    Span::current().record("outcome", <&str>::from(receipt.outcome)).record("retries", retries);
}

/// A purchase that has no result yet. If this is dropped, it never gets one: it has panicked, or
/// was cancelled. The current span, which must be that of the purchase, then says so.
pub struct Unanswered;

impl Unanswered {
    /// Records on the current span, which must be that of the purchase, the status of the reply.
    /// Only a 5xx is a server error; `detail` says what went wrong then.
    pub fn answer(self, status: u16, detail: &str) {
        mem::forget(self);
        Span::current().record("http.response.status_code", i64::from(status));
        if status >= 500 {
            fail(&status, detail);
        }
    }
}

impl Drop for Unanswered {
    fn drop(&mut self) {
        if thread::panicking() {
            fail(&"panic", "the purchase panicked; see the log");
        } else {
            fail(&"cancelled", "the server cancelled the purchase");
        }
    }
}

/// Marks the current span as failed.
fn fail(kind: &dyn Display, detail: &str) {
    let span = Span::current();
    span.record("error.type", tracing::field::display(kind));
    span.record("otel.status_code", "ERROR").record("otel.status_description", detail);
}

/// The id of the trace that the current span belongs to, if the span is collected.
#[must_use]
pub fn trace_id() -> Option<String> {
    let context = Span::current().context();
    let trace = context.span().span_context().trace_id();
    (trace != TraceId::INVALID).then(|| trace.to_string())
}

macro_rules! steps {
    ($($(#[$about:meta])* $name:ident;)*) => {
        $($(#[$about])* #[must_use] pub fn $name() -> Span {
            trace_span!(target: TARGET, stringify!($name))
        })*
    };
}

steps! {
    /// The span of reading the stock.
    read;
    /// The span of the work between read and write.
    work;
    /// The span of writing, from sending the write to its reply.
    write;
    /// The span of a take, which checks and reduces the stock in one step.
    take;
    /// The span of an order in the queue, from sending its ticket to its result.
    queue;
}

/// The span of getting the lock of a product, or giving up.
#[must_use]
pub fn acquire(product: &Product) -> Span {
    trace_span!(target: TARGET, "acquire", %product, retries = Empty)
}

/// The span of releasing the lock of a product.
#[must_use]
pub fn release(product: &Product) -> Span {
    trace_span!(target: TARGET, "release", %product)
}
