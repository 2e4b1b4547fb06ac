// The verdict over a race from several machines, when all of them have ended: was more of what PRODUCT
// names sold than there was?

import { Counter } from 'k6/metrics';

import { readLedgers, tryHistory } from './lib/client.js';
import { PRODUCT } from './lib/config.js';
import { guarded } from './lib/errors.js';
import { countMissedRace, countRecordedRace, hasCollision, missedRaceThresholds, raceThresholds } from './lib/evidence.js';
import { statistic } from './lib/facts.js';
import { registerOptions } from './lib/load-flags.js';
import { allOf, countLedger, ledgerThresholds, reportOnly } from './lib/metrics.js';
import { commonNames } from './lib/products.js';
import { ONCE, requireOwnOptions, runOptions } from './lib/run.js';
import { chosenLock } from './lib/strategies.js';
import { summaryOfLedgers } from './lib/summary.js';
import { untestedInHistory } from './lib/untested.js';

const LOCK = chosenLock();
const NAMES = commonNames();

/** Products whose history has a purchase that met another one. The first ends the search. */
const contested = new Counter('products_contested');

export const options = {
  ...runOptions(NAMES.length),
  ...ONCE,
  thresholds: allOf(reportOnly(), ledgerThresholds(NAMES.length), missedRaceThresholds([LOCK]), raceThresholds(LOCK), {
    // A race to which nobody came proves nothing.
    units_sold: ['count>0'],
    checks: ['rate==1'],
  }),
};
registerOptions(options);

export function setup() {
  requireOwnOptions();
}

export default guarded(function judge() {
  const ledgers = readLedgers(NAMES, LOCK);
  ledgers.forEach((ledger) => countLedger(ledger, { lock: LOCK }));
  countMissedRace(ledgers, LOCK);
  countRecordedRace(ledgers, LOCK);
  if (NAMES.some((name) => hasCollision(tryHistory(name, LOCK)))) contested.add(1);
});

export function handleSummary(data) {
  const products = NAMES.length === 1 ? PRODUCT : `${NAMES.length} products of ${PRODUCT}`;
  return summaryOfLedgers(data, {
    experiment: `verdict: ${products}`, lock: LOCK, product: NAMES.length === 1 && PRODUCT,
    untested: untestedInHistory(LOCK, statistic(data.metrics, 'products_contested', {}, 'count') > 0),
  });
}
