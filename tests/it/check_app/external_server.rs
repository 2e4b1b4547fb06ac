//! `--db-server`: the check uses a database of its own on the user's server, and drops it.

use locklab_embedded::{Embedded, mysql, postgres};

use crate::support::check_app_command::{check_app, run, shell};

const SHOP: &str = "--setup ./schema.sh --serve 'node node/shop.js serve' -- ./buy.sh knex_plain";

async fn sql(server: &Embedded, statements: &str) -> String {
    let url = url::Url::parse(&server.url()).unwrap();
    let mut command = shell(match url.scheme() {
        "mysql" => {
            "mariadb --no-defaults --skip-ssl -N -h 127.0.0.1 -P $PORT -u locklab locklab -e \"$SQL\""
        }
        _ => "psql -XAtq \"$URL\" -c \"$SQL\"",
    });
    command.env("URL", url.as_str()).env("PORT", server.address().port().to_string());
    command.env("MYSQL_PWD", server.password()).env("SQL", statements);
    let (code, output) = run(command).await;
    assert_eq!(code, 0, "{output}");
    output
}

async fn assert_untouched(server: &Embedded, inventory: &str) {
    sql(server, "CREATE TABLE products (stock int); INSERT INTO products VALUES (7)").await;
    let inventory = format!(
        "{inventory}; SELECT * FROM products; SELECT count(*) FROM information_schema.triggers"
    );
    let before = sql(server, &inventory).await;
    let mut command = check_app(SHOP);
    command.env("LOCKLAB_DB_SERVER", server.url());
    let (code, output) = run(command).await;
    assert!(code == 1 && output.contains("orders has 2 new rows"), "{output}");
    assert!(!output.contains(server.password()), "{output}");
    assert_eq!(sql(server, &inventory).await, before);
}

#[tokio::test]
#[ignore = "slow"]
async fn postgres_is_left_as_it_was_and_missing_privileges_are_named() {
    let server = postgres::start_with_superuser(&[]).await.unwrap();
    assert_untouched(&server, "SELECT datname FROM pg_database").await;

    let mut command = check_app("--setup 'echo $DATABASE_URL' -- true");
    command.env("LOCKLAB_DB_SERVER", server.url()).env("PGHOSTADDR", "127.0.0.2");
    let (_, output) = run(command).await;
    assert!(output.contains(":***@") && !output.contains(server.password()), "{output}");

    sql(&server, "CREATE ROLE guest LOGIN PASSWORD 'p@ss'").await;
    let url = format!("postgres://guest:p%40ss@{}/locklab", server.address());
    let (code, output) = run(check_app(&format!("--db-server {url} {SHOP}"))).await;
    assert!(code == 2 && output.contains("lacks CREATEDB; and SET ON PARAMETER"), "{output}");
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_mysql_is_left_as_it_was() {
    assert_untouched(&mysql::start_with_superuser(&[]).await.unwrap(), "SHOW DATABASES").await;
}
