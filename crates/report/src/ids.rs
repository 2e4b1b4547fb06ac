//! Looks up the stable ids that `ids.txt` declares for the texts of reports.
//!
//! The ids are not fields of [`Part`](crate::Part) and its items, because a new field would break
//! every struct literal of those public types.

const DECLARATIONS: &str = include_str!("ids.txt");

/// A line of `ids.txt`.
struct Declaration {
    kind: &'static str,
    /// The id of a column's table. Otherwise empty.
    table: &'static str,
    id: &'static str,
    pattern: &'static str,
}

/// The ids of one command's reports.
pub(crate) struct Ids(Vec<Declaration>);

impl Ids {
    pub(crate) fn of(command: &str) -> Self {
        Self::parse(DECLARATIONS, command)
    }

    fn parse(text: &'static str, command: &str) -> Self {
        let mut declarations = Vec::new();
        let mut applies = false;
        let mut last_table = "";
        for line in text.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
            if let Some(commands) = line.strip_prefix('[').and_then(|it| it.strip_suffix(']')) {
                applies = commands.split(' ').any(|it| it == command || it == "*");
            } else if applies
                && let Some((head, pattern)) = line.split_once(" =")
                && let Some((kind, id)) = head.split_once(' ')
            {
                if kind == "table" {
                    last_table = id;
                }
                let table = if kind == "column" { last_table } else { "" };
                declarations.push(Declaration { kind, table, id, pattern: pattern.trim_start() });
            }
        }
        Self(declarations)
    }

    pub(crate) fn part(&self, title: &str) -> Option<String> {
        self.find("part", "", title)
    }

    /// A check has the same id in every run, although [`crate::Part::name_run`] changes its claim.
    pub(crate) fn check(&self, claim: &str) -> Option<String> {
        let run = claim.strip_prefix("run ").and_then(|rest| rest.split_once(": "));
        let run = run.filter(|(number, _)| number.parse::<u32>().is_ok());
        self.find("check", "", run.map_or(claim, |(_, claim)| claim))
    }

    pub(crate) fn figure(&self, name: &str) -> Option<String> {
        self.find("figure", "", name)
    }

    pub(crate) fn table(&self, title: &str) -> Option<String> {
        self.find("table", "", title)
    }

    pub(crate) fn column(&self, table: &str, name: &str) -> Option<String> {
        self.find("column", table, name)
    }

    fn find(&self, kind: &str, table: &str, text: &str) -> Option<String> {
        let mut candidates = self.0.iter().filter(|it| it.kind == kind && it.table == table);
        candidates.find_map(|it| self.expand(it.id, it.pattern, text))
    }

    /// `id` with its placeholders filled in, if `pattern` matches the whole of `text`.
    fn expand(&self, id: &str, pattern: &str, text: &str) -> Option<String> {
        let Some((literal, rest)) = pattern.split_once('{') else {
            return (pattern == text).then(|| id.to_owned());
        };
        let text = text.strip_prefix(literal)?;
        let (name, pattern) = rest.split_once('}')?;
        (0..=text.len()).filter_map(|at| text.split_at_checked(at)).find_map(|(matched, text)| {
            let value = self.value(name, matched)?;
            Some(self.expand(id, pattern, text)?.replace(&format!("{{{name}}}"), value))
        })
    }

    /// What the placeholder `name` contributes to an id, if it matches `text`.
    fn value<'a>(&self, name: &str, text: &'a str) -> Option<&'a str> {
        if name.is_empty() {
            return Some("");
        }
        let values = self.0.iter().filter(|it| it.kind == "value");
        let mut values = values
            .filter_map(|it| Some((it.id.strip_prefix(name)?.strip_prefix('.')?, it.pattern)))
            .peekable();
        if values.peek().is_some() {
            return values.find(|(_, pattern)| *pattern == text).map(|(id, _)| id);
        }
        let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_".contains(c);
        (!text.is_empty() && text.chars().all(is_allowed)).then_some(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE: &str = "
        # part comment = a comment
        [*]
        check completed = it completes
        [one two]
        value how.stop = paused
        check sold.{strategy}.{how} = `{strategy}` sells {} µs after it is {how}
        table first = First{}
          column rate = sold/s
          column bar =
        table second = Second
          column {strategy} = {strategy}
        [three]
        check other = another claim";

    #[test]
    fn patterns_match_whole_texts_and_fill_in_ids() {
        let ids = Ids::parse(SAMPLE, "two");
        for (claim, id) in [
            ("it completes", Some("completed")),
            ("run 12: it completes", Some("completed")),
            ("run away: it completes", None),
            ("it completes twice", None),
            ("`mysql-lock` sells 1½ µs after it is paused", Some("sold.mysql-lock.stop")),
            ("`mysql-lock` sells 1 µs after it is stopped", None),
            ("`no lock` sells 1 µs after it is paused", None),
            ("another claim", None),
        ] {
            assert_eq!(ids.check(claim).as_deref(), id, "{claim}");
        }
        assert_eq!(ids.part("a comment"), None);
        assert_eq!(ids.figure("it completes"), None);
    }

    #[test]
    fn columns_belong_to_their_table() {
        let ids = Ids::parse(SAMPLE, "one");
        assert_eq!(ids.table("First of all").as_deref(), Some("first"));
        assert_eq!(ids.column("first", "sold/s").as_deref(), Some("rate"));
        assert_eq!(ids.column("first", "").as_deref(), Some("bar"));
        assert_eq!(ids.column("first", "safe"), None);
        assert_eq!(ids.column("second", "safe").as_deref(), Some("safe"));
    }

    /// Fails if a pattern is malformed, or if an earlier one takes its texts.
    #[test]
    fn every_declaration_is_reachable() {
        let headings = DECLARATIONS.lines().filter_map(|line| line.strip_prefix('['));
        for command in headings.flat_map(|it| it.trim_end_matches(']').split(' ')) {
            let ids = Ids::of(command);
            for declaration in ids.0.iter().filter(|it| it.kind != "value") {
                let mut id = declaration.id.to_owned();
                let mut text = declaration.pattern.replace("{}", "…");
                for value in ids.0.iter().filter(|it| it.kind == "value") {
                    let (name, value_id) = value.id.split_once('.').unwrap();
                    id = id.replace(&format!("{{{name}}}"), value_id);
                    text = text.replace(&format!("{{{name}}}"), value.pattern);
                }
                let found =
                    ids.find(declaration.kind, declaration.table, &text.replace(['{', '}'], "_"));
                assert_eq!(found, Some(id.replace(['{', '}'], "_")), "{command}: {text}");
            }
        }
    }
}
