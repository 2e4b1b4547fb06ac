//! Databases with non-default settings. Locklab overrides what a session can set, and reports the
//! rest with the statement that fixes it.

use locklab_locks::{
    clients::{metrics::Op, sql::Isolation},
    lease::{
        Acquired,
        manager::{LeaseOptions, LockManager},
        release,
    },
    lock::{
        mysql_lock::MySqlNamedLock,
        postgres_advisory::Advisory,
        sql_session::{SessionLock, SessionLockSql},
    },
    wait::{RetryOptions, RetryPolicy},
};
use locklab_shop::metrics::exporter::Exporter;
use tokio::time::{self, Duration, Instant};

use crate::support::{
    binary::{command, measured, text},
    polling::until,
    proxy::Proxy,
    redis_server::Redis,
    sql_database::{Database, assert_all_exact, assert_exact, expect_unavailable, locklab},
    sql_servers::{MySql, Postgres},
    timeouts::BACKEND_TIMEOUT,
};

/// Defaults under which a promise would break: no transactions, or some that begin at their end;
/// nothing committed by itself, or nothing written; and limits.
const MYSQL_SETTINGS: &[&str] = &[
    "default_storage_engine = MyISAM",
    "autocommit = 0",
    "completion_type = 2",
    "sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES'",
    "sql_select_limit = 0",
    "time_zone = '+05:00'",
    "transaction_isolation = 'SERIALIZABLE'",
    "tx_isolation = 'SERIALIZABLE'",
    "transaction_read_only = 1",
    "tx_read_only = 1",
    "check_constraint_checks = 0",
];

/// Timeouts that would end a session or a statement while it holds or awaits a lock.
const MYSQL_TIMEOUTS: [&str; 6] = [
    "wait_timeout",
    "lock_wait_timeout",
    "innodb_lock_wait_timeout",
    "max_execution_time",
    "max_statement_time",
    "idle_transaction_timeout",
];

/// Such defaults in Postgres, and tables in another schema. Timeouts have a test of their own.
const POSTGRES_SETTINGS: &[&str] = &[
    "search_path = shop",
    "default_transaction_isolation = serializable",
    "default_transaction_deferrable = on",
    "lock_timeout = 1",
    "synchronous_commit = off",
    "standard_conforming_strings = off",
    "default_transaction_read_only = on",
];

#[tokio::test]
#[ignore = "slow"]
async fn mysql_with_other_defaults_does_not_oversell() {
    let (redis, mysql) = tokio::join!(Redis::start(), MySql::start());
    let mut session = mysql.connect().await;
    let mut set = 0;
    let timeouts = MYSQL_TIMEOUTS.map(|name| format!("{name} = 98765"));
    for setting in MYSQL_SETTINGS.iter().copied().chain(timeouts.iter().map(String::as_str)) {
        // MySQL and MariaDB have other names for some.
        let statements = sqlx::raw_sql(sqlx::AssertSqlSafe(format!("SET GLOBAL {setting}")))
            .execute(&mut session)
            .await;
        set += u32::from(statements.is_ok());
    }
    assert!(set > 10, "{set}");
    let clients = mysql.open(&Exporter::default()).await.unwrap();
    for client in [clients.stock, clients.locks] {
        let mut pooled = client.session_soon().await.unwrap();
        let show = "SHOW SESSION VARIABLES LIKE '%time%'";
        let mut variables: Vec<(String, String)> = pooled.rows(Op::Read, show, &[]).await.unwrap();
        variables.retain(|(name, _)| MYSQL_TIMEOUTS.contains(&name.as_str()));
        assert!(variables.len() >= 4, "{variables:?}");
        assert!(variables.iter().all(|(_, value)| !value.starts_with("98765")), "{variables:?}");
    }
    let database = Database::MySql(mysql);
    let server = locklab(&redis, &database, database.url());
    for lock in database.strategies() {
        assert_exact(&server, lock, "20ms").await;
        // A session with defaults sees what is committed, and nothing else.
        let stock = format!("SELECT stock FROM locklab_products WHERE product = '{lock}'");
        let remaining: i64 =
            sqlx::query_scalar(sqlx::AssertSqlSafe(&*stock)).fetch_one(&mut session).await.unwrap();
        assert_eq!(remaining, 0, "{lock}");
    }
    until("no transaction is open", async || {
        // InnoDB caches this table until it has not been read for 100 ms.
        time::sleep(Duration::from_millis(110)).await;
        let open = "SELECT COUNT(*) FROM information_schema.innodb_trx";
        sqlx::query_scalar::<_, i64>(open).fetch_one(&mut session).await.unwrap() == 0
    })
    .await;
}

