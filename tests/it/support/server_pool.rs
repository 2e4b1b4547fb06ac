//! A pool of servers that tests reuse, because most take longer to start than a test runs.

use std::{sync::mpsc, thread};

use parking_lot::Mutex;
use tokio::{runtime, task};

/// Starts a shared fixture on a runtime of its own, because it outlives each test's runtime.
/// Embedded servers have reapers, so they stop however this process exits.
pub fn start_detached<T: Send + 'static>(start: impl AsyncFnOnce() -> T + Send + 'static) -> T {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let runtime = runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            sender.send(start().await).unwrap();
            std::future::pending::<()>().await;
        });
    });
    receiver.recv().unwrap()
}

/// A pool of idle servers.
pub struct ServerPool<T>(Mutex<Vec<T>>);

impl<T: Clone + Send + 'static> ServerPool<T> {
    pub const fn new() -> Self {
        Self(Mutex::new(Vec::new()))
    }

    /// Borrows a server exclusively. The borrower must clean up what the previous test left.
    pub async fn checkout(
        &'static self,
        start: impl AsyncFnOnce() -> T + Send + 'static,
    ) -> PooledServer<T> {
        let idle = self.0.lock().pop();
        let server = match idle {
            Some(server) => server,
            None => task::spawn_blocking(|| start_detached(start)).await.unwrap(),
        };
        PooledServer { server, pool: self }
    }
}

/// A borrowed server, which returns to the pool on drop.
pub struct PooledServer<T: Clone + 'static> {
    pub server: T,
    pool: &'static ServerPool<T>,
}

impl<T: Clone + 'static> Drop for PooledServer<T> {
    fn drop(&mut self) {
        self.pool.0.lock().push(self.server.clone());
    }
}
