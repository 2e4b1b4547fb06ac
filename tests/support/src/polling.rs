//! Waits for conditions.

use std::time::Duration;

use crate::timeouts::DEADLINE;

/// Waits until a condition holds; a condition that never does fails the test.
pub async fn until(description: &str, mut condition: impl AsyncFnMut() -> bool) {
    let start = tokio::time::Instant::now();
    while !condition().await {
        let waited = start.elapsed();
        assert!(waited < DEADLINE, "never came true: {description}");
        // Polling loads the server: `/metrics` alone takes longer than the shortest pause. Back off
        // to a twentieth of the time waited, at most 100 ms.
        let pause = (waited / 20).clamp(Duration::from_millis(10), Duration::from_millis(100));
        tokio::time::sleep(pause).await;
    }
}
