//! The HTTP request of an operation, and how it is filled in for one client.

use std::net::SocketAddr;

use http_body_util::Full;
use hyper::{Method, Request, body::Bytes, header, http};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use serde_json::Value;

use crate::app::project::secrets::{Priority, Secrets};

/// What a browser encodes in a URL.
const UNSAFE: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b'<').add(b'>').add(b'`');

/// Its texts may contain `$BUYER` and `$TOKEN`.
#[derive(Debug, Clone)]
pub(crate) struct RequestTemplate {
    pub method: Method,
    pub path: String,
    pub headers: Vec<(String, String)>,
    pub body: Option<Body>,
}

#[derive(Debug, Clone)]
pub(crate) enum Body {
    Json(String),
    Form(Vec<(String, String)>),
}

/// The values of `$BUYER` and `$TOKEN`.
#[derive(Clone, Copy)]
pub(crate) struct Placeholders<'a> {
    pub buyer: u8,
    pub token: &'a str,
}

impl Placeholders<'_> {
    /// Stands in for the real values while a request is validated.
    pub(super) const SAMPLE: Placeholders<'static> = Placeholders { buyer: 1, token: "1" };

    fn fill(self, text: &str) -> String {
        let buyer = self.buyer.to_string();
        // The token comes last, so that a `$` in it stays text.
        let text = text.replace("${BUYER}", &buyer).replace("$BUYER", &buyer);
        text.replace("${TOKEN}", "$TOKEN").replace("$TOKEN", self.token)
    }
}

impl Body {
    pub(super) fn text(&self, values: Placeholders<'_>) -> String {
        match self {
            Self::Json(text) => {
                let quoted = Value::from(values.token).to_string();
                Placeholders { token: &quoted[1..quoted.len() - 1], ..values }.fill(text)
            }
            Self::Form(fields) => {
                let fields = fields.iter().map(|(name, it)| (values.fill(name), values.fill(it)));
                form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
            }
        }
    }

    fn content_type(&self) -> &'static str {
        match self {
            Self::Json(_) => "application/json",
            Self::Form(_) => "application/x-www-form-urlencoded",
        }
    }
}

impl RequestTemplate {
    pub(crate) fn build(
        &self,
        values: Placeholders<'_>,
        host: SocketAddr,
    ) -> http::Result<Request<Full<Bytes>>> {
        let token: String = form_urlencoded::byte_serialize(values.token.as_bytes()).collect();
        let path = Placeholders { token: &token.replace('+', "%20"), ..values }.fill(&self.path);
        let body = self.body.as_ref().map(|body| body.text(values)).unwrap_or_default();
        let mut request = Request::builder()
            .method(&self.method)
            .uri(utf8_percent_encode(&path, UNSAFE).to_string());
        for (name, value) in &self.headers {
            request = request.header(name, values.fill(value));
        }
        let is_json = matches!(self.body, Some(Body::Json(_)));
        let has_length = !self.method.is_safe() && !self.has_header(&header::TRANSFER_ENCODING);
        let defaults = [
            (header::HOST, Some(host.to_string())),
            // Laravel and Rails otherwise answer a refusal with a redirect.
            (header::ACCEPT, is_json.then(|| "application/json".to_owned())),
            (header::CONTENT_TYPE, self.body.as_ref().map(|it| it.content_type().to_owned())),
            (header::CONTENT_LENGTH, has_length.then(|| body.len().to_string())),
        ];
        for (name, value) in defaults {
            if let Some(value) = value.filter(|_| !self.has_header(&name)) {
                request = request.header(name, value);
            }
        }
        request.body(Full::new(Bytes::from(body)))
    }

    /// Learns the secrets in the body of a request that was built with these values.
    pub(crate) fn add_secrets<B>(
        &self,
        request: &Request<B>,
        values: Placeholders<'_>,
        secrets: &Secrets,
    ) {
        let body = self.body.as_ref().map(|body| body.text(values)).unwrap_or_default();
        secrets.add_request(request.uri(), request.headers(), body.as_bytes(), Priority::High);
    }

    fn has_header(&self, name: &header::HeaderName) -> bool {
        self.headers.iter().any(|(own, _)| own.eq_ignore_ascii_case(name.as_str()))
    }
}
