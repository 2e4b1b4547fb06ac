// The default work of a race. A broken lock oversells only if a second client reads the stock during the
// first one's work, so every strategy gets the work with which `none` oversells however slowly clients arrive.

import { PRODUCT, isSet } from './config.js';
import { millisecondsOf } from './settings.js';

export const RACE_WORK = '250ms';

/** `queue` rejects an order that the work of all orders before it would delay beyond `wait`. */
export const QUEUE_WAIT = '30s';
/** That wait has room for so many, and so have the pools of the strategies in which all clients work at once. */
const WAITERS_MAX = 100;
const DEFAULT_TTL_MS = 5000;

/**
 * Whether `RACE_WORK` cannot make a correct strategy fail: one client works, once, and well within every limit.
 * @param {{isRepeated: boolean, vus: number, iterations?: number, durationS?: number}} load What `raceLoad` returned.
 * @param {{steps?: string[]}} strategy As the server describes it.
 * @param {number | undefined} stock
 * @param {import('./parameters.js').Parameters} parameters
 * @returns {boolean}
 */
export function affordsRaceWork(load, strategy, stock, { ttl, retry }) {
  const buysOnce = !load.isRepeated || (load.iterations === load.vus && !load.durationS);
  const turnsRivalsAway = strategy.steps?.includes('acquire') && retry === 'none';
  return !PRODUCT && stock === 1 && buysOnce && (load.vus <= WAITERS_MAX || Boolean(turnsRivalsAway)) &&
    !isSet('WAIT') && (ttl === undefined || millisecondsOf(ttl) >= DEFAULT_TTL_MS);
}
