//! Items of earlier releases that exist only for compatibility.

use locklab::cli::{DoubleSale, Failover, Spread, WorkWhen};

use super::*;

api! {
    mod locklab::lab { impl Lab { shop(_), backends(_), exporter(_), faults(_), cpu(_, _) } }
    mod locklab::shop { impl Shop { reset_in_turn(_, _, _, _, _) } }
}

// These exist only in a build without the client.
#[cfg(not(feature = "etcd"))]
api! { mod locklab_locks::wires::etcd, locklab::wires::etcd { use { REASON } } }
#[cfg(not(feature = "zookeeper"))]
api! { mod locklab_locks::wires::zookeeper, locklab::wires::zookeeper { use { REASON } } }

fn lab_fields(lab: &locklab::lab::Lab) {
    _ = (&lab.servers, &lab.reach);
}

fn names(a: Change, b: DoubleSale, c: Failover, d: Spread, e: WorkWhen) -> [&'static str; 5] {
    [a.into(), b.into(), c.into(), d.into(), e.into()]
}
