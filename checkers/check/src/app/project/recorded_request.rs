//! A request that a client has made, with the state and the response that it had.

use std::{collections::BTreeSet, fmt};

use http_body_util::Full;
use hyper::{HeaderMap, Method, Request, Uri, body::Bytes, header};
use tokio::time::Instant;

use crate::{
    app::model::{behavior::Behavior, new_ids::NewIds, table::Change, word_lists},
    engine::text::shorten,
};

/// Identifies a state of the database, Redis and the files during a recording.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CheckpointId(pub usize);

#[derive(Clone, Default)]
pub(crate) struct RecordedRequest {
    /// For example, `POST /orders/*/pay`.
    pub route: String,
    /// The route that older values of `--only` and older accepted entries have.
    pub former_route: String,
    pub method: Method,
    pub uri: Uri,
    pub headers: HeaderMap,
    pub body: Bytes,
    /// The state right before it. With `needs_earlier_state`, the latest one that it may run in.
    pub checkpoint: CheckpointId,
    /// Whether it looks like a static file, or seems to write only a session or a rate limit.
    pub is_incidental: bool,
    /// Whether it is the last of several with the same route and statements.
    pub is_repeat: bool,
    /// Whether it may be the reset of a test suite, which never runs beside another request.
    pub may_be_reset: bool,
    /// Whether its runs keep only the digests of long values, to save memory.
    pub keeps_digests: bool,
    /// Whether it did no work in the recording, and so runs only in the state of an earlier request.
    pub needs_earlier_state: bool,
    pub status: u16,
    /// By its status, or by the errors in its body.
    pub is_refused: bool,
    pub location: Option<String>,
    pub behavior: Behavior,
    /// The tables that its statements name.
    pub tables: BTreeSet<String>,
    /// Present if it has enqueued a job.
    pub new_ids: Option<NewIds>,
    pub recorded_at: Option<Instant>,
}

/// Without its headers and its body, which hold secrets.
impl fmt::Debug for RecordedRequest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.route)
    }
}

impl RecordedRequest {
    /// Whether a check needs it for a verdict. Any other request is a gap if it is not reached.
    pub(crate) fn is_primary(&self) -> bool {
        !self.is_incidental && !self.is_repeat && !self.may_be_reset
    }

    pub(crate) fn is_same(&self, other: &Self) -> bool {
        (&self.method, &self.uri, &self.headers, &self.body)
            == (&other.method, &other.uri, &other.headers, &other.body)
    }

    pub(crate) fn line(&self) -> String {
        shorten(&format!("{} {}", self.method, self.uri), 200)
    }

    /// This request for the rows that `creator` has now made, in place of its recorded ones.
    pub(crate) fn with_new_ids(&self, creator: &Self, changes: &[Change]) -> Self {
        let mut request = self.clone();
        let Some(recorded) = &creator.new_ids else { return request };
        let present = NewIds::of(changes);
        let replace = |text: &str| recorded.replace(text, &self.tables, &present);

        if let Ok(uri) = replace(&self.uri.to_string()).parse() {
            request.uri = uri;
        }
        // If the URL has the id, an equal number in the body is mostly something else.
        if let Some(body) =
            str::from_utf8(&self.body).ok().filter(|it| !it.is_empty() && request.uri == self.uri)
        {
            request.body = replace(body).into();
            request.headers.insert(header::CONTENT_LENGTH, request.body.len().into());
        }
        request
    }

    /// The same request again. A body that came in chunks is sent whole.
    pub(crate) fn build(&self) -> Request<Full<Bytes>> {
        let mut request = Request::new(Full::new(self.body.clone()));
        *request.method_mut() = self.method.clone();
        *request.uri_mut() = self.uri.clone();
        let headers = request.headers_mut();
        headers.clone_from(&self.headers);
        if headers.remove(header::TRANSFER_ENCODING).is_some() {
            headers.insert(header::CONTENT_LENGTH, self.body.len().into());
        }
        request
    }
}

pub(crate) fn looks_static(method: &Method, uri: &Uri) -> bool {
    let extension = uri.path().rsplit_once('.').map(|(_, extension)| extension);
    method.is_safe() && extension.is_some_and(|it| word_lists::STATIC_FILES.has(it))
}
