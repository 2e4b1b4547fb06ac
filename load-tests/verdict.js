// The verdict over a race from several machines, when all of them have ended: was more of what PRODUCT
// names sold than there was?

import { Counter } from 'k6/metrics';

import { readLedgers, tryHistory } from './lib/client.js';
import { PRODUCT } from './lib/config.js';
import { guarded } from './lib/errors.js';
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

/** Products whose history has a purchase that another one turned away. The first ends the search. */
const contested = new Counter('products_contested');
const isRejection = ({ outcome }) => ['busy', 'conflict', 'fenced'].includes(outcome);

export const options = {
  ...runOptions(NAMES.length),
  ...ONCE,
  thresholds: allOf(reportOnly(), ledgerThresholds(NAMES.length), {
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
  readLedgers(NAMES, LOCK).forEach((ledger) => countLedger(ledger, { lock: LOCK }));
  if (NAMES.some((name) => tryHistory(name, LOCK).some(isRejection))) contested.add(1);
});

export function handleSummary(data) {
  const products = NAMES.length === 1 ? PRODUCT : `${NAMES.length} products of ${PRODUCT}`;
  return summaryOfLedgers(data, {
    experiment: `verdict: ${products}`, lock: LOCK, product: NAMES.length === 1 && PRODUCT,
    untested: untestedInHistory(LOCK, statistic(data.metrics, 'products_contested', {}, 'count') > 0),
  });
}
