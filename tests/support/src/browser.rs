//! Drives Debian's Chromium over WebDriver.

use std::{
    fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::Path,
    process::{Child, Command, Stdio},
};

use base64::{Engine, prelude::BASE64_STANDARD};
use serde_json::{Value, json};
use tempfile::TempDir;
use thirtyfour::{
    BrowserLogEntry, ChromiumLikeCapabilities, DesiredCapabilities, Key, LoggingPrefsLogLevel,
    WebDriver, error::WebDriverResult,
};
use tokio::sync::SemaphorePermit;

use crate::{
    binary::text,
    cpu_budget::{Share, reserve},
    polling::until,
    port::Port,
    repository::ROOT,
};

/// A script that lists the legibility and usability defects of a page.
pub const FIND_DEFECTS: &str = include_str!("browser/look.js");
/// Stops live updates, as hiding the tab does.
const FREEZE: &str = "
    Object.defineProperty(document, 'hidden', { value: true });
    document.dispatchEvent(new Event('visibilitychange'));";
/// Counts the controls that are shown and can be used, from the top to the bottom.
const CONTROLS: &str = "
    const controls = 'a[href], button, input:not([type=hidden]), select, summary';
    window.controls = [...document.querySelectorAll(controls)]
        .filter(it => !it.disabled && it.checkVisibility({ visibilityProperty: true }));
    return window.controls.length;";
/// Which of them has the focus, and how that is shown.
const FOCUSED: &str = "
    const here = document.activeElement;
    const { outlineStyle: outline } = getComputedStyle(here);
    return { number: window.controls.indexOf(here), outline, is: here.outerHTML.slice(0, 200) };";

/// A browser with a fresh profile. It reserves a core, and exits on drop.
pub struct Browser {
    pub driver: WebDriver,
    process: Child,
    port: Port,
    /// Chromium leaves folders behind in its temporary directory.
    _temp_dir: TempDir,
    _cpu: SemaphorePermit<'static>,
}

impl Drop for Browser {
    fn drop(&mut self) {
        // The library would wait for an answer on a connection that is no longer polled.
        self.driver.clone().leak().ok();
        let session = format!("DELETE /session/{}", self.driver.session_id());
        for request in [session.as_str(), "GET /shutdown"] {
            let mut stream = TcpStream::connect(("127.0.0.1", self.port.number())).unwrap();
            let head =
                format!("{request} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            stream.write_all(head.as_bytes()).unwrap();
            // There is an answer when it is done.
            stream.read_exact(&mut [0; 1]).ok();
        }
        self.process.wait().unwrap();
    }
}

/// Starts chromedriver, and waits until it listens. With port 0, it would choose a port that is
/// free for IPv6, and exit if that is taken for IPv4.
fn driver(port: &Port, temp_dir: &Path) -> Child {
    let mut command = Command::new("chromedriver");
    command.env("TMPDIR", temp_dir);
    command.arg(format!("--port={}", port.number())).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut process = command.spawn().expect("`make install-test` installs chromium-driver");
    let mut lines = BufReader::new(process.stdout.take().unwrap()).lines().map_while(Result::ok);
    assert!(lines.any(|line| line.contains("started successfully")), "chromedriver has exited");
    // Read, so that the pipe never fills up.
    std::thread::spawn(move || lines.for_each(drop));
    process
}

impl Browser {
    pub async fn start() -> Self {
        let cpu = reserve(Share::Core).await;
        let port = Port::take();
        let temp_dir = tempfile::tempdir().unwrap();
        let process = driver(&port, temp_dir.path());
        let mut capabilities = DesiredCapabilities::chrome();
        for argument in
            ["--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage"]
        {
            capabilities.add_arg(argument).unwrap();
        }
        for log in ["browser", "performance"] {
            capabilities.set_logging_prefs(log, LoggingPrefsLogLevel::All).unwrap();
        }
        let url = format!("http://127.0.0.1:{}", port.number());
        let driver = WebDriver::new(&url, capabilities).await.unwrap();
        Self { driver, process, port, _temp_dir: temp_dir, _cpu: cpu }
    }

    /// Opens a page, and waits until it has loaded. ChromeDriver's own command may return as soon
    /// as the response begins, and keys that are pressed then are lost.
    pub async fn open(&self, url: &str) {
        self.eval("window.isPreviousPage = true").await;
        self.driver.goto(url).await.unwrap();
        self.wait_for(&format!("{url} has loaded"), "!window.isPreviousPage").await;
    }

    /// Waits until an expression is true. It has no value while the browser navigates.
    pub async fn wait_for(&self, context: &str, expression: &str) {
        let script = format!("return {expression}");
        until(context, async || self.try_eval(&script).await.is_ok_and(|value| value == true))
            .await;
    }

    /// Waits until the page contains a text, or no longer does.
    pub async fn wait_for_text(&self, text: &str, is_shown: bool) {
        let shows = format!("document.querySelector('main').textContent.includes({text:?})");
        let description = format!("{text:?} is shown: {is_shown}");
        self.wait_for(&description, &format!("{shows} === {is_shown}")).await;
    }

    /// The text of each element that matches a CSS selector.
    pub async fn texts(&self, selector: &str) -> Vec<String> {
        let script = format!(
            "return [...document.querySelectorAll({selector:?})].map(it => it.textContent)"
        );
        serde_json::from_value(self.eval(&script).await).unwrap()
    }

    /// Clicks the first element that matches a CSS selector, as soon as there is one. A script
    /// clicks, because a live update may replace the element at any time.
    pub async fn click(&self, selector: &str) {
        let element = format!("document.querySelector({selector:?})");
        self.wait_for(&format!("{selector} exists"), &format!("{element} !== null")).await;
        self.eval(&format!("{element}.click()")).await;
    }

