//! The registry of server processes behind one port, and the aggregation of their metrics. Each is
//! a complete server. The supervisor process starts them, and serves the routes that cover all of
//! them.

pub mod forward;

use std::{collections::BTreeMap, fmt::Write, net::SocketAddr, sync::OnceLock};

use futures_util::future::join_all;
use hyper::{Method, StatusCode, body::Bytes};
use nix::unistd::Pid;
use parking_lot::Mutex;
use serde::{Serialize, de::DeserializeOwned};
use tokio::time::{self, Duration};
use utoipa::ToSchema;

use locklab_lab::http_client;
use locklab_shop::measure::proc;

/// The number of this process. Other servers count from 1.
pub const LOCAL_SERVER: u16 = 0;
/// The timeout for scraping one server. A slower one is omitted from that scrape.
pub const SCRAPE_TIMEOUT: Duration = Duration::from_secs(1);

/// A server process that shares its port with others.
#[derive(Debug, Clone)]
pub struct Member {
    /// Its number, from 1.
    pub number: u16,
    /// The address that only this process listens on.
    pub address: SocketAddr,
    /// The process. `None`: it has ended, and will be started again.
    pub pid: Option<Pid>,
    /// Whether the process has reported that it is ready.
    pub serves: bool,
    pub restarts: u32,
}

/// The state of a server process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Does)]
pub enum ProcessState {
    /// The process is accepting requests.
    Serves,
    /// The process is starting, and is not listening yet.
    Starts,
    /// A signal has paused the process. Its clients hang until it resumes.
    StandsStill,
    /// The process has exited, and will be restarted.
    HasEnded,
}

impl Member {
    /// The state of the process.
    pub fn does(&self) -> ProcessState {
        match self.pid {
            None => ProcessState::HasEnded,
            Some(pid) if proc::is_stopped(pid) => ProcessState::StandsStill,
            Some(_) if self.serves => ProcessState::Serves,
            Some(_) => ProcessState::Starts,
        }
    }

    /// The body of its response to a GET. `None`: it does not serve, failed or timed out.
    async fn get(&self, path: &str, timeout: Duration) -> Option<Bytes> {
        if self.does() != ProcessState::Serves {
            return None;
        }
        let request =
            http_client::ask(http_client::connect_address(self.address), Method::GET, path);
        let (status, body) = time::timeout(timeout, request).await.ok()?.ok()?;
        (status == StatusCode::OK).then_some(body)
    }
}

/// The server processes that this process supervises, if any.
#[derive(Debug, Default)]
pub struct Fleet {
    supervisor: OnceLock<SocketAddr>,
    members: Mutex<BTreeMap<u16, Member>>,
}

impl Fleet {
    /// Makes this process the supervisor, which listens at this address.
    pub fn supervise(&self, address: SocketAddr) {
        self.supervisor.get_or_init(|| address);
    }

    /// The supervisor's address. `None` if this process is not a supervisor.
    pub fn supervisor(&self) -> Option<SocketAddr> {
        self.supervisor.get().copied()
    }

    pub fn note(&self, member: Member) {
        self.members.lock().insert(member.number, member);
    }

    pub fn members(&self) -> Vec<Member> {
        self.members.lock().values().cloned().collect()
    }

    /// Scrapes every server, omitting those that do not respond.
    pub async fn metrics(&self) -> Vec<(Member, String)> {
        let scrape = |member: Member| async move {
            let text = member.get("/metrics", SCRAPE_TIMEOUT).await?;
            Some((member, String::from_utf8_lossy(&text).into_owned()))
        };
        join_all(self.members().into_iter().map(scrape)).await.into_iter().flatten().collect()
    }

    /// Gets this JSON from every server that has started. `None` for one that does not respond.
    pub async fn gather<T: DeserializeOwned>(
        &self,
        path: &str,
        timeout: Duration,
    ) -> Vec<(Member, Option<T>)> {
        let started = self.members().into_iter().filter(|it| it.pid.is_some() && it.serves);
        let get = |member: Member| async move {
            let body = member.get(path, timeout).await;
            (member, body.and_then(|body| serde_json::from_slice(&body).ok()))
        };
        join_all(started.map(get)).await
    }
}

/// The metadata of the metric that shows which servers were scraped.
const UP_METRIC_HEADER: &str = "\
# HELP locklab_server_up Whether the process answered in time. If 0, its metrics are omitted.
# TYPE locklab_server_up gauge
";

/// Merges the servers' metrics, and reports which of `all` were scraped. Every series gets a
/// `server` label, because a sum would be wrong for most gauges.
pub fn merge_metrics(all: &[Member], texts: &[(Member, String)]) -> String {
    // The exposition format requires a metric's series to be contiguous, after its metadata.
    let mut metrics: BTreeMap<&str, (Vec<&str>, String)> = BTreeMap::new();
    for (Member { number, .. }, text) in texts {
        let mut metric = "";
        for line in text.lines().filter(|line| !line.is_empty()) {
            if let Some(comment) = line.strip_prefix("# ") {
                metric = comment.split(' ').nth(1).unwrap_or_default();
                let (comments, _) = metrics.entry(metric).or_default();
                if !comments.contains(&line) {
                    comments.push(line);
                }
                continue;
            }
            let (name, rest) = line.split_at(line.find(['{', ' ']).unwrap_or(line.len()));
            let (_, series) = metrics.entry(metric).or_default();
            // Writing to a string does not fail.
            match rest.strip_prefix('{') {
                Some(rest) => writeln!(series, "{name}{{server=\"{number}\",{rest}").ok(),
                None => writeln!(series, "{name}{{server=\"{number}\"}}{rest}").ok(),
            };
        }
    }
    let metrics = metrics.into_values();
    let metrics = metrics.map(|(comments, series)| format!("{}\n{series}\n", comments.join("\n")));
    let up = all.iter().map(|Member { number, .. }| {
        let is_up = texts.iter().any(|(it, _)| it.number == *number);
        format!("locklab_server_up{{server=\"{number}\"}} {}\n", u8::from(is_up))
    });
    metrics.chain([UP_METRIC_HEADER.to_owned()]).chain(up).collect()
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    #[test]
    fn series_keep_their_servers() {
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, 1));
        let member = |number| Member { number, address, pid: None, serves: true, restarts: 0 };
        let text = |sold| {
            let metric = format!("# HELP b Sold.\n# TYPE b counter\nb{{lock=\"safe\"}} {sold}\n");
            format!("{metric}\n# TYPE a gauge\na 1\n")
        };
        let all = [member(1), member(2), member(3)];
        let both = merge_metrics(&all, &[(member(1), text(3)), (member(2), text(4))]);
        let expected = [
            "# TYPE a gauge",
            "a{server=\"1\"} 1",
            "a{server=\"2\"} 1",
            "",
            "# HELP b Sold.",
            "# TYPE b counter",
            "b{server=\"1\",lock=\"safe\"} 3",
            "b{server=\"2\",lock=\"safe\"} 4",
        ];
        let (series, up) = both.split_once(UP_METRIC_HEADER).unwrap();
        assert_eq!(series.trim_end().lines().collect::<Vec<_>>(), expected);
        assert!(up.starts_with("locklab_server_up{server=\"1\"} 1\n"), "{up}");
        assert!(up.ends_with("locklab_server_up{server=\"3\"} 0\n"), "{up}");
    }
}
