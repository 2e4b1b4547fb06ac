//! PostgreSQL behind PgBouncer, in session, transaction and statement pooling mode.

use std::{io, sync::Arc};

use locklab_embedded::pgbouncer::{self, PoolMode};
use locklab_locks::{
    clients::{
        metrics::{BackendKind, BackendMetrics, Op},
        sql::{Dialect, Isolation, Requirements, Session, SqlClient, SqlOptions},
    },
    error::BackendError,
};
use locklab_shop::{measure::exporter::Exporter, stock::sql::tables};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::Duration,
};

use crate::support::{
    locklab_server::Server,
    proxy::{PROXY_RUNTIME, listen},
    redis_server::Redis,
    sql_database::{Database, assert_exact, expect_unavailable, locklab},
    sql_servers::{Postgres, client},
};

/// A locklab at a pooler with so many sessions, which lives as long as the other part.
async fn server_behind_pooler(
    redis: &Redis,
    database: &Database,
    sessions: u32,
    pool_mode: PoolMode,
) -> (Server, locklab_embedded::Embedded) {
    let Database::Postgres(postgres) = database else { unreachable!() };
    let pooler = pgbouncer::start(postgres.embedded(), sessions, pool_mode).await;
    let pooler = pooler.expect("the tests need a real PgBouncer; `make test` installs it");
    (locklab(redis, database, &pooler.url()), pooler)
}

/// Transactions are all that most strategies need. A lock of a session would leak to others:
/// that is found out with one session and with several. The controls: with a session for each
/// client, all of them sell; with one for each statement, none can.
#[tokio::test]
#[ignore = "slow"]
async fn transaction_pooling_disables_session_locks() {
    let (redis, postgres) = tokio::join!(Redis::start(), Postgres::start());
    let database = Database::Postgres(postgres);
    for (sessions, pool_mode) in [
        (1, PoolMode::Transaction),
        (3, PoolMode::Transaction),
        (50, PoolMode::Session),
        (3, PoolMode::Statement),
    ] {
        let (server, _pooler) = server_behind_pooler(&redis, &database, sessions, pool_mode).await;
        for lock in database.strategies() {
            let sells = match pool_mode {
                PoolMode::Session => true,
                PoolMode::Transaction => lock != "postgres-advisory",
                PoolMode::Statement => false,
            };
            if sells {
                assert_exact(&server, lock, "20ms").await;
                assert_exact(&server, lock, "20ms").await;
            } else {
                let reason = expect_unavailable(&server, lock).await;
                assert!(reason.contains("pooler"), "{lock}: {reason}");
                if lock == "postgres-advisory" {
                    // The alert is about these sessions.
                    let sessions = server.backend("postgres-locks").await;
                    assert!(sessions.to_string().contains("pooler"), "{sessions}");
                }
            }
        }
    }
}

/// How many statements a session of this URL has prepared after it ran a frequent one.
async fn prepared_statements(url: &str) -> i64 {
    let requirements = Requirements::Tables(tables::of(Dialect::Postgres));
    let options = SqlOptions {
        needs: requirements,
        timeout: Duration::from_secs(60),
        ..SqlOptions::new(url)
    };
    let metrics = BackendMetrics::noop(BackendKind::SqlStock, "postgres");
    let stock = Arc::new(SqlClient::connect(Dialect::Postgres, &options, metrics).await.unwrap());
    let mut session = stock.session_soon().await.unwrap();
    let sql = "SELECT ?";
    let values = ["it's $1".into()];
    let rows: Vec<(String,)> =
        session.rows_prepared(Duration::ZERO, Op::Read, sql, &values).await.unwrap();
    assert_eq!(rows, [("it's $1".to_owned(),)]);
    let count = "SELECT COUNT(*) FROM pg_prepared_statements";
    session.rows::<(i64,)>(Op::Read, count, &[]).await.unwrap()[0].0
}

