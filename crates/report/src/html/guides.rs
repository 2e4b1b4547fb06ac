//! Embeds the pages of the manual that a report links to, so that a report file needs no server.

use std::{collections::BTreeMap, sync::OnceLock};

use maud::{Html, html};

/// Renders the page with this file name as self-contained HTML, with relative links to other pages.
type Manual = fn(&str) -> Option<String>;

static MANUAL: OnceLock<Manual> = OnceLock::new();

/// Sets the manual, which a higher package contains. Without one, guides are named but not linked.
pub fn set_manual(manual: Manual) {
    MANUAL.get_or_init(|| manual);
}

/// The guides in a report file, by file name.
pub(super) struct Guides(BTreeMap<String, String>);

impl Guides {
    pub(super) fn linked_from(result: &str) -> Self {
        Self::load(result, |name| MANUAL.get().and_then(|manual| manual(name)))
    }

    fn load(result: &str, manual: Manual) -> Self {
        let links = result.split(" href=\"/docs/").skip(1);
        let names = links.filter_map(|link| link.split(['#', '"']).next());
        Self(names.filter_map(|name| Some((name.to_owned(), manual(name)?))).collect())
    }

    /// Points the result's links to the manual at the embedded guides.
    pub(super) fn relink(&self, result: &str) -> Html {
        replace_links(result, |target| match target.strip_prefix("/docs/") {
            Some(page) => self.link(page).unwrap_or_default(),
            None => href(target),
        })
    }

    /// The guides. The stylesheet shows one only while a link points into it.
    pub(super) fn render(&self) -> Html {
        html! {
            @for (name, page) in &self.0 {
                section.guide.panel id=(name) {
                    p.kicker { "From the manual: docs/" (name) }
                    div.manual { (self.scoped(name, page)) }
                    p { a href="#" { "Back to the report" } }
                }
            }
        }
    }

    /// Prefixes a guide's ids with its name, and unlinks what only a server has.
    fn scoped(&self, name: &str, page: &str) -> Html {
        let page = page.replace(" id=\"", &format!(" id=\"{name}:"));
        replace_links(&page, |target| match target {
            _ if target.starts_with("https://") => href(target),
            _ if target.starts_with('#') => {
                self.link(&format!("{name}{target}")).unwrap_or_default()
            }
            _ if target.contains('/') => String::new(),
            _ => self.link(target).unwrap_or_else(|| format!(" data-page=\"docs/{target}\"")),
        })
    }

    /// The `href` attribute for a target such as `failover.md#lost-sales`, if that guide is here.
    fn link(&self, target: &str) -> Option<String> {
        let name = target.split_once('#').map_or(target, |(name, _)| name);
        self.0.contains_key(name).then(|| href(&format!("#{}", target.replace('#', ":"))))
    }
}

fn href(target: &str) -> String {
    format!(" href=\"{target}\"")
}

/// Replaces each `href` attribute. A user's text cannot pass for one, as its quotes are escaped.
fn replace_links(html: &str, attribute: impl Fn(&str) -> String) -> Html {
    let mut replaced = String::new();
    let mut rest = html;
    while let Some((before, link)) = rest.split_once(" href=\"")
        && let Some((target, after)) = link.split_once('"')
    {
        replaced.extend([before, &attribute(target)]);
        rest = after;
    }
    Html::from_already_escaped(replaced + rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<h2 id=\"x\"><a href=\"#x\">1</a></h2><a href=\"b.md#y\">2</a>\
        <a href=\"http://127.0.0.1:8080/which\">3</a><a href=\"https://redis.io/\">4</a>";

    #[test]
    fn links_lead_into_the_file_or_are_text() {
        let result = html! {
            a href="/docs/a.md#x" { "1" } a href="/docs/a.md" { "2" } a href="/docs/c.md" { "3" }
            " href=\"/docs/b.md\""
        }
        .into_string();
        let guides = Guides::load(&result, |name| (name != "c.md").then(|| PAGE.to_owned()));
        let relinked = "<a href=\"#a.md:x\">1</a><a href=\"#a.md\">2</a><a>3</a> \
            href=&quot;/docs/b.md&quot;";
        assert_eq!(guides.relink(&result).into_string(), relinked);
        let rendered = guides.render().into_string();
        let page = "<h2 id=\"a.md:x\"><a href=\"#a.md:x\">1</a></h2>\
            <a data-page=\"docs/b.md#y\">2</a><a>3</a><a href=\"https://redis.io/\">4</a>";
        assert!(rendered.contains(page) && rendered.contains(" id=\"a.md\""), "{rendered}");
        assert_eq!(rendered.matches("<section").count(), 1, "{rendered}");
    }
}
