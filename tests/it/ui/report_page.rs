//! The HTML report in a browser: self-contained, with legible charts.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::Value;

use crate::support::{
    binary::{command, measured, output, text},
    browser::{Browser, chromium},
    cpu_budget::{Share, reserve},
    repository::{PYTHON, ROOT},
    sample_report,
};

/// Looks at the page from within, and writes down what there is to see.
const INSPECT: &str = r#"<script>
const seen = { pictures: 0, flat: [], clipped: [], overlapping: [], references: [] };
document.querySelectorAll('details').forEach(it => { it.open = true; });
for (const picture of document.querySelectorAll('svg')) {
  // A browser shows one of two drawings: that for wide screens, or that for telephones.
  if (!picture.checkVisibility()) continue;
  seen.pictures += 1;
  const name = (picture.querySelector('title') || {}).textContent;
  const box = picture.getBoundingClientRect();
  if (!name || box.width <= 0 || box.height <= 0) seen.flat.push(String(name));
  const texts = [...picture.querySelectorAll('text')].map(text => {
    const { left, right, top, bottom } = text.getBoundingClientRect();
    return { left, right, top, bottom, words: text.textContent.trim() };
  });
  for (const [index, text] of texts.entries()) {
    if (text.left < box.left - 1 || text.right > box.right + 1
        || text.top < box.top - 1 || text.bottom > box.bottom + 1)
      seen.clipped.push(`${name}: ${text.words}`);
    for (const bar of picture.querySelectorAll('rect.bar')) {
      const { left, right, top, bottom } = bar.getBoundingClientRect();
      // A single letter is a symbol, and belongs on its bar.
      if (text.words.length > 1 && text.left < right - 1 && left < text.right - 1
          && text.top < bottom - 2 && top < text.bottom - 2)
        seen.overlapping.push(`${name}: ${text.words} / a bar`);
    }
    for (const other of texts.slice(index + 1)) {
      // Lines are a bit higher than their letters.
      if (text.left < other.right - 1 && other.left < text.right - 1
          && text.top < other.bottom - 4 && other.top < text.bottom - 4)
        seen.overlapping.push(`${name}: ${text.words} / ${other.words}`);
    }
  }
}
for (const element of document.querySelectorAll('[src], [href], link, iframe, object, embed'))
  // Links load nothing, and the logo is in the file.
  if (!element.matches('a, base, [src^="data:"], [href^="data:"]'))
    seen.references.push(element.outerHTML);
