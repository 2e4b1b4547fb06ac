// What a response of the user's service shows about a sale.

import { list, text } from './config.js';
import { FAILURE_KINDS } from './exchange.js';
import { HAS_COUNT } from './sales-count.js';

const SOLD_BODY = parsePattern('SOLD_BODY');
const SOLD_LOCATION = parsePattern('SOLD_LOCATION');
const SOLD_STATUS = parseStatuses('SOLD_STATUS', SOLD_LOCATION ? ['2xx', '3xx'] : ['2xx']);
const REJECTED_STATUS = parseStatuses('REJECTED_STATUS', ['2xx', '3xx', '4xx']);
const HAS_CONTENT_RULE = Boolean(SOLD_BODY || SOLD_LOCATION);

/** Authentication, CSRF checks and rate limits respond before the stock is read. */
const GATE_STATUSES = [401, 403, 407, 419, 429];

/**
 * `accepted`: the service processed the request, and its response does not say how.
 * `excluded`: the request never reached the stock. `error`: it may or may not have sold a unit.
 */
export const OUTCOMES = ['sold', 'rejected', 'accepted', 'excluded', 'error'];
export const COMPETING = ['sold', 'rejected', 'accepted'];

/** Every value of `answerOf`. */
export const ANSWERS = [...Array.from({ length: 400 }, (_, i) => 200 + i), 'other', 'replayed', ...FAILURE_KINDS];

function parseStatuses(name, fallback) {
  const statuses = list(name) ?? fallback;
  const invalid = statuses.find((status) => !/^[2-5](\d\d|xx)$/.test(status));
  if (invalid) throw new Error(`${name} must be HTTP statuses such as 201 or 2xx, not "${invalid}"`);
  const lists = (status) => statuses.includes(String(status));
  return { lists, matches: (status) => lists(status) || statuses.includes(`${String(status)[0]}xx`) };
}

function parsePattern(name) {
  const source = text(name);
  try {
    return source ? new RegExp(source) : null;
  } catch (error) {
    throw new Error(`${name} must be a regular expression: ${error.message}`, { cause: error });
  }
}

/** The status, or why the response has none of its own. */
export function answerOf({ status, failure, headers }) {
  if (failure) return failure;
  if (/^true$/i.test(headers['Idempotent-Replayed'] ?? headers['Idempotency-Replayed'])) return 'replayed';
  return status >= 200 && status < 600 ? status : 'other';
}

export function neverCompeted(answer) {
  if (answer === 'unsent' || answer === 'replayed') return true;
  return GATE_STATUSES.includes(answer) && !REJECTED_STATUS.lists(answer) && !SOLD_STATUS.lists(answer);
}

/** Whether a status that SOLD_STATUS matches could not also mean "sold out" or "queued". */
function isConclusive(status) {
  return HAS_CONTENT_RULE || status === 201 || (SOLD_STATUS.lists(status) && !isDeferral(status));
}

function isDeferral(status) {
  return status === 202 || (status >= 300 && status < 400);
}

/** One of OUTCOMES. */
export function outcomeOf(answer, { body, headers } = {}) {
  if (neverCompeted(answer)) return 'excluded';
  if (typeof answer !== 'number') return 'error';
  if (answer === 202 && !SOLD_STATUS.lists(202)) return REJECTED_STATUS.lists(202) ? 'rejected' : 'accepted';
  const isSale = SOLD_STATUS.matches(answer) && (!SOLD_BODY || SOLD_BODY.test(body ?? '')) &&
    (!SOLD_LOCATION || SOLD_LOCATION.test(headers?.Location ?? ''));
  if (isSale) return HAS_COUNT && !isConclusive(answer) ? 'accepted' : 'sold';
  return REJECTED_STATUS.matches(answer) ? 'rejected' : 'error';
}

/**
 * Of `[answer, requests]` pairs, those that count as sales but cannot prove an oversell. A plain 200
 * can, once the service has shown that it rejects with another status.
 */
export function doubtfulSales(answers, hasRejections) {
  return answers.filter(([answer]) => (
    !isConclusive(answer) && outcomeOf(answer) === 'sold' && (isDeferral(answer) || !hasRejections)
  ));
}
