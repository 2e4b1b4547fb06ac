//! Request coalescing (single flight): concurrent requests share one rendering of an expensive
//! text, such as `/metrics`.

use std::sync::Arc;

use axum::body::Bytes;
use tokio::{
    sync::Mutex,
    task::{self, JoinError},
    time::Instant,
};

/// The last text, and when its rendering began.
#[derive(Debug, Default)]
pub struct SingleFlight(Arc<Mutex<Option<(Instant, Bytes)>>>);

impl SingleFlight {
    /// Returns the text that `render` makes. If another call has begun a text since this one came,
    /// that text is returned instead. So a text is never older than the request for it.
    ///
    /// # Errors
    /// `render` panicked.
    pub async fn text(
        &self,
        render: impl FnOnce() -> String + Send + 'static,
    ) -> Result<Bytes, JoinError> {
        let requested_at = Instant::now();
        let mut last = Arc::clone(&self.0).lock_owned().await;
        if let Some((started_at, text)) = &*last
            && *started_at >= requested_at
        {
            return Ok(text.clone());
        }
        let started_at = Instant::now();
        // Rendering takes milliseconds, so it runs on the blocking pool. The task holds the mutex,
        // so a client disconnect does not let the next request start a second rendering.
        task::spawn_blocking(move || {
            let text = Bytes::from(render());
            *last = Some((started_at, text.clone()));
            text
        })
        .await
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    };

    use futures_util::{FutureExt, future::join_all};

    use super::*;

    #[tokio::test]
    async fn concurrent_requests_share_a_rendering() {
        let shared = SingleFlight::default();
        let rendered = Arc::<AtomicUsize>::default();
        let request = || {
            let rendered = Arc::clone(&rendered);
            shared.text(move || rendered.fetch_add(1, Ordering::Relaxed).to_string())
        };
        // All requests arrive while an earlier rendering holds the mutex.
        let earlier = shared.0.lock().await;
        let mut requests: Vec<_> = (0..50).map(|_| Box::pin(request())).collect();
        assert!(requests.iter_mut().all(|request| request.now_or_never().is_none()));
        drop(earlier);
        for text in join_all(requests).await {
            assert_eq!(text.unwrap(), "0");
        }
        assert_eq!(request().await.unwrap(), "1", "a later request gets a new text");
    }
}
