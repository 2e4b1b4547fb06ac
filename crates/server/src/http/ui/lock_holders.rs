//! The `/locks` pages: current lock holders, and how to revoke a lease or clear a lock.

use maud::{Html, html};

use crate::http::{
    lock_listing::{EndsKind, LockReply, LocksReply},
    multi_process::LOCAL_SERVER,
    ui::{self, Page, race},
};
use locklab_report::{counted, html::prose};
use locklab_shop::{
    product::Product,
    shop::lock_holders::{HolderKind, LookupFailure},
    strategy::StrategyId,
};

/// The requests that make a purchase hold a lock for ten seconds.
const SLOW_PURCHASE_REQUESTS: [&str; 2] =
    ["reset?product=slow&stock=1", "purchase?product=slow&lock=safe&delay=10s&ttl=20s"];

/// The page with the locks of recently requested products.
pub fn all(locks: &LocksReply, requires_token: bool) -> Page {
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

/// The page with the locks of one product, and a way to end each. `rejection` is the reason why a
/// revocation was rejected.
pub fn one(
    product: &Product,
    locks: &LocksReply,
    requires_token: bool,
    rejection: Option<&str>,
) -> Page {
    let main = html! {
        div data-poll={ "/locks?product=" (product) } {
            @if let Some(rejection) = rejection {
                p.verdict.not-passed role="alert" data-fades { (rejection) }
            }
            (table(locks))
            div #lock-actions { @for lock in &locks.locks { (action(lock, requires_token)) } }
        }
        p { a href="/locks" { "All locks" } }
    };
    Page::new("/locks", format!("Locks on {product}"), main)
}

/// A form that ends the lease of one of Locklab's orders, or else the command that frees the lock.
fn action(held: &LockReply, requires_token: bool) -> Html {
    let is_left = held.holder == HolderKind::LeftBehind;
    html! {
        @if let (Some(order_id), Some(lock)) = (&held.order_id, held.lock) {
            form.force.panel method="post" action="/locks" {
                h2 { @if is_left { "Clear the lock" } @else { "Revoke the lease" } }
                p {
                    "Order " (short_id(order_id))
                    @if is_left {
                        " has ended, but left its " code { (lock.name()) } " lock behind. Clearing \
                         the lock lets the next purchase in. The stock and the sales do not change."
                    } @else {
                        " holds a " code { (lock.name()) } " lease. If you revoke the lease, the \
                         holder is not notified and may keep working. The next request then gets \
                         the lock too, which can cause an oversell. The revocation is recorded in \
                         the product's history."
                    }
                }
                input type="hidden" name="product" value=(held.product_id);
                input type="hidden" name="order_id" value=(order_id);
                @if requires_token { (race::token()) }
                button { @if is_left { "Clear" } @else { "Revoke" } }
            }
        } @else if held.holder.is_unattended() {
            section.force.panel {
                h2 { "Clear the lock" }
                p {
                    "Locklab cannot tell whether the holder of " code { (held.name) } " is still \
                     working. Stop the holder first, or two clients can hold the lock at once."
                }
                @if let Some(command) = &held.clear_command {
                    p {
                        "This command frees the lock only while " (held.holder_id()) " holds it. \
                         Add the address and the credentials of your backend."
                    }
                    (ui::code_block("sh", command))
                } @else {
                    p {
                        "Locklab knows no command that frees only this holder. Stop every client \
                         that takes this lock, and then delete the lock in its backend."
                    }
                }
            }
        }
    }
}

fn short_id(order_id: &str) -> String {
    format!("{}…", order_id.get(..8).unwrap_or_default())
}

const COLUMNS: [&str; 5] = ["Holder", "Held for", "Expires", "Waiters", "Strategies"];

/// The table of the locks that are held. Viewers of `/locks` receive it every second.
pub fn table(locks: &LocksReply) -> Html {
    let LocksReply { products, locks: held, unseen, .. } = locks;
    html! {
        div #locks {
            @if held.is_empty() {
                div.empty {
                    @if *products == 0 {
                        strong { "No locks were checked" }
                        p {
                            "No product has been requested since this server started, but a lock \
                             from before may still be held. To check a product, open "
                            a href="/locks?product=default" { code { "/locks?product=default" } }
                            " with its name."
                        }
                    } @else {
                        strong { @if unseen.is_empty() { "No locks are held" } @else { "No locks were found" } }
                        p { "Most locks are held for only a few milliseconds." }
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
                    span {
                        @if strategies.is_empty() { "The list is incomplete" }
                        @else { "Cannot read the locks of " (names(strategies)) }
                        ": " (prose(reason))
                    }
                }
            }
            @if *products > 0 {
                p.note { (counted(*products as u64, "product was", "products were")) " checked." }
            }
        }
    }
}

fn row(held: &LockReply) -> Html {
    let page = format!("/locks?product={}", held.product_id);
    html! {
        tr {
            th scope="row" {
                a href=(page) { (held.product_id) }
                br;
                span.seen { code { (held.name) } }
            }
            td data-head=(COLUMNS[0]) {
                strong { (holder_label(held)) }
                br;
                span.seen {
                    @if let Some(lock) = held.lock { (ui::strategy_name(lock.name())) ", " }
                    @if let Some(id) = &held.order_id { "order " (short_id(id)) ", " }
                    (held.holder_id())
                }
                @if held.holder.is_unattended() { br; a href={ (page) "#lock-actions" } { "Clear the lock" } }
            }
            td data-head=(COLUMNS[1]) { (held.held_ms.map_or_else(|| "unknown".to_owned(), seconds)) }
            td data-head=(COLUMNS[2]) {
                @match held.ends {
                    EndsKind::Ttl => { "in " (seconds(held.left_ms.unwrap_or_default())) },
                    EndsKind::Connection => "with its holder's session or process",
                    EndsKind::Never => strong.wrong { "never (no TTL)" },
                }
            }
            td data-head=(COLUMNS[3]) {
                (held.waiting) " at this server"
                @if let Some(queue) = held.queue {
                    ", " (queue) " queued at the backend"
                }
            }
            td data-head=(COLUMNS[4]) { (names(&held.strategies)) }
        }
    }
}

fn holder_label(held: &LockReply) -> String {
    let process = match held.server {
        None => "this process".to_owned(),
        Some(LOCAL_SERVER) => "the supervisor".to_owned(),
        Some(number) => format!("process {number}"),
    };
    match held.holder {
        HolderKind::Order => format!("An order in {process}"),
        HolderKind::Consumer => format!("The queue consumer in {process}"),
        HolderKind::Claim => format!("An acquire or a release in {process}"),
        HolderKind::LeftBehind => format!("Orphaned: {process} failed to release the lock"),
        HolderKind::Foreign => "Another instance or program".to_owned(),
    }
}

fn names(strategies: &[StrategyId]) -> Html {
    html! {
        @for (index, id) in strategies.iter().enumerate() {
            @if index > 0 { ", " }
            code { (id.name()) }
        }
    }
}

fn seconds(ms: u64) -> String {
    format!("{:.1} s", ms as f64 / 1e3)
}
