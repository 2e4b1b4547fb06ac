//! State of the live pages: five minutes of metrics, the latest rendering of each page, and the
//! subscriber limit.

mod advice;
pub mod alert_rules;
pub mod runs;
pub mod scrape_schedule;
mod stuck_locks;
pub mod time_series;

use std::{
    net::IpAddr,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use axum::response::sse::{Event, KeepAlive};
use enum_map::{Enum, EnumMap};
use futures_util::{Stream, stream};
use maud::{Html, html};
use parking_lot::Mutex;
use strum::{EnumString, IntoStaticStr, VariantArray};
use tokio::{sync::watch, time::Duration};

use self::time_series::TimeSeriesStore;
use crate::http::ui::badge::Badge;
use locklab_api::{
    limits::{
        client_quota::{ClientQuota, QuotaPermit},
        single_flight::SingleFlight,
    },
    response::problem::Problem,
};

/// The most viewers at once, of all pages together.
const VIEWERS_MAX: usize = 256;
/// How long a stream may be silent. The script of the pages knows this time, too.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(5);

/// A page that changes while people look at it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum View {
    Live,
    Locks,
    Problems,
}

/// A heartbeat event for idle streams. Without it, a browser cannot detect a paused server or a
/// network failure.
pub fn keep_alive_config() -> KeepAlive {
    let event = Event::default().event("alive").data("The server is up.");
    KeepAlive::new().interval(KEEP_ALIVE_INTERVAL).event(event)
}

#[derive(Debug)]
pub struct Live {
    pub series_store: Mutex<TimeSeriesStore>,
    /// As of the latest sample.
    badge: Mutex<Badge>,
    /// The latest drawing of each page for those who open it.
    initial_renders: EnumMap<View, SingleFlight>,
    /// The latest drawing of each page. A slow viewer gets the latest one, and misses those before
    /// it.
    updates: EnumMap<View, watch::Sender<Event>>,
    viewer_quota: Arc<ClientQuota>,
    was_opened: AtomicBool,
}

impl Default for Live {
    fn default() -> Self {
        Self {
            series_store: Mutex::default(),
            badge: Mutex::default(),
            initial_renders: EnumMap::default(),
            updates: EnumMap::default(),
            viewer_quota: ClientQuota::new(VIEWERS_MAX),
            was_opened: AtomicBool::default(),
        }
    }
}

impl Live {
    /// Adds a viewer of a page, who receives its next drawings.
    ///
    /// # Errors
    /// There are too many viewers already.
    pub fn subscribe_view(
        &self,
        view: View,
        address: Option<IpAddr>,
    ) -> Result<impl Stream<Item = Event> + use<>, Problem> {
        let viewer = (self.admit(address)?, self.updates[view].subscribe());
        Ok(stream::unfold(viewer, async |(permit, mut updates)| {
            updates.changed().await.ok()?;
            let event = updates.borrow().clone();
            Some((event, (permit, updates)))
        }))
    }

    /// Acquires a subscriber permit for this address. The limit covers all pages.
    ///
    /// # Errors
    /// There are too many viewers already.
    pub fn admit(&self, address: Option<IpAddr>) -> Result<QuotaPermit, Problem> {
        let permit = self.viewer_quota.take(address, 1);
        permit.ok_or_else(|| {
            let limits = self.viewer_quota.describe();
            Problem::overload(format!("too many event streams ({limits}); close one and retry"))
        })
    }

    pub fn badge(&self) -> Badge {
        *self.badge.lock()
    }

    pub fn set_badge(&self, badge: Badge) {
        *self.badge.lock() = badge;
    }

    pub fn is_viewed(&self, view: View) -> bool {
        self.updates[view].receiver_count() > 0
    }

    /// Whether a page was opened since the last call. A browser without scripts does not subscribe.
    pub fn was_opened(&self) -> bool {
        self.was_opened.swap(false, Ordering::Relaxed)
    }

    /// Renders a page's initial content on the blocking pool. Concurrent requests share the result.
    pub async fn open(&self, view: View, render: impl FnOnce() -> Html + Send + 'static) -> Html {
        self.was_opened.store(true, Ordering::Relaxed);
        match self.initial_renders[view].text(move || render().into_string()).await {
            Ok(rendered) => {
                Html::from_already_escaped(String::from_utf8_lossy(&rendered).into_owned())
            }
            Err(error) => html! { p { "The page could not be rendered: " (error) } },
        }
    }

    /// Sends an update to the subscribers of a page, with the current badges.
    pub fn publish(&self, view: View, update: &Html) {
        let update = html! { (update) (self.badge().update()) }.into_string();
        let _ = self.updates[view].send_replace(Event::default().data(update));
    }
}
