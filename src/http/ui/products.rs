//! The `/products` pages: recently requested products, and each product's audit result and lock
//! timeline.

use std::{
    collections::{BTreeSet, HashSet},
    sync::Arc,
};

use axum::{extract::State, http::Uri};
use maud::{Markup, html};
use tokio::time::{self, Duration, Instant};

use crate::http::{
    api::product_lookup::{
        InPath, LookParameters, OfProduct, QueryParameters, examine, look, look_by_query,
    },
    request::{
        param_table::{NAMED, STORE_OF},
        params::{Fields, pairs},
    },
    response::problem::Problem,
    state::App,
    ui::{self, Page},
};
use locklab_report::{LockOutcome, counted, html as reports, numbers, timeline::from_history};
use locklab_shop::{
    audit::Verdict,
    history::{EventKind, Record},
    measure::clock,
    outcome::Outcome,
    product::Product,
    shop::recent_products::RecentProduct,
    stock::{AuditInput, ledger::Tally},
    strategy::{StrategyId, server::Store},
};

const LISTED_MAX: usize = 20;
/// How long the server may take to judge all listed products together.
const PATIENCE: Duration = Duration::from_secs(2);
/// The width of a picture, in pixels.
const ACROSS: i32 = 960;
const HOLDERS_MAX: usize = 30;

/// Lists the recently requested products and their results, or shows the one that the query names.
#[utoipa::path(
    get,
    path = "/products",
    tag = "pages",
    params(QueryParameters),
    responses((status = 200, description = "A page", body = String, content_type = "text/html"),
              (status = 404, description = "The product is not on sale"),
              (status = 500, description = "Its store refused, or the server failed"))
)]
pub async fn products(State(app): State<Arc<App>>, uri: Uri) -> Result<Page, Problem> {
    let query = pairs(uri.query().unwrap_or_default().as_bytes());
    let has = |wanted: &str| query.iter().any(|(name, _)| name == wanted);
    if has(NAMED.name) {
        return one(&app, look_by_query(&uri, QueryParameters::ALL)?).await;
    }
    if STORE_OF.names().any(has) {
        // The list does not depend on the strategy, but it has to be valid.
        Fields::query(uri.query(), QueryParameters::ALL)?.take(&STORE_OF)?;
    }
    Ok(list(&app).await)
}

/// The query of a link to a product. Browsers would remove `.` and `..` from a path.
fn query_of(product: &Product, strategy: Option<StrategyId>) -> String {
    let lock = strategy.map(|id| format!("&lock={}", id.row().name)).unwrap_or_default();
    format!("?product={product}{lock}")
}

async fn list(app: &App) -> Page {
    let mut latest = app.shop.latest();
    let left_out = latest.len().saturating_sub(LISTED_MAX);
    latest.truncate(LISTED_MAX);
    let (until, mut judged) = (Instant::now() + PATIENCE, Vec::with_capacity(latest.len()));
    for lately in latest {
        // One product after the other, so that purchases get enough processor time.
        let judge = examine(app, &lately.product, lately.strategy, |_, it| Judged::of(&it));
        let found = time::timeout_at(until, judge).await.ok().and_then(Result::ok);
        judged.push((lately, found));
    }
    let main = html! {
        p.lead {
            "These are the products that buyers of this server wanted last. The page of each \
             product shows who held its lock, and what went wrong, if anything did."
        }
        @if judged.is_empty() {
            p.verdict { "Nobody has bought anything here yet. " a href="/" { "Start a race" } "." }
        } @else {
            table.stacked {
                (ui::heads("product", &HEADS, None))
                tbody { @for (lately, found) in &judged { (row(lately, found.as_ref())) } }
            }
        }
        @if left_out > 0 {
            p.seen {
                (counted(left_out as u64, "older product is", "older products are")) " not listed."
            }
        }
    };
    Page::new("/live", "Products", main)
}

const HEADS: [&str; 4] = ["what its lock did", "numbers", "last strategy", "last request"];

struct Judged {
    tally: Tally,
    verdict: Verdict,
    did: Option<LockOutcome>,
    /// Whether the store may have forgotten sales: then it cannot tell that none was repeated.
    may_lack_sales: bool,
}

impl Judged {
    fn of(evidence: &AuditInput) -> Self {
        let AuditInput { tally, history, is_replaced, .. } = evidence;
        let verdict = Verdict::over(evidence);
        let refused = EventKind::Fail { outcome: Outcome::Fenced };
        let mut events = history.iter().flat_map(|record| &record.events);
        let did = LockOutcome::of(tally, verdict.ok, events.any(|event| event.kind == refused));
        Self { tally: *tally, verdict, did, may_lack_sales: *is_replaced }
    }

