//! Inspects and manipulates a database's lock-holding sessions in plain SQL.

use sqlx::Executor;

use crate::support::{backends::Backends, polling::until};

/// One of the two databases.
pub struct SqlAdmin {
    pub lock: &'static str,
    pub backends: Backends,
}

impl SqlAdmin {
    pub async fn postgres() -> Self {
        Self { lock: "postgres-advisory", backends: Backends::with_postgres().await }
    }

    pub async fn mysql() -> Self {
        Self { lock: "mysql-lock", backends: Backends::with_mysql().await }
    }

    pub async fn both() -> [Self; 2] {
        tokio::join!(Self::postgres(), Self::mysql()).into()
    }

    fn is_postgres(&self) -> bool {
        self.lock == "postgres-advisory"
    }

    /// A purchase of `p`, with a long TTL unless `parameters` has one.
    pub fn buy(&self, parameters: &str) -> String {
        let ttl = if parameters.contains("ttl=") { "" } else { "&ttl=60s" };
        format!("/purchase?product=p&lock={}{ttl}&{parameters}", self.lock)
    }

    pub async fn is_locked(&self) -> bool {
        self.backends.is_locked("p").await
    }

    pub async fn held(&self) {
        until("the lock is held", async || self.is_locked().await).await;
    }

    /// Ends the connection that holds the lock, and says how many did.
    pub async fn kill_holder(&self) -> i64 {
        if self.is_postgres() {
            let held = "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND granted";
            return self.backends.postgres.end_sessions(&format!("pid IN ({held})")).await;
        }
        let killed = self.backends.mysql.end_sessions("id = IS_USED_LOCK('locklab:p')").await;
        killed.try_into().unwrap()
    }

    /// How many sessions are in the database's queue for a lock, whichever.
    pub async fn waiting(&self) -> i64 {
        self.aggregate_waiters("COUNT").await
    }

    /// Waits for a queued session, and returns its id.
    pub async fn waiter(&self) -> i64 {
        let mut waiter = 0;
        until("it waits", async || {
            waiter = self.aggregate_waiters("MAX").await;
            waiter > 0
        })
        .await;
        waiter
    }

    /// Applies an SQL aggregate to the ids of the queued sessions; 0 if there are none.
    async fn aggregate_waiters(&self, function: &str) -> i64 {
        if self.is_postgres() {
            // Only this database: other tests use the same server.
            let sql = format!(
                "SELECT CAST(COALESCE({function}(pid), 0) AS BIGINT) FROM pg_locks \
                 WHERE locktype = 'advisory' AND NOT granted \
                 AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
            );
            return self.backends.postgres.fetch(&sql).await;
        }
        // A session that has only begun its request, or was rejected, is not waiting.
        let sql = format!(
            "SELECT CAST(COALESCE({function}(id), 0) AS SIGNED) \
             FROM information_schema.processlist WHERE state = 'User lock'"
        );
        self.backends.mysql.fetch(&sql).await
    }

    /// The session that holds the lock of the product.
    pub async fn holder(&self) -> i64 {
        if self.is_postgres() {
            let holder = "SELECT CAST(pid AS BIGINT) FROM pg_locks WHERE locktype = 'advisory' \
                          AND granted AND database = (SELECT oid FROM pg_database \
                                                      WHERE datname = current_database())";
            return self.backends.postgres.fetch(holder).await;
        }
        self.backends.mysql.fetch("SELECT CAST(IS_USED_LOCK('locklab:p') AS SIGNED)").await
    }

    pub async fn session_exists(&self, session: i64) -> bool {
        let count: i64 = if self.is_postgres() {
            let sql = format!("SELECT count(*) FROM pg_stat_activity WHERE pid = {session}");
            self.backends.postgres.fetch(&sql).await
        } else {
            let processes = "information_schema.processlist";
            let sql = format!("SELECT COUNT(*) FROM {processes} WHERE id = {session}");
            self.backends.mysql.fetch(&sql).await
        };
        count == 1
    }

    /// Takes the lock as another program would, by its documented name, and keeps it.
    pub async fn foreign_session(&self, product: &str) -> ForeignSession {
        if self.is_postgres() {
            let mut session = self.backends.postgres.connect().await;
            let key = format!(
                "('x' || left(encode(sha256('locklab:{product}'), 'hex'), 16))::bit(64)::bigint"
            );
            let sql = format!("SELECT CAST(CAST(pg_try_advisory_lock({key}) AS INT) AS BIGINT)");
            let taken = sqlx::query_scalar(sqlx::AssertSqlSafe(&*sql))
                .fetch_one(&mut session)
                .await
                .unwrap();
            return ForeignSession { taken, session: Session::Postgres(session) };
        }
        let mut session = self.backends.mysql.connect().await;
        let name = if product.len() <= 56 {
            format!("'locklab:{product}'")
        } else {
            format!("CONCAT('locklab:', LEFT(SHA2('locklab:{product}', 256), 56))")
        };
        let sql = format!("SELECT CAST(GET_LOCK({name}, 0) AS SIGNED)");
        let taken =
            sqlx::query_scalar(sqlx::AssertSqlSafe(&*sql)).fetch_one(&mut session).await.unwrap();
        ForeignSession { taken, session: Session::MySql(session) }
    }
}

enum Session {
    Postgres(sqlx::PgConnection),
    MySql(sqlx::MySqlConnection),
}

/// Another program that contends for the same lock.
pub struct ForeignSession {
    /// 1 if it acquired the lock.
    pub taken: i64,
    session: Session,
}

impl ForeignSession {
    pub async fn release(mut self) {
        self.unlock().await;
    }

    /// Releases the lock, and stays connected.
    pub async fn unlock(&mut self) {
        match &mut self.session {
            Session::Postgres(session) => {
                session.execute("SELECT pg_advisory_unlock_all()").await.map(|_| ()).unwrap();
            }
            Session::MySql(session) => {
                session.execute("SELECT RELEASE_ALL_LOCKS()").await.map(|_| ()).unwrap();
            }
        }
    }
}
