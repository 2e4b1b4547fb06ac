//! Real SQL servers with fault injection. They start slowly, so tests that inject no faults share
//! them. Each test gets its own PostgreSQL database. MySQL's named locks are server-wide, so each
//! test gets a whole server, which the next test reuses.

use locklab_embedded::Embedded;
use locklab_locks::{
    clients::{
        metrics::{BackendKind, BackendMetrics},
        sql::{Dialect, Requirements, SqlClient, SqlOptions},
    },
    token::OwnerToken,
};
use locklab_shop::{
    backends::Database,
    metrics::exporter::Exporter,
    registry::Definition,
    stock::sql::tables,
    strategy::{Exclusion, Family, server::Store},
};
use std::sync::{Arc, LazyLock};

use nix::sys::signal::Signal;
use sqlx::{Connection, MySqlConnection, PgConnection, mysql::MySql as InMySql};
use tokio::time::{self, Duration};

use crate::support::{
    polling::until,
    server_pool::{PooledServer, ServerPool, start_detached},
    timeouts::{BACKEND_TIMEOUT, DEADLINE},
};

/// Shared servers need no durability across a machine crash, and no vacuuming of finished tests'
/// databases. Killing the process still loses nothing.
const SHARED_POSTGRES: [&str; 2] = ["fsync=off", "autovacuum=off"];
const SHARED_MYSQL: [&str; 2] = ["--innodb-flush-log-at-trx-commit=2", "--loose-debug-no-sync"];

/// The shared server, with its default database.
static POSTGRES: LazyLock<Embedded> =
    LazyLock::new(|| start_detached(async || start_postgres(&SHARED_POSTGRES).await));
/// Idle MySQL servers.
static POOL: ServerPool<Arc<Embedded>> = ServerPool::new();

/// The strategies that sell the rows of a database by its own means, whatever lock is before them.
pub fn native_sql_strategies() -> impl Iterator<Item = &'static Definition> {
    Definition::all().filter(|strategy| {
        strategy.store != Store::Redis
            && (strategy.family() == Family::LockFree || strategy.locks_rows())
    })
}

/// Those of them that hold no lease, and keep the product's row locked from the read to the commit.
pub fn row_lock_strategies() -> impl Iterator<Item = &'static Definition> {
    native_sql_strategies().filter(|strategy| strategy.exclusion == Exclusion::Row)
}

/// Starts a server that trusts every user.
async fn start_postgres(settings: &[&str]) -> Embedded {
    let trust_rules =
        ["all", "replication"].map(|what| format!("host {what} all 127.0.0.1/32 trust"));
    let server = locklab_embedded::postgres::start_with(&trust_rules.join("\n"), settings).await;
    server.expect("the tests need a real PostgreSQL; `make install-test` installs it")
}

/// The URL of a server for a user who needs no password.
fn as_user(user: &str, server: &Embedded) -> String {
    let scheme = server.url();
    let rest = server.address();
    format!("{}://{user}@{rest}/locklab", scheme.split("://").next().unwrap())
}

/// Starts a server whose `root` needs no password.
async fn start_mysql(settings: &[&str]) -> Embedded {
    // A test's thread may block during a handshake, while another server starts.
    let handshake_timeout = format!("--connect-timeout={}", DEADLINE.as_secs());
    let settings = [&[handshake_timeout.as_str()], settings].concat();
    let server = locklab_embedded::mysql::start_with(&settings).await;
    let server =
        server.expect("the tests need a real MariaDB or MySQL; `make install-test` installs it");
    let mut conn = MySqlConnection::connect(&server.url()).await.unwrap();
    let socket: String = sqlx::query_scalar("SELECT @@socket").fetch_one(&mut conn).await.unwrap();
    let url = format!("mysql://root@localhost/locklab?socket={socket}");
    let open = "CREATE USER 'root'@'127.0.0.1'; \
                GRANT ALL ON *.* TO 'root'@'127.0.0.1' WITH GRANT OPTION";
    let mut root = MySqlConnection::connect(&url).await.unwrap();
    sqlx::raw_sql(open).execute(&mut root).await.unwrap();
    server
}

