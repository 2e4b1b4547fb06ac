// The end of a run: one report, shown as a table for people, and on request as files: SUMMARY_JSON
// and SUMMARY_JUNIT for programs, SUMMARY_HTML for people who were not there.

import { bottleneckOf, cpuFacts } from './bottleneck.js';
import { tryAddedLatency } from './client.js';
import { LINK_URL, SHOWN_URL, ignoredNotes, misnamedProblem, text } from './config.js';
import { ENOUGH, factsOf, statistic, thresholdsOf } from './facts.js';
import { htmlOf } from './html.js';
import { junitOf } from './junit.js';
import { flagLoad, flagProblem } from './load-flags.js';
import { productPath } from './paths.js';
import { TREND_STATS, grafanaLink, runId } from './run.js';
import { allSettings } from './settings.js';
import { cellOf, counted, ms, percent, textOf } from './text.js';
import { untestedOf } from './untested.js';
import { verdictOf } from './verdicts.js';

const SUMMARY_JSON = text('SUMMARY_JSON');
const SUMMARY_HTML = text('SUMMARY_HTML');
const SUMMARY_JUNIT = text('SUMMARY_JUNIT');

/**
 * What `handleSummary` returns. A script gives its `experiment` in words, `facts` for programs, and
 * for people a `table` ({ header, rows }) and `notes`. Thresholds are null if k6 was told not to judge.
 * Optional: `passed`, `failed`, `inconclusive`, `untested` and `abortCause` for `verdictOf`; `winner()`, for a
 * comparison that passed; `arrivals`, and the `load` of a test of capacity; `product`, if the run has only one;
 * `endpoint`, if the server is not Locklab and so has no pages to link to.
 */
export function summary(data, {
  experiment, facts, table: whole, notes = [], measured = facts.purchases > 0,
  passed, failed, inconclusive, abortCause, winner, arrivals, load, product, endpoint, lock = facts.lock,
  untested = untestedOf(trialsOf(data.metrics, facts, lock)),
}) {
  const id = runId();
  const judged = thresholdsOf(data.metrics);
  const thresholds = judged.length > 0 ? judged : null;
  const crossed = thresholds && thresholds.filter(({ ok }) => !ok)
    .map(({ metric, threshold, value }) => ({ metric, threshold, value }));
  const hasDropped = statistic(data.metrics, 'dropped_iterations', {}, 'count') > 0;
  // Other scripts make their clients contend on purpose, and have a bottleneck only if their load fell behind.
  const bottleneck = load || hasDropped ? bottleneckOf(data.metrics, { lock, load }) : null;
  const verdict = verdictOf(data, {
    crossed, measured, load, bottleneck, passed, failed, inconclusive, untested,
    abortCause: (!measured && misnamedProblem()) || flagProblem() || abortCause,
  });
  const best = winner && verdict.startsWith('PASS') ? winner() : null;
  const report = {
    verdict,
    ...(winner ? { winner: best && best.name } : {}),
    experiment,
    ...(arrivals ? { arrivals } : {}),
    settings: allSettings(),
    added_latency: endpoint || !measured ? [] : addedLatency(data.state.testRunDurationMs),
    run_id: id,
    grafana_url: endpoint ? null : grafanaLink(id, facts.lock),
    products_url: endpoint ? null : productsLink(product, facts.lock),
    base_url: endpoint || SHOWN_URL,
    duration_ms: data.state.testRunDurationMs,
    ...facts,
    bottleneck: bottleneck && bottleneck.kind,
    ...(load ? cpuFacts(data.metrics, bottleneck) : {}),
    thresholds,
    crossed_thresholds: crossed,
    metrics: data.metrics,
  };
  const shown = {
    report,
    headlines: [verdict, ...(best ? [best.text] : [])],
    table: measured ? whole : null,
    notes: [
      ...(hasDropped ? [droppedNote(bottleneck)] : []), ...(bottleneck?.notes ?? []), ...shedNotes(data.metrics),
      ...notes, ...missingStats(data.options), ...ignoredNotes(),
    ],
  };
  const outputs = { stdout: `\n${textOf(shown)}` };
  if (SUMMARY_JSON) outputs[SUMMARY_JSON] = `${JSON.stringify(report, null, 2)}\n`;
  if (SUMMARY_HTML) outputs[SUMMARY_HTML] = htmlOf(shown);
  if (SUMMARY_JUNIT) outputs[SUMMARY_JUNIT] = junitOf(shown);
  return outputs;
}

/**
 * @param {object} metrics
 * @param {{rows?: object[]}} facts
 * @param {string} [lock]
 * @returns {import('./untested.js').Trial[]} None if this machine read no ledger, and so vouches for no lock.
 */
function trialsOf(metrics, { rows = [] }, lock) {
  const retry = allSettings()[0]?.retry;
  const compared = rows.filter((row) => row.lock || row.retry);
  const trials = compared.length > 0 ? compared : [factsOf(metrics)];
  // An expected oversell needs no caveat.
  return trials.filter(({ ledger }) => ledger?.audits_ok > 0).map((it) => ({ lock, retry, ...it }));
}

/**
 * What the server added to each round trip. `spike_ms` is that of the last spike, if it was during the run.
 * @param {number} durationMs
 * @returns {{backend: string, latency_ms: number, spike_ms: ?number}[]}
 */
