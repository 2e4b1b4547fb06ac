//! An extractor for a single path parameter, such as a race id.

use axum::{
    extract::{FromRequestParts, Path},
    http::request::Parts,
};

use crate::http::response::problem::Problem;

/// The only name in a path. If it is not valid UTF-8, nothing has this name, and the reply is a
/// [`Problem`], as for every other mistake. axum alone would reply with a bare text.
pub struct Named(pub String);

impl<S: Send + Sync> FromRequestParts<S> for Named {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let Ok(Path(name)) = Path::<String>::from_request_parts(parts, state).await else {
            return Err(Problem::unknown_route("the path is not valid UTF-8"));
        };
        Ok(Self(name))
    }
}
