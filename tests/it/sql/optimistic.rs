//! Optimistic locking with row versions, and waiting in the connection pool.

use futures_util::future::join_all;
use locklab_locks::{clients::metrics::Op, error::BackendError, step::Step};
use locklab_shop::{
    measure::exporter::Exporter,
    product::Product,
    stock::sql::{ReadMode, Transaction},
    strategy::{Strategy, server::Store},
};
use sqlx::{Connection, Executor};
use tokio::time::{self, Duration, Instant};

use crate::support::{
    backends::Farm,
    locklab_server::{Server, assert_sold, count, until},
    metrics::value,
    sql_servers::{MySql, Postgres, client, row_lockers, sellers},
};

/// The strategies that lock nothing at the read, and compare versions at the write.
fn comparers() -> impl Iterator<Item = &'static Strategy> {
    sellers().filter(|row| row.steps.contains(&Step::Read) && !row.locks_rows())
}

/// Ten buyers who have all read the same: one is sold, and nine are told that somebody was faster;
/// or they come again, until all are sold.
#[tokio::test]
#[ignore = "slow"]
async fn conflicts_are_reported_and_retried() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&["--postgres-pool-size", "20", "--mysql-pool-size", "20"]);
    join_all(comparers().map(async |row| {
        let lock = row.name;
        let query = format!("product=p&lock={lock}&wait=60s");
        server.reset_for(lock, "p", 10).await;
        let replies = server.race(10, &format!("{query}&delay=2s")).await;
        let (sold, lost) = (count(&replies, "sold"), count(&replies, "conflict"));
        assert_eq!(sold + lost, 10, "{lock}");
        assert!(lost > 0, "{lock}: nobody met anybody: this is no race");
        server.reset_for(lock, "p", 10).await;
        let again = "retry=jitter&base=20ms&max_retries=1000&delay=100ms";
        let replies = server.race(10, &format!("{query}&{again}")).await;
        assert_eq!(count(&replies, "sold"), 10, "{lock}");
        let retries: u64 = replies.iter().filter_map(|reply| reply.json["retries"].as_u64()).sum();
        assert!(retries > 0, "{lock}: nobody met anybody: this is no race");
        let counted = format!("locklab_purchase_retries_total{{lock=\"{lock}\"}}");
        assert_eq!(server.metric(&counted).await, retries as f64);
        assert_sold(&server.audit_for(lock, "p").await, 10);
    }))
    .await;
}

/// The stock is changed, and changed back, between read and write: it is another version, and a
/// conflict. So is a reset to the same number.
#[tokio::test]
#[ignore = "slow"]
async fn aba_change_is_a_conflict() {
    let farm = Farm::with_databases().await;
    let change = |by: &str| {
        format!(
            "UPDATE locklab_products SET stock = stock {by}, version = version + 1 \
             WHERE product = 'changed'"
        )
    };
    join_all(comparers().map(async |&Strategy { name: lock, store, .. }| {
        // Each has a server, which says how many purchases stand still.
        let server = farm.server(&[]);
        let products = ["changed", "reset"];
        for product in products {
            server.reset_for(lock, product, 5).await;
        }
        let meanwhile = async {
            server.stands_still(2).await;
            for by in ["- 1", "+ 1"] {
                match store {
                    Store::MySql => farm.mysql.run(&change(by)).await,
                    _ => farm.postgres.run(&change(by)).await,
                }
            }
            server.reset_for(lock, "reset", 5).await;
        };
        let buyers = products.map(async |product| {
            let fault = "fault=pause:10s@before-write";
            let path = format!("/purchase?product={product}&lock={lock}&{fault}");
            server.post(&path).await.ended("conflict");
            assert_eq!(server.audit_for(lock, product).await["sold"], 0, "{lock}: {product}");
        });
        tokio::join!(join_all(buyers), meanwhile);
    }))
    .await;
}

/// A buyer's patience is for other buyers: work that takes longer does not keep it from the write,
/// even if it has to wait for a connection then. If one were free, it would need no patience.
#[tokio::test]
#[ignore = "slow"]
async fn work_does_not_count_against_the_wait_timeout() {
    let farm = Farm::with_databases().await;
    join_all(comparers().map(async |&Strategy { name: lock, store, .. }| {
        // Each has a server with one connection, which says of one purchase that it stands still.
        let one = ["--postgres-pool-size", "1", "--mysql-pool-size", "1", "--sql-timeout", "30s"];
        let server = farm.server(&one);
        for product in ["p", "q"] {
            server.reset_for(lock, product, 1).await;
        }
        // Another buyer has the connection from the first one's work until after its end.
        let keeper = row_lockers().find(|row| row.store == store).unwrap().name;
        let keep = async {
            server.stands_still(1).await;
            let path = format!("/purchase?product=q&lock={keeper}&fault=pause:12s@work");
            server.post(&path).await.ended("sold");
        };
        let path = format!("/purchase?product=p&lock={lock}&wait=10s&fault=pause:10s@before-write");
        server.post_and(&path, keep).await.ended("sold");
    }))
    .await;
}

