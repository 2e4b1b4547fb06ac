//! The HTML view of `/strategies`: a shortlist, then each strategy's guarantee, cost and
//! availability.

use maud::{Html, html};

use crate::http::ui::{self, Page, docs};
use locklab_report::html::prose;
use locklab_shop::{
    backends::Backends,
    registry::Definition,
    shop::Shop,
    strategy::{
        Exclusion, Expected, Family, StrategyId,
        server::{Backend, Store},
    },
};

/// An entry of the shortlist.
struct ShortlistEntry {
    id: StrategyId,
    title: &'static str,
    use_if: &'static str,
    risk: &'static str,
    /// The same approach on other backends, and its variants.
    also: &'static [StrategyId],
}

/// In the order of `docs/choosing.md`: the first that fits is the one to use.
const SHORTLIST: [ShortlistEntry; 5] = [
    ShortlistEntry {
        id: StrategyId::PostgresAtomic,
        title: "Atomic update",
        use_if: "One statement can check and update the stock. You then need no lock.",
        risk: "A failover can lose a confirmed sale. Every strategy has this risk.",
        also: &[StrategyId::MysqlAtomic, StrategyId::Atomic],
    },
    ShortlistEntry {
        id: StrategyId::PostgresRow,
        title: "Row lock",
        use_if: "The work is short, and stays within one database.",
        risk: "Requests that wait for one busy row can exhaust the connection pool. For a flash \
               sale, lock one row per unit with SKIP LOCKED.",
        also: &[StrategyId::MysqlRow, StrategyId::PostgresSkipLocked, StrategyId::MysqlSkipLocked],
    },
    ShortlistEntry {
        id: StrategyId::Safe,
        title: "Redis lock",
        use_if: "The work ends within the TTL, and an occasional duplicate run is harmless.",
        risk: "After slow work or a pause, two processes can hold the lock.",
        also: &[],
    },
    ShortlistEntry {
        id: StrategyId::Watchdog,
        title: "Lock with renewal",
        use_if: "The work can outlast the TTL, and an occasional duplicate run is harmless.",
        risk: "After a long pause, two processes can still hold the lock.",
        also: &[],
    },
    ShortlistEntry {
        id: StrategyId::Fenced,
        title: "Fencing tokens",
        use_if: "Running the work twice is harmful, and your data store can reject stale writes.",
        risk: "A Redis failover can roll back the counter that issues the fencing tokens.",
        also: &[StrategyId::Etcd, StrategyId::Zookeeper],
    },
];

const GROUPS: [&str; 3] = ["Data store only", "Distributed locks", "Unsafe baselines"];

fn group(strategy: &Definition) -> &'static str {
    match strategy.family() {
        Family::LockFree => GROUPS[0],
        Family::Lock if strategy.is_safe_on_many() => GROUPS[1],
        Family::Lock => GROUPS[2],
    }
}

/// Renders the page. `requires_token` is whether starting a race requires the admin token.
pub fn page(shop: &Shop, backends: &Backends, requires_token: bool) -> Page {
    let main = html! {
        p.lead {
            "A strategy is a way to prevent overselling. Each request names its strategy, as in "
            code { "/purchase?lock=fenced" }
            ". Most people need one of the five strategies below. Use the first strategy that fits \
             your case, or "
            a href="/which" { "answer a few questions" } "."
        }
        ol.shortlist { @for pick in &SHORTLIST { (card(pick)) } }
        p.note {
            "The tables show purchases per second. On a hot key, all clients buy the same \
             product; uncontended, each buys a different one. Latency is measured with a single \
             client. Compare only strategies with the same data store, because the figures \
             include its cost. They exclude your application's own work. "
            "The " a href="/docs/benchmarks.md" { "benchmarks" } " were run on "
            (docs::measured_on()) "."
        }
        @for name in GROUPS {
            h2 { (name) }
            div.catalog {
                div.columns aria-hidden="true" {
                    span { "Strategy" } span { "Guarantee" } span.store { "Data store" }
                    @for cost in COSTS { span.number { (cost) } }
                }
                @for strategy in StrategyId::all().filter(|it| group(it.definition()) == name) {
                    @let unavailable = shop.unavailable_reason(strategy, backends);
                    (entry(strategy, unavailable.as_deref(), requires_token))
                }
            }
        }
    };
    Page::new("/strategies", "Strategies", main)
}

const COSTS: [&str; 3] = ["Hot key", "Uncontended", "p50 latency"];

/// The values for [`COSTS`]. `None` if the strategy is not benchmarked.
fn costs(strategy: &Definition) -> Option<[String; 3]> {
    let docs::Measured { hot_key_throughput, uncontended_throughput, p50_ms } =
        docs::measured(strategy.name).filter(|_| !strategy.is_custom)?;
    Some([
        format!("{hot_key_throughput}/s"),
        format!("{uncontended_throughput}/s"),
        format!("{p50_ms} ms"),
    ])
}

fn cost_list(strategy: &Definition) -> Html {
    html! {
        @if let Some(costs) = costs(strategy) {
            dl.costs {
                @for (name, cost) in COSTS.iter().zip(&costs) {
                    div { dt { (name) } dd { (cost) } }
                }
            }
        }
    }
}

/// Unlike throughput, round trips can be compared between data stores.
fn round_trips(id: StrategyId) -> Html {
    html! {
        dl.costs {
            div { dt { "Round trips per purchase" } dd { (id.definition().round_trips) } }
        }
    }
}

