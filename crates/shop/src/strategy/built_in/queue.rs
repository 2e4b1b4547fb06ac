//! `queue`: a queue in Redis, with one consumer.
//!
//! [`crate::lock_free::queue`] has the algorithm and its guarantees.

use std::sync::Arc;

use crate::{
    lock_free::queue::Queue,
    strategy::{
        Exclusion,
        commands::FENCED_WRITE,
        definition::{Constructor, Definition},
    },
};

pub(super) fn definition() -> Definition {
    let build = Constructor::Queue(|dependencies| Arc::new(Queue::new(dependencies)));
    Definition::new("queue", Exclusion::Queue, build)
        .renewed()
        .title("Redis queue with one consumer")
        .mechanism("Single-consumer queue in Redis")
        .summary(
            "Each product has a queue of orders and one elected consumer. If a new consumer \
             takes over, Redis rejects writes from the old consumer.",
        )
        .code(
            "each client: LPUSH orders ID\n\
             the consumer, under a fenced lock: BRPOP orders 0",
        )
        .fails("If the consumer crashes, orders stall until its lease expires.")
        .colour("#657100")
        .commands(&[
            ("EVALSHA <enqueue>", "RPUSH the order to the queue"),
            ("EVALSHA <read>", "in the consumer: GET the stock, then do the work"),
            FENCED_WRITE,
        ])
        // The client's and the consumer's, which is elected again for a solitary purchase.
        // Needed: enqueue, dequeue, read, write, reply.
        .round_trips(11, 5)
}
