// The parameters that a script's purchases run with: those that it sends, and the server's defaults for the rest.

import { UNIT_US } from './config.js';

/** The defaults of `/purchase`. */
export const DEFAULTS = { delay: '1ms', ttl: '5s', retry: 'none', base: '100ms', cap: '2s', wait: '10s', max_retries: 15 };
/** The server's limit on `max_retries`. */
export const RETRIES_MAX = 1000;
/** The defaults of a purchase that has a `wait`: the time ends its retries, and not their number. */
export const WAITING_DEFAULTS = { retry: 'jitter', max_retries: RETRIES_MAX };
const DURATIONS = ['delay', 'ttl', 'base', 'cap', 'wait'];
/** What is bought, and under which strategy. A summary has that elsewhere. */
const SUBJECTS = ['items', 'lock_strategy'];

/** @typedef {Record<string, string | number | string[]>} Settings Durations are numbers, named as in `ttl_ms`. */

/** @type {Map<string, Settings>} */
const recorded = new Map();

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
export function recordSettings(members) {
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
 * @param {{backend: string, latency_ms: number, spike_ms: ?number}[]} added
 * @returns {string} Such as `redis 2ms (100ms in a spike)`.
 */
export function latencyInWords(added) {
  return added.map(({ backend, latency_ms: latency, spike_ms: spike }) => (
    `${backend} ${latency}ms${spike === null ? '' : ` (${spike}ms in a spike)`}`
  )).join(', ');
}

/**
 * Each parameter with its value as a request would have it, or with all values if the purchases differ.
 * @param {Settings[]} all
 * @returns {Record<string, string>} Such as `{ ttl: '4s or 8s' }`.
 */
export function settingsInWords(all) {
  const duration = (ms) => (ms >= 1000 && ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`);
  const names = [...new Set(all.flatMap((settings) => Object.keys(settings)))];
  return Object.fromEntries(names.map((name) => {
    const values = all.map(({ [name]: value = 'none' }) => (name.endsWith('_ms') ? duration(value) : String(value)));
    return [name.replace(/_ms$/, ''), [...new Set(values)].join(' or ')];
  }));
}
