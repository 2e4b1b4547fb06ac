//! Records the requests of ordinary use, each with the state before it, and selects those that are
//! worth checking.

pub(crate) mod clients;
mod fixtures;
mod procedures;
mod queue;
pub(crate) mod recorder;
mod relayed_request;
mod request_fields;
pub(crate) mod request_pairs;
mod routes;
pub(crate) mod row_use;
pub(crate) mod saved_requests;
pub(crate) mod selection;
mod variants;