#[tokio::test]
#[ignore = "slow"]
async fn postgres_with_other_defaults_does_not_oversell() {
    let (redis, postgres) = tokio::join!(Redis::start(), Postgres::shared());
    postgres.run("CREATE SCHEMA shop").await;
    let name: String = postgres.fetch("SELECT CAST(current_database() AS TEXT)").await;
    // What follows does not change a session that is there.
    let mut session = postgres.connect().await;
    let settings = POSTGRES_SETTINGS.iter().map(|it| format!("ALTER DATABASE {name} SET {it};"));
    postgres.run(&settings.collect::<String>()).await;
    let database = Database::Postgres(postgres.clone());
    let server = locklab(&redis, &database, database.url());
    assert_all_exact(&server, &database, "20ms").await;
    let count_sql = "SELECT count(*) FROM pg_tables WHERE schemaname = 'shop'";
    let tables: i64 = sqlx::query_scalar(count_sql).fetch_one(&mut session).await.unwrap();
    assert_eq!(tables, 6);
}

/// A wait for an advisory lock is a transaction, so no timeout of the server may apply to it. This
/// covers all such timeouts that the server has, such as `transaction_timeout` of PostgreSQL 17.
#[tokio::test]
async fn no_postgres_timeout_applies_to_lock_sessions_or_transactions() {
    let postgres = Postgres::shared().await;
    let name: String = postgres.fetch("SELECT CAST(current_database() AS TEXT)").await;
    let timeouts = "FROM pg_settings WHERE context = 'user' AND name LIKE '%\\_timeout' \
                    AND name NOT LIKE 'wal%'";
    let alter = format!(
        "SELECT string_agg(format('ALTER DATABASE {name} SET %s = 98765', name), ';') {timeouts}"
    );
    postgres.run(&postgres.fetch::<String>(&alter).await).await;
    let database = postgres.open(&Exporter::default()).await.unwrap();
    let inherited = format!("SELECT name {timeouts} AND setting = '98765'");
    let mut lock_session = database.locks.session_soon().await.unwrap();
    assert_eq!(lock_session.rows::<(String,)>(Op::Read, &inherited, &[]).await.unwrap(), []);
    let mut row_session = database.stock.session_soon().await.unwrap();
    assert_eq!(row_session.rows::<(String,)>(Op::Read, &inherited, &[]).await.unwrap(), []);
    let prepared =
        row_session.rows_prepared::<(String,)>(Duration::ZERO, Op::Read, &inherited, &[]);
    assert_eq!(prepared.await.unwrap(), []);
    row_session.begin(Op::Begin, Isolation::ReadCommitted, BACKEND_TIMEOUT).await.unwrap();
    // A session in a transaction is not idle.
    let inherited = format!("{inherited} AND name <> 'idle_session_timeout'");
    assert_eq!(row_session.rows::<(String,)>(Op::Read, &inherited, &[]).await.unwrap(), []);
}

/// Tables that an earlier version made where MyISAM was the default: it sold 3 of 1 from them. They
/// are not changed unasked, for what is in them is wrong already.
#[tokio::test]
#[ignore = "slow"]
async fn non_transactional_tables_are_rejected() {
    let (redis, mysql) = tokio::join!(Redis::start(), MySql::shared());
    let tables = include_str!("../../../crates/shop/migrations/mysql/1_shop.sql");
    mysql.run(&format!("SET default_storage_engine = MyISAM; {tables}")).await;
    let database = Database::MySql(mysql.clone());
    let server = locklab(&redis, &database, database.url());
    let reason = expect_unavailable(&server, "mysql-row").await;
    assert!(reason.contains("is MyISAM"), "{reason}");
    let (_, fix) = reason.split_once("Run ").unwrap();
    mysql.run(fix.split_once(" and ").unwrap().0).await;
    assert_all_exact(&server, &database, "20ms").await;
    // What is changed while it runs is noticed as well.
    mysql.run("ALTER TABLE locklab_orders ENGINE=MyISAM").await;
    assert!(expect_unavailable(&server, "mysql-atomic").await.contains("locklab_orders is MyISAM"));
    mysql
        .run("ALTER TABLE locklab_orders ENGINE=InnoDB, DROP INDEX locklab_orders_by_product")
        .await;
    assert_exact(&server, "mysql-row", "20ms").await;
    mysql.run("ALTER TABLE locklab_products DROP CONSTRAINT locklab_stock_not_negative").await;
    let reason = expect_unavailable(&server, "mysql-row").await;
    assert!(reason.contains("CHECK constraint locklab_stock_not_negative"), "{reason}");
}

