//! An operation holds a lock, and calls a function that acquires the same lock.

use std::{env, error::Error, time::Duration};

use locklab_locks::{OwnerToken, RedisOptions, ReentrantLock};

const TTL: Duration = Duration::from_secs(30);

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let url = env::args().nth(1).unwrap_or_else(|| "redis://127.0.0.1:6379".to_owned());
    let options = RedisOptions { timeout: Duration::from_secs(10), ..RedisOptions::new(url) };
    let lock = ReentrantLock::connect(options).await?;

    let owner = OwnerToken::random();
    let outer = lock.acquire("order-7", &owner, TTL).await?.ok_or("timed out")?;
    add_discount(&lock, &owner).await?;
    // The outer lease still excludes other owners.
    assert!(lock.try_acquire("order-7", &OwnerToken::random(), TTL).await?.is_none());
    let _ = outer.release().await;
    Ok(())
}

async fn add_discount(lock: &ReentrantLock, owner: &OwnerToken) -> Result<(), Box<dyn Error>> {
    let inner = lock.acquire("order-7", owner, TTL).await?.ok_or("timed out")?;
    eprintln!("adding a discount under the nested lease");
    let _ = inner.release().await;
    Ok(())
}
