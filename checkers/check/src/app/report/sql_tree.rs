//! SQL as a tree of tokens and parentheses, without casts and qualifiers.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::model::statement::sql_tokenizer::{DisplayToken, map_quoted},
    engine::text::abbreviate,
};

/// Deeper parentheses stay tokens, which bounds every recursion.
const DEPTH_MAX: usize = 16;
/// A value that would lose fewer characters stays whole.
const SAVING_MIN: usize = 4;
/// The further words of a type's name.
const TYPE_WORDS: &str = "precision time varying with without zone [ ]";

#[derive(Clone)]
pub(super) struct Node {
    /// For a group, its opening parenthesis.
    pub token: DisplayToken,
    pub group: Option<Vec<Self>>,
}

impl Node {
    /// Whether it is one of these keywords or symbols, which spaces separate.
    pub(super) fn is(&self, words: &str) -> bool {
        !self.token.is_quoted
            && words.split(' ').any(|word| self.token.text.eq_ignore_ascii_case(word))
    }

    pub(super) fn is_name(&self) -> bool {
        !self.token.is_value
            && self.token.text.starts_with(|first: char| first.is_alphabetic() || first == '_')
    }

    /// The statement in its parentheses.
    pub(super) fn subquery(&self) -> Option<&[Self]> {
        let group = self.group.as_deref()?;
        group.iter().any(|node| node.is("select insert update delete union")).then_some(group)
    }

    /// A long literal keeps its quotes, and whole words.
    pub(super) fn text(&self, value_max: usize) -> String {
        let text = self.token.text.replace(char::is_control, " ");
        if self.token.is_value {
            map_quoted(&text, |value| {
                let is_worthwhile =
                    value.chars().count() >= value_max + SAVING_MIN || value.ends_with('…');
                if is_worthwhile { abbreviate(value, value_max) } else { value.to_owned() }
            })
        } else {
            text
        }
    }
}

pub(super) fn parse(tokens: Vec<DisplayToken>) -> Vec<Node> {
    parse_group(&mut with_needed_qualifiers(tokens).into_iter(), 0)
}

/// Joins a column to its qualifier if the conditions have columns of that name in several tables.
fn with_needed_qualifiers(mut tokens: Vec<DisplayToken>) -> Vec<DisplayToken> {
    let is_word = |token: &DisplayToken, word: &str| {
        !token.is_quoted && token.text.eq_ignore_ascii_case(word)
    };
    let start = tokens.iter().rposition(|token| is_word(token, "where")).unwrap_or(tokens.len());
    let filter = tokens.split_off(start);
    let mut qualifiers: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let conditions = filter.windows(3).take_while(|window| {
        !["by", "select", "join"].iter().any(|word| is_word(&window[0], word))
    });
    for name in conditions.filter(|window| is_word(&window[1], ".") && !window[2].is_value) {
        qualifiers.entry(name[2].text.clone()).or_default().insert(name[0].text.clone());
    }
    for token in filter {
        let is_ambiguous = qualifiers.get(&token.text).is_some_and(|tables| tables.len() > 1);
        if is_ambiguous
            && tokens.pop_if(|dot| is_word(dot, ".")).is_some()
            && let Some(table) = tokens.last_mut()
        {
            table.text = format!("{}.{}", table.text, token.text);
        } else {
            tokens.push(token);
        }
    }
    tokens
}

fn parse_group(tokens: &mut impl Iterator<Item = DisplayToken>, depth: usize) -> Vec<Node> {
    let mut nodes = Vec::new();
    let mut open = 0;
    while let Some(token) = tokens.next() {
        let mut node = Node { token, group: None };
        if node.is("(") && depth < DEPTH_MAX {
            node.group = Some(unwrapped(&parse_group(tokens, depth + 1)).to_vec());
        } else if node.is(")") && depth > 0 && open == 0 {
            break;
        } else {
            open += i32::from(node.is("(")) - i32::from(node.is(")"));
        }
        nodes.push(node);
    }
    simplified(&nodes)
}

