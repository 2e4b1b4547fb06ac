// Reads the variables that set purchase parameters, so that each means the same in every script.

import { durationWithUnit, oneOf, serverDuration } from './config.js';
import { POLICIES } from './policies.js';

/** With a `wait`, the time ends the retries, and not their number. */
const RETRIES_MAX = 1000;

/**
 * Members of a purchase's request. An undefined one is not sent, so the server's default applies.
 * @typedef {object} Parameters
 * @property {string | number} [delay]
 * @property {string | number} [ttl]
 * @property {string} [retry]
 * @property {string} [wait]
 * @property {string} [base]
 * @property {string} [cap]
 * @property {number} [max_retries]
 */

/**
 * @param {Parameters} defaults The script's own.
 * @returns {string}
 */
export function readRetry(defaults = {}) {
  return oneOf('RETRY', POLICIES, defaults.retry ?? 'none');
}

/**
 * @param {Parameters} defaults The script's own.
 * @param {string} retry Replaces RETRY in a script that chooses the policy itself.
 * @returns {Parameters}
 */
export function readParameters(defaults = {}, retry = readRetry(defaults)) {
  // `wait` also limits the wait for a row lock or in `queue`, whatever the policy.
  const wait = durationWithUnit('WAIT', defaults.wait);
  const base = durationWithUnit('BASE', defaults.base);
  const cap = durationWithUnit('CAP', defaults.cap);
  return {
    delay: serverDuration('DELAY', defaults.delay),
    ttl: serverDuration('TTL', defaults.ttl),
    retry,
    wait,
    base,
    cap,
    max_retries: wait && RETRIES_MAX,
  };
}
