// The verdict over a race from several machines, when all of them have ended: was more of what PRODUCT
// names sold than there was?

import { PRODUCT } from './lib/config.js';
import { allOf, guarded, ledgerThresholds, reportOnly } from './lib/metrics.js';
import { auditSplitRun, commonNames, missedRaceThresholds, raceThresholds } from './lib/products.js';
import { summaryOfLedgers } from './lib/results.js';
import { ONCE, registerOptions, requireOwnOptions, runOptions } from './lib/run.js';
import { chosenLock } from './lib/strategies.js';

const LOCK = chosenLock();
const NAMES = commonNames();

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
  auditSplitRun(NAMES, LOCK);
});

export function handleSummary(data) {
  const products = NAMES.length === 1 ? PRODUCT : `${NAMES.length} products of ${PRODUCT}`;
  return summaryOfLedgers(data, {
    experiment: `verdict: ${products}`, lock: LOCK, product: NAMES.length === 1 && PRODUCT,
  });
}
