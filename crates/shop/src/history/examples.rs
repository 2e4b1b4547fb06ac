//! Record fixtures, used only by the tests of this and other packages.

use super::{Event, EventKind, Record};

/// An event at a time.
pub fn event(at_ns: u64, kind: EventKind) -> Event {
    Event { at_ns, kind }
}

/// The grant of an exclusive lease, which was requested at the same time.
pub fn granted(at_ns: u64, token: &str, until_ns: Option<u64>) -> Event {
    let since_ns = at_ns;
    let token = token.to_owned();
    let fencing_token = None;
    event(at_ns, EventKind::Granted { since_ns, token, fencing_token, until_ns, exclusive: true })
}

/// The end of a lease, which its holder observed a nanosecond later.
pub fn released(since_ns: u64, until_ns: Option<u64>, how: &str) -> Event {
    event(since_ns + 1, EventKind::Released { since_ns, until_ns, how: how.to_owned() })
}

/// A record of an order under `safe`.
pub fn record(order_id: &str, server: &str, events: &[Event]) -> Record {
    Record {
        order_id: order_id.to_owned(),
        server: server.to_owned().into(),
        clock: "boot".into(),
        lock: "safe".into(),
        store_clock: None,
        run_id: None,
        retry: None,
        mistake: None,
        skips_row_lock: false,
        contended: None,
        follows_collision: false,
        events: events.to_vec(),
    }
}
