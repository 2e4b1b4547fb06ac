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
const contention = new Rate('contention');
const retries = new Trend('retries_per_purchase');
const ttlViolations = new Rate('ttl_violation_rate');

export const options = {
  tags: { testid: `latency-${Date.now().toString(36)}` },
  scenarios: Object.fromEntries(PHASES.map((phase, index) => [phase, {
    executor: 'constant-arrival-rate', rate: 10, preAllocatedVUs: 30, startTime: `${PHASE_S * index}s`, duration: `${PHASE_S}s`,
  }])),
  thresholds: {
    checks: ['rate==1'],
    ...Object.fromEntries(PHASES.flatMap((phase) => [
      [`contention{phase:${phase}}`, [phase === 'during' ? 'rate>0.5' : 'rate<0.25']],
      [`retries_per_purchase{phase:${phase}}`, [phase === 'during' ? 'avg>1' : 'avg<0.5']],
      [`ttl_violation_rate{phase:${phase}}`, [phase === 'during' ? 'rate>0.1' : 'rate<0.05']],
    ])),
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

/** @returns {{product: string}} */
export function setup() {
  if (exec.test.options.scenarios.default) {
    exec.test.abort('Omit --vus, --duration, --iterations and --stage: this script has its own scenarios');
  }
  const redis = request('GET', '/latency').json().backends.find(({ name }) => name === 'redis');
  if (!redis) exec.test.abort(`The server cannot delay Redis. ${RESTART}`);
  addedLatency.add(redis.latency_ms);
  const product = `latency-${Math.random().toString(36).slice(2, 10)}`;
  request('POST', `/reset?product=${product}&stock=1000&lock=safe&keep=1d`);
  console.log(`Open /live, or the overview in Grafana. Each purchase sends ${QUERY}`);
  return { product };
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
  contention.add(reply.contended, { phase });
  retries.add(reply.retries, { phase });
  ttlViolations.add(reply.ttl_violated, { phase });
}
