// The strategies that are compared. k6 wants every series of a summary named before the first
// request, so they are listed here; setup holds the list against the server's.

import exec from 'k6/execution';

import { listStrategies, tryAddedLatency, tryMetrics } from './client.js';
import { list, listsOnly, markUnused, misnamedProblem, restrict, someOf, word } from './config.js';
import { abort } from './metrics.js';
import { requireOwnOptions } from './run.js';

/** The built-in strategies, in the server's order, each with its `exclusion` and its `store`. */
export const BUILT_IN = {
  none: ['none', 'redis'],
  mutex: ['lease', 'redis'],
  naive: ['lease', 'redis'],
  safe: ['lease', 'redis'],
  watchdog: ['lease', 'redis'],
  fenced: ['lease', 'redis'],
  redlock: ['lease', 'redis'],
  etcd: ['lease', 'redis'],
  zookeeper: ['lease', 'redis'],
  'postgres-advisory': ['lease', 'postgres'],
  'mysql-lock': ['lease', 'mysql'],
  layered: ['lease', 'postgres'],
  optimistic: ['version', 'redis'],
  atomic: ['atomic', 'redis'],
  queue: ['queue', 'redis'],
  'postgres-row': ['row', 'postgres'],
  'mysql-row': ['row', 'mysql'],
  'postgres-optimistic': ['version', 'postgres'],
  'mysql-optimistic': ['version', 'mysql'],
  'postgres-atomic': ['atomic', 'postgres'],
  'mysql-atomic': ['atomic', 'mysql'],
  'safe-postgres': ['lease', 'postgres'],
  'safe-mysql': ['lease', 'mysql'],
  'postgres-skip-locked': ['unit', 'postgres'],
  'mysql-skip-locked': ['unit', 'mysql'],
  'postgres-serializable': ['version', 'postgres'],
};
const KNOWN = Object.keys(BUILT_IN);
const NAME = /^[a-z][a-z0-9-]*$/;
let chosen;
let variable;

/** @returns {string} The strategy of a script that runs one. Only the server knows whether the name is valid. */
export function chosenLock() {
  const lock = word('LOCK', 'safe');
  restrict('LOCK', listsOnly(KNOWN));
  return lock;
}

/**
 * The strategies that LOCKS names, or the one that LOCK does, as in the other scripts; all of them, or
 * those of the script, if neither is given.
 */
export function chosenLocks(fallback = KNOWN) {
  variable = list('LOCKS') ? 'LOCKS' : 'LOCK';
  // Only the server knows its added strategies, so setup checks those names.
  const added = (list(variable) || []).map((name) => name.toLowerCase()).filter((name) => isAdded(name) && NAME.test(name));
  chosen = someOf(variable, [...KNOWN, ...new Set(added)]);
  // Either selects the strategies, so a run that has one lacks neither.
  if (chosen) markUnused(variable === 'LOCK' ? 'LOCKS' : 'LOCK');
  else restrict('LOCKS', listsOnly(KNOWN));
  return chosen || fallback;
}

/**
 * @param {string} name
 * @returns {boolean} Whether only the server can describe this strategy.
 */
export function isAdded(name) {
  return !KNOWN.includes(name);
}

/** LATENCY and SERVERS are variables of `make run`. Ends the run if one is set, but the server was started without it. */
function requireServerSettings() {
  const { LATENCY: latency = '', SERVERS: servers } = __ENV;
  const lacking = (/[1-9][\d.]* ?[uµm]?s\b/.test(latency) && tryAddedLatency().length === 0 && `LATENCY=${latency}`) ||
    (servers > 1 && !(tryMetrics()('locklab_server_up') > 1) && `SERVERS=${servers}`);
  if (lacking) abort(`${lacking} is a setting of the server, which runs without it: start it with \`make run ${lacking}\`, or unset it`);
}

/** @returns {object[]} The server's strategies. Throws if LOCKS has a name that is no strategy at all. */
function offeredStrategies() {
  const offered = listStrategies();
  if (offered.some((it) => !it.guarantee)) abort('/strategies has no `guarantee`: use the scripts that came with this server');
  const names = [...KNOWN, ...offered.map((it) => it.name).filter(isAdded)];
  if (chosen) someOf(variable, names);
  // A misnamed variable may name an added strategy.
  restrict('LOCK', listsOnly(names));
  restrict('LOCKS', listsOnly(names));
  if (misnamedProblem()) throw new Error(misnamedProblem());
  requireServerSettings();
  return offered;
}

/** Ends the run unless the server can sell under this strategy: it must not fall back to another. */
export function requireStrategy(name) {
  requireOwnOptions();
  const strategies = offeredStrategies();
  const strategy = strategies.find((it) => it.name === name);
  if (!strategy) {
    const names = strategies.map((it) => it.name).join(' ');
    exec.test.abort(`LOCK must be one of: ${names}; not "${name}"`);
  }
  if (!strategy.available) {
    exec.test.abort(`LOCK=${name} is not available on this server: ${strategy.reason}`);
  }
  return strategy;
}

/** These as the server describes them. Unavailable ones are left out of the run, unless the user named them. */
export function requireStrategies(locks) {
  requireOwnOptions();
  const offered = offeredStrategies();
  const missing = locks.filter((name) => !offered.some((it) => it.name === name));
  const unknown = offered.filter((it) => !it.is_added).map((it) => it.name).filter(isAdded);
  if (missing.length > 0) {
    exec.test.abort(`this server has no strategy ${missing.join(', ')}: select others with LOCKS`);
  }
  if (!chosen && unknown.length > 0) {
    exec.test.abort(`this server has strategies that the scripts do not know: ${unknown.join(', ')}. ` +
      'Add them to load-tests/lib/strategies.js, or select strategies with LOCKS');
  }
  const strategies = locks.map((name) => offered.find((it) => it.name === name));
  const unavailable = strategies.filter((it) => !it.available);
  if (chosen && unavailable.length > 0) {
    const causes = unavailable.map(({ name, reason }) => `${name} (${reason})`);
    abort(`${variable} names what is not available on this server: ${causes.join(', ')}`);
  }
  unavailable.forEach(({ name, reason }) => {
    console.warn(`${name} is skipped, because it is not available on this server: ${reason}`);
  });
  if (!strategies.some((it) => it.available)) {
    exec.test.abort('none of these strategies is available on this server');
  }
  return strategies.map(({ name, expected, correct, correct_after_ttl, available, reason }) => (
    { name, expected, correct, correct_after_ttl, available, reason }
  ));
}

/** The end of a verdict that does not cover all of these strategies. */
export function skippedOf(strategies) {
  const skipped = strategies.filter(({ available }) => !available).length;
  return skipped > 0 ? `; ${skipped} of ${strategies.length} strategies skipped` : '';
}
