//! Relays one request, while the others wait.

use std::{mem, net::SocketAddr, sync::Arc};

use http_body_util::BodyExt;
use hyper::{Request, body::Frame, header};
use parking_lot::Mutex;
use tokio::time::Instant;
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};

use crate::app::{
    model::{ids::Slot, step::Stage},
    project::recorded_request::RecordedRequest,
    proxy::{gate::Gate, http, public_relay::Arrival},
    waits,
};

/// The copy of a request's body, which is made while the application reads it.
struct BodyCopy {
    /// `None` if it is too large to keep.
    bytes: Option<Vec<u8>>,
    length: usize,
}

pub(super) struct RelayedRequest {
    /// Without its body, its route and its response.
    pub request: RecordedRequest,
    body: Arc<Mutex<BodyCopy>>,
    /// Cancelled when the whole response has been relayed.
    pub ended: CancellationToken,
    /// How much had happened when that last changed.
    progress: (usize, usize, bool),
    pub active_at: Instant,
    pub responded_at: Option<Instant>,
    _task: AbortOnDropHandle<()>,
}

impl RelayedRequest {
    /// Keeps a body of up to `room` bytes.
    pub(super) fn begin(
        Arrival { request, reply, .. }: Arrival,
        gate: &Gate,
        app: SocketAddr,
        room: usize,
    ) -> Self {
        let (head, body) = request.into_parts();
        let request = RecordedRequest {
            method: head.method.clone(),
            uri: head.uri.clone(),
            headers: head.headers.clone(),
            ..RecordedRequest::default()
        };
        let length = declared_length(&request).unwrap_or_default();
        let copy = Arc::new(Mutex::new(BodyCopy {
            bytes: (length <= room).then(|| Vec::with_capacity(length)),
            length: 0,
        }));
        let shared = Arc::clone(&copy);
        let body = body.map_frame(move |frame: Frame<hyper::body::Bytes>| {
            let data = frame.data_ref().map_or(&[][..], |data| data);
            let BodyCopy { bytes, length } = &mut *shared.lock();
            *length += data.len();
            bytes.take_if(|_| *length > room);
            bytes.iter_mut().for_each(|bytes| bytes.extend_from_slice(data));
            frame
        });
        let ended = CancellationToken::new();
        let guard = ended.clone().drop_guard();
        let response = http::send(gate.clone(), Slot::A, app, Request::from_parts(head, body));
        let task =
            tokio::spawn(async move {
                // The guard lives as long as the body of the response.
                let hold_guard = move |frame| {
                    let _ = &guard;
                    frame
                };
                reply
                    .send(response.await.map(|response| {
                        response.map(|body| body.map_frame(hold_guard).boxed_unsync())
                    }))
                    .ok();
            });
        Self {
            request,
            body: copy,
            ended,
            progress: (0, 0, false),
            active_at: Instant::now(),
            responded_at: None,
            _task: AbortOnDropHandle::new(task),
        }
    }

    /// Notes whether it has sent a statement, read more of its body, or responded.
    pub(super) fn observe(&mut self, gate: &Gate) {
        let traffic = gate.borrow();
        let has_responded =
            traffic.exchanges.first().is_some_and(|exchange| exchange.status.is_some());
        let progress = (traffic.steps.len(), self.body.lock().length, has_responded);
        let is_in_database = traffic.clients[Slot::A].transactions > 0
            || traffic
                .steps
                .iter()
                .any(|step| step.stage < Stage::Answered && !step.statement.is_blocking());
        if mem::replace(&mut self.progress, progress) != progress || is_in_database {
            self.active_at = Instant::now();
        }
        if has_responded {
            self.responded_at.get_or_insert_with(Instant::now);
        }
    }

    /// Whether it idles, as a long poll does, or streams its response.
    pub(super) fn may_yield(&self) -> bool {
        self.responded_at.unwrap_or(self.active_at).elapsed() >= waits::IDLE_REQUEST
    }

    /// The request with its body. The error is why it cannot be sent again.
    pub(super) fn take_request(&self) -> (RecordedRequest, Option<&'static str>) {
        let BodyCopy { bytes, length } = &mut *self.body.lock();
        let problem = match bytes {
            None => Some("its body does not fit beside the others, which may have 256 MiB in all"),
            Some(_)
                if declared_length(&self.request).is_some_and(|declared| declared != *length) =>
            {
                Some("the application responded before it had read the body")
            }
            Some(_) => None,
        };
        (
            RecordedRequest {
                body: bytes.take().unwrap_or_default().into(),
                ..self.request.clone()
            },
            problem,
        )
    }
}

fn declared_length(request: &RecordedRequest) -> Option<usize> {
    request.headers.get(header::CONTENT_LENGTH)?.to_str().ok()?.parse().ok()
}
