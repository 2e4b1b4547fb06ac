//! The `/products` pages: recently requested products, and each product's audit result and lock
//! timeline.

mod availability;
mod families;
mod timeline_orders;

use std::{collections::BTreeSet, sync::Arc};

use axum::{extract::State, http::Uri};
use futures_util::future::join_all;
use maud::{Html, html};
use tokio::time::{self, Duration, Instant};

use self::{
    availability::NoAudit,
    families::{families, origin},
    timeline_orders::holders,
};
use crate::http::{
    activity::{FleetActivity, RecentProduct},
    state::App,
    ui::{self, Page},
};
use locklab_api::{
    product_lookup::{
        LookupParameters, ProductPath, ProductPathParam, product_from_path, product_from_query,
        with_audit_input,
    },
    request::{
        param_table::{PRODUCT_QUERY, STORE_STRATEGY, parameters},
        params::{Fields, pairs},
    },
    response::problem::Problem,
};
use locklab_lab_report::timeline::from_history;
use locklab_report::{LockOutcome, counted, html as reports};
use locklab_shop::{
    audit::{AuditResult, Tested},
    history::{EventKind, trace::Traces},
    measure::clock,
    outcome::Outcome,
    product::Product,
    stock::{AuditInput, ledger::Tally},
    strategy::{StrategyId, server::Store},
};

/// The most products that the list audits, in all and of one family.
const LISTED_MAX: usize = 20;
const PER_FAMILY: usize = 3;
/// The time limit for auditing all listed products.
const AUDIT_TIMEOUT: Duration = Duration::from_secs(2);
/// The width of a timeline, in pixels.
const TIMELINE_WIDTH: i32 = 960;

parameters!(PageParameters: PRODUCT_QUERY, STORE_STRATEGY);

/// Lists recently requested products with their audit results, or shows the specified product.
#[utoipa::path(
    get,
    path = "/products",
    tag = "pages",
    params(PageParameters),
    responses((status = 200, description = "A page", body = String, content_type = "text/html"),
              (status = 404, description = "Product not found"),
              (status = 500, description = "A data store error or an internal error"))
)]
pub async fn products(State(app): State<Arc<App>>, uri: Uri) -> Result<Page, Problem> {
    let query = pairs(uri.query().unwrap_or_default().as_bytes());
    let has = |parameter: &str| query.iter().any(|(name, _)| name == parameter);
    if has(PRODUCT_QUERY.name) {
        return one(&app, product_from_query(&uri, PageParameters::ALL)?).await;
    }
    if STORE_STRATEGY.names().any(has) {
        // The list does not depend on the strategy, but it has to be valid.
        Fields::query(uri.query(), PageParameters::ALL)?.take(&STORE_STRATEGY)?;
    }
    Ok(list(&app).await)
}

/// The query of a link to a product. Browsers would remove `.` and `..` from a path.
fn query_of(product: &Product, strategy: Option<StrategyId>) -> String {
    let lock = strategy.map(|id| format!("&lock={}", id.name())).unwrap_or_default();
    format!("?product={product}{lock}")
}

async fn list(app: &App) -> Page {
    let activity = FleetActivity::gather(&app.shop, &app.fleet).await;
    let families = families(activity.products());
    let mut budget = LISTED_MAX;
    let mut shown = Vec::new();
    let mut omitted = 0;
    for (prefix, members) in &families {
        if budget == 0 {
            omitted += members.len();
            continue;
        }
        let (listed, folded) = members.split_at(members.len().min(PER_FAMILY).min(budget));
        budget -= listed.len();
        shown.push((prefix, listed, folded));
    }
    // All at once, so that a store that does not reply takes no time from the audits of others.
    let listed = shown.iter().flat_map(|(_, listed, _)| *listed);
    let checks = Vec::from_iter(listed.map(|recent| availability::check(app, recent)));
    let mut checks = join_all(checks).await.into_iter();
    let deadline = Instant::now() + AUDIT_TIMEOUT;
    let mut rows = Vec::new();
    for (prefix, listed, folded) in shown {
        for (recent, check) in listed.iter().zip(&mut checks) {
            // One at a time, to leave CPU time for purchases.
            let audited = match check {
                Ok(()) => audit(app, recent, deadline).await,
                Err(reason) => Err(reason),
            };
            rows.push(row(recent, &audited));
        }
        if !folded.is_empty() {
            rows.push(folded_row(prefix, folded));
        }
    }
    let main = html! {
        p.lead {
            "This page lists recently requested products and their audit results. Open a product \
             to see its lock timeline."
        }
        @for number in &activity.silent {
            p.status.not-passed {
                span { "The list is incomplete: process " (number) " is not responding." }
            }
        }
        @if rows.is_empty() {
            div.empty {
                strong { "No products yet" }
                p { "A product appears here after you first buy it or reset its stock." }
                a.button.main href="/" { "Run a race" }
            }
        } @else {
            div.data {
                table.stacked {
                    (ui::table_head("Product", &COLUMNS, None))
                    tbody { @for row in &rows { (row) } }
                }
            }
        }
        @if omitted > 0 {
            p.note {
                (counted(omitted as u64, "older product is", "older products are")) " not listed."
            }
        }
    };
    Page::new("/products", "Products", main)
}

