//! Reads the variables of a `.env` file.

/// Skips what it does not understand: each framework has its own syntax.
pub(crate) fn parse(text: &str) -> Vec<(String, String)> {
    let variable = |line: &str| {
        let (name, value) = line.trim().trim_start_matches("export ").split_once('=')?;
        let name = name.trim();
        let is_name =
            !name.is_empty() && name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_');
        is_name.then(|| (name.to_owned(), unquoted(value.trim()).to_owned()))
    };
    text.trim_start_matches('\u{feff}').split(['\n', '\r']).filter_map(variable).collect()
}

/// A value without its quotes, and without a comment after it.
fn unquoted(text: &str) -> &str {
    match text.chars().next() {
        Some(quote @ ('"' | '\'')) => text[1..].split(quote).next().unwrap_or_default(),
        _ => text.split(" #").next().unwrap_or_default().trim_end(),
    }
}
