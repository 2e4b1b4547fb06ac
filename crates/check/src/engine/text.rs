//! Shortens texts and lists for display.

/// The most names of a list that are displayed.
const LISTED_MAX: usize = 12;

/// A text on one line, of at most `max` characters.
pub(crate) fn shorten(text: &str, max: usize) -> String {
    let visible = text.trim().chars().map(|it| if it.is_control() { ' ' } else { it });
    let mut short: Vec<char> = visible.take(max + 1).collect();
    if short.len() > max {
        short.splice(max - 1.., ['…']);
    }
    short.into_iter().collect()
}

/// A text of at most `max` characters, without its middle.
pub(crate) fn elide(text: &str, max: usize) -> String {
    let length = text.chars().count();
    if length <= max {
        return text.to_owned();
    }
    let kept = max.saturating_sub(3);
    let head: String = text.chars().take(kept - kept * 3 / 10).collect();
    let tail: String = text.chars().skip(length - kept * 3 / 10).collect();
    // A part of a word would read like another word.
    let is_short = |part: &str| part.len() <= kept / 5;
    let head = head.rsplit_once(' ').filter(|(_, part)| is_short(part)).map_or(&*head, |it| it.0);
    let tail = tail.split_once(' ').filter(|(part, _)| is_short(part)).map_or(&*tail, |it| it.1);
    // The text may already have an ellipsis there.
    format!("{} … {}", head.trim_end_matches([' ', '…']), tail.trim_start_matches([' ', '…']))
}

/// Joins the first few items, and counts the others.
pub(crate) fn list(mut items: Vec<String>) -> String {
    let more = items.len().saturating_sub(LISTED_MAX);
    items.truncate(LISTED_MAX);
    items.join(", ") + &if more > 0 { format!(" and {more} more") } else { String::new() }
}
