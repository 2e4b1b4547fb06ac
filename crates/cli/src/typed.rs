//! Tells a flag that the user typed from a variable or a default.

use clap::{ArgMatches, parser::ValueSource};

/// The value of a flag on the command line, with the items of a list joined by commas. An empty
/// value counts as missing, because deployments pass unset variables as empty flags.
///
/// In a debug build, clap panics if the command has no flag with this id.
pub(super) fn typed(matches: &ArgMatches, id: &str) -> Option<String> {
    let values = matches.get_raw(id)?.filter(|it| !it.is_empty()).map(|it| it.to_string_lossy());
    let text = Vec::from_iter(values).join(",");
    (!text.is_empty() && matches.value_source(id) == Some(ValueSource::CommandLine)).then_some(text)
}

pub(super) fn is_typed(matches: &ArgMatches, id: &str) -> bool {
    typed(matches, id).is_some()
}
