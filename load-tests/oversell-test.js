// The race: every buyer wants the scarce item at the same instant, once. Which units were really
// sold is read from the server's ledger, because lost updates hide an oversell from the stock.

import exec from 'k6/execution';

import { makeOrder, patience, purchaseConcurrently } from './lib/client.js';
import { PRODUCT, milliseconds, oneOf, serverDuration, text, wholeNumber } from './lib/config.js';
import { abort, guarded } from './lib/errors.js';
import { factsOf, thresholdsOf } from './lib/facts.js';
import { loadText, registerOptions } from './lib/load-flags.js';
import { allOf, countAllVus, countPurchase, countVu, everyVu, reportOnly } from './lib/metrics.js';
import { POLICIES } from './lib/policies.js';
import {
  closeProducts, openProducts, ownStock, productNotes, productThresholds, requireCommonProduct,
} from './lib/products.js';
import { CLIENTS_MAX, awaitRivals, purchasesNow, raceLoad, raceProblem, raceStart } from './lib/race-load.js';
import { runOptions } from './lib/run.js';
import { requireStrategy } from './lib/strategies.js';
import { summaryOfOne } from './lib/summary.js';
import { NO_OVERLAP, turnedAway } from './lib/verdicts.js';

const LOCK = text('LOCK', 'safe');
const VUS = wholeNumber('VUS', 50, 2, CLIENTS_MAX);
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
  batch: CLIENTS_MAX,
  batchPerHost: CLIENTS_MAX,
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
registerOptions(options, { followsScenario: true, followsVus: true });

export function setup() {
  const load = raceLoad(VUS);
  if (raceProblem(load)) abort(raceProblem(load));
  requireStrategy(LOCK);
  requireCommonProduct();
  const [product] = openProducts(1, STOCK, LOCK);
  return { product, load, startAt: raceStart(load) };
}

export default guarded(function buy({ product, load, startAt }) {
  const count = purchasesNow(load);
  const isFirst = exec.vu.iterationInScenario === 0;
  if (count > 0) {
    if (isFirst) awaitRivals(load, startAt);
    purchaseConcurrently(ORDER, product, count).forEach((receipt) => countPurchase(ORDER, receipt));
  }
  // A ramp may end before it starts its last VU, and must not pass with a single one.
  const hasRival = !load.isRamp || exec.scenario.iterationInTest > 0;
  if (!load.isRepeated) countVu();
  else if (isFirst && hasRival) countAllVus();
});

export function teardown({ product }) {
  closeProducts([product], LOCK, ORDER.tags);
}

export function handleSummary(data) {
  const load = raceLoad(VUS);
  const crossed = thresholdsOf(data.metrics).filter(({ ok }) => !ok);
  const missedRace = crossed.every(({ metric, threshold }) => metric === 'lost_updates' && threshold === RACED);
  const isAlone = load.isRamp && factsOf(data.metrics).purchases > 0 && crossed.some(({ metric }) => metric === 'vus_done');
  const rampNotes = load.isRamp ? ['The sale opened when the second client arrived.'] : [];
  const retryNote = RETRY === 'none' ? 'With RETRY=jitter, buyers retry instead of giving up.'
    : 'To let buyers retry for longer, raise WAIT.';
  return summaryOfOne(data, {
    experiment: `oversell-test: ${loadText(load)}, ` +
      `${PRODUCT ? `product ${PRODUCT}` : `${STOCK} in stock`}${RETRY === 'none' ? '' : `, retry=${RETRY}`}`,
    lock: LOCK,
    product: data.setup_data?.product,
    abortCause: raceProblem(load),
    inconclusive: () => (isAlone ? 'a second client never bought. Raise the --stage target, or hold it for a second stage'
      : missedRace && `${NO_OVERLAP}. Raise DELAY`),
    notes: [...rampNotes, ...(turnedAway(factsOf(data.metrics)) > 0 ? [retryNote] : []), ...productNotes(1, LOCK)],
  });
}