async fn audit(
    app: &App,
    recent: &RecentProduct,
    deadline: Instant,
) -> Result<AuditSummary, NoAudit> {
    let audit = with_audit_input(app, &recent.product, recent.lock, |_, it| AuditSummary::of(&it));
    let audited = time::timeout_at(deadline, audit).await.map_err(|_| NoAudit::Skipped)?;
    audited.map_err(|problem| NoAudit::Unreadable(problem.detail))
}

const COLUMNS: [&str; 4] = ["Result", "Sold / Stock", "Last strategy", "Last request"];

struct AuditSummary {
    tally: Tally,
    verdict: AuditResult,
    lock_outcome: Option<LockOutcome>,
    /// Whether the store may have lost sales, so that it cannot rule out an oversell.
    may_have_lost_sales: bool,
    /// The strategy of the latest recorded purchase, which another process may have made.
    last_lock: Option<String>,
}

impl AuditSummary {
    fn of(evidence: &AuditInput) -> Self {
        let AuditInput { tally, history, is_replaced, .. } = evidence;
        let verdict = AuditResult::over(evidence);
        let refused = EventKind::Fail { outcome: Outcome::Fenced };
        let mut events = history.iter().flat_map(|record| &record.events);
        let lock_outcome = locklab_lab_report::lock_outcome(
            tally,
            verdict.ok,
            events.any(|event| event.kind == refused),
        );
        let last_lock = history.last().map(|record| String::from(&*record.lock));
        Self { tally: *tally, verdict, lock_outcome, may_have_lost_sales: *is_replaced, last_lock }
    }

    /// The result: green if correct under a test, red if not correct, and otherwise uncoloured.
    fn lock_outcome(&self) -> Html {
        let Some(lock_outcome) = self.lock_outcome else {
            return html! { span.pill { "nothing sold" } };
        };
        let is_unsure = self.may_have_lost_sales && lock_outcome.is_right();
        let is_untested = self.verdict.tested != Tested::Yes && lock_outcome.is_right();
        html! {
            span.pill.(if is_unsure || is_untested { "seen" } else { reports::colour(lock_outcome) }) {
                (lock_outcome.words())
                @if lock_outcome == LockOutcome::Oversold { " by " (self.tally.oversold()) }
                @if is_unsure { " in the records that remain" } @else if is_untested { ", but untested" }
            }
        }
    }
}

/// Why a passed audit says nothing about the strategy, if it does not.
fn untested_reason(tested: Tested) -> Option<&'static str> {
    Some(match tested {
        Tested::Yes => return None,
        Tested::NoOverlap => "no two purchases overlapped",
        Tested::RaceMissed => {
            "nothing kept the purchases apart, so they missed each other by chance"
        }
        Tested::TookTurns => {
            "with `retry=fifo`, the purchases took turns before they asked for the lock"
        }
        Tested::OneProcess => "all purchases came from the one process that the lock covers",
        Tested::MistakeNotExposed => "no overlap exposed the mistake",
        Tested::Unknown => "the history is incomplete, and shows no collision",
    })
}

