//! What the user's programs send to the proxies, and the gate at which it is held.

pub(crate) mod catalog;
pub(crate) mod exchange;
pub(crate) mod gate;
pub(crate) mod idle;
pub(crate) mod reply;
pub(crate) mod session;
pub(crate) mod sql_text;
pub(crate) mod statement;
