// Capacity: purchases arrive at a given rate whether or not the earlier ones were answered (an open model).
//
//   k6 run -e RATE=1000 -e DURATION=1m high-load-test.js
//   k6 run --vus 10 --duration 30s high-load-test.js    a closed loop, which hides the tail of a slow lock

import http from 'k6/http';

import { ConstantLoad, MIN_SOLD, latencyLimits } from './lib/capacity.js';
import { BASE_URL, seconds, wholeNumber } from './lib/config.js';
import { chosenLock } from './lib/strategies.js';

const LOCK = chosenLock(); // -e LOCK=…, or `safe`
const RATE = wholeNumber('RATE', 500, 1, 1e5);
const DURATION_S = seconds('DURATION', '30s');

// Variables such as PRODUCTS, DELAY, TTL and RETRY add to these settings, or replace them.
const load = new ConstantLoad({ rate: RATE, durationS: DURATION_S, products: 100, purchase: { lock_strategy: LOCK } });

// `load.options` adds the thresholds that fail a run in which nothing was bought, or a missing lock did no harm.
export const options = load.options({
  // A few VUs send all purchases, at random times, and never wait for a response.
  scenarios: { arrivals: load.scenario },
  thresholds: {
    checks: ['rate==1'],
    http_req_failed: ['rate==0'],
    // k6 must send the load that the summary claims. It drops an arrival if VUS purchases are in flight already.
    dropped_iterations: ['count==0'],
    late_arrivals: ['rate<=0.01'],
    purchase_latency: latencyLimits() ?? ['p(95)<500', 'p(99)<1000'], // P95_MS and P99_MS replace these
    // Without retries, a correct lock turns some clients away, so the default asks only for half.
    sold_share: [`rate>=${MIN_SOLD ?? 0.5}`],
    // These come from the server's ledger, because lost updates hide an oversell from the stock.
    units_sold: ['count>0'],
    units_oversold: ['count==0'],
    lost_updates: ['count==0'],
    audits_ok: [`count==${load.products}`],
  },
});

// POST /reset puts new products on sale.
export function setup() {
  return load.open();
}

// Runs once for each client. An exception fails the run.
export default load.clients(async (sale, product) => {
  const body = JSON.stringify({ product_id: product, ...load.purchase });
  const response = await http.asyncRequest('POST', `${BASE_URL}/purchase`, body, load.params());

  // Checks that the purchase was decided, and feeds metrics such as `purchases` and `purchase_latency`.
  await load.count(sale, product, response);
});

// GET /audit says what was really sold, and whether the lock was put to the test.
export function teardown(sale) {
  load.audit(sale);
}

// The summary says where the time went, and also lists the checks and metrics that you add.
export function handleSummary(data) {
  return load.summary(data);
}
