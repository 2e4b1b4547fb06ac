//! Defers the shutdown of servers after a signal. The report must come first, because the process
//! exits a few seconds after the signal, and a slow server can take longer to stop.

use std::cell::RefCell;

use futures_util::future::{LocalBoxFuture, join_all};
use tokio_util::sync::CancellationToken;

tokio::task_local! {
    static STOP: CancellationToken;
    static DEFERRED: RefCell<Vec<LocalBoxFuture<'static, ()>>>;
}

/// Runs `command`, and then the teardowns that `stop` has deferred.
pub async fn scope<T>(stop: &CancellationToken, command: impl Future<Output = T>) -> T {
    let all = async {
        let result = command.await;
        join_all(DEFERRED.with(RefCell::take)).await;
        result
    };
    STOP.scope(stop.clone(), DEFERRED.scope(RefCell::default(), all)).await
}

/// Runs `teardown`. After a signal, the rest of it is left to the enclosing [`scope`], if any.
pub async fn run(teardown: impl Future<Output = ()> + 'static) {
    let mut teardown = Box::pin(teardown);
    let Ok(stop) = STOP.try_with(CancellationToken::clone) else { return teardown.await };
    if stop.run_until_cancelled(&mut teardown).await.is_none() {
        DEFERRED.with(|deferred| deferred.borrow_mut().push(teardown));
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use tokio::task;

    use super::*;

    #[tokio::test]
    async fn report_precedes_the_teardown_only_after_a_signal() {
        for (signal, expected) in [
            ("never", ["stopping", "stopped", "report"]),
            ("before", ["report", "stopping", "stopped"]),
            ("during", ["stopping", "report", "stopped"]),
        ] {
            let stop = CancellationToken::new();
            if signal == "before" {
                stop.cancel();
            }
            let events = Rc::new(RefCell::new(Vec::new()));
            let teardown = {
                let stop = stop.clone();
                let events = Rc::clone(&events);
                async move {
                    events.borrow_mut().push("stopping");
                    if signal == "during" {
                        stop.cancel();
                    }
                    task::yield_now().await;
                    events.borrow_mut().push("stopped");
                }
            };
            scope(&stop, async {
                run(teardown).await;
                events.borrow_mut().push("report");
            })
            .await;
            assert_eq!(*events.borrow(), expected, "{signal}");
        }
    }
}
