//! The lengths of queues that were full a moment ago.
//!
//! A rejection by Redis takes four round trips, on the connection that the consumer needs. Most of
//! a flood is rejected here instead, without any.

use std::collections::HashMap;

use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

use crate::product::Product;

/// How long a length is used. It follows only this instance's tickets meanwhile.
const LENGTH_TTL: Duration = Duration::from_millis(100);

#[derive(Default)]
pub(super) struct FullQueues(Mutex<HashMap<Product, Length>>);

struct Length {
    tickets: u64,
    mean_work: Duration,
    expires_at: Instant,
}

impl FullQueues {
    /// Records the length at which Redis has rejected a ticket.
    pub(super) fn rejected(&self, product: &Product, tickets: u64, mean_work: Duration) {
        let now = Instant::now();
        let mut lengths = self.0.lock();
        if lengths.len() == lengths.capacity() {
            lengths.retain(|_, length| now < length.expires_at);
        }
        lengths
            .insert(product.clone(), Length { tickets, mean_work, expires_at: now + LENGTH_TTL });
    }

    /// Counts a ticket until the guard is dropped.
    ///
    /// # Errors
    /// The length of the queue, if it `is_full`.
    pub(super) fn reserve<'a>(
        &'a self,
        product: &'a Product,
        is_full: impl FnOnce(u64, Duration) -> bool,
    ) -> Result<Reservation<'a>, u64> {
        let mut lengths = self.0.lock();
        if let Some(length) = lengths.get_mut(product).filter(|it| Instant::now() < it.expires_at) {
            if is_full(length.tickets, length.mean_work) {
                return Err(length.tickets);
            }
            length.tickets += 1;
        }
        Ok(Reservation { queues: self, product })
    }
}

pub(super) struct Reservation<'a> {
    queues: &'a FullQueues,
    product: &'a Product,
}

impl Drop for Reservation<'_> {
    fn drop(&mut self) {
        if let Some(length) = self.queues.0.lock().get_mut(self.product) {
            length.tickets = length.tickets.saturating_sub(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::time;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn full_queue_admits_one_ticket_for_each_that_leaves() {
        let queues = FullQueues::default();
        let product = Product::default();
        let reserve = || queues.reserve(&product, |length, _| length >= 2);
        let waiting = reserve().unwrap();
        queues.rejected(&product, 2, Duration::ZERO);
        assert_eq!(reserve().err(), Some(2));
        drop(waiting);
        let _next = reserve().unwrap();
        assert_eq!(reserve().err(), Some(2));
        time::advance(LENGTH_TTL).await;
        assert!(reserve().is_ok(), "the tickets of other instances may have left");
    }
}
