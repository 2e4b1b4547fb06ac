//! Holds the kind and the tables of every saved statement against the crate `sqlparser`.

use std::{collections::BTreeSet, fs, io, ops::ControlFlow, path::Path};

use flate2::read::GzDecoder;
use sqlparser::{
    ast::{self, ObjectName, Visit, Visitor},
    dialect::{MySqlDialect, PostgreSqlDialect},
    parser::Parser,
};
use yaml_serde::Value;

use crate::app::model::statement::{
    catalog::Catalog, dialect::Dialect, parsed::Statement, sql_facts::Kind,
};

const RUNS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../recorded/runs");

#[derive(Default)]
struct Facts {
    tables: BTreeSet<String>,
    functions: BTreeSet<String>,
    writes_or_locks: bool,
}

fn unqualified(name: &ObjectName) -> Option<String> {
    Some(name.0.last()?.as_ident()?.value.to_lowercase())
}

impl Visitor for Facts {
    type Break = ();

    fn pre_visit_relation(&mut self, name: &ObjectName) -> ControlFlow<()> {
        self.tables.extend(unqualified(name));
        ControlFlow::Continue(())
    }

    fn pre_visit_expr(&mut self, expression: &ast::Expr) -> ControlFlow<()> {
        if let ast::Expr::Function(function) = expression {
            self.functions.extend(unqualified(&function.name));
        }
        ControlFlow::Continue(())
    }

    fn pre_visit_query(&mut self, query: &ast::Query) -> ControlFlow<()> {
        self.writes_or_locks |= !query.locks.is_empty();
        ControlFlow::Continue(())
    }

    fn pre_visit_statement(&mut self, statement: &ast::Statement) -> ControlFlow<()> {
        use ast::Statement::{Delete, Insert, Merge, Truncate, Update};
        self.writes_or_locks |= matches!(
            statement,
            Insert { .. } | Update { .. } | Delete { .. } | Merge { .. } | Truncate { .. }
        );
        ControlFlow::Continue(())
    }
}

/// The kind and the tables. `None` if the syntax does not tell them, as for a call of a routine.
fn expected(tree: &ast::Statement, catalog: &Catalog) -> Option<(Kind, BTreeSet<String>)> {
    let mut facts = Facts::default();
    assert!(tree.visit(&mut facts).is_continue());
    let tables = &facts.tables & &catalog.tables;
    let has_effect = |name: &String| catalog.routines.contains(name) || name.contains("lock");
    let is_plain = !tables.is_empty() && !facts.functions.iter().any(has_effect);
    let kind = match tree {
        _ if facts.writes_or_locks => Kind::Write,
        ast::Statement::StartTransaction { .. } => Kind::Begin,
        ast::Statement::Commit { .. } | ast::Statement::Rollback { .. } => Kind::End,
        ast::Statement::Query(_) if is_plain => Kind::Read,
        _ => return None,
    };
    Some((kind, tables))
}

fn collect_sql<'a>(value: &'a Value, texts: &mut BTreeSet<&'a str>) {
    let batch = value["Sql"].as_sequence().into_iter().flatten();
    texts.extend(batch.filter_map(|query| query[0].as_str()));
    let members = value.as_mapping().into_iter().flat_map(|mapping| mapping.values());
    for child in members.chain(value.as_sequence().into_iter().flatten()) {
        collect_sql(child, texts);
    }
}

fn read(path: &Path) -> Value {
    let file = fs::File::open(path).unwrap();
    let is_compressed = path.extension().unwrap() == "gz";
    let text = if is_compressed {
        io::read_to_string(GzDecoder::new(file))
    } else {
        io::read_to_string(file)
    };
    yaml_serde::from_str(&text.unwrap()).unwrap()
}

#[test]
fn saved_statements_have_the_kinds_and_tables_that_sqlparser_finds() {
    let mut mismatches = BTreeSet::new();
    let mut total = 0;
    let mut compared = 0;
    for entry in fs::read_dir(RUNS).unwrap() {
        let runs = read(&entry.unwrap().path());
        let Some(runs) = runs.get("Checked") else { continue };
        let catalog: Catalog = yaml_serde::from_value(runs["catalog"].clone()).unwrap();
        let is_postgres = runs["testbed"]["versions"][0].as_str().unwrap().starts_with("Postgre");
        let (dialect, grammar): (_, &dyn sqlparser::dialect::Dialect) = if is_postgres {
            (Dialect::Postgres, &PostgreSqlDialect {})
        } else {
            (Dialect::Mysql, &MySqlDialect {})
        };
        let mut texts = BTreeSet::new();
        collect_sql(runs, &mut texts);
        total += texts.len();

        for text in texts {
            let trees = Parser::parse_sql(grammar, text).unwrap_or_default();
            let [tree] = &trees[..] else { continue };
            let Some(expected) = expected(tree, &catalog) else { continue };
            let own = Statement::sql(&[(text.to_owned(), Vec::new())], dialect, &catalog);
            let own = (own.kind, own.tables);
            compared += 1;
            if own != expected {
                mismatches.insert(format!("{text}\n  is {own:?}, and not {expected:?}\n"));
            }
        }
    }
    assert!(mismatches.is_empty(), "of {compared}:\n{}", String::from_iter(mismatches));
    assert!(compared * 10 > total * 9, "only {compared} of {total} statements were compared");
}
