//! What the user asks for: the flags, `locklab.toml`, and the commands that write a first project.

pub(crate) mod accepted;
pub(crate) mod cli_flags;
pub(crate) mod database_kind;
pub(crate) mod example;
pub(crate) mod ignored_data;
pub(crate) mod init;
pub(crate) mod jobs;
pub(crate) mod operation;
pub(crate) mod operation_pair;
pub(crate) mod prerequisites;
pub(crate) mod rails_databases;
pub(crate) mod recorded_request;
mod request_body;
pub(crate) mod request_template;
pub(crate) mod secrets;
pub(crate) mod server_url;
pub(crate) mod settings;
pub(crate) mod stub_reply;
mod toml_depth;
pub(crate) mod toml_file;
mod toml_text;
pub(crate) mod unused_options;