/// A CHECK that exists but is not enforced, in the strongest form that each server has for that.
#[tokio::test]
#[ignore = "slow"]
async fn unenforced_check_constraint_is_rejected() {
    let redis = Redis::start().await;
    let check = "locklab_stock_not_negative";
    for database in Database::both_shared().await {
        let option = match &database {
            Database::Postgres(postgres) => {
                let version = "SELECT current_setting('server_version_num')::int";
                let is_18 = postgres.fetch::<i32>(version).await >= 180_000;
                if is_18 { "NOT ENFORCED" } else { "NOT VALID" }
            }
            // MariaDB enforces every CHECK.
            Database::MySql(it)
                if it.fetch::<String>("SELECT @@version").await.contains("Maria") =>
            {
                continue;
            }
            Database::MySql(_) => "NOT ENFORCED",
        };
        let server = locklab(&redis, &database, database.url());
        let lock = format!("{}-row", database.name());
        assert_exact(&server, &lock, "1ms").await;
        let replace = format!(
            "ALTER TABLE locklab_products DROP CONSTRAINT {check}, \
             ADD CONSTRAINT {check} CHECK (stock >= 0)"
        );
        database.run(&format!("{replace} {option}")).await;
        let reason = expect_unavailable(&server, &lock).await;
        assert!(
            reason.contains(&format!("CHECK constraint {check} is missing or not enforced")),
            "{reason}"
        );
        database.run(&replace).await;
        server.wait_until_available(&lock).await;
    }
}

/// Tables that a crash would empty.
#[tokio::test]
async fn unlogged_tables_are_rejected() {
    let (redis, postgres) = tokio::join!(Redis::start(), Postgres::shared());
    let database = Database::Postgres(postgres.clone());
    let server = locklab(&redis, &database, database.url());
    assert_exact(&server, "postgres-row", "20ms").await;
    postgres.run("ALTER TABLE locklab_orders SET UNLOGGED").await;
    let reason = expect_unavailable(&server, "postgres-row").await;
    assert!(reason.contains("locklab_orders is unlogged"), "{reason}");
    let (_, fix) = reason.split_once("Run ").unwrap();
    postgres.run(fix.split_once(" and ").unwrap().0).await;
    assert_exact(&server, "postgres-row", "20ms").await;
}

/// A server that takes no writes is not up, and is again when it does; without a restart. That an
/// administrator could write there all the same makes no difference: another server sells by then.
#[tokio::test]
#[ignore = "slow"]
async fn read_only_mysql_is_unhealthy() {
    let (redis, mysql) = tokio::join!(Redis::start(), MySql::start());
    mysql.run("CREATE USER clerk@'127.0.0.1'; GRANT ALL ON locklab.* TO clerk@'127.0.0.1'").await;
    let database = Database::MySql(mysql.clone());
    let server = locklab(&redis, &database, &database.url_of("clerk"));
    let admin = locklab(&redis, &database, database.url());
    let up = "locklab_backend_up{backend=\"mysql\"}";
    assert_exact(&server, "mysql-row", "20ms").await;
    assert_eq!(server.metric(up).await, 1.0);
    mysql.run("SET GLOBAL read_only = 1").await;
    let reason = expect_unavailable(&server, "mysql-row").await;
    // The health check may notice the setting before a write fails.
    let has_evidence = reason.contains("1290") || reason.contains("read_only is on");
    assert!(reason.contains("read-only") && has_evidence, "{reason}");
    for lock in ["mysql-row", "mysql-lock"] {
        let reason = expect_unavailable(&admin, lock).await;
        assert!(reason.contains("read_only is on"), "{reason}");
    }
    assert_eq!(server.metric(up).await, 0.0);
    mysql.run("SET GLOBAL read_only = 0").await;
    server.wait_until_available("mysql-row").await;
    assert_exact(&server, "mysql-row", "20ms").await;
}

