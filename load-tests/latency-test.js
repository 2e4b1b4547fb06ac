// What a latency spike does to a lock with a TTL. The same load runs before, during and after one:
//
//   make run LATENCY=0
//   k6 run load-tests/latency-test.js
//
// This is plain k6, so copy it to try values of your own. It reads BASE_URL and ADMIN_TOKEN.

import { check } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { Gauge, Rate, Trend } from 'k6/metrics';

const BASE_URL = (__ENV.BASE_URL || 'http://127.0.0.1:8080').replace(/\/+$/, '');
const SHOWN_URL = BASE_URL.replace(/[^/]*@/, ''); // without a password
const HEADERS = __ENV.ADMIN_TOKEN ? { Authorization: `Bearer ${__ENV.ADMIN_TOKEN}` } : {};
// These override K6_DISCARD_RESPONSE_BODIES and K6_THROW.
const PARAMS = { headers: HEADERS, responseType: 'text', throw: false };
const RESTART = "Start the server with 'make run LATENCY=0', with --latency 0, or in Compose with LOCKLAB_LATENCY=0";

// The TTL is 25 times the work, but a holder also waits for its round trips to Redis.
const QUERY = 'lock=safe&delay=10ms&ttl=250ms&retry=jitter&base=20ms&cap=200ms&wait=1s';
const SPIKE_MS = 100;
const PHASE_S = 15;
const PHASES = ['before', 'during', 'after'];

const addedLatency = new Gauge('added_latency', true);
const holdTime = new Trend('hold_time', true);
const contention = new Rate('contention');
const retries = new Trend('retries_per_purchase');
const ttlViolations = new Rate('ttl_violation_rate');

/** @param {number} ratio */
const percent = (ratio) => `${Math.round(100 * ratio)}%`;

/** The rows of the summary. Each must be below `calm` without the spike, and above `spike` during it. */
const FIGURES = [
  { metric: 'hold_time', title: 'mean hold time', statistic: 'avg', format: (ms) => `${Math.round(ms)} ms` },
  { metric: 'contention', title: 'contention', statistic: 'rate', format: percent, calm: 0.25, spike: 0.5 },
  { metric: 'retries_per_purchase', title: 'retries per purchase', statistic: 'avg', format: (mean) => mean.toFixed(1), calm: 0.5, spike: 1 },
  { metric: 'ttl_violation_rate', title: 'TTL violations', statistic: 'rate', format: percent, calm: 0.05, spike: 0.1 },
];

/**
 * @param {{statistic: string, calm?: number, spike?: number}} figure
 * @param {string} phase
 * @returns {string}
 */
function thresholdOf({ statistic, calm, spike }, phase) {
  // k6 reports a phase's figure only if it has a threshold.
  if (calm === undefined) return `${statistic}>=0`;
  return phase === 'during' ? `${statistic}>${spike}` : `${statistic}<${calm}`;
}

export const options = {
  tags: { testid: `latency-${Date.now().toString(36)}` },
  scenarios: Object.fromEntries(PHASES.map((phase, index) => [phase, {
    executor: 'constant-arrival-rate', rate: 10, preAllocatedVUs: 30, startTime: `${PHASE_S * index}s`, duration: `${PHASE_S}s`,
  }])),
  thresholds: {
    checks: ['rate==1'],
    ...Object.fromEntries(PHASES.flatMap((phase) => FIGURES.map((figure) => [
      `${figure.metric}{phase:${phase}}`, [thresholdOf(figure, phase)],
    ]))),
  },
};

/**
 * Sends a request that the lesson cannot do without.
 * @param {string} method
 * @param {string} path
 */
function request(method, path) {
  const response = http.request(method, BASE_URL + path, null, PARAMS);
  if (response.status === 0) exec.test.abort(`No server answers at ${SHOWN_URL} (${response.error}). ${RESTART}, or set BASE_URL`);
  const hint = response.status === 401 ? ' Set ADMIN_TOKEN to the --admin-token of the server, if it has one.' : '';
  if (response.status !== 200) exec.test.abort(`${SHOWN_URL}${path} returned ${response.status}: ${response.body}${hint}`);
  return response;
}

/** @returns {{product: string, baselineMs: number}} */
export function setup() {
  if (PHASES.some((name) => !exec.test.options.scenarios[name])) {
    exec.test.abort('Omit --vus, --duration, --iterations, --stage and --scenario: this script has its own scenarios');
  }
  const redis = request('GET', '/latency').json().backends.find(({ name }) => name === 'redis');
  if (!redis) exec.test.abort(`The server cannot delay Redis. ${RESTART}`);
  addedLatency.add(redis.latency_ms);
  const product = `latency-${Math.random().toString(36).slice(2, 10)}`;
  request('POST', `/reset?product=${product}&stock=1000&lock=safe&keep=1d`);
  console.log(`Open /live, or the overview in Grafana. Each purchase sends ${QUERY}`);
  return { product, baselineMs: redis.latency_ms };
}

