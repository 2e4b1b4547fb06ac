// A buyer crashes at STEP and leaves its lock behind, while others go on buying: how long are they
// blocked, and is every unit still accounted for?

import { check } from 'k6';
import exec from 'k6/execution';
import { Counter, Trend } from 'k6/metrics';

import { crash, purchase, readAudit, readTotals, reset } from './lib/client.js';
import { milliseconds, wholeNumber, word } from './lib/config.js';
import { factsOf, statistic } from './lib/facts.js';
import {
  allOf, countPurchase, guarded, internal, ledgerThresholds, openLoadThresholds, reportOnly, series,
} from './lib/metrics.js';
import { makeOrder } from './lib/parameters.js';
import { auditProducts, missedRaceThresholds, namesOf, uniqueProduct } from './lib/products.js';
import { summaryOfOne } from './lib/results.js';
import { registerOptions, runOptions } from './lib/run.js';
import { chosenLock, requireStrategy } from './lib/strategies.js';
import { counted, ms } from './lib/text.js';
import { salesUnderLoadOf } from './lib/verdicts.js';

const LOCK = chosenLock();
const STEP = word('STEP', 'after-acquire');
const TTL_MS = milliseconds('TTL', '2s');
// What an expired lock may take to be noticed: a poll, a purchase, and a machine that is busy.
const SLACK_MS = milliseconds('SLACK', '1s');
const CRASHES = wholeNumber('CRASHES', 3, 1, 100);
const RATE = wholeNumber('RATE', 30, 1, 10000);
const VUS = wholeNumber('VUS', Math.max(10, RATE), 1, 10000);
const STOCK = wholeNumber('STOCK', 1e6, 1, 1e9);
const BEFORE_S = 1;
// Long enough to see the others blocked, and going on.
const DURATION_S = BEFORE_S + Math.ceil(TTL_MS / 1000) + 2;

/** From a crash to the next purchase that got the lock. */
const recoveryTime = internal(new Trend('recovery_time', true));
const recoveries = internal(new Counter('recoveries'));

const members = { lock_strategy: LOCK, ttl: `${TTL_MS}ms`, base: '10ms', max_retries: 1000 };
// They do not wait, or a lock that is left behind would keep all of their VUs.
const BUYERS = makeOrder({ ...members, retry: 'none' });
// It waits, since a crash needs the lock first.
const CRASHING = makeOrder({ ...members, retry: 'fixed', fault: [`crash@${STEP}`] });
// Gives up when it would be too late.
const NEXT = makeOrder({ ...members, retry: 'fixed', wait: `${TTL_MS + SLACK_MS}ms` });

export const options = {
  ...runOptions(CRASHES),
  scenarios: {
    buyers: {
      executor: 'constant-arrival-rate',
      rate: RATE,
      duration: `${DURATION_S}s`,
      preAllocatedVUs: VUS,
    },
    crashes: {
      executor: 'per-vu-iterations',
      vus: CRASHES,
      iterations: 1,
      startTime: `${BEFORE_S}s`,
      exec: 'crashAndRecover',
    },
  },
  thresholds: allOf(reportOnly(), openLoadThresholds, ledgerThresholds(CRASHES), missedRaceThresholds([LOCK]), {
    // `recovery_time` passes when nothing was measured.
    recoveries: [`count==${CRASHES}`],
    recovery_time: [`max<=${TTL_MS + SLACK_MS}`],
    [series('purchases', { ...BUYERS.tags, outcome: 'sold' })]: ['count>0'],
  }),
};
registerOptions(options);

export function setup() {
  requireStrategy(LOCK);
  const products = namesOf(uniqueProduct(), CRASHES);
  reset(products, STOCK, LOCK);
  return { products, totals: readTotals([LOCK]) };
}

export default guarded(function buy({ products }) {
  const product = products[exec.scenario.iterationInTest % CRASHES];
  countPurchase(BUYERS, purchase(BUYERS, product));
});

export const crashAndRecover = guarded(({ products }) => {
  const product = products[exec.scenario.iterationInTest];
  crash(CRASHING, product);
  const crashedAt = Date.now();
  check(readAudit(product, LOCK), {
    'ledger is exact while the lock is left behind': ({ ok }) => ok,
  });
  const receipt = purchase(NEXT, product);
  countPurchase(NEXT, receipt);
  if (receipt.outcome === 'sold') {
    recoveries.add(1, NEXT.tags);
    recoveryTime.add(Date.now() - crashedAt, NEXT.tags);
  }
});

export function teardown({ products }) {
  auditProducts(products, BUYERS.tags);
}

export function handleSummary(data) {
  const recovered = statistic(data.metrics, 'recoveries', {}, 'count');
  const slowest = recovered > 0 ? statistic(data.metrics, 'recovery_time', {}, 'max') : null;
  const { outcomes, contention } = factsOf(data.metrics);
  const unblocked = outcomes.busy > 0 || contention > 0 ? '' : '; no purchase was blocked by a crash';
  return summaryOfOne(data, {
    experiment: `crash-test: ${counted(CRASHES, 'crash', 'crashes')} at ${STEP}, TTL ${TTL_MS} ms, ` +
      `${RATE} purchases/s of background load`,
    lock: LOCK,
    arrivals: 'even',
    facts: { step: STEP, crashes: CRASHES, recoveries: recovered, recovery_ms_max: slowest },
    passed: () => `recovered from ${counted(CRASHES, 'crash', 'crashes')}, the slowest in ` +
      `${ms(slowest, ' ms') ?? 'n/a'}; ${salesUnderLoadOf(data.metrics)}${unblocked}`,
    more: [
      [],
      ['recoveries', recovered, `of ${counted(CRASHES, 'crash', 'crashes')}`],
      ['recovery max', ms(slowest, ' ms'), `from a crash to the next sale, with a TTL of ${TTL_MS} ms`],
    ],
  });
}
