//! What the user asks for: the flags, `locklab.toml`, and the commands that write a first project.

pub(crate) mod args;
pub(crate) mod example;
mod file;
pub(crate) mod ignore;
pub(crate) mod init;
pub(crate) mod operation;
pub(crate) mod server_url;
pub(crate) mod settings;
pub(crate) mod text_file;
