// The verdict over a race from several machines, when all of them have ended: was more of what PRODUCT
// names sold than there was?

import { readLedgers } from './lib/client.js';
import { PRODUCT, text } from './lib/config.js';
import { guarded } from './lib/errors.js';
import { registerOptions } from './lib/load-flags.js';
import { allOf, countLedger, ledgerThresholds, reportOnly } from './lib/metrics.js';
import { commonNames } from './lib/products.js';
import { ONCE, requireOwnOptions, runOptions } from './lib/run.js';
import { summaryOfLedgers } from './lib/summary.js';

const LOCK = text('LOCK', 'safe');
const NAMES = commonNames();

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
});

export function handleSummary(data) {
  const products = NAMES.length === 1 ? PRODUCT : `${NAMES.length} products of ${PRODUCT}`;
  return summaryOfLedgers(data, {
    experiment: `verdict: ${products}`, lock: LOCK, product: NAMES.length === 1 && PRODUCT,
  });
}
