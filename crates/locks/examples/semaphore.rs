//! Makes ten calls to a partner, at most three at once across all processes.

use std::{env, error::Error, time::Duration};

use locklab_locks::{RedisOptions, Semaphore};

const TTL: Duration = Duration::from_secs(30);

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let url = env::args().nth(1).unwrap_or_else(|| "redis://127.0.0.1:6379".to_owned());
    let options = RedisOptions { timeout: Duration::from_secs(10), ..RedisOptions::new(url) };
    let semaphore = Semaphore::connect(options).await?;

    let calls = (1..=10).map(async |number| {
        let permit = semaphore.acquire("partner", 3, TTL).await?.ok_or("the partner is busy")?;
        // If the permit is lost, another caller gets it, so the call must stop.
        permit.run_until_ended(call_partner(number)).await.ok_or("the permit was lost")?;
        let _ = permit.release().await;
        Ok::<_, Box<dyn Error>>(())
    });
    futures_util::future::try_join_all(calls).await?;
    Ok(())
}

async fn call_partner(number: u32) {
    eprintln!("call {number} starts");
    tokio::time::sleep(Duration::from_millis(100)).await;
    eprintln!("call {number} ends");
}
