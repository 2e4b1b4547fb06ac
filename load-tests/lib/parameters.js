// Reads the variables that set purchase parameters, so that each means the same in every script.

import { addNote, duration, isSet, markIneffective, oneOf, restrict, text, wholeNumber } from './config.js';
import { POLICIES } from './policies.js';
import { DEFAULTS, RETRIES_MAX, WAITING_DEFAULTS, millisecondsOf } from './settings.js';

/** The strategies that take no lease, and those that never retry. */
const WITHOUT_TTL = /^(none|((postgres|mysql)-)?(atomic|optimistic|row))$/;
const WITHOUT_RETRIES = /^(none|queue|((postgres|mysql)-)?(atomic|row))$/;
/** The strategies that block without a retry: for a row, for a connection or in the queue. */
const BLOCKING = /^(queue|layered|(postgres|mysql)-(atomic|optimistic|row))$/;

/**
 * Members of a purchase's request. An undefined one is not sent, so the server's default applies.
 * @typedef {object} Parameters
 * @property {string} [delay]
 * @property {string} [ttl]
 * @property {string} [retry]
 * @property {string} [wait]
 * @property {string} [base]
 * @property {string} [cap]
 * @property {number} [max_retries]
 */

/**
 * @param {Parameters} defaults The script's own.
 * @returns {string} As over HTTP, WAIT alone makes purchases wait.
 */
export function readRetry({ retry = DEFAULTS.retry } = {}) {
  return oneOf('RETRY', POLICIES, retry === 'none' && isSet('WAIT') ? WAITING_DEFAULTS.retry : retry);
}

/**
 * @param {Parameters} defaults The script's own.
 * @returns {Parameters} A cap that was not given is at least the base.
 */
function readBackoff(defaults) {
  const base = duration('BASE', defaults.base);
  const cap = duration('CAP', defaults.cap);
  const first = base ?? DEFAULTS.base;
  if (millisecondsOf(cap ?? DEFAULTS.cap) >= millisecondsOf(first)) return { base, cap };
  if (!isSet('CAP')) return { base, cap: first };
  addNote(`CAP is below the base of ${first}, so no retry waits longer than ${cap}.`);
  return { base, cap };
}

/** @returns {number | undefined} A word is no error, because other programs use this name too. */
function readMaxRetries() {
  const value = text('MAX_RETRIES', undefined, /[^]/);
  if (/^-?\d/.test(value)) return wholeNumber('MAX_RETRIES', undefined, 0, RETRIES_MAX);
  restrict('MAX_RETRIES', (it) => /^\d+$/.test(it));
  if (value) markIneffective(['MAX_RETRIES'], `MAX_RETRIES must be a whole number from 0 to ${RETRIES_MAX}.`);
  return undefined;
}

/**
 * @param {string[]} locks
 * @param {string[]} policies
 */
function markIneffectiveUnder(locks, policies) {
  const all = (pattern) => locks.length > 0 && locks.every((lock) => pattern.test(lock));
  const limits = ['BASE', 'CAP', 'MAX_RETRIES', ...(locks.some((lock) => BLOCKING.test(lock)) ? [] : ['WAIT'])];
  const retries = policies.some((it) => it !== 'none');
  if (all(WITHOUT_TTL)) markIneffective(['TTL'], 'No strategy of this run has a TTL.');
  if (all(WITHOUT_RETRIES)) markIneffective(retries ? [...limits, 'RETRY'] : limits, 'No strategy of this run retries.');
  if (all(WITHOUT_RETRIES) || retries) return;
  const backoff = ['BASE', 'CAP'].find(isSet);
  if (backoff && !isSet('RETRY') && !isSet('POLICIES')) {
    throw new Error(`${backoff} needs a retry policy: set RETRY, such as RETRY=jitter, or unset ${backoff}`);
  }
  markIneffective(limits, 'No purchase retries without a policy, such as RETRY=jitter.');
}

/**
 * @param {Parameters} defaults The script's own.
 * @param {{locks?: string[], policies?: string[]}} run `policies` replaces RETRY, and the result has the first.
 * @returns {Parameters}
 */
export function readParameters(defaults = {}, { locks = [], policies = [readRetry(defaults)] } = {}) {
  const wait = duration('WAIT', defaults.wait);
  const parameters = {
    delay: duration('DELAY', defaults.delay),
    ttl: duration('TTL', defaults.ttl),
    retry: policies[0],
    wait,
    ...readBackoff(defaults),
    max_retries: readMaxRetries() ?? (wait && WAITING_DEFAULTS.max_retries),
  };
  markIneffectiveUnder(locks, policies);
  return parameters;
}
