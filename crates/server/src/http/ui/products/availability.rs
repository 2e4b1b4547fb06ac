//! Finds out whether a listed product can be audited, and why not.

use maud::{Html, html};
use strum::VariantArray;
use tokio::time::{self, Duration};

use crate::http::{activity::RecentProduct, state::App, ui::run_text::title};
use locklab_locks::error::BackendError;
use locklab_shop::{shop::LookupError, strategy::server::Store};

/// How long the list waits for a store that does not reply.
const READ_TIMEOUT: Duration = Duration::from_secs(2);

/// Why a product has no audit result.
pub enum NoAudit {
    Down(Store),
    /// Its store responds, but no longer has the product.
    Gone,
    /// Several stores have sold it, and no purchase names one.
    Ambiguous,
    /// Its store has returned this error.
    Unreadable(String),
    /// The list ran out of time.
    Skipped,
}

/// Checks that a product's store responds, and has the product.
///
/// # Errors
/// The reason why an audit would fail.
pub async fn check(
    app: &App,
    RecentProduct { product, lock, .. }: &RecentProduct,
) -> Result<(), NoAudit> {
    let read = async {
        let store = app.shop.where_sold(product, *lock).await?;
        Ok::<_, LookupError>(app.shop.tally(product, store).await?)
    };
    match time::timeout(READ_TIMEOUT, read).await {
        Ok(Ok(Some(_))) => Ok(()),
        Ok(Ok(None)) => Err(NoAudit::Gone),
        Ok(Err(LookupError::Ambiguous(_))) => Err(NoAudit::Ambiguous),
        Ok(Err(LookupError::Store(error))) => Err(NoAudit::of(&error)),
        // Locklab itself may be slow, so only a failed health check blames a store.
        Err(_) => {
            let is_read = |store: Store| match lock {
                Some(strategy) => strategy.definition().store == store,
                None => app.shop.stock(store).is_ok(),
            };
            let mut stores = Store::VARIANTS.iter().copied();
            let down = stores.find(|store| is_read(*store) && !app.backends.is_up(*store));
            Err(down.map_or(NoAudit::Skipped, NoAudit::Down))
        }
    }
}

impl NoAudit {
    fn of(error: &BackendError) -> Self {
        let down = match error {
            BackendError::Unavailable { backend, .. } | BackendError::Unknown { backend, .. } => {
                Store::VARIANTS.iter().find(|store| store.name() == *backend)
            }
            _ => None,
        };
        down.map_or_else(|| Self::Unreadable(error.to_string()), |store| Self::Down(*store))
    }

    pub fn draw(&self) -> Html {
        html! {
            @match self {
                Self::Down(store) => span.pill.not-passed { (title(*store)) " is down" },
                Self::Gone => span.pill.not-passed { "its data is gone" },
                Self::Ambiguous => span.seen { "Sold from several data stores" },
                Self::Unreadable(error) => { span.pill.not-passed { "unreadable" } " " small { (error) } },
                Self::Skipped => span.seen { "Open it to run the audit" },
            }
        }
    }
}
