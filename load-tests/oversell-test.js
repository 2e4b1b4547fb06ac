// The race: every client tries to buy the last unit at the same instant, once.
//
//   k6 run oversell-test.js                 passes
//   k6 run -e LOCK=none oversell-test.js    oversells

import http from 'k6/http';

import { BASE_URL, wholeNumber } from './lib/config.js';
import { guarded } from './lib/metrics.js';
import { Race } from './lib/race.js';
import { chosenLock } from './lib/strategies.js';

const LOCK = chosenLock(); // -e LOCK=…, or `safe`
const VUS = wholeNumber('VUS', 50, 2, 10000);

// Variables such as STOCK, DELAY, TTL and RETRY add to these settings, or replace them.
const race = new Race({ clients: VUS, stock: 1, purchase: { lock_strategy: LOCK } });

// `race.options` adds the thresholds that make a run inconclusive if its purchases never overlapped.
export const options = race.options({
  scenarios: {
    everyone_at_once: { executor: 'per-vu-iterations', vus: race.vus, iterations: 1 },
  },
  thresholds: {
    checks: ['rate==1'],
    // These come from the server's ledger, because lost updates hide an oversell from the stock.
    units_sold: [race.stock === 1 ? 'count==1' : 'count>0'],
    units_oversold: ['count==0'],
    lost_updates: ['count==0'],
    audits_ok: ['count==1'],
  },
});

// POST /reset puts a new product on sale.
export function setup() {
  return race.open();
}

// `guarded` fails the run on an exception, which k6 would only log.
export default guarded((sale) => {
  const body = JSON.stringify({ product_id: sale.product, ...sale.purchase });
  const request = ['POST', `${BASE_URL}/purchase`, body, race.params(sale)];

  // Connects, and sleeps until the common start. A VU is one client, or several in a race of over 100.
  const clients = race.awaitStart(sale);
  const responses = http.batch(Array(clients).fill(request));

  // Checks that each purchase was decided, and feeds metrics such as `purchases` and `purchase_latency`.
  race.count(sale, responses);
});

// GET /audit says what was really sold, and whether the lock was put to the test.
export function teardown(sale) {
  race.audit(sale);
}

// The summary also lists the checks and metrics that you add.
export function handleSummary(data) {
  return race.summary(data);
}
