// The race: every buyer wants the scarce item at the same instant, once. Which units were really
// sold is read from the server's ledger, because lost updates hide an oversell from the stock.

import { makeOrder, purchaseConcurrently } from './lib/client.js';
import { wholeNumber } from './lib/config.js';
import { guarded } from './lib/errors.js';
import { countCollision, countRace, raceThresholds } from './lib/evidence.js';
import { registerOptions } from './lib/load-flags.js';
import { allOf, countPurchase, everyVu, reportOnly } from './lib/metrics.js';
import { MISTAKES, chosenMistake, countMistakes, countRecordedOverlaps, requireMistake } from './lib/mistakes.js';
import { readParameters, readRetry } from './lib/parameters.js';
import { closeProducts, openProducts, ownStock, productThresholds, requireCommonProduct } from './lib/products.js';
import { CLIENTS_MAX, joinRace, raceLoad, raceStart, requireRaceLoad } from './lib/race-load.js';
import { summaryOfRace } from './lib/race-summary.js';
import { QUEUE_WAIT, RACE_WORK, affordsRaceWork } from './lib/race-work.js';
import { runOptions } from './lib/run.js';
import { chosenLock, requireStrategy } from './lib/strategies.js';

const LOCK = chosenLock();
const MISTAKE = chosenMistake();
const VUS = wholeNumber('VUS', 50, 2, CLIENTS_MAX);
const STOCK = ownStock(1);
const RETRY = readRetry(MISTAKES[MISTAKE]);
const BACKOFF = RETRY === 'none' ? {} : { wait: '30s', base: '5ms', cap: '100ms' };
const DELAY = LOCK === 'none' ? RACE_WORK : MISTAKES[MISTAKE]?.delay;
const PARAMETERS = readParameters({ delay: DELAY, ...BACKOFF }, { locks: [LOCK], policies: [RETRY] });

let order;

/** The default work depends on k6's flags, which only setup can see. */
function orderOf(hasRaceWork) {
  const work = hasRaceWork && { delay: RACE_WORK, ...(LOCK === 'queue' && { wait: QUEUE_WAIT }) };
  order ??= makeOrder({ lock_strategy: LOCK, mistake: MISTAKE, ...PARAMETERS, ...work });
  return order;
}

export const options = {
  ...runOptions(1),
  batch: CLIENTS_MAX,
  batchPerHost: CLIENTS_MAX,
  scenarios: {
    // One shot per VU: a VU that came back for more would race fewer and fewer others.
    everyone_at_once: { executor: 'per-vu-iterations', vus: VUS, iterations: 1 },
  },
  thresholds: allOf(reportOnly(), everyVu(VUS), {
    // It passes when nothing was checked: that every VU has bought rules that out.
    checks: ['rate==1'],
    ...productThresholds(1, LOCK, {
      // Without retries, some locks leave stock behind when there is more than one unit, but never
      // all of it.
      units_sold: [STOCK === 1 ? 'count==1' : 'count>0'],
      // A broken lock would pass too, unless purchases overlapped.
      ...(MISTAKE ? { mistake_overlaps: ['count>0'] } : raceThresholds(LOCK)),
    }),
  }),
};
registerOptions(options, { followsScenario: true, followsVus: true });

// Reset: put a new product on sale.
export function setup() {
  const load = requireRaceLoad(VUS);
  const strategy = requireStrategy(LOCK);
  if (MISTAKE) requireMistake(strategy, MISTAKE);
  requireCommonProduct();
  const [product] = openProducts(1, STOCK, LOCK);
  const hasRaceWork = PARAMETERS.delay === undefined && affordsRaceWork(load, strategy, STOCK, PARAMETERS);
  return { product, strategy: { name: LOCK, steps: strategy.steps }, load, hasRaceWork, startAt: raceStart(load) };
}

// Purchase: all clients start at the same instant.
export default guarded(function buy({ product, strategy, load, hasRaceWork, startAt }) {
  const purchase = orderOf(hasRaceWork);
  joinRace(load, startAt, (clients) => {
    const receipts = purchaseConcurrently(purchase, product, clients);
    receipts.forEach((receipt) => countPurchase(purchase, receipt));
    receipts.forEach((receipt) => countCollision(receipt, strategy));
    if (MISTAKE) countMistakes(receipts, MISTAKE);
  });
});

// Audit: the thresholds judge what the server recorded.
export function teardown({ product, strategy, hasRaceWork }) {
  const ledgers = closeProducts([product], LOCK, orderOf(hasRaceWork).tags);
  if (MISTAKE) ledgers.forEach((ledger) => countRecordedOverlaps(ledger, LOCK));
  else if (ledgers.length > 0) countRace(product, strategy, RETRY);
}

export function handleSummary(data) {
  // The summary states the settings of the orders that were made.
  orderOf(data.setup_data?.hasRaceWork);
  return summaryOfRace(data, { load: raceLoad(VUS), lock: LOCK, mistake: MISTAKE, retry: RETRY, stock: STOCK });
}
