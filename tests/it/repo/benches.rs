//! Assumptions that the scripts in `benches/` rely on.

use std::process::Command;

use locklab_shop::strategy::{server::Store, table::STRATEGIES};

use crate::support::{binary::text, locklab_server::Server, repository::read};

/// `make bench-databases` asks the server which strategies sell from a database.
#[tokio::test]
async fn database_bench_finds_all_sql_strategies() {
    let server = Server::start(&[]);
    let script = read("benches/databases");
    let (_, rest) = script.split_once("\nfrom_databases=").unwrap();
    let (find, _) = rest.split_once("\nstrategies=").unwrap();
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("url() {{ echo {}; }}; echo {find}", server.url)]);
    let found = text(&shell.output().unwrap().stdout);
    let sql_strategies = STRATEGIES.iter().filter(|row| row.store != Store::Redis);
    let names: Vec<&str> = sql_strategies.map(|row| row.name).collect();
    assert_eq!(found.split_whitespace().collect::<Vec<_>>(), names);
}