for (const entry of performance.getEntriesByType('resource')) seen.references.push(entry.name);
for (const style of document.querySelectorAll('style'))
  if (/url\(|@import/.test(style.textContent)) seen.references.push(style.textContent);
const result = document.createElement('pre');
result.id = 'seen';
result.textContent = JSON.stringify(seen);
document.body.append(result);
</script>"#;

fn url(page: &Path) -> String {
    format!("file://{}", page.display())
}

/// What there is to see on a page, and what its console says.
fn inspect(page: &Path) -> (Value, Vec<String>) {
    let copy = page.with_extension("looked-at.html");
    let text = fs::read_to_string(page).unwrap();
    fs::write(&copy, text.replace("</body>", &format!("{INSPECT}</body>"))).unwrap();
    let (dom, log) = chromium(&url(&copy), &["--dump-dom"]);
    fs::remove_file(&copy).unwrap();
    let (_, findings) =
        dom.split_once(r#"<pre id="seen">"#).unwrap_or_else(|| panic!("{dom}\n{log}"));
    let (findings, _) = findings.split_once("</pre>").unwrap();
    let findings = findings.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    let console = log.lines().filter(|line| line.contains("CONSOLE")).map(str::to_owned).collect();
    (serde_json::from_str(&findings).unwrap(), console)
}

/// Kept in the target folder, for inspection.
fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

fn assert_legible(page: &Path, pictures: usize) {
    let (findings, console) = inspect(page);
    assert_eq!(console, [""; 0]);
    assert_eq!(findings["pictures"], pictures, "{findings:#}");
    for defect in ["flat", "clipped", "overlapping", "references"] {
        assert_eq!(findings[defect], Value::Array(Vec::new()), "{defect}");
    }
}

/// Every kind of picture can be read, whether there is little to see or much.
#[tokio::test]
#[ignore = "slow"]
async fn charts_are_legible() {
    let _cpu = reserve(Share::Core).await;
    let page = file("report-pictures.html");
    let report = sample_report::report();
    fs::write(&page, locklab_report::html::page(&report)).unwrap();
    assert_legible(&page, report.parts.iter().map(|part| part.pictures.len()).sum());
}

/// Programs may draw a part of a report on a page of their own.
#[test]
fn report_parts_render_alone() {
    let report = sample_report::report();
    for part in &report.parts {
        let drawn = locklab_report::html::section(&report, part).into_string();
        assert!(drawn.contains(&locklab_report::html::checks(&report, part).into_string()));
        for picture in &part.pictures {
            let card = locklab_report::html::card(picture).into_string();
            assert!(drawn.contains(&card));
            if let locklab_report::Picture::Timeline(timeline) = picture {
                assert!(card.contains(&locklab_report::html::moments(timeline).into_string()));
            }
        }
    }
}

/// The same of what scenarios have really found.
#[tokio::test]
#[ignore = "slow"]
async fn scenario_reports_are_legible() {
    let _cpu = reserve(Share::Core).await;
    for (name, flags, code, pictures) in [
        ("oversell", &["--lock=none,safe", "--concurrency=40", "--ttl=60s"][..], 1, 4),
        ("retry", &["--concurrency=6", "--stock=3", "--max-retries=3"], 0, 2),
        ("crash", &["--ttl-edge", "--ttl=300ms", "--work=600ms", "--lock=safe,fenced"], 0, 2),
    ] {
        let page = file(&format!("report-{name}.html"));
        let flags = [&[name], flags, &["--quiet", "--html", page.to_str().unwrap()]].concat();
        let output = measured(command(&flags)).await;
        let stderr = text(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{name}: {stderr}");
        assert_legible(&page, pictures);
        let text = fs::read_to_string(&page).unwrap();
        let check = if code == 0 { ">as expected<" } else { ">FAIL<" };
        assert!(text.contains(check), "{name}");
        assert!(text.contains("Redis 7") || text.contains("Valkey"), "{name}");
        // The colour is that of what the lock did, whether or not that was to be shown.
        let has_oversold = text.contains("<strong class=\"wrong\">Oversold by ");
        assert_eq!(name != "retry", has_oversold, "{name}");
        assert_eq!(name == "retry", !text.contains(">oversold</text>"), "{name}");
    }
}

/// Each layout of a report is usable on a desktop and on a phone, in both themes.
#[tokio::test]
#[ignore = "slow"]
async fn every_layout_is_usable() {
    let script = format!("{ROOT}/checkers/fixtures/locks/handwritten.py");
    let worker = ["env", "TTL_MS=2000", PYTHON, "-IS", &script, "get_then_del"];
    let browser = Browser::start().await;
    for (name, flags) in [
        ("check", &[&["--only=late-release", "--"], &worker[..]].concat()[..]),
        ("advise", &["--holders=3"]),
        ("compare", &["--lock=none,safe", "--retry=jitter", "--duration=50ms", "--runs=1"]),
        ("compare", &["--lock=safe,atomic", "--rate=50,400", "--work=9ms", "--duration=200ms"]),
        (
            "compare",
            &["--lock=safe", "--rate=50", "--ttl=2ms,9s", "--work=9ms", "--duration=200ms"],
        ),
        ("deadlock", &["--ttl=500ms"]),
    ] {
        let page = file(&format!("layout-{name}.html"));
        fs::remove_file(&page).ok();
        // The layout must be usable whatever the checks found.
        output(command(&[&[name, "--html", page.to_str().unwrap()], flags].concat())).await;
        browser.assert_usable_at("", &url(&page)).await;
        browser.eval("document.querySelectorAll('details').forEach(it => it.open = true)").await;
        browser.set_viewport(390, false).await;
        browser.assert_usable(&format!("{name}, unfolded")).await;
    }
}

/// What the test looks for, it finds.
#[tokio::test]
#[ignore = "slow"]
async fn illegible_page_is_detected() {
    let _cpu = reserve(Share::Core).await;
    let page = file("report-illegible.html");
    let text = r#"<!DOCTYPE html><html><body><img src="nowhere.png" alt="">
        <svg width="100" height="40" viewBox="0 0 100 40"><title>bad</title>
        <text x="60" y="20">far too long for this</text><text x="70" y="22">over it</text></svg>
        <svg width="0" height="0"></svg><script>console.error("oh")</script></body></html>"#;
    fs::write(&page, text).unwrap();
    let (findings, console) = inspect(&page);
    assert!(console.iter().any(|line| line.contains("oh")), "{console:?}");
    for defect in ["flat", "clipped", "overlapping", "references"] {
        assert_ne!(findings[defect], Value::Array(Vec::new()), "{defect}: {findings:#}");
    }
}