fn card(ShortlistEntry { id, title, use_if, risk, also }: &ShortlistEntry) -> Html {
    let link = |id: &StrategyId| {
        html! { a href={ "#" (id.name()) } { (ui::strategy_name(id.name())) } }
    };
    html! {
        li.panel {
            div { h2 { (title) } (link(id)) }
            p { small { "Use it if:" } " " (use_if) }
            p { small { "Main risk:" } " " (risk) }
            (round_trips(*id))
            p.also {
                @for (index, id) in also.iter().enumerate() {
                    (if index == 0 { "Also: " } else { ", " }) (link(id))
                }
            }
        }
    }
}

fn entry(strategy: StrategyId, unavailable: Option<&str>, requires_token: bool) -> Html {
    let definition = strategy.definition();
    let (class, guarantee) = guarantee(definition.expected);
    let costs = costs(definition).unwrap_or_else(|| COSTS.map(|_| "–".to_owned()));
    html! {
        details {
            summary.columns {
                span { (ui::strategy_name(definition.name)) " " small { (strategy.definition().mechanism) } }
                span {
                    span.pill.(class) { (guarantee) }
                    @if strategy.definition().is_custom { " " small { "declared" } }
                }
                span.store { span.unseen { "Data store: " } (definition.store.name()) }
                @for (name, cost) in COSTS.iter().zip(&costs) {
                    span.number { span.unseen { (name) ": " } (cost) }
                }
            }
            // The id is inside, so that a link to it opens the entry.
            div.about #(definition.name) {
                dl {
                    dt { "Guarantee" }
                    dd {
                        @if strategy.definition().is_custom { "As declared in your definition: " }
                        (prose(definition.expected.description()))
                    }
                    dt { "Protocol" } dd { (prose(definition.summary)) }
                    dt { "Failure modes" } dd { (prose(definition.fails)) }
                    @if definition.has_lock() {
                        dt { "Mistakes to try" }
                        dd {
                            @for (index, mistake) in definition.mistakes().enumerate() {
                                @if index > 0 { ", " }
                                a href={ "/docs/mistakes.md#" (mistake.name()) } { (mistake.name()) }
                            }
                        }
                    }
                    @if let Some(name) = strategy.definition().lock_service() {
                        dt { "Lock service" } dd { code { (name) } }
                    }
                    dt { "Data store" } dd { code { (definition.store.name()) } }
                    dt { "Manual" } dd { (docs::link(manual_section(definition))) }
                    @if let Some(reason) = unavailable {
                        dt { "Not available" } dd.away { (ui::flags(reason)) }
                    }
                }
                (cost_list(definition))
                @if unavailable.is_none() && requires_token {
                    // The race form has a field for the token.
                    a.button href={ "/?lock=" (definition.name) } { "Race " (definition.name) }
                } @else if unavailable.is_none() {
                    form method="post" action="/races" {
                        input type="hidden" name="lock" value=(definition.name);
                        button { "Race " (definition.name) }
                    }
                }
            }
        }
    }
}

/// The section of the manual that explains a strategy.
fn manual_section(strategy: &Definition) -> &'static str {
    match (strategy.exclusion, strategy.expected) {
        _ if strategy.is_custom => "strategies.md#a-lock-of-your-own",
        (Exclusion::None, _) => "how-locks-fail.md#race-condition",
        (Exclusion::Row, _) => "transactions.md#row-locks",
        (Exclusion::Unit, _) => "transactions.md#one-row-per-unit",
        (Exclusion::Version, _) => "choosing.md#optimistic-locking-or-row-lock",
        (Exclusion::Atomic, _) => "choosing.md#choosing-a-lock",
        (Exclusion::Queue, _) | (_, Expected::ExactOnOneServer | Expected::ExactInLayers) => {
            "choosing.md#alternatives-to-a-lock"
        }
        (_, Expected::OversellsOrSticks) => "how-locks-fail.md#the-naive-lock",
        (_, Expected::ExactWhileConnected) => "choosing.md#database-locks",
        (_, Expected::ExactWhileRenewed) => "how-locks-fail.md#lease-expiry",
        _ => match strategy.backend {
            Backend::Redlock => "how-locks-fail.md#failover-and-redlock",
            Backend::Etcd | Backend::ZooKeeper => "strategies.md#lock-service-comparison",
            _ if strategy.has_fencing_token() => "fencing.md#fencing-in-locklab",
            _ if strategy.store == Store::Redis => "how-locks-fail.md#lease-expiry",
            _ => "choosing.md#redis-lock-or-row-lock",
        },
    }
}

/// The CSS class and the short form of a guarantee.
fn guarantee(expected: Expected) -> (&'static str, &'static str) {
    match expected {
        Expected::Oversells => ("wrong", "Oversells"),
        Expected::OversellsOrSticks => ("wrong", "Can oversell or hang"),
        Expected::ExactOnOneServer => ("wrong", "One process only"),
        Expected::ExactWithinTtl => ("not-passed", "Correct within the TTL"),
        Expected::ExactWhileRenewed => ("not-passed", "Correct unless paused"),
        Expected::ExactWhileConnected => ("not-passed", "Correct while connected"),
        Expected::Exact | Expected::ExactInLayers => ("right", "Correct"),
        Expected::ExactAlways => ("right", "Rejects stale writes"),
    }
}
