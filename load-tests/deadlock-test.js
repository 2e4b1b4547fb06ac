// Pairs of buyers whose carts hold the same two products in opposite orders. With ORDER=given, each
// takes its first lock and waits for the other's, until a lease ends. With ORDER=sorted, never.

import { check } from 'k6';
import exec from 'k6/execution';
import { Counter } from 'k6/metrics';

import { purchase, readTotals, reset } from './lib/client.js';
import { milliseconds, oneOf, wholeNumber } from './lib/config.js';
import { factsOf, statistic } from './lib/facts.js';
import { allOf, countPurchase, guarded, internal, ledgerThresholds, reportOnly } from './lib/metrics.js';
import { makeOrder } from './lib/parameters.js';
import { auditProducts, missedRaceThresholds, raceThresholds, uniqueProduct } from './lib/products.js';
import { raceStart, waitFor } from './lib/race-load.js';
import { summaryOfOne } from './lib/results.js';
import { registerOptions, runOptions } from './lib/run.js';
import { chosenLock, requireStrategy } from './lib/strategies.js';
import { counted } from './lib/text.js';

const LOCK = chosenLock();
const ORDER = oneOf('ORDER', ['sorted', 'given'], 'sorted');
const PAIRS = wholeNumber('PAIRS', 5, 1, 500);
const TTL_MS = milliseconds('TTL', '4s');
// Before each lock, so that both buyers of a pair have one when they want the other.
const PAUSE_MS = 300;
if (TTL_MS < 4 * PAUSE_MS) throw new Error(`TTL must be at least ${4 * PAUSE_MS}ms, not ${TTL_MS}ms`);

/** Carts that waited for a held lock for as long as a lease lasts. */
const deadlocks = internal(new Counter('deadlocks'));

function makeCart(names, ttlMs) {
  const items = names.map((name) => ({ product_id: `{product}:${name}`, quantity: 1 }));
  const members = {
    items,
    order: ORDER,
    lock_strategy: LOCK,
    ttl: `${ttlMs}ms`,
    fault: [`pause:${PAUSE_MS}ms@acquire`],
    retry: 'jitter',
    base: '50ms',
    cap: '400ms',
    wait: '50s', // k6 itself gives up after 60 s
    max_retries: 1000,
  };
  return makeOrder(members, { order: ORDER });
}
// One lease ends before the other, so that a deadlock does not begin again in step.
const CARTS = [makeCart(['a', 'b'], TTL_MS), makeCart(['b', 'a'], 2 * TTL_MS)];

export const options = {
  ...runOptions(2 * PAIRS),
  scenarios: {
    pairs: { executor: 'per-vu-iterations', vus: 2 * PAIRS, iterations: 1 },
  },
  thresholds: allOf(reportOnly(), ledgerThresholds(2 * PAIRS), missedRaceThresholds([LOCK]), raceThresholds(LOCK), {
    deadlocks: ['count==0'],
    iterations: [`count==${2 * PAIRS}`],
    checks: ['rate==1'],
    http_req_failed: ['rate==0'],
    // Of each pair, one gets both, and the other, for want of a `b`, none.
    units_sold: [`count==${2 * PAIRS}`],
  }),
};
registerOptions(options);

/** One of the two products of each pair. */
function productsOf(product, name) {
  return Array.from({ length: PAIRS }, (_, pair) => `${product}-${pair}:${name}`);
}

export function setup() {
  const strategy = requireStrategy(LOCK);
  if (!strategy.sells_carts) {
    exec.test.abort(`LOCK=${LOCK} sells one product at a time: choose a strategy that supports carts`);
  }
  if (!strategy.steps.includes('acquire')) {
    exec.test.abort(`LOCK=${LOCK} takes no lease, and this test needs one that expires: use LOCK=safe. `
      + 'For a deadlock of row locks, run `locklab deadlock --lock=postgres-row`');
  }
  const product = uniqueProduct();
  reset(productsOf(product, 'a'), 2, LOCK);
  reset(productsOf(product, 'b'), 1, LOCK);
  return { product, totals: readTotals([LOCK]), startAt: raceStart({ vus: 2 * PAIRS }) };
}

export default guarded(function buy({ product, startAt }) {
  const buyer = exec.scenario.iterationInTest;
  const cart = CARTS[buyer % 2];
  waitFor(startAt);
  const receipt = purchase(cart, `${product}-${Math.floor(buyer / 2)}`);
  countPurchase(cart, receipt);
  deadlocks.add(receipt.wait_ms >= TTL_MS && receipt.contended ? 1 : 0, cart.tags);
});

export function teardown({ product }) {
  const ledgers = auditProducts(['a', 'b'].flatMap((name) => productsOf(product, name)), CARTS[0].tags);
  const [a, b] = [ledgers.slice(0, PAIRS), ledgers.slice(PAIRS)];
  a.forEach(({ stock }, pair) => {
    check(b[pair], { 'all or nothing': (other) => stock.sold === other.stock.sold });
  });
}

export function handleSummary(data) {
  const deadlocked = statistic(data.metrics, 'deadlocks', {}, 'count');
  const { purchases, outcomes } = factsOf(data.metrics);
  return summaryOfOne(data, {
    experiment: `deadlock-test: ${counted(PAIRS, 'pair')} of carts, order=${ORDER}, TTL ${TTL_MS} ms`,
    lock: LOCK,
    facts: { order: ORDER, deadlocks: deadlocked },
    more: [['deadlocks', deadlocked, 'carts that waited a whole TTL for a lock']],
    passed: () => `no deadlock; ${outcomes.sold} of ${counted(purchases, 'cart')} sold, none oversold`,
  });
}
