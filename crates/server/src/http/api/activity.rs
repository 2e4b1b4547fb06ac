//! `/activity`: what one server process has recently served.

use std::sync::Arc;

use axum::extract::State;

use crate::http::{activity::Activity, state::App};
use locklab_api::response::json::Json;

/// Returns the recent products, runs and stuck locks of the process that receives the request.
///
/// With `--servers`, the pages combine the responses of all processes.
#[utoipa::path(
    get,
    path = "/activity",
    tag = "about",
    responses((status = 200, description = "The activity of one process", body = Activity))
)]
pub async fn activity(State(app): State<Arc<App>>) -> Json<Activity> {
    Json(Activity::of(&app.shop))
}
