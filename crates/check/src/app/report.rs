//! The report: typed content, which is built once from the results, and its renderings.

mod advice;
mod cases;
mod content;
pub(crate) mod document;
mod harm;
mod html;
mod parts;
mod scope;
mod summary;
mod text;
mod transcript;
