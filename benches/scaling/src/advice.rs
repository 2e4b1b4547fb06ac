//! Tests the advice of `/bottleneck` by following it. Each random workload runs twice with the same
//! arrivals: as it was drawn, and with the `change` of its first finding.
//!
//! SEED is the first seed, and WORKLOADS their number. LANES of them run side by side, each on a Locklab of
//! its own, because their purchases mostly sleep.

mod draw;

use std::{cell::RefCell, collections::BTreeMap, fs, net::SocketAddr, process::ExitCode};

use futures_util::future::try_join_all;
use hyper::{Request, body::Bytes, header};
use locklab_lab::http_client;
use locklab_locks::error::Cause;
use locklab_shop::{measure::sample, reason::FAILED_SHARE_MAX};
use serde_json::{Map, Value, json};
use tokio::time::{self, Instant};

use self::draw::Workload;
use crate::{
    page,
    servers::{self, Locklab},
    settings,
};

/// As many as a pool has connections by default.
const WARM_UP_CLIENTS: usize = 10;
/// The change of the p99 or of the sales that counts.
const CLEAR_CHANGE: f64 = 0.3;
/// Sales that fall by no more than this are the same.
const SALES_TOLERANCE: f64 = 0.05;
/// The share of the changes that must help.
const HELPS_MIN: f64 = 0.9;

