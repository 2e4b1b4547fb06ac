//! The three stores give the same results for one table of operations.

use std::sync::Arc;

use futures_util::future::join_all;
use locklab_locks::{
    clients::{
        metrics::BackendKind,
        redis::{RedisClient, RedisOptions},
    },
    error::BackendError,
};
use locklab_shop::{
    metrics::exporter::Exporter,
    outcome::Outcome,
    product::Product,
    stock::{Stock, redis::RedisStock, sql::SqlStock},
    strategy::server::Store,
};
use tokio::time::Duration;

use crate::support::{
    memory_redis::MemoryRedis,
    metrics::value,
    redis_server::Redis,
    sql_servers::{MySql, Postgres},
    stock_driver::{
        GenerationRef::{Kept, Never, Now},
        Operation::{
            self, Abandon, AbandonAsAnother, Add, Begin, BeginAfterExpiry, BeginExpiring, Close,
            Conclude, Evidence, Keep, Open, Raise, Read, Reset, Take, TakeOnce, Tally, Write,
            WriteOnce,
        },
        StockDriver, product,
    },
    timeouts::BACKEND_TIMEOUT,
};

const RECORDS_MAX: u32 = 4;

/// What is done, one after the other, and what each store has to answer.
const TABLE: &[(Operation, &str)] = &[
    // Nothing is on sale.
    (Keep("a"), "none"),
    (Read("a"), "none"),
    (Tally("a"), "none"),
    (Evidence("a"), "none"),
    (Close("a"), "done"),
    (Raise("a", 9, Never), "true"),
    (Take(&[("a", 1)]), "absent 0"),
    (Write(&[("a", 1, 1)], Never, None), "reset"),
    (Add("a", 1, None), "done"),
    (Evidence("a"), "none"),
    // It is put on sale once.
    (Open("a", 5), "true"),
    (Open("a", 7), "false"),
    (Read("a"), "5 left, 0 sold"),
    (Raise("a", 1, Now), "true"),
    (Reset("a", 5), "done"),
    // Takes.
    (Take(&[("a", 2)]), "sold 5-3:2"),
    (Take(&[("a", 4)]), "sold out 0 of 3"),
    (Take(&[("a", 3)]), "sold 3-0:5"),
    (Take(&[("a", 1)]), "sold out 0 of 0"),
    (Tally("a"), "5 - 5 = 0"),
    // Numbers are compared as numbers: as texts, 10 is less than 2, and 8 is more than 10.
    (Reset("a", 10), "done"),
    (Take(&[("a", 2)]), "sold 10-8:2"),
    (Take(&[("a", 10)]), "sold out 0 of 8"),
    // Writes are blind to what others have sold, and the ledger is not.
    (Reset("a", 2), "done"),
    (Write(&[("a", 2, 1)], Now, None), "sold 2-1:1"),
    (Write(&[("a", 2, 1)], Now, None), "sold 1-1:2 lost 1"),
    (Write(&[("a", 1, 1)], Now, None), "sold 1-0:3 over 1"),
    (Write(&[("a", 2, 2)], Now, None), "sold 0-0:5 over 2 lost 2"),
    (Tally("a"), "2 - 5 = 0"),
    (Read("a"), "0 left, 5 sold"),
    // A reset in between.
    (Keep("a"), "some"),
    (Reset("a", 3), "done"),
    (Write(&[("a", 3, 1)], Kept, None), "reset"),
    (Tally("a"), "3 - 0 = 3"),
    // A holder from before the reset keeps no client out.
    (Raise("a", 9, Kept), "true"),
    (Write(&[("a", 3, 1)], Now, None), "sold 3-2:1"),
    (Reset("a", 3), "done"),
    // Closed: nothing is sold, whatever the generation.
    (Close("a"), "done"),
    (Keep("a"), "empty"),
    (Write(&[("a", 3, 1)], Now, None), "reset"),
    (Take(&[("a", 1)]), "reset"),
    (Open("a", 9), "false"),
    (Read("a"), "3 left, 0 sold"),
    (Reset("a", 3), "done"),
    // Carts: all or nothing; what is told is of the first, in the order of the cart.
    (Take(&[("a", 1), ("b", 1)]), "absent 1"),
    (Take(&[("b", 1), ("a", 9)]), "absent 0"),
    (Tally("a"), "3 - 0 = 3"),
    (Reset("b", 2), "done"),
    (Take(&[("b", 1), ("a", 2)]), "sold 2-1:1 3-1:2"),
    (Take(&[("b", 9), ("a", 9)]), "sold out 0 of 1"),
    (Take(&[("a", 9), ("b", 9)]), "sold out 0 of 1"),
    (Take(&[("b", 1), ("a", 9)]), "sold out 1 of 1"),
    (Take(&[("a", 1), ("b", 9)]), "sold out 1 of 1"),
    (Close("b"), "done"),
    (Take(&[("a", 9), ("b", 1)]), "sold out 0 of 1"),
    (Take(&[("b", 1), ("a", 9)]), "reset"),
    (Reset("b", 2), "done"),
    (Write(&[("b", 2, 1), ("a", 1, 1)], Now, None), "sold 2-1:1 1-0:3"),
    (Write(&[("a", 1, 1), ("b", 1, 1)], Never, None), "reset"),
    (Tally("b"), "2 - 1 = 1"),
    // Fencing: older holders are refused, and a client that has no token.
    (Reset("a", 9), "done"),
    (Raise("a", 5, Now), "true"),
    (Raise("a", 5, Now), "true"),
    (Raise("a", 4, Now), "false"),
    (Write(&[("a", 9, 1)], Now, Some(4)), "fenced"),
    (Write(&[("a", 9, 1)], Now, None), "fenced"),
    (Write(&[("a", 9, 1)], Kept, Some(9)), "reset"),
    (Write(&[("a", 9, 1)], Now, Some(5)), "sold 9-8:1"),
    (Write(&[("a", 8, 1)], Now, Some(7)), "sold 8-7:2"),
    (Raise("a", 6, Now), "false"),
    (Write(&[("b", 1, 1), ("a", 7, 1)], Now, Some(6)), "fenced"),
    (Tally("b"), "2 - 1 = 1"),
    (Reset("a", 9), "done"),
    (Write(&[("a", 9, 1)], Now, Some(1)), "sold 9-8:1"),
    // Fencing tokens are numbers too: 10 is newer than 9.
    (Raise("a", 9, Now), "true"),
    (Write(&[("a", 8, 1)], Now, Some(10)), "sold 8-7:2"),
    (Write(&[("a", 7, 1)], Now, Some(9)), "fenced"),
    (Raise("a", 9, Now), "false"),
    (Raise("a", 100, Now), "true"),
    (Write(&[("a", 7, 1)], Now, Some(99)), "fenced"),
    // Answers: the first stands.
    (Reset("a", 3), "done"),
    (Begin("k"), "first"),
    (Begin("k"), "under way"),
    (AbandonAsAnother("k"), "done"),
    (Begin("k"), "under way"),
    (Abandon("k"), "done"),
    (Begin("k"), "first"),
    (WriteOnce("k", &[("a", 3, 1)], Now), "sold 3-2:1"),
    (WriteOnce("k", &[("a", 2, 1)], Now), "repeated sold 3-2"),
    (TakeOnce("k", &[("a", 1)], Now), "repeated sold 3-2"),
    (Begin("k"), "answered sold 3-2"),
    (Abandon("k"), "done"),
    (Conclude("k", Outcome::Busy), "sold 3-2"),
    (TakeOnce("l", &[("a", 1)], Now), "sold 2-1:2"),
    (TakeOnce("l", &[("a", 1)], Now), "repeated sold 2-1"),
    (TakeOnce("m", &[("a", 9)], Now), "sold out 0 of 1"),
    (TakeOnce("m", &[("a", 1)], Never), "reset"),
    (Conclude("m", Outcome::SoldOut), "sold_out"),
    (Conclude("m", Outcome::Busy), "sold_out"),
    (TakeOnce("m", &[("a", 1)], Now), "repeated sold_out"),
    (BeginExpiring("brief"), "first"),
    (BeginAfterExpiry("brief"), "first"),
    // The answer to a sale outlives what was begun.
    (BeginExpiring("late"), "first"),
    (TakeOnce("late", &[("a", 1)], Now), "sold 1-0:3"),
    (Begin("late"), "answered sold 1-0"),
    (Keep("a"), "some"),
    (Reset("a", 3), "done"),
    (Begin("k"), "first"),
    (Tally("a"), "3 - 0 = 3"),
    // What was refused is no answer.
    (WriteOnce("n", &[("a", 3, 1)], Kept), "reset"),
    (WriteOnce("n", &[("a", 3, 1)], Kept), "reset"),
    (TakeOnce("n", &[("a", 1)], Kept), "reset"),
    (Raise("a", 1, Now), "true"),
    (WriteOnce("n", &[("a", 3, 1)], Now), "fenced"),
    (Begin("n"), "first"),
    (Reset("a", 3), "done"),
    // Histories: those of this reset, the newest, and how many there were.
    (Add("a", 2, Some(Now)), "done"),
    (Add("a", 1, None), "done"),
    (Add("a", 9, Some(Kept)), "done"),
    (Evidence("a"), "3 - 0 = 3, 3 of 3: 0 1 0"),
    (Add("a", 3, Some(Now)), "done"),
    (Evidence("a"), "3 - 0 = 3, 4 of 6: 0 0 1 2"),
    (Reset("a", 1), "done"),
    (Evidence("a"), "1 - 0 = 1, 0 of 0:"),
    (Add("a", 1, Some(Now)), "done"),
    (Evidence("a"), "1 - 0 = 1, 1 of 1: 0"),
    // Of an order that began during a reset, nothing is known of its generation.
    (Close("a"), "done"),
    (Keep("a"), "empty"),
    (Reset("a", 1), "done"),
    (Add("a", 1, Some(Kept)), "done"),
    (Evidence("a"), "1 - 0 = 1, 1 of 1: 0"),
];

