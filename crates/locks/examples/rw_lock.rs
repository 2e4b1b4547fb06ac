//! Two readers share a lock, and a writer waits for both.

use std::{env, error::Error, time::Duration};

use locklab_locks::{RedisOptions, RwLock};

const TTL: Duration = Duration::from_secs(30);

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let url = env::args().nth(1).unwrap_or_else(|| "redis://127.0.0.1:6379".to_owned());
    let options = RedisOptions { timeout: Duration::from_secs(10), ..RedisOptions::new(url) };
    let lock = RwLock::connect(options).await?;

    let first = lock.read("catalog", TTL).await?.ok_or("timed out")?;
    let second = lock.read("catalog", TTL).await?.ok_or("timed out")?;
    assert!(lock.try_write("catalog", TTL).await?.is_none());

    let (writer, _, _) =
        tokio::join!(lock.write("catalog", TTL), first.release(), second.release());
    let writer = writer?.ok_or("timed out")?;
    assert!(lock.try_read("catalog", TTL).await?.is_none());
    // Send the token with each write, so that the store can reject a stale writer.
    eprintln!("writing with fencing token {:?}", writer.fencing_token());
    let _ = writer.release().await;
    Ok(())
}
