//! The JSON API of the shop, from the accept loop to the handler of `/purchase`.
//!
//! This is the part of the server that runs under load, so `make run` optimizes it, unlike the
//! pages in `locklab-server`.
//!
//! Internal to Locklab: any version may change or remove these items.

pub mod history;
pub mod limits;
pub mod listener;
pub mod middleware;
pub mod product;
pub mod product_lookup;
pub mod purchase;
pub mod request;
pub mod response;
pub mod scrape;
pub mod service;
pub mod state;

use std::sync::Arc;

use utoipa_axum::{router::OpenApiRouter, routes};

use self::state::ApiState;

/// The routes of the API, with their description.
pub fn routes() -> OpenApiRouter<Arc<ApiState>> {
    OpenApiRouter::default()
        .routes(routes!(purchase::purchase, purchase::purchase_by_url))
        .routes(routes!(product::reset, product::reset_by_url))
        .routes(routes!(product::stock))
        .routes(routes!(product::stock_by_query))
        .routes(routes!(product::audit))
        .routes(routes!(product::audit_by_query))
        .routes(routes!(history::history))
        .routes(routes!(history::history_by_query))
}
