//! The rows that one statement reads or deletes do not grow with the size of Locklab's tables, or
//! with the number of unrelated tables.

use locklab_shop::{
    metrics::exporter::Exporter,
    stock::{Stock, sql::SqlStock},
};
use serde_json::json;

use crate::support::{
    backends::Backends,
    metrics::value,
    redis_server::Redis,
    sql_database::{Database, locklab},
    sql_servers::{MySql, Postgres},
    stock_driver::product,
};

/// The numbers from 1 to 25,000 as `n`, in the words of every database.
const NUMBERS: &str = "(SELECT 1 + a.d + 10 * b.d + 100 * c.d + 1000 * e.d + 10000 * f.d AS n \
    FROM {D} a CROSS JOIN {D} b CROSS JOIN {D} c CROSS JOIN {D} e CROSS JOIN \
    (SELECT 0 AS d UNION ALL SELECT 1 UNION ALL SELECT 2) f) numbers WHERE n <= 25000";
const DIGITS: &str = "(SELECT 0 AS d UNION ALL SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3 \
    UNION ALL SELECT 4 UNION ALL SELECT 5 UNION ALL SELECT 6 UNION ALL SELECT 7 \
    UNION ALL SELECT 8 UNION ALL SELECT 9)";

/// Adds 25,000 orders of `p` to the ledger, as if they had been sold.
fn sell() -> String {
    format!(
        "INSERT INTO locklab_orders (order_id, product, quantity, sold, stock_after) \
         SELECT CONCAT('o', n), 'p', 1, n, 30000 - n FROM {}; \
         UPDATE locklab_products SET stock = 5000, sold = 25000 WHERE product = 'p'",
        NUMBERS.replace("{D}", DIGITS)
    )
}

/// What a statistic of Postgres says, once all sessions have told what they did.
async fn counted(postgres: &Postgres, statistic: &str) -> i64 {
    // A session tells it when it ends, if not before.
    postgres.end_sessions("true").await;
    postgres.fetch(&format!("SELECT CAST({statistic} AS BIGINT)")).await
}

#[tokio::test]
async fn long_ledger_is_not_summed() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    server.reset_for("postgres-row", "p", 30_000).await;
    backends.postgres.run(&sell()).await;
    for path in ["/stock/p", "/audit/p"] {
        let response = server.get(&format!("{path}?lock=postgres-row")).await.json;
        assert_eq!(
            (&response["stock"], &response["sold"]),
            (&json!(5_000), &json!(25_000)),
            "{path}"
        );
    }
    server.terminate().await;
    let read = "(SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables \
                 WHERE relname = 'locklab_orders')";
    let read = counted(&backends.postgres, read).await;
    assert!(read < 100, "it has read {read} orders");
}

/// A reset of a product that was sold a million times is many short statements: a single one would
/// take too long, and the product would stay closed for ever.
#[tokio::test]
#[ignore = "slow"]
async fn long_ledger_is_deleted_in_batches() {
    let (postgres, mysql) = tokio::join!(Postgres::shared(), MySql::shared());
    let metrics = Exporter::default();
    for (opened, database) in [
        (postgres.open(&metrics).await, Database::Postgres(postgres)),
        (mysql.open(&metrics).await, Database::MySql(mysql)),
    ] {
        let stock = SqlStock::new(opened.unwrap().stock, 1);
        let name = database.name();
        let labels = format!("backend=\"{name}\",op=\"reset\",outcome=\"ok\"");
        let series = format!("locklab_backend_request_duration_seconds_count{{{labels}}}");
        let statements = async || {
            let before = value(&metrics.render(), &series);
            stock.reset(&product("p"), 1).await.unwrap();
            value(&metrics.render(), &series) - before
        };
        let few = statements().await;
        database.run(&sell()).await;
        let many = statements().await;
        assert_eq!(many - few, 4.0, "{name}: two pieces are looked for, and deleted");
        let remaining = "SELECT COUNT(*) FROM locklab_orders";
        let remaining: i64 = match &database {
            Database::Postgres(postgres) => postgres.fetch(remaining).await,
            Database::MySql(mysql) => mysql.fetch(remaining).await,
        };
        assert_eq!(remaining, 0, "{name}");
    }
}

/// Locklab looks at its tables once a second. In a database with thousands of others, MariaDB would
/// open all of them for that, several times, and wait for each that is being altered.
#[tokio::test]
async fn unrelated_tables_are_not_opened() {
    let (redis, mysql) = tokio::join!(Redis::start(), MySql::shared());
    let database = Database::MySql(mysql.clone());
    let server = locklab(&redis, &database, database.url());
    server.wait_until_available("mysql-row").await;
    mysql.run("CREATE TABLE elsewhere (it INT); FLUSH TABLES elsewhere").await;
    // A check that finds this has run since then.
    mysql.run("ALTER TABLE locklab_orders ENGINE=MyISAM").await;
    server.wait_for_reason("mysql-row", "is MyISAM").await;
    let open = sqlx::raw_sql("SHOW OPEN TABLES LIKE 'elsewhere'");
    let open = open.fetch_all(&mut mysql.connect().await).await.unwrap();
    assert!(open.is_empty(), "it was opened to look at other tables");
}
