//! The banner, which says at startup where the server and its backends are.

use std::{
    io::{self, IsTerminal, Write},
    net::SocketAddr,
};

use crate::{http::multi_process::Member, lab::HttpLab};
use locklab_cli::Config;
use locklab_lab::http_client;

/// Prints the address of the server, and those of all servers behind it, if there are several. Only
/// a terminal gets the passwords of embedded servers, because other output ends up in logs.
pub(super) fn announce(config: &Config, lab: &HttpLab, address: SocketAddr) {
    let url = format!("http://{}", http_client::connect_address(address));
    let mut banner = format!("Locklab {} on {url}\n", env!("CARGO_PKG_VERSION"));
    let with_passwords = backends(config, lab, str::to_owned);
    if io::stdout().is_terminal() {
        banner += &with_passwords;
    } else {
        banner += &backends(config, lab, mask_passwords);
        match lab.save_passwords(&with_passwords) {
            Some(Ok(file)) => banner += &format!("  passwords {}\n", file.display()),
            Some(Err(error)) => tracing::warn!(%error, "could not save the embedded servers' URLs"),
            None => {}
        }
    }
    if !config.latency.is_empty() {
        banner += &format!("Adds latency to each round trip: {}\n", config.latency.describe());
    }
    for Member { number, address, pid, .. } in lab.fleet().members() {
        let address = http_client::connect_address(address);
        let pid = pid.map(|pid| format!(", process {pid}")).unwrap_or_default();
        banner += &format!("  server {number:<2} http://{address}{pid}\n");
    }
    if let Some(address) = lab.fleet().supervisor().map(http_client::connect_address) {
        banner += &format!("  all       http://{address}/live shows all processes\n");
    }
    // Errors are ignored: they only mean that the output is closed.
    writeln!(io::stdout(), "{banner}  try       curl '{url}/purchase?lock=safe'").ok();
}

/// The lines about the backends. `show` formats the address of an embedded one.
fn backends(config: &Config, lab: &HttpLab, show: fn(&str) -> String) -> String {
    let mut lines = String::new();
    for (backend, location) in &lab.servers {
        let name = <&str>::from(backend);
        let location = match lab.embedded_version(*backend) {
            Some(version) => format!("{} (embedded {version}; stops with Locklab)", show(location)),
            None => location.clone(),
        };
        lines += &format!("  {name:<9} {location}\n");
        if config.restarts_fencing_tokens(*backend) {
            let advice = format!("reset products previously sold with lock={name}");
            lines += &format!("            fencing tokens have restarted, so {advice}\n");
        }
    }
    lines
}

/// Masks each `:password@` in the addresses of embedded servers, whose passwords are hexadecimal.
fn mask_passwords(addresses: &str) -> String {
    let mask = |part: &str| match part.strip_suffix('@').and_then(|it| it.rsplit_once(':')) {
        Some((before, _)) => format!("{before}:***@"),
        None => part.to_owned(),
    };
    addresses.split_inclusive('@').map(mask).collect()
}
