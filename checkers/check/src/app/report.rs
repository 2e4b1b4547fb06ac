//! The report: typed content, which is built once from the results, and its renderings.

mod advice_text;
mod content;
pub(crate) mod document;
mod finding_content;
mod finding_text;
pub(crate) mod finding_title;
mod gaps_and_excuses;
mod headline;
mod html;
mod json_parts;
mod junit_and_annotations;
mod lock_content;
mod lock_text;
mod lock_wording;
mod masking;
mod overview;
mod question;
mod scope;
mod short_names;
mod sql_outline;
mod sql_tree;
mod steps_text;
mod terminal;
mod text_writer;
mod transcript;