#[tokio::test]
#[ignore = "slow"]
async fn statements_are_prepared_unless_a_pooler_shares_sessions() {
    let postgres = Postgres::start().await;
    for (sessions, mode, expected) in [(1, PoolMode::Transaction, 0), (50, PoolMode::Session, 1)] {
        let pooler = pgbouncer::start(postgres.embedded(), sessions, mode).await.unwrap();
        assert_eq!(prepared_statements(&pooler.url()).await, expected, "{sessions}");
    }
    // Last, so that the pooler's user owns the tables.
    assert_eq!(prepared_statements(&postgres.url).await, 1);
}

/// As when a pooler is switched to transaction mode: one statement fails, and has no effect.
#[tokio::test]
async fn lost_prepared_statement_disables_preparation() {
    let stock = Postgres::shared().await.open(&Exporter::default()).await.unwrap().stock;
    let select = async |session: &mut Session| {
        let values = [7_i64.into()];
        session.rows_prepared::<(i64,)>(Duration::ZERO, Op::Read, "SELECT ?", &values).await
    };
    for is_first in [true, false] {
        let mut session = stock.session_soon().await.unwrap();
        // Outside of a transaction, sqlx would prepare the statement again.
        session.begin(Op::Begin, Isolation::ReadCommitted, Duration::from_secs(60)).await.unwrap();
        assert_eq!(select(&mut session).await.unwrap(), [(7,)]);
        session.run(Op::Read, "DEALLOCATE ALL").await.unwrap();
        let repeated = select(&mut session).await;
        assert_eq!(
            matches!(repeated, Err(BackendError::Unavailable { .. })),
            is_first,
            "{repeated:?}"
        );
    }
}

/// A pooler may lose its server while that commits. What it then says differs from pooler to
/// pooler; but the outcome of the sale is unknown.
#[tokio::test]
async fn pooler_losing_its_server_has_unknown_outcome() {
    for (severity, code, is_unknown) in [
        // Odyssey, pgcat, Supavisor, and Postgres itself.
        ("ERROR", "08006", true),
        ("FATAL", "58000", true),
        ("FATAL", "XX000", true),
        ("ERROR", "XX000", false),
    ] {
        let url = refuses_commits(severity, code).await;
        let client = client(&url, 1, Duration::from_secs(60)).await;
        let mut session = client.session_soon().await.unwrap();
        let error = session.run(Op::Commit, "COMMIT").await.unwrap_err();
        assert_eq!(error.is_unknown(), is_unknown, "{severity} {code}: {error}");
        assert!(is_unknown || matches!(error, BackendError::Refused { .. }), "{error:?}");
    }
}

/// The URL of what speaks like Postgres, and answers each COMMIT with that error.
async fn refuses_commits(severity: &'static str, code: &'static str) -> String {
    let listener = listen().await;
    let address = listener.local_addr().unwrap();
    PROXY_RUNTIME.spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let error = format!("S{severity}\0V{severity}\0C{code}\0Mthe server has gone\0\0");
            tokio::spawn(async move { answer(client, &error).await.ok() });
        }
    });
    format!("postgres://clerk@{address}/shop?sslmode=disable")
}

/// Lets a client in, and gives no rows to any statement but COMMIT.
async fn answer(mut client: TcpStream, error: &str) -> io::Result<()> {
    let ready = message(b'Z', b"I");
    let mut text = Vec::new();
    // A login has no kind.
    read_rest(&mut client, &mut text).await?;
    client.write_all(&[message(b'R', &[0; 4]), ready.clone()].concat()).await?;
    loop {
        let kind = client.read_u8().await?;
        read_rest(&mut client, &mut text).await?;
        let response = match kind {
            b'Q' if text.starts_with(b"COMMIT") => message(b'E', error.as_bytes()),
            b'Q' => message(b'C', b"SELECT 0\0"),
            _ => Vec::new(),
        };
        client.write_all(&[response, ready.clone()].concat()).await?;
    }
}

/// Reads the length of a message, and what follows.
async fn read_rest(client: &mut TcpStream, text: &mut Vec<u8>) -> io::Result<()> {
    let length = client.read_u32().await? as usize;
    text.resize(length - 4, 0);
    client.read_exact(text).await.map(|_| ())
}

/// A message of a server: its kind, its length, and its text.
fn message(kind: u8, text: &[u8]) -> Vec<u8> {
    let length = text.len() as u32 + 4;
    [&[kind][..], &length.to_be_bytes(), text].concat()
}
