//! `/` and `/races`: start a race, stream its progress, and download its report.

use std::{convert::Infallible, sync::Arc};

use axum::{
    body::{Body, Bytes},
    extract::{RawQuery, State},
    http::{Extensions, HeaderMap, Request, header},
    response::{
        IntoResponse, Redirect, Response,
        sse::{Event, Sse},
    },
};
use futures_util::{Stream, StreamExt, stream};
use serde::Serialize;
use tokio::time::{self, Duration};
use utoipa::ToSchema;

use crate::http::{
    races::{
        Race, ReportFiles,
        params::{RaceParameters, RaceRequest, require_units},
        presets::Lesson,
    },
    state::App,
    ui::{
        self, Page,
        live_data::keep_alive_config,
        race::{self, lessons::Start},
    },
};
use locklab_api::{
    request::{
        client::{Client, wants_html},
        param_table::BODY,
        params::{Fields, RawParams, pairs},
        path_param::PathParam,
    },
    response::{json::Json, problem::Problem},
};
use locklab_scenarios::CurrentStep;

const RENDER_INTERVAL: Duration = Duration::from_millis(250);

/// A race that was started.
#[derive(Debug, Serialize, ToSchema)]
pub struct RaceReply {
    /// The ID of the race, as used in URLs.
    id: String,
    /// When the race was started, in RFC 3339 format.
    began: String,
    /// Whether the race has ended.
    ended: bool,
    /// The command line that runs the same race.
    command: String,
    /// Why the race has no report. It is null if the race has a report or is still running.
    error: Option<String>,
    /// The URL path of the JSON report; null if there is no report.
    report: Option<String>,
}

/// Recent races.
#[derive(Debug, Serialize, ToSchema)]
pub struct RacesReply {
    /// The races, newest first.
    races: Vec<RaceReply>,
}

impl RaceReply {
    fn of(race: &Race) -> Self {
        let ended = race.ended();
        let report = ended.as_ref().map(|it| &it.report);
        Self {
            id: race.id.clone(),
            began: race.began.clone(),
            ended: ended.is_some(),
            command: race.shell_command(" "),
            error: report.and_then(|it| it.as_ref().err().cloned()),
            report: report
                .filter(|it| it.is_ok())
                .map(|_| format!("/races/{}/report.json", race.id)),
        }
    }
}

/// Shows the home page. If the query string has race parameters, shows the race form instead.
#[utoipa::path(
    get,
    path = "/",
    tag = "pages",
    responses((
        status = 200,
        description = "The home page, or the race form",
        body = String,
        content_type = "text/html",
    ))
)]
pub async fn home(State(app): State<Arc<App>>, RawQuery(query): RawQuery) -> Page {
    let given = pairs(query.unwrap_or_default().as_bytes());
    // Shared links may carry other parameters, such as `utm_source`.
    let is_setting = |name: &str| RaceParameters::ALL.iter().any(|it| it.name == name);
    match given.iter().any(|(name, _)| is_setting(name)) {
        true => race::form::page(&app, &given, None),
        false => race::home::page(&app).await,
    }
}

/// Lists recent races.
#[utoipa::path(
    get,
    path = "/races",
    tag = "races",
    responses((
        status = 200,
        description = "Recent races; clients that accept HTML get the race form",
        content((RacesReply = "application/json"), (String = "text/html")),
    ))
)]
pub async fn races(State(app): State<Arc<App>>, headers: HeaderMap) -> Response {
    if wants_html(&headers) {
        return race::form::page(&app, &[], None).into_response();
    }
    let races = app.races.all();
    Json(RacesReply { races: races.iter().map(|race| RaceReply::of(race)).collect() })
        .into_response()
}