async fn open(dialect: Dialect, url: &str, metrics: &Exporter) -> Result<Database, String> {
    if url.is_empty() {
        return Err("this test needs none".to_owned());
    }
    let names = match dialect {
        Dialect::Postgres => ["postgres", "postgres-locks"],
        Dialect::MySql => ["mysql", "mysql-locks"],
    };
    let client = async |kind, name, requirements| {
        let timeout = BACKEND_TIMEOUT;
        // Some tests leave locks to their end, each with its connection.
        let options =
            SqlOptions { url: url.to_owned(), pool_size: 100, timeout, needs: requirements };
        let client =
            SqlClient::connect(dialect, &options, metrics.backend(kind, name)).await.unwrap();
        time::timeout(DEADLINE, client.health().until(true)).await.ok();
        assert!(client.health().is_up(), "{:?}", client.health());
        Arc::new(client)
    };
    Ok(Database {
        stock: client(BackendKind::SqlStock, names[0], Requirements::Tables(tables::of(dialect)))
            .await,
        locks: client(BackendKind::SqlLocks, names[1], Requirements::Locks).await,
    })
}

/// A client of a Postgres, which needs nothing of it.
pub async fn client(url: &str, pool_size: u32, timeout: Duration) -> Arc<SqlClient> {
    let options =
        SqlOptions { url: url.to_owned(), pool_size, timeout, needs: Requirements::Nothing };
    let metrics = BackendMetrics::noop(BackendKind::SqlStock, "postgres");
    Arc::new(SqlClient::connect(Dialect::Postgres, &options, metrics).await.unwrap())
}

/// Names a new, unique database on the server at `url`.
fn new_database(url: &str) -> (String, String) {
    let name = format!("test_{}", OwnerToken::random().as_str());
    let (server, _) = url.rsplit_once('/').unwrap();
    (format!("{server}/{name}"), format!("CREATE DATABASE {name}"))
}

/// A PostgreSQL, and a database in it.
#[derive(Clone)]
pub struct Postgres {
    /// The URL, as a flag value.
    pub url: String,
    /// The server, if it is not shared.
    server: Option<Arc<Embedded>>,
}

impl Postgres {
    /// A new database on the shared server.
    pub async fn shared() -> Self {
        let server = as_user("postgres", &POSTGRES);
        let (url, create) = new_database(&server);
        Self { url: server, server: None }.run(&create).await;
        Self { url, server: None }
    }

    /// A dedicated server for fault injection.
    pub async fn start() -> Self {
        Self::start_with(&[]).await
    }

    /// A dedicated server with these settings.
    pub async fn start_with(settings: &[&str]) -> Self {
        let server = start_postgres(settings).await;
        Self { url: as_user("postgres", &server), server: Some(Arc::new(server)) }
    }

    /// None, for a test that needs none.
    pub fn absent() -> Self {
        Self { url: String::new(), server: None }
    }

    /// Opens the client that Locklab's strategies use.
    pub async fn open(&self, metrics: &Exporter) -> Result<Database, String> {
        open(Dialect::Postgres, &self.url, metrics).await
    }

    /// Whether the product's advisory lock is held.
    pub async fn is_locked(&self, product: &str) -> bool {
        let held = format!(
            "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND granted \
             AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) \
             AND (classid::bigint << 32) | objid::bigint = \
                 ('x' || left(encode(sha256('locklab:{product}'), 'hex'), 16))::bit(64)::bigint"
        );
        !self.url.is_empty() && self.fetch::<i64>(&held).await > 0
    }

    /// The server, which is not shared.
    pub fn embedded(&self) -> &Embedded {
        self.server.as_ref().expect("only one that is not shared may be broken")
    }

    /// Sends it a signal: STOP hangs it, CONT ends that, KILL is a crash.
    pub fn signal(&self, signal: Signal) {
        self.embedded().signal(signal).expect("it runs");
    }

    /// A session of our own.
    pub async fn connect(&self) -> PgConnection {
        PgConnection::connect(&self.url).await.unwrap()
    }

    /// Executes statements in a new session.
    pub async fn run(&self, statements: &str) {
        sqlx::raw_sql(sqlx::AssertSqlSafe(statements))
            .execute(&mut self.connect().await)
            .await
            .unwrap();
    }

    /// The one value that a query gives, in a session of its own.
    pub async fn fetch<T>(&self, query: &str) -> T
    where
        T: for<'r> sqlx::Decode<'r, sqlx::Postgres> + sqlx::Type<sqlx::Postgres> + Send + Unpin,
    {
        sqlx::query_scalar(sqlx::AssertSqlSafe(query))
            .fetch_one(&mut self.connect().await)
            .await
            .unwrap()
    }

    /// Terminates this database's sessions that match a condition on `pg_stat_activity`, waits
    /// until they are gone, and returns their count.
    pub async fn end_sessions(&self, condition: &str) -> i64 {
        self.fetch(&format!(
            "SELECT count(*) FILTER (WHERE pg_terminate_backend(pid, 30000)) FROM pg_stat_activity \
             WHERE datname = current_database() AND pid <> pg_backend_pid() AND ({condition})"
        ))
        .await
    }
}

