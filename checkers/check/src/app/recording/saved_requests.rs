//! The requests of a recording as `--save-runs` writes them, so that tests can select from them again.

use hyper::{
    header::{HeaderName, HeaderValue},
    http,
};
use serde::{Deserialize, Serialize};

use crate::app::{
    model::history::History,
    project::{
        ignored_data::Ignored,
        recorded_request::{CheckpointId, RecordedRequest},
        settings::RecordingSettings,
    },
    recording::selection::{Observed, Selection},
};

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct SavedRequest {
    method: String,
    uri: String,
    headers: Vec<(String, Vec<u8>)>,
    body: Vec<u8>,
    /// Whether it is the second buyer's, in lockstep.
    is_partner: bool,
    has_job: bool,
    has_ended: bool,
    problem: Option<String>,
    pub run: History,
}

impl SavedRequest {
    pub(super) fn of(observed: &Observed, has_ended: bool, is_partner: bool) -> Self {
        let Observed { request, run, problem, has_job, .. } = observed;
        let headers = request.headers.iter();
        Self {
            method: request.method.to_string(),
            uri: request.uri.to_string(),
            headers: headers
                .map(|(name, value)| (name.to_string(), value.as_bytes().to_vec()))
                .collect(),
            body: request.body.to_vec(),
            is_partner,
            has_job: *has_job,
            has_ended,
            problem: problem.clone(),
            run: run.clone(),
        }
    }

    fn observe(self, ignored: &Ignored) -> http::Result<Observed> {
        let mut request = RecordedRequest {
            method: self.method.parse()?,
            uri: self.uri.parse()?,
            body: self.body.into(),
            ..RecordedRequest::default()
        };
        for (name, value) in self.headers {
            request.headers.append(HeaderName::try_from(name)?, HeaderValue::try_from(value)?);
        }
        let mut observed = Observed::new(request, self.run, ignored, None);
        observed.note_later_work(self.has_job, self.has_ended);
        observed.problem = self.problem;
        Ok(observed)
    }
}

/// Selects from the requests as the recorder does.
pub(crate) fn select(
    requests: Vec<SavedRequest>,
    settings: &RecordingSettings,
    ignored: &Ignored,
) -> http::Result<Selection> {
    let mut selection = Selection::default();
    let mut is_selected = false;
    for (index, request) in requests.into_iter().enumerate() {
        if request.is_partner {
            selection.add_partner(request.observe(ignored)?, settings, is_selected);
        } else {
            let observed = request.observe(ignored)?;
            is_selected = selection.offer(observed, settings, |_| CheckpointId(index)).is_some();
        }
    }
    selection.name_variants(&settings.only);
    Ok(selection)
}
