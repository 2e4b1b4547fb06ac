// What a run of your-endpoint-test.js has shown. A `race` has `stock`, `vus`, `outcomes`, `answers`
// (pairs of an answer and its number of requests), `sharing` from `sharingOf`, `reconnects`, and
// `count`: the result of `awaitSales`, or null without COUNT_URL.

import { IS_RESENDABLE } from './endpoint.js';
import { COMPETING, doubtfulSales, neverCompeted, outcomeOf } from './sale-rule.js';
import { SETTLE_MS } from './sales-count.js';
import { counted } from './text.js';

const WITHOUT_STATUS = {
  unsent: 'could not connect',
  timeout: 'timed out',
  dropped: 'got no complete response',
  replayed: 'got a replayed response',
  other: 'got an invalid status',
};

const total = (answers) => answers.reduce((sum, [, requests]) => sum + requests, 0);

/** Such as `47 requests got 429 and 1 request timed out`. */
function described(answers) {
  return answers.map(([answer, n]) => `${counted(n, 'request')} ${WITHOUT_STATUS[answer] ?? `got ${answer}`}`).join(' and ');
}

const excludedOf = ({ answers }) => answers.filter(([answer]) => neverCompeted(answer));
const doubtfulOf = ({ answers, outcomes }) => doubtfulSales(answers, outcomes.rejected > 0);

/** The units sold: by the service's own count if there is one. Null if that was not read. */
export function soldOf({ count, outcomes }) {
  return count ? count.sales : outcomes.sold;
}

/** The units that are confirmed as oversold. */
export function oversoldOf(race) {
  const { count, outcomes, stock, vus } = race;
  if (count) return count.sales > vus ? 0 : Math.max(0, count.sales - stock);
  return Math.max(0, outcomes.sold - total(doubtfulOf(race)) - stock);
}

function countDoubt({ count: { sales, status, isSettled }, outcomes, stock, vus }) {
  if (sales < 0) return `COUNT_URL fell by ${-sales}. It must count sales, because lost updates hide an oversell from the stock`;
  if (sales > vus) return `COUNT_URL rose by ${sales} after only ${vus} requests. It must count the units sold of this product, without other traffic`;
  if (status === null) return 'COUNT_URL was not read after the race';
  if (!isSettled) {
    return `COUNT_URL gave no stable count after the race (${status === 0 ? 'no response' : `status ${status}`})`;
  }
  return outcomes.sold > stock &&
    `${outcomes.sold} responses confirm a sale with a stock of ${stock}, but COUNT_URL counts ${sales}. The count may have lost updates`;
}

function responseDoubt(race) {
  const { answers, outcomes, stock } = race;
  if (outcomes.accepted > 0) {
    return `${counted(outcomes.accepted, 'request')} got 202, which does not confirm a sale. Set COUNT_URL`;
  }
  if (outcomes.sold > stock) {
    const doubtful = doubtfulOf(race);
    const [[status]] = doubtful;
    const rule = status >= 300 ? 'SOLD_LOCATION' : 'SOLD_BODY';
    const always = status < 300 && status !== 202 ? `, or SOLD_STATUS=${status} if that always means a sale` : '';
    return `${described(doubtful)}, which does not confirm a sale. If all bought, ${outcomes.sold - stock} were oversold. ` +
      `Set ${rule} or COUNT_URL${always}`;
  }
  if (outcomes.error === 0) return false;
  // A status that a rule on the content may have made a sale is left out.
  const failed = answers.filter(([answer]) => outcomeOf(answer) === 'error' && !(answer < 400));
  const cause = total(failed) === outcomes.error ? described(failed) : `${counted(outcomes.error, 'request')} failed`;
  return `${outcomes.sold} of ${stock} sold, but ${cause}, and may have sold more. Set COUNT_URL`;
}

/** Why the stock was not put to the test. */
function contentionDoubt(race) {
  const { answers, count, outcomes, stock } = race;
  const sold = soldOf(race);
  const competed = COMPETING.reduce((sum, outcome) => sum + outcomes[outcome], 0);
  const excluded = excludedOf(race);
  if (competed <= stock && excluded.length > 0) {
    return `${described(excluded)}, and never competed (${sold} of ${stock} sold)`;
  }
  if (sold === 0) return `0 of ${stock} sold, so nothing was tested: ${described(answers)}`;
  if (sold < stock) {
    return `only ${sold} of ${stock} sold${count ? ' according to COUNT_URL' : ''}, so the stock never ran out, or STOCK is wrong`;
  }
  return competed <= stock && `no request was rejected for lack of stock: ${described(answers)}`;
}

