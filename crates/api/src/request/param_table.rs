//! The table of the API's parameters. Both the parser and `/openapi.json` use it, so they always
//! agree.

use std::{ops::Deref, sync::OnceLock};

use serde_json::Value;
use utoipa::openapi::{
    RefOr, Required,
    path::{self, ParameterBuilder, ParameterIn},
    schema::{AdditionalProperties, ArrayBuilder, ObjectBuilder, Schema, Type},
};

use crate::request::param_types::{
    Delay, Extensions, Format, IdleExpiry, Input, LockOrder, OrderId, Quantity, Retries, Ttl,
    Units, Wait,
};
use locklab_locks::{
    fault::{FAULTS_MAX, Fault},
    wait::RetryPolicy,
};
use locklab_shop::{
    mistake::Mistake,
    product::{ITEMS_MAX, Item, Product},
    strategy::StrategyId,
};

/// The parts of a parameter that do not depend on its type.
pub struct AnyParameter {
    pub name: &'static str,
    alias: Option<&'static str>,
    about: &'static str,
    default: Option<&'static str>,
    /// Whether sending the default is the same as omitting the parameter. Generated clients send
    /// every default that a schema declares.
    is_default_declared: bool,
    /// The most values that the parameter may have. If there may be several, a query string repeats
    /// the parameter, and a JSON body has an array.
    pub max_values: usize,
    /// The types of the JSON values that are accepted.
    types: &'static [Type],
    schema: fn() -> ObjectBuilder,
}

pub struct Parameter<T> {
    pub any: AnyParameter,
    /// Parsed once, because a purchase takes a dozen defaults.
    parsed_default: OnceLock<Option<T>>,
}

impl<T> Deref for Parameter<T> {
    type Target = AnyParameter;

    fn deref(&self) -> &AnyParameter {
        &self.any
    }
}

impl<T: Input> Parameter<T> {
    pub const fn new(
        name: &'static str,
        default: Option<&'static str>,
        about: &'static str,
    ) -> Self {
        let any = AnyParameter {
            name,
            alias: None,
            about,
            default,
            is_default_declared: true,
            max_values: 1,
            types: T::TYPES,
            schema: T::schema,
        };
        Self { any, parsed_default: OnceLock::new() }
    }

    pub fn default_value(&self) -> Option<&T> {
        self.parsed_default.get_or_init(|| T::parse(self.any.default?)).as_ref()
    }

    pub const fn repeatable(mut self, max: usize) -> Self {
        self.any.max_values = max;
        self
    }

    /// For a default that other parameters change or rule out. The description must state it.
    const fn conditional_default(mut self) -> Self {
        self.any.is_default_declared = false;
        self
    }

    /// Adds a second accepted name. A declared default would collide with it.
    const fn alias(mut self, alias: &'static str) -> Self {
        self.any.alias = Some(alias);
        self.conditional_default()
    }
}

pub static PRODUCT: Parameter<Product> = Parameter::new(
    "product",
    Some("default"),
    "The name of the product. The default is `default`.",
)
.alias("product_id");
pub static PRODUCT_FILTER: Parameter<Product> = Parameter::new(
    "product",
    None,
    "Shows only this product's locks. By default, the response covers the products that were most \
     recently requested or reset on this instance.",
);
pub static PRODUCT_QUERY: Parameter<Product> = Parameter::new(
    "product",
    None,
    "The name of the product. Use this parameter for a product named `.` or `..`, because a URL \
     path cannot contain those names.",
);
pub static HOLDER: Parameter<OrderId> = Parameter::new(
    "order_id",
    None,
    "The ID of the order that holds the lease. `GET /locks` lists these IDs.",
);
pub static QUANTITY: Parameter<Quantity> =
    Parameter::new("quantity", Some("1"), "The number of units to buy. The default is 1.")
        .conditional_default();
