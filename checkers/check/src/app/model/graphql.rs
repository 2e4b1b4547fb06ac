//! Reads a GraphQL document. Unlike a parser, this goes on after a syntax error or a cut.

use std::iter;

/// The root fields of the operation with this name, or else of the first, without their aliases.
pub(crate) fn root_fields(document: &str, operation: Option<&str>) -> Vec<String> {
    let tokens = outer_tokens(document);
    let definitions = tokens.split(|token| *token == "}").filter_map(|definition| {
        Some(definition.split_at(definition.iter().position(|token| *token == "{")?))
    });
    let selected = definitions
        .filter(|(head, _)| matches!(head, [] | ["mutation" | "query" | "subscription", ..]))
        .min_by_key(|(head, _)| operation.is_some() && head.get(1).copied() != operation);
    let Some((_, body)) = selected else { return Vec::new() };
    let is_field = |index: &usize| {
        body[*index].starts_with(char::is_alphabetic)
            && !["@", ".", "on"].contains(&body[index - 1])
            && body.get(index + 1) != Some(&":")
    };
    (1..body.len()).filter(is_field).map(|index| body[index].to_owned()).collect()
}

/// The tokens of a GraphQL document, without arguments and without nested selections.
fn outer_tokens(document: &str) -> Vec<&str> {
    let mut parentheses = 0;
    let mut braces = 0;
    let is_outer = |token: &&str| {
        parentheses += i32::from(*token == "(");
        braces += i32::from(*token == "{");
        let is_outer = parentheses == 0 && braces <= 1;
        parentheses -= i32::from(*token == ")");
        braces -= i32::from(*token == "}");
        is_outer
    };
    tokens(document).filter(|token| !token.starts_with(['#', '"'])).filter(is_outer).collect()
}

fn tokens(mut rest: &str) -> impl Iterator<Item = &str> {
    iter::from_fn(move || next_token(&mut rest))
}

/// Takes the next comment, string, name or symbol. JSON has the same strings and symbols.
pub(crate) fn next_token<'a>(rest: &mut &'a str) -> Option<&'a str> {
    let text = rest.trim_start();
    let is_unescaped =
        |quote: &usize| (quote - text[..*quote].trim_end_matches('\\').len()).is_multiple_of(2);
    let length = match text.chars().next()? {
        '#' => text.find('\n'),
        '"' if text.starts_with("\"\"\"") => text[3..].find("\"\"\"").map(|end| end + 6),
        '"' => {
            let mut quotes = text.match_indices('"').skip(1).map(|(index, _)| index);
            quotes.find(is_unescaped).map(|end| end + 1)
        }
        first if is_name_character(first) => text.find(|it| !is_name_character(it)),
        first => Some(first.len_utf8()),
    };
    let (token, following) = text.split_at(length.unwrap_or(text.len()));
    *rest = following;
    Some(token)
}

/// A variable and a negative number count as names.
pub(crate) fn is_name_character(character: char) -> bool {
    character.is_alphanumeric() || "_-$".contains(character)
}
