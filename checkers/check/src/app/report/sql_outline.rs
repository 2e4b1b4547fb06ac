//! Shortens a statement by its structure. The tables, the key and the values that differ stay longest.

use std::{collections::BTreeSet, iter};

use crate::app::{
    model::statement::{
        dialect::Dialect,
        parsed::{Query, Statement},
        sql_tokenizer::Sql,
    },
    report::sql_tree::{self, Node},
};

const GAP: &str = "…";
/// A longer select list is left out.
const SELECT_LIST_MAX: usize = 30;
/// For each outline: the most items of a list, and the most characters of a value.
const LIMITS: [(usize, usize); 5] = [(ALL, 39), (4, 39), (3, 30), (2, 30), (1, 24)];
const ALL: usize = 12;

/// The lower-case names that matter in a finding.
#[derive(Default)]
pub(super) struct Focus {
    pub tables: BTreeSet<String>,
    /// The columns that differ or change, the most important first.
    pub columns: Vec<String>,
    /// The columns by which rows are selected.
    pub keys: BTreeSet<String>,
    /// The key columns of a blamed read that found no row.
    pub sought: BTreeSet<String>,
}

/// Ever shorter forms of a statement. There is at least one.
pub(super) fn of(statement: &Statement, dialect: Dialect, focus: &Focus) -> Vec<String> {
    let Some(queries) = statement.queries() else { return vec![statement.compact_text.clone()] };
    let parse =
        |(text, values): &Query| sql_tree::parse(Sql::parse(text, dialect).display_tokens(values));
    let trees = Vec::from_iter(queries.iter().map(parse));
    let mut outlines = Vec::from(LIMITS.map(|(items_max, value_max)| {
        let outliner = Outliner { focus, statement, items_max, value_max };
        let parts = trees.iter().flat_map(|tree| tree.split(|node| node.is(";")));
        Vec::from_iter(parts.filter(|part| !part.is_empty()).map(|part| outliner.statement(part)))
            .join("; ")
    }));
    outlines.dedup();
    outlines
}

struct Outliner<'a> {
    focus: &'a Focus,
    statement: &'a Statement,
    items_max: usize,
    value_max: usize,
}

