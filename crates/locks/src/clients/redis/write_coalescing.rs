//! Write coalescing: batches the commands of many tasks into one socket write.

use std::{
    io,
    pin::Pin,
    task::{Context, Poll, ready},
};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// A stream that lets all tasks that are ready run before it writes, so that their commands leave
/// in the same write.
///
/// Tokio runs the task of a connection right after the task that has sent a command over it. So
/// without this, each command would be a system call here, and a read, a reply and a round of epoll
/// at Redis.
pub(super) struct CoalescingStream<S> {
    stream: S,
    /// Whether others have had their turn since the last flush.
    has_yielded: bool,
}

impl<S> CoalescingStream<S> {
    pub(super) fn new(stream: S) -> Self {
        Self { stream, has_yielded: false }
    }

    /// Yields to other tasks, once per flush.
    fn poll_yield(&mut self, cx: &Context<'_>) -> Poll<()> {
        if !std::mem::replace(&mut self.has_yielded, true) {
            // A task that is woken while it runs goes to the end of the queue.
            cx.waker().wake_by_ref();
            return Poll::Pending;
        }
        Poll::Ready(())
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for CoalescingStream<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buf)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for CoalescingStream<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        ready!(self.poll_yield(cx));
        Pin::new(&mut self.stream).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        ready!(Pin::new(&mut self.stream).poll_flush(cx))?;
        self.has_yielded = false;
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use tokio::{io, sync::mpsc, task};

    use super::*;

    /// Ten tasks send a command each, as purchases do over the shared connection. Returns how many
    /// of them leave in the first write.
    async fn first_write(mut stream: impl AsyncWrite + Unpin + Send + 'static) -> usize {
        let (sender, mut commands) = mpsc::unbounded_channel::<u8>();
        let writer = tokio::spawn(async move {
            let mut buffer = vec![commands.recv().await.unwrap()];
            // What a codec does: it encodes all that has arrived whenever it is polled.
            std::future::poll_fn(|cx| {
                while let Poll::Ready(Some(next)) = commands.poll_recv(cx) {
                    buffer.push(next);
                }
                Pin::new(&mut stream).poll_write(cx, &buffer)
            })
            .await
        });
        task::yield_now().await;
        for number in 0..10 {
            let sender = sender.clone();
            tokio::spawn(async move { sender.send(number) });
        }
        writer.await.unwrap().unwrap()
    }

    /// Only a worker of the multi-thread runtime runs a woken task next.
    #[tokio::test(flavor = "multi_thread", worker_threads = 1)]
    async fn commands_of_many_tasks_are_coalesced() {
        let plain = tokio::spawn(first_write(io::sink())).await.unwrap();
        let coalesced = tokio::spawn(first_write(CoalescingStream::new(io::sink()))).await.unwrap();
        assert_eq!((plain, coalesced), (1, 10));
    }
}
