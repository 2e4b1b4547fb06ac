//! Logging, and trace export over OTLP.

use std::{
    backtrace::{Backtrace, BacktraceStatus},
    fmt,
    io::{self, IsTerminal, Write},
    panic::{self, PanicHookInfo},
};

use anstream::{AutoStream, ColorChoice};
use async_trait::async_trait;
use base64::{Engine, prelude::BASE64_STANDARD};
use hyper::{
    Request, Response, Uri,
    body::Bytes,
    header::{AUTHORIZATION, HOST, HeaderValue},
};
use opentelemetry::trace::TracerProvider;
use opentelemetry_http::{HttpClient, HttpError};
use opentelemetry_otlp::{
    ExporterBuildError, Protocol, SpanExporter, WithExportConfig, WithHttpConfig,
};
use opentelemetry_sdk::{
    Resource,
    trace::{Sampler, SdkTracerProvider},
};
use parking_lot::Mutex;
use percent_encoding::percent_decode_str;
use tokio::{
    runtime::Handle,
    time::{self, Duration, Instant},
};
use tracing::Level;
use tracing_subscriber::{
    EnvFilter, Layer, Registry,
    filter::{FilterExt, LevelFilter, ParseError, filter_fn},
    layer::SubscriberExt,
    util::SubscriberInitExt,
};
use url::Url;

use locklab_cli::{Config, LogFormat, Secret};
use locklab_lab::http_client;
use locklab_shop::order::span;

/// ZooKeeper's client library warns here of every failed reconnect. Locklab logs an outage once.
const RECONNECT_WARNINGS: (&str, Level) = ("zookeeper_client::session", Level::WARN);
/// How long a collector may take to accept a batch of spans.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(2);
/// The minimum interval between warnings about a failing collector.
const WARNING_INTERVAL: Duration = Duration::from_secs(60);
/// The events that OpenTelemetry logs for each lost batch. There may be many per second, and they
/// name neither the collector nor the cause. [`Collector::warn_throttled`] does.
const PER_BATCH_ERRORS: [&str; 5] = [
    "BatchSpanProcessor.ExportError",
    "BatchSpanProcessor.Shutdown.Timeout",
    "Export.Failed.DeadlineExceeded",
    "Export.Failed.Exhausted",
    "Export.Failed.NonRetryable",
];

/// The name of the service and of its tracer, in every span.
const SERVICE_NAME: &str = "locklab";

/// Why the log or the export of spans could not be started.
#[derive(Debug, thiserror::Error)]
pub enum TelemetryError {
    /// The log filter is not valid.
    #[error(
        "--log (LOCKLAB_LOG): {0}. Use error, warn, info, debug, trace, or a filter such as \
         info,locklab=debug"
    )]
    Log(#[from] ParseError),
    /// The log filter is a single word that is not a level.
    #[error(
        "--log (LOCKLAB_LOG): {0} is not a log level. Use error, warn, info, debug, trace, or a \
         filter such as info,locklab=debug"
    )]
    Level(String),
    /// The address of the collector is not valid. The message does not repeat it, because it may
    /// contain a password.
    #[error(
        "--otlp-endpoint (LOCKLAB_OTLP_ENDPOINT): expected http://host:port. To export over TLS, \
         send the traces through a local collector"
    )]
    Endpoint,
    /// The exporter could not be built.
    #[error("--otlp-endpoint (LOCKLAB_OTLP_ENDPOINT): {0}; expected http://host:port")]
    Exporter(#[from] ExporterBuildError),
}

/// The log, and the spans that have not been sent yet.
pub struct Telemetry {
    spans: Option<SdkTracerProvider>,
}

impl Telemetry {
    /// Starts to log to standard error, and to send spans if a collector is configured. `server` is
    /// the number of this server if several of them log to the same place.
    ///
    /// # Errors
    /// The configuration is not valid. An unreachable collector is not an error: spans that cannot
    /// be sent are dropped, with a warning.
    pub fn start(config: &Config, server: Option<u16>) -> Result<Self, TelemetryError> {
        let filter = filter(config.log.as_deref().unwrap_or("info"))?;
        let spans = config.otlp_endpoint.as_ref().map(|url| provider(url, config.otlp_sample));
        let spans = spans.transpose()?;
        let log = lines(config.log_format, server, io::stderr);
        let is_logged = filter_fn(|metadata| {
            !PER_BATCH_ERRORS.contains(&metadata.name())
                && (metadata.target(), *metadata.level()) != RECONNECT_WARNINGS
        });
        // Without this hint, events of every level would be evaluated.
        let filter = filter.and(is_logged.with_max_level_hint(LevelFilter::TRACE));
        let own_spans =
            filter_fn(|metadata| metadata.is_span() && metadata.target() == span::TARGET);
        let layer = spans.as_ref().map(|spans| {
            let tracer = spans.tracer(SERVICE_NAME);
            tracing_opentelemetry::layer()
                .with_tracer(tracer)
                .with_location(false)
                .with_threads(false)
                .with_target(false)
                .with_level(false)
                .with_tracked_inactivity(false)
                .with_filter(own_spans)
        });
        tracing_subscriber::registry().with(log.with_filter(filter)).with(layer).init();
        Ok(Self { spans })
    }

