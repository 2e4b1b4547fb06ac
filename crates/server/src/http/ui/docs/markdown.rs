//! Renders a page of the manual as HTML, and splits it into sections for the contents and search.

use maud::html;
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use crate::http::ui::{self, assets};

pub struct Document {
    pub html: String,
    /// The first one is the text between the title and the next heading.
    pub sections: Vec<Section>,
    /// The table rows that define something, such as a term. Their text is in no section.
    pub definitions: Vec<Section>,
}

pub struct Section {
    pub level: HeadingLevel,
    pub heading: String,
    pub anchor: String,
    /// The plain text up to the next heading.
    pub text: String,
}

/// If the page `defines`, each row of a table of terms, strategies, outcomes or statuses is a definition.
pub fn render(markdown: &str, defines: bool) -> Document {
    let mut parser = Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter();
    let mut events = Vec::new();
    let mut sections = Vec::<Section>::new();
    let raw = |html: String| Event::InlineHtml(html.into());
    let mut definitions = Vec::<Section>::new();
    let mut is_linked = true;
    let mut is_defining_table = false;
    let mut is_in_definition = false;
    while let Some((event, range)) = parser.next() {
        // The events up to the end of the element that this one starts.
        let mut until = |end: TagEnd| -> Vec<Event<'_>> {
            parser.by_ref().map(|(it, _)| it).take_while(|it| *it != Event::End(end)).collect()
        };
        let mut text = plain_text(std::slice::from_ref(&event));
        match event {
            Event::Start(Tag::Heading { level, .. }) => {
                let inner = until(TagEnd::Heading(level));
                let heading = plain_text(&inner);
                let anchor = anchor(&heading, &sections);
                events.push(raw(format!("<{level} id=\"{anchor}\"><a href=\"#{anchor}\">")));
                events.extend(inner);
                events.push(raw(format!("</a></{level}>")));
                sections.push(Section { level, heading, anchor, text: String::new() });
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                let language = if let CodeBlockKind::Fenced(name) = &kind { &**name } else { "" };
                text = plain_text(&until(TagEnd::CodeBlock));
                events.push(raw(ui::code_block(language, text.trim_end()).into_string()));
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                let path = assets::path(dest_url.trim_start_matches("images/"));
                let alt = plain_text(&until(TagEnd::Image));
                let figure = html! {
                    a.figure href=(path) aria-label=(alt) { img src=(path) alt=(alt); }
                };
                events.push(raw(figure.into_string()));
            }
            // Escapes quotes too, so that `route="/purchase"` is not rewritten as a link.
            Event::Code(code) => events.push(raw(html! { code { (&*code) } }.into_string())),
            Event::Text(text) if text.contains('–') => events.push(raw(unbroken_ranges(&text))),
            Event::Start(Tag::Table(_)) => {
                events.extend([raw("<div class=\"wide\">".to_owned()), event]);
            }
            Event::Start(Tag::TableHead) => {
                let first = first_cell(&markdown[range]);
                is_defining_table =
                    defines && ["term", "strategy", "outcome", "status"].contains(&&*first);
                events.push(event);
            }
            Event::Start(Tag::TableRow) if is_defining_table => {
                let heading = first_cell(&markdown[range]);
                let anchor = anchor(&heading, &definitions);
                // The anchor goes into the first cell.
                events.extend([event, Event::Start(Tag::TableCell)]);
                parser.next();
                events.push(raw(html! { span.definition id=(anchor) {} }.into_string()));
                let level = HeadingLevel::H6;
                definitions.push(Section { level, heading, anchor, text: String::new() });
                is_in_definition = true;
            }
            Event::End(TagEnd::TableRow) => {
                is_in_definition = false;
                events.push(event);
            }
            Event::End(TagEnd::Table) => events.extend([event, raw("</div>".to_owned())]),
            Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
                let target = served_link(&dest_url);
                is_linked = target.is_some();
                let link = target.map(|it| Tag::Link { link_type, dest_url: it.into(), title, id });
                events.extend(link.map(Event::Start));
            }
            Event::End(TagEnd::Link) if !is_linked => {}
            event => events.push(event),
        }
        let owner = if is_in_definition { &mut definitions } else { &mut sections };
        if let Some(section) = owner.last_mut() {
            section.text.push_str(&text);
        }
    }
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events.into_iter());
    Document { html, sections, definitions }
}

/// The text of the first cell of a table row in Markdown.
fn first_cell(row: &str) -> String {
    row.trim_start_matches('|').split('|').next().unwrap_or_default().trim().replace('`', "")
}

/// The text as HTML, with each range such as `10–11` on one line. Browsers break after a dash.
fn unbroken_ranges(text: &str) -> String {
    let html = html! {
        @for (index, word) in text.split(' ').enumerate() {
            @if index > 0 { " " }
            @if word.contains('–') { span.range { (word) } } @else { (word) }
        }
    };
    html.into_string()
}

/// The text of these events, without markup.
fn plain_text(events: &[Event<'_>]) -> String {
    let fragments = events.iter().map(|event| match event {
        Event::Text(text) | Event::Code(text) => &**text,
        Event::SoftBreak | Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableCell) => " ",
        _ => "",
    });
    fragments.collect()
}

/// The target of a link on this server. `None` for a file of the repository that is not served.
fn served_link(link: &str) -> Option<String> {
    if !link.starts_with("../") {
        return Some(link.to_owned());
    }
    let path = link.trim_start_matches("../");
    match path.strip_prefix("load-tests/README.md") {
        Some(anchor) => Some(format!("load-tests.md{anchor}")),
        None => path.trim_start_matches("checkers/").strip_prefix("docs/").map(str::to_owned),
    }
}

/// The id of a heading, by the same rules as on GitHub.
fn anchor(heading: &str, earlier: &[Section]) -> String {
    let slug = heading.to_lowercase().replace(' ', "-");
    let slug: String =
        slug.chars().filter(|it| it.is_alphanumeric() || "-_".contains(*it)).collect();
    match earlier.iter().filter(|it| it.heading == heading).count() {
        0 => slug,
        repeats => format!("{slug}-{repeats}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_served_pages_are_linked() {
        let links = "[a](../README.md) [b](http.md) [c](../docs/http.md) \
                     [d](../load-tests/README.md#x) [e](../checkers/docs/check.md) \
                     [f](../../docs/http.md) [g](../checkers/README.md)";
        let expected = "<p>a <a href=\"http.md\">b</a> <a href=\"http.md\">c</a> \
                        <a href=\"load-tests.md#x\">d</a> <a href=\"check.md\">e</a> \
                        <a href=\"http.md\">f</a> g</p>\n";
        assert_eq!(render(links, false).html, expected);
    }

    #[test]
    fn ranges_are_not_broken() {
        let expected = "<p>a &lt; 5 <span class=\"range\">(4–6)</span> ms</p>\n";
        assert_eq!(render("a < 5 (4–6) ms", false).html, expected);
    }

    #[test]
    fn repeated_headings_get_distinct_anchors() {
        let sections = render("# Title\n## A `b`\none\n## A `b`\ntwo", false).sections;
        let found: Vec<_> = sections.iter().map(|it| (&*it.anchor, it.text.trim())).collect();
        assert_eq!(found, [("title", ""), ("a-b", "one"), ("a-b-1", "two")]);
    }
}
