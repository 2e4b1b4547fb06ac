// The ways to misuse a lock (docs/mistakes.md): what a race needs to show each, and the proof that it did.

import { Counter } from 'k6/metrics';

import { readHistory } from './client.js';
import { listsOnly, oneOf, restrict, text } from './config.js';
import { abort } from './errors.js';

/**
 * The defaults of DELAY and RETRY under which each mistake oversells.
 * @type {Record<string, {delay: string, retry: string}>}
 */
export const MISTAKES = {
  'fail-open': { delay: '250ms', retry: 'none' },
  // Buyers take turns, so their work adds up.
  'read-before-lock': { delay: '100ms', retry: 'jitter' },
  // A retry must arrive during the work, also on a slow machine.
  'early-release': { delay: '1s', retry: 'jitter' },
  'wrong-key': { delay: '250ms', retry: 'none' },
  'get-then-set': { delay: '250ms', retry: 'none' },
};
const STOPPED_BY_FENCING = new Set(['early-release', 'get-then-set']);

/** Signs that a mistake let purchases overlap. Without one, a correct stock proves nothing. */
const overlaps = new Counter('mistake_overlaps');

/** Purchases that continued without their lock. */
const failedOpen = new Counter('purchases_failed_open');

/** @returns {string | undefined} */
export function chosenMistake() {
  const names = Object.keys(MISTAKES);
  const mistake = text('MISTAKE') && oneOf('MISTAKE', names);
  restrict('MISTAKE', listsOnly(names));
  return mistake;
}

/**
 * Ends the run unless the mistake applies to this strategy.
 * @param {{name: string, mistakes: string[]}} strategy As the server describes it.
 * @param {string} mistake
 */
export function requireMistake({ name, mistakes }, mistake) {
  if (mistakes.includes(mistake)) return;
  const others = mistakes.length > 0 ? `, or one of: ${mistakes.join(' ')}` : '';
  abort(`MISTAKE=${mistake} does not apply to LOCK=${name}. Use LOCK=safe${others}`);
}

/**
 * Counts what the responses show of a mistake. A rejected write proves a defence only if fencing stops this
 * mistake. Under the others, it depends on the order of the writes.
 * @param {{outcome: string, degraded?: string}[]} receipts
 * @param {string} mistake
 */
export function countMistakes(receipts, mistake) {
  if (STOPPED_BY_FENCING.has(mistake)) overlaps.add(receipts.filter(({ outcome }) => outcome === 'fenced').length);
  if (mistake === 'fail-open') failedOpen.add(receipts.filter(({ degraded }) => degraded).length);
}

/**
 * The reads that waited for a row lock: each saw a write that was sent after it.
 * @param {{type: string, clock: string, since_ns: number, sold: number}[]} events
 * @returns {number}
 */
function blockedReads(events) {
  const writes = new Map(events.filter(({ type }) => type === 'written').map((write) => [write.sold, write]));
  return events.filter((event) => {
    const write = writes.get(event.sold);
    return event.type === 'read' && write?.clock === event.clock && event.since_ns < write.since_ns;
  }).length;
}

/**
 * Counts the overlaps that the server's records show.
 * @param {{audit: {product_id: string, lost_updates: number}}} ledger
 * @param {string} lock
 */
export function countRecordedOverlaps({ audit }, lock) {
  overlaps.add(audit.lost_updates);
  if (lock === 'layered') overlaps.add(blockedReads(readHistory(audit.product_id, lock)));
}
