//! A numbered menu on the terminal. dialoguer's menu ignores digits, so a number followed by Enter
//! would select its first item.

use std::io;

use dialoguer::console::{Key, Term, truncate_str};

/// Shows the labels until the user selects one, by number or with the arrow keys. Blocks.
pub fn select(term: &Term, labels: &[&str]) -> io::Result<usize> {
    let count = labels.len();
    let index_of =
        |typed: &str| typed.parse::<usize>().ok()?.checked_sub(1).filter(|index| *index < count);
    let mut selected = 0;
    let mut typed = String::new();
    let mut error = None;
    term.hide_cursor()?;
    loop {
        let status = error.take().unwrap_or_else(|| format!("Number or arrow keys: {typed}"));
        draw(term, labels, selected, &status)?;
        let key = term.read_key()?;
        term.clear_last_lines(count + 1)?;
        match key {
            Key::Enter | Key::Char(' ') if typed.is_empty() || index_of(&typed).is_some() => {
                term.show_cursor()?;
                return Ok(selected);
            }
            Key::Enter | Key::Char(' ') => {
                error = Some(format!("{typed:?} is invalid: type 1 to {count}"));
                typed.clear();
            }
            // Within a word, `j` and `k` are letters.
            Key::Char(letter @ ('j' | 'k')) if !typed.is_empty() => typed.push(letter),
            Key::ArrowDown | Key::Tab | Key::Char('j') => {
                selected = (selected + 1) % count;
                typed.clear();
            }
            Key::ArrowUp | Key::BackTab | Key::Char('k') => {
                selected = (selected + count - 1) % count;
                typed.clear();
            }
            Key::Backspace => {
                typed.pop();
            }
            Key::Char(character) if !character.is_control() => typed.push(character),
            _ => {}
        }
        selected = index_of(&typed).unwrap_or(selected);
    }
}

fn draw(term: &Term, labels: &[&str], selected: usize, status: &str) -> io::Result<()> {
    // A line that wraps would leave a copy when the menu is redrawn.
    let width = usize::from(term.size().1).saturating_sub(1).max(8);
    let items = labels.iter().enumerate().map(|(index, label)| {
        format!("{} {}. {label}", if index == selected { '>' } else { ' ' }, index + 1)
    });
    items
        .chain([format!("  {status}")])
        .try_for_each(|line| term.write_line(&truncate_str(&line, width, "...")))
}