/// The stores, and servers that have to outlive them.
async fn stores() -> ((Redis, MySql), Vec<StockDriver>) {
    let (redis, postgres, mysql) =
        tokio::join!(Redis::start(), Postgres::shared(), MySql::shared());
    let metrics = Exporter::default();
    let timeout = BACKEND_TIMEOUT;
    let options = RedisOptions { pool_size: 4, timeout, ..RedisOptions::new(redis.url()) };
    let client =
        RedisClient::connect(&options, metrics.backend(BackendKind::Redis, "redis")).await.unwrap();
    let in_redis = RedisStock::new(Arc::new(client), RECORDS_MAX);
    let in_postgres = SqlStock::new(postgres.open(&metrics).await.unwrap().stock, RECORDS_MAX);
    let in_mysql = SqlStock::new(mysql.open(&metrics).await.unwrap().stock, RECORDS_MAX);
    let drivers = vec![
        StockDriver::new(Box::new(in_redis), Store::Redis),
        StockDriver::new(Box::new(in_postgres), Store::Postgres),
        StockDriver::new(Box::new(in_mysql), Store::MySql),
    ];
    ((redis, mysql), drivers)
}

#[tokio::test]
async fn all_stores_behave_the_same() {
    let (_servers, drivers) = stores().await;
    join_all(drivers.into_iter().map(|mut it| async move {
        for (position, (operation, expected)) in TABLE.iter().enumerate() {
            let mut result = it.execute(*operation).await;
            if matches!(result, Err(BackendError::Undone { .. })) {
                // It has met the deletion of expired answers, and changed nothing. The next one is
                // a second away.
                result = it.execute(*operation).await;
            }
            let result = result.unwrap_or_else(|error| error.to_string());
            assert_eq!(result, *expected, "{:?}, {position}: {operation:?}", it.store);
        }
    }))
    .await;
}

