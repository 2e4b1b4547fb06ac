// What a run sells: products of its own, which no other run uses; or those that PRODUCT names, which
// other machines sell too. Then setup.js puts them on sale, and verdict.js judges, once for all machines.

import exec from 'k6/execution';

import { readLedgers, readStocks, reset } from './client.js';
import { PRODUCT, START_AT, markUsed, wholeNumber } from './config.js';
import { countMissedRace, missedRaceThresholds } from './evidence.js';
import { countLedger, ledgerThresholds } from './metrics.js';
import { isShare } from './run.js';

markUsed('PRODUCT');
markUsed('BASE_URL');

function madeUp() {
  return `k6-${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`;
}

/** Ends the run if others were to have a part in it. */
export function requireOneMachine() {
  if (PRODUCT || isShare()) {
    exec.test.abort('this script runs on one machine: omit PRODUCT and --execution-segment. Only ' +
      'oversell-test, high-load-test, breakpoint-test and spike-test support distributed runs');
  }
}

/** A name for the products of a run that needs all of its buyers. */
export function uniqueProduct() {
  requireOneMachine();
  return madeUp();
}

/** So many products: one has the name itself, and several have numbers behind it. */
export function namesOf(product, count) {
  return count === 1 ? [product] : Array.from({ length: count }, (_, i) => `${product}-${i}`);
}

/** What setup.js puts on sale, and verdict.js judges. */
export function commonNames() {
  if (!PRODUCT) throw new Error('PRODUCT is required: the product that all machines buy, such as sale-1');
  return namesOf(PRODUCT, wholeNumber('PRODUCTS', 1, 1, 1000));
}

/** The units of each product; undefined with PRODUCT, which setup.js has stocked. */
export function ownStock(fallback) {
  return PRODUCT ? undefined : wholeNumber('STOCK', fallback, 1, 1e9);
}

/** Puts so many products on sale, or sees to it that those of PRODUCT are. */
export function openProducts(count, stock, lock) {
  const names = namesOf(PRODUCT || madeUp(), count);
  if (!PRODUCT) {
    reset(names, stock, lock);
    return names;
  }
  const sold = readStocks(names, lock).find((it) => it.sold > 0);
  if (START_AT && sold) { // nobody may have begun yet
    exec.test.abort(`${sold.product_id} already has sales: reset it with setup.js`);
  }
  return names;
}

/** For scripts in which all buyers want the same: with a product of its own, a machine misses the others. */
export function requireCommonProduct() {
  if (isShare() && !PRODUCT) {
    exec.test.abort('--execution-segment needs a product that all machines share: ' +
      'set PRODUCT, and stock it with setup.js');
  }
}

/** Counts and returns the ledgers, unless others may still be buying. */
export function closeProducts(names, lock, tags) {
  const ledgers = PRODUCT ? [] : readLedgers(names, lock);
  ledgers.forEach((ledger) => countLedger(ledger, tags));
  countMissedRace(ledgers, lock);
  return ledgers;
}

/** What has to hold of these products, and `more` of that; nothing if that is for verdict.js to say. */
export function productThresholds(count, lock, more = {}) {
  return PRODUCT ? {} : { ...ledgerThresholds(count), ...missedRaceThresholds([lock]), ...more };
}

/** What a summary says of the products that it has no ledgers of. */
export function productNotes(count, lock) {
  if (!PRODUCT) return [];
  const products = count === 1 ? '' : ` -e PRODUCTS=${count}`;
  return [
    'These figures cover this machine only. When all machines have finished, check for overselling:',
    `k6 run -e PRODUCT=${PRODUCT}${products} -e LOCK=${lock} verdict.js`,
  ];
}
