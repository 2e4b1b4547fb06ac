// The summary of a race: what was raced, and why a run may have proved nothing.

import { waitAdvice } from './bottleneck.js';
import { LINK_URL, PRODUCT } from './config.js';
import { factsOf, statistic, thresholdsOf } from './facts.js';
import { loadText } from './load-flags.js';
import { MISTAKES } from './mistakes.js';
import { productNotes } from './products.js';
import { raceProblem } from './race-load.js';
import { summaryOfOne } from './summary.js';
import { counted } from './text.js';
import { salesOf, turnedAway } from './verdicts.js';

/**
 * @typedef {object} Race
 * @property {object} load What `raceLoad` returned.
 * @property {string} lock
 * @property {string} [mistake]
 * @property {string} retry
 * @property {number} [stock] Undefined with PRODUCT.
 */

/**
 * Why crossed thresholds are no failure, if they only show that there was no race.
 * @param {object} metrics
 * @param {Race} race
 * @returns {string | undefined}
 */
function inconclusiveReason(metrics, { load, mistake, retry }) {
  const crossed = thresholdsOf(metrics).filter(({ ok }) => !ok);
  if (load.isRamp && factsOf(metrics).purchases > 0 && crossed.some(({ metric }) => metric === 'vus_done')) {
    return 'a second client never bought. Raise the --stage target, or hold it for a second stage';
  }
  if (mistake && crossed.every(({ metric }) => /^(mistake_overlaps|missed_races)/.test(metric))) {
    const { fenced } = factsOf(metrics).outcomes;
    if (fenced > 0) {
      return `none oversold, because the data store rejected ${counted(fenced, 'stale write')}. ` +
        `In another order of the writes, mistake=${mistake} oversells`;
    }
    return `the records show no overlap that puts mistake=${mistake} to the test. ` +
      `${retry === MISTAKES[mistake].retry ? 'Raise DELAY or VUS' : 'Omit RETRY'}`;
  }
  return undefined;
}

/**
 * The end of a verdict: the mistake, and whatever else may have caused or prevented an oversell.
 * @param {object} metrics
 * @param {Race} race
 * @returns {string}
 */
function misuseOf(metrics, { mistake }) {
  if (!mistake) return '';
  const { ttl_violations: violations, outcomes } = factsOf(metrics);
  const facts = [`, with mistake=${mistake}`];
  if (mistake === 'fail-open' && statistic(metrics, 'purchases_failed_open', {}, 'count') === 0) {
    facts.push('no purchase continued without the lock');
  }
  if (violations > 0) facts.push(counted(violations, 'TTL violation'));
  if (outcomes.fenced > 0) facts.push(`the data store rejected ${counted(outcomes.fenced, 'stale write')}`);
  return facts.join('; ');
}

/**
 * @param {object} metrics
 * @param {Race} race
 * @returns {string[]}
 */
function notesOf(metrics, { load, lock, mistake }) {
  const notes = [];
  if (mistake) notes.push(`The mistake, its fix, and the locks that survive it: ${LINK_URL}/docs/mistakes.md#${mistake}`);
  if (load.isRamp) notes.push('The sale opened when the second client arrived.');
  const facts = factsOf(metrics);
  // Waiting does not help a purchase that was shed, or that lost its lease.
  if (turnedAway(facts) > 0 && facts.outcomes.busy + facts.outcomes.conflict > 0) notes.push(waitAdvice(metrics, 'jitter'));
  return [...notes, ...productNotes(1, lock)];
}

/**
 * @param {object} data The argument of `handleSummary`.
 * @param {Race} race
 * @returns {Record<string, string>}
 */
export function summaryOfRace(data, race) {
  const { load, lock, mistake, retry, stock } = race;
  const conditions = [loadText(load), PRODUCT ? `product ${PRODUCT}` : `${stock} in stock`];
  if (retry !== 'none') conditions.push(`retry=${retry}`);
  if (mistake) conditions.push(`mistake=${mistake}`);
  const misuse = misuseOf(data.metrics, race);
  return summaryOfOne(data, {
    experiment: `oversell-test: ${conditions.join(', ')}`,
    lock,
    facts: { mistake },
    passed: () => salesOf(data.metrics) + misuse,
    failed: (reasons) => reasons + misuse,
    product: data.setup_data?.product,
    abortCause: raceProblem(load),
    inconclusive: () => inconclusiveReason(data.metrics, race),
    notes: notesOf(data.metrics, race),
  });
}
