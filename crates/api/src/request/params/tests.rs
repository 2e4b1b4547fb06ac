//! Tests of parameter precedence, body parsing and the body timeout.

use std::convert::Infallible;

use axum::http::Request;
use futures_util::stream;
use serde_json::json;

use super::*;
use crate::request::param_table::{DELAY, FAULT};

const KNOWN: Parameters = &[&DELAY.any, &FAULT.any];

/// The head of a request with this query, whose body is JSON.
fn head(query: &str) -> Parts {
    let request = Request::post(format!("/purchase?{query}"));
    let request = request.header(header::CONTENT_TYPE, "application/json");
    request.body(()).unwrap().into_parts().0
}

/// An endless body times out, and the error states the timeout.
#[tokio::test(start_paused = true)]
async fn slow_body_times_out() {
    let endless = Body::from_stream(stream::pending::<Result<Vec<u8>, Infallible>>());
    let read = time::timeout(BODY_TIMEOUT * 2, read_bytes(endless)).await;
    let error = read.expect("the read ends by itself").unwrap_err();
    assert!(error.detail.contains("within 10 s"), "{}", error.detail);
}

/// An invalid body value is reported even if the query overrides it.
#[tokio::test]
async fn values_that_the_query_overrides_are_checked_too() {
    let head = head("fault=crash@write");
    for (overridden, is_valid) in [("crash@read", true), ("crash@nowhere", false)] {
        let body = Body::from(json!({ "fault": [overridden] }).to_string());
        let mut fields = Fields::read(&head, body, KNOWN).await.unwrap();
        assert_eq!(fields.take_all(&FAULT).is_ok(), is_valid, "{overridden}");
    }
}

/// Bodies come from files, from forms and from typed clients.
#[tokio::test]
async fn a_body_is_read_as_programs_write_it() {
    let read = async |body: &[u8], encoding: Option<&'static str>| {
        let mut head = head("");
        if let Some(encoding) = encoding {
            head.headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static(encoding));
        }
        let fields = Fields::read(&head, Body::from(body.to_vec()), KNOWN).await;
        fields.map(|mut fields| fields.take(&DELAY).unwrap().unwrap().0).map_err(|it| it.detail)
    };
    let five = Ok(Duration::from_micros(5));
    assert_eq!(read(b"{\"delay\": 5}", Some("identity")).await, five);
    assert_eq!(read(b"\xEF\xBB\xBF{\"delay\": \"5\"}", None).await, five);
    let wide: Vec<u8> = "\u{feff}{}".encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert!(read(&wide, None).await.unwrap_err().contains("UTF-8"));
    assert!(read(b"\x1f\x8b\x08\0", Some("gzip")).await.unwrap_err().contains("Content-Encoding"));
}

/// The assumed unit must be reported for the effective value.
#[tokio::test]
async fn assumed_unit_is_reported_for_the_query_value() {
    let head = head("delay=5");
    let body = Body::from(json!({ "delay": 7 }).to_string());
    let mut fields = Fields::read(&head, body, KNOWN).await.unwrap();
    assert_eq!(fields.bare(DELAY.name).as_deref(), Some("5"));
    assert_eq!(fields.take(&DELAY).unwrap().unwrap().0, Duration::from_micros(5));
}

#[test]
fn pairs_are_decoded_like_a_form() {
    for pair in
        ["", "=", "a", "a=", "=b", "a=b", "a=b=c", "a+b=c+d", "%61=%3D", "a=%", "a=%ff", "é=ü"]
    {
        assert_eq!(decode_pair(pair), form_urlencoded::parse(pair.as_bytes()).next(), "{pair:?}");
    }
}