/// A MySQL or MariaDB, and a database in it.
#[derive(Clone)]
pub struct MySql {
    /// The URL, as a flag value.
    pub url: String,
    /// The server, if it may be broken.
    server: Option<Arc<Embedded>>,
    /// The server, if others will use it again.
    _pooled: Option<Arc<PooledServer<Arc<Embedded>>>>,
}

impl MySql {
    /// A new database on a server borrowed from the pool.
    pub async fn shared() -> Self {
        let pooled = POOL.checkout(async || Arc::new(start_mysql(&SHARED_MYSQL).await)).await;
        let url = as_user("root", &pooled.server);
        let admin = Self { url, server: None, _pooled: Some(Arc::new(pooled)) };
        // What was killed may not be gone yet, nor its locks.
        admin.end_all_sessions().await;
        let (url, create) = new_database(&admin.url);
        admin.run(&create).await;
        Self { url, ..admin }
    }

    /// A dedicated server for fault injection.
    pub async fn start() -> Self {
        Self::start_with(&[]).await
    }

    /// A dedicated server with these settings.
    pub async fn start_with(settings: &[&str]) -> Self {
        let server = start_mysql(settings).await;
        Self { url: as_user("root", &server), server: Some(Arc::new(server)), _pooled: None }
    }

    /// None, for a test that needs none.
    pub fn absent() -> Self {
        Self { url: String::new(), server: None, _pooled: None }
    }

    /// Opens the client that Locklab's strategies use.
    pub async fn open(&self, metrics: &Exporter) -> Result<Database, String> {
        open(Dialect::MySql, &self.url, metrics).await
    }

    /// Whether the product's lock is held.
    pub async fn is_locked(&self, product: &str) -> bool {
        let held = format!("SELECT CAST(IS_FREE_LOCK('locklab:{product}') = 0 AS SIGNED)");
        !self.url.is_empty() && self.fetch::<i64>(&held).await == 1
    }

    /// Sends it a signal: STOP hangs it, CONT ends that, KILL is a crash.
    pub fn signal(&self, signal: Signal) {
        let server = self.server.as_ref().expect("only one that is not shared may be broken");
        server.signal(signal).expect("it runs");
    }

    /// A session of our own.
    pub async fn connect(&self) -> MySqlConnection {
        MySqlConnection::connect(&self.url).await.unwrap()
    }

    /// Executes statements in a new session.
    pub async fn run(&self, statements: &str) {
        sqlx::raw_sql(sqlx::AssertSqlSafe(statements))
            .execute(&mut self.connect().await)
            .await
            .unwrap();
    }

    /// The one value that a query gives, in a session of its own.
    pub async fn fetch<T>(&self, query: &str) -> T
    where
        T: for<'r> sqlx::Decode<'r, InMySql> + sqlx::Type<InMySql> + Send + Unpin,
    {
        sqlx::query_scalar(sqlx::AssertSqlSafe(query))
            .fetch_one(&mut self.connect().await)
            .await
            .unwrap()
    }

    /// How many transactions are open, of every database in this server.
    pub async fn open_transactions(&self) -> i64 {
        // InnoDB caches this table until it has not been read for 100 ms.
        time::sleep(Duration::from_millis(110)).await;
        self.fetch("SELECT COUNT(*) FROM information_schema.innodb_trx").await
    }

    /// Kills this database's sessions that match a condition on `information_schema.processlist`,
    /// waits until they are gone, and returns their count.
    pub async fn end_sessions(&self, condition: &str) -> usize {
        self.kill_sessions(&format!("db = DATABASE() AND ({condition})")).await
    }

    async fn end_all_sessions(&self) {
        self.kill_sessions("user = 'root'").await;
    }

    async fn kill_sessions(&self, condition: &str) -> usize {
        let mut conn = self.connect().await;
        let sessions = format!(
            "SELECT CAST(id AS UNSIGNED) FROM information_schema.processlist \
             WHERE id <> CONNECTION_ID() AND ({condition})"
        );
        let ids: Vec<u64> =
            sqlx::query_scalar(sqlx::AssertSqlSafe(&*sessions)).fetch_all(&mut conn).await.unwrap();
        for id in &ids {
            // An error says that it has ended by itself.
            sqlx::raw_sql(sqlx::AssertSqlSafe(format!("KILL {id}"))).execute(&mut conn).await.ok();
        }
        for id in &ids {
            let count_sql =
                format!("SELECT COUNT(*) FROM information_schema.processlist WHERE id = {id}");
            until("the session is gone", async || self.fetch::<i64>(&count_sql).await == 0).await;
        }
        ids.len()
    }
}