/** Why the requests could not have oversold, whatever the service does about its stock. */
function sharingDoubt({ sharing: { keys, lockedSessions }, stock, vus }) {
  if (keys <= stock) {
    return `${vus} requests had ${counted(keys, 'distinct Idempotency-Key')}, too few to oversell a stock of ${stock}. Use {uuid} as the key`;
  }
  return lockedSessions === 1 &&
    'all requests had one session, which PHP and ASP.NET serve one at a time. Give each VU its own, from USERS_FILE';
}

/** Why a run that did not pass has not confirmed an oversell either; null if it has. */
export function doubtOf(race, reasons) {
  if (oversoldOf(race) > 0) return null;
  if (total(race.answers) < race.vus) return `only ${total(race.answers)} of ${race.vus} requests completed`;
  return sharingDoubt(race) || (race.count ? countDoubt(race) : responseDoubt(race)) || contentionDoubt(race) || reasons;
}

function sourceOf({ count }) {
  return count ? ', according to COUNT_URL' : '';
}

export function failureOf(race) {
  const oversold = oversoldOf(race);
  return `${oversold} oversold (${race.stock + oversold} sold, stock ${race.stock})${sourceOf(race)}`;
}

export function passOf(race) {
  const excluded = excludedOf(race);
  return `${race.stock} of ${race.stock} sold, none oversold${sourceOf(race)}` +
    `${excluded.length > 0 ? `; ${described(excluded)}, and never competed` : ''}` +
    `${race.sharing.session ? '; warning: requests shared a session, which may hide a race' : ''}`;
}

export function notesOf(race) {
  const { answers, count, outcomes, reconnects, sharing, stock } = race;
  const sold = soldOf(race);
  const isOversold = oversoldOf(race) > 0;
  const notes = [
    [excludedOf(race).some(([answer]) => typeof answer === 'number'),
      'Give each VU a valid login (USERS_FILE), and lift rate limits for the test.',
      'If that status means "sold out" or "lock busy" in your service, list its number in REJECTED_STATUS.'],
    [answers.some(([answer]) => answer >= 500 && outcomeOf(answer) === 'error'),
      'If a 5xx status means "not sold" in your service, add it to REJECTED_STATUS.'],
    [sold === 0 && outcomes.rejected > 0,
      'Restock, and compare the sample response in k6\'s log with SOLD_STATUS, SOLD_BODY and SOLD_LOCATION.',
      'If every path of your service sells, the warm-up took the stock: set WARMUP_PATH.'],
    [sold > 0 && sold < stock && outcomes.rejected > 0,
      'If your service rejects requests while its lock is held, test with one unit in stock.'],
    [count?.isSettled && !isOversold,
      `The count was stable for ${SETTLE_MS / 1000} s. If your service may decide later than that, raise SETTLE.`],
    [sharing.keyAcrossRuns && sold === 0,
      'Your service may have replayed an earlier run: add {run} to Idempotency-Key.'],
    [sharing.session && !isOversold,
      'PHP and other frameworks handle the requests of one session one at a time.',
      'Give each VU its own Cookie, from a column of USERS_FILE.'],
    [IS_RESENDABLE && !isOversold,
      'Each request opened a new connection, which spreads the start. On a reused connection, k6 may',
      'silently resend a GET or a request with an Idempotency-Key.'],
    [!IS_RESENDABLE && reconnects > 0,
      `${counted(reconnects, 'VU')} had to reconnect, which spreads the start. Enable keep-alive,`,
      'or set WARMUP_PATH to a path that keeps the connection open.'],
    [sold === stock,
      'A pass proves little if your service runs as one process, which may serialize the requests.',
      'Run several processes, as in production. To widen the race window, add 20 ms of latency',
      'before your database or Redis, or sleep between reading and writing the stock.'],
    [!isOversold,
      'This shows only what this run happened to hit. `locklab check-app` explores the orders of statements.'],
  ];
  return notes.filter(([applies]) => applies).flatMap(([, ...lines]) => lines);
}

/** A row of the summary for each status. */
export function answerRows({ answers }) {
  return answers.map(([answer, requests]) => (
    WITHOUT_STATUS[answer] ? [answer, requests, WITHOUT_STATUS[answer]] : [`status ${answer}`, requests]
  ));
}
