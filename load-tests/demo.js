// A one-minute tour that fills the charts of /live and Grafana. It needs only `make run`:
//
//   k6 run load-tests/demo.js
//
// This is plain k6, so copy it to start a test of your own. It reads BASE_URL and ADMIN_TOKEN.

import { check, sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';

const BASE_URL = (__ENV.BASE_URL || 'http://127.0.0.1:8080').replace(/\/+$/, '');
const SHOWN_URL = BASE_URL.replace(/[^/]*@/, ''); // without a password
// In Compose, a browser reaches the server through the published port.
const LINK_URL = __ENV.LINK_PORT ? `http://127.0.0.1:${parseInt(__ENV.LINK_PORT, 10)}` : SHOWN_URL;
const HEADERS = __ENV.ADMIN_TOKEN ? { Authorization: `Bearer ${__ENV.ADMIN_TOKEN}` } : {};

// Each phase sells a product of its own. `delay` is the work between reading and writing the stock.
const PHASES = {
  no_lock: {
    stock: 10,
    query: 'lock=none&delay=200ms',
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
    stock: 10,
    query: 'lock=safe&delay=250ms&ttl=75ms&retry=notify',
    watch: 'The work outlasts the TTL, so the safe lock oversells. Watch TTL violations.',
  },
  fencing: {
    stock: 10,
    query: 'lock=fenced&delay=250ms&ttl=75ms&retry=notify',
    watch: 'Fencing: locks still expire, but stale writes are rejected. Watch Units oversold stay flat.',
  },
};
const NAMES = Object.keys(PHASES);

export const options = {
  scenarios: Object.fromEntries(NAMES.map((name, index) => [
    name, { executor: 'constant-vus', vus: 8, startTime: `${10 * index}s`, duration: '9s' },
  ])),
  thresholds: {
    checks: ['rate==1'],
    // A purchase that loses the race still returns 200.
    http_req_failed: ['rate==0'],
  },
};

/**
 * Sends a request that the demo cannot do without.
 * @param {string} method
 * @param {string} path
 */
function request(method, path) {
  const params = { headers: HEADERS, responseType: 'text', throw: false };
  const response = http.request(method, BASE_URL + path, null, params);
  if (response.status === 0) exec.test.abort(`No server answers at ${SHOWN_URL}. Start one with 'make run', or set BASE_URL`);
  if (response.status === 401) exec.test.abort('Set ADMIN_TOKEN to the --admin-token of the server');
  if (response.status !== 200) exec.test.abort(`${SHOWN_URL}${path} returned ${response.status}: ${response.body}`);
  return response;
}

/** @returns {Record<string, number>} The server's own counters, which the charts are drawn from. */
function readCounters() {
  // With for=page, this read does not reset the peaks that Prometheus scrapes.
  const lines = request('GET', '/metrics?for=page').body.split('\n');
  const sum = (name, ...labels) => lines
    .filter((line) => line.startsWith(`${name}{`) && labels.every((label) => line.includes(label)))
    .reduce((total, line) => total + Number(line.split(' ').pop()), 0);
  return {
    busy: sum('locklab_purchases_total', 'lock="safe"', 'outcome="busy"'),
    fixedRetries: sum('locklab_lock_acquisition_retries_sum', 'lock="safe"', 'retry="fixed"'),
    jitteredRetries: sum('locklab_lock_acquisition_retries_sum', 'lock="safe"', 'retry="jitter"'),
    ttlViolations: sum('locklab_lock_ttl_violations_total', 'lock="safe"'),
    staleWrites: sum('locklab_fencing_rejections_total', 'lock="fenced"'),
  };
}

/** @typedef {{run: string, before: Record<string, number>}} SetupData */

/** @returns {SetupData} */
export function setup() {
  if (exec.test.options.scenarios.default) {
    exec.test.abort('Omit --vus, --duration, --iterations and --stage: this script has its own scenarios');
  }
  const run = `demo-${Date.now().toString(36)}`;
  for (const name of NAMES) {
    request('POST', `/reset?product=${run}-${name}&stock=${PHASES[name].stock}&lock=safe&keep=1d`);
  }
  console.log(`Open ${LINK_URL}/live, or the overview in Grafana.`);
  return { run, before: readCounters() };
}

/** @param {SetupData} data */
export default function purchase({ run }) {
  const { name, iterationInTest } = exec.scenario;
  if (iterationInTest === 0) console.log(`${NAMES.indexOf(name) + 1}/${NAMES.length} ${PHASES[name].watch}`);
  // All VUs buy on the full second, so that their purchases collide.
  sleep(1 - (Date.now() % 1000) / 1000);
  const response = http.post(`${BASE_URL}/purchase?product=${run}-${name}&${PHASES[name].query}`);
  check(response, { 'every purchase completed': ({ status }) => status === 200 });
}

/** @param {SetupData} data */
export function teardown({ run, before }) {
  const after = readCounters();
  const increase = (counter) => after[counter] - before[counter];
  const audit = (name) => request('GET', `/audit/${run}-${name}?lock=safe`).json();

  check(audit('no_lock'), { 'no lock: oversold': ({ oversold }) => oversold > 0 });
  check(audit('contention'), {
    'safe: buyers met a held lock': () => increase('busy') > 0,
    'safe: no oversell': ({ ok, sold }) => ok && sold > 0,
  });
  check(audit('fixed_retries'), {
    'fixed retries: buyers retried': () => increase('fixedRetries') > 0,
    'fixed retries: no oversell': ({ ok, sold }) => ok && sold > 0,
  });
  check(audit('jittered_retries'), {
    'jitter: buyers retried': () => increase('jitteredRetries') > 0,
    'jitter: fewer retries than fixed': () => increase('jitteredRetries') < increase('fixedRetries'),
    'jitter: no oversell': ({ ok, sold }) => ok && sold > 0,
  });
  check(audit('expiry'), {
    'work beyond the TTL: locks expired': () => increase('ttlViolations') > 0,
    'work beyond the TTL: oversold': ({ oversold }) => oversold > 0,
  });
  check(audit('fencing'), {
    'fenced: stale writes were rejected': () => increase('staleWrites') > 0,
    'fenced: no oversell': ({ ok, sold }) => ok && sold > 0,
  });
}
