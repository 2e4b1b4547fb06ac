//! What a program sends to a server, parsed as far as the search needs, and the server's reply.

pub(crate) mod catalog;
pub(crate) mod dialect;
pub(crate) mod footprint;
pub(crate) mod parsed;
pub(crate) mod reply;
pub(crate) mod sql_facts;
#[cfg(test)]
#[cfg(feature = "sql-parser-test")]
mod sql_parser_tests;
pub(crate) mod sql_tokenizer;
