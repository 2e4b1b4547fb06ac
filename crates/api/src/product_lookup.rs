//! Resolves the product and the store of a read request, loads the audit input under a concurrency
//! limit, and maps lookup errors to problem details.

use std::sync::Arc;

use axum::{
    extract::{Path, rejection::PathRejection},
    http::Uri,
};
use tokio::{
    task,
    time::{self, Duration},
};
use utoipa::{
    IntoParams,
    openapi::{
        Required,
        path::{self, ParameterBuilder, ParameterIn},
    },
};

use crate::{
    request::{
        param_table::{PRODUCT, Parameters, STORE_STRATEGY, parameters},
        param_types::Input,
        params::Fields,
    },
    response::problem::Problem,
    state::ApiState,
};
use locklab_shop::{
    product::Product,
    shop::LookupError,
    stock::AuditInput,
    strategy::{StrategyId, server::Store},
};

/// The hint for when one of several stores is down.
pub const SINGLE_STORE_HINT: &str =
    "To use only one data store, add the lock parameter. For example, lock=safe selects Redis";

/// The concurrency limit for reading histories. Other requests wait, because 100,000 records take
/// half a second of CPU time, which purchases need.
pub const READERS_MAX: usize = 1;
/// How long a request waits for a reader permit.
const READERS_TIMEOUT: Duration = Duration::from_secs(10);

parameters!(LookupParameters: STORE_STRATEGY);
parameters!(QueryParameters: PRODUCT, STORE_STRATEGY);

pub struct ProductPathParam;

impl IntoParams for ProductPathParam {
    fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<path::Parameter> {
        let product = ParameterBuilder::new()
            .name("product")
            .parameter_in(ParameterIn::Path)
            .required(Required::True)
            .description(Some("The name of the product."))
            .schema(Some(Product::schema().build()));
        vec![product.build()]
    }
}

/// The part of the path that should be the name of a product.
pub type ProductPath = Result<Path<String>, PathRejection>;

/// Reads the product from the path, and the parameters from the query string.
///
/// # Errors
/// The product or a parameter is not valid.
pub fn product_from_path(
    path: ProductPath,
    uri: &Uri,
    known: Parameters,
) -> Result<(Product, Fields<'_>), Problem> {
    let product = path.ok().and_then(|Path(name)| Product::parse(&name)).ok_or_else(|| {
        let detail =
            format!("the product name in the path is invalid. Expected {}", Product::valid());
        Problem::invalid(PRODUCT.name, detail, Product::valid())
    })?;
    Ok((product, Fields::query(uri.query(), known)?))
}

/// Reads the product and the other parameters from the query string. Clients and proxies remove the
/// segments `.` and `..` from paths, so only a query reaches every product.
///
/// # Errors
/// The product or a parameter is not valid.
pub fn product_from_query(uri: &Uri, known: Parameters) -> Result<(Product, Fields<'_>), Problem> {
    let mut fields = Fields::query(uri.query(), known)?;
    let product = fields.take_or_default(&PRODUCT)?;
    Ok((product, fields))
}

/// Finds the store to read: that of `store_strategy`, or else the one that the product was sold
/// from.
///
/// # Errors
/// The store is not configured or is down, or the choice is ambiguous.
pub async fn find_store(
    app: &ApiState,
    product: &Product,
    store_strategy: Option<StrategyId>,
) -> Result<Store, Problem> {
    require_store(app, store_strategy)?;
    Ok(app.shop.where_sold(product, store_strategy).await?)
}

/// Rejects a strategy whose store is not configured. The error is permanent, so it has no
/// `Retry-After`.
///
/// # Errors
/// The store of the strategy is not configured.
pub fn require_store(app: &ApiState, store_strategy: Option<StrategyId>) -> Result<(), Problem> {
    let Some(strategy) = store_strategy else { return Ok(()) };
    let stock = app.shop.stock(strategy.definition().store);
    stock.map(|_| ()).map_err(|error| Problem::from(error).permanent())
}

/// Reads everything that a store keeps of a product, and passes it to `compute`. There may be
/// 100,000 records, so only [`READERS_MAX`] requests do this at once, and `compute` does not delay
/// purchases.
///
/// # Errors
/// The product is not on sale there, the store is down or ambiguous, or too many requests wait to
/// read.
pub async fn with_audit_input<T: Send + 'static>(
    app: &ApiState,
    product: &Product,
    store_strategy: Option<StrategyId>,
    compute: impl FnOnce(Store, AuditInput) -> T + Send + 'static,
) -> Result<T, Problem> {
    let permit = time::timeout(READERS_TIMEOUT, Arc::clone(&app.readers).acquire_owned());
    let Ok(Ok(permit)) = permit.await else {
        return Err(Problem::overload(format!(
            "the server was busy with other history reads for {READERS_TIMEOUT:?} (at most {READERS_MAX} at \
 a time); retry later"
        )));
    };
    let store = find_store(app, product, store_strategy).await?;
    let evidence = app.shop.evidence(product, store).await?;
    let evidence = evidence.ok_or_else(|| Problem::absent(product, store_strategy))?;
    let output = task::spawn_blocking(move || {
        let output = compute(store, evidence);
        drop(permit);
        output
    });
    output.await.map_err(|error| Problem::internal(format!("reading the history failed: {error}")))
}

impl From<LookupError> for Problem {
    fn from(error: LookupError) -> Self {
        match error {
            LookupError::Store(error) => Self::from(error).advise(SINGLE_STORE_HINT),
            LookupError::Ambiguous(_) => {
                Self::invalid(STORE_STRATEGY.name, error.to_string(), StrategyId::valid())
            }
        }
    }
}
