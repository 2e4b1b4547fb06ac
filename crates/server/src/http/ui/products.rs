//! The `/products` pages: recently requested products, and each product's audit result and lock
//! timeline.

mod families;

use std::{
    collections::{BTreeSet, HashSet},
    sync::Arc,
};

use axum::{extract::State, http::Uri};
use maud::{Markup, html};
use tokio::time::{self, Duration, Instant};

use self::families::{families, origin};
use crate::http::{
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
    audit::AuditResult,
    history::{EventKind, Record},
    measure::clock,
    outcome::Outcome,
    product::Product,
    shop::recent_products::ListedProduct,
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
const HOLDERS_MAX: usize = 30;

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
    let deadline = Instant::now() + AUDIT_TIMEOUT;
    let mut budget = LISTED_MAX;
    let mut rows = Vec::new();
    let mut omitted = 0;
    for (prefix, members) in families(app.shop.list_products()) {
        if budget == 0 {
            omitted += members.len();
            continue;
        }
        let (listed, folded) = members.split_at(members.len().min(PER_FAMILY).min(budget));
        budget -= listed.len();
        for recent in listed {
            // One at a time, to leave CPU time for purchases.
            let audit = with_audit_input(app, &recent.product, recent.strategy, |_, it| {
                AuditSummary::of(&it)
            });
            let audited = time::timeout_at(deadline, audit).await.ok().and_then(Result::ok);
            rows.push(row(recent, audited.as_ref()));
        }
        if !folded.is_empty() {
            rows.push(folded_row(&prefix, folded));
        }
    }
    let main = html! {
        p.lead {
            "This page lists recently requested products and their audit results. Open a product \
             to see its lock timeline."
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

    /// The result: green if correct, red if not, and uncoloured if unknown.
    fn lock_outcome(&self) -> Markup {
        let Some(lock_outcome) = self.lock_outcome else {
            return html! { span.pill { "nothing sold" } };
        };
        let is_unsure = self.may_have_lost_sales && lock_outcome.is_right();
        html! {
            span.pill.(if is_unsure { "seen" } else { reports::colour(lock_outcome) }) {
                (lock_outcome.words())
                @if lock_outcome == LockOutcome::Oversold { " by " (self.tally.oversold()) }
                @if is_unsure { " in the records that remain" }
            }
        }
    }
}

fn row(
    ListedProduct { product, at, strategy }: &ListedProduct,
    audited: Option<&AuditSummary>,
) -> Markup {
    let recorded = audited.and_then(|audit_summary| audit_summary.last_lock.as_deref());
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
                Some(audit_summary) => {
                    td data-head=(COLUMNS[0]) { (audit_summary.lock_outcome()) }
                    td data-head=(COLUMNS[1]) {
                        (ui::format_thousands(audit_summary.tally.sold as f64)) " / "
                        (ui::format_thousands(audit_summary.tally.initial as f64))
                    }
                }
                None => {
                    td data-head=(COLUMNS[0]) { span.seen { "Open it to run the audit" } }
                    td data-head=(COLUMNS[1]) { "–" }
                }
            }
            td data-head=(COLUMNS[2]) {
                @if let Some(name) = lock { (ui::strategy_name(name)) } @else { "–" }
            }
            td data-head=(COLUMNS[3]) { (ago(at.elapsed())) }
        }
    }
}