/// Starts a race on new products. Only one race can run at a time.
#[utoipa::path(
    post,
    path = "/races",
    tag = "races",
    params(RaceParameters),
    request_body(
        description = BODY,
        content(
            (RaceParameters = "application/json"),
            (RaceParameters = "application/x-www-form-urlencoded"),
        ),
    ),
    responses(
        (status = 303, description = "The race has started. The Location header has its relative \
                                      URL"),
        (status = 400, description = "A parameter is invalid; no race was started"),
        (status = 409, description = "Another race is running"),
        (status = 415, description = "The body is neither JSON nor a form"),
    ),
    security((), ("admin" = []))
)]
pub async fn race(State(app): State<Arc<App>>, request: Request<Body>) -> Response {
    let wants_html = wants_html(request.headers());
    let mut given = Vec::new();
    match start(&app, request, &mut given).await {
        // Relative, because a proxy may serve Locklab below a path.
        Ok(race) => Redirect::to(&format!("races/{}", race.id)).into_response(),
        Err(problem) if wants_html => {
            let page = race::form::page(&app, &given, Some(&problem));
            ui::replace_body(problem.into_response(), page)
        }
        Err(problem) => problem.into_response(),
    }
}

/// Starts the race that a request asks for. Puts the fields of a form into `given`, except for the
/// admin token.
async fn start(
    app: &Arc<App>,
    request: Request<Body>,
    given: &mut RawParams,
) -> Result<Arc<Race>, Problem> {
    let (parts, body) = request.into_parts();
    let token = app.admin_token.as_deref();
    let mut fields = Fields::read_as_admin(token, &parts, body, RaceParameters::ALL, given).await?;
    require_units(given, &Fields::query(parts.uri.query(), RaceParameters::ALL)?)?;
    let race = app.races.start(RaceRequest::read(&mut fields)?)?;
    // Its page has these elements from the start. Later, only those that change are sent.
    race.set_progress(race::progress("", None, None).into_string());
    tokio::spawn(render_progress(Arc::clone(app), Arc::clone(&race)));
    Ok(race)
}

/// Cancels a race, unless it has ended. Its finished runs keep their results.
#[utoipa::path(
    post,
    path = "/races/{id}/cancel",
    tag = "races",
    params(("id" = String, Path, description = "The ID of the race")),
    responses(
        (status = 303, description = "The race has ended. The Location header has its relative URL"),
        (status = 404, description = "Race not found"),
    ),
    security((), ("admin" = []))
)]
pub async fn cancel_race(
    State(app): State<Arc<App>>,
    PathParam(id): PathParam,
    request: Request<Body>,
) -> Result<Redirect, Problem> {
    let (parts, body) = request.into_parts();
    Fields::read_as_admin(app.admin_token.as_deref(), &parts, body, &[], &mut Vec::new()).await?;
    let race = app.races.find(&id)?;
    race.cancel.cancel();
    // A stopped race has a time limit for its report, and the next race can start after that.
    race.shown.subscribe().wait_for(|state| state.ended.is_some()).await.ok();
    Ok(Redirect::to(&format!("../{id}")))
}

/// Renders the progress of a race periodically until it ends.
async fn render_progress(app: Arc<App>, race: Arc<Race>) {
    let mut updates = race.shown.subscribe();
    loop {
        let CurrentStep { what, on_sale } = race.watched.lock().clone();
        let mut tally = None;
        let mut presence = None;
        if let Some((strategy, product)) = &on_sale {
            tally = app.shop.tally(product, strategy.definition().store).await.ok().flatten();
            let is_in_process = race.wanted.lesson == Lesson::NoLock;
            presence = is_in_process.then(|| app.shop.metrics().presence.total(product));
        }
        race.set_progress(race::progress(&what, tally.as_ref(), presence).into_string());
        let finished = updates.wait_for(|updates| updates.ended.is_some());
        if time::timeout(RENDER_INTERVAL, finished).await.is_ok() {
            return;
        }
    }
}

