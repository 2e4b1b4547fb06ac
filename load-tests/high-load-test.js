// Capacity: purchases arrive at a given rate whether or not the earlier ones were answered. A
// closed loop would slow down with a slow lock, and so hide its tail. k6's own flags, such as
// `--vus 10 --duration 30s`, run that closed loop instead.

import { Gauge } from 'k6/metrics';

import { elapsed, makeArrival, makeShop } from './lib/arrivals.js';
import { markUnused, seconds, wholeNumber } from './lib/config.js';
import { guarded } from './lib/errors.js';
import { factsOf, statistic } from './lib/facts.js';
import { flagLoad, loadText, registerOptions } from './lib/load-flags.js';
import { allOf, openLoadThresholds, reportOnly } from './lib/metrics.js';
import { runOptions } from './lib/run.js';
import { IS_POISSON } from './lib/schedule.js';
import { summaryOfOne } from './lib/summary.js';
import { cellOf, ms } from './lib/text.js';
import { salesUnderLoadOf } from './lib/verdicts.js';

const RATE = wholeNumber('RATE', 500, 1, 1e5);
const DURATION_S = seconds('DURATION', '30s');
const SHOP = makeShop({ rate: RATE });
const ORDER = makeArrival();

// The latency that the thresholds allow. A slower machine than the author's may need more.
const P95_MS = wholeNumber('P95_MS', 500, 1, 60000);
const P99_MS = wholeNumber('P99_MS', 1000, 1, 60000);

/** Seconds from the start to a response that arrived after the planned end: a backlog lowers the throughput. */
const lateResponse = new Gauge('late_response_seconds');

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
    purchase_latency: [`p(95)<${P95_MS}`, `p(99)<${P99_MS}`],
  }),
};
registerOptions(options, { followsScenario: true, unless: IS_POISSON && 'ARRIVALS=poisson' });

/** The load that k6's flags have set, if any. */
function closedLoop() {
  const load = flagLoad();
  if (load && !IS_POISSON) markUnused('ARRIVALS', 'RATE', 'DURATION', 'VUS');
  return load;
}

/** A load that counts iterations has no planned end: it lasts until its last response. */
function plannedSeconds() {
  const load = closedLoop();
  if (!load) return DURATION_S;
  return load.iterations ? 0 : load.durationS;
}

let plannedS;

export function setup() {
  closedLoop();
  return SHOP.open();
}

export default guarded(function buy(sale) {
  if (SHOP.schedule.skips()) return;
  SHOP.buy(ORDER, sale);
  const time = elapsed();
  plannedS ??= plannedSeconds();
  if (time > plannedS) lateResponse.add(time);
});

export function teardown(sale) {
  SHOP.close(ORDER, sale);
}

export function handleSummary(data) {
  const { decided, outcomes, latency_ms: latency } = factsOf(data.metrics);
  const loadS = statistic(data.metrics, 'late_response_seconds', {}, 'max') ??
    Math.min(plannedSeconds() || Infinity, data.state.testRunDurationMs / 1000);
  const perSecond = (count) => Math.round(10 * count / loadS) / 10;
  const [rate, soldRate] = [decided, outcomes.sold].map(perSecond);
  const percentiles = ['p50', 'p95', 'p99'].map((it) => `${it} ${cellOf(latency && ms(latency[it], ' ms'))}`);
  const reached = `${rate} purchases/s${soldRate < rate ? ` (${soldRate}/s sold)` : ''}, ${percentiles.join(', ')}`;
  const load = closedLoop();
  const offered = load ? `${loadText(load)} in a closed loop` : `${RATE} purchases/s for ${DURATION_S} s`;
  const loopNotes = load ? ['A closed loop slows down with the server, which hides tail latency. ' +
    'For a constant arrival rate, use -e RATE=… -e DURATION=… instead of k6\'s flags.'] : [];
  return summaryOfOne(data, {
    experiment: `high-load-test: ${offered}, ${SHOP.about}`,
    ...SHOP.summary(data, loadS, loopNotes),
    facts: { reached_rate: rate, sold_rate: soldRate },
    more: [[], ['throughput', `${rate}/s`, `${load ? '' : `of ${RATE}/s offered; `}${soldRate}/s sold`]],
    passed: () => `${reached}; ${salesUnderLoadOf(data.metrics)}`,
    failed: (reasons) => `${reasons}; reached ${reached}`,
  });
}
