// What limited a run: Locklab's CPU, a connection pool, the lock, the retry delay, or k6 itself. Each is named only
// from a measurement of that cause. A slow or failed run that shows none of them has no named bottleneck.

import { DOUBTS } from './evidence.js';
import { factsOf, statistic, thresholdsOf } from './facts.js';
import { flagLoad } from './load-flags.js';
import { VUS_MAX } from './schedule.js';
import { poolWaitsOf } from './server-waits.js';
import { allSettings } from './settings.js';
import { counted, ms, percent } from './text.js';

/**
 * The mean wait from which Locklab is a limit, in milliseconds. With CPU to spare, the wait is 0. This is below the
 * alert's threshold, because a ramp or a spike saturates the server for only a part of the run.
 */
const WAIT_MIN_MS = 1;
/** The least share of the latency that a wait must make up. */
const WAIT_SHARE_MIN = 0.25;
/** The least share of the hold time that Locklab's own delay must make up. */
const LAG_SHARE_MIN = 0.5;
/** The least share of the purchases that a cause must turn away. */
const TURNED_AWAY_MIN = 0.1;
/** A lock that is held for this share of the time would serve hardly more clients if nothing else held them up. */
const SATURATED = 0.75;
/** A lock is often free if this share of the retries finds it so. */
const IDLE_SHARE_MIN = 0.1;

/**
 * @typedef {object} Bottleneck
 * @property {'cpu' | 'pool' | 'lock' | 'retry_delay' | 'generator'} kind
 * @property {string} name For "limited by …".
 * @property {string[]} notes The evidence, and what helps.
 *
 * @typedef {object} OpenLoad
 * @property {number} rate
 * @property {number} products
 * @property {number} vus
 * @property {number} workS
 * @property {boolean} isRandom
 * @property {number} utilization The share of the time for which a product was busy.
 */

/**
 * @param {object} metrics
 * @param {?number} waitMs Per purchase.
 * @returns {?number} Null if not measured.
 */
function shareOfLatency(metrics, waitMs) {
  const latencyMs = statistic(metrics, 'purchase_latency', {}, 'avg');
  // The server's means include the purchases of other clients, which may have waited longer.
  return waitMs !== null && latencyMs > 0 ? Math.min(1, waitMs / latencyMs) : null;
}

/**
 * @param {object} metrics
 * @returns {{scheduler_wait_ms: ?number, scheduler_wait_share: ?number, locklab_bound: ?boolean}} Null if not measured.
 */
function schedulerFacts(metrics) {
  const waitMs = statistic(metrics, 'scheduler_wait', {}, 'value');
  const share = shareOfLatency(metrics, statistic(metrics, 'scheduler_wait_per_purchase', {}, 'value'));
  return {
    scheduler_wait_ms: waitMs,
    scheduler_wait_share: share,
    locklab_bound: share === null ? null : waitMs >= WAIT_MIN_MS && share >= WAIT_SHARE_MIN,
  };
}

/**
 * What a summary's JSON has of Locklab's CPU.
 * @param {object} metrics
 * @param {?Bottleneck} bottleneck
 * @returns {object}
 */
export function cpuFacts(metrics, bottleneck) {
  return { ...schedulerFacts(metrics), ...(bottleneck?.kind === 'cpu' ? { locklab_bound: true } : {}) };
}

/**
 * @param {object} metrics
 * @param {boolean} isLockShort Whether the lock's capacity fell short, which makes the cause of a long hold matter.
 * @returns {Bottleneck[]}
 */
function cpuEvidence(metrics, isLockShort) {
  const { scheduler_wait_ms: waitMs, scheduler_wait_share: share, locklab_bound: isBound } = schedulerFacts(metrics);
  const [lagMs, lagShare] = ['hold_lag', 'hold_lag_share'].map((name) => statistic(metrics, name, {}, 'value'));
  const seen = [];
  if (isBound) {
    seen.push(`Locklab was saturated: new purchases and retries waited ${ms(waitMs, ' ms')} on average for its CPU, ` +
      `which was ${percent(share)} of the latency.`);
  }
  if (isLockShort && lagMs >= WAIT_MIN_MS && lagShare >= LAG_SHARE_MIN) {
    seen.push(`Lock holders waited ${ms(lagMs, ' ms')} on average for Locklab's CPU, which was ${percent(lagShare)} of the hold time.`);
  }
  const advice = 'That delay is not the lock\'s. Raise Locklab\'s --servers, give it more CPU, or lower the load.';
  return seen.length > 0 ? [{ kind: 'cpu', name: 'Locklab\'s CPU', notes: [...seen, advice] }] : [];
}