/// Links to the remaining products of a family.
fn folded_row(prefix: &str, products: &[ListedProduct]) -> Markup {
    html! {
        tr.folded {
            td colspan=(COLUMNS.len() + 1) {
                details {
                    summary { (products.len()) " more named " (prefix) "-* (open one to audit it)" }
                    @for ListedProduct { product, strategy, .. } in products {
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
) -> Markup {
    let audit_summary = AuditSummary::of(evidence);
    let AuditSummary { tally, verdict, .. } = &audit_summary;
    let (holders, caption) = holders(tally, &evidence.history);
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
            p.note { "There is no timeline, because the history records no lease." }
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

/// Chooses the holders for the picture of a product, and says which they are: those around the
/// first sale of a unit that was not in stock, or else the last ones. A buyer who worked without a
/// lock counts as a holder, too. All of them are from one clock, because times of different clocks
/// cannot be compared.
fn holders(tally: &Tally, history: &[Record]) -> (Vec<Record>, String) {
    let events =
        || history.iter().flat_map(|record| record.events.iter().map(move |it| (record, it)));
    let oversells = events().filter_map(|(record, event)| match event.kind {
        EventKind::Written { sold, .. } if sold > tally.initial => Some((sold, record)),
        _ => None,
    });
    let first = oversells.min_by_key(|(sold, _)| *sold).map(|(_, record)| record);
    let granted = events().filter(|(_, event)| matches!(event.kind, EventKind::Granted { .. }));
    let mut holders: Vec<(u64, &Record)> = granted.map(|(it, event)| (event.at_ns, it)).collect();
    // An order has several grants if it locks again, or continues without its lock.
    let mut seen = HashSet::new();
    holders.retain(|(_, record)| seen.insert(&record.order_id));
    let all = holders.len();
    // The history is in the order in which the store got it, so its last holder is the latest one.
    let clock = first.or_else(|| Some(holders.last()?.1)).map(|it| &it.clock);
    holders.retain(|(_, record)| Some(&record.clock) == clock);
    let of_clock = holders.len();
    holders.sort_by_key(|(at_ns, _)| *at_ns);
    let index =
        first.and_then(|first| holders.iter().position(|(_, it)| it.order_id == first.order_id));
    let end = index.map_or(holders.len(), |index| holders.len().min(index + HOLDERS_MAX / 2));
    let start = end.saturating_sub(HOLDERS_MAX);
    let orders: HashSet<&str> =
        holders[start..end].iter().map(|(_, it)| it.order_id.as_str()).collect();
    // Under `queue`, another machine than the buyer's may have sold, and each records its part.
    let is_shown = |record: &&Record| {
        orders.contains(record.order_id.as_str()) && Some(&record.clock) == clock
    };
    let count = end - start;
    let caption = match index {
        _ if count == all => "The timeline shows all lock holders.".to_owned(),
        _ if count == of_clock => format!("The timeline shows {count} of {all} lock holders."),
        Some(_) => format!(
            "The timeline shows {count} of {all} lock holders, around the time of the first \
             oversell."
        ),
        None => format!("The timeline shows the last {count} of {all} lock holders."),
    };
    let caption = match all - of_clock {
        0 => caption,
        others => {
            let others = counted(others as u64, "holder was", "holders were");
            format!("{caption} {others} timed by other clocks, so their times cannot be compared.")
        }
    };
    (history.iter().filter(is_shown).cloned().collect(), caption)
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::history::examples::{event, granted, record};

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
        assert!(sure.contains("right\">no oversell<"), "{sure}");
    }

    /// The clock of a machine counts from its start, so a greater time is not a later one.
    #[test]
    fn the_latest_holder_is_shown_whatever_its_clock() {
        let held = |order: &str, clock: &'static str, at_ns| Record {
            clock: clock.into(),
            ..record(order, "a", &[granted(at_ns, order, None)])
        };
        let history = [held("1", "old", 900), held("2", "old", 950), held("3", "new", 5)];
        let (shown, caption) = holders(&Tally { initial: 1, stock: 1, sold: 0 }, &history);
        let orders: Vec<&str> = shown.iter().map(|it| it.order_id.as_str()).collect();
        assert_eq!(orders, ["3"]);
        let expected =
            "The timeline shows 1 of 3 lock holders. 2 holders were timed by other clocks";
        assert!(caption.starts_with(expected), "{caption}");
    }

    /// The buyer's server recorded how the order ended, and another machine who held the lock.
    #[test]
    fn timeline_uses_a_single_clock() {
        let fenced = event(9_000, EventKind::Fail { outcome: Outcome::Fenced });
        let front = Record { clock: "front".into(), ..record("1", "a", &[fenced]) };
        let seller = record("1", "b", &[granted(5, "t", None)]);
        let (shown, _) =
            holders(&Tally { initial: 1, stock: 1, sold: 0 }, &[front, seller.clone()]);
        assert_eq!(shown, [seller]);
    }
}