fn row(recent: &RecentProduct, audited: &Result<AuditSummary, NoAudit>) -> Html {
    let RecentProduct { product, lock: strategy, .. } = recent;
    let recorded =
        audited.as_ref().ok().and_then(|audit_summary| audit_summary.last_lock.as_deref());
    let lock = strategy.map(|id| id.name()).or(recorded);
    html! {
        tr {
            th scope="row" {
                a href={ "/products" (query_of(product, *strategy)) } {
                    @if let Some(origin) = origin(&product.to_string()) {
                        (product) " " small { (origin) }
                    } @else { (product) }
                }
            }
            @match audited {
                Ok(audit_summary) => {
                    td data-head=(COLUMNS[0]) { (audit_summary.lock_outcome()) }
                    td data-head=(COLUMNS[1]) {
                        (ui::format_thousands(audit_summary.tally.sold as f64)) " / "
                        (ui::format_thousands(audit_summary.tally.initial as f64))
                    }
                }
                Err(reason) => {
                    td data-head=(COLUMNS[0]) { (reason.draw()) }
                    td data-head=(COLUMNS[1]) { "–" }
                }
            }
            td data-head=(COLUMNS[2]) {
                @if let Some(name) = lock { (ui::strategy_name(name)) } @else { "–" }
            }
            td data-head=(COLUMNS[3]) { (ago(recent.age())) }
        }
    }
}

/// Links to the remaining products of a family.
fn folded_row(prefix: &str, products: &[RecentProduct]) -> Html {
    html! {
        tr.folded {
            td colspan=(COLUMNS.len() + 1) {
                details {
                    summary { (products.len()) " more named " (prefix) "-* (open one to audit it)" }
                    @for RecentProduct { product, lock: strategy, .. } in products {
                        a href={ "/products" (query_of(product, *strategy)) } { (product) } " "
                    }
                }
            }
        }
    }
}

/// How long ago something was, in the largest unit of which there are at least two.
fn ago(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..120 => format!("{seconds} s ago"),
        seconds @ 120..7_200 => format!("{} min ago", seconds / 60),
        seconds @ 7_200..172_800 => format!("{} h ago", seconds / 3_600),
        seconds => format!("{} days ago", seconds / 86_400),
    }
}

/// Shows a product's audit result, lock timeline and evidence.
#[utoipa::path(
    get,
    path = "/products/{product}",
    tag = "pages",
    params(ProductPathParam, LookupParameters),
    responses((status = 200, description = "A page", body = String, content_type = "text/html"),
              (status = 404, description = "Product not found"),
              (status = 500, description = "A data store error or an internal error"))
)]
pub async fn product(
    State(app): State<Arc<App>>,
    path: ProductPath,
    uri: Uri,
) -> Result<Page, Problem> {
    one(&app, product_from_path(path, &uri, LookupParameters::ALL)?).await
}

