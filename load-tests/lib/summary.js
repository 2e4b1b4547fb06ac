// The end of a run: one report, shown as a table for people, and on request as files: SUMMARY_JSON
// and SUMMARY_JUNIT for programs, SUMMARY_HTML for people who were not there.

import { ignoredNotes, misnamedProblem, text } from './config.js';
import { addedMetrics, checksOf, thresholdsOf } from './facts.js';
import { htmlOf } from './html.js';
import { junitOf } from './junit.js';
import { TREND_STATS, flagProblem, runId } from './run.js';
import { namedRows, textOf } from './text.js';
import { verdictOf } from './verdicts.js';

const SUMMARY_JSON = text('SUMMARY_JSON');
const SUMMARY_HTML = text('SUMMARY_HTML');
const SUMMARY_JUNIT = text('SUMMARY_JUNIT');

/**
 * What `handleSummary` returns. A script gives its `experiment` in words, the `url` that it tested, `facts` for
 * programs, and for people a `table` ({ header, rows }) and `notes`. Thresholds are null if k6 was told not to judge.
 * Optional: `passed`, `failed`, `inconclusive`, `untested`, `abortCause`, `isLoad` and `bottleneck` for `verdictOf`;
 * `winner()`, for a comparison that passed; `arrivals`; the lines on `failures`; the `checks` to list; and `server`, the members of the
 * report that only a Locklab server has.
 */
export function summary(data, {
  experiment, url, facts, table, notes = [], measured = facts.purchases > 0, checks = checksOf(data.root_group),
  passed, failed, inconclusive, untested, abortCause, isLoad, bottleneck, winner, arrivals, server, failures = [],
}) {
  const judged = thresholdsOf(data.metrics);
  const thresholds = judged.length > 0 ? judged : null;
  const crossed = thresholds && thresholds.filter(({ ok }) => !ok)
    .map(({ metric, threshold, value }) => ({ metric, threshold, value }));
  const verdict = verdictOf(data, {
    crossed, checks, measured, isLoad, bottleneck, passed, failed, inconclusive, untested,
    abortCause: (!measured && misnamedProblem()) || flagProblem() || abortCause,
  });
  const best = winner && verdict.startsWith('PASS') ? winner() : null;
  const report = {
    verdict,
    ...(winner ? { winner: best && best.name } : {}),
    experiment,
    ...(arrivals ? { arrivals } : {}),
    settings: [],
    added_latency: [],
    run_id: runId(),
    grafana_url: null,
    products_url: null,
    ...server,
    base_url: url,
    duration_ms: data.state.testRunDurationMs,
    ...facts,
    bottleneck: bottleneck?.cause ?? null,
    change: bottleneck?.change ?? null,
    others: (bottleneck?.others ?? []).map(({ cause, change }) => ({ cause, change })),
    checks,
    thresholds,
    crossed_thresholds: crossed,
    metrics: data.metrics,
  };
  const shown = {
    report,
    headlines: [verdict, ...(best ? [best.text] : []), ...failures],
    table: measured ? table : null,
    named: namedRows(checks, data.metrics, addedMetrics(data.metrics)),
    notes: [...notes, ...missingStats(data.options), ...ignoredNotes()],
  };
  const outputs = { stdout: `\n${textOf(shown)}` };
  if (SUMMARY_JSON) outputs[SUMMARY_JSON] = `${JSON.stringify(report, null, 2)}\n`;
  if (SUMMARY_HTML) outputs[SUMMARY_HTML] = htmlOf(shown);
  if (SUMMARY_JUNIT) outputs[SUMMARY_JUNIT] = junitOf(shown);
  return outputs;
}

/** k6 keeps no more of a trend than it was told to, here or by its own flag, which wins. */
function missingStats({ summaryTrendStats: kept }) {
  const missing = TREND_STATS.filter((it) => !kept.includes(it));
  return missing.length === 0 ? [] : [
    `Not available because of --summary-trend-stats or K6_SUMMARY_TREND_STATS: ${missing.join(', ')}.`,
  ];
}