/// Two servers that bring the first records of a product at the same time, and go on: each is
/// counted once, and none keeps out what follows.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow"]
async fn records_of_several_servers_are_all_counted() {
    let (_servers, drivers) = stores().await;
    for it in &drivers {
        for round in 0..5 {
            let name = format!("p{round}");
            it.stock.reset(&product(&name), 1).await.unwrap();
            let writers = [1, 2, 3, 4].map(async |count| {
                for _ in 0..5 {
                    let records = it.pending_records(&name, count, None);
                    // As the recorder does, until the store has them.
                    while let Err(error) = it.stock.record(&records).await {
                        assert!(error.is_transient(), "{error}");
                    }
                }
            });
            let all = tokio::time::timeout(Duration::from_secs(60), join_all(writers)).await;
            assert!(all.is_ok(), "{:?} refuses records for ever", it.store);
            let evidence = it.stock.evidence(&product(&name)).await.unwrap().unwrap();
            assert_eq!(evidence.recorded, 50, "{:?}, {name}", it.store);
            assert_eq!(evidence.history.len(), RECORDS_MAX as usize, "{:?}, {name}", it.store);
        }
    }
}

/// A database is asked for a long history in pieces, and none of it is lost between them.
#[tokio::test]
#[ignore = "slow"]
async fn long_sql_histories_are_read_in_chunks() {
    const BATCH: u32 = 400;
    const KEPT: u32 = 2_500;
    let (postgres, mysql) = tokio::join!(Postgres::shared(), MySql::shared());
    let metrics = Exporter::default();
    for (opened, store) in [
        (postgres.open(&metrics).await, Store::Postgres),
        (mysql.open(&metrics).await, Store::MySql),
    ] {
        let it = StockDriver::new(Box::new(SqlStock::new(opened.unwrap().stock, KEPT)), store);
        it.stock.reset(&product("p"), 1).await.unwrap();
        let labels = format!("backend=\"{}\",op=\"tally\",outcome=\"ok\"", store.name());
        let series = format!("locklab_backend_request_duration_seconds_count{{{labels}}}");
        let requests = || value(&metrics.render(), &series);
        let mut questions = Vec::new();
        for batches in 1..=8_u32 {
            it.stock.record(&it.pending_records("p", BATCH, None)).await.unwrap();
            let before = requests();
            let evidence = it.stock.evidence(&product("p")).await.unwrap().unwrap();
            questions.push(requests() - before);
            let all = batches * BATCH;
            let expected = (all.saturating_sub(KEPT)..all).map(|number| u64::from(number % BATCH));
            let read = evidence.history.iter().map(|record| record.events[0].at_ns);
            assert!(read.eq(expected), "{store:?} does not give the last of {all} records");
            assert_eq!(evidence.recorded, u64::from(all), "{store:?}");
        }
        let more: Vec<f64> = questions.iter().map(|requests| requests - questions[0]).collect();
        assert_eq!(more, [0.0, 0.0, 1.0, 1.0, 1.0, 2.0, 2.0, 2.0], "{store:?}: a thousand at once");
    }
    let count = "SELECT COUNT(*) FROM locklab_records";
    let remaining: [i64; 2] = [postgres.fetch(count).await, mysql.fetch(count).await];
    assert_eq!(remaining, [7; 2], "the first of eight batches is too old");
}