/// After a planned switchover, the old primary takes no writes and still has our connections, while
/// others already take their locks at the new one. So it answers NULL to who asks for a lock, which
/// is neither a grant nor a busy lock.
#[tokio::test]
#[ignore = "slow"]
async fn read_only_mysql_grants_no_lock() {
    let mysql = MySql::start().await;
    let locks = mysql.open(&Exporter::default()).await.unwrap().locks;
    let (releases, _task) = release::channel();
    let manager = LockManager::without_metrics(SessionLock::<MySqlNamedLock>::new(locks), releases);
    let options = LeaseOptions::with_ttl(Duration::from_secs(60));
    let retry_options = RetryOptions::default();
    let one = "one".parse().unwrap();
    let other = "other".parse().unwrap();
    let Ok(Acquired::Lease(lease)) = manager.acquire(&one, &options, &retry_options).await else {
        panic!("the lock is free")
    };
    assert!(lease.confirm().await);
    mysql.run("SET GLOBAL read_only = 1").await;
    assert!(!lease.confirm().await, "the holder finds out before it writes");
    for policy in [RetryPolicy::None, RetryPolicy::Notify] {
        let retry_options = RetryOptions { policy, ..RetryOptions::default() };
        let refused = manager.acquire(&other, &options, &retry_options).await;
        assert!(refused.is_err(), "{policy:?}: {refused:?}");
    }
}

/// Where several servers take writes, each of them would grant the same lock. There is neither a
/// Galera nor a replication group here, so the server is asked for a variable of its own that has
/// the same value.
#[tokio::test]
#[ignore = "slow"]
async fn named_lock_is_rejected_with_multiple_writers() {
    let (redis, mysql) = tokio::join!(Redis::start(), MySql::shared());
    let database = Database::MySql(mysql);
    let is_off = "%".repeat(32) + "flush";
    for (variable, replacement) in
        [("wsrep_on", "autoco%t"), ("group_replication_single_primary_mode", &*is_off)]
    {
        let proxy = Proxy::start(database.address()).await;
        let url = database.url().replace(database.address(), &proxy.address);
        // MySQL offers TLS by default, through which the proxy could not replace anything.
        let server = locklab(&redis, &database, &format!("{url}?ssl-mode=DISABLED"));
        assert_exact(&server, "mysql-lock", "20ms").await;
        proxy.replace(variable, replacement);
        let reason = expect_unavailable(&server, "mysql-lock").await;
        assert!(reason.contains("two of them could grant the same lock"), "{variable}: {reason}");
        assert_exact(&server, "mysql-row", "20ms").await;
        proxy.pass();
        server.wait_until_available("mysql-lock").await;
    }
}

/// A URL means what it says, whatever the shell was set up for.
#[tokio::test]
async fn a_url_outranks_the_environment() {
    let (redis, postgres) = tokio::join!(Redis::start(), Postgres::shared());
    let scenario = [
        "oversell",
        "--lock=postgres-row",
        "--concurrency=2",
        "--json",
        "--redis-url",
        &redis.url(),
    ];
    let url = format!("{}?sslmode=disable", postgres.url);
    let mut oversell = command(&[&scenario[..], &["--postgres-url", &url]].concat());
    for (variable, value) in [
        ("PGHOST", "/nowhere"),
        ("PGPORT", "1"),
        ("PGUSER", "nobody"),
        ("PGPASSWORD", "hunter2"),
        ("PGDATABASE", "nowhere"),
        ("PGSSLMODE", "verify-full"),
        ("PGSSLROOTCERT", "/nowhere"),
        ("PGAPPNAME", "another"),
    ] {
        oversell.env(variable, value);
    }
    let output = measured(oversell).await;
    assert!(output.status.success(), "{}", text(&output.stderr));
}

