// The commonest bodies of the responses that were no sale. A service that answers every request
// with 200 reports its errors, such as deadlocks, only there.
//
// k6 tells `handleSummary` only about series that a threshold names in advance. Checks are the
// exception, so each body is recorded as the name of a check.

import { check } from 'k6';

const PREFIX = 'response: ';
const LENGTH_MAX = 120;
const SHOWN_MAX = 5;
/** A number that takes more values in otherwise equal bodies is an id, and not an error code. */
const CODES_MAX = 4;

const withoutNumbers = (body) => body.replace(/\d+(\.\d+)?/g, '<n>');
const total = (bodies) => bodies.reduce((sum, { count }) => sum + count, 0);

/** The body on one line, without the ids and times that would make each one unique. */
function patternOf(body) {
  const line = body.slice(0, 20000)
    .replace(/<(style|script)\b[^]*?<\/\1>|<\/?[a-z!][^>]*>/gi, ' ')
    .replace(/\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*/g, '<time>')
    .replace(/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b(?=[a-z]*\d)[\da-z]{12,}\b/gi, '<id>')
    .replace(/[^!-~\xa1-\uffff]+/g, ' ')
    .trim()
    // k6 rejects "::" in the name of a check.
    .replace(/:{2,}/g, ':');
  if (line.length <= LENGTH_MAX) return line || '(empty)';
  // An envelope may be the same for every error, which then follows it.
  const cause = line.slice(LENGTH_MAX / 2).search(/deadlock|timeout|timed out|serializ|exception|duplicate|"(message|error|reason|detail)"/i);
  const rest = LENGTH_MAX / 2 + Math.max(0, cause);
  const cut = `${line.slice(0, LENGTH_MAX / 2)}${cause > 0 ? '…' : ''}${line.slice(rest, rest + LENGTH_MAX / 2)}`;
  return rest + LENGTH_MAX / 2 < line.length ? `${cut}…` : cut;
}

export function recordBody(outcome, { status, body, headers }) {
  if (!['rejected', 'error'].includes(outcome) || !status) return;
  const location = headers?.Location ? `Location: ${headers.Location.split('?')[0]} ` : '';
  check(null, { [`${PREFIX}${status} ${patternOf(location + (body ?? ''))}`]: true });
}

/**
 * @param {{name: string}} check
 * @returns {boolean} Whether it only records a body.
 */
export function isBody({ name }) {
  return name.startsWith(PREFIX);
}

/** Each recorded `{ status, body, count }`, the commonest first. */
export function bodiesOf({ root_group: group }) {
  const byShape = new Map();
  (group?.checks ?? []).filter(isBody).forEach(({ name, passes }) => {
    const [status, ...words] = name.slice(PREFIX.length).split(' ');
    const body = words.join(' ');
    const shape = `${status} ${withoutNumbers(body)}`;
    if (!byShape.has(shape)) byShape.set(shape, []);
    byShape.get(shape).push({ status: Number(status), body, count: passes });
  });
  const merged = (all) => [{ ...all[0], body: withoutNumbers(all[0].body), count: total(all) }];
  return [...byShape.values()]
    .flatMap((all) => (all.length > CODES_MAX ? merged(all) : all))
    .sort((a, b) => b.count - a.count || a.body.localeCompare(b.body));
}

export function bodyLines(bodies) {
  if (bodies.length === 0) return [];
  const width = String(bodies[0].count).length;
  const others = total(bodies.slice(SHOWN_MAX));
  return [
    'Commonest bodies of rejected and failed requests:',
    ...bodies.slice(0, SHOWN_MAX).map(({ status, body, count }) => `  ${String(count).padStart(width)} × ${status} ${body}`),
    ...(others > 0 ? [`  ${String(others).padStart(width)} with other bodies`] : []),
    '',
  ];
}
