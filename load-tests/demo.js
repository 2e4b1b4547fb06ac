// A one-minute tour that fills the charts of /live and Grafana. It needs only `make run`:
//
//   k6 run load-tests/demo.js
//
// This is plain k6, so copy it to start a test of your own. It reads BASE_URL and ADMIN_TOKEN.

import { check, sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { Counter, Gauge, Trend } from 'k6/metrics';

const BASE_URL = (__ENV.BASE_URL || 'http://127.0.0.1:8080').replace(/\/+$/, '');
const SHOWN_URL = BASE_URL.replace(/[^/]*@/, ''); // without a password
// In Compose, a browser reaches the server through the published port.
const LINK_URL = __ENV.LINK_PORT ? `http://127.0.0.1:${parseInt(__ENV.LINK_PORT, 10)}` : SHOWN_URL;
const HEADERS = __ENV.ADMIN_TOKEN ? { Authorization: `Bearer ${__ENV.ADMIN_TOKEN}` } : {};
// These override K6_DISCARD_RESPONSE_BODIES and K6_THROW.
const RESPONSES = { responseType: 'text', throw: false };

// What a phase sends unless its query says otherwise.
const DEFAULTS = ['ttl=5s', 'retry=none', 'base=100ms', 'cap=2s', 'wait=10s'];

// Each phase sells a product of its own. `delay` is the work between reading and writing the stock.
const PHASES = {
  no_lock: {
    stock: 10,
    query: 'lock=none&delay=200ms',
    oversells: true,
    watch: 'No lock: all buyers read the same stock. Watch Units oversold.',
  },
  contention: {
    stock: 8,
    query: 'lock=safe&delay=200ms',
    watch: 'A safe lock: one buyer gets it, and the others give up. Watch Contention.',
  },
  fixed_retries: {
    stock: 70,
    query: 'lock=safe&delay=50ms&retry=fixed&base=20ms&max_retries=100',
    watch: 'Fixed retries: the others try again every 20 ms. Watch Retries rise.',
  },
  jittered_retries: {
    stock: 70,
    query: 'lock=safe&delay=50ms&retry=jitter&base=20ms&cap=300ms&max_retries=100',
    watch: 'Backoff with jitter: the delays grow, and are random. Watch Retries fall.',
  },
  expiry: {
    // Lost updates lower the stock by only two or three units a second.
    stock: 30,
    query: 'lock=safe&delay=250ms&ttl=75ms&retry=notify',
    oversells: true,
    watch: 'The work outlasts the TTL, so the safe lock oversells. Watch TTL violations.',
  },
  fencing: {
    stock: 10,
    query: 'lock=fenced&delay=250ms&ttl=75ms&retry=notify',
    watch: 'Fencing: locks still expire, but stale writes are rejected. Watch Units oversold stay flat.',
  },
};
const NAMES = Object.keys(PHASES);

// The demo counts only its own responses, so other people can use the server meanwhile. Grafana's k6
// dashboard reads these names.
const purchases = new Counter('purchases');
const retries = new Counter('purchase_retries');
const ttlViolations = new Counter('ttl_violations');
const latency = new Trend('purchase_latency', true);
const lockWait = new Trend('lock_wait', true);
const addedLatency = new Gauge('added_latency', true);
const sold = new Counter('units_sold');
const oversold = new Counter('units_oversold');
const lostUpdates = new Counter('lost_updates');
// A threshold cannot compare two phases, so fixed retries count as positive, and jittered ones as negative.
const retriesSaved = new Trend('retries_saved_by_jitter');
const SIGNS = { fixed: 1, jitter: -1 };

export const options = {
  tags: { testid: `demo-${Date.now().toString(36)}` },
  // A pause between two phases keeps their purchases apart in the charts.
  scenarios: Object.fromEntries(NAMES.map((name, index) => [
    name, { executor: 'constant-vus', vus: 8, startTime: `${10 * index}s`, duration: '8s' },
  ])),
  thresholds: {
    checks: ['rate==1'],
    // A purchase that loses the race still returns 200.
    http_req_failed: ['rate==0'],
    'purchases{scenario:contention,outcome:busy}': ['count>0'],
    'purchase_retries{scenario:fixed_retries}': ['count>0'],
    'purchase_retries{scenario:jittered_retries}': ['count>0'],
    retries_saved_by_jitter: ['avg>0'],
    'ttl_violations{scenario:expiry}': ['count>0'],
    'purchases{scenario:fencing,outcome:fenced}': ['count>0'],
  },
};

/**
 * Sends a request that the demo cannot do without.
 * @param {string} method
 * @param {string} path
 */
function request(method, path) {
  const response = http.request(method, BASE_URL + path, null, { headers: HEADERS, ...RESPONSES });
  if (response.status === 0) exec.test.abort(`No server answers at ${SHOWN_URL} (${response.error}). Start one with 'make run', or set BASE_URL`);
  const hint = response.status === 401 ? ' Set ADMIN_TOKEN to the --admin-token of the server, if it has one.' : '';
  if (response.status !== 200) exec.test.abort(`${SHOWN_URL}${path} returned ${response.status}: ${response.body}${hint}`);
  return response;
}

/**
 * @param {string} phase
 * @returns {string}
 */
function queryOf(phase) {
  const { query } = PHASES[phase];
  return [query, ...DEFAULTS.filter((it) => !query.includes(`&${it.split('=')[0]}=`))].join('&');
}

/**
 * The thresholds need the tag `scenario`, which K6_SYSTEM_TAGS can turn off.
 * @param {string} phase
 * @returns {{scenario: string, lock: string, retry: string}}
 */
function tagsOf(phase) {
  const parameter = (name) => new RegExp(`\\b${name}=(\\w+)`).exec(queryOf(phase))[1];
  return { scenario: phase, lock: parameter('lock'), retry: parameter('retry') };
}

/** @typedef {{run: string}} SetupData */

/** @returns {SetupData} */
export function setup() {
  if (NAMES.some((name) => !exec.test.options.scenarios[name])) {
    exec.test.abort('Omit --vus, --duration, --iterations, --stage and --scenario: this script has its own scenarios');
  }
  const run = `demo-${Math.random().toString(36).slice(2, 10)}`;
  for (const name of NAMES) {
    request('POST', `/reset?product=${run}-${name}&stock=${PHASES[name].stock}&lock=safe&keep=1d`);
  }
  // With --latency, the summary states it. A proxy may hide this route.
  const relays = http.get(`${BASE_URL}/latency`, { ...RESPONSES, responseCallback: null });
  const redis = relays.status === 200 && (relays.json().backends || []).find(({ name }) => name === 'redis');
  if (redis) addedLatency.add(redis.latency_ms);
  console.log(`Open ${LINK_URL}/live, or the overview in Grafana.`);
  return { run };
}

/** @param {SetupData} data */
export default function purchase({ run }) {
  const { name, iterationInTest } = exec.scenario;
  if (iterationInTest === 0) {
    console.log(`${NAMES.indexOf(name) + 1}/${NAMES.length} ${name}. ${PHASES[name].watch} (${queryOf(name)})`);
  }
  // All VUs buy on the full second, so that their purchases collide.
  sleep(1 - (Date.now() % 1000) / 1000);
  // /live marks each X-Run-Id as a run of its own.
  const params = { headers: { 'X-Run-Id': `${run}-${name}` }, ...RESPONSES };
  const response = http.post(`${BASE_URL}/purchase?product=${run}-${name}&${queryOf(name)}`, null, params);
  if (!check(response, { 'every purchase completed': ({ status }) => status === 200 })) return;
  const reply = response.json();
  const tags = tagsOf(name);
  purchases.add(1, { ...tags, outcome: reply.outcome });
  retries.add(reply.retries, tags);
  ttlViolations.add(Number(reply.ttl_violated), tags);
  latency.add(response.timings.duration, tags);
  lockWait.add(reply.wait_ms, tags);
  if (tags.retry in SIGNS) retriesSaved.add(SIGNS[tags.retry] * reply.retries);
}

/** @param {SetupData} data */
export function teardown({ run }) {
  for (const name of NAMES) {
    const audit = request('GET', `/audit/${run}-${name}?lock=safe`).json();
    sold.add(audit.sold, tagsOf(name));
    oversold.add(audit.oversold, tagsOf(name));
    lostUpdates.add(audit.lost_updates, tagsOf(name));
    check(audit, PHASES[name].oversells
      ? { [`${name}: oversold`]: () => audit.oversold > 0 }
      : { [`${name}: no oversell`]: () => audit.ok && audit.sold > 0 });
  }
}