impl Outliner<'_> {
    fn is_brief(&self) -> bool {
        self.items_max < ALL
    }

    fn statement(&self, nodes: &[Node]) -> String {
        let mut text = String::new();
        let clauses = sql_tree::clauses(nodes);
        if let Some(core) = self.core(&clauses) {
            return format!("{GAP} {} {GAP}", self.statement(core).trim_matches(['…', ' ']));
        }
        for clause in
            clauses.into_iter().filter(|clause| !(self.is_brief() && clause[0].is("returning")))
        {
            let part = self.clause(clause);
            if part != GAP || !text.ends_with(GAP) {
                text.extend([" ", &part]);
            }
            // The rest of an upsert mostly repeats its values.
            if clause[0].is("on") && part.to_lowercase().ends_with("update") && self.items_max <= 3
            {
                text += " …";
                break;
            }
        }
        text.trim_start().to_owned()
    }

    /// The subquery that uses the table, if the statement around it does not.
    fn core<'n>(&self, clauses: &[&'n [Node]]) -> Option<&'n [Node]> {
        let Statement { target, tables, .. } = self.statement;
        let is_core = |node: &Node| match target {
            Some(_) => node.is("insert update delete merge replace"),
            None => tables.contains(&node.token.text.to_lowercase()),
        };
        let nodes = || clauses.iter().copied().flatten();
        let core =
            nodes().filter_map(Node::subquery).find(|query| sql_tree::contains(query, &is_core));
        core.filter(|_| self.is_brief() && !nodes().any(is_core))
    }

    fn clause(&self, clause: &[Node]) -> String {
        let [first, body @ ..] = clause else { return String::new() };
        let keyword = &first.token.text;
        if let Some(join) = clause.iter().position(|node| node.is("join")) {
            // With one join, a condition may well be about the joined table.
            let own = &self.statement.tables;
            let shown = if own.len() <= 2 { own } else { &self.focus.tables };
            let table =
                clause.get(join + 1).filter(|it| shown.contains(&it.token.text.to_lowercase()));
            return table
                .map_or(GAP.to_owned(), |table| format!("JOIN {} {GAP}", table.token.text));
        }
        let body = match &*keyword.to_lowercase() {
            "select" => self.select_list(body),
            "from" => Vec::from_iter(
                sql_tree::items(body).into_iter().map(|it| self.text(without_alias(it))),
            )
            .join(", "),
            "where" => self.conditions(body),
            "set" => self.assignments(body),
            _ if !self.is_brief() => return self.text(clause),
            "insert" | "replace" => return self.insert(clause),
            "on" => return self.on_conflict(clause),
            "with" => GAP.to_owned(),
            "order" | "group" | "limit" | "offset" | "fetch" => {
                return GAP.to_owned();
            }
            _ => return self.text(clause),
        };
        format!("{keyword} {body}").trim_end().to_owned()
    }

    fn select_list(&self, list: &[Node]) -> String {
        let items = sql_tree::items(list);
        let text = Vec::from_iter(items.iter().map(|item| match item {
            [value @ .., keyword, _]
                if keyword.is("as")
                    && (self.is_brief() || matches!(value, [column] if column.is_name())) =>
            {
                self.text(value)
            }
            _ => self.text(item),
        }))
        .join(", ");
        // A lone call, such as that of a lock, is all that its statement does.
        let is_call = items.len() == 1 && list.iter().any(|node| node.is("("));
        // Without their tables, several stars say nothing.
        let is_plain = !self.is_brief() && !text.contains("*, *");
        let fits = text.len() <= SELECT_LIST_MAX && (items.len() == 1 || is_plain);

        if is_call || fits { text } else { GAP.to_owned() }
    }

    fn conditions(&self, filter: &[Node]) -> String {
        let mut conditions = sql_tree::conjuncts(filter);
        let mut seen = BTreeSet::new();
        conditions.retain(|condition| seen.insert(self.text(condition)));
        let kept = self.best(&conditions, |condition| {
            let is_lookup = condition.iter().any(|node| node.is("= in"))
                && sql_tree::contains(condition, &|node| node.token.is_value)
                && !condition.iter().any(|node| node.is("! < > not"));
            (!is_lookup, !has_id(condition), self.importance(condition))
        });
        self.list(&conditions, &kept, " AND ")
    }

    fn assignments(&self, list: &[Node]) -> String {
        let items = sql_tree::items(list);
        let importance = |item: &[Node]| self.importance(&item[..item.len().min(1)]);
        let is_changed = |index: &usize| importance(items[*index]) < self.focus.columns.len();
        let mut kept = self.best(&items, importance);
        if kept.iter().any(is_changed) {
            kept.retain(is_changed);
        }
        self.list(&items, &kept, ", ")
    }

    /// The same columns are left out of the names and of the first two rows.
    fn insert(&self, clause: &[Node]) -> String {
        let (head, rest) =
            clause.split_at(clause.iter().position(|node| node.is("(")).unwrap_or(clause.len()));
        let [Node { group: Some(names), .. }, keyword, Node { group: Some(row), .. }, more @ ..] =
            rest
        else {
            return if self.items_max > 2 {
                self.text(clause)
            } else {
                format!("{} {GAP}", self.text(head))
            };
        };
        let [names, row] = [names, row].map(|list| sql_tree::items(list));
        if !keyword.is("values") || names.len() != row.len() {
            return format!("{} {GAP}", self.text(&clause[..=head.len()]));
        }
        let cells = Vec::from_iter(names.iter().copied().zip(row.iter().copied()));
        let mut kept = self.best(&cells, |(name, value)| {
            (
                !sql_tree::contains(value, &|node| node.token.is_value && !node.is("null")),
                self.importance(name).min(self.focus.columns.len() + usize::from(!has_id(name))),
                self.importance(name),
                !has_id(name),
            )
        });
        // The row is identified by what the check has looked for, or else by an id.
        let is_sought = |name: &[Node]| {
            name.iter().any(|node| self.focus.sought.contains(&node.token.text.to_lowercase()))
        };
        let keys = cells.iter().enumerate().filter(|(_, (name, value))| {
            (is_sought(name) || has_id(name))
                && value.iter().any(|node| node.token.is_value && !node.is("null"))
        });
        kept.extend(keys.min_by_key(|(_, (name, _))| !is_sought(name)).map(|(index, _)| index));
        let later = more.iter().filter_map(|node| node.group.as_deref()).map(sql_tree::items);
        let rows = iter::once(row).chain(later.filter(|row| row.len() == names.len())).take(3);
        let mut rows =
            Vec::from_iter(rows.map(|row| format!("({})", self.list(&row, &kept, ", "))));
        rows.iter_mut().skip(2).for_each(|row| GAP.clone_into(row));
        format!(
            "{} ({}) {} {}",
            self.text(head),
            self.list(&names, &kept, ", "),
            keyword.token.text,
            rows.join(", ")
        )
    }

    fn on_conflict(&self, clause: &[Node]) -> String {
        match clause.iter().position(|node| node.is("do update")) {
            Some(action) if clause[action].is("do") => {
                format!("ON CONFLICT {}", self.text(&clause[action..]))
            }
            Some(update) => format!(
                "{} {}",
                self.text(&clause[..=update]),
                self.assignments(&clause[update + 1..])
            ),
            None => self.text(clause),
        }
    }

    /// Lower values matter more.
    fn importance(&self, nodes: &[Node]) -> usize {
        let Focus { columns, keys, .. } = self.focus;
        let is_named =
            |name: &String| nodes.iter().any(|node| node.token.text.eq_ignore_ascii_case(name));
        columns
            .iter()
            .position(is_named)
            .unwrap_or_else(|| columns.len() + usize::from(!keys.iter().any(is_named)))
    }

    /// The indexes of the items with the lowest ranks.
    fn best<T: Copy, Rank: Ord>(&self, items: &[T], rank: impl Fn(T) -> Rank) -> BTreeSet<usize> {
        let mut indexes = Vec::from_iter(0..items.len());
        indexes.sort_by_cached_key(|index| rank(items[*index]));
        indexes.into_iter().take(self.items_max).collect()
    }

    fn list(&self, items: &[&[Node]], kept: &BTreeSet<usize>, separator: &str) -> String {
        let mut texts = Vec::from_iter(kept.iter().map(|index| self.text(items[*index])));
        texts.extend((kept.len() < items.len()).then(|| GAP.to_owned()));
        texts.join(separator)
    }

    fn text(&self, nodes: &[Node]) -> String {
        let mut text = String::new();
        for (index, node) in nodes.iter().enumerate() {
            text.extend((node.token.follows_space && index > 0).then_some(' '));
            text += &match (node.subquery(), &node.group) {
                (Some(query), _) => format!("({})", self.statement(query)),
                (None, Some(group)) => {
                    let items = sql_tree::items(group);
                    let kept = (0..items.len().min(self.items_max.max(2))).collect();
                    format!("({})", self.list(&items, &kept, ", "))
                }
                (None, None) => node.text(self.value_max),
            };
        }
        text
    }
}

