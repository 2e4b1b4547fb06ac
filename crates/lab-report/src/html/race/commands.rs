//! Renders the commands of one purchase.

use maud::{Html, html};

use locklab_shop::strategy::{
    StrategyId,
    commands::{self, Command},
};

pub struct Protocol {
    /// What the strategy is, for a reader who does not know its name.
    pub title: &'static str,
    commands: &'static [Command],
}

/// A row-lock strategy that skips its row lock.
pub const PLAIN_TRANSACTION: Protocol =
    Protocol { title: "Transaction without a row lock", commands: commands::PLAIN_TRANSACTION };

pub fn of(strategy: StrategyId) -> Protocol {
    let details = strategy.definition();
    Protocol { title: details.title, commands: details.commands }
}

impl Protocol {
    pub fn draw(&self) -> Html {
        html! {
            @if !self.commands.is_empty() {
                div.commands {
                    h3 { "Main commands of one purchase" }
                    dl {
                        @for (command, purpose) in self.commands {
                            dt { code { (command) } } dd { (purpose) }
                        }
                    }
                }
            }
        }
    }
}
