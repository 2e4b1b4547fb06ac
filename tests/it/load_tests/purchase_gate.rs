//! Holds the purchases of k6 between their read and their write, so that they always overlap.

use crate::support::{
    held_purchase::hold_at,
    k6::{Run, Running},
    locklab_server::Server,
    metrics::{total, value},
    polling::until,
    proxy::Proxy,
};

/// A proxy for a server, which adds a pause fault to every purchase.
pub struct Gate<'a> {
    pub url: String,
    server: &'a Server,
    /// The purchases that had ended before the gate was set up.
    earlier: f64,
    _proxy: Proxy,
}

impl<'a> Gate<'a> {
    pub async fn before(server: &'a Server) -> Self {
        let proxy = Proxy::start(&server.url).await;
        proxy.insert_after("POST /purchase", &format!("?{}", hold_at("work")));
        let earlier = ended(&server.get("/metrics").await.text);
        Self { url: format!("http://{}", proxy.address), server, earlier, _proxy: proxy }
    }

    /// Waits until each of these purchases is held or has ended, and resumes them.
    pub async fn opens_for(&self, purchases: u32) {
        until(&format!("{purchases} purchases are held or have ended"), async || {
            let metrics = self.server.get("/metrics").await.text;
            let held = value(&metrics, "locklab_faults_active{fault=\"pause\"}");
            held + ended(&metrics) - self.earlier == f64::from(purchases)
        })
        .await;
        self.server.end_pauses();
    }
}

/// Runs a script whose purchases all read the stock before any of them writes it.
pub async fn overlapping(server: &Server, purchases: u32, script: &str, variables: &[&str]) -> Run {
    let gate = Gate::before(server).await;
    let run = Running::start(&gate.url, script, variables);
    run.reaches(gate.opens_for(purchases)).await.wait().await
}

fn ended(metrics: &str) -> f64 {
    total(metrics, "locklab_purchases_total{")
}
