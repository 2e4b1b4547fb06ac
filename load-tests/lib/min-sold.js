// MIN_SOLD: the share of clients that must buy while there is stock. A purchase that is turned away is
// fast and returns 200, so no other threshold notices it.

import exec from 'k6/execution';
import { Rate } from 'k6/metrics';

import { isSoldOut } from './client.js';
import { percentage } from './config.js';

const MIN_SOLD = percentage('MIN_SOLD');

const soldShare = new Rate('sold_share');
/** The products that this VU knows to be sold out. */
const soldOut = new Set();

/**
 * @param {number} [fallback] The script's default.
 * @returns {Record<string, string[]>} Without samples, the threshold passes.
 */
export function minSoldThresholds(fallback) {
  const share = MIN_SOLD ?? fallback;
  return share === undefined ? {} : { sold_share: [`rate>=${share}`] };
}

/**
 * @param {string | null} outcome
 * @param {{product: string, lock: string, stock: number, hasDefault: boolean}} sale
 */
export function countSoldShare(outcome, { product, lock, stock, hasDefault }) {
  if ((MIN_SOLD === undefined && !hasDefault) || outcome === null) return;
  // A default must not fail a flash sale, in which the few clients that come while there is stock all collide.
  if (outcome === 'sold' || (outcome === 'sold_out' && MIN_SOLD === undefined)) {
    soldShare.add(true);
    return;
  }
  // A client that was turned away has not seen the stock. Each iteration buys at most one unit.
  const mayBeSoldOut = exec.scenario.iterationInTest >= stock;
  if (outcome === 'sold_out' || (mayBeSoldOut && !soldOut.has(product) && isSoldOut(product, lock))) soldOut.add(product);
  if (!soldOut.has(product)) soldShare.add(false);
}
