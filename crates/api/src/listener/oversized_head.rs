//! The reply to a request whose URL and headers are too large. hyper answers such a request by
//! itself, with a status but no body, so its reply is replaced by one that names the limit.

use std::{
    io::{self, IoSlice},
    pin::Pin,
    task::{Context, Poll},
};

use tokio::{
    io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf},
    time::{self, Duration},
};

use crate::response::{
    json,
    problem::{PROBLEM_JSON, Problem},
};

/// The most bytes in a request's URL and headers together.
pub(super) const HEAD_MAX: usize = 64 * 1024;
/// hyper's default. Another value would make it allocate for each request.
const HEADERS_MAX: usize = 100;
/// How hyper's own replies begin. No route has these statuses.
const REJECTIONS: [&[u8]; 2] = [b"HTTP/1.1 431 ", b"HTTP/1.1 414 "];
/// How long the rest of the request is discarded. A socket that is closed with unread data resets
/// the connection, and the client might not see the reply.
const LINGER: Duration = Duration::from_secs(2);

/// A client's stream, which holds back hyper's rejection until [`Self::finish`].
pub(super) struct ClientStream<S> {
    stream: S,
    is_rejected: bool,
}

impl<S: AsyncRead + AsyncWrite + Unpin> ClientStream<S> {
    pub(super) fn new(stream: S) -> Self {
        Self { stream, is_rejected: false }
    }

    /// Sends the reply to an oversized request, if there was one.
    pub(super) async fn finish(&mut self) -> io::Result<()> {
        if !self.is_rejected {
            return Ok(());
        }
        let problem = Problem::head_too_large(format!(
            "the request's URL and headers are too large. Send at most {HEAD_MAX} bytes, and at \
             most {HEADERS_MAX} headers"
        ));
        let body = json::to_line(&problem).unwrap_or_default();
        let head = format!(
            "HTTP/1.1 {}\r\ncontent-type: {PROBLEM_JSON}\r\ncontent-length: {}\r\n\
             connection: close\r\n\r\n",
            problem.status(),
            body.len()
        );
        self.stream.write_all(&[head.as_bytes(), &body].concat()).await?;
        self.stream.shutdown().await?;
        time::timeout(LINGER, tokio::io::copy(&mut self.stream, &mut tokio::io::sink())).await??;
        Ok(())
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for ClientStream<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for ClientStream<S> {
    fn poll_write(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(context, &[IoSlice::new(bytes)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        if let [head] = slices
            && REJECTIONS.iter().any(|start| head.starts_with(start))
        {
            self.is_rejected = true;
            return Poll::Ready(Ok(head.len()));
        }
        Pin::new(&mut self.stream).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        if self.is_rejected {
            return Poll::Ready(Ok(()));
        }
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}
