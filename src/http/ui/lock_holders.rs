//! The `/locks` pages: current lock holders, and the form that revokes a lease.

use maud::{Markup, html};

use crate::http::ui::{self, Page, race};
use locklab_locks::lock::holders::Expiry;
use locklab_report::counted;
use locklab_shop::{
    product::Product,
    shop::lock_holders::{HeldLock, HolderKind, LockSnapshot, Unseen},
    strategy::StrategyId,
};
use tokio::time::Duration;

/// The requests that make a buyer hold a lock for ten seconds.
const SLOW: [&str; 2] =
    ["reset?product=slow&stock=1", "purchase?product=slow&lock=safe&delay=10s&ttl=20s"];

/// The page about the locks of the products that buyers wanted last.
pub fn all(locks: &LockSnapshot, wants_token: bool) -> Page {
    let main = html! {
        p.lead {
            "This page shows who holds the locks of the products that buyers of this server wanted \
             last. The server asks the lock services, so you also see locks that other programs \
             hold."
        }
        div data-stream="/events?page=locks" { (table(locks)) }
        // This stays while the table changes, so that it can be copied. The command sells a product
        // of its own, because a purchase of a product that is sold out ends at once.
        (ui::sends(&SLOW, "Hold a lock for ten seconds"))
        p.seen {
            "On the command line: "
            code {
                "curl -X POST"
                @if wants_token { " -H 'Authorization: Bearer ADMIN_TOKEN'" }
                @for request in SLOW { " '" (ui::address()) "/" (request) "'" }
            }
        }
    };
    Page { is_pending: true, ..Page::new("/live", "Locks", main) }
}

/// The page about the locks of one product, on which a lease can be ended by force. The page does
/// not change while somebody reads it. `refused` says why a request to end a lease was refused.
pub fn one(
    product: &Product,
    locks: &LockSnapshot,
    wants_token: bool,
    refused: Option<&str>,
) -> Page {
    let ours = locks.held.iter().filter_map(|lock| {
        let order_id = lock.holding.as_ref()?.order_id.as_ref()?;
        Some((order_id.as_str(), lock.holding.as_ref()?.strategy.row().name))
    });
    let main = html! {
        @if let Some(refused) = refused { p.verdict.not-passed role="alert" { (refused) } }
        (table(locks))
        @for (order_id, lock) in ours {
            form.force method="post" action="/locks" {
                h2 { "End a lease by force" }
                p {
                    "Order " (order_id.get(..8).unwrap_or_default()) "… holds a lease under " (lock)
                    ". If you end the lease, the order is not told. If it is still at work, the \
                     next buyer gets the lock at the same time, and a unit may be sold twice. The \
                     history of the product will say that the lease was ended by force."
                }
                input type="hidden" name="product" value=(product);
                input type="hidden" name="order_id" value=(order_id);
                @if wants_token { (race::token()) }
                button { "End the lease" }
            }
        }
        p { a href="/locks" { "All locks" } }
    };
    Page::new("/live", format!("Locks of {product}"), main)
}

const HEADS: [&str; 5] = ["held by", "held for", "ends by itself", "waiting", "strategies"];

/// The table of the locks that are held. Viewers of `/locks` receive it every second.
pub fn table(locks: &LockSnapshot) -> Markup {
    let LockSnapshot { products, held, unseen, .. } = locks;
    html! {
        div #locks {
            @if held.is_empty() {
                p.verdict {
                    @if *products == 0 {
                        "Nobody has bought anything here yet, so there are no locks to show."
                    } @else {
                        "Nobody holds a lock at this moment. Most locks are held for a few \
                         milliseconds."
                    }
                }
            } @else {
                div.wide {
                    table.stacked {
                        (ui::heads("product", &HEADS, None))
                        tbody { @for lock in held { (row(lock)) } }
                    }
                }
            }
            @for Unseen { strategies, reason } in unseen {
                p.verdict.not-passed {
                    "It is not known who holds the locks of " (names(strategies)) ": " (reason)
                }
            }
            p.seen { "Checked: " (counted(*products as u64, "product", "products")) "." }
        }
    }
}

fn row(held: &HeldLock) -> Markup {
    let HeldLock { product, strategies, name, holder, kind, holding, waiting } = held;
    let since = holding.as_ref().map(|it| it.since.elapsed());
    html! {
        tr {
            th scope="row" {
                a href={ "/locks?product=" (product) } { (product) }
                br;
                span.seen { code { (name) } }
            }
            td data-head=(HEADS[0]) {
                strong { (who(*kind)) }
                br;
                span.seen {
                    @if let Some(holding) = holding {
                        "under " (holding.strategy.row().name) ", "
                        @if let Some(id) = &holding.order_id {
                            "order " (id.as_str().get(..8).unwrap_or_default()) "…, "
                        }
                    }
                    "token " (holder.owner)
                }
            }
            td data-head=(HEADS[1]) { (since.map_or_else(|| "not known".to_owned(), seconds)) }
            td data-head=(HEADS[2]) {
                @match holder.ends {
                    Expiry::After(left) => { "in " (seconds(left)) },
                    Expiry::WithHolder => "with the connection of its holder",
                    Expiry::Never => strong.wrong { "never: it has no ttl" },
                }
            }
            td data-head=(HEADS[3]) {
                (counted((*waiting).into(), "buyer here", "buyers here"))
                @if let Some(queue) = holder.queue {
                    ", " (queue) " in the queue of the lock service"
                }
            }
            td data-head=(HEADS[4]) { (names(strategies)) }
        }
    }
}

fn who(kind: HolderKind) -> &'static str {
    match kind {
        HolderKind::Order => "an order of this server",
        HolderKind::Consumer => "this server, to sell to the buyers in its queue",
        HolderKind::Claim => "this server, which is just getting or releasing it",
        HolderKind::LeftBehind => "nobody any more: this server did not release it",
        HolderKind::Foreign => "a foreign client: another server, or another program",
    }
}

fn names(strategies: &[StrategyId]) -> String {
    strategies.iter().map(|id| id.row().name).collect::<Vec<_>>().join(", ")
}

fn seconds(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}
