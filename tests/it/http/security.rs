//! Protection against cross-site requests, and the security headers.

use tokio::task;

use crate::support::{
    browser::chromium,
    cpu_budget::{Share, reserve},
    locklab_server::Server,
    polling::until,
    static_site::site,
};

/// All the ways in which a page can have a request sent without asking anybody.
const PAGE: &str = r#"<!doctype html><title>Cats</title>
<img src="http://SERVER/reset?product=p&stock=99"><img src="http://SERVER/purchase?product=p">
<iframe src="http://SERVER/purchase?product=p&quantity=2"></iframe>
<iframe name="form"></iframe>
<form method="post" target="form" action="http://SERVER/purchase?product=p"></form>
<script>
  document.forms[0].submit();
  fetch('http://SERVER/reset?product=p&stock=98', {method: 'POST', mode: 'no-cors'});
</script>"#;

async fn browse(url: String) -> (String, String) {
    let load = move || chromium(&url, &["--dump-dom", "--virtual-time-budget=5000"]);
    task::spawn_blocking(load).await.unwrap()
}

/// A page on another port of the same host can neither buy nor reset; who types the URL can.
#[tokio::test]
async fn cross_site_requests_change_nothing() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    server.reset("p", 10).await;
    let address = server.url.replace("http://", "");
    let other_site = site(PAGE.replace("SERVER", &address)).await;
    browse(format!("http://{other_site}/")).await;
    let rejected = async |method: &str, route: &str| {
        let labels = format!(
            "http_request_method=\"{method}\",http_route=\"{route}\",\
             http_response_status_code=\"403\""
        );
        let series = format!("http_server_request_duration_seconds_count{{{labels}}}");
        server.metric(&series).await
    };
    until("all of them were refused", async || {
        let bought = rejected("GET", "/purchase").await;
        let reset = rejected("GET", "/reset").await;
        let posted = (rejected("POST", "/purchase").await, rejected("POST", "/reset").await);
        (bought, reset, posted) == (2.0, 1.0, (1.0, 1.0))
    })
    .await;
    let stock = server.get("/stock/p").await.json;
    assert_eq!((&stock["initial"], &stock["sold"]), (&10.into(), &0.into()));

    let (dom, _) = browse(format!("http://{address}/purchase?product=p")).await;
    assert!(dom.contains("\"outcome\":\"sold\""), "{dom}");
    assert_eq!(server.get("/stock/p").await.json["sold"], 1);
}

/// Every reply tells browsers what they may do with it, refusals included.
#[tokio::test]
async fn every_response_has_security_headers() {
    let server = Server::start(&[]);
    for path in ["/", "/livez", "/metrics", "/purchase", "/purchase?lock=no", "/nowhere"] {
        let reply = server.get(path).await;
        assert_eq!(reply.header("x-content-type-options"), "nosniff", "{path}");
        assert_eq!(reply.header("cross-origin-resource-policy"), "same-origin", "{path}");
        assert!(reply.header("content-security-policy").starts_with("default-src 'none'; "));
    }
    let request = server.request(reqwest::Method::GET, "/stock/p").header("host", "evil.example");
    let reply = server.exchange(request).await.with_status(403);
    assert_eq!(reply.header("x-content-type-options"), "nosniff");
    assert!(reply.text.contains("--allowed-hosts"), "{}", reply.text);
}
