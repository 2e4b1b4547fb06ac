// What a pass has not shown. A broken lock passes any run in which no two purchases of a product overlap.

import { isAdded } from './strategies.js';

/**
 * @typedef {object} Trial The purchases under one strategy, with the members of `factsOf`.
 * @property {string} lock
 * @property {string} retry
 * @property {number | null} contention Null if the strategy makes no purchase wait.
 * @property {number | null} retries
 * @property {Record<string, number>} outcomes
 */

const NEVER_OVERLAPPED = (locks) => `purchases never overlapped, so ${locks} not tested`;
const NO_SIGN = (locks) => `${locks} not tested, as far as the records show`;
const IN_TURNS = (locks) => `${locks} not tested within a process, where \`fifo\` makes purchases take turns`;
// In several processes, it would not have passed.
const ONE_PROCESS = () => '`mutex` was not tested across processes';

/**
 * @param {Trial} trial
 * @returns {((locks: string) => string) | null} Null if purchases collided, or an atomic write has no lock to test.
 */
function gapOf({ lock, retry, contention, retries, outcomes }) {
  const hasWaiters = contention !== null;
  if (!(contention > 0 || retries > 0 || outcomes.busy + outcomes.conflict + outcomes.fenced > 0)) {
    if (hasWaiters || lock.endsWith('optimistic')) return NEVER_OVERLAPPED;
    return isAdded(lock) ? NO_SIGN : null;
  }
  if (lock === 'mutex') return ONE_PROCESS;
  return retry === 'fifo' && hasWaiters && !/-row$|^queue$/.test(lock) ? IN_TURNS : null;
}

/**
 * @param {Trial[]} trials Those of a run that passed. One that tested a strategy is enough for it.
 * @returns {string} The end of the verdict.
 */
export function untestedOf(trials) {
  const locks = [...new Set(trials.map(({ lock }) => lock))];
  const gaps = locks.flatMap((lock) => {
    const own = trials.filter((it) => it.lock === lock).map(gapOf);
    return own.includes(null) ? [] : [{ lock, gap: own[0] }];
  });
  return [...new Set(gaps.map(({ gap }) => gap))].map((gap) => {
    const names = gaps.filter((it) => it.gap === gap).map(({ lock }) => `\`${lock}\``);
    const subject = locks.length === 1 ? 'the lock' : names.join(', ');
    return `; ${gap(`${subject} ${names.length > 1 ? 'were' : 'was'}`)}`;
  }).join('');
}

/**
 * @param {string} lock
 * @param {boolean} hasCollision Whether the history has a purchase that met another one.
 * @returns {string} Like `untestedOf`, for a script that saw no response.
 */
export function untestedInHistory(lock, hasCollision) {
  if (!hasCollision) return `; ${NO_SIGN('the lock was')}`;
  return lock === 'mutex' ? `; ${ONE_PROCESS()}` : '';
}