/// Postgres undoes the first write to a row, as after a deadlock. Each that follows finds no row to
/// change, as if somebody else had just changed it.
const MEDDLE: &str = "CREATE SEQUENCE writes; \
    CREATE FUNCTION meddle() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        IF nextval('writes') = 1 THEN RAISE 'a deadlock' USING ERRCODE = '40P01'; END IF; \
        RETURN NULL; \
    END $$; \
    CREATE TRIGGER meddle BEFORE UPDATE ON locklab_products \
        FOR EACH ROW EXECUTE PROCEDURE meddle()";

/// The database undoes the first try, and another buyer is faster than the second: the buyer is
/// told why the last try failed, and not why one before it did.
#[tokio::test]
async fn last_attempts_error_is_reported() {
    let farm = Farm::with_postgres().await;
    let server = farm.server(&[]);
    let lock = comparers().find(|row| row.store == Store::Postgres).unwrap().name;
    server.reset_for(lock, "p", 5).await;
    farm.postgres.run(MEDDLE).await;
    for (retry, why) in [("none", "a deadlock"), ("fixed&max_retries=1", "write conflict")] {
        farm.postgres.run("ALTER SEQUENCE writes RESTART").await;
        let buy = format!("/purchase?product=p&lock={lock}&retry={retry}");
        let reply = server.post(&buy).await.ended("conflict");
        assert!(reply.text.contains(why), "retry={retry}: {}", reply.text);
    }
}

/// One step finds nothing to take, and then enough units after all, again and again: that is a
/// conflict, and they are not sold out.
#[tokio::test]
async fn available_stock_is_not_reported_as_sold_out() {
    let farm = Farm::with_postgres().await;
    let server = farm.server(&[]);
    let mut in_one_step = sellers().filter(|row| row.steps.contains(&Step::Take));
    let lock = in_one_step.find(|row| row.store == Store::Postgres).unwrap().name;
    server.reset_for(lock, "p", 5).await;
    farm.postgres.run(MEDDLE).await;
    let buy = format!("/purchase?product=p&lock={lock}");
    for why in ["a deadlock", "was reset"] {
        let reply = server.post(&buy).await.ended("conflict");
        assert!(reply.text.contains(why), "{}", reply.text);
    }
}

/// What passes is no lasting refusal, and the buyer may try again. In a group of MySQL servers that
/// all take writes, a server undoes at the COMMIT what another one was faster with (3101). Somebody
/// has altered a table meanwhile (1412, 1615). A node of Galera has lost the others (1047).
#[tokio::test]
async fn transient_errors_are_retryable() {
    let mysql = MySql::shared().await;
    let client = mysql.open(&Exporter::default()).await.unwrap().stock;
    for (code, is_undone) in [(3101, true), (1412, true), (1615, true), (1047, false)] {
        let mut session = client.session_soon().await.unwrap();
        let refuse = format!("SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = {code}, MESSAGE_TEXT = ''");
        let told = session.run(Op::Commit, &refuse).await.unwrap_err();
        let is_meant = match told {
            BackendError::Undone { .. } => is_undone,
            BackendError::Unavailable { .. } => !is_undone,
            _ => false,
        };
        assert!(is_meant, "{code}: {told:?}");
    }
}

/// How many connections are in use, and how many are idle, at one look.
async fn connections(server: &Server) -> [f64; 2] {
    let metrics = server.get("/metrics").await.text;
    ["used", "idle"].map(|state| {
        let labels = format!("backend=\"postgres\",state=\"{state}\"");
        value(&metrics, &format!("locklab_pool_connections{{{labels}}}"))
    })
}