pub static LOCK: Parameter<StrategyId> = Parameter::new(
    "lock",
    Some("safe"),
    "The locking strategy to use. The default is `safe`. `/strategies` describes all of them.",
)
.alias("lock_strategy");
pub static STORE_STRATEGY: Parameter<StrategyId> = Parameter::new(
    "lock",
    None,
    "The name of a strategy. The request then uses only the data store that holds that strategy's \
     stock. By default, a reset applies to every data store. A read uses the data store that \
     recorded the product's sales.",
)
.alias("lock_strategy");
pub static DELAY: Parameter<Delay> = Parameter::new(
    "delay",
    Some("1ms"),
    "Minimum duration of the simulated work between reading and writing the stock. A number \
     without a unit is in µs.",
);
pub static TTL: Parameter<Ttl> = Parameter::new(
    "ttl",
    Some("5s"),
    "The lock's TTL. If a database session holds the lock, the TTL is a timeout instead. When the \
     database is unresponsive for that long, the holder treats the lock as lost. A number without \
     a unit is in ms.",
);
pub static EXTENSIONS: Parameter<Extensions> = Parameter::new(
    "extensions",
    Some("0"),
    "How many times a `redlock` lease may be extended. While the purchase runs, the lease is \
     extended each time a third of its TTL has passed.",
);
pub static RETRY: Parameter<RetryPolicy> = Parameter::new(
    "retry",
    None,
    "How to retry when another request holds the lock, or after a version conflict. The default is \
     `none`, or `jitter` if the request has `wait`. With `fifo`, requests queue within each \
     process, and up to 17 in a row share one lease and its fencing token.",
);
pub static MAX_RETRIES: Parameter<Retries> = Parameter::new(
    "max_retries",
    Some("15"),
    "The maximum number of retries. The default is 15, or 1000 if the request has `wait`.",
)
.conditional_default();
pub static WAIT: Parameter<Wait> = Parameter::new(
    "wait",
    Some("10s"),
    "The timeout for acquiring the lock. The request makes one final attempt at the deadline. With \
     a row lock, an atomic SQL update or `lock=queue`, the request blocks for at most this long. \
     The default is `10s`. A number without a unit is in ms.",
)
.conditional_default();
pub static BASE: Parameter<Wait> = Parameter::new(
    "base",
    Some("100ms"),
    "The initial backoff of the retry policy. The default is `100ms`. A number without a unit is in \
     ms.",
).conditional_default();
pub static CAP: Parameter<Wait> = Parameter::new(
    "cap",
    Some("2s"),
    "The maximum backoff between retries. The default is `2s`, or `base` if that is longer. A \
     number without a unit is in ms.",
)
.conditional_default();
pub static FAULT: Parameter<Fault> = Parameter::new(
    "fault",
    None,
    "A fault to inject at a step of the purchase, such as `pause:2s@before-write`. Repeat the \
     parameter to inject several faults. A fault has no effect if the purchase skips its step.",
)
.repeatable(FAULTS_MAX);
pub static MISTAKE: Parameter<Mistake> = Parameter::new(
    "mistake",
    None,
    "Makes the purchase misuse its lock, to show a common application bug. `GET /strategies` lists \
     the mistakes that apply to each strategy. Requires the admin token, if the server has one.",
);
pub static ITEMS: Parameter<Item> = Parameter::new(
    "items",
    None,
    "The items of a cart, which are sold all or nothing. Use this parameter instead of `product` \
     and `quantity`. In a query string, repeat it with one JSON object per item.",
)
.repeatable(ITEMS_MAX);
pub static ORDER: Parameter<LockOrder> = Parameter::new(
    "order",
    Some("sorted"),
    "The order in which a cart's products are locked. `sorted` sorts them by name, and `given` \
     keeps the order of the request.",
);
pub static STRICT: Parameter<bool> = Parameter::new(
    "strict",
    Some("false"),
    "If true, the HTTP status depends on the outcome. `sold_out` and `conflict` return 409. `busy` \
     returns 423. `fenced` and `lost` return 412.",
);
pub static FORMAT: Parameter<Format> = Parameter::new(
    "format",
    Some("jsonl"),
    "The output format. `jsonl` returns one JSON object per event. `edn` returns one operation per \
     line, which Jepsen's checkers can read.",
);
pub static STOCK: Parameter<Units> = Parameter::new("stock", Some("1"), "The new stock.");
pub static KEEP: Parameter<IdleExpiry> = Parameter::new(
    "keep",
    None,
    "How long Redis keeps the product while it is idle. `forever` turns expiry off. The default is \
     the server's `--keep` flag. Products in SQL databases never expire. A number without a unit \
     is in ms.",
);
impl AnyParameter {
    /// The name of the parameter, and its alias if it has one.
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        [self.name].into_iter().chain(self.alias)
    }

    /// Whether this is the name or the alias of the parameter.
    pub fn is_named(&self, name: &str) -> bool {
        self.name == name || self.alias == Some(name)
    }

    /// The type, the default and the meaning of the parameter.
    fn describe(&self) -> Schema {
        let default = self.default.filter(|_| self.is_default_declared);
        let default = default.map(|text| match self.types {
            [Type::Integer | Type::Boolean, ..] => serde_json::from_str(text).unwrap_or_default(),
            _ => Value::from(text),
        });
        let value = (self.schema)().description(Some(self.about)).default(default).build();
        if self.max_values > 1 {
            let array = ArrayBuilder::new().items(value).max_items(Some(self.max_values));
            return Schema::Array(array.description(Some(self.about)).build());
        }
        Schema::Object(value)
    }
}

