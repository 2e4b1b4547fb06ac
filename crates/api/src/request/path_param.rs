//! An extractor for a single path parameter, such as a race id.

use axum::{
    extract::{FromRequestParts, Path},
    http::request::Parts,
};

use crate::response::problem::Problem;

/// The only path parameter. Invalid UTF-8 matches no name and gets a [`Problem`], like any other
/// error. axum's own rejection would be plain text.
pub struct PathParam(pub String);

impl<S: Send + Sync> FromRequestParts<S> for PathParam {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let Ok(Path(name)) = Path::<String>::from_request_parts(parts, state).await else {
            return Err(Problem::unknown_route(
                "the URL path is not valid UTF-8. Check its percent-encoding",
            ));
        };
        Ok(Self(name))
    }
}
