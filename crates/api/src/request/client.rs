//! What a request says about its client.

use std::net::IpAddr;

use axum::http::{HeaderMap, header};

#[derive(Debug, Clone, Copy)]
pub struct Client {
    pub address: IpAddr,
    /// Whether this connection is over the limit, and so only serves health checks.
    pub is_overflow: bool,
}

/// The most connections that are open at once. The operating system may allow fewer.
pub const CONNECTIONS_MAX: usize = 10_000;

/// Whether the client prefers HTML to JSON, by the quality values of `Accept`. JSON wins a tie.
pub fn wants_html(headers: &HeaderMap) -> bool {
    let weight = |media_type: &str| {
        let accepted = headers.get_all(header::ACCEPT).iter().filter_map(|it| it.to_str().ok());
        let weights = accepted.flat_map(|it| it.split(',')).filter_map(|range| {
            let mut parts = range.split(';').map(str::trim);
            parts.next().filter(|it| it.eq_ignore_ascii_case(media_type))?;
            let weight = parts.find_map(|it| it.strip_prefix("q=").or(it.strip_prefix("Q=")));
            Some(weight.map_or(1.0, |it| it.trim().parse::<f32>().unwrap_or(1.0)))
        });
        weights.fold(0.0, f32::max)
    };
    let page = weight("text/html");
    page > 0.0 && page > weight("application/json")
}
