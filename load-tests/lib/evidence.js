// The evidence that a run put its lock to the test. A broken lock passes any run in which no two purchases of a
// product overlap, so a run that lacks this evidence is inconclusive.

import { Counter } from 'k6/metrics';

import { tryHistory, tryMetrics } from './client.js';
import { series } from './metrics.js';

/** Signs that a purchase met another one. */
const collisions = new Counter('collisions');
/** Runs that had to lose an update, because nothing kept their purchases apart, and lost none. */
const missedRaces = new Counter('missed_races');
/** Races in which the queue of `fifo` kept all purchases apart, and left the lock nothing to decide. */
const queuedRaces = new Counter('queued_races');

const REJECTIONS = ['busy', 'conflict', 'fenced'];
/** The steps that settle a purchase at the store, without a second attempt. */
const SETTLING_STEPS = ['take', 'enqueue', 'lock-row'];
/** So many histories show whether a load reached a second process. */
const HISTORIES_MAX = 10;

/**
 * @typedef {object} Event A line of a product's history.
 * @property {string} type
 * @property {string} order_id
 * @property {string} server
 * @property {string} clock
 * @property {number} at_ns
 * @property {number} [since_ns]
 * @property {string} [outcome]
 * @property {string} [how]
 */

/** Why a run is inconclusive, by the metric whose threshold it crossed. */
export const DOUBTS = {
  missed_races: (lock) => `${lock === 'mutex' ? '`mutex` lost no update in several processes' : '`none` lost no update'}` +
    ', so its purchases never overlapped. Raise DELAY, or the load on each product',
  queued_races: () => 'with `fifo`, the purchases of one process take turns, so the lock was not tested. ' +
    'Use another RETRY, or start the server with --servers 2',
  collisions: () => 'no purchase met another, so the lock was not tested. Raise DELAY or VUS',
};

/**
 * @param {string[]} locks
 * @returns {Record<string, string[]>} The thresholds for `countMissedRace`.
 */
export function missedRaceThresholds(locks) {
  const unsafe = locks.filter((lock) => lock === 'none' || lock === 'mutex');
  return Object.fromEntries(unsafe.map((lock) => [series('missed_races', { lock }), ['count==0']]));
}

/**
 * @param {string} lock
 * @returns {Record<string, string[]>} The thresholds for `countCollision` and `countRace`.
 */
export function raceThresholds(lock) {
  // Without a lock, the sign of a collision is a lost update.
  if (lock === 'none') return {};
  return { [series('collisions', { lock })]: ['count>0'], [series('queued_races', { lock })]: ['count==0'] };
}

/**
 * @param {Event[]} events
 * @returns {boolean} Without a history, only the processes that share a port are known.
 */
function hasSeveralProcesses(events) {
  if (events.length === 0) return tryMetrics()('locklab_server_up') > 1;
  return events.some(({ server }) => server !== events[0].server);
}

/**
 * For teardown.
 * @param {{audit: {product_id: string, ok: boolean, lost_updates: number}}[]} ledgers All of one strategy.
 * @param {string} lock
 */
export function countMissedRace(ledgers, lock) {
  if (ledgers.length === 0 || ledgers.some(({ audit }) => !audit.ok || audit.lost_updates > 0)) return;
  const events = () => ledgers.slice(-HISTORIES_MAX).flatMap(({ audit }) => tryHistory(audit.product_id, lock));
  if (lock === 'none' || (lock === 'mutex' && hasSeveralProcesses(events()))) missedRaces.add(1, { lock });
}

/**
 * @param {{outcome: ?string, retries?: number, contended?: boolean}} receipt
 * @param {{name: string, steps: string[]}} strategy As the server describes it.
 */
export function countCollision({ outcome, retries, contended }, { name: lock, steps }) {
  // An atomic write has no lock to test.
  const isAtomic = contended === undefined && outcome === 'sold' && steps.some((step) => SETTLING_STEPS.includes(step));
  if (isAtomic || (contended ?? retries > 0) || outcome === 'conflict' || outcome === 'fenced') collisions.add(1, { lock });
}

/**
 * @param {Event[]} events
 * @returns {boolean} Whether a purchase was turned away, or was under way when another one wrote the stock.
 */
export function hasCollision(events) {
  const open = new Map();
  return events.some((event) => {
    const { type, order_id: order, clock, since_ns: sentAt } = event;
    if (type === 'invoke') open.set(order, event);
    if (['ok', 'fail', 'unknown'].includes(type)) open.delete(order);
    if (type !== 'written') return REJECTIONS.includes(event.outcome);
    return [...open.values()].some((other) => other.order_id !== order && other.clock === clock && other.at_ns < sentAt);
  });
}

/**
 * For the teardown of a race. Its responses do not show a wait behind another process's row lock, but its history does.
 * @param {string} product
 * @param {{name: string, steps: string[]}} strategy
 * @param {string} retry
 */
export function countRace(product, { name: lock, steps }, retry) {
  const events = tryHistory(product, lock);
  if (!steps.includes('acquire')) collisions.add(Number(hasCollision(events)), { lock });
  else if (retry === 'fifo' && !hasSeveralProcesses(events)) queuedRaces.add(1, { lock });
}

/**
 * For a script that saw no response. A run was a race if it sold out a single product. It is in doubt only if the
 * history shows that nothing collided.
 * @param {{stock: {product_id: string, initial: number, sold: number}}[]} ledgers
 * @param {string} lock
 */
export function countRecordedRace([{ stock }, ...others], lock) {
  const isRace = others.length === 0 && stock.sold >= stock.initial;
  const events = isRace ? tryHistory(stock.product_id, lock) : [];
  const count = (type) => events.filter((it) => it.type === type).length;
  // An atomic write reads nothing, and the times of two clocks cannot be compared.
  const isLegible = count('read') > 0 && count('written') >= stock.sold && events.every(({ clock }) => clock === events[0].clock);
  if (!isLegible || hasCollision(events)) collisions.add(1, { lock });
  if (events.some(({ how }) => how === 'handed_over') && !hasSeveralProcesses(events)) queuedRaces.add(1, { lock });
}
