// The parameters of a purchase: the variables that set them, so that each means the same in every script, and
// the settings that a summary states.

import { UNIT_US, addNote, duration, isSet, markIneffective, oneOf, restrict, text, wholeNumber } from './config.js';
import { BUILT_IN, isAdded } from './strategies.js';
import { unsupportedProblem } from './variable-names.js';

/** What a loser may do (`retry=`). */
export const RETRY_POLICIES = [
  'none', 'fixed', 'exponential', 'jitter', 'decorrelated', 'notify', 'fifo',
];

/** Why `fifo` is not comparable with other policies, or with the code that a strategy stands for. */
export const SHARED_LEASES = '`fifo` can share one lease among up to 17 purchases';

/** The defaults of `/purchase`. */
const DEFAULTS = { delay: '1ms', ttl: '5s', retry: 'none', base: '100ms', cap: '2s', wait: '10s', max_retries: 15 };
/** The server's limit on `max_retries`. */
const RETRIES_MAX = 1000;
/** The defaults of a purchase that has a `wait`: the time ends its retries, and not their number. */
const WAITING_DEFAULTS = { retry: 'jitter', max_retries: RETRIES_MAX };
const DURATIONS = ['delay', 'ttl', 'base', 'cap', 'wait'];
/** What is bought, and under which strategy. A summary has that elsewhere. */
const SUBJECTS = ['items', 'lock_strategy'];

/** @typedef {Record<string, string | number | string[]>} Settings Durations are numbers, named as in `ttl_ms`. */

/** @type {Map<string, Settings>} */
const recorded = new Map();

/**
 * Members of a purchase's request. For an absent one, the server's default applies.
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
  return oneOf('RETRY', RETRY_POLICIES, retry === 'none' && isSet('WAIT') ? WAITING_DEFAULTS.retry : retry);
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
  // This runs before the first request, so an added strategy is taken for a lock in Redis.
  const kinds = locks.map((lock) => (isAdded(lock) ? BUILT_IN.safe : BUILT_IN[lock]));
  const lacks = (...exclusions) => kinds.length > 0 && !kinds.some(([exclusion]) => exclusions.includes(exclusion));
  // These block without a retry: in the queue, for a row or for a connection.
  const blocks = kinds.some(([exclusion, store]) => exclusion === 'queue' || store !== 'redis');
  const limits = ['BASE', 'CAP', 'MAX_RETRIES', ...(blocks ? [] : ['WAIT'])];
  const neverRetries = lacks('lease', 'version');
  const retries = policies.some((it) => it !== 'none');
  if (lacks('lease', 'queue')) markIneffective(['TTL'], 'No strategy of this run has a TTL.');
  if (neverRetries) markIneffective(retries ? [...limits, 'RETRY'] : limits, 'No strategy of this run retries.');
  if (neverRetries || retries) return;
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
    max_retries: readMaxRetries() ?? defaults.max_retries ?? (wait && WAITING_DEFAULTS.max_retries),
  };
  markIneffectiveUnder(locks, policies);
  return Object.fromEntries(Object.entries(parameters).filter(([, value]) => value !== undefined));
}

/**
 * @param {string} duration With its unit.
 * @returns {number}
 */
export function millisecondsOf(duration) {
  const [, number, unit] = /^([\d.]+)(\D+)$/.exec(duration);
  return Math.round(number * UNIT_US[unit]) / 1e3;
}

/**
 * Call this in init code or in `handleSummary`, which sees nothing that a VU has done.
 * @param {object} members The members of a purchase's request.
 */
function recordSettings(members) {
  const sent = Object.entries(members).filter(([name, value]) => value !== undefined && !SUBJECTS.includes(name));
  const defaults = { ...DEFAULTS, ...(members.wait && WAITING_DEFAULTS) };
  const settings = Object.fromEntries(Object.entries({ ...defaults, ...Object.fromEntries(sent) }).map(
    ([name, value]) => (DURATIONS.includes(name) ? [`${name}_ms`, millisecondsOf(value)] : [name, value]),
  ));
  recorded.set(JSON.stringify(settings), settings);
}

/** @returns {Settings[]} One for each kind of purchase, and none if the script buys nothing from Locklab. */
export function allSettings() {
  return [...recorded.values()];
}

/**
 * Throws if a variable asks for something that these purchases lack. A pass would seem to vouch for it.
 * @param {object} members The members of a purchase's request.
 */
export function requireAllSettings(members) {
  if (isSet('MISTAKE') && !members.mistake) throw new Error('only oversell-test.js makes a MISTAKE: run that script, or unset MISTAKE');
  const problem = unsupportedProblem(__ENV, members);
  if (problem) throw new Error(problem);
}

/**
 * What is bought over and over: the members of the request, where undefined ones are not sent and
 * `{product}` stands for the product. Its tags are those of all its samples. A summary states the
 * settings of the orders that init code or `handleSummary` makes.
 */
export function makeOrder(members, tags = {}) {
  requireAllSettings(members);
  recordSettings(members);
  // Serialised once, since that would cost the load generator a tenth of its speed.
  const body = JSON.stringify({ product_id: members.items ? undefined : '{product}', ...members });
  const { lock_strategy: lock, retry = 'none', mistake } = members;
  return { body, tags: { lock, retry, ...(mistake ? { mistake } : {}), ...tags } };
}