/// What the clients of one run saw.
#[derive(Clone, Copy)]
struct Seen {
    sold: f64,
    failed: f64,
    p99_ms: f64,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Effect {
    Helps,
    Little,
    Worse,
}

impl Effect {
    fn of(before: Seen, after: Seen) -> Self {
        let p99 = after.p99_ms / before.p99_ms;
        if after.sold < (1.0 - SALES_TOLERANCE) * before.sold
            || p99 >= 1.0 + CLEAR_CHANGE && after.failed >= before.failed
        {
            Self::Worse
        } else if p99 <= 1.0 - CLEAR_CHANGE
            || after.sold > (1.0 + CLEAR_CHANGE) * before.sold
            || before.failed > 0.0 && after.failed <= before.failed / 2.0
        {
            Self::Helps
        } else {
            Self::Little
        }
    }
}

struct Trial {
    is_light: bool,
    is_failing: bool,
    /// The first cause. `None` for a healthy run.
    cause: Option<String>,
    /// `None` if the first finding has no change.
    effect: Option<Effect>,
}

async fn post(address: SocketAddr, path: &str, body: &Value) -> Result<Value, Cause> {
    let request = Request::post(path).header(header::HOST, address.to_string());
    let request = request.header(header::CONTENT_TYPE, "application/json");
    let response = http_client::send(address, request.body(Bytes::from(body.to_string()))?).await?;
    if response.status() == hyper::StatusCode::BAD_REQUEST {
        return Err(format!("{body}: {}", String::from_utf8_lossy(response.body())).into());
    }
    Ok(serde_json::from_slice(response.body())?)
}

async fn bottleneck(address: SocketAddr, query: &str) -> Result<Value, Cause> {
    let path = format!("/bottleneck?{query}");
    let (status, body) = http_client::ask(address, hyper::Method::GET, &path).await?;
    if !status.is_success() {
        return Err(format!("{path}: {}", String::from_utf8_lossy(&body)).into());
    }
    Ok(serde_json::from_slice(&body)?)
}

/// Sends the arrivals to new products, which do not sell out.
async fn send(
    address: SocketAddr,
    workload: &Workload,
    name: &str,
    parameters: &Map<String, Value>,
) -> Result<Seen, Cause> {
    let product = |index: usize| format!("{name}-{}-{index}", workload.seed);
    for index in 0..workload.products {
        let reset =
            json!({ "product": product(index), "stock": 1_000_000, "lock": parameters["lock"] });
        post(address, "/reset", &reset).await?;
    }
    let start = Instant::now();
    let clients = workload.arrivals.iter().map(async |(offset, cart)| {
        let mut body = Value::Object(parameters.clone());
        body["items"] = cart.iter().map(|it| json!({ "product_id": product(*it) })).collect();
        time::sleep_until(start + *offset).await;
        let is_sold = post(address, "/purchase", &body).await?["outcome"] == "sold";
        Ok::<_, Cause>((is_sold, (start + *offset).elapsed().as_secs_f64() * 1e3))
    });
    let (sales, latencies_ms): (Vec<bool>, Vec<f64>) =
        try_join_all(clients).await?.into_iter().unzip();
    let sold = sales.iter().filter(|is_sold| **is_sold).count() as f64;
    Ok(Seen {
        sold,
        failed: sales.len() as f64 - sold,
        p99_ms: sample::quantile(&latencies_ms, 0.99),
    })
}

/// Opens the connections that a run needs, so that its first purchases do not wait for them.
async fn warm_up(address: SocketAddr, lock: &str) -> Result<(), Cause> {
    let clients = (0..WARM_UP_CLIENTS).map(async |client| {
        let product = format!("warm-up-{}-{lock}-{client}", address.port());
        post(address, "/reset", &json!({ "product": product, "lock": lock })).await?;
        post(address, "/purchase", &json!({ "product": product, "lock": lock, "delay": "300ms" }))
            .await
    });
    try_join_all(clients).await.map(drop)
}

async fn follow(address: SocketAddr, workload: &Workload) -> Result<Trial, Cause> {
    let Workload { seed, strategy, parameters, products, load, is_light, arrivals } = workload;
    let lock = format!("lock={}", strategy.name);
    warm_up(address, strategy.name).await?;
    let earlier = bottleneck(address, &lock).await?;
    let before = send(address, workload, "before", parameters).await?;
    let since = earlier["totals"].as_str().ok_or("/bottleneck has no totals")?;
    let found = &bottleneck(address, &format!("{lock}&since={since}")).await?["bottleneck"];
    let words =
        |Seen { sold, failed, p99_ms }| format!("{sold} sold, {failed} failed, p99 {p99_ms:.0} ms");
    let mut line = format!("{seed}: {} at a load of {load:.2} on {products}: ", json!(parameters));
    line += &format!("{}, cause {}", words(before), found["cause"]);
    let mut effect = None;
    if let Some(change) = found["change"].as_object() {
        let mut changed = parameters.clone();
        changed.extend(change.clone());
        let after = send(address, workload, "after", &changed).await?;
        let judged = *effect.insert(Effect::of(before, after));
        line += &format!(". With {}: {}: {judged:?}", found["change"], words(after));
    }
    eprintln!("{line}");
    Ok(Trial {
        is_light: *is_light,
        is_failing: before.failed > FAILED_SHARE_MAX * arrivals.len() as f64,
        cause: found["cause"].as_str().map(str::to_owned),
        effect,
    })
}

/// The score as Markdown, and whether it is good enough.
fn score(trials: &[Trial], first_seed: u64) -> (String, bool) {
    let count =
        |is_counted: &dyn Fn(&Trial) -> bool| trials.iter().filter(|it| is_counted(it)).count();
    let changed = count(&|it| it.effect.is_some());
    let helped = count(&|it| it.effect == Some(Effect::Helps));
    let worse = count(&|it| it.effect == Some(Effect::Worse));
    let [failing, light] = [count(&|it| it.is_failing), count(&|it| it.is_light)];
    let missed = count(&|it| it.is_failing && it.cause.is_none());
    let calm = count(&|it| it.is_light && it.cause.is_none());
    let mut text = format!(
        "Of {} workloads from seed {first_seed} on, {changed} had a first `change`. **It helped {helped}, and made {worse} worse.**\n\
         Of the {failing} runs in which over 1% failed, {missed} were called healthy. Of the {light} light runs, {calm} were.\n\n\
         | first cause | runs | with a `change` | helped |\n|---|---|---|---|\n",
        trials.len()
    );
    let mut by_cause: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
    for Trial { cause, effect, .. } in trials {
        let Some(cause) = cause else { continue };
        let [runs, changed, helped] = by_cause.entry(cause).or_default();
        *runs += 1;
        *changed += usize::from(effect.is_some());
        *helped += usize::from(*effect == Some(Effect::Helps));
    }
    for (cause, [runs, changed, helped]) in by_cause {
        text += &format!("| `{cause}` | {runs} | {changed} | {helped} |\n");
    }
    (text, helped as f64 >= HELPS_MIN * changed as f64 && worse + missed == 0 && calm == light)
}

pub async fn run(page: Option<&str>) -> Result<ExitCode, Cause> {
    let first_seed = settings::number("SEED", 1.0)? as u64;
    let seeds = first_seed..first_seed + settings::number("WORKLOADS", 88.0)? as u64;
    let strategies = settings::strategies(|it| it.expected.is_correct())?;
    let cores = format!("0-{}", servers::cores()? - 1);
    let host = Locklab::host(&cores, &strategies)?;
    let variables = host.variables()?;
    let lanes = (0..settings::number("LANES", 4.0)? as usize)
        .map(|_| Locklab::start(&cores, &[], &variables));
    let lanes = lanes.collect::<Result<Vec<_>, _>>()?;
    let seeds = RefCell::new(seeds);
    let next = || seeds.borrow_mut().next().map(|seed| Workload::draw(seed, &strategies));
    let trials = lanes.iter().map(async |lane| {
        let mut trials = Vec::new();
        while let Some(workload) = next() {
            trials.push(follow(lane.address, &workload).await?);
        }
        Ok::<_, Cause>(trials)
    });
    let trials = Vec::from_iter(try_join_all(trials).await?.into_iter().flatten());
    let (text, is_good) = score(&trials, first_seed);
    println!("{text}");
    if let Some(path) = page {
        fs::write(path, page::fill(&fs::read_to_string(path)?, &[("advice", text)])?)?;
    }
    Ok(if is_good { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

#[cfg(test)]
mod tests {
    use super::{Effect::*, *};

    #[test]
    fn a_change_is_judged_by_sales_failures_and_the_p99() {
        let seen = |sold: f64, p99_ms| Seen { sold, failed: 100.0 - sold, p99_ms };
        for (before, after, expected) in [
            (seen(100.0, 100.0), seen(100.0, 60.0), Helps),
            (seen(100.0, 100.0), seen(100.0, 80.0), Little),
            (seen(100.0, 100.0), seen(100.0, 140.0), Worse),
            (seen(100.0, 100.0), seen(90.0, 10.0), Worse),
            (seen(90.0, 100.0), seen(95.0, 900.0), Helps),
            (seen(90.0, 100.0), seen(92.0, 900.0), Little),
            (seen(10.0, 100.0), seen(14.0, 100.0), Helps),
        ] {
            assert_eq!(Effect::of(before, after), expected);
        }
    }
}
