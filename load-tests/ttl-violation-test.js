// Work that takes longer than the lease lasts. The next buyer comes in while the last one still
// works: with `safe`, both sell the one unit. `fenced` refuses the late writer, `watchdog` renews, and
// `redlock` extends its leases as often as EXTENSIONS says, which may not be enough. A row lock has no TTL.

import { check } from 'k6';
import exec from 'k6/execution';
import { Counter } from 'k6/metrics';

import { purchase, reset } from './lib/client.js';
import { column, summaryOfMany } from './lib/comparison.js';
import { milliseconds, wholeNumber } from './lib/config.js';
import { allOf, countPurchase, guarded, internal, ledgerThresholds, reportOnly, series } from './lib/metrics.js';
import { makeOrder } from './lib/parameters.js';
import { auditProducts, missedRaceThresholds, raceThresholds, uniqueProduct } from './lib/products.js';
import { registerOptions, runOptions } from './lib/run.js';
import { chosenLocks, isAdded, requireStrategy } from './lib/strategies.js';
import { counted } from './lib/text.js';

const LOCKS = chosenLocks(['fenced', 'watchdog']);
const EXTENSIONS = LOCKS.includes('redlock') ? wholeNumber('EXTENSIONS', 0, 0, 10) : 0;
/** Their locks do not expire while the holder lives, or works. */
const RENEWED = [
  'mutex', 'watchdog', 'etcd', 'zookeeper', 'postgres-advisory', 'mysql-lock', 'postgres-row', 'mysql-row',
  'postgres-skip-locked', 'mysql-skip-locked',
  ...(EXTENSIONS > 0 ? ['redlock'] : []),
];
const VUS = wholeNumber('VUS', 5, 2, 1000);
const TTL_MS = milliseconds('TTL', '200ms');
const DELAY_MS = milliseconds('DELAY', '1s');
if (DELAY_MS < 2 * TTL_MS) {
  throw new Error(`DELAY must be at least twice TTL, not ${DELAY_MS} ms with ${TTL_MS} ms`);
}

/** Purchases that put the expiry of an added strategy to the test. Only setup learns what that takes. */
const expiryTested = internal(new Counter('expiry_tested'));

const ORDERS = {};
LOCKS.forEach((lock) => {
  ORDERS[lock] = makeOrder({
    lock_strategy: lock,
    delay: `${DELAY_MS}ms`,
    ttl: `${TTL_MS}ms`,
    extensions: lock === 'redlock' ? EXTENSIONS : 0,
    retry: 'fixed',
    base: '50ms',
    wait: '50s', // k6 itself gives up after 60 s
    max_retries: 1000,
  });
});

const scenarios = {};
LOCKS.forEach((lock) => { // all at once: each has a product of its own, and the work is idle
  scenarios[lock] = { executor: 'per-vu-iterations', vus: VUS, iterations: 1, tags: { lock } };
});

export const options = {
  ...runOptions(LOCKS.length),
  scenarios,
  thresholds: allOf(
    reportOnly(),
    ...LOCKS.map((lock) => reportOnly({ lock })),
    ...LOCKS.map((lock) => ledgerThresholds(1, { lock })),
    ...LOCKS.map(raceThresholds),
    missedRaceThresholds(LOCKS),
    ...LOCKS.map((lock) => ({
      [series(isAdded(lock) ? 'expiry_tested' : 'ttl_violations', { lock })]:
        [RENEWED.includes(lock) ? 'count==0' : 'count>0'],
      // The newest holder's write stands, so the unit is sold whoever came too late.
      [series('units_sold', { lock })]: ['count==1'],
    })),
    // If nobody came in before the late write, there was nothing to refuse, and nothing was shown.
    LOCKS.includes('fenced') ? {
      [series('purchases', { lock: 'fenced', outcome: 'fenced' })]: ['count>0'],
    } : {},
    { iterations: [`count==${VUS * LOCKS.length}`], checks: ['rate==1'], http_req_failed: ['rate==0'] },
  ),
};
registerOptions(options);

export function setup() {
  const product = uniqueProduct();
  const strategies = {};
  LOCKS.forEach((lock) => {
    const strategy = requireStrategy(lock);
    strategies[lock] = strategy;
    if (!strategy.steps.includes('acquire') && !strategy.steps.includes('lock-row')) {
      exec.test.abort(`${lock} has no lease that could expire: select other LOCKS`);
    }
  });
  LOCKS.forEach((lock) => reset([`${product}-${lock}`], 1, lock));
  return { product, strategies };
}

/**
 * @param {{name: string, guarantee: string, renews_leases: boolean, steps: string[]}} strategy
 * @param {{outcome: string, ttl_violated?: boolean}} receipt
 */
function countExpiry({ name: lock, guarantee, renews_leases: isRenewed, steps }, receipt) {
  const outlastsTtl = isRenewed || !steps.includes('acquire') || guarantee === 'exact_on_one_server';
  if (outlastsTtl) check(receipt, { 'lease outlasted the work': (it) => !it.ttl_violated }, { lock });
  const hasExpired = steps.includes('raise-bar') ? receipt.outcome === 'fenced' : receipt.ttl_violated;
  expiryTested.add(outlastsTtl || hasExpired ? 1 : 0, { lock });
}

export default guarded(function buy({ product, strategies }) {
  const lock = exec.scenario.name;
  const receipt = purchase(ORDERS[lock], `${product}-${lock}`);
  countPurchase(ORDERS[lock], receipt);
  if (isAdded(lock)) countExpiry(strategies[lock], receipt);
});

export function teardown({ product }) {
  LOCKS.forEach((lock) => auditProducts([`${product}-${lock}`], ORDERS[lock].tags));
}

/** What kept one strategy's stock correct. */
function defenceOf({ lock, ttl_violations: violations, outcomes }) {
  if (violations === 0) return `\`${lock}\` had no TTL violation`;
  const rejected = outcomes.fenced > 0 ? `, and rejected ${counted(outcomes.fenced, 'stale write')}` : '';
  return `\`${lock}\` had ${counted(violations, 'TTL violation')}${rejected}`;
}

export function handleSummary(data) {
  return summaryOfMany(data, {
    experiment: `ttl-violation-test: ${counted(VUS, 'client')}, 1 in stock, work ${DELAY_MS} ms, ` +
      `TTL ${TTL_MS} ms`,
    tag: 'lock',
    values: LOCKS,
    passed: (rows) => `none oversold; ${rows.map(defenceOf).join('; ')}`,
    columns: [
      column.purchases, column.sold, column.soldOut, ['fenced', (row) => row.outcomes.fenced],
      ['lease lost', (row) => row.outcomes.lost],
      column.busy, column.contention, column.retries, column.ttlViolations, column.oversold,
      column.lostUpdates, column.audit,
    ],
  });
}
