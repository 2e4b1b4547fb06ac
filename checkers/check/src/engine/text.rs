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

/// A text of at most `max` characters, without the words in its middle.
pub(crate) fn elide(text: &str, max: usize) -> String {
    let mut is_quoted = false;
    let ends_word = |character: char| {
        is_quoted ^= character == '\'';
        !is_quoted && " ,&".contains(character)
    };
    if text.chars().count() <= max {
        return text.to_owned();
    }
    without_middle(&Vec::from_iter(text.split_inclusive(ends_word)), max, " … ")
}

/// A value of at most `max` characters. It keeps whole words at both ends, as of a path.
pub(crate) fn abbreviate(value: &str, max: usize) -> String {
    if value.chars().count() <= max {
        return value.to_owned();
    }
    without_middle(
        &Vec::from_iter(value.split_inclusive(|it: char| !it.is_alphanumeric() && it != '_')),
        max,
        "…",
    )
}

/// Only a text without any word that fits is cut inside one.
fn without_middle(words: &[&str], max: usize, ellipsis: &str) -> String {
    let fitting = |words: &mut dyn Iterator<Item = &&str>, room: usize| {
        let rooms = words.scan(room, |room, word| {
            room.checked_sub(word.chars().count()).map(|left| *room = left)
        });
        rooms.count()
    };
    let room = max.saturating_sub(ellipsis.chars().count());
    // The end of a text that was cut before is no whole word.
    let tail_room =
        if words.last().is_some_and(|last| last.ends_with('…')) { 0 } else { room * 2 / 5 };
    let tail = words[words.len() - fitting(&mut words.iter().rev(), tail_room)..].concat();
    let head = words[..fitting(&mut words.iter(), room - tail.chars().count())].concat();
    if !head.contains(char::is_alphanumeric) {
        return shorten(&words.concat(), max);
    }
    let parts = [head.trim_end_matches([' ', '…']), ellipsis, tail.trim_start_matches([' ', '…'])];
    parts.concat().trim_end().to_owned()
}

/// Joins the first few items, and counts the others.
pub(crate) fn list(mut items: Vec<String>) -> String {
    let more = items.len().saturating_sub(LISTED_MAX);
    items.truncate(LISTED_MAX);
    items.join(", ") + &if more > 0 { format!(" and {more} more") } else { String::new() }
}
