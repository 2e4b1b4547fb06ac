// Buyers who go on buying while the Redis of the stock fails over: is every sale that somebody was
// told of still there afterwards? `scripts/fail-over` makes it fail over meanwhile.
//
// The ledger does not tell: a sale whose reply was lost is in it too, and makes up for one that is
// gone. So each buyer keeps the ids of its orders, and asks for every one of them in the end.

import { sleep } from 'k6';
import exec from 'k6/execution';
import { Counter } from 'k6/metrics';

import { isKept, isProductLost, purchase, readTotals, reset, tryMetrics } from './lib/client.js';
import { seconds, wholeNumber } from './lib/config.js';
import { factsOf, statistic } from './lib/facts.js';
import { allOf, countPurchase, countVu, everyVu, guarded, internal, ledgerThresholds, reportOnly } from './lib/metrics.js';
import { makeOrder, readParameters } from './lib/parameters.js';
import { auditProducts, missedRaceThresholds, uniqueProduct } from './lib/products.js';
import { summaryOfOne } from './lib/results.js';
import { registerOptions, runOptions } from './lib/run.js';
import { chosenLock, requireStrategy } from './lib/strategies.js';
import { counted } from './lib/text.js';
import { NO_RECOVERY, salesUnderLoadOf } from './lib/verdicts.js';

const LOCK = chosenLock();
const VUS = wholeNumber('VUS', 5, 1, 10000);
const DURATION_S = seconds('DURATION', '30s');
// The server has to remember each purchase for so long, which takes memory.
if (DURATION_S > 600) throw new Error(`DURATION must be at most 10m, not ${DURATION_S} s`);
const STOCK = wholeNumber('STOCK', 1e6, 1, 1e9);
const ORDER = makeOrder({ lock_strategy: LOCK, ...readParameters({ retry: 'notify' }, { locks: [LOCK] }) });
/** How long a buyer waits who was told that nothing can be sold, or said, now. */
const AGAIN_S = 0.1;

/** Sales that a buyer was told of, and that the server does not know any more. */
const gone = internal(new Counter('sales_gone'));
/** How often a buyer could buy again after a server had been away. */
const outages = internal(new Counter('outages_survived'));
/** The failovers that the server detected. A seamless one fails no purchase. */
const failovers = internal(new Counter('failovers_detected'));
/** Either of the two. Behind a proxy, and in an SQL database, only the outage shows. */
const survived = internal(new Counter('failovers_survived'));
/** 1 if the store lost the product itself, as a primary does that restarts empty. */
const productsLost = internal(new Counter('products_lost'));

export const options = {
  ...runOptions(1),
  scenarios: {
    buyers: {
      executor: 'per-vu-iterations',
      vus: VUS,
      iterations: 1,
      // To ask for a sale takes no longer than the sale did, unless the server is away.
      maxDuration: `${2 * DURATION_S + 60}s`,
    },
  },
  thresholds: allOf(reportOnly(), ledgerThresholds(1), missedRaceThresholds([LOCK]), everyVu(VUS), {
    // This passes even if nobody has asked, but then `vus_done` fails.
    sales_gone: ['count==0'],
    // Without a failover, nothing could have been lost.
    failovers_survived: ['count>0'],
  }),
};
registerOptions(options);

/** @returns {?number} */
function failoversSoFar() {
  return tryMetrics()('locklab_redis_failovers_total');
}

export function setup() {
  const { store } = requireStrategy(LOCK);
  const product = uniqueProduct();
  reset([product], STOCK, LOCK);
  return { product, totals: readTotals([LOCK]), failoversBefore: store === 'redis' ? failoversSoFar() : null };
}

/** Buys until the time is over. Returns the ids of the orders, by the keys of their purchases. */
function buyOn(product) {
  const orders = new Map();
  const end = Date.now() + DURATION_S * 1000;
  let wasAway = false;
  let purchases = 0;
  do {
    purchases += 1;
    const key = `${exec.vu.idInTest}-${purchases}`;
    const receipt = purchase(ORDER, product, key);
    countPurchase(ORDER, receipt);
    if (receipt.is_product_lost) break;
    if (receipt.outcome === 'sold') {
      orders.set(key, receipt.order_id);
      if (wasAway) [outages, survived].forEach((counter) => counter.add(1));
      wasAway = false;
    } else if (receipt.outcome === 'unavailable') {
      wasAway = true;
      sleep(AGAIN_S);
    }
  } while (Date.now() < end);
  return orders;
}

export default guarded(function buyAndAsk({ product }) {
  buyOn(product).forEach((id, key) => {
    let kept = isKept(ORDER, product, key, id);
    while (kept === null) {
      sleep(AGAIN_S);
      kept = isKept(ORDER, product, key, id);
    }
    gone.add(kept ? 0 : 1);
  });
  countVu();
});

export function teardown({ product, failoversBefore }) {
  if (failoversBefore !== null && failoversSoFar() > failoversBefore) [failovers, survived].forEach((counter) => counter.add(1));
  if (isProductLost(product, LOCK)) {
    productsLost.add(1);
    return;
  }
  auditProducts([product], ORDER.tags);
}

export function handleSummary(data) {
  const count = (name) => statistic(data.metrics, name, {}, 'count');
  const facts = {
    sales_gone: count('sales_gone'), outages_survived: count('outages_survived'), failover_detected: count('failovers_detected') > 0,
  };
  const isLost = count('products_lost') > 0;
  const hadOutage = isLost || factsOf(data.metrics).outcomes.unavailable > 0;
  const isUntested = !hadOutage && !facts.failover_detected;
  return summaryOfOne(data, {
    experiment: `failover-test: ${counted(VUS, 'client')} for ${DURATION_S} s`,
    lock: LOCK,
    product: data.setup_data?.product,
    facts,
    passed: () => `no confirmed sale was lost across ${facts.failover_detected ? 'a failover' : 'an outage'}; ` +
      salesUnderLoadOf(data.metrics),
    failed: (reasons) => (isLost ? `the store lost the product and ${counted(facts.sales_gone, 'confirmed sale')}` : reasons),
    inconclusive: (reasons) => isUntested && reasons === NO_RECOVERY && 'the server detected no failover, and no purchase met an outage',
    more: [
      [],
      ['sales lost', facts.sales_gone, 'confirmed to a client, but missing afterwards'],
      ['recoveries', facts.outages_survived, 'times that a client bought again after an outage'],
    ],
    notes: isUntested ? ['Run scripts/fail-over during the test.'] : [],
  });
}
