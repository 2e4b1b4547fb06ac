//! `docs/transactions.md`: its isolation levels behave as listed, and its snippets are the code
//! that `checkers/fixtures/apps/` runs.

use futures_util::future::join_all;
use sqlx::{AssertSqlSafe, Row, mysql::MySqlDatabaseError};

use crate::support::{
    repository::read,
    sql_servers::{MySql, Postgres},
};

const PAGE: &str = "docs/transactions.md";
const SETUP: &str = "DROP TABLE IF EXISTS products; CREATE TABLE products (id INT PRIMARY KEY, \
                     stock INT); INSERT INTO products VALUES (1, 1)";

/// Two buyers begin with `$begin` and read the stock. Then both write it. Yields `oversells`, or
/// `fails with CODE`.
macro_rules! race {
    ($server:expr, $begin:expr) => {{
        $server.run(SETUP).await;
        let mut buyers = [$server.connect().await, $server.connect().await];
        for buyer in &mut buyers {
            sqlx::raw_sql(AssertSqlSafe(&*$begin)).execute(&mut *buyer).await.unwrap();
            let row = sqlx::raw_sql("SELECT stock FROM products WHERE id = 1").fetch_one(buyer);
            assert_eq!(row.await.unwrap().get::<i32, _>(0), 1);
        }
        let write = "UPDATE products SET stock = 0 WHERE id = 1; COMMIT";
        let written = join_all(buyers.iter_mut().map(|it| sqlx::raw_sql(write).execute(it))).await;
        match &written.into_iter().filter_map(Result::err).collect::<Vec<_>>()[..] {
            [] => "oversells".to_owned(),
            [error] => format!("fails with {}", code(error)),
            errors => panic!("both buyers failed: {errors:?}"),
        }
    }};
}

/// MySQL's error number, or PostgreSQL's SQLSTATE.
fn code(error: &sqlx::Error) -> String {
    let error = error.as_database_error().unwrap();
    match error.try_downcast_ref::<MySqlDatabaseError>() {
        Some(error) => error.number().to_string(),
        None => error.code().unwrap().into_owned(),
    }
}

/// The level, and its cells for PostgreSQL and MySQL.
fn levels(page: &str) -> Vec<[&str; 3]> {
    let rows = page.lines().filter(|line| line.starts_with("| `"));
    let levels = rows.map(|row| {
        let cells: Vec<&str> = row.split('|').map(|cell| cell.trim_matches([' ', '`'])).collect();
        [cells[1], cells[2], cells[3]]
    });
    let levels: Vec<_> = levels.collect();
    assert_eq!(levels.len(), 3, "{levels:?}");
    levels
}

#[tokio::test]
async fn postgres_isolation_levels_are_as_documented() {
    let server = Postgres::shared().await;
    let default: String = server.fetch("SHOW default_transaction_isolation").await;
    for [level, cell, _] in levels(&read(PAGE)) {
        let result = race!(server, format!("BEGIN ISOLATION LEVEL {level}"));
        assert!(cell.contains(&result), "{level}: {result}, not {cell}");
        assert_eq!(cell.contains("(default)"), level.eq_ignore_ascii_case(&default), "{level}");
    }
}

#[tokio::test]
async fn mysql_isolation_levels_are_as_documented() {
    let server = MySql::shared().await;
    let variable = async |name: &str| -> Option<String> {
        let show = format!("SHOW GLOBAL VARIABLES LIKE '{name}'");
        let mut session = server.connect().await;
        let rows = sqlx::raw_sql(AssertSqlSafe(show)).fetch_all(&mut session).await.unwrap();
        rows.first().map(|row| row.get(1))
    };
    // MariaDB before 11.1 calls it `tx_isolation`.
    let default = variable("t%_isolation").await.unwrap().replace('-', " ");
    let has_snapshots = variable("innodb_snapshot_isolation").await.is_some();
    let begin = |level: &str, snapshots: &str| {
        let set = format!("SET innodb_snapshot_isolation = {snapshots}; ");
        let set = if has_snapshots { set.as_str() } else { "" };
        format!("{set}SET TRANSACTION ISOLATION LEVEL {level}; BEGIN")
    };
    let page = read(PAGE);
    for [level, _, cell] in levels(&page) {
        let result = race!(server, begin(level, "OFF"));
        assert!(cell.contains(&result), "{level}: {result}, not {cell}");
        assert_eq!(cell.contains("(default)"), level == default, "{level}");
    }
    if has_snapshots {
        let result = race!(server, begin("REPEATABLE READ", "ON"));
        let claim = format!("MariaDB's `REPEATABLE READ` {result}");
        assert!(page.replace('\n', " ").contains(&claim), "{claim}");
    }
}

/// A snippet's comment `Oversells: …` gives the broken form of the read on the next line.
#[test]
fn snippets_are_the_tested_code() {
    let page = read(PAGE);
    let cases = read("checkers/fixtures/apps/cases.tsv");
    let stacks = [
        ("python", "dj.py", "dj", "def NAME(buyer):\n", "    "),
        ("ruby", "ar.rb", "ar", "def NAME(buyer)\n", "  "),
        ("php", "eloquent.php", "eloquent", "function NAME(int $buyer): bool\n{\n", "    "),
    ];
    for (language, file, case, signature, indent) in stacks {
        let (_, snippet) = page.split_once(&format!("```{language}\n")).unwrap();
        let mut fixed: Vec<&str> = snippet.lines().take_while(|line| *line != "```").collect();
        let at = fixed.iter().position(|line| line.contains(" Oversells: ")).unwrap();
        let (_, unlocked) = fixed.remove(at).split_once(" Oversells: ").unwrap();
        let unlocked = format!("{} = {unlocked}", fixed[at].split_once(" = ").unwrap().0);
        let mut broken = fixed.clone();
        broken[at] = &unlocked;

        let program = read(&format!("checkers/fixtures/apps/{file}"));
        for (name, lines, truth) in [("save", broken, "race"), ("for_update", fixed, "ok")] {
            let indented = |line: &&str| format!("{indent}{line}").trim_end().to_owned() + "\n";
            let body: String = lines.iter().map(indented).collect();
            let function = signature.replace("NAME", name) + body.as_str();
            assert!(program.contains(&function), "{file} lacks:\n{function}");
            for database in ["", "my-"] {
                let row = format!("{database}{case}-{name}\t{truth}\t");
                let row = cases.lines().find(|line| line.starts_with(&row));
                let runs = row.is_some_and(|row| row.ends_with(&format!("buy.sh {name}")));
                assert!(runs, "cases.tsv lacks {database}{case}-{name} as {truth}");
            }
        }
    }
}
