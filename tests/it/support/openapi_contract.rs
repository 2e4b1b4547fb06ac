//! Validates each response against the OpenAPI description.

use std::{
    collections::HashMap,
    sync::{Arc, OnceLock},
};

use jsonschema::Validator;
use locklab_server::http;
use parking_lot::Mutex;
use reqwest::{Method, StatusCode};
use serde_json::{Value, json};

use crate::support::locklab_server::Reply;

/// The API description, ready to check replies.
pub struct Contract {
    pub description: Value,
    /// Cached validators: compiling a schema takes longer than most requests.
    validators: Mutex<HashMap<String, Arc<Validator>>>,
}

impl Contract {
    pub fn get() -> &'static Self {
        static CONTRACT: OnceLock<Contract> = OnceLock::new();
        CONTRACT.get_or_init(|| Self {
            description: serde_json::to_value(http::description()).unwrap(),
            validators: Mutex::default(),
        })
    }

    /// Checks against a schema of the description.
    fn validator(&self, schema: &Value) -> Arc<Validator> {
        let make = || {
            let components = &self.description["components"];
            let whole = json!({"$ref": "#/schema", "schema": schema, "components": components});
            Arc::new(jsonschema::validator_for(&whole).unwrap())
        };
        Arc::clone(self.validators.lock().entry(schema.to_string()).or_insert_with(make))
    }

    /// Fails when a described route gives a status, a media type or a body that is not described.
    pub fn check(&self, method: &Method, path: &str, reply: &Reply) {
        let Some(operation) = self.operation(method, path) else {
            let unrouted = [StatusCode::NOT_FOUND, StatusCode::METHOD_NOT_ALLOWED];
            assert!(unrouted.contains(&reply.status), "{method} {path} is not described");
            return;
        };
        let described = &operation["responses"][reply.status.as_str()];
        assert!(described.is_object(), "{method} {path}: {} is not described", reply.status);
        if reply.text.is_empty() && described["content"].is_null() {
            return;
        }
        let media_type = reply.header("content-type").split(';').next().unwrap();
        let content = &described["content"][media_type];
        assert!(content.is_object(), "{method} {path}: {media_type} is not described");
        if media_type.ends_with("json")
            && !content["schema"].is_null()
            && let Err(error) = self.validator(&content["schema"]).validate(&reply.json)
        {
            panic!("{method} {path}: {error}\n{}", reply.text);
        }
    }

    pub fn operation(&self, method: &Method, path: &str) -> Option<&Value> {
        let paths = self.description["paths"].as_object().unwrap();
        let path = path.split('?').next().unwrap_or_default();
        let matches = |template: &str| {
            let mut expected = template.split('/');
            let mut actual = path.split('/');
            let is_same = |(expected, actual): (&str, &str)| {
                expected == actual || expected.starts_with('{') && !actual.is_empty()
            };
            expected.clone().count() == actual.clone().count()
                && expected.by_ref().zip(actual.by_ref()).all(is_same)
        };
        let (_, item) = paths.iter().find(|(template, _)| matches(template))?;
        item.get(method.as_str().to_lowercase())
    }

    /// The names of the query parameters of a route.
    pub fn parameters(&self, method: &Method, path: &str) -> Vec<&str> {
        let parameters = self.operation(method, path).unwrap()["parameters"].as_array();
        let query = parameters.into_iter().flatten().filter(|it| it["in"] == "query");
        query.map(|parameter| parameter["name"].as_str().unwrap()).collect()
    }
}
