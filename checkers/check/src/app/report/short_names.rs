//! Shortens the names of recorded operations for a list, as far as they stay distinct.

use std::collections::{BTreeMap, BTreeSet};

/// A shorter route stays whole.
const ROUTE_MAX: usize = 28;

#[derive(Default)]
pub(super) struct ShortNames(BTreeMap<String, String>);

impl ShortNames {
    pub(super) fn of<'a>(names: impl Iterator<Item = &'a String>) -> Self {
        let names = BTreeSet::from_iter(names.map(|name| route(name)));
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for form in names.iter().flat_map(|name| forms(name)) {
            *counts.entry(form).or_default() += 1;
        }
        let shortest = |name: &str| {
            Some((name.to_owned(), forms(name).into_iter().find(|form| counts[form] == 1)?))
        };
        Self(names.into_iter().filter_map(shortest).collect())
    }

    /// Keeps what tells this request from the others of its route.
    pub(super) fn keep_variant(&mut self, name: &str) {
        let route = route(name);
        self.0.insert(name.to_owned(), format!("{}{}", self.get(route), &name[route.len()..]));
    }

    fn get<'a>(&'a self, name: &'a str) -> &'a str {
        self.0.get(name).or(self.0.get(route(name))).map_or(route(name), String::as_str)
    }

    /// For example, `pay twice` or `pay + cancel`.
    pub(super) fn pair(&self, [one, other]: &[String; 2]) -> String {
        match [one, other].map(|name| self.get(name)) {
            [name, _] if one == other => format!("{name} twice"),
            [one, other] if one == other => format!("{one} twice (different requests)"),
            [one, other] => format!("{one} + {other}"),
        }
    }
}

/// A name without what tells the requests of one route apart.
pub(super) fn route(name: &str) -> &str {
    &name[..[" [", " (", " of "]
        .iter()
        .filter_map(|start| name.find(start))
        .min()
        .unwrap_or(name.len())]
}

/// The procedure alone, or else ever longer ends of the path.
fn forms(name: &str) -> Vec<String> {
    let Some((method, rest)) = name.split_once(' ') else { return Vec::new() };
    let (path, suffix) = rest.split_at(rest.find([' ', '?']).unwrap_or(rest.len()));
    if suffix.starts_with(' ') {
        return vec![suffix.trim_start().to_owned()];
    }
    let starts = path.trim_end_matches('/').rmatch_indices('/').skip(1).map(|(start, _)| start);
    let ends = starts
        .filter(|start| *start > 0 && method.len() + path.len() > ROUTE_MAX)
        .map(|start| &path[start..]);
    // POST says nothing about what a request does.
    let start = if method == "POST" { String::new() } else { format!("{method} ") };
    ends.filter(|end| !end.starts_with("/*")).map(|end| format!("{start}…{end}{suffix}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_name_fits_only_one_operation() {
        let rows = [
            ("POST /shop pay", "pay"),
            ("POST /shop pay [inserts cards]", "pay"),
            ("POST /shop login", "POST /shop login"),
            ("POST /admin login", "POST /admin login"),
            ("POST /buy of buyer 2", "POST /buy"),
            ("POST /api/v1/shops/north/orders/*/pay", "…/orders/*/pay"),
            ("PUT /api/v1/shops/north/items/*", "PUT …/north/items/*"),
            ("PUT /api/v1/shops/south/items/*", "PUT …/south/items/*"),
        ];
        let mut names = ShortNames::of(rows.map(|(name, _)| name.to_owned()).iter());
        for (name, short) in rows {
            assert_eq!(names.get(name), short);
        }
        names.keep_variant(rows[1].0);
        assert_eq!([0, 1].map(|row| names.get(rows[row].0)), ["pay", "pay [inserts cards]"]);
    }
}
