// The first line of a summary: PASS or FAIL, and why.

import exec from 'k6/execution';

import { isSet } from './config.js';
import { factsOf, statistic, thresholdsOf } from './facts.js';
import { flagLoad, isShare, secondsOf } from './run.js';
import { NOTHING_JUDGED, NOTHING_MEASURED, cellOf, counted, ms, percent } from './text.js';

export const NO_RECOVERY = 'no client bought again after an outage';
const REASONS_MAX = 3;
/** The thresholds that no load excuses. */
const CORRECTNESS = /^(units_oversold|lost_updates|audits_ok|exceptions)\b/;
/** An arrival-rate scenario ends with its last iteration, slightly before its duration. */
const EARLY_END_S = 2;

/**
 * @param {number} ratio
 * @param {number} limit
 * @returns {string} A percentage that is not rounded up to the limit that it missed.
 */
function shareBelow(ratio, limit) {
  return parseFloat(percent(ratio)) < 100 * limit ? percent(ratio) : `${Math.floor(1e5 * ratio) / 1e3}%`;
}

/** Why a run is inconclusive, by the metric whose threshold it crossed. */
const DOUBTS = {
  missed_races: (lock) => `\`${lock}\` lost no update${lock === 'none' ? '' : ' in several processes'}` +
    ', so its purchases never overlapped. Raise DELAY, or the load on each product',
  queued_races: () => 'with `fifo`, the purchases of one process take turns, so the lock was not tested. ' +
    'Use another RETRY, or start the server with --servers 2',
  collisions: () => 'no purchase met another while there was stock, so the lock was not tested. Raise DELAY or VUS',
  unrecorded_races: () => 'the server has too few records to show that purchases met while there was stock. ' +
    'Start it with a larger --history',
  latency_samples: (_, { threshold, value }) => `a limit on that percentile of the latency needs ${threshold.split('>=')[1]} purchases, ` +
    `but only ${value} were measured. Raise the rate or the duration`,
};

/** What a crossed threshold means, by metric, most important first. */
const REASONS = {
  units_oversold: (n) => `${n} oversold`,
  lost_updates: (n) => counted(n, 'lost update'),
  sales_gone: (n) => `${counted(n, 'confirmed sale')} lost`,
  exceptions: (n) => `${counted(n, 'iteration')} threw an exception`,
  promise_kept: () => 'guarantee not met',
  deadlocks: (n) => `${counted(n, 'cart')} waited a whole TTL for a lock, as in a deadlock`,
  recoveries: (n, threshold) => `the next purchase succeeded in time after ${n} of ${counted(Number(threshold.split('==')[1]), 'crash', 'crashes')}`,
  recovery_time: (time) => `recovery took ${ms(time, ' ms')}`,
  audits_ok: (_, __, { ledger }) => (ledger ? 'audit failed' : 'the ledger was not read'),
  sold_share: (ratio, threshold) => {
    const limit = Number(threshold.split('>=')[1]);
    return `${shareBelow(ratio, limit)} of clients ` +
      (isSet('MIN_SOLD') ? 'bought while there was stock, below MIN_SOLD' : `were served, below the default MIN_SOLD of ${percent(limit)}`);
  },
  http_req_failed: (ratio) => `${percent(ratio)} of requests failed`,
  purchase_latency: (time, threshold) => `latency missed ${threshold} with ${ms(time, ' ms') ?? 'n/a'}`,
  slow_purchases: (n) => counted(n, 'slow purchase'),
  dropped_iterations: (n) => counted(n, 'dropped arrival'),
  late_arrivals: (ratio) => `k6 was late for ${percent(ratio)} of its arrivals`,
  units_sold: (n) => `${n ?? 'none'} sold`,
  checks: (ratio, _, { checks }) => {
    const names = checks.filter(({ fails }) => fails > 0).map(({ name }) => `"${name}"`);
    return `${percent(1 - ratio)} of checks failed: ${[...new Set(names)].join(', ')}`;
  },
  ttl_violations: (n) => counted(n, 'TTL violation'),
  expiry_tested: () => 'no expiry was put to the test',
  failovers_survived: () => NO_RECOVERY,
  server_memory_growth_bytes: (bytes) => `memory grew by ${cellOf(bytes / 2 ** 20)} MB`,
  server_open_fds_growth: (n) => `open files grew by ${n}`,
  vus_done: () => 'not every VU finished',
  judged: () => 'not every strategy was checked',
};

/**
 * @param {{metric: string, threshold: string, value: ?number}} crossed
 * @returns {string | undefined} Why the run tested too little, if that is all that the threshold shows.
 */
function doubtOf(crossed) {
  const [, name, lock] = crossed.metric.match(/^(\w+)(?:\{lock:(.*)\})?/);
  return DOUBTS[name]?.(lock, crossed);
}

/**
 * Whether the run failed only because k6 was late, or allowed too few purchases in flight. That is no result about the server.
 * @param {object} metrics
 * @param {?{cause: string, lateness?: string}} [bottleneck]
 * @returns {boolean}
 */
export function measuredOnlyK6(metrics, bottleneck) {
  const isExcused = ({ metric }) => (bottleneck.lateness ? !CORRECTNESS.test(metric) : metric === 'dropped_iterations');
  return bottleneck?.cause === 'generator' && thresholdsOf(metrics).every((it) => it.ok || isExcused(it) || doubtOf(it));
}