/** @param {{product: string}} data */
export default function purchase({ product }) {
  const { name: phase, iterationInTest } = exec.scenario;
  if (phase === 'during' && iterationInTest === 0) {
    request('POST', `/latency?redis=${SPIKE_MS}ms&for=${PHASE_S}s`);
    addedLatency.add(SPIKE_MS);
    console.log(`Redis is ${SPIKE_MS} ms away for ${PHASE_S} s. Watch Contention, Retries and TTL violations.`);
  }
  const response = http.post(`${BASE_URL}/purchase?product=${product}&${QUERY}`, null, PARAMS);
  if (!check(response, { 'every purchase completed': ({ status }) => status === 200 })) return;
  const reply = response.json();
  if (reply.lock_acquired) holdTime.add(reply.hold_ms, { phase });
  contention.add(reply.contended, { phase });
  retries.add(reply.retries, { phase });
  ttlViolations.add(reply.ttl_violated, { phase });
}

/**
 * @param {object} metrics
 * @param {string} phase
 * @returns {boolean}
 */
function hasRun(metrics, phase) {
  const { passes, fails } = metrics[`contention{phase:${phase}}`]?.values ?? {};
  return passes + fails > 0;
}

/**
 * @param {object} metrics
 * @param {{metric: string, statistic: string, format: function(number): string}} figure
 * @param {string} phase
 * @returns {string}
 */
function cellOf(metrics, { metric, statistic, format }, phase) {
  const value = metrics[`${metric}{phase:${phase}}`]?.values[statistic];
  // No purchase may have got the lock, and then k6 reports a hold of 0.
  const isMeasured = hasRun(metrics, phase) && value !== undefined && (metric !== 'hold_time' || value > 0);
  return isMeasured ? format(value) : 'n/a';
}

/**
 * @param {object} data The argument of `handleSummary`.
 * @returns {string[]} The verdict, and its reasons.
 */
function conclusionOf({ metrics, state, setup_data: setupData }) {
  const isCrossed = (name) => Object.values(metrics[name]?.thresholds ?? {}).some(({ ok }) => !ok);
  if (!setupData || state.testRunDurationMs < 1000 * (PHASES.length * PHASE_S - 1)) {
    return ["INCOMPLETE: the run stopped early. See k6's log for the cause."];
  }
  if (!metrics.checks?.thresholds) return ['NOT JUDGED: the thresholds are disabled.'];
  const crossedIn = (phase) => FIGURES.filter(({ metric }) => isCrossed(`${metric}{phase:${phase}}`));
  const reasons = PHASES.flatMap((phase) => crossedIn(phase).map((figure) => (
    `${figure.title} ${phase} the spike: ${cellOf(metrics, figure, phase)}, expected ` +
    `${phase === 'during' ? `over ${figure.format(figure.spike)}` : `under ${figure.format(figure.calm)}`}`
  )));
  if (isCrossed('checks')) reasons.unshift(`purchases that did not return 200: ${metrics.checks.values.fails}`);
  if (reasons.length === 0) {
    return [
      `PASS: with Redis ${SPIKE_MS} ms away, contention, retries and TTL violations rose, and fell again afterwards.`,
      'Neither the load nor the work changed. Size a TTL for your worst latency, and use fencing for longer spikes.',
    ];
  }
  const lines = [`FAIL: ${reasons[0]}`, ...reasons.slice(1).map((reason) => `  ${reason}`)];
  if (setupData.baselineMs > 0) {
    lines.push(`Even without the spike, the server adds ${setupData.baselineMs} ms to each round trip. ${RESTART}.`);
  } else if (crossedIn('before').length > 0) {
    lines.push('Without the spike, a hold must take well under the 100 ms between two purchases. Use a Redis nearby, and an idle machine.');
  }
  return lines;
}

/**
 * Replaces k6's summary, which would sort the phases by name.
 * @param {object} data
 * @returns {{stdout: string}}
 */
export function handleSummary(data) {
  const row = (title, cells) => `  ${title.padEnd(22)}${cells.map((cell) => cell.padStart(9)).join('')}`;
  const table = [
    row('spike', PHASES),
    ...FIGURES.map((figure) => row(figure.title, PHASES.map((phase) => cellOf(data.metrics, figure, phase)))),
  ];
  return { stdout: ['', ...conclusionOf(data), ...(data.setup_data ? ['', ...table] : []), ''].join('\n') };
}