function addedLatency(durationMs) {
  return tryAddedLatency().map(({ name, baseline_ms: baseline, last_spike: spike }) => (
    { backend: name, latency_ms: baseline, spike_ms: spike && spike.ends_in_ms > -durationMs ? spike.latency_ms : null }
  ));
}

/** The page of the one product, in the store of its strategy, or the list of recent products. */
function productsLink(product, lock) {
  if (!product) return `${LINK_URL}/products`;
  return `${LINK_URL}/products${productPath(product, lock)}`;
}

/**
 * @param {?object} bottleneck
 * @returns {string}
 */
function droppedNote(bottleneck) {
  if (flagLoad()) return 'The time ran out before all --iterations were done. Raise --duration.';
  const unexplained = ' No measurement shows why. More VUs (-e VUS=…) outlast a short stall of the server or of k6.';
  return `k6 dropped iterations because all VUs were busy.${bottleneck ? '' : unexplained}`;
}

/**
 * @param {object} metrics
 * @returns {string[]}
 */
function shedNotes(metrics) {
  const { shed } = factsOf(metrics).outcomes;
  return shed > 0 ? [`Locklab shed ${shed} of the purchases. The label \`reason\` of locklab_requests_shed_total says why.`] : [];
}

/** k6 keeps no more of a trend than it was told to, here or by its own flag, which wins. */
function missingStats({ summaryTrendStats: kept }) {
  const missing = TREND_STATS.filter((it) => !kept.includes(it));
  return missing.length === 0 ? [] : [
    `Not available because of --summary-trend-stats or K6_SUMMARY_TREND_STATS: ${missing.join(', ')}.`,
  ];
}

/** The summary of a run under one strategy: a line for each fact. `more` are lines of the script's own. */
export function summaryOfOne(data, { experiment, lock, facts = {}, more = [], ...rest }) {
  const all = factsOf(data.metrics);
  const starts = data.metrics.start_delay;
  const spread = starts ? starts.values.max - starts.values.min : null;
  return summary(data, {
    experiment: `${experiment}, lock=${lock}`,
    facts: { lock, ...all, start_spread_ms: spread, ...facts },
    table: { rows: [...lines(all, data.state.testRunDurationMs, spread), ...more] },
    ...rest,
  });
}

/** The summary of a script that buys nothing, and reads what others have sold. */
export function summaryOfLedgers(data, { experiment, lock, product, untested }) {
  const { ledger } = factsOf(data.metrics);
  return summary(data, {
    experiment: `${experiment}, lock=${lock}`,
    facts: { lock, ledger },
    table: { rows: ledgerLines(ledger) },
    measured: ledger !== null,
    product,
    untested,
  });
}

function ledgerLines(ledger) {
  const read = ledger || {};
  const known = (fact) => (read[fact] === undefined ? null : read[fact]);
  return [
    ['initial stock', known('initial')],
    ['units sold', known('sold')],
    ['units oversold', known('oversold')],
    ['lost updates', known('lost_updates')],
    ['audits passed', known('audits_ok'), ledger ? `of ${ledger.audits_read}` : ''],
  ];
}

function lines({ purchases, outcomes, ledger, latency_ms: latency, ...facts }, durationMs, spread) {
  if (purchases === 0) return [];
  const { sold, sold_out, busy, ...others } = outcomes;
  const named = Object.entries(others).filter(([, n]) => n > 0).map(([it, n]) => `${it} ${n}`);
  return [
    ['purchases', purchases, `in ${(durationMs / 1000).toFixed(1)} s`],
    ['sold', sold],
    ['sold_out', sold_out],
    ['busy', busy],
    ['other', purchases - sold - sold_out - busy, named.join(', ')],
    ['contention', percent(facts.contention), facts.contention === null ? '' : 'of purchases found the lock held, or queued'],
    ['retries', facts.retries, facts.retries > 0 ? `${cellOf(facts.retries_per_purchase)} per purchase` : ''],
    ['TTL violations', facts.ttl_violations],
    [],
    ...ledgerLines(ledger),
    [],
    ['latency p50', latency && ms(latency.p50, ' ms')],
    ...Object.entries(ENOUGH).map(([it, samples]) => [
      `latency ${it}`, latency && ms(latency[it], ' ms'), facts.decided < samples ? `under ${samples} samples` : '',
    ]),
    ['latency max', latency && ms(latency.max, ' ms'), `of ${counted(facts.decided, 'purchase')}`],
    ...(spread === null ? []
      : [['start spread', ms(spread, ' ms'), 'from the first request to the last']]),
  ];
}

/**
 * The summary of a run that compares: a row for each value of a tag, under columns of `columns.js`.
 * `row(facts, value)` may add facts of the script's own. `passed`, `failed` and `winner` get the rows.
 */
export function summaryOfMany(data, {
  experiment, tag, values, row = () => ({}), columns, passed, failed, winner, facts: more = {}, ...rest
}) {
  const rows = values.map((value) => {
    const facts = factsOf(data.metrics, { [tag]: value });
    return { [tag]: value, ...facts, ...row(facts, value) };
  });
  return summary(data, {
    experiment,
    facts: { purchases: statistic(data.metrics, 'purchases', {}, 'count'), ...more, rows },
    table: {
      header: [tag, ...columns.map(([title]) => title)],
      rows: rows.map((it) => [it[tag], ...columns.map(([, cell]) => cell(it))]),
    },
    ...rest,
    passed: passed && (() => passed(rows)),
    failed: failed && ((reasons) => failed(reasons, rows)),
    winner: winner && (() => winner(rows)),
  });
}