/** The crossed thresholds in words. */
function reasonsOf(crossed, metrics, checks) {
  const { ledger } = factsOf(metrics);
  const order = Object.keys(REASONS);
  // Too few overlaps are a reason for INCONCLUSIVE, and never one for FAIL.
  const isReason = (threshold) => !doubtOf(threshold) && threshold.metric !== 'mistake_overlaps';
  const all = crossed.filter(isReason).map(({ metric, threshold, value }) => {
    const [, name, tags] = metric.match(/^(\w+)(?:\{(.*)\})?$/);
    if (!REASONS[name]) {
      return { name, rank: order.length, text: `${metric} is ${cellOf(value)}, expected ${threshold}` };
    }
    const where = tags ? ` (${tags.replace(/:/g, '=')})` : '';
    return { name, rank: order.indexOf(name), text: REASONS[name](value, threshold, { ledger, checks }) + where };
  });
  // Omit what follows from an oversell, or from lost updates.
  const has = (metric) => all.some(({ name }) => name === metric);
  const implied = has('units_oversold') ? ['lost_updates', 'audits_ok', 'units_sold'] : [];
  if (has('lost_updates')) implied.push('audits_ok');
  // Without a ledger, the number of units sold is unknown.
  if (!ledger && has('audits_ok')) implied.push('units_sold');
  const reasons = all.filter(({ name }) => !implied.includes(name));
  reasons.sort((a, b) => a.rank - b.rank);
  const more = reasons.length - REASONS_MAX;
  const shown = reasons.slice(0, REASONS_MAX).map(({ text }) => text);
  return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

/** The buyers who got nothing although units were left. */
export function turnedAway({ ledger, purchases, outcomes }) {
  // Of several products, some may be sold out.
  const hasStockLeft = ledger && ledger.sold < ledger.initial && (ledger.audits_read === 1 || outcomes.sold_out === 0);
  return hasStockLeft ? purchases - outcomes.sold - outcomes.unavailable - outcomes.error : 0;
}

/** What a passing run sold, according to the ledgers. */
export function salesOf(metrics) {
  const facts = factsOf(metrics);
  const { ledger, decided } = facts;
  const buyers = turnedAway(facts);
  const unserved = buyers > 0 ? `; ${buyers} of ${counted(facts.purchases, 'buyer')} turned away with stock left` : '';
  if (ledger) return `${ledger.sold} of ${ledger.initial} sold, none oversold${unserved}`;
  return `${counted(decided, 'purchase')} on this machine; verdict.js checks for overselling`;
}

/**
 * The end of a sustained load's verdict. Latency and throughput look good if most clients get nothing.
 * @param {object} metrics
 * @returns {string}
 */
function turnedAwayOf(metrics) {
  const facts = factsOf(metrics);
  const { purchases, outcomes: { sold, sold_out: soldOut, unavailable, error } } = facts;
  const count = purchases - sold - soldOut - unavailable - error;
  if (count === 0) return '';
  return `; ${count} of ${counted(purchases, 'purchase')} (${percent(count / purchases)}) turned away` +
    `${turnedAway(facts) > 0 ? ' with stock left' : ''}`;
}

/** The same as `salesOf` for a sustained load, whose stock is only there not to run out. */
export function salesUnderLoadOf(metrics) {
  const { ledger } = factsOf(metrics);
  return `${ledger ? `${counted(ledger.sold, 'unit')} sold, none oversold` : salesOf(metrics)}${turnedAwayOf(metrics)}`;
}

/** The scheduled length of the load; 0 for scenarios that count iterations. */
function plannedSeconds() {
  const ends = Object.values(exec.test.options.scenarios).map(({ startTime, duration, stages }) => {
    const parts = [startTime, duration, ...(stages || []).map((stage) => stage.duration)];
    return parts.reduce((sum, part) => sum + secondsOf(part), 0);
  });
  return Math.max(...ends);
}

/**
 * `crossed` is null if thresholds are disabled. A script may supply the text after PASS and FAIL:
 * `passed()` and `failed(reasons)`. If `inconclusive(reasons)` returns a text, the run is not a failure.
 * `untested` says what a pass has not shown.
 */
export function verdictOf({ metrics, state }, {
  crossed, checks, measured, isLoad, bottleneck, abortCause, passed, failed, inconclusive, untested,
}) {
  const count = (name) => statistic(metrics, name, {}, 'count');
  if (abortCause || count('aborts') > 0) return `ABORTED: ${abortCause || 'see k6\'s log for the cause'}`;
  const doubt = crossed?.length > 0 && inconclusive?.(reasonsOf(crossed, metrics, checks));
  if (doubt) return `INCONCLUSIVE: ${doubt}`;
  if (!measured && count('exceptions') === 0) return `FAIL: ${NOTHING_MEASURED}`;
  if (!crossed) return NOTHING_JUDGED;
  const limit = bottleneck ? `; limited by ${bottleneck.name}` : '';
  if (crossed.length > 0) {
    if (crossed.every(doubtOf)) return `INCONCLUSIVE: ${doubtOf(crossed.at(-1))}`;
    const reasons = reasonsOf(crossed, metrics, checks);
    if (measuredOnlyK6(metrics, bottleneck)) return `INCONCLUSIVE: ${bottleneck.lateness ?? reasons}${limit}`;
    const unserved = isLoad && !crossed.some(({ metric }) => metric === 'sold_share') ? turnedAwayOf(metrics) : '';
    return `FAIL: ${failed ? failed(reasons) : reasons}${unserved}${limit}`;
  }
  const [ranS, plannedS] = [state.testRunDurationMs / 1000, plannedSeconds()];
  if (ranS < plannedS - EARLY_END_S) {
    return `INCOMPLETE: stopped after ${ranS.toFixed(1)} s of ${plannedS} s, with no threshold crossed`;
  }
  const planned = flagLoad()?.iterations;
  if (!isShare() && count('iterations') < planned) {
    return `INCOMPLETE: stopped after ${count('purchases')} of ${planned} purchases, with no threshold crossed`;
  }
  return `PASS: ${passed ? passed() : salesOf(metrics)}${untested}${limit}`;
}