    /// Sends the spans that have not been sent yet, for 2 s at most.
    pub async fn close(self) {
        let Some(spans) = self.spans else { return };
        let closed =
            tokio::task::spawn_blocking(move || spans.shutdown_with_timeout(EXPORT_TIMEOUT));
        if let Ok(Err(error)) = closed.await {
            tracing::warn!(%error, "failed to export the remaining spans");
        }
    }
}

/// Starts the log of a scenario. By default, it only has warnings about the configuration: most
/// other lines are about what the scenario breaks on purpose.
///
/// # Errors
/// The log filter is not valid.
pub fn start_log(config: &Config) -> Result<(), TelemetryError> {
    let directives = config.log.as_deref().unwrap_or("locklab::configuration=warn");
    let log =
        lines(config.log_format, None, stderr_clearing_progress).with_filter(filter(directives)?);
    tracing_subscriber::registry().with(log).init();
    Ok(())
}

/// Standard error, after clearing a terminal's progress line. It is soon redrawn below the output.
fn stderr_clearing_progress() -> io::Stderr {
    let mut stderr = io::stderr();
    if stderr.is_terminal() {
        // An error only means that the output is closed.
        write!(stderr, "\r\x1b[2K").ok();
    }
    stderr
}

/// The log as lines, each of which is written to what `writer` returns.
fn lines(
    format: LogFormat,
    server: Option<u16>,
    writer: fn() -> io::Stderr,
) -> Box<dyn Layer<Registry> + Send + Sync> {
    let log = tracing_subscriber::fmt::layer()
        .with_writer(move || Line { stderr: writer(), format, server })
        // A failed log write must not stop the program.
        .log_internal_errors(false);
    match format {
        LogFormat::Human => {
            // NO_COLOR, CLICOLOR_FORCE and TERM decide about colours, as in reports.
            let colours = AutoStream::choice(&io::stderr()) != ColorChoice::Never;
            Box::new(log.with_ansi(colours))
        }
        LogFormat::Json => {
            panic::set_hook(Box::new(log_panic));
            Box::new(log.json().flatten_event(true).with_span_list(false))
        }
    }
}

/// The writer of a log line. It appends the server's number, if there is one.
struct Line {
    stderr: io::Stderr,
    format: LogFormat,
    server: Option<u16>,
}

impl Write for Line {
    /// Gets a whole line, and writes it in one piece, so that the lines of several servers do not
    /// mix.
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let Some(server) = self.server else { return self.stderr.write(line) };
        let (end, marked) = match self.format {
            LogFormat::Human => ("\n", format!(" server={server}\n")),
            LogFormat::Json => ("}\n", format!(",\"server\":{server}}}\n")),
        };
        let prefix = line.strip_suffix(end.as_bytes()).unwrap_or(line);
        self.stderr.write_all(&[prefix, marked.as_bytes()].concat())?;
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stderr.flush()
    }
}

/// Logs a panic. The standard library would write several lines that are not JSON.
fn log_panic(panic: &PanicHookInfo<'_>) {
    // This is empty unless RUST_BACKTRACE asks for it.
    let backtrace = Backtrace::capture();
    let is_captured = backtrace.status() == BacktraceStatus::Captured;
    let backtrace = is_captured.then(|| tracing::field::display(&backtrace));
    tracing::error!(backtrace, "{panic}");
}

/// Parses the log filter. A word that is not a level, such as `warning`, would be taken as a
/// target, and would silence everything else, including errors.
fn filter(text: &str) -> Result<EnvFilter, TelemetryError> {
    let filter = EnvFilter::try_new(text)?;
    let is_word = !text.contains([',', '=', '[', ':']) && !text.starts_with("locklab");
    if is_word && text.parse::<LevelFilter>().is_err() {
        return Err(TelemetryError::Level(text.to_owned()));
    }
    Ok(filter)
}

/// Sends spans in batches from a bounded queue, and drops them when it is full. If a purchase came
/// with a `traceparent` header, that header decides whether it is sampled; otherwise `sample` is
/// the probability.
fn provider(endpoint: &Secret, sample: f64) -> Result<SdkTracerProvider, TelemetryError> {
    let url = Url::parse(endpoint.expose()).ok();
    let url = url.filter(|url| url.scheme() == "http" && url.has_host());
    let mut endpoint = url.ok_or(TelemetryError::Endpoint)?;
    let collector = Collector::at(&endpoint)?;
    // The exporter writes its endpoint to the log, so the endpoint must have no password.
    let hidden = endpoint.set_username("").and_then(|()| endpoint.set_password(None));
    hidden.map_err(|()| TelemetryError::Endpoint)?;
    let exporter = SpanExporter::builder()
        .with_http()
        .with_http_client(collector)
        .with_protocol(Protocol::HttpBinary)
        .with_endpoint(format!("{}/v1/traces", endpoint.as_str().trim_end_matches('/')))
        .with_timeout(EXPORT_TIMEOUT)
        .build()?;
    let resource = Resource::builder_empty().with_service_name(SERVICE_NAME);
    let sampler = Sampler::ParentBased(Box::new(Sampler::TraceIdRatioBased(sample)));
    let provider = SdkTracerProvider::builder()
        .with_batch_exporter(exporter)
        .with_sampler(sampler)
        .with_resource(resource.build());
    Ok(provider.build())
}

