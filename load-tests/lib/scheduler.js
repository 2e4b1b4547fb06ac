// Whether Locklab itself was the limit of a load: how long purchases waited for its CPU, by the server's
// own histogram. An older server has no such metric, and then nothing is said.

import { Gauge } from 'k6/metrics';

import { tryMetrics } from './client.js';
import { factsOf, statistic } from './facts.js';
import { ms } from './text.js';

/**
 * The mean wait from which Locklab is a limit, in milliseconds. With CPU to spare, the wait is 0. This is below the
 * alert's threshold, because a ramp or a spike saturates the server for only a part of the run.
 */
const WAIT_MIN_MS = 1;
/** The least share of the latency that those waits must make up. Behind a slow lock, they explain nothing. */
const SHARE_MIN = 0.25;

/** The mean wait of a new purchase or a retry for its turn, during the run. */
const schedulerWait = new Gauge('scheduler_wait', true);
/** The same waits, added up for each purchase. */
const waitPerPurchase = new Gauge('scheduler_wait_per_purchase', true);

/** @typedef {{sum: number, count: number, purchases: number, started: number | null}} Reading */

/**
 * For setup.
 * @returns {Reading | null}
 */
export function readScheduler() {
  const read = tryMetrics();
  const count = read('locklab_scheduler_wait_seconds_count');
  if (count === null) return null;
  return {
    sum: read('locklab_scheduler_wait_seconds_sum'),
    count,
    purchases: read('locklab_purchases_total'),
    started: read('process_start_time_seconds'),
  };
}

/**
 * For teardown. Readings of two processes, as after a restart or behind a load balancer, cannot be compared.
 * @param {Reading | null} before
 */
export function countSchedulerWait(before) {
  const after = before && readScheduler();
  if (!after || after.started !== before.started) return;
  const waitedMs = 1000 * (after.sum - before.sum);
  if (after.count > before.count) schedulerWait.add(waitedMs / (after.count - before.count));
  if (after.purchases > before.purchases) waitPerPurchase.add(waitedMs / (after.purchases - before.purchases));
}

/**
 * @param {object} metrics
 * @returns {{scheduler_wait_ms: ?number, scheduler_wait_share: ?number, locklab_bound: ?boolean}} Null if not measured.
 */
export function schedulerFacts(metrics) {
  const waitMs = statistic(metrics, 'scheduler_wait', {}, 'value');
  const perPurchaseMs = statistic(metrics, 'scheduler_wait_per_purchase', {}, 'value');
  const latencyMs = statistic(metrics, 'purchase_latency', {}, 'avg');
  // The server's mean includes the purchases of other clients, which may have waited longer.
  const share = perPurchaseMs !== null && latencyMs > 0 ? Math.min(1, perPurchaseMs / latencyMs) : null;
  return {
    scheduler_wait_ms: waitMs,
    scheduler_wait_share: share,
    locklab_bound: share === null ? null : waitMs >= WAIT_MIN_MS && share >= SHARE_MIN,
  };
}

/**
 * The end of a verdict.
 * @param {object} metrics
 * @returns {string}
 */
export function saturationOf(metrics) {
  return schedulerFacts(metrics).locklab_bound ? '; limited by Locklab\'s CPU' : '';
}

/**
 * @param {object} metrics
 * @returns {string[]}
 */
export function schedulerNotes(metrics) {
  const { scheduler_wait_ms: waitMs, scheduler_wait_share: share, locklab_bound: isBound } = schedulerFacts(metrics);
  const { shed } = factsOf(metrics).outcomes;
  const notes = shed > 0 ? [`Locklab shed ${shed} of the purchases, to stay within its limits. /problems says which.`] : [];
  if (!isBound) return notes;
  return [
    ...notes,
    `Locklab was saturated: new purchases and retries waited ${ms(waitMs, ' ms')} on average for its CPU, ` +
      `which was ${Math.round(100 * share)}% of the latency.`,
    'That delay is not the lock\'s. Raise Locklab\'s --servers, give it more CPU, or lower the load.',
  ];
}