    /// What the lock did: in green if every unit was sold only once, in red if not, and without a
    /// colour if nobody knows.
    fn did(&self) -> Markup {
        let is_unsure = self.may_lack_sales && self.did.is_some_and(LockOutcome::is_right);
        html! {
            @match self.did {
                Some(did) => {
                    strong class=[(!is_unsure).then(|| reports::colour(did))] { (did.words()) }
                    @if is_unsure { ", as far as its store knows" }
                }
                None => "nothing was sold",
            }
        }
    }
}

fn row(RecentProduct { product, at, strategy }: &RecentProduct, found: Option<&Judged>) -> Markup {
    let name = strategy.map(|id| id.row().name);
    let query = query_of(product, *strategy);
    html! {
        tr {
            th scope="row" { a href={ "/products" (query) } { (product) } }
            @match found {
                Some(judged) => {
                    td data-head=(HEADS[0]) { (judged.did()) }
                    td data-head=(HEADS[1]) { (numbers(&judged.tally, judged.verdict.ok)) }
                }
                None => {
                    td data-head=(HEADS[0]) { "not checked: open its page" }
                    td data-head=(HEADS[1]) { "–" }
                }
            }
            td data-head=(HEADS[2]) { (name.unwrap_or("–")) }
            td data-head=(HEADS[3]) { (ago(at.elapsed())) }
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

/// Shows what was recorded of a product, and what the records prove.
#[utoipa::path(
    get,
    path = "/products/{product}",
    tag = "pages",
    params(OfProduct, LookParameters),
    responses((status = 200, description = "A page", body = String, content_type = "text/html"),
              (status = 404, description = "The product is not on sale"),
              (status = 500, description = "Its store refused, or the server failed"))
)]
pub async fn product(State(app): State<Arc<App>>, path: InPath, uri: Uri) -> Result<Page, Problem> {
    one(&app, look(path, &uri, LookParameters::ALL)?).await
}

async fn one(app: &App, (product, mut fields): (Product, Fields<'_>)) -> Result<Page, Problem> {
    let store_of = fields.take(&STORE_OF)?;
    let query = query_of(&product, store_of);
    let (name, here) = (product.clone(), app.shop.clock());
    let draw = move |store, evidence: AuditInput| draw(&name, store, &evidence, &query, here);
    let main = examine(app, &product, store_of, draw).await?;
    Ok(Page::new("/live", product.to_string(), main))
}

/// Draws the page of a product. `here` is the name of this machine's clock.
fn draw(product: &Product, store: Store, evidence: &AuditInput, query: &str, here: &str) -> Markup {
    let judged = Judged::of(evidence);
    let Judged { tally, verdict, .. } = &judged;
    let (holders, which) = holders(tally, &evidence.history);
    // The evidence below the picture names orders in the same way, so readers can find them.
    let name = |id: &str| Some(format!("{}…", id.get(..8).unwrap_or(id)));
    let mut picture = from_history::timeline(tally, &holders, name);
    // A holder that is still at work may release its lock long before its ttl is over. What time it
    // is by another machine's clock is not known.
    if let Some(picture) = &mut picture {
        let is_ours = holders.iter().all(|record| record.clock == here);
        let events = holders.iter().flat_map(|record| &record.events);
        let last_ns = events.map(|event| event.at_ns).max().unwrap_or_default();
        picture.cut(if is_ours { clock::now_ns() } else { last_ns });
    }
    let strategies: BTreeSet<&str> = evidence.history.iter().map(|it| &*it.lock).collect();
    let strategies: Vec<&str> = strategies.into_iter().collect();
    let every = match judged.may_lack_sales {
        true => "Every unit that the store knows of",
        false => "Every unit",
    };
    html! {
        p.lead {
            (judged.did()) ": " (numbers(tally, verdict.ok)) ", in " (store.name())
            @if !strategies.is_empty() { ", under " (strategies.join(", ")) }
        }
        @if let Some(picture) = picture {
            (reports::timeline(&picture, ACROSS))
            p.seen { (which) }
        } @else if evidence.recorded > 0 && evidence.history.is_empty() {
            p {
                "There is no picture, because the server keeps only the records of the products \
                 that were sold last."
            }
        } @else {
            p { "There is no picture, because no recorded purchase held a lock." }
        }
        h2 { "Evidence" }
        p {
            @match (verdict.ok, verdict.evidence.is_empty(), verdict.gaps.is_empty()) {
                (true, true, true) => {
                    (every) " is accounted for, and no lease overlapped another one."
                }
                (true, true, false) => {
                    (every) " is accounted for, and what was recorded shows no overlap."
                }
                (true, false, _) => { (every) " is accounted for, but this was found:" }
                (false, ..) => "Something is wrong. These findings show it, or what led to it:",
            }
        }
        @if !verdict.evidence.is_empty() {
            ul { @for line in &verdict.evidence { li { (line) } } }
        }
        @if !verdict.gaps.is_empty() {
            h2 { "What is not known" }
            ul { @for line in &verdict.gaps { li { (line) } } }
        }
        h2 { "More about this product" }
        (ui::code_block("http", &format!("GET /audit{query}")))
        ul {
            li { a href={ "/audit" (query) } { "The verdict" } " as JSON" }
            li {
                a href={ "/history" (query) } { "Everything that was recorded" }
                ", a line for each event"
            }
            li { a href={ "/locks?product=" (product) } { "Who holds its lock now" } }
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
    let sold_twice = events().filter_map(|(record, event)| match event.kind {
        EventKind::Written { sold, .. } if sold > tally.initial => Some((sold, record)),
        _ => None,
    });
    let first = sold_twice.min_by_key(|(sold, _)| *sold).map(|(_, record)| record);
    let granted = events().filter(|(_, event)| matches!(event.kind, EventKind::Granted { .. }));
    let mut holders: Vec<(u64, &Record)> = granted.map(|(it, event)| (event.at_ns, it)).collect();
    let all = holders.len();
    // The history is in the order in which the store got it, so its last holder is the latest one.
    let clock = first.or_else(|| Some(holders.last()?.1)).map(|it| &it.clock);
    holders.retain(|(_, record)| Some(&record.clock) == clock);
    let of_clock = holders.len();
    holders.sort_by_key(|(at_ns, _)| *at_ns);
    let place =
        first.and_then(|first| holders.iter().position(|(_, it)| it.order_id == first.order_id));
    let end = place.map_or(holders.len(), |place| holders.len().min(place + HOLDERS_MAX / 2));
    let start = end.saturating_sub(HOLDERS_MAX);
    let orders: HashSet<&str> =
        holders[start..end].iter().map(|(_, it)| it.order_id.as_str()).collect();
    // Under `queue`, another machine than the buyer's may have sold, and each records its part.
    let is_shown = |record: &&Record| {
        orders.contains(record.order_id.as_str()) && Some(&record.clock) == clock
    };
    let count = end - start;
    let words = match place {
        _ if count == all => "The picture shows everybody who was let in.".to_owned(),
        _ if count == of_clock => format!("{count} of {all}."),
        Some(_) => format!("{count} of {all}: those around the first unit that was sold twice."),
        None => format!("The last {count} of {all}."),
    };
    let words = match all - of_clock {
        0 => words,
        others => {
            let others = counted(others as u64, "holder was", "holders were");
            format!("{words} {others} recorded by other clocks, whose times cannot be compared.")
        }
    };
    (history.iter().filter(is_shown).cloned().collect(), words)
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::history::examples::{event, granted, record};

    #[test]
    fn ages_are_shown_in_larger_units() {
        let told = [0, 119, 120, 7_199, 7_200, 86_400, 172_800];
        let told = told.map(|seconds| ago(Duration::from_secs(seconds)));
        let expected = ["0 s", "119 s", "2 min", "119 min", "2 h", "24 h", "2 days"];
        assert_eq!(told, expected.map(|it| format!("{it} ago")));
    }

    /// Sales that a store has forgotten may have been repeated, and it cannot know.
    #[test]
    fn a_store_that_may_lack_sales_vouches_for_nothing() {
        let sold_out = AuditInput::new(Tally { initial: 1, stock: 0, sold: 1 }, Vec::new(), 0);
        let page = |is_replaced| {
            let evidence = AuditInput { is_replaced, ..sold_out.clone() };
            draw(&Product::default(), Store::Redis, &evidence, "", "here").into_string()
        };
        let [unsure, sure] = [true, false].map(page);
        assert!(unsure.contains("<strong>sold exactly</strong>, as far as its store"), "{unsure}");
        assert!(unsure.contains("Every unit that the store knows of is accounted for"), "{unsure}");
        assert!(sure.contains("<strong class=\"right\">sold exactly</strong>: "), "{sure}");
    }

    /// The clock of a machine counts from its start, so a greater time is not a later one.
    #[test]
    fn the_latest_holder_is_shown_whatever_its_clock() {
        let held = |order: &str, clock: &'static str, at_ns| Record {
            clock: clock.into(),
            ..record(order, "a", &[granted(at_ns, order, None)])
        };
        let history = [held("1", "old", 900), held("2", "old", 950), held("3", "new", 5)];
        let (shown, words) = holders(&Tally { initial: 1, stock: 1, sold: 0 }, &history);
        let orders: Vec<&str> = shown.iter().map(|it| it.order_id.as_str()).collect();
        assert_eq!(orders, ["3"]);
        assert!(words.starts_with("1 of 3. 2 holders were recorded by other clocks"), "{words}");
    }

    /// The buyer's server recorded how the order ended, and another machine who held the lock.
    #[test]
    fn no_time_of_another_clock_is_in_the_picture() {
        let fenced = event(9_000, EventKind::Fail { outcome: Outcome::Fenced });
        let front = Record { clock: "front".into(), ..record("1", "a", &[fenced]) };
        let seller = record("1", "b", &[granted(5, "t", None)]);
        let (shown, _) =
            holders(&Tally { initial: 1, stock: 1, sold: 0 }, &[front, seller.clone()]);
        assert_eq!(shown, [seller]);
    }
}