pub const BODY: &str = "Parameters can be in the query string, the body, or both. The query string \
                        takes precedence. A `null` value is treated as a missing parameter. \
                        However, a purchase without `items` is rejected if its `quantity` is \
                        `null`. Numbers and booleans are also accepted as strings.";

pub type Parameters = &'static [&'static AnyParameter];

/// Makes the type of a route's parameters, by which `/openapi.json` describes them.
#[macro_export]
macro_rules! parameters {
    ($name:ident: $($parameter:ident),+) => {
        pub struct $name;

        impl $name {
            pub const ALL: $crate::request::param_table::Parameters = &[$(&$parameter.any),+];
        }

        impl utoipa::IntoParams for $name {
            fn into_params(
                _: impl Fn() -> Option<utoipa::openapi::path::ParameterIn>,
            ) -> Vec<utoipa::openapi::path::Parameter> {
                $crate::request::param_table::describe_query(Self::ALL)
            }
        }

        impl utoipa::PartialSchema for $name {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                $crate::request::param_table::describe_body(Self::ALL)
            }
        }

        impl utoipa::ToSchema for $name {}
    };
}

pub use parameters;

fn by_name(all: Parameters) -> impl Iterator<Item = (&'static str, &'static AnyParameter)> {
    all.iter().flat_map(|parameter| parameter.names().map(move |name| (name, *parameter)))
}

/// Describes parameters of the query string, aliases included.
pub fn describe_query(parameters: Parameters) -> Vec<path::Parameter> {
    let describe = |(name, parameter): (&str, &AnyParameter)| {
        let about = if name == parameter.name {
            parameter.about.to_owned()
        } else {
            format!("Alias of `{}`. Send only one of the two names.", parameter.name)
        };
        ParameterBuilder::new()
            .name(name)
            .parameter_in(ParameterIn::Query)
            .required(Required::False)
            .description(Some(about))
            .schema(Some(parameter.describe()))
            .build()
    };
    by_name(parameters).map(describe).collect()
}

/// Removes the defaults from the query of an operation that also takes a body. The query takes
/// precedence, so a generated client's defaults would override what its user put in the body.
pub fn remove_query_defaults(operation: &mut path::Operation) {
    for parameter in operation.parameters.iter_mut().flatten() {
        if let RefOr::T(parameter) = parameter
            && let Some(RefOr::T(Schema::Object(schema))) = &mut parameter.schema
        {
            schema.default = None;
        }
    }
}

/// Describes a JSON body with these members, aliases included.
pub fn describe_body(parameters: Parameters) -> RefOr<Schema> {
    let body = ObjectBuilder::new()
        .schema_type(Type::Object)
        .additional_properties(Some(AdditionalProperties::FreeForm(false)));
    let property = |body: ObjectBuilder, (name, parameter): (&str, &AnyParameter)| {
        body.property(name, parameter.describe())
    };
    by_name(parameters).fold(body, property).into()
}
