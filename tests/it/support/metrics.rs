//! Parses the output of `/metrics`.

use crate::support::{locklab_server::Server, polling::until};

impl Server {
    /// The number of acquire attempts on a lock.
    pub async fn attempts(&self, lock: &str) -> f64 {
        let series = format!("locklab_lock_attempts_total{{lock=\"{lock}\"");
        total(&self.get("/metrics").await.text, &series)
    }

    /// The count of a lock operation, such as `renewals`, with this outcome.
    pub async fn lock_total(&self, lock: &str, operation: &str, outcome: &str) -> f64 {
        let labels = format!("lock=\"{lock}\",outcome=\"{outcome}\"");
        self.metric(&format!("locklab_lock_{operation}_total{{{labels}}}")).await
    }

    /// How many locks were left behind for this reason, to be freed later.
    pub async fn orphans(&self, lock: &str, cause: &str) -> f64 {
        let labels = format!("lock=\"{lock}\",cause=\"{cause}\"");
        self.metric(&format!("locklab_lock_orphans_total{{{labels}}}")).await
    }

    /// The number of purchases in flight.
    pub async fn in_flight(&self) -> f64 {
        self.metric("locklab_requests_in_flight").await
    }

    /// Waits until this many purchases are in flight.
    pub async fn wait_for_in_flight(&self, purchases: u32) {
        let has_count = async || self.in_flight().await == f64::from(purchases);
        until(&format!("{purchases} purchases are under way"), has_count).await;
    }

    /// Waits until no purchase is in flight.
    pub async fn wait_until_idle(&self) {
        self.wait_for_in_flight(0).await;
    }

    /// Waits until so many buyers wait for a lock.
    pub async fn wait_for_waiters(&self, lock: &str, waiters: usize) {
        let series = format!("locklab_lock_waiters{{lock=\"{lock}\"}}");
        let has_count = async || self.metric(&series).await == waiters as f64;
        until(&format!("{waiters} buyers wait for {lock}"), has_count).await;
    }

    /// Waits until so many nodes of Redlock vote.
    pub async fn wait_for_voters(&self, nodes: u32) {
        let vote = async || self.metric("locklab_redlock_voters").await == f64::from(nodes);
        until(&format!("{nodes} nodes can vote"), vote).await;
    }

    /// The count of backend requests with this operation and outcome.
    pub async fn backend_requests(&self, backend: &str, op: &str, outcome: &str) -> f64 {
        let labels = format!("backend=\"{backend}\",op=\"{op}\",outcome=\"{outcome}\"");
        let name = "locklab_backend_request_duration_seconds_count";
        self.metric(&format!("{name}{{{labels}}}")).await
    }

    /// How often a purchase was made to pause.
    pub async fn pauses(&self) -> f64 {
        self.metric("locklab_faults_injected_total{fault=\"pause\"}").await
    }

    /// Waits until this many purchases are paused by an injected fault.
    pub async fn wait_for_paused(&self, purchases: u32) {
        let paused = async || self.metric("locklab_faults_active{fault=\"pause\"}").await;
        until("purchases stand still", async || paused().await == f64::from(purchases)).await;
    }

    /// Waits until buyers have read the stock at Redis so often, and are at work.
    pub async fn wait_for_stock_reads(&self, times: f64) {
        let reads = async || self.backend_requests("redis", "read", "ok").await;
        until("buyers are at work", async || reads().await >= times).await;
    }

    /// The value of one series of `/metrics`.
    pub async fn metric(&self, series: &str) -> f64 {
        value(&self.get("/metrics").await.text, series)
    }
}

/// The sum of all series with this prefix in the output of `/metrics`.
pub fn total(metrics: &str, prefix: &str) -> f64 {
    let series = format!("\n{prefix}");
    let lines = metrics.split(&series).skip(1).filter_map(|rest| rest.lines().next());
    lines.map(|line| line.rsplit(' ').next().unwrap().parse::<f64>().unwrap()).sum()
}

/// The value of one series in the text of `/metrics`.
pub fn value(metrics: &str, series: &str) -> f64 {
    // There are thousands of lines: to look at each would take as long as to write them.
    let found = metrics.split_once(&format!("\n{series} "));
    if found.is_none() && series.starts_with("http_server_request_duration_seconds_count{") {
        // Most routes have no series for an error status until it first occurs.
        return 0.0;
    }
    let (_, rest) = found.unwrap_or_else(|| panic!("no series {series}"));
    rest.lines().next().unwrap().parse().unwrap()
}