/// A machine that vanishes closes no connection. The server has to ask whether the holder of a lock
/// or of a row is still there, and by default it waits for two hours before it does.
#[tokio::test]
async fn sessions_enable_tcp_keepalive() {
    let postgres = Postgres::shared().await;
    let database = postgres.open(&Exporter::default()).await.unwrap();
    let lock_session = database.locks.session_soon().await.unwrap();
    let mut row_session = database.stock.session_soon().await.unwrap();
    row_session.begin(Op::Begin, Isolation::ReadCommitted, BACKEND_TIMEOUT).await.unwrap();
    for (description, mut session) in [("lock", lock_session), ("row", row_session)] {
        for (setting, value) in [("tcp_keepalives_idle", "5"), ("tcp_user_timeout", "20000")] {
            let sql = format!("SHOW {setting}");
            let rows: Vec<(String,)> = session.rows(Op::Read, &sql, &[]).await.unwrap();
            assert_eq!(rows, [(value.to_owned(),)], "{description}: {setting}");
        }
    }
}

/// Before Postgres 18, each SET with another value is a statement of its own to
/// `pg_stat_statements`. It has room for 5,000, those of other programs included. So there must not
/// be another one for each wait.
#[tokio::test]
#[ignore = "slow"]
async fn different_timeouts_use_the_same_statement() {
    let setting = "shared_preload_libraries=pg_stat_statements";
    let postgres = Postgres::start_with(&[setting]).await;
    postgres.run("CREATE EXTENSION pg_stat_statements").await;
    let database = postgres.open(&Exporter::default()).await.unwrap();
    let mut lock_session = database.locks.session_soon().await.unwrap();
    lock_session.holds(true);
    let waits = 0..30;
    for more in waits.clone() {
        let wait = Duration::from_secs(60 + more);
        let mut row_session = database.stock.session_soon().await.unwrap();
        row_session.begin(Op::Begin, Isolation::ReadCommitted, 2 * wait).await.unwrap();
        row_session.wait_less(Op::Begin, Instant::now() + wait).await.unwrap();
        let sql = "SELECT stock FROM locklab_products";
        let rows: Vec<(i64,)> = row_session.rows(Op::Read, sql, &[]).await.unwrap();
        assert!(rows.is_empty(), "nothing is on sale, and the settings are no row: {rows:?}");
        let granted = Advisory::queue(&mut lock_session, &1, wait).await.unwrap();
        assert_eq!(granted, Some(1));
    }
    let statements = "SELECT query FROM pg_stat_statements WHERE query LIKE '%lock_timeout%'";
    let statements: Vec<String> =
        sqlx::query_scalar(statements).fetch_all(&mut postgres.connect().await).await.unwrap();
    assert!(statements.len() < waits.count(), "{statements:?}");
}

/// From MariaDB 12.0.1 on, `read_only` is one of several texts, as `delay_key_write` is in every
/// version. As a number, all of them are 0. A reader of Amazon Aurora has 0 there as well, and says
/// by another variable that it takes no writes. That one cannot be changed while a server runs, so
/// one that can be takes its place here.
#[tokio::test]
async fn read_only_is_parsed_as_number_or_text() {
    let mysql = MySql::shared().await;
    let mut session = mysql.connect().await;
    let text = "delay_key_write";
    let flag = "log_bin_trust_function_creators";
    // The last ones are the defaults.
    for (value, is_reader, takes_writes) in
        [("OFF", 0, true), ("OFF", 1, false), ("ALL", 0, false), ("ON", 0, false)]
    {
        let set = format!("SET GLOBAL {text} = {value}; SET GLOBAL {flag} = {is_reader}");
        mysql.run(&set).await;
        for statement in [MySqlNamedLock::TRY, MySqlNamedLock::IS_HELD] {
            let sql = statement.replace("innodb_read_only", flag).replace("read_only", text);
            let sql = sql.replace('?', "'it'");
            let answer: Option<i64> = sqlx::query_scalar(sqlx::AssertSqlSafe(&*sql))
                .fetch_one(&mut session)
                .await
                .unwrap();
            assert_eq!(answer.is_some_and(|it| it != 0), takes_writes, "{set}: {sql}");
        }
    }
}
