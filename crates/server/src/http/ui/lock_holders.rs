//! The `/locks` pages: current lock holders, and the form that revokes a lease.

use maud::{Markup, html};

use crate::http::ui::{self, Page, race};
use locklab_locks::lock::holders::Expiry;
use locklab_report::{counted, html::prose};
use locklab_shop::{
    product::Product,
    shop::lock_holders::{HeldLock, HolderKind, LockListing, LookupFailure},
    strategy::StrategyId,
};
use tokio::time::Duration;

/// The requests that make a purchase hold a lock for ten seconds.
const SLOW_PURCHASE_REQUESTS: [&str; 2] =
    ["reset?product=slow&stock=1", "purchase?product=slow&lock=safe&delay=10s&ttl=20s"];

/// The page with the locks of recently requested products.
pub fn all(locks: &LockListing, requires_token: bool) -> Page {
    let main = html! {
        p.lead {
            "This page shows who holds the lock on each recently requested product. Locklab reads \
             the locks directly from the backends. The list therefore includes locks held by other \
             programs."
        }
        div data-stream="/events?page=locks" { (table(locks)) }
        // Outside of the stream, so that it can be selected. It has a product of its own, because a
        // purchase of a sold-out product ends at once.
        h2 { "Try it" }
        p { "Start a slow purchase, and watch its lock appear above." }
        (ui::request_button(&SLOW_PURCHASE_REQUESTS, "Hold a lock for 10 seconds"))
        (ui::copyable(&html! {
            @for (index, request) in SLOW_PURCHASE_REQUESTS.iter().enumerate() {
                @if index > 0 { "\n" }
                "curl -X POST"
                @if requires_token { " -H 'Authorization: Bearer ADMIN_TOKEN'" }
                " '" (ui::address()) "/" (request) "'"
            }
        }))
    };
    Page { is_pending: true, ..Page::new("/locks", "Locks", main) }
}

/// The page with the locks of one product, and a form to revoke each lease. It does not update
/// itself. `rejection` is the reason why a revocation was rejected.
pub fn one(
    product: &Product,
    locks: &LockListing,
    requires_token: bool,
    rejection: Option<&str>,
) -> Page {
    let revocable = locks.held.iter().filter_map(|lock| {
        let order_id = lock.holding.as_ref()?.order_id.as_ref()?;
        Some((order_id.as_str(), lock.strategy?.name()))
    });
    let main = html! {
        @if let Some(rejection) = rejection { p.verdict.not-passed role="alert" { (rejection) } }
        (table(locks))
        @for (order_id, lock) in revocable {
            form.force.panel method="post" action="/locks" {
                h2 { "Revoke the lease" }
                p {
                    "Order " (order_id.get(..8).unwrap_or_default()) "… holds a " code { (lock) }
                    " lease. If you revoke the lease, the holder is not notified and may keep \
                     working. The next request then gets the lock too, which can cause an \
                     oversell. The revocation is recorded in the product's history."
                }
                input type="hidden" name="product" value=(product);
                input type="hidden" name="order_id" value=(order_id);
                @if requires_token { (race::token()) }
                button { "Revoke" }
            }
        }
        p { a href="/locks" { "All locks" } }
    };
    Page::new("/locks", format!("Locks on {product}"), main)
}

const COLUMNS: [&str; 5] = ["Holder", "Held for", "Expires", "Waiters", "Strategies"];

/// The table of the locks that are held. Viewers of `/locks` receive it every second.
pub fn table(locks: &LockListing) -> Markup {
    let LockListing { products, held, unseen, .. } = locks;
    html! {
        div #locks {
            @if held.is_empty() {
                div.empty {
                    strong { @if unseen.is_empty() { "No locks are held" } @else { "No locks were found" } }
                    p {
                        @if *products == 0 { "No product has been requested yet." }
                        @else { "Most locks are held for only a few milliseconds." }
                    }
                }
            } @else {
                div.data {
                    table.stacked {
                        (ui::table_head("Product", &COLUMNS, None))
                        tbody { @for lock in held { (row(lock)) } }
                    }
                }
            }
            @for LookupFailure { strategies, reason } in unseen {
                p.status.not-passed {
                    span { "Cannot read the locks of " (names(strategies)) ": " (prose(reason)) }
                }
            }
            @if *products > 0 {
                p.note { (counted(*products as u64, "product was", "products were")) " checked." }
            }
        }
    }
}

fn row(held: &HeldLock) -> Markup {
    let HeldLock { product, name, holder, kind, holding, waiting, strategy, strategies } = held;
    let since = holding.as_ref().map(|it| it.since.elapsed());
    html! {
        tr {
            th scope="row" {
                a href={ "/locks?product=" (product) } { (product) }
                br;
                span.seen { code { (name) } }
            }
            td data-head=(COLUMNS[0]) {
                strong { (holder_label(*kind)) }
                br;
                span.seen {
                    @if let (Some(holding), Some(strategy)) = (holding, strategy) {
                        (ui::strategy_name(strategy.name())) ", "
                        @if let Some(id) = &holding.order_id {
                            "order " (id.as_str().get(..8).unwrap_or_default()) "…, "
                        }
                    }
                    "token " (holder.owner)
                }
            }
            td data-head=(COLUMNS[1]) { (since.map_or_else(|| "unknown".to_owned(), seconds)) }
            td data-head=(COLUMNS[2]) {
                @match holder.ends {
                    Expiry::After(left) => { "in " (seconds(left)) },
                    Expiry::WithHolder => "with its holder's session or process",
                    Expiry::Never => strong.wrong { "never (no TTL)" },
                }
            }
            td data-head=(COLUMNS[3]) {
                (waiting) " in this process"
                @if let Some(queue) = holder.queue {
                    ", " (queue) " queued at the backend"
                }
            }
            td data-head=(COLUMNS[4]) { (names(strategies)) }
        }
    }
}

fn holder_label(kind: HolderKind) -> &'static str {
    match kind {
        HolderKind::Order => "An order in this process",
        HolderKind::Consumer => "The queue consumer in this process",
        HolderKind::Claim => "This process, acquiring or releasing",
        HolderKind::LeftBehind => "Orphaned: this process failed to release the lock",
        HolderKind::Foreign => "Another instance or program",
    }
}

fn names(strategies: &[StrategyId]) -> Markup {
    html! {
        @for (index, id) in strategies.iter().enumerate() {
            @if index > 0 { ", " }
            code { (id.name()) }
        }
    }
}

fn seconds(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}
