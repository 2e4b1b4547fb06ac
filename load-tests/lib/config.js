// What the person asked for, from `-e NAME=value` or the environment. A value that makes no sense
// stops the run here, before any request is sent: a typo must not become a different experiment.
// The names avoid k6's own (K6_VUS, K6_DURATION, …): run.js reads those.

import { COUNTERPARTS, VARIABLES, misnamed } from './variable-names.js';

/** An address, without the user and password that it may have. */
export function withoutPassword(url) {
  return url.replace(/[^/]*@/, '');
}

/** A URL without its credentials and query, which may hold secrets. */
export function withoutSecrets(url) {
  return withoutPassword(url.replace(/[?#][^]*/, ''));
}

const used = new Set();
/** Why a variable that was read has no effect, by its name. */
const reasons = new Map();
const notes = new Set();
/** @type {Map<string, {fits: (value: string) => boolean, fallback?: string}>} What each variable that was read takes. */
const domains = new Map();

/**
 * @param {string} name
 * @param {string | undefined} fallback
 * @param {(value: string) => boolean} fits Whether a value is meant for this variable, if it is set under another name.
 * @returns {string | undefined} An empty variable counts as not given.
 */
function read(name, fallback, fits) {
  used.add(name);
  domains.set(name, { fits, fallback });
  return __ENV[name] || fallback;
}

/**
 * For a variable that was read as text, and whose values another module knows.
 * @param {string} name
 * @param {(value: string) => boolean} fits
 */
export function restrict(name, fits) {
  if (domains.has(name)) domains.get(name).fits = fits;
}

/** For PRODUCT and START_AT, which this file parses for every script: the module that acts on one says so. */
export function markUsed(name) {
  used.add(name);
}

/** For variables that k6's own flags override. */
export function markUnused(...names) {
  names.forEach((name) => used.delete(name));
}

export function isUsed(name) {
  return used.has(name);
}

/**
 * @param {string} name
 * @returns {boolean} An empty variable counts as not set.
 */
export function isSet(name) {
  return Boolean(__ENV[name]);
}

/**
 * For variables to which other settings leave no effect.
 * @param {string[]} names
 * @param {string} reason A sentence.
 */
export function markIneffective(names, reason) {
  names.filter(isUsed).forEach((name) => reasons.set(name, reason));
  markUnused(...names);
}

/** @param {string} note A warning about a variable's value, for `ignoredNotes`. */
export function addNote(note) {
  notes.add(note);
}

/** @returns {string[]} The variables that are set, but only for other scripts. */
function unusedVariables() {
  return VARIABLES.filter((name) => isSet(name) && !used.has(name));
}

/** @returns {{name: string, meant: string | null}[]} The names that are set, and only resemble a variable. */
function strayVariables() {
  return misnamed(Object.keys(__ENV).filter(isSet));
}

/**
 * k6 does not say whether a variable came from `-e` or from the shell. So a value that does not fit is taken for
 * another program's.
 * @returns {string | undefined} The setting that was given under the wrong name, so that a default would replace it.
 */
export function misnamedProblem() {
  const others = unusedVariables().map((name) => ({ name, meant: name }));
  for (const { name, meant } of [...strayVariables(), ...others]) {
    const value = __ENV[name];
    const variable = [meant, ...(COUNTERPARTS[meant] ?? [])].find((it) => used.has(it));
    const { fits, fallback } = domains.get(variable) ?? {};
    if (fits?.(value) && !isSet(variable) && value.toLowerCase() !== fallback) {
      return `this script does not read ${name}. Set ${variable} instead, or unset ${name}`;
    }
  }
  return undefined;
}

/** Lines about the variables that are set but have no effect, or not all of it. No errors: shells share them. */
export function ignoredNotes() {
  const unused = unusedVariables();
  const ignored = [...unused, ...strayVariables().map(({ name }) => name)];
  return [
    ...(ignored.length > 0 ? [`Ignored, because this run does not use them: ${ignored.join(', ')}.`] : []),
    ...new Set(unused.map((name) => reasons.get(name)).filter(Boolean)),
    ...notes,
  ];
}

function refuse(name, valid) {
  const value = __ENV[name] || '';
  throw new Error(`${name} must be ${valid}, not "${withoutSecrets(value)}${/[?#]/.exec(value)?.[0].concat('…') ?? ''}"`);
}

/** The value as text; an empty variable counts as not given. */
function setting(name, fallback, pattern, valid) {
  const value = read(name, fallback, (it) => pattern.test(it));
  if (value !== undefined && !pattern.test(value)) refuse(name, valid);
  return value;
}

/** A whole number; `1e6` is one too. */
export function wholeNumber(name, fallback, min, max) {
  const valid = `a whole number from ${min} to ${max}`;
  const number = Number(setting(name, String(fallback), /^\d+(e\d)?$/, valid));
  if (number < min || number > max) refuse(name, valid);
  return number;
}

/**
 * @param {string} name
 * @returns {number | undefined} A ratio. The sign is required, because 0.99 could mean either.
 */
export function percentage(name) {
  const valid = 'a percentage up to 100%, such as 99% or 99.9%';
  const value = setting(name, undefined, /^\d+(\.\d+)?%$/, valid);
  const ratio = value && Number(value.replace('%', 'e-2'));
  if (ratio > 1) refuse(name, valid);
  restrict(name, (it) => /^\d+(\.\d+)?%?$/.test(it));
  return ratio;
}

export const UNIT_US = { us: 1, ms: 1e3, s: 1e6, m: 6e7 };
const UNITS = '(the units are us, ms, s and m)';

/**
 * @param {string} name
 * @param {string | undefined} fallback
 * @param {string} valid
 * @returns {string | undefined} A duration with a unit of UNIT_US: `500µs` becomes `500us`. Only 0 may lack one.
 */
function durationText(name, fallback, valid) {
  const value = setting(name, fallback, /^\d+(\.\d+)?( ?([uUµμmM]?[sS]|m|[mM][iI][nN]))?$/, `${valid} ${UNITS}`);
  if (Number(value) === 0) return '0ms';
  if (Number(value) > 0) throw new Error(`${name}=${value} needs a unit: it must be ${valid} ${UNITS}`);
  return value?.toLowerCase().replace(' ', '').replace(/[µμ]/, 'u').replace('min', 'm');
}

/**
 * @param {string} name
 * @param {string} fallback
 * @param {'ms' | 's'} unit
 * @param {string} example
 * @returns {number} A positive duration, as a whole number of `unit`.
 */
function wholeDuration(name, fallback, unit, example) {
  const valid = `a duration such as ${example}, in whole ${unit === 's' ? 'seconds' : 'milliseconds'}`;
  const value = durationText(name, fallback, valid);
  const count = Math.round(parseFloat(value) * UNIT_US[value.replace(/[\d.]+/, '')]) / UNIT_US[unit];
  if (!Number.isInteger(count) || count < 1) refuse(name, `${valid} ${UNITS}`);
  return count;
}

/** A duration of whole seconds or minutes, in seconds. */
export function seconds(name, fallback) {
  return wholeDuration(name, fallback, 's', '30s or 5m');
}

/**
 * @param {string} name
 * @param {string} [fallback]
 * @returns {string | undefined} A duration to send. Undefined when not given, so that the server's default holds.
 */
export function duration(name, fallback) {
  return durationText(name, fallback, 'a duration such as 250us, 5ms or 2s');
}

/** A duration in milliseconds, for the scripts that calculate with it and not only send it. */
export function milliseconds(name, fallback) {
  return wholeDuration(name, fallback, 'ms', '5ms or 2s');
}

/**
 * @param {string} value
 * @returns {string[]} As the server parses a list: split at commas, trim, drop empty items.
 */
function itemsOf(value) {
  return value.split(',').map((it) => it.trim()).filter(Boolean);
}

/**
 * @param {string[]} words
 * @returns {(value: string) => boolean} Whether a value is one of these words, or a list of them, in any case.
 */
export function listsOnly(words) {
  return (value) => {
    const items = itemsOf(value.toLowerCase());
    return items.length > 0 && items.every((item) => words.some((it) => it.toLowerCase() === item));
  };
}

/** One of a few words, in any case. */
export function oneOf(name, words, fallback) {
  const find = (value) => words.find((it) => it.toLowerCase() === value?.toLowerCase());
  return find(read(name, fallback, listsOnly(words))) ?? refuse(name, `one of: ${words.join(' ')}`);
}

/**
 * @param {string} name
 * @param {string} fallback
 * @returns {string} A word in any case, of which the server says whether it is valid.
 */
export function word(name, fallback) {
  return text(name, fallback).toLowerCase();
}

/** The items of a list; undefined if it has none. */
export function list(name, fits = () => true) {
  const items = itemsOf(read(name, undefined, fits) ?? '');
  return items.length > 0 ? items : undefined;
}

/** Some of a few words, with commas between them, in the order given; undefined when not given. */
export function someOf(name, words) {
  const chosen = list(name, listsOnly(words))?.map((it) => it.toLowerCase());
  if (chosen && chosen.some((it, i) => !words.includes(it) || chosen.indexOf(it) !== i)) {
    refuse(name, `a comma-separated list of ${words.join(',')}, without duplicates`);
  }
  return chosen;
}

/** Text that matches `pattern`; by default any, and the server says what is valid. */
export function text(name, fallback, pattern = /./, valid = 'text') {
  return setting(name, fallback, pattern, valid);
}

const ADDRESS = /^https?:\/\/([^/?#]*@)?(\[[^\]]+\]|[^/?#:@]+)(:\d*)?(\/[^?#]*)?$/;

/** Where a server is. It may have a path, since many are served below one. */
function address(name, fallback) {
  const valid = 'an http(s) address, such as http://127.0.0.1:8080';
  return setting(name, fallback, ADDRESS, valid).replace(/\/+$/, '');
}

export const BASE_URL = address('BASE_URL', 'http://127.0.0.1:8080');
/** The server, in what people and programs are told. */
export const SHOWN_URL = withoutPassword(BASE_URL);
/** The port or port range that Compose publishes on 127.0.0.1. */
const LINK_PORT = setting('LINK_PORT', undefined, /^\d+(-\d+)?$/, 'a port, or a range such as 8080-8089');
/** The server, in links that people open: k6 may reach it by a name that their browser does not know. */
export const LINK_URL = address('LINK_URL', LINK_PORT ? `http://127.0.0.1:${parseInt(LINK_PORT, 10)}` : SHOWN_URL);
export const GRAFANA_URL = address('GRAFANA_URL', 'http://127.0.0.1:3000');
/** What the server was given as `--admin-token`; better not after `-e`, which other users can read. */
export const ADMIN_TOKEN = text('ADMIN_TOKEN');
export const RUN_ID_VALID = '1 to 64 of the characters A-Z a-z 0-9 _ . -';
export const RUN_ID_PATTERN = /^[A-Za-z0-9_.-]{1,64}$/;
/** Undefined when not given: run.js then makes one up. */
export const RUN_ID = setting('RUN_ID', undefined, RUN_ID_PATTERN, RUN_ID_VALID);
/** What several machines buy together, which setup.js has put on sale; undefined for products of our own. */
export const PRODUCT = setting(
  'PRODUCT', undefined, /^[A-Za-z0-9_.-]{1,60}$/, '1 to 60 of the characters A-Z a-z 0-9 _ . -',
);
const startAt = setting(
  'START_AT', undefined, /^\d{10}$/, 'a Unix time in seconds, such as $(($(date +%s) + 30))',
);
/** When all machines begin, in milliseconds since 1970; undefined for as soon as possible. */
export const START_AT = startAt && startAt * 1000;
used.clear();
// A URL with a path is that of your-endpoint-test.js.
restrict('BASE_URL', (it) => /^https?:\/\/[^/]+\/*$/.test(it));
