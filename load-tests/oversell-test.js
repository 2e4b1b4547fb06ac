// The race: every buyer wants the scarce item at the same instant, once. Which units were really
// sold is read from the server's ledger, because lost updates hide an oversell from the stock.

import { makeOrder, patience, purchase } from './lib/client.js';
import { PRODUCT, milliseconds, oneOf, serverDuration, text, wholeNumber } from './lib/config.js';
import { guarded } from './lib/errors.js';
import { factsOf, thresholdsOf } from './lib/facts.js';
import { allOf, countPurchase, countVu, everyVu, reportOnly } from './lib/metrics.js';
import { POLICIES } from './lib/policies.js';
import {
  closeProducts, openProducts, ownStock, productNotes, productThresholds, requireCommonProduct,
} from './lib/products.js';
import { runOptions } from './lib/run.js';
import { startFor, waitFor } from './lib/start.js';
import { requireStrategy } from './lib/strategies.js';
import { summaryOfOne } from './lib/summary.js';
import { counted } from './lib/text.js';
import { NO_OVERLAP, turnedAway } from './lib/verdicts.js';

const LOCK = text('LOCK', 'safe');
const VUS = wholeNumber('VUS', 50, 2, 10000);
const STOCK = ownStock(1);
// Without a lock, the work takes so long that others read the stock meanwhile, however slowly the
// buyers come: it is to oversell each time.
const DELAY = serverDuration('DELAY', LOCK === 'none' ? '250ms' : undefined);
const RETRY = oneOf('RETRY', POLICIES, 'none');
const RETRYING = RETRY === 'none' ? {} : {
  retry: RETRY,
  ...patience({
    waitMs: milliseconds('WAIT', '30s'), baseMs: milliseconds('BASE', '5ms'), capMs: milliseconds('CAP', '100ms'),
  }),
};
const ORDER = makeOrder({ lock_strategy: LOCK, delay: DELAY, ttl: serverDuration('TTL'), ...RETRYING });
/** A race without a lock that loses no update was no race. */
const RACED = 'count>0';

export const options = {
  ...runOptions(1),
  scenarios: {
    // One shot per VU: a VU that came back for more would race fewer and fewer others.
    everyone_at_once: { executor: 'per-vu-iterations', vus: VUS, iterations: 1 },
  },
  thresholds: allOf(reportOnly(), everyVu(VUS), {
    // It passes when nothing was checked: that every VU has bought rules that out.
    checks: ['rate==1'],
    ...productThresholds(1, {
      // Without retries, some locks leave stock behind when there is more than one unit, but never
      // all of it.
      units_sold: [STOCK === 1 ? 'count==1' : 'count>0'],
    }),
  }, LOCK === 'none' && !PRODUCT ? { lost_updates: [RACED] } : {}),
};

export function setup() {
  requireStrategy(LOCK);
  requireCommonProduct();
  const [product] = openProducts(1, STOCK, LOCK);
  return { product, startAt: startFor(VUS) };
}

export default guarded(function buy({ product, startAt }) {
  waitFor(startAt);
  countPurchase(ORDER, purchase(ORDER, product));
  countVu();
});

export function teardown({ product }) {
  closeProducts([product], LOCK, ORDER.tags);
}

export function handleSummary(data) {
  const crossed = thresholdsOf(data.metrics).filter(({ ok }) => !ok);
  const missedRace = crossed.every(({ metric, threshold }) => metric === 'lost_updates' && threshold === RACED);
  const retryNote = RETRY === 'none' ? 'With RETRY=jitter, buyers retry instead of giving up.'
    : 'To let buyers retry for longer, raise WAIT.';
  return summaryOfOne(data, {
    experiment: `oversell-test: ${counted(VUS, 'concurrent client')}, ` +
      `${PRODUCT ? `product ${PRODUCT}` : `${STOCK} in stock`}${RETRY === 'none' ? '' : `, retry=${RETRY}`}`,
    lock: LOCK,
    product: data.setup_data?.product,
    inconclusive: () => missedRace && `${NO_OVERLAP}. Raise DELAY`,
    notes: [...(turnedAway(factsOf(data.metrics)) > 0 ? [retryNote] : []), ...productNotes(1, LOCK)],
  });
}
