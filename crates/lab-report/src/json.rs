//! The members that the lab adds to the JSON of a report.

use serde::{Serialize, Serializer};

use super::{LabReport, Run};

#[derive(Serialize)]
struct Members<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    scope: Option<String>,
    /// A single run also has its fields at the top level, for programs that expect one per file.
    #[serde(flatten)]
    single: Option<&'a Run>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    runs: &'a [Run],
}

impl Serialize for LabReport {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let runs = &self.runs[..];
        let single = if let [single] = runs { Some(single) } else { None };
        self.report.json_with(Members { scope: self.scope(), single, runs }).serialize(serializer)
    }
}