/**
 * The mean wait behind other purchases. Without contention, `wait_ms` is only round trips and Locklab's own queues.
 * @param {object} metrics
 * @returns {number}
 */
function queueingMs(metrics) {
  const contendedMs = statistic(metrics, 'contended_wait_sum', {}, 'count') / (factsOf(metrics).decided || 1);
  const poolMs = poolWaitsOf(metrics).reduce((sum, { waitMs }) => sum + waitMs, 0);
  return Math.max(0, Math.min(contendedMs, statistic(metrics, 'lock_wait', {}, 'avg') - poolMs));
}

/**
 * @param {object} metrics
 * @returns {Bottleneck[]}
 */
function poolEvidence(metrics) {
  const latencyMs = statistic(metrics, 'purchase_latency', {}, 'avg');
  if (!(latencyMs > 0)) return [];
  // Purchases also queue behind one that waits for a connection, and that queue has no upper bound.
  const waitMinMs = Math.max(WAIT_MIN_MS, WAIT_SHARE_MIN * (latencyMs - queueingMs(metrics)));
  const full = poolWaitsOf(metrics).filter(({ waitMs, timeouts }) => waitMs >= waitMinMs || timeouts > TURNED_AWAY_MIN);
  return full.map(({ backend, waitMs, timeouts }) => ({
    kind: 'pool',
    name: `Locklab's ${backend} connection pool`,
    notes: [
      `Purchases waited ${ms(waitMs, ' ms')} on average for a connection` +
        `${timeouts > 0 ? `, and ${percent(Math.min(1, timeouts))} of them got none` : ''}.`,
      `That delay is not the lock's. Raise Locklab's --${backend}-pool-size, or lower the load.`,
    ],
  }));
}

/**
 * What lets clients that gave up wait for longer. Row locks and `queue` wait under every policy.
 * @param {object} metrics
 * @param {string} policy The one to advise if clients did not retry.
 * @returns {string}
 */
export function waitAdvice(metrics, policy) {
  const longestMs = statistic(metrics, 'lock_wait', {}, 'max');
  const gaveUpAtOnce = allSettings().every(({ retry, wait_ms: waitMs }) => retry === 'none' && longestMs < 0.9 * waitMs);
  return gaveUpAtOnce ? `With RETRY=${policy}, clients keep trying instead of giving up.`
    : 'To let clients wait for longer, raise WAIT.';
}

/**
 * @param {object} metrics
 * @param {OpenLoad} load
 * @returns {number} Purchases per second. A ramp may have ended before its planned peak.
 */
function peakRate(metrics, load) {
  return statistic(metrics, 'arrival_rate', {}, 'max') ?? load.rate;
}

/**
 * What lets k6 send the clients that it dropped while others waited. A longer wait would drop more of them.
 * @param {object} metrics
 * @param {OpenLoad} [load]
 * @returns {?string} Null if it dropped none.
 */
function vusAdvice(metrics, load) {
  const [sent, dropped] = ['iterations', 'dropped_iterations'].map((name) => statistic(metrics, name, {}, 'count'));
  if (!load || dropped === 0 || flagLoad()) return null;
  const waitS = Math.max(...allSettings().map(({ wait_ms: waitMs }) => waitMs / 1000));
  // Little's law for clients that all wait until they give up, and a margin for round trips and bursts.
  const needed = Math.min(VUS_MAX, Math.ceil(1.2 * peakRate(metrics, load) * (waitS + load.workS)));
  const fix = needed > load.vus ? `raise VUS to ${needed}` : 'raise VUS';
  return `k6 sent only ${percent(sent / (sent + dropped))} of the load, because waiting clients kept its VUs busy. ` +
    `To send more, ${fix}.`;
}

/**
 * A retry after a delay samples the lock, so the share that succeeds is that of the time in which it is free.
 * @param {object} metrics
 * @param {OpenLoad} [load]
 * @returns {?number} That share, if it is high, and the lock could have served every client.
 */
function idleShare(metrics, load) {
  const count = (name) => statistic(metrics, name, {}, 'count');
  const { decided, contention, retries } = factsOf(metrics);
  const polls = allSettings().every(({ retry }) => !['none', 'notify', 'fifo'].includes(retry));
  if (!load || !polls || !retries) return null;
  const holdMs = count('hold_sum') / (decided - count('contended_busy'));
  const share = (contention * decided - count('contended_busy')) / retries;
  // Clients in a closed loop have no demand of their own.
  const demand = flagLoad() ? 0 : peakRate(metrics, load) * holdMs / 1000 / load.products;
  // A delay below the hold time leaves gaps that are mostly round trips.
  const isSlow = count('contended_wait_sum') / retries > holdMs;
  return isSlow && share >= IDLE_SHARE_MIN && demand < 1 ? share : null;
}