/// Streams a race's progress, and then its result.
#[utoipa::path(
    get,
    path = "/races/{id}/events",
    tag = "races",
    params(("id" = String, Path, description = "The ID of the race")),
    responses(
        (status = 200, description = "Server-sent events that carry HTML updates for the race page",
         body = Object, content_type = "text/event-stream"),
        (status = 404, description = "Race not found"),
    )
)]
pub async fn race_events(
    State(app): State<Arc<App>>,
    PathParam(id): PathParam,
    extensions: Extensions,
) -> Result<Sse<impl Stream<Item = Result<Event, Infallible>>>, Problem> {
    let race = app.races.find(&id)?;
    let mut updates = race.shown.subscribe();
    // Send the current state immediately.
    updates.mark_changed();
    let start = Start::of(&app);
    let address = extensions.get::<Client>().map(|client| client.address);
    let watcher = (race, updates, app.live.admit(address)?);
    let events = stream::unfold(Some(watcher), move |watcher| async move {
        let (race, mut updates, permit) = watcher?;
        updates.changed().await.ok()?;
        let ended = race.ended();
        let state =
            if ended.is_some() { race::state(&race, start).into_string() } else { race.drawn() };
        let end = ended.as_ref().map(|it| Event::default().event("end").data(&it.told));
        let events = [Some(Event::default().data(state)), end].into_iter().flatten();
        Some((stream::iter(events), ended.is_none().then_some((race, updates, permit))))
    });
    let shutdown = app.draining.clone().cancelled_owned();
    Ok(Sse::new(events.flatten().map(Ok).take_until(shutdown)).keep_alive(keep_alive_config()))
}

/// Shows a race's result, or its progress if it is still running.
#[utoipa::path(
    get,
    path = "/races/{id}",
    tag = "races",
    params(("id" = String, Path, description = "The ID of the race")),
    responses(
        (status = 200, description = "The race; clients that accept HTML get a page",
         content((RaceReply = "application/json"), (String = "text/html"))),
        (status = 404, description = "Race not found"),
    )
)]
pub async fn race_by_id(
    State(app): State<Arc<App>>,
    PathParam(id): PathParam,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let race = app.races.find(&id)?;
    if wants_html(&headers) {
        return Ok(race::one(&race, Start::of(&app)).into_response());
    }
    Ok(Json(RaceReply::of(&race)).into_response())
}

/// Returns a race's HTML report. The `--html` flag writes the same report.
#[utoipa::path(
    get,
    path = "/races/{id}/report.html",
    tag = "races",
    params(("id" = String, Path, description = "The ID of the race")),
    responses(
        (status = 200, description = "The report", body = String, content_type = "text/html"),
        (status = 404, description = "The race was not found, or has no report"),
    )
)]
pub async fn race_page(
    State(app): State<Arc<App>>,
    PathParam(id): PathParam,
) -> Result<Response, Problem> {
    let page = report(&app, &id, |files| files.page.clone())?;
    // The report has its style inside the page, which browsers refuse to use on this server. So
    // they save the report as a file.
    Ok(([(header::CONTENT_DISPOSITION, "attachment")], [(header::CONTENT_TYPE, "text/html")], page)
        .into_response())
}

/// Returns a race's JSON report. The `--json` flag prints the same report.
#[utoipa::path(
    get,
    path = "/races/{id}/report.json",
    tag = "races",
    params(("id" = String, Path, description = "The ID of the race")),
    responses(
        (status = 200, description = "The report", body = Object),
        (status = 404, description = "The race was not found, or has no report"),
    )
)]
pub async fn race_json(
    State(app): State<Arc<App>>,
    PathParam(id): PathParam,
) -> Result<Response, Problem> {
    let json = report(&app, &id, |files| files.json.clone())?;
    Ok(([(header::CONTENT_TYPE, "application/json")], json).into_response())
}

fn report(app: &App, id: &str, part: fn(&ReportFiles) -> Bytes) -> Result<Bytes, Problem> {
    let ended = app.races.find(id)?.ended();
    let ended = ended.ok_or_else(|| {
        Problem::unknown_race(
            "the race is still running, so it has no report yet. Retry when it ends",
        )
    })?;
    let files = ended.report.as_ref();
    files
        .map(part)
        .map_err(|error| Problem::unknown_race(format!("the race has no report: {error}")))
}
