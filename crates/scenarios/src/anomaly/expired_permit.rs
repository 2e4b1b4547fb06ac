//! The anomaly `expired-permit`. A permit with a TTL survives a crash, but it also expires under a
//! slow call. Another worker then gets it, and the partner sees more calls than the limit.

use std::cell::Cell;

use futures_util::future::join_all;
use serde_json::json;
use tokio::time::{self, Duration};
use tokio_util::sync::CancellationToken;

use super::private_redis::{LONG_TTL, PrivateRedis, SHORT_TTL, granted};
use crate::{STEP_TIMEOUT, ScenarioError};
use locklab_locks::{Lease, Semaphore, lease::metrics::LeaseMetrics};
use locklab_report::{Claim, Part};

const PERMITS: u32 = 3;
/// How long the first calls have run when one more worker arrives.
const CALL_AGE: Duration = Duration::from_millis(1_500);
/// Takes a permit that is never renewed. KEYS: holders. ARGV: permits, worker, TTL in ms.
const TAKE: &str = "local time = redis.call('TIME')
    local now = time[1] * 1000 + math.floor(time[2] / 1000)
    redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now)
    if redis.call('ZCARD', KEYS[1]) >= tonumber(ARGV[1]) then return 0 end
    return redis.call('ZADD', KEYS[1], now + ARGV[3], ARGV[2])";

/// A simulated partner API, which counts concurrent calls.
#[derive(Default)]
struct Partner {
    in_flight: Cell<u32>,
    peak: Cell<u32>,
    /// Ends all calls.
    responds: CancellationToken,
}

/// A call in flight, until it is dropped.
struct Call<'a>(&'a Partner);

impl Drop for Call<'_> {
    fn drop(&mut self) {
        self.0.in_flight.set(self.0.in_flight.get() - 1);
    }
}

impl Partner {
    fn begin_call(&self) -> Call<'_> {
        self.in_flight.set(self.in_flight.get() + 1);
        self.peak.set(self.peak.get().max(self.in_flight.get()));
        Call(self)
    }

    async fn slow_call(&self) {
        let _call = self.begin_call();
        self.responds.cancelled().await;
    }

    /// Lets the slow calls age. Then one more worker calls, if it gets a permit, and all calls end.
    async fn try_extra_call<P>(
        &self,
        take: impl Future<Output = Result<Option<P>, ScenarioError>>,
    ) -> Result<(), ScenarioError> {
        let _ends_calls = self.responds.clone().drop_guard();
        time::sleep(CALL_AGE).await;
        if let Some(_permit) = take.await? {
            drop(self.begin_call());
        }
        Ok(())
    }
}

pub async fn reproduce(redis: &PrivateRedis, part: &mut Part) -> Result<(), ScenarioError> {
    let (expiring, lasting, (renewed, renewals, cancelled)) = tokio::try_join!(
        without_renewal(redis, "expiring", SHORT_TTL),
        without_renewal(redis, "lasting", LONG_TTL),
        with_renewal(redis),
    )?;
    let seen = |peak: u32, ttl: Duration| {
        format!(
            "the partner saw {peak} calls at once, with a limit of {PERMITS}. The TTL was {} s, \
             and calls took over {} s",
            ttl.as_secs_f64(),
            CALL_AGE.as_secs_f64()
        )
    };
    part.check(
        Claim::new(
            "limit-exceeded",
            "if a permit expires during its call, the partner sees one call more than the limit",
        ),
        seen(expiring, SHORT_TTL),
        expiring == PERMITS + 1,
    );
    part.check(
        Claim::control("control-long-ttl", "if the TTL is longer than any call, the limit holds"),
        seen(lasting, LONG_TTL),
        lasting == PERMITS,
    );
    part.check(
        Claim::control(
            "control-renewal",
            "if permits are renewed, and a call stops when its permit is lost (`Semaphore`), the \
             limit holds",
        ),
        format!("{}. Renewals: {renewals}. Stopped calls: {cancelled}", seen(renewed, SHORT_TTL)),
        renewed <= PERMITS,
    );
    part.evidence.extend([
        json!({ "case": "short TTL", "peak": expiring }),
        json!({ "case": "long TTL", "peak": lasting }),
        json!({ "case": "semaphore", "peak": renewed, "renewals": renewals, "stopped": cancelled }),
    ]);
    Ok(())
}

/// The peak number of concurrent calls.
async fn without_renewal(
    redis: &PrivateRedis,
    key: &str,
    ttl: Duration,
) -> Result<u32, ScenarioError> {
    let permits = PERMITS.to_string();
    let ttl_ms = ttl.as_millis().to_string();
    let take = async |worker: u32| {
        let worker = worker.to_string();
        let words = ["EVAL", TAKE, "1", key, &permits, &worker, &ttl_ms];
        Ok::<_, ScenarioError>(redis.send::<bool>(&words).await?.then_some(()))
    };
    let partner = Partner::default();
    let mut calls = Vec::new();
    for worker in 0..PERMITS {
        calls.extend(take(worker).await?.map(|()| partner.slow_call()));
    }
    tokio::join!(join_all(calls), partner.try_extra_call(take(PERMITS))).1?;
    Ok(partner.peak.get())
}

/// The peak number of concurrent calls, the number of renewals, and the number of stopped calls.
async fn with_renewal(redis: &PrivateRedis) -> Result<(u32, u32, usize), ScenarioError> {
    let semaphore = Semaphore::new(redis.client(), LeaseMetrics::noop());
    let mut permits = Vec::new();
    for _ in 0..PERMITS {
        let permit = semaphore.acquire_within("partner", PERMITS, SHORT_TTL, STEP_TIMEOUT).await;
        permits.push(granted(permit)?);
    }
    let partner = Partner::default();
    let calls = join_all(permits.iter().map(|it| it.run_until_ended(partner.slow_call())));
    let take = async { Ok(semaphore.try_acquire("partner", PERMITS, SHORT_TTL).await?) };
    let (calls, last) = tokio::join!(biased; calls, partner.try_extra_call(take));
    last?;
    let renewals = permits.iter().map(Lease::renewals).sum();
    Ok((partner.peak.get(), renewals, calls.iter().filter(|call| call.is_none()).count()))
}
