//! Learns the secrets in the body of a request while it streams to the application.

use http_body_util::BodyExt;
use hyper::{
    HeaderMap, Request, Uri,
    body::{Body, Bytes, Frame},
};

use super::socket::MESSAGE_MAX;
use crate::app::project::secrets::{Priority, Secrets};

/// Scans when it is dropped, which also covers a body that the application does not read whole.
struct Scan {
    secrets: Secrets,
    uri: Uri,
    headers: HeaderMap,
    body: Vec<u8>,
}

impl Scan {
    fn append(&mut self, data: &[u8]) {
        self.body.extend_from_slice(&data[..data.len().min(MESSAGE_MAX - self.body.len())]);
    }
}

impl Drop for Scan {
    fn drop(&mut self) {
        self.secrets.add_request(&self.uri, &self.headers, &self.body, Priority::High);
    }
}

pub(super) fn attach<B: Body<Data = Bytes>>(
    request: Request<B>,
    secrets: Secrets,
) -> Request<impl Body<Data = Bytes, Error = B::Error>> {
    let mut scan = Scan {
        secrets,
        uri: request.uri().clone(),
        headers: request.headers().clone(),
        body: Vec::new(),
    };
    // Unlike `map_frame`, this keeps the body's length.
    request.map(|body| {
        body.inspect_frame(move |frame: &Frame<Bytes>| {
            scan.append(frame.data_ref().map_or(&[], |data| data));
        })
    })
}