    /// Sets the viewport width, and the light or dark theme.
    pub async fn set_viewport(&self, width: u32, is_dark: bool) {
        let tools = self.driver.cdp();
        let size = json!({
            "width": width, "height": 900, "deviceScaleFactor": 1, "mobile": false,
        });
        let size = tools.send_raw("Emulation.setDeviceMetricsOverride", size);
        size.await.unwrap();
        let scheme = if is_dark { "dark" } else { "light" };
        // Races are then shown as they ended, and do not play.
        let reduced_motion = json!({"name": "prefers-reduced-motion", "value": "reduce"});
        let scheme = json!({"name": "prefers-color-scheme", "value": scheme});
        let features = json!({"features": [scheme, reduced_motion]});
        tools.send_raw("Emulation.setEmulatedMedia", features).await.unwrap();
    }

    /// Takes a screenshot of this height for the documentation.
    pub async fn screenshot(&self, url: &str, height: u32, name: &str) {
        self.set_viewport(1280, false).await;
        self.open(url).await;
        let clip = json!({"x": 0, "y": 0, "width": 1280, "height": height, "scale": 1});
        let options = json!({"clip": clip, "captureBeyondViewport": true});
        let screenshot =
            self.driver.cdp().send_raw("Page.captureScreenshot", options).await.unwrap();
        let screenshot = BASE64_STANDARD.decode(screenshot["data"].as_str().unwrap()).unwrap();
        fs::write(format!("{ROOT}/docs/images/{name}.png"), screenshot).unwrap();
    }

    /// Evaluates a script once the page has loaded. After a click, it may still be loading.
    pub async fn eval(&self, script: &str) -> Value {
        self.try_eval(script).await.unwrap()
    }

    async fn try_eval(&self, script: &str) -> WebDriverResult<Value> {
        let script = format!(
            "const run = () => {{ {script}\n}};\
             const loaded = () => new Promise(done => addEventListener('load', done));\
             return document.readyState === 'complete' ? run() : loaded().then(run);"
        );
        Ok(self.driver.execute(script, Vec::new()).await?.json().clone())
    }

    /// Fails if anything on the page is illegible or unusable.
    pub async fn assert_usable(&self, context: &str) {
        let defects = self.eval(FIND_DEFECTS).await;
        for (defect, elements) in defects.as_object().unwrap() {
            assert_eq!(elements, &json!([]), "{context}: {defect}");
        }
    }

    /// Opens a page, and checks its usability at desktop and phone width, in both themes.
    pub async fn assert_usable_at(&self, server: &str, path: &str) {
        // Before the page loads, so that no race begins to play.
        self.set_viewport(1280, false).await;
        self.open(&format!("{server}{path}")).await;
        for (width, is_dark) in [(1280, false), (1280, true), (390, false), (390, true)] {
            self.set_viewport(width, is_dark).await;
            let theme = if is_dark { " by night" } else { "" };
            self.assert_usable(&format!("{path} at {width} px{theme}")).await;
        }
    }

    /// Fails unless the keyboard reaches every control in document order, with a visible focus. The
    /// page must be freshly opened.
    pub async fn assert_keyboard_accessible(&self, context: &str) {
        // An update would replace controls that were already counted.
        self.eval(FREEZE).await;
        let all = self.eval(CONTROLS).await.as_u64().unwrap();
        let mut reached = 0;
        let mut presses = 0;
        while reached < all {
            self.driver.action_chain().send_keys(Key::Tab).perform().await.unwrap();
            presses += 1;
            assert!(presses < 2 * all + 20, "{context}: {reached} of {all} controls are reached");
            let focused = self.eval(FOCUSED).await;
            // What can be scrolled has the focus in between, and is no control.
            let Some(number) = focused["number"].as_u64() else { continue };
            assert_eq!(
                (number, &focused["outline"]),
                (reached, &json!("solid")),
                "{context}: {focused}"
            );
            reached += 1;
        }
    }

    /// Fails on any console message, or any request to another host.
    pub async fn assert_no_console_or_external_requests(&self, server: &str) {
        let console = self.driver.browser_log().await.unwrap();
        assert!(console.is_empty(), "{console:?}");
        let events = self.driver.get_log("performance").await.unwrap();
        let urls: Vec<String> = events.iter().filter_map(requested).collect();
        assert!(urls.iter().any(|url| url.starts_with(server)), "{urls:?}");
        let is_external = |url: &&String| !url.starts_with(server) && url.starts_with("http");
        assert_eq!(urls.iter().find(is_external), None);
    }
}

/// The target of a request event.
fn requested(event: &BrowserLogEntry) -> Option<String> {
    let event: Value = serde_json::from_str(&event.message).ok()?;
    let message = &event["message"];
    (message["method"] == "Network.requestWillBeSent")
        .then(|| message["params"]["request"]["url"].as_str().unwrap_or_default().to_owned())
}

/// Runs Chromium with a fresh profile. The caller reserves a core.
pub fn chromium(url: &str, arguments: &[&str]) -> (String, String) {
    let profile = tempfile::tempdir().unwrap();
    let mut browser = Command::new("chromium");
    browser.args(["--headless", "--no-sandbox", "--disable-gpu", "--enable-logging=stderr"]);
    // Shared memory is scarce in containers.
    browser.args(["--disable-dev-shm-usage", "--no-first-run", "--hide-scrollbars"]);
    browser.arg(format!("--user-data-dir={}", profile.path().display()));
    browser.args(arguments).arg(url);
    let output = browser.output().expect("`make install-test` installs chromium");
    let out = text(&output.stdout);
    let log = text(&output.stderr);
    assert!(output.status.success(), "{log}");
    (out, log)
}