/// Redis is brought the records of many products together. If it refuses those of one, it has the
/// others nevertheless, and forgets each history with its product.
#[tokio::test]
async fn records_of_many_products_are_batched() {
    let ((redis, _mysql), drivers) = stores().await;
    let it = &drivers[0];
    let names = (10..50).map(|number| format!("p{number}"));
    let names: Vec<String> = names.collect();
    let mut records = Vec::new();
    for name in &names {
        it.stock.reset_for(&product(name), 1, Duration::from_secs(3_600)).await.unwrap();
        records.extend(it.pending_records(name, 2, None));
    }
    let () = redis.send(&["SET", "history:p20", "broken"]).await;
    let refused = it.stock.record(&records).await.unwrap_err();
    assert!(!refused.is_transient(), "{refused}");
    for name in names.iter().filter(|name| *name != "p20") {
        let evidence = it.stock.evidence(&product(name)).await.unwrap().unwrap();
        assert_eq!((evidence.history.len(), evidence.recorded), (2, 2), "{name}");
        for key in ["history", "recorded"] {
            let remaining: i64 = redis.send(&["PTTL", &format!("{key}:{name}")]).await;
            assert!(remaining > 0, "{key} of {name} stays for ever");
        }
    }
}

/// Stock and ledger are read as of one instant, also when something is always sold meanwhile.
#[tokio::test(start_paused = true)]
async fn stock_and_ledger_are_read_in_one_snapshot() {
    let server = MemoryRedis::start();
    let timeout = Duration::from_secs(1);
    let options = RedisOptions { timeout, ..RedisOptions::new("redis://in-memory/") };
    let stock = RedisStock::new(Arc::new(server.client(&options).await), 100);
    server.send(&["SET", "inventory:default", "100"]);
    server.send(&["HSET", "ledger:default", "initial", "100", "sold", "0", "generation", "1"]);
    server.with(|server| {
        server.before = Some(Box::new(|store, _| {
            for words in
                [&["DECR", "inventory:default"][..], &["HINCRBY", "ledger:default", "sold", "1"]]
            {
                store.run(&words.iter().map(ToString::to_string).collect::<Vec<_>>());
            }
        }));
    });
    let (observed, _) = stock.read(&Product::default()).await.unwrap().unwrap();
    assert!(observed.sold > 0);
    assert_eq!(observed.stock + observed.sold, 100, "both are of one instant");
}
