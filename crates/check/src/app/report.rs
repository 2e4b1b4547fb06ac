//! The report: typed content, which is built once from the results, and its renderings.

mod advice;
mod ci_cases;
mod content;
mod coverage;
pub(crate) mod document;
mod finding_title;
mod html;
mod json_parts;
mod scope;
mod summary;
mod terminal;
mod transcript;
