// The setup of a race from several machines, once for all of them: puts on sale what PRODUCT names.

import { reset } from './lib/client.js';
import { PRODUCT, wholeNumber } from './lib/config.js';
import { reportOnly } from './lib/metrics.js';
import { commonNames } from './lib/products.js';
import { ONCE, registerOptions, runOptions } from './lib/run.js';
import { chosenLock, requireStrategy } from './lib/strategies.js';

const LOCK = chosenLock();
const STOCK = wholeNumber('STOCK', 1, 1, 1e9);
const NAMES = commonNames();

export const options = {
  ...runOptions(NAMES.length),
  ...ONCE,
  thresholds: reportOnly(),
};
registerOptions(options);

export function setup() {
  requireStrategy(LOCK);
  reset(NAMES, STOCK, LOCK);
  return { isOnSale: true };
}

export default function nothing() {} // k6 wants one

export function handleSummary({ setup_data: { isOnSale } = {} }) {
  const products = NAMES.length === 1 ? PRODUCT : `${NAMES.length} products of ${PRODUCT}`;
  return {
    stdout: isOnSale ? `PASS: ${products}: on sale, ${STOCK} in stock, lock=${LOCK}\n`
      : `FAIL: ${products}: not on sale; see k6's log for the cause\n`,
  };
}
