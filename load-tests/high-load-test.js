// Capacity: purchases arrive at a given rate whether or not the earlier ones were answered. A
// closed loop would slow down with a slow lock, and so hide its tail. k6's own flags, such as
// `--vus 10 --duration 30s`, run that closed loop instead.

import { latencyLimits, makeArrival, makeShop } from './lib/arrivals.js';
import { isSet, markUnused, seconds, wholeNumber } from './lib/config.js';
import { guarded } from './lib/errors.js';
import { factsOf } from './lib/facts.js';
import { flagLoad, loadText, registerOptions } from './lib/load-flags.js';
import { allOf, isDecided, openLoadThresholds, reportOnly } from './lib/metrics.js';
import { runOptions } from './lib/run.js';
import { IS_POISSON } from './lib/schedule.js';
import { summaryOfOne } from './lib/summary.js';
import { cellOf, ms } from './lib/text.js';
import { Throughput } from './lib/throughput.js';
import { salesUnderLoadOf } from './lib/verdicts.js';

const RATE = wholeNumber('RATE', 500, 1, 1e5);
const DURATION_S = seconds('DURATION', '30s');
// Without retries, a correct lock turns some independent clients away, so the default asks only for half.
const SHOP = makeShop({ rate: RATE, minSold: 0.5 });
const ORDER = makeArrival();

const DECIDED = new Throughput('responses');
const SOLD = new Throughput('sales');

export const options = {
  ...runOptions(SHOP.count),
  scenarios: {
    // The whole rate all along: slower times would make the percentiles look better than they are.
    arrivals: {
      executor: 'constant-arrival-rate',
      rate: SHOP.schedule.iterationRate(RATE),
      duration: `${DURATION_S}s`,
      preAllocatedVUs: SHOP.schedule.vus,
    },
  },
  thresholds: allOf(reportOnly(), openLoadThresholds, SHOP.thresholds, {
    purchase_latency: latencyLimits({ 95: 500, 99: 1000 }).map((it) => it.threshold),
  }),
};
registerOptions(options, { followsScenario: true, unless: IS_POISSON && isSet('ARRIVALS') && 'ARRIVALS=poisson' });

/** The load that k6's flags have set, if any. */
function closedLoop() {
  const load = flagLoad();
  if (load) markUnused('ARRIVALS', 'RATE', 'DURATION', 'VUS');
  return load;
}

/** A load that counts iterations has no planned end: it lasts until its last response. */
function planOf(load) {
  if (!load) return { plannedS: DURATION_S, workS: SHOP.workS, isClosed: false };
  return { plannedS: load.iterations ? 0 : load.durationS, workS: SHOP.workS, isClosed: true };
}

export function setup() {
  const plan = planOf(closedLoop());
  return { ...SHOP.open(), plan };
}

export default guarded(function buy(sale) {
  if (SHOP.schedule.skips(sale)) return;
  const { outcome } = SHOP.buy(ORDER, sale);
  if (isDecided(outcome)) DECIDED.count(sale.plan);
  if (outcome === 'sold') SOLD.count(sale.plan);
});

export function teardown(sale) {
  SHOP.close(ORDER, sale);
}

export function handleSummary(data) {
  const { decided, outcomes, latency_ms: latency } = factsOf(data.metrics);
  const load = closedLoop();
  const plan = planOf(load);
  // The run may have been stopped.
  plan.plannedS = Math.min(plan.plannedS, data.state.testRunDurationMs / 1000);
  const perSecond = (throughput, responses) => Math.round(10 * throughput.perSecond(data.metrics, responses, plan)) / 10;
  const soldRate = perSecond(SOLD, outcomes.sold);
  const rate = Math.max(soldRate, perSecond(DECIDED, decided));
  const percentiles = ['p50', 'p95', 'p99'].map((it) => `${it} ${cellOf(latency && ms(latency[it], ' ms'))}`);
  const reached = `${rate} purchases/s${soldRate < rate ? ` (${soldRate}/s sold)` : ''}, ${percentiles.join(', ')}`;
  const offered = load ? `${loadText(load)} in a closed loop` : `${RATE} purchases/s for ${DURATION_S} s`;
  const loopNotes = load ? ['A closed loop slows down with the server, which hides tail latency. ' +
    'For a constant arrival rate, use -e RATE=… -e DURATION=… instead of k6\'s flags.'] : [];
  return summaryOfOne(data, {
    experiment: `high-load-test: ${offered}, ${SHOP.about}`,
    ...SHOP.summary(data, Math.max(plan.plannedS, DECIDED.lastS(data.metrics)), loopNotes),
    facts: { reached_rate: rate, sold_rate: soldRate },
    more: [[], ['throughput', `${rate}/s`, `${load ? '' : `of ${RATE}/s offered${IS_POISSON ? ' on average' : ''}; `}${soldRate}/s sold`]],
    passed: () => `${reached}; ${salesUnderLoadOf(data.metrics)}`,
    failed: (reasons) => `${reasons}; reached ${reached}`,
  });
}
