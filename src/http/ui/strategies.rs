//! The HTML view of `/strategies`: each strategy's guarantee and current availability.

use maud::{Markup, html};

use crate::http::ui::{self, Page};
use locklab_report::html::prose;
use locklab_shop::{
    backends::Backends,
    strategy::{Strategy, StrategyId, server::Store, table::STRATEGIES},
};

const HEADS: [&str; 4] = ["what it promises", "protocol", "how it fails", "available"];

const STORES: [(Store, &str); 3] =
    [(Store::Redis, "Redis"), (Store::Postgres, "PostgreSQL"), (Store::MySql, "MySQL or MariaDB")];

/// Draws the page. `wants_token` says whether the admin token is needed to start a race.
pub fn page(backends: &Backends, wants_token: bool) -> Page {
    let main = html! {
        p.lead {
            "A strategy is a way to sell while many buyers come at the same moment. A purchase \
             names its strategy with " code { "lock=" } ". "
            a href="/docs/choosing.md" { "How to choose one" }
        }
        @for (store, words) in STORES {
            h2 { "If your stock is in " (words) }
            table.strategies.stacked {
                (ui::heads("strategy", &HEADS, None))
                tbody {
                    @for row in STRATEGIES.iter().filter(|row| row.store == store) {
                        (strategy(row, backends.unavailable_reason(row), wants_token))
                    }
                }
            }
        }
    };
    Page::new("/strategies", "Strategies", main)
}

fn strategy(row: &Strategy, reason: Option<String>, wants_token: bool) -> Markup {
    html! {
        tr #(row.name) {
            th scope="row" {
                (ui::strategy_name(row.name))
                br;
                span.seen {
                    @if row.id == StrategyId::None { "no lock" } @else { (row.family) }
                }
            }
            td data-head=(HEADS[0]) { (prose(&row.expected.to_string())) }
            td data-head=(HEADS[1]) { (prose(row.summary)) }
            td data-head=(HEADS[2]) { (prose(row.fails)) }
            td data-head=(HEADS[3]) {
                @match reason {
                    Some(reason) => span.away { (ui::flags(&reason)) },
                    // The page that starts races has a field for the token.
                    None if wants_token => a href={ "/?lock=" (row.name) } { "Race" },
                    None => form method="post" action="/races" {
                        input type="hidden" name="lock" value=(row.name);
                        button aria-label={ "Race " (row.name) } { "Race" }
                    },
                }
            }
        }
    }
}