/**
 * @param {object} metrics
 * @param {string} [lock] Undefined in a comparison of strategies.
 * @param {OpenLoad} [load]
 * @returns {Bottleneck[]}
 */
function lockEvidence(metrics, lock, load) {
  const count = (name) => statistic(metrics, name, {}, 'count');
  const { decided } = factsOf(metrics);
  const cause = { kind: 'lock', name: lock ? `the \`${lock}\` lock` : 'the lock' };
  const evidence = [];
  const lackedVus = vusAdvice(metrics, load);

  const gaveUp = count('contended_busy');
  if (gaveUp / decided > TURNED_AWAY_MIN) {
    const seen = `${gaveUp} of ${decided} purchases found the lock held and gave up, so latency hides the contention.`;
    evidence.push({ ...cause, notes: [seen, lackedVus ?? waitAdvice(metrics, 'notify')] });
  }

  const share = shareOfLatency(metrics, queueingMs(metrics));
  // Some queueing is normal below capacity. It limits only a closed loop, or a run that was too slow.
  const isTooSlow = thresholdsOf(metrics).some(({ metric, ok }) => !ok && /^(purchase_latency|slow_purchases)/.test(metric));
  if (share >= WAIT_SHARE_MIN && (isTooSlow || flagLoad() || count('dropped_iterations') > 0)) {
    const seen = `Waiting behind other purchases was ${percent(share)} of the latency.`;
    evidence.push({ ...cause, notes: [seen, ...(lackedVus ? [lackedVus] : [])] });
  }

  const idle = evidence.length > 0 ? idleShare(metrics, load) : null;
  if (idle === null) return evidence;
  const notes = [
    `${percent(idle)} of the retries found the lock free, so it was often idle while clients slept.`,
    'Lower BASE and CAP, or set RETRY=notify.',
  ];
  return [{ kind: 'retry_delay', name: 'the retry delay', notes }];
}

/**
 * By Little's law, a load needs its rate times its latency in VUs. k6 is the limit if it lacks them even
 * for purchases that wait for nothing.
 * @param {object} metrics
 * @param {OpenLoad} [load]
 * @returns {Bottleneck[]}
 */
function generatorEvidence(metrics, load) {
  if (!load || statistic(metrics, 'dropped_iterations', {}, 'count') === 0 || flagLoad()) return [];
  const [fastestMs, meanMs] = ['min', 'avg'].map((which) => statistic(metrics, 'purchase_latency', {}, which));
  // A purchase that is turned away does no work.
  const latencyMs = Math.min(meanMs, Math.max(fastestMs, 1000 * load.workS));
  const rate = peakRate(metrics, load);
  const mean = rate * latencyMs / 1000;
  const needed = Math.ceil(load.isRandom ? mean + 3 * Math.sqrt(mean) : mean);
  if (needed < 0.9 * load.vus) return [];
  const notes = [
    `${Math.round(rate)} purchases/s of ${ms(latencyMs, ' ms')} each keep ${counted(needed, 'VU')} busy without any ` +
      `queueing, and k6 had ${load.vus}.`,
    'That says nothing about the lock\'s capacity. Rerun with more VUs: -e VUS=…',
  ];
  return [{ kind: 'generator', name: 'k6\'s VUs', notes }];
}

/**
 * A saturated CPU lengthens every other wait, and a full pool those for the lock. So the lock comes last,
 * unless it was hardly ever free.
 * @param {object} metrics
 * @param {{lock?: string, load?: OpenLoad}} run
 * @returns {?Bottleneck}
 */
export function bottleneckOf(metrics, { lock, load }) {
  const ofLock = lockEvidence(metrics, lock, load);
  const causes = [
    ...cpuEvidence(metrics, ofLock.length > 0),
    ...(load?.utilization >= SATURATED ? ofLock : []),
    ...poolEvidence(metrics),
    ...generatorEvidence(metrics, load),
    ...ofLock,
  ];
  return causes[0] ?? null;
}

/**
 * Whether the run failed only because k6 had too few VUs, which is no result about the server.
 * @param {object} metrics
 * @param {?Bottleneck} bottleneck
 * @returns {boolean}
 */
export function lackedOnlyVus(metrics, bottleneck) {
  return bottleneck?.kind === 'generator' &&
    thresholdsOf(metrics).every(({ metric, ok }) => ok || metric === 'dropped_iterations' || metric.split('{')[0] in DOUBTS);
}
