//! Stored idempotency results in SQL.

use sqlx::Executor;

use crate::support::{
    backends::Farm,
    locklab_server::{Server, until},
};

const BUY: &str = "/purchase?product=p&lock=postgres-row";

/// A server that sells a product from a Postgres.
async fn shop() -> (Farm, Server) {
    let farm = Farm::with_postgres().await;
    let server = farm.server(&[]);
    server.reset_for("postgres-row", "p", 9).await;
    (farm, server)
}

/// Keeps so many answers until that time, in milliseconds since 1970.
async fn keep(farm: &Farm, many: u32, until_ms: &str) {
    let kept = format!(
        "INSERT INTO locklab_answers (generation, name, claim, answer, until_ms) \
         SELECT 'other', number::text, 'nobody', '{{}}', {until_ms} \
         FROM generate_series(1, {many}) number"
    );
    farm.postgres.run(&kept).await;
}

/// How many answers the server has looked at, to find those that have expired.
async fn looked_at(farm: &Farm, server: Server) -> i64 {
    let expired = "INSERT INTO locklab_answers (generation, name, claim, answer, until_ms) \
                   SELECT 'expired', 'k', 'nobody', '{}', EXTRACT(EPOCH FROM now()) * 1000";
    farm.postgres.run(expired).await;
    // It is looked for by its name: the server alone looks for the time.
    let left = "SELECT count(*) FROM locklab_answers WHERE generation = 'expired' AND name = 'k'";
    until("what has expired is deleted", async || {
        server.post_once(BUY, "last").await.ended("sold");
        farm.postgres.fetch::<i64>(left).await == 0
    })
    .await;
    // A session says what it has done when it ends.
    server.stopped().await;
    farm.postgres.end_sessions("true").await;
    let seen = "SELECT idx_tup_read FROM pg_stat_user_indexes \
                WHERE indexrelname = 'locklab_answers_by_end'";
    farm.postgres.fetch(seen).await
}

/// Servers delete answers that have expired. They must find these without looking at the others:
/// there are as many as orders in an hour.
#[tokio::test]
async fn cleanup_does_not_scan_live_results() {
    let (farm, server) = shop().await;
    keep(&farm, 10_000, "9e15").await;
    server.post_once(BUY, "k").await.ended("sold");
    let seen = looked_at(&farm, server).await;
    assert!((1..100).contains(&seen), "it has looked at {seen} answers");
}

/// As long as a backup takes, Postgres keeps what was deleted since it began. Only the first order
/// at a server may have that looked at.
#[tokio::test]
async fn cleanup_does_not_rescan_deleted_results() {
    let (farm, server) = shop().await;
    keep(&farm, 10_000, "1").await;
    let mut backup = farm.postgres.connect().await;
    backup.execute("BEGIN ISOLATION LEVEL REPEATABLE READ").await.unwrap();
    backup.execute("SELECT count(*) FROM locklab_products").await.unwrap();
    farm.postgres.run("DELETE FROM locklab_answers").await;
    for key in ["a", "b", "c", "d", "e"] {
        server.post_once(BUY, key).await.ended("sold");
    }
    let seen = looked_at(&farm, server).await;
    assert!((1..30_000).contains(&seen), "it has looked at {seen} answers");
}
