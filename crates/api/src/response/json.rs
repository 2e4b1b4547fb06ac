//! JSON responses. Each ends with a newline, which keeps the output of repeated `curl` calls
//! readable.

use axum::{
    body::Body,
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use serde::Serialize;

/// A reply whose body is a value as JSON.
pub struct Json<T>(pub T);

impl<T: Serialize> IntoResponse for Json<T> {
    fn into_response(self) -> Response {
        let Ok(line) = to_line(&self.0) else {
            // All our replies can be serialized, so this case needs no body.
            return StatusCode::INTERNAL_SERVER_ERROR.into_response();
        };
        let mut response = Response::new(Body::from(line));
        let json = HeaderValue::from_static("application/json");
        // A purchase ends up with seven headers, one more than a new map holds before it grows.
        response.headers_mut().reserve(7);
        response.headers_mut().insert(header::CONTENT_TYPE, json);
        response
    }
}

/// The JSON text of a value, with a line feed at its end.
pub(crate) fn to_line(value: &impl Serialize) -> serde_json::Result<Vec<u8>> {
    let mut line = Vec::with_capacity(512);
    serde_json::to_writer(&mut line, value)?;
    line.push(b'\n');
    Ok(line)
}
