//! Reads the variables of a `.env` file.

const LINE_ENDS: [char; 2] = ['\n', '\r'];

/// Skips what it does not understand: each framework has its own syntax.
pub(crate) fn parse(text: &str) -> Vec<(String, String)> {
    let mut variables = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let line = rest.split(LINE_ENDS).next().unwrap_or_default();
        if let Some((left, _)) = line.split_once('=')
            && let Some(name) = name(left)
        {
            let (value, after) = value(rest[left.len() + 1..].trim_start_matches([' ', '\t']));
            variables.push((name.to_owned(), value.to_owned()));
            rest = after;
        }
        rest = rest.split_once(LINE_ENDS).unwrap_or_default().1;
    }
    variables
}

fn name(text: &str) -> Option<&str> {
    let name = text.trim().trim_start_matches("export ").trim();
    let is_name = name.chars().all(|it| it.is_ascii_alphanumeric() || it == '_');
    (is_name && !name.is_empty()).then_some(name)
}

/// A value without its quotes or a comment, and the text after it. A quoted one may have several
/// lines, and keeps its escapes.
fn value(text: &str) -> (&str, &str) {
    if let Some(quote @ ('"' | '\'' | '`')) = text.chars().next() {
        let mut is_escaped = false;
        let is_end = |character: char| {
            let is_end = character == quote && !is_escaped;
            is_escaped = quote == '"' && character == '\\' && !is_escaped;
            is_end
        };
        if let Some(parts) = text[1..].split_once(is_end) {
            return parts;
        }
    }
    let (line, rest) = text.split_at(text.find(LINE_ENDS).unwrap_or(text.len()));
    (line.split(" #").next().unwrap_or_default().trim_end(), rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values(text: &str) -> Vec<String> {
        parse(text).into_iter().map(|(_, value)| value).collect()
    }

    #[test]
    fn a_comment_is_no_part_of_a_value() {
        let text = "A=\"x?y=1\" # local\nB=redis://h/1 # cache\nC='a # b'\nD=a#b\nE=\n# F=1";
        assert_eq!(values(text), ["x?y=1", "redis://h/1", "a # b", "a#b", ""]);
    }

    #[test]
    fn a_quoted_value_ends_at_its_closing_quote() {
        let text = "A=\"one\r\ntwo==\"\r\nB = \"a\\\"b\"\nC='c\\'\nD=last";
        assert_eq!(values(text), ["one\r\ntwo==", "a\\\"b", "c\\", "last"]);
    }
}
