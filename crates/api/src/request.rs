//! Request parsing: the parameters of the API, their types and their validation.

pub mod client;
pub mod param_table;
pub mod param_types;
pub mod params;
pub mod path_param;
mod strict_json;