fn simplified(mut rest: &[Node]) -> Vec<Node> {
    let mut nodes: Vec<Node> = Vec::new();
    loop {
        // `a.id = b.id` would become `id = id`.
        let needs_qualifier = matches!((&nodes[..], rest), ([.., left, equals, _], [_, right, tail @ ..]) if equals.is("=") && left.token.text == right.token.text && !tail.first().is_some_and(|next| next.is("+ -")));
        rest = match (nodes.last_mut(), rest) {
            (_, []) => return nodes,
            (_, [one, two, _, tail @ ..]) if one.is(":") && two.is(":") => {
                let is_type =
                    |node: &&Node| node.is(TYPE_WORDS) || node.is("(") && !node.token.follows_space;
                &tail[tail.iter().take_while(is_type).count()..]
            }
            (Some(table), [dot, column, tail @ ..])
                if table.is_name() && dot.is(".") && !needs_qualifier =>
            {
                // After a dot, even a keyword is a name.
                table.token.is_quoted = true;
                table.token.text.clone_from(&column.token.text);
                tail
            }
            (Some(number), [dot, fraction, tail @ ..])
                if number.token.is_value && dot.is(".") && fraction.token.is_value =>
            {
                number.token.text.extend([".", &fraction.token.text]);
                tail
            }
            (Some(cast), [Node { group: Some(group), .. }, tail @ ..])
                if cast.is("cast") && group.get(1).is_some_and(|node| node.is("as")) =>
            {
                let follows_space = cast.token.follows_space;
                cast.clone_from(&group[0]);
                cast.token.follows_space = follows_space;
                tail
            }
            (_, [node, tail @ ..]) => {
                nodes.push(node.clone());
                tail
            }
        };
    }
}

/// Without parentheses around all of it.
pub(super) fn unwrapped(nodes: &[Node]) -> &[Node] {
    match nodes {
        [Node { group: Some(group), .. }] => group,
        _ => nodes,
    }
}

/// Whether a node at any depth passes the test.
pub(super) fn contains(nodes: &[Node], test: &dyn Fn(&Node) -> bool) -> bool {
    nodes
        .iter()
        .any(|node| test(node) || node.group.as_ref().is_some_and(|group| contains(group, test)))
}

pub(super) fn items(list: &[Node]) -> Vec<&[Node]> {
    let items = list.split(|node| node.is(","));
    items
        .map(|item| Some(unwrapped(item)).filter(|inner| inner.len() == 1).unwrap_or(item))
        .collect()
}

/// The conditions that must all hold.
pub(super) fn conjuncts(nodes: &[Node]) -> Vec<&[Node]> {
    let inner = unwrapped(nodes);
    if inner.iter().any(|node| node.is("or between case select")) {
        return vec![nodes];
    }
    match Vec::from_iter(inner.split(|node| node.is("and"))) {
        parts if parts.len() == 1 => parts,
        parts => parts.into_iter().flat_map(conjuncts).collect(),
    }
}

/// Splits a statement before the first keyword of each clause.
pub(super) fn clauses(nodes: &[Node]) -> Vec<&[Node]> {
    const JOINS: &str = "join left right inner outer full cross";
    let starts_clause = |index: &usize| {
        let precedes = |words| nodes.get(index + 1).is_some_and(|next| next.is(words));
        let (previous, node) = (&nodes[index - 1], &nodes[*index]);
        node.is("select where set returning limit offset fetch having for union")
            || node.is("from") && !previous.is("distinct")
            || node.is("insert update delete") && previous.is("(")
            || node.is("order group") && precedes("by")
            || node.is("on") && precedes("conflict duplicate")
            || node.is(JOINS) && !previous.is(JOINS) && (node.is("join") || precedes(JOINS))
    };
    let mut bounds = vec![0];
    bounds.extend((1..nodes.len()).filter(starts_clause).chain([nodes.len()]));
    bounds.windows(2).map(|it| &nodes[it[0]..it[1]]).filter(|clause| !clause.is_empty()).collect()
}
