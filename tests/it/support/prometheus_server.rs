//! A real Prometheus for tests, with the project's own configuration and rules.

use std::{
    fs,
    process::{Child, Command},
    time::Duration,
};

use reqwest::Client;
use serde_json::Value;
use tempfile::TempDir;
use url::Url;

use crate::support::{polling::until, port::Port, repository::read};

/// A running `prometheus`; killed when dropped.
pub struct Prometheus {
    child: Child,
    pub url: String,
    /// Its configuration, its data and its log.
    folder: TempDir,
    client: Client,
    /// When it was ready, by its clock.
    started: f64,
    _port: Port,
}

/// One series of an answer: its labels, and the values of its samples.
#[derive(Debug)]
pub struct Series {
    pub labels: Value,
    pub values: Vec<f64>,
}

impl Prometheus {
    /// Starts it as `docker-compose.yml` does, with a server of ours in the place of Compose's.
    pub async fn start(target: &str) -> Self {
        // It does not report an ephemeral port.
        let port = Port::take();
        let own_address = format!("127.0.0.1:{}", port.number());
        let mut configuration = read("prometheus.yml");
        for (address, replacement) in [("app:8080/", target), ("localhost:9090", &own_address)] {
            assert_eq!(configuration.matches(address).count(), 1, "prometheus.yml names {address}");
            let replacement =
                if address.ends_with('/') { &format!("{replacement}/") } else { replacement };
            configuration = configuration.replace(address, replacement);
        }
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        // It looks for the rules beside its configuration.
        let rules = concat!(env!("CARGO_MANIFEST_DIR"), "/../../prometheus");
        std::os::unix::fs::symlink(rules, path("prometheus")).unwrap();
        fs::write(path("prometheus.yml"), configuration).unwrap();
        let child = Command::new("prometheus")
            .arg(format!("--config.file={}", path("prometheus.yml").display()))
            .arg(format!("--storage.tsdb.path={}", path("data").display()))
            .arg(format!("--web.listen-address={own_address}"))
            .arg("--web.enable-remote-write-receiver")
            .stderr(fs::File::create(path("log")).unwrap())
            .spawn()
            .expect("the tests need prometheus; `make install-test` installs it");
        let client = Client::builder().timeout(Duration::from_secs(30)).build().unwrap();
        let url = format!("http://{own_address}");
        let mut prometheus = Self { child, url, folder, client, started: 0.0, _port: port };
        until("prometheus is ready", async || {
            let log = || fs::read_to_string(prometheus.folder.path().join("log")).unwrap();
            assert!(prometheus.child.try_wait().unwrap().is_none(), "{}", log());
            let ready = prometheus.client.get(format!("{}/-/ready", prometheus.url)).send().await;
            ready.is_ok_and(|reply| reply.status().is_success())
        })
        .await;
        prometheus.started = prometheus.time().await;
        prometheus
    }

    /// Its clock, in Unix time.
    async fn time(&self) -> f64 {
        self.now("vector(time())").await.unwrap()[0].values[0]
    }

    /// What a query shows at this moment.
    pub async fn now(&self, expr: &str) -> Result<Vec<Series>, String> {
        self.call_api("query", &[("query", expr)]).await
    }

    /// What a query has shown since the start, each second.
    pub async fn query_range(&self, expr: &str) -> Result<Vec<Series>, String> {
        let start = self.started.to_string();
        let end = self.time().await.to_string();
        let times = [("query", expr), ("start", &start), ("end", &end), ("step", "1s")];
        self.call_api("query_range", &times).await
    }

    /// How long it has been running, in whole seconds.
    pub async fn age(&self) -> Duration {
        Duration::from_secs_f64((self.time().await - self.started).ceil())
    }

    async fn call_api(
        &self,
        route: &str,
        parameters: &[(&str, &str)],
    ) -> Result<Vec<Series>, String> {
        let base = format!("{}/api/v1/{route}", self.url);
        let url = Url::parse_with_params(&base, parameters).unwrap();
        let reply: Value = self.client.get(url).send().await.unwrap().json().await.unwrap();
        if reply["status"] != "success" {
            return Err(reply["error"].to_string());
        }
        let result = reply["data"]["result"].as_array().expect("a vector or a matrix");
        Ok(result.iter().map(Series::read).collect())
    }
}

impl Series {
    fn read(series: &Value) -> Self {
        let samples = series["values"].as_array().cloned();
        let samples = samples.unwrap_or_else(|| vec![series["value"].clone()]);
        let value = |sample: &Value| sample[1].as_str().unwrap().parse().unwrap();
        Self { labels: series["metric"].clone(), values: samples.iter().map(value).collect() }
    }
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        // Only fails when it has ended already.
        self.child.kill().ok();
        self.child.wait().ok();
    }
}