/// The HTTP client for a collector of traces. Batches are sent from a thread without a runtime, so
/// the client uses that of the server.
#[derive(Debug)]
struct Collector {
    runtime: Handle,
    host: String,
    port: u16,
    authorization: Option<HeaderValue>,
    /// When the last warning about the collector was logged.
    last_warning: Mutex<Option<Instant>>,
}

impl Collector {
    fn at(endpoint: &Url) -> Result<Self, TelemetryError> {
        let host = endpoint.host_str().ok_or(TelemetryError::Endpoint)?;
        let user = endpoint.username();
        let password = endpoint.password().unwrap_or_default();
        let authorization = match (user, password) {
            ("", "") => None,
            _ => {
                // The URL parser percent-encodes reserved characters, such as the `=` that ends
                // many tokens.
                let [user, password] =
                    [user, password].map(|text| percent_decode_str(text).collect::<Vec<u8>>());
                let pair = BASE64_STANDARD.encode([user, password].join(&b':'));
                let basic = HeaderValue::try_from(format!("Basic {pair}"));
                Some(basic.map_err(|_| TelemetryError::Endpoint)?)
            }
        };
        Ok(Self {
            runtime: Handle::current(),
            // Socket addresses have no brackets around an IPv6 address, and URLs do.
            host: host.trim_matches(['[', ']']).to_owned(),
            port: endpoint.port_or_known_default().unwrap_or(80),
            authorization,
            last_warning: Mutex::default(),
        })
    }

    /// Logs why a batch failed, with rate limiting.
    fn warn_throttled(&self, reason: &dyn fmt::Display) {
        let mut last_warning = self.last_warning.lock();
        if last_warning.is_none_or(|last_warning| last_warning.elapsed() >= WARNING_INTERVAL) {
            *last_warning = Some(Instant::now());
            tracing::warn!(
                host = self.host,
                port = self.port,
                %reason,
                "cannot export to --otlp-endpoint; dropping spans until it recovers"
            );
        }
    }
}

#[async_trait]
impl HttpClient for Collector {
    async fn send_bytes(&self, mut request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let host = request.uri().authority().map(|it| it.as_str().to_owned());
        request.headers_mut().insert(HOST, HeaderValue::try_from(host.unwrap_or_default())?);
        if let Some(authorization) = &self.authorization {
            request.headers_mut().insert(AUTHORIZATION, authorization.clone());
        }
        let path = request.uri().path_and_query().map_or("/", |path| path.as_str());
        *request.uri_mut() = Uri::try_from(path)?;
        let address = (self.host.clone(), self.port);
        let sent = self.runtime.spawn(async move {
            time::timeout(EXPORT_TIMEOUT, http_client::send(address, request)).await
        });
        let timeout_error = || format!("no response within {} s", EXPORT_TIMEOUT.as_secs());
        let sent = sent.await?.unwrap_or_else(|_| Err(timeout_error().into()));
        match &sent {
            Ok(reply) if reply.status().is_success() => {}
            Ok(reply) => self.warn_throttled(&format_args!("HTTP status {}", reply.status())),
            Err(error) => self.warn_throttled(error),
        }
        sent
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// The collector gets the intended password, whether or not it was percent-encoded.
    #[tokio::test]
    async fn a_password_may_hold_any_character() {
        for url in ["http://me:a=b%40c@localhost", "http://me:a%3Db%40c@localhost"] {
            let collector = Collector::at(&url.parse().unwrap()).unwrap();
            // Base64 of `me:a=b@c`.
            assert_eq!(collector.authorization.unwrap(), "Basic bWU6YT1iQGM=", "{url}");
        }
    }

    /// A JSON log has one object per line, even after a panic.
    #[test]
    fn a_panic_is_one_object() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let log = tracing_subscriber::fmt().json().flatten_event(true);
        let log = log.with_writer(file.reopen().unwrap()).finish();
        let before = panic::take_hook();
        panic::set_hook(Box::new(log_panic));
        let fail = || panic::catch_unwind(|| "one".parse::<u32>().unwrap());
        let failed = tracing::subscriber::with_default(log, fail);
        panic::set_hook(before);
        assert!(failed.is_err());
        let text = fs::read_to_string(file.path()).unwrap();
        let line: serde_json::Value = serde_json::from_str(&text).unwrap();
        assert_eq!(line["level"], "ERROR");
        assert!(line["message"].as_str().unwrap().contains("InvalidDigit"), "{line}");
    }
}
