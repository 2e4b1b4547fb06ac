//! Helpers for either database: its status in Locklab, and purchases from it.

use std::process;

use futures_util::future::join_all;
use locklab_shop::{backends, metrics::exporter::Exporter, registry::Definition};
use nix::sys::signal::Signal;
use procfs::process::{Process, Task};
use reqwest::StatusCode;
use tokio::time::{self, Duration};

use crate::support::{
    locklab_server::{Server, count},
    polling::until,
    process_tree::descendants,
    proxy::Proxy,
    redis_server::Redis,
    sql_servers::{MySql, Postgres},
};

/// A database that may be broken.
#[derive(Clone)]
pub enum Database {
    Postgres(Postgres),
    MySql(MySql),
}

impl Database {
    pub async fn both() -> [Self; 2] {
        let (postgres, mysql) = tokio::join!(Postgres::start(), MySql::start());
        [Self::Postgres(postgres), Self::MySql(mysql)]
    }

    /// Both databases, on shared servers.
    pub async fn both_shared() -> [Self; 2] {
        let (postgres, mysql) = tokio::join!(Postgres::shared(), MySql::shared());
        [Self::Postgres(postgres), Self::MySql(mysql)]
    }

    pub fn name(&self) -> &'static str {
        match self {
            Self::Postgres(_) => "postgres",
            Self::MySql(_) => "mysql",
        }
    }

    pub fn flag(&self) -> &'static str {
        match self {
            Self::Postgres(_) => "--postgres-url",
            Self::MySql(_) => "--mysql-url",
        }
    }

    pub fn url(&self) -> &str {
        match self {
            Self::Postgres(postgres) => &postgres.url,
            Self::MySql(mysql) => &mysql.url,
        }
    }

    /// Host and port.
    pub fn address(&self) -> &str {
        self.url().split(['@', '/']).find(|part| part.contains("127.0.0.1:")).unwrap()
    }

    pub fn signal(&self, signal: Signal) {
        match self {
            Self::Postgres(postgres) => postgres.signal(signal),
            Self::MySql(mysql) => mysql.signal(signal),
        }
    }

    /// Stops the server, and returns when none of its threads runs any more.
    pub async fn freeze(&self) {
        self.signal(Signal::SIGSTOP);
        // Each PostgreSQL process has one thread, which handles the signal before anything else.
        let Self::MySql(_) = self else { return };
        let port = format!("--port={}", self.address().split_once(':').unwrap().1);
        let is_server = |process: &Process| {
            let words = process.cmdline().unwrap_or_default();
            words.contains(&port) && words[0].ends_with('d')
        };
        let server = descendants(process::id() as i32).into_iter().find(is_server).unwrap();
        let is_stopped = |thread: Task| thread.stat().is_ok_and(|stat| stat.state == 'T');
        until("it is frozen", async || server.tasks().unwrap().flatten().all(is_stopped)).await;
    }

    pub async fn run(&self, statements: &str) {
        match self {
            Self::Postgres(postgres) => postgres.run(statements).await,
            Self::MySql(mysql) => mysql.run(statements).await,
        }
    }

    /// The one number that a query gives, whatever its SQL type.
    pub async fn number(&self, query: &str) -> i64 {
        match self {
            Self::Postgres(it) => it.fetch(&format!("SELECT CAST(({query}) AS BIGINT)")).await,
            Self::MySql(it) => it.fetch(&format!("SELECT CAST(({query}) AS SIGNED)")).await,
        }
    }

    /// How many statements wait for a row.
    pub async fn lock_waiters(&self) -> i64 {
        let waiters = match self {
            Self::Postgres(_) => {
                "SELECT COUNT(*) FROM pg_stat_activity \
                 WHERE datname = current_database() AND wait_event_type = 'Lock'"
            }
            Self::MySql(_) => {
                // InnoDB caches its table until it has not been read for 100 ms.
                time::sleep(Duration::from_millis(110)).await;
                "SELECT COUNT(*) FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'"
            }
        };
        self.number(waiters).await
    }

    /// Opens the client that Locklab's strategies use, through this proxy.
    pub async fn open(&self, proxy: &Proxy) -> backends::Database {
        self.open_with_metrics(proxy, &Exporter::default()).await
    }

    pub async fn open_with_metrics(&self, proxy: &Proxy, metrics: &Exporter) -> backends::Database {
        let url = self.url().replace(self.address(), &proxy.address);
        let opened = match self.clone() {
            Self::Postgres(mut postgres) => {
                postgres.url = url;
                postgres.open(metrics).await
            }
            Self::MySql(mut mysql) => {
                // The proxy cannot read TLS, which MySQL offers by default.
                mysql.url = url + "?ssl-mode=DISABLED";
                mysql.open(metrics).await
            }
        };
        opened.unwrap()
    }

    /// Its URL for another user, who needs no password.
    pub fn url_of(&self, user: &str) -> String {
        let (scheme, rest) = self.url().split_once("://").unwrap();
        format!("{scheme}://{user}@{}", rest.split_once('@').unwrap().1)
    }

    /// The strategies that sell from it.
    pub fn strategies(&self) -> Vec<&'static str> {
        let sells = Definition::all().filter(|strategy| strategy.store.name() == self.name());
        sells.map(|strategy| strategy.name).collect()
    }
}

/// A locklab that reaches a database by that URL.
pub fn locklab(redis: &Redis, database: &Database, url: &str) -> Server {
    redis.server(&[database.flag(), url])
}

/// Races slow buyers for one unit, and asserts that exactly one buys and no other changes anything.
pub async fn assert_exact(server: &Server, lock: &str, delay: &str) {
    server.wait_until_available(lock).await;
    server.post(&format!("/reset?product={lock}&stock=1&lock={lock}")).await.with_status(200);
    let buy = format!("/purchase?product={lock}&lock={lock}&delay={delay}&wait=60s&ttl=60s");
    let replies = join_all((0..4).map(|_| server.post(&buy))).await;
    let texts: Vec<_> = replies.iter().map(|reply| &reply.text).collect();
    assert_eq!(count(&replies, "sold"), 1, "{lock}: {texts:?}");
    for reply in &replies {
        assert_eq!(reply.status, StatusCode::OK, "{lock}: {}", reply.text);
    }
    let audit = server.audit_for(lock, lock).await;
    let actual = (&audit["ok"], &audit["sold"], &audit["stock"]);
    assert_eq!(actual, (&true.into(), &1.into(), &0.into()), "{lock}: {audit}");
}

/// Runs `assert_exact` for every strategy that sells from the database.
pub async fn assert_all_exact(server: &Server, database: &Database, delay: &str) {
    for lock in database.strategies() {
        assert_exact(server, lock, delay).await;
    }
}

/// Waits until a database's strategy is unavailable, and returns the reason. Clients must get the
/// same reason, and be told to retry.
pub async fn expect_unavailable(server: &Server, lock: &str) -> String {
    server.wait_until_unavailable(lock).await;
    // If the store is healthy and only the lock is not, the product has to exist.
    server.post(&format!("/reset?product={lock}&stock=1")).await;
    server.post(&format!("/purchase?product={lock}&lock={lock}")).await.assert_unavailable();
    server.unavailable_reason(lock).await
}

/// A Locklab with these flags sells under this strategy.
pub async fn assert_sells(flags: &[&str], lock: &str) {
    let server = Server::start(flags);
    server.wait_until_available(lock).await;
    server.post(&format!("/reset?stock=1&lock={lock}")).await;
    assert_eq!(server.post(&format!("/purchase?lock={lock}")).await.outcome(), "sold");
}
