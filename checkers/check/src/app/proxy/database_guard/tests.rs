use super::*;

/// A connection to the check's database `own`. The URL names `ci`.
async fn connect(dialect: Dialect) -> ConnectionGuard {
    let names = ["own", "shop", "my$shop", "a-b", "ci", "postgres", "mysql", "information_schema"];
    let inventory: Inventory =
        Box::new(move || Box::pin(async move { Ok(names.map(str::to_owned).into()) }));
    let server = DatabaseGuard::new(dialect, "ci".to_owned(), inventory);
    server.own("own");
    server.refresh().await.unwrap();
    ConnectionGuard::new(Arc::new(server), "the setup")
}

/// Each line is one request.
async fn assert_guarded(dialect: Dialect, database: &str, allowed: &str, refused: &str) {
    for (requests, is_allowed) in [(allowed, true), (refused, false)] {
        for sql in requests.lines() {
            let mut guard = connect(dialect).await;
            guard.enter(database).await.unwrap();
            assert_eq!(guard.check(sql).await.is_ok(), is_allowed, "{sql}");
        }
    }
}

#[tokio::test]
async fn mysql_tells_a_database_from_a_table_of_its_name() {
    let allowed = "SELECT shop.id, EXTRACT(YEAR FROM shop.day) FROM shop WHERE shop.id = 1.5
        SELECT `shop`.* FROM t JOIN stores shop ON shop.id IN (1, shop.n) ORDER BY t.a, shop.id
        UPDATE shop SET shop.n = REPLACE(shop.n, 'shop.t', ''), shop.m = 1 -- shop.t
        INSERT INTO shop VALUES ('DROP DATABASE shop') ON DUPLICATE KEY UPDATE shop.n = 1
        DELETE shop.* FROM own.shop WHERE own.shop.id = 1
        INSERT INTO t SELECT * FROM ci.t, INFORMATION_SCHEMA.tables
        LOCK TABLES mysql.proc READ, t READ LOCAL
        USE mysql; CREATE USER IF NOT EXISTS 'app'@'%' IDENTIFIED BY 'x'
        SET @host = 'shop.example'
        DROP DATABASE own; CREATE DATABASE own; USE own; ALTER DATABASE CHARACTER SET utf8mb4";
    let refused = "SELECT 1; use `shop`
        USE my$shop
        /*!40000 DROP DATABASE IF EXISTS `shop`*/
        CREATE OR REPLACE SCHEMA shop
        ALTER DATABASE ci CHARACTER SET latin1
        SELECT * FROM `a-b` . /* a */ t
        SELECT 1--1; TRUNCATE SHOP.t
        UPDATE shop.shop SET n = 1
        UPDATE shop JOIN t ON a = b, \"shop\".t SET n = 1
        INSERT shop.t (shop) VALUES (1)
        DROP TABLE shop, shop.t
        CREATE INDEX shop ON shop.t (a)
        ALTER TABLE shop CHARACTER SET utf8, RENAME TO shop.t
        SELECT shop.buy(1) FROM shop
        SELECT NEXTVAL(shop.ids)
        WITH a AS (SELECT 1) DELETE FROM ci.t
        DELETE FROM mysql.user
        LOCK TABLES mysql.proc WRITE
        LOCK TABLES ci.t READ
        LOCK TABLES shop.t READ
        PREPARE s FROM 'DELETE FROM shop.t'
        USE ci; DELETE FROM t
        USE ci; ALTER DATABASE CHARACTER SET latin1";
    assert_guarded(Dialect::Mysql, "own", allowed, refused).await;
    let long = format!("INSERT INTO t VALUES {}(1); USE shop", "(1),".repeat(26_000));
    assert_guarded(Dialect::Mysql, "own", "", &long).await;
}

#[tokio::test]
async fn postgres_tells_a_database_from_a_schema() {
    let allowed = "DROP SCHEMA shop; DELETE FROM shop.t
        CREATE DATABASE copy TEMPLATE shop
        DROP DATABASE IF EXISTS \"Shop\"";
    let refused = "DROP DATABASE IF EXISTS Shop WITH (FORCE)
        /* a /* b */ it's */ ALTER DATABASE \"a-b\" RENAME TO c
        REVOKE CONNECT ON DATABASE own, shop FROM PUBLIC
        DO $$ BEGIN EXECUTE 'ALTER DATABASE shop SET a.b = 1'; END $$";
    assert_guarded(Dialect::Postgres, "own", allowed, refused).await;
}

#[tokio::test]
async fn a_maintenance_database_allows_only_reads_and_new_databases() {
    let allowed =
        "SET TIME ZONE 'UTC'; BEGIN; SELECT replace(datname, 'a', '') FROM pg_database; END
        SHOW transaction_read_only
        CREATE ROLE app NOSUPERUSER LOGIN; ALTER USER app PASSWORD 'x'; DROP ROLE IF EXISTS app
        CREATE DATABASE new; GRANT ALL ON DATABASE new TO ann; DROP DATABASE new";
    let refused = "CREATE TABLE t (a int)
        ALTER TABLE t DROP database CASCADE
        WITH a AS (DELETE FROM t RETURNING 1) SELECT 1
        SET default_transaction_read_only = off
        BEGIN READ WRITE
        ALTER ROLE ann PASSWORD 'x'
        CREATE ROLE app; DROP ROLE app, ann
        CREATE ROLE app; ALTER ROLE app IN DATABASE shop SET a.b = 1
        CREATE USER MAPPING FOR ann SERVER other
        DROP DATABASE ci";
    for database in ["postgres", "ci"] {
        assert_guarded(Dialect::Postgres, database, allowed, refused).await;
    }
}

#[tokio::test]
async fn the_check_owns_only_what_it_has_created() {
    let mut guard = connect(Dialect::Mysql).await;
    // As if another client had created `shop` after the check began.
    guard.server.foreign.lock().clear();
    let sql = "CREATE DATABASE IF NOT EXISTS shop; CREATE DATABASE /*!32312 IF NOT EXISTS*/ `a``b`";
    guard.check(sql).await.unwrap();
    assert_eq!(Vec::from_iter(guard.server.owned()), ["a`b", "own"]);
    assert!(guard.enter("shop").await.is_err());
}

#[tokio::test]
async fn a_failed_use_leaves_the_connection_read_only() {
    let mut guard = connect(Dialect::Mysql).await;
    guard.check("USE ci; USE missing").await.unwrap();
    guard.record_error(false);
    assert!(guard.check("DELETE FROM t").await.is_err());
}