async fn one(app: &App, (product, mut fields): (Product, Fields<'_>)) -> Result<Page, Problem> {
    let store_strategy = fields.take(&STORE_STRATEGY)?;
    let query = query_of(&product, store_strategy);
    let name = product.clone();
    let local_clock = app.shop.clock();
    let draw =
        move |store, evidence: AuditInput| draw(&name, store, &evidence, &query, local_clock);
    let main = with_audit_input(app, &product, store_strategy, draw).await?;
    Ok(Page::new("/products", product.to_string(), main))
}

/// Draws the page of a product. `local_clock` is the name of this machine's clock.
fn draw(
    product: &Product,
    store: Store,
    evidence: &AuditInput,
    query: &str,
    local_clock: &str,
) -> Html {
    let audit_summary = AuditSummary::of(evidence);
    let AuditSummary { tally, verdict, .. } = &audit_summary;
    let (holders, mut caption) = holders(tally, &evidence.history);
    // The evidence below the picture names orders in the same way, so readers can find them.
    let name = |id: &str| Some(format!("{}…", id.get(..8).unwrap_or(id)));
    let mut picture = from_history(tally, &holders, name);
    // A holder that is still at work may release its lock long before its ttl is over. What time it
    // is by another machine's clock is not known.
    if let Some(picture) = &mut picture {
        let is_local_clock = holders.iter().all(|record| record.clock == local_clock);
        let events = holders.iter().flat_map(|record| &record.events);
        let last_ns = events.map(|event| event.at_ns).max().unwrap_or_default();
        picture.cut(if is_local_clock { clock::now_ns() } else { last_ns });
        // The evidence counts from the first event of the whole history, not of the drawn part.
        let origin_ns =
            holders.first().and_then(|it| Traces::new(&evidence.history).origin_ns(&it.clock));
        match origin_ns {
            Some(origin_ns) if picture.origin_ns == Some(origin_ns) => picture.from_ns = origin_ns,
            _ => {
                picture.origin_ns = origin_ns;
                caption += &format!(
                    " It begins at {} in the event log and the evidence, which count from the \
                     product's first recorded event.",
                    picture.log_time(0)
                );
            }
        }
    }
    let strategies: BTreeSet<&str> = evidence.history.iter().map(|it| &*it.lock).collect();
    let every = match audit_summary.may_have_lost_sales {
        true => "Every unit in the remaining records",
        false => "Every unit",
    };
    let tiles = [
        ("Stock", tally.initial as f64, false),
        ("Sold", tally.sold as f64, false),
        ("Oversold", tally.oversold() as f64, true),
        ("Lost updates", tally.lost_updates() as f64, true),
    ];
    html! {
        p.lead.product-summary {
            (audit_summary.lock_outcome())
            @if verdict.ok { " Audit passed." } @else { " Audit failed." }
            " Data store: " code { (store.name()) } "."
            @for (index, name) in strategies.iter().enumerate() {
                (if index == 0 { " Strategy: " } else { ", " }) (ui::strategy_name(name))
            }
            @if evidence.history.iter().any(|record| record.skips_row_lock) {
                ", with " code { "FOR UPDATE" } " skipped by a fault"
            }
        }
        @if let Some(reason) = untested_reason(verdict.tested).filter(|_| verdict.ok && tally.sold > 0) {
            p.note { "The latest strategy might have passed even if it were broken, because " (reports::prose(reason)) "." }
        }
        dl.tiles {
            @for (name, count, is_fault) in tiles {
                div class=[(is_fault && count > 0.0).then_some("wrong")] {
                    dt { (name) } dd { (ui::format_thousands(count)) }
                }
            }
        }
        @if let Some(picture) = picture {
            (reports::timeline(&picture, TIMELINE_WIDTH))
            p.note { (caption) }
        } @else if evidence.recorded > 0 && evidence.history.is_empty() {
            p.note { "There is no timeline. Only the most recently sold products keep a history." }
        } @else {
            p.note { "There is no timeline, because the history records no purchase." }
        }
        h2 { "Evidence" }
        p {
            @match (verdict.ok, verdict.evidence.is_empty(), verdict.gaps.is_empty()) {
                (true, true, true) => {
                    (every) " is accounted for, and no two requests held the lock at once."
                }
                (true, true, false) => {
                    (every) " is accounted for, and no two recorded requests held the lock at once."
                }
                (true, false, _) => {
                    (every) " is accounted for, but the audit has these findings:"
                }
                (false, ..) => "The audit failed with these findings:",
            }
        }
        @if !verdict.evidence.is_empty() {
            ul.findings { @for line in &verdict.evidence { li { (line) "." } } }
        }
        @if !verdict.gaps.is_empty() {
            h2 { "Gaps in the evidence" }
            ul.findings { @for line in &verdict.gaps { li { (line) "." } } }
        }
        p.links {
            a.button href={ "/audit" (query) } { "Audit as JSON" }
            a.button href={ "/history" (query) } { "Raw history" }
            a.button href={ "/locks?product=" (product) } { "Current lock holders" }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ages_are_shown_in_larger_units() {
        let labels = [0, 119, 120, 7_199, 7_200, 86_400, 172_800];
        let labels = labels.map(|seconds| ago(Duration::from_secs(seconds)));
        let expected = ["0 s", "119 s", "2 min", "119 min", "2 h", "24 h", "2 days"];
        assert_eq!(labels, expected.map(|it| format!("{it} ago")));
    }

    /// Sales that a store has forgotten may have been repeated, and it cannot know.
    #[test]
    fn incomplete_records_qualify_the_audit_result() {
        let sold_out = AuditInput::new(Tally { initial: 1, stock: 0, sold: 1 }, Vec::new(), 0);
        let page = |is_replaced| {
            let evidence = AuditInput { is_replaced, ..sold_out.clone() };
            draw(&Product::default(), Store::Redis, &evidence, "", "here").into_string()
        };
        let [unsure, sure] = [true, false].map(page);
        assert!(unsure.contains("seen\">no oversell in the records that remain<"), "{unsure}");
        assert!(unsure.contains("Every unit in the remaining records is accounted"), "{unsure}");
        assert!(sure.contains("seen\">no oversell, but untested<"), "{sure}");
    }
}
