//! A minimal hand-written baseline for the cost of a purchase: no metrics, history, faults or
//! limits. `scaling baseline` compares Locklab with it in the same run.
//!
//! It sends Redis the same commands as Locklab, over one connection: for `safe`, SET NX PX, and a
//! script each to read the stock, to write it, and to release the lock; for `atomic`, one script.
//! `postgres.rs` has the PostgreSQL strategies. It is single-threaded, its fastest runtime.
//!
//! Usage: `twin REDIS_URL [POSTGRES_URL]`. Prints its own URL.

mod postgres;

use std::{error::Error, sync::Arc};

use axum::{
    Json, Router,
    extract::{Query, State},
    http::StatusCode,
    routing::get,
};
use redis::{Script, aio::MultiplexedConnection};
use serde::Deserialize;
use serde_json::{Value, json};

use self::postgres::Database;

type Failure = Box<dyn Error + Send + Sync>;

const READ: &str = r"
local ledger = redis.call('HMGET', KEYS[2], 'sold', 'generation')
return ledger[2] .. ' ' .. redis.call('GET', KEYS[1])
";
const WRITE: &str = r"
if redis.call('HGET', KEYS[2], 'generation') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return redis.call('HINCRBY', KEYS[2], 'sold', 1)
";
const RELEASE: &str = r"
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
return redis.call('DEL', KEYS[1])
";
const TAKE: &str = r"
local stock = tonumber(redis.call('GET', KEYS[1]) or 0)
if stock < 1 then return 0 end
redis.call('DECR', KEYS[1])
return redis.call('HINCRBY', KEYS[2], 'sold', 1)
";

struct Shop {
    redis: MultiplexedConnection,
    read: Script,
    write: Script,
    release: Script,
    take: Script,
    postgres: Option<Database>,
}

#[derive(Deserialize)]
struct PurchaseParams {
    product: String,
    #[serde(default)]
    lock: String,
    #[serde(default)]
    stock: u64,
}

impl Shop {
    fn postgres(&self) -> Result<&Database, &'static str> {
        self.postgres.as_ref().ok_or("this strategy needs POSTGRES_URL as the second argument")
    }

    async fn reset(
        &self,
        PurchaseParams { product, lock, stock }: &PurchaseParams,
    ) -> Result<Value, Failure> {
        if lock.starts_with("postgres") {
            return self.postgres()?.reset(product, *stock).await;
        }
        let ledger = format!("ledger:{product}");
        let mut pipe = redis::pipe();
        pipe.set(format!("inventory:{product}"), stock).ignore();
        pipe.hset(&ledger, "sold", 0).ignore().hset(&ledger, "generation", "1").ignore();
        let () = pipe.query_async(&mut self.redis.clone()).await?;
        Ok(json!({ "stock": stock }))
    }

    async fn buy(
        &self,
        PurchaseParams { product, lock, .. }: &PurchaseParams,
    ) -> Result<Value, Failure> {
        if lock.starts_with("postgres") {
            // Boxed, or its large future would add to the cost of the Redis strategies.
            return Box::pin(self.postgres()?.buy(product, lock)).await;
        }
        let mut redis = self.redis.clone();
        let stock = format!("inventory:{product}");
        let ledger = format!("ledger:{product}");
        if lock == "atomic" {
            let sold: i64 = self.take.key(&stock).key(&ledger).invoke_async(&mut redis).await?;
            return Ok(json!({ "outcome": if sold > 0 { "sold" } else { "sold_out" } }));
        }
        let key = format!("lock:{product}");
        let token = format!("{:032x}", rand::random::<u128>());
        let mut acquire = redis::cmd("SET");
        acquire.arg(&key).arg(&token).arg("NX").arg("PX").arg(5_000);
        if acquire.query_async::<Option<String>>(&mut redis).await?.is_none() {
            return Ok(json!({ "outcome": "busy" }));
        }
        let read: String = self.read.key(&stock).key(&ledger).invoke_async(&mut redis).await?;
        let (generation, left) = read.split_once(' ').ok_or("the read has no stock")?;
        let left: i64 = left.parse()?;
        let mut sold = 0;
        if left > 0 {
            let mut write = self.write.key(&stock);
            write.key(&ledger).arg(generation).arg(left - 1);
            sold = write.invoke_async(&mut redis).await?;
        }
        let _: i64 = self.release.key(&key).arg(&token).invoke_async(&mut redis).await?;
        let outcome = if sold > 0 { "sold" } else { "sold_out" };
        Ok(json!({ "outcome": outcome, "stock_before": left, "stock_after": left - 1 }))
    }
}

fn reply(done: Result<Value, Failure>) -> Result<Json<Value>, (StatusCode, String)> {
    done.map(Json).map_err(|error| (StatusCode::SERVICE_UNAVAILABLE, error.to_string()))
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Failure> {
    let url = std::env::args().nth(1).ok_or("usage: twin REDIS_URL [POSTGRES_URL]")?;
    let postgres = match std::env::args().nth(2) {
        Some(url) => Some(Database::open(url).await?),
        None => None,
    };
    let shop = Arc::new(Shop {
        redis: redis::Client::open(url)?.get_multiplexed_async_connection().await?,
        read: Script::new(READ),
        write: Script::new(WRITE),
        release: Script::new(RELEASE),
        take: Script::new(TAKE),
        postgres,
    });
    let buy = async |shop: State<Arc<Shop>>, wanted: Query<PurchaseParams>| {
        reply(shop.buy(&wanted).await)
    };
    let reset = async |shop: State<Arc<Shop>>, wanted: Query<PurchaseParams>| {
        reply(shop.reset(&wanted).await)
    };
    let router = Router::new().route("/purchase", get(buy).post(buy)).route("/reset", get(reset));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    println!("http://{}", listener.local_addr()?);
    axum::serve(listener, router.with_state(shop)).await?;
    Ok(())
}
