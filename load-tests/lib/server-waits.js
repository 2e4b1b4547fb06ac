// How long purchases waited inside Locklab, for its CPU and for its connection pools, by the server's own
// histograms. Behind a proxy that hides `/metrics`, nothing is counted.

import { Gauge } from 'k6/metrics';

import { tryMetrics } from './client.js';
import { statistic } from './facts.js';

/** The mean wait of a new purchase or a retry for its turn, during the run. */
const schedulerWait = new Gauge('scheduler_wait', true);
/** The same waits, added up for each purchase. */
const waitPerPurchase = new Gauge('scheduler_wait_per_purchase', true);
/** The part of a hold in which the holder waited for the CPU: its mean, and its share. */
const holdLag = new Gauge('hold_lag', true);
const holdLagShare = new Gauge('hold_lag_share');

/** A summary sees no tags of a metric, so each backend has gauges of its own. */
const POOLS = ['redis', 'postgres', 'mysql'].map((backend) => ({
  backend,
  wait: new Gauge(`${backend}_pool_wait_per_purchase`, true),
  timeouts: new Gauge(`${backend}_pool_timeouts_per_purchase`),
}));

/**
 * @typedef {object} Reading
 * @property {string} lock
 * @property {?number} started
 * @property {?number} purchases
 * @property {?number} turns
 * @property {?number} turnsS
 * @property {?number} holds
 * @property {?number} holdsS
 * @property {?number} lagS
 * @property {Record<string, {waitS: ?number, timeouts: ?number}>} pools
 */

/**
 * @param {string} lock
 * @param {string[]} backends Those whose pools to read.
 * @returns {Reading}
 */
function readingOf(lock, backends) {
  const read = tryMetrics();
  // Without the closing quote, the label also matches the pool for session locks, such as `mysql-locks`.
  const pool = (backend) => ({
    waitS: read('locklab_pool_wait_seconds_sum', `backend="${backend}`),
    timeouts: read('locklab_pool_timeouts_total', `backend="${backend}`),
  });
  return {
    lock,
    started: read('process_start_time_seconds'),
    purchases: read('locklab_purchases_total'),
    turns: read('locklab_scheduler_wait_seconds_count'),
    turnsS: read('locklab_scheduler_wait_seconds_sum'),
    holds: read('locklab_lock_hold_seconds_count', `lock="${lock}"`),
    holdsS: read('locklab_lock_hold_seconds_sum', `lock="${lock}"`),
    lagS: read('locklab_lock_hold_lag_seconds_sum', `lock="${lock}"`),
    pools: Object.fromEntries(backends.map((backend) => [backend, pool(backend)])),
  };
}

/**
 * For setup. A database that the strategy does not use may be busy with other clients, and is left out.
 * @param {{name: string, store?: string}} strategy
 * @returns {Reading}
 */
export function readServerWaits({ name, store }) {
  const isUsed = (backend) => backend === 'redis' || backend === store || name.startsWith(backend);
  return readingOf(name, POOLS.map(({ backend }) => backend).filter(isUsed));
}

/**
 * For teardown. Readings of two processes, as after a restart or behind a load balancer, cannot be compared.
 * @param {Reading} before
 */
export function countServerWaits(before) {
  if (before.purchases === null) return;
  const after = readingOf(before.lock, Object.keys(before.pools));
  const purchases = after.purchases - before.purchases;
  if (after.started !== before.started || purchases <= 0) return;
  if (before.turns !== null) {
    const waitedMs = 1000 * (after.turnsS - before.turnsS);
    if (after.turns > before.turns) schedulerWait.add(waitedMs / (after.turns - before.turns));
    waitPerPurchase.add(waitedMs / purchases);
  }
  if (before.lagS !== null && after.holdsS > before.holdsS) {
    holdLag.add(1000 * (after.lagS - before.lagS) / (after.holds - before.holds));
    holdLagShare.add(Math.min(1, (after.lagS - before.lagS) / (after.holdsS - before.holdsS)));
  }
  POOLS.forEach(({ backend, wait, timeouts }) => {
    const [first, last] = [before.pools[backend], after.pools[backend]];
    if (!first || first.waitS === null) return;
    wait.add(1000 * (last.waitS - first.waitS) / purchases);
    timeouts.add((last.timeouts - first.timeouts) / purchases);
  });
}

/**
 * @param {object} metrics
 * @returns {{backend: string, waitMs: number, timeouts: number}[]} Per purchase, for the pools that were measured.
 */
export function poolWaitsOf(metrics) {
  const value = (name) => statistic(metrics, `${name}_per_purchase`, {}, 'value');
  return POOLS
    .map(({ backend }) => ({ backend, waitMs: value(`${backend}_pool_wait`), timeouts: value(`${backend}_pool_timeouts`) }))
    .filter(({ waitMs }) => waitMs !== null);
}
