//! Items that exist only so that programs written against earlier releases compile.

pub use crate::{http_client as client, http_client::connect_address as nearby};
pub use locklab_cli as cli;