/// Thirty buyers and three connections: how many are in use, how long they are waited for, and who
/// got none in time can be seen.
#[tokio::test]
async fn pool_usage_appears_in_metrics() {
    let farm = Farm::with_databases().await;
    let server = farm.server(&["--postgres-pool-size", "3"]);
    let waits = "locklab_pool_wait_seconds_count{backend=\"postgres\"}";
    let seconds = "locklab_pool_wait_seconds_sum{backend=\"postgres\"}";
    let timeouts = "locklab_pool_timeouts_total{backend=\"postgres\"}";
    // Buyers of one product would not take the whole pool.
    let products = ["p", "q", "r", "s", "t", "u"];
    server.reset_each(&products, 30).await;
    let race = async |query: &str| {
        let queries = products.map(|it| format!("product={it}&lock=postgres-row&{query}"));
        let replies = join_all(queries.iter().map(|query| server.race(5, query))).await;
        replies.into_iter().flatten().collect::<Vec<_>>()
    };
    assert_eq!(server.metric(timeouts).await, 0.0);
    let began = Instant::now();
    let before = (server.metric(waits).await, server.metric(seconds).await);
    // Nobody is served before all of them are in use.
    let mut keeper = farm.postgres.connect().await;
    let mut row = keeper.begin().await.unwrap();
    row.execute("SELECT stock FROM locklab_products FOR UPDATE").await.unwrap();
    let busy = async {
        until("all of them are in use", async || connections(&server).await[0] == 3.0).await;
        row.rollback().await.unwrap();
    };
    let (replies, ()) = tokio::join!(race("delay=50ms&wait=60s"), busy);
    assert_eq!(count(&replies, "sold"), 30);
    let waited = server.metric(seconds).await - before.1;
    let times = server.metric(waits).await - before.0;
    assert!(times >= 30.0);
    assert!(waited >= 1.0, "they waited for each other");
    let most = times * began.elapsed().as_secs_f64();
    assert!(waited <= most, "{waited} s, and nobody can have waited for longer than this took");
    until("they are there, and none is in use", async || {
        let [used, idle] = connections(&server).await;
        used == 0.0 && idle >= 1.0
    })
    .await;
    let replies = race("delay=1s&wait=500ms").await;
    let busy: Vec<_> = replies.iter().filter(|reply| reply.outcome() == "busy").collect();
    assert_eq!(count(&replies, "sold") + busy.len(), 30);
    let cause = "the connection pool is exhausted";
    let unlucky = busy.iter().filter(|reply| reply.text.contains(cause)).count();
    assert!(unlucky > 0, "{}", busy[0].text);
    assert!(server.metric(timeouts).await >= unlucky as f64);
}

/// A buyer waits first for a connection and then for the row, and not for each of them as long as
/// it would have waited for both.
#[tokio::test]
async fn connection_and_row_share_one_wait_timeout() {
    let postgres = Postgres::shared().await;
    let client = client(&postgres.url, 1, Duration::from_secs(60)).await;
    let other = client.session_soon().await.unwrap();
    let until = Instant::now() + Duration::from_secs(600);
    let busy = async {
        time::sleep(Duration::from_millis(100)).await;
        drop(other);
    };
    let (begun, ()) = tokio::join!(Transaction::begin_until(&client, until), busy);
    let transaction = begun.unwrap();
    let told = "SELECT substring(query FROM 'lock_timeout\\D+([0-9]+)') FROM pg_stat_activity \
                WHERE datname = current_database() AND state = 'idle in transaction'";
    let left: String = postgres.fetch(told).await;
    assert!(left.parse::<u32>().unwrap() <= 599_900, "{left} ms");
    transaction.give_up().await;
}

/// So does a cart that has waited for its first row, when it comes to the next.
#[tokio::test]
async fn rows_of_a_cart_share_one_wait_timeout() {
    let postgres = Postgres::shared().await;
    let client = postgres.open(&Exporter::default()).await.unwrap().stock;
    let products = "INSERT INTO locklab_products (product, generation, initial, stock) \
                    VALUES ('a', 'first', 1, 1), ('b', 'first', 1, 1)";
    postgres.run(products).await;
    let mut keeper = postgres.connect().await;
    let mut row = keeper.begin().await.unwrap();
    row.execute("SELECT stock FROM locklab_products WHERE product = 'a' FOR UPDATE").await.unwrap();
    let until = Instant::now() + Duration::from_secs(600);
    let mut transaction = Transaction::begin_until(&client, until).await.unwrap();
    let [kept, free]: [Product; 2] = ["a", "b"].map(|name| name.parse().unwrap());
    let leave = async {
        time::sleep(Duration::from_millis(100)).await;
        row.rollback().await.unwrap();
    };
    let (read, ()) = tokio::join!(transaction.read(&kept, ReadMode::ForUpdate), leave);
    assert!(read.unwrap().is_some());
    assert!(transaction.read(&free, ReadMode::ForUpdate).await.unwrap().is_some());
    let told = "SELECT substring(query FROM 'lock_timeout\\D+([0-9]+)') FROM pg_stat_activity \
                WHERE datname = current_database() AND state = 'idle in transaction' \
                AND query LIKE '%FOR UPDATE'";
    let left: String = postgres.fetch(told).await;
    assert!(left.parse::<u32>().unwrap() <= 599_900, "{left} ms");
    transaction.give_up().await;
}