fn without_alias(table: &[Node]) -> &[Node] {
    match table {
        [_, keyword, _] if keyword.is("as") => &table[..1],
        [name, alias] if alias.is_name() && !name.is("only") => &table[..1],
        _ => table,
    }
}

fn has_id(nodes: &[Node]) -> bool {
    nodes.iter().any(|node| node.is_name() && node.token.text.to_lowercase().ends_with("id"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::statement::catalog::Catalog;

    fn outlines(sql: &str) -> Vec<String> {
        let tables = BTreeSet::from(["orders", "lines"].map(str::to_owned));
        let catalog = Catalog { tables: tables.clone(), ..Catalog::default() };
        let statement =
            Statement::sql(&[(sql.to_owned(), vec!["7".to_owned()])], Dialect::Postgres, &catalog);
        of(
            &statement,
            Dialect::Postgres,
            &Focus {
                tables,
                columns: vec!["state".to_owned()],
                sought: ["code".to_owned()].into(),
                ..Focus::default()
            },
        )
    }

    #[test]
    fn casts_aliases_and_parentheses_go_first() {
        let sql = "SELECT o.state AS o_state FROM orders o WHERE ((o.id = $1::INTEGER)) \
                   AND (o.due < '1'::TIMESTAMP(3) WITH TIME ZONE AND n = CAST(1.5 AS real))";
        assert_eq!(
            outlines(sql)[0],
            "SELECT state FROM orders WHERE id = 7 AND due < '1' AND n = 1.5"
        );
    }

    #[test]
    fn the_stars_of_several_tables_are_left_out() {
        assert_eq!(
            outlines("SELECT orders.*, lines.* FROM orders, lines")[0],
            "SELECT … FROM orders, lines"
        );
    }

    #[test]
    fn a_name_that_two_tables_have_keeps_its_qualifier() {
        let sql =
            "SELECT 1 FROM orders, lines WHERE orders.id = 1 AND lines.id = 2 AND lines.n = 3";
        assert!(outlines(sql)[0].ends_with("WHERE orders.id = 1 AND lines.id = 2 AND n = 3"));
    }

    #[test]
    fn the_tables_the_key_and_the_changed_value_stay() {
        for (sql, shortest) in [
            (
                "UPDATE orders SET note = 'a, b', state = 'paid' WHERE shop = 1 AND id = $1",
                "UPDATE orders SET state = 'paid', … WHERE id = 7 AND …",
            ),
            (
                "INSERT INTO orders (a, state) VALUES (DEFAULT, 'new') ON CONFLICT (a) DO NOTHING",
                "INSERT INTO orders (state, …) VALUES ('new', …) ON CONFLICT DO NOTHING",
            ),
            (
                "INSERT INTO orders (id, code, state) VALUES (9, 'a', 'new')",
                "INSERT INTO orders (code, state, …) VALUES ('a', 'new', …)",
            ),
            (
                "SELECT a, b FROM orders LEFT JOIN x ON c JOIN lines l ON d LIMIT 1 FOR UPDATE",
                "SELECT … FROM orders … JOIN lines … FOR UPDATE",
            ),
            (
                "WITH a AS (SELECT 1), b AS (DELETE FROM lines WHERE id = $1) SELECT * FROM b",
                "… DELETE FROM lines WHERE id = 7 …",
            ),
            (
                "DELETE FROM lines WHERE a = 1 OR b = 2 AND path = '/shops/north/orders/open/first'",
                "DELETE FROM lines WHERE a = 1 OR b = 2 AND path = '/shops/north/…first'",
            ),
        ] {
            assert_eq!(outlines(sql).last().unwrap(), shortest);
        }
    }

    #[test]
    fn malformed_sql_has_an_outline() {
        for sql in [
            "SELECT",
            "INSERT (",
            ") WHERE AND",
            "UPDATE SET ,",
            "a JOIN",
            "a::",
            &"(".repeat(20_000),
        ] {
            assert!(outlines(sql).iter().all(|outline| !outline.is_empty()), "{sql}");
        }
    }
}
