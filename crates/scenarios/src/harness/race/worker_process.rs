//! `locklab buyers`: the worker process of a race. It executes the plans that it reads from
//! standard input.

use std::{
    io::{self, BufRead, Write},
    sync::Arc,
    thread,
};

use serde::{Deserialize, Serialize};
use tokio::{
    sync::mpsc,
    task::JoinSet,
    time::{Duration, Instant},
};
use tokio_util::sync::CancellationToken;

use super::{
    buyer_plan::{Plan, share_threads},
    client::{Purchases, buy},
};
use crate::ScenarioError;
use locklab_cli::Config;
use locklab_lab::Lab;
use locklab_locks::error::BackendError;
use locklab_shop::{
    measure::clock,
    order::Order,
    shop::{Shop, leader::LeaderEvent},
};

/// A message to a worker process.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WorkerCommand {
    Plans(Vec<Plan>),
    Start {
        /// The time, in nanoseconds by the machine's clock.
        at_ns: u64,
    },
    /// Ends the pauses that faults have injected.
    EndPauses,
}

/// A message from a worker process.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WorkerEvent {
    /// The process has its plans, and its servers can be used.
    Ready,
    /// A buyer is paused by an injected fault.
    Standing,
    /// A buyer has ended, with these purchases.
    Ended(Box<Purchases>),
    /// A leadership event of a candidate or leader.
    Career {
        /// The time, in nanoseconds by the machine's clock.
        at_ns: u64,
        career: LeaderEvent,
    },
}

/// Runs plans until standard input closes.
pub async fn run(config: &Config) -> Result<(), ScenarioError> {
    let lab = Lab::open(config).await?;
    let (sender, mut command) = mpsc::channel(2);
    // A dedicated thread reads the input, so that a blocked read cannot prevent an exit.
    thread::spawn(move || {
        for line in io::stdin().lock().lines().map_while(Result::ok) {
            let Ok(command) = serde_json::from_str::<WorkerCommand>(&line) else { return };
            if sender.blocking_send(command).is_err() {
                return;
            }
        }
    });
    let mut plans = Vec::new();
    let mut buyers = JoinSet::new();
    let mut leaders = JoinSet::new();
    let cancel = CancellationToken::new();
    let mut pauses = lab.faults().pauses();
    let shop = Arc::clone(lab.shop());
    tokio::spawn(async move {
        while pauses.changed().await.is_ok() {
            // The process may be killed now, so its records are sent to the store first.
            shop.flush().await;
            send_event(&WorkerEvent::Standing);
        }
    });
    while let Some(command) = command.recv().await {
        match command {
            WorkerCommand::Plans(assigned) => {
                plans = assigned;
                share_threads(&mut plans);
                send_event(&WorkerEvent::Ready);
            }
            WorkerCommand::EndPauses => lab.faults().end_pauses(),
            WorkerCommand::Start { at_ns } => {
                let start =
                    Instant::now() + Duration::from_nanos(at_ns.saturating_sub(clock::now_ns()));
                for mut plan in std::mem::take(&mut plans) {
                    let shop = Arc::clone(lab.shop());
                    let metrics = Arc::clone(lab.faults());
                    if plan.leads {
                        plan.order.patience.gone = cancel.clone();
                        leaders.spawn(async move { lead(&shop, &plan.order).await });
                        continue;
                    }
                    buyers.spawn(async move {
                        let purchases = buy(&shop, &metrics, plan, start).await;
                        send_event(&WorkerEvent::Ended(Box::new(purchases)));
                    });
                }
            }
        }
    }
    // Standard input has ended. Leaders resign.
    cancel.cancel();
    let led: Result<(), BackendError> = leaders.join_all().await.into_iter().collect();
    buyers.shutdown().await;
    lab.close().await;
    Ok(led?)
}

/// Writes a message to standard output, in one line, at once.
fn send_event(event: &WorkerEvent) {
    let mut out = io::stdout().lock();
    // If the parent has closed the output, standard input closes too.
    if let Ok(line) = serde_json::to_string(event) {
        writeln!(out, "{line}").and_then(|()| out.flush()).ok();
    }
}

/// Campaigns and leads in a loop, until the order is cancelled.
async fn lead(shop: &Shop, order: &Order) -> Result<(), BackendError> {
    let Some(manager) = shop.leader_lock(order.strategy) else { return Ok(()) };
    let send_event = |career| send_event(&WorkerEvent::Career { at_ns: clock::now_ns(), career });
    shop.lead(&manager, order, send_event).await
}
