//! The requests that wait for their turn.

use std::{collections::VecDeque, mem, net::SocketAddr};

use tokio::{
    sync::mpsc,
    time::{self, Instant},
};

use crate::{
    app::{
        proxy::{public_relay::Arrival, socket_owner},
        recording::clients::Clients,
        waits,
    },
    engine::process_group::Process,
};

struct Waiting {
    arrival: Arrival,
    since: Instant,
    /// The index of the client that sent it, in lockstep.
    buyer: Option<usize>,
    /// Whether it is known not to come from the application itself.
    is_foreign: bool,
}

pub(super) struct Queue<'q> {
    arrivals: &'q mut mpsc::Receiver<Arrival>,
    pub clients: Clients,
    waiting: VecDeque<Waiting>,
}

impl<'q> Queue<'q> {
    pub(super) fn new(arrivals: &'q mut mpsc::Receiver<Arrival>, clients: Clients) -> Self {
        Self { arrivals, clients, waiting: VecDeque::new() }
    }

    /// Waits a moment for a request. Cancel-safe.
    pub(super) async fn receive(&mut self) {
        if let Ok(Some(arrival)) = time::timeout(waits::TICK, self.arrivals.recv()).await {
            let clients = self.clients.processes();
            let buyer =
                clients.iter().position(|client| clients.len() > 1 && is_sender(client, &arrival));
            self.waiting.push_back(Waiting {
                arrival,
                since: Instant::now(),
                buyer,
                is_foreign: false,
            });
        }
        self.waiting.retain(|waiting| !waiting.arrival.reply.is_closed());
    }

    pub(super) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// The next request. In lockstep, a write waits for the other buyer's, which is returned too.
    pub(super) fn next(&mut self) -> Option<(Arrival, Option<Arrival>)> {
        let clients = self.clients.processes();
        let must_wait = |waiting: &Waiting| {
            let has_rival =
                waiting.buyer.is_some() && clients.iter().all(|client| client.status().is_none());
            has_rival
                && !waiting.arrival.request.method().is_safe()
                && waiting.since.elapsed() < waits::LOCKSTEP
        };
        if let Some(index) = self.waiting.iter().position(|waiting| !must_wait(waiting)) {
            return Some((self.waiting.remove(index)?.arrival, None));
        }
        let position = |waiting: &VecDeque<Waiting>, buyer| {
            waiting.iter().position(|waiting| waiting.buyer == Some(buyer))
        };
        position(&self.waiting, 1)?;
        let first = self.waiting.remove(position(&self.waiting, 0)?)?;
        let second = self.waiting.remove(position(&self.waiting, 1)?)?;
        Some((first.arrival, Some(second.arrival)))
    }

    /// Lets through the requests that the application has sent to itself, and for which it may wait.
    pub(super) fn pass_own_requests(&mut self, app: &Process, address: SocketAddr) {
        for mut waiting in mem::take(&mut self.waiting) {
            if !waiting.is_foreign && is_sender(app, &waiting.arrival) {
                tokio::spawn(waiting.arrival.pass(address));
            } else {
                waiting.is_foreign = true;
                self.waiting.push_back(waiting);
            }
        }
    }
}

fn is_sender(process: &Process, arrival: &Arrival) -> bool {
    process.ids().first().is_some_and(|id| socket_owner::has_socket(*id, arrival.port))
}
