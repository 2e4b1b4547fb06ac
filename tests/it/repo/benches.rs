//! Assumptions that the scripts in `benches/` rely on.

use std::process::Command;

use locklab_shop::{strategy::server::Store, strategy_key::StrategyKey};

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
    let sql_strategies = StrategyKey::rows().filter(|row| row.store != Store::Redis);
    let names: Vec<&str> = sql_strategies.map(|row| row.name).collect();
    assert_eq!(found.split_whitespace().collect::<Vec<_>>(), names);
}

/// `make bench-real-bugs` prints these cases, and fails unless it finds the race of each.
#[test]
fn the_known_races_are_the_cases_of_their_benchmark() {
    let page = read("docs/what-a-pass-proves.md");
    let table = read("checkers/benches/real-bugs/cases.tsv");
    let cases: Vec<&str> = table.lines().skip(1).collect();
    for case in &cases {
        let cells: Vec<&str> = case.split('\t').collect();
        let [.., package, broken, fixed, _, report, bug, "found", _] = cells[..] else {
            panic!("the manual says that every race is found: {case}")
        };
        let link = format!("https://github.com/{}", report.replace('#', "/issues/"));
        let fixed = if fixed == "-" { "none" } else { fixed };
        let row = format!("| {package} {broken} | [{bug}]({link}) | {fixed} |");
        assert!(page.contains(&row), "docs/what-a-pass-proves.md lacks {row}");
    }
    assert!(read("checkers/README.md").contains(&format!("[{} known races]", cases.len())));
}
