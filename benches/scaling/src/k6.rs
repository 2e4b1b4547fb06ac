//! Measures the CPU time that k6 needs per request.

use std::process::{Command, Stdio};

use hyper::Method;
use locklab_lab::http_client;
use locklab_locks::error::Cause;
use locklab_shop::measure::cpu;

use crate::servers::Locklab;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../load-tests/high-load-test.js");
/// Two run lengths. Their difference cancels out k6's startup cost.
const SECONDS: [u32; 2] = [2, 8];

/// k6's CPU time per purchase, in seconds.
pub async fn cost() -> Result<f64, Cause> {
    let locklab = Locklab::start("0", &[], &[])?;
    let mut cpu = Vec::new();
    let mut purchases = Vec::new();
    for seconds in SECONDS {
        let before = (children_cpu()?, ended(&locklab).await?);
        let mut k6 = Command::new("k6");
        k6.args(["run", "--quiet", "-e", &format!("BASE_URL=http://{}", locklab.address)]);
        // Poisson arrivals would add the cost of skipped iterations.
        k6.args(["-e", "ARRIVALS=even"]);
        k6.args(["-e", "RATE=500", "-e", &format!("DURATION={seconds}s"), SCRIPT]);
        // It exits with an error if the machine is slow. What counts is how many purchases it made.
        k6.stdout(Stdio::null()).stderr(Stdio::null()).status()?;
        cpu.push(children_cpu()? - before.0);
        purchases.push(ended(&locklab).await? - before.1);
    }
    Ok((cpu[1] - cpu[0]) / (purchases[1] - purchases[0]))
}

fn children_cpu() -> Result<f64, Cause> {
    Ok(cpu::ended().ok_or("processor time is not known")?.as_secs_f64())
}

/// How many purchases have ended, by the server's own count.
async fn ended(locklab: &Locklab) -> Result<f64, Cause> {
    let (_, metrics) = http_client::ask(locklab.address, Method::GET, "/metrics").await?;
    let metrics = String::from_utf8_lossy(&metrics);
    let series = metrics.lines().filter(|line| line.starts_with("locklab_purchases_total{"));
    Ok(series.filter_map(|line| line.rsplit(' ').next()?.parse::<f64>().ok()).sum())
}
