//! Holds a purchase at a step until the test resumes it, so that the test decides what happens
//! meanwhile, however long that takes.

use nix::sys::signal::Signal;
use reqwest::Response;
use tokio::task::JoinHandle;

use crate::support::{
    locklab_server::{Reply, Server},
    polling::until,
};

/// A purchase that waits at a step.
pub struct HeldPurchase<'a> {
    server: &'a Server,
    response: JoinHandle<reqwest::Result<Response>>,
}

/// The `fault` parameter that holds a purchase at a step, for longer than any test waits.
pub fn hold_at(step: &str) -> String {
    format!("fault=pause:60s@{step}")
}

impl Server {
    /// Starts the purchase `path`, which has a query, and waits until it is held at `step`.
    pub async fn hold(&self, path: &str, step: &str) -> HeldPurchase<'_> {
        let earlier = self.pauses().await;
        let response = self.begin(&format!("{path}&{}", hold_at(step)));
        let has_paused = async || response.is_finished() || self.pauses().await > earlier;
        until(&format!("{path} is held at {step}"), has_paused).await;
        assert!(!response.is_finished(), "{path} ended: {:?}", Reply::to(response).await);
        HeldPurchase { server: self, response }
    }

    /// Runs `requests`, which are `buyers` purchases with a `hold_at` fault. For the first `rounds`
    /// pauses, each waits until all have paused. Later pauses, as on a retry, end without waiting.
    pub async fn in_lockstep<T>(
        &self,
        buyers: u32,
        rounds: u32,
        requests: impl Future<Output = T>,
    ) -> T {
        let earlier = self.pauses().await;
        let mut requests = std::pin::pin!(requests);
        let barriers = async {
            for round in 1..=rounds {
                if round > 1 {
                    self.end_pauses();
                }
                let expected = earlier + f64::from(buyers * round);
                until("all purchases are held", async || self.pauses().await >= expected).await;
            }
        };
        tokio::select! {
            _ = &mut requests => panic!("the purchases ended before all were held"),
            () = barriers => {}
        }
        loop {
            self.end_pauses();
            tokio::select! {
                replies = &mut requests => return replies,
                () = tokio::time::sleep(std::time::Duration::from_millis(20)) => {}
            }
        }
    }

    /// Resumes every purchase that a pause fault holds in this process. One that reaches the step
    /// again, as on a retry, is held again.
    pub fn end_pauses(&self) {
        self.signal(Signal::SIGUSR1);
    }
}

impl HeldPurchase<'_> {
    /// Resumes it, with all others that are held on its server, and returns its reply.
    pub async fn resume(self) -> Reply {
        self.server.end_pauses();
        self.reply().await
    }

    /// Waits for its reply, without resuming it.
    pub async fn reply(self) -> Reply {
        Reply::to(self.response).await
    }
}
