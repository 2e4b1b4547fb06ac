// Which run this is: k6's tag `testid` on every sample, and the header X-Run-Id of every request, so
// that the server's metrics and history can be joined with k6's.

import { SharedArray } from 'k6/data';
import exec from 'k6/execution';

import { GRAFANA_URL, RUN_ID, RUN_ID_PATTERN, RUN_ID_VALID, START_AT, ignoredNotes, misnamedProblem } from './config.js';
import { flagProblem } from './load-flags.js';

// Init code runs once per VU, but fills a SharedArray once per run: all VUs see the same id.
const [run] = new SharedArray('run', () => {
  const now = Date.now();
  const madeUp = `${now.toString(36)}-${Math.random().toString(36).slice(2, 8)}`;
  return [{ id: RUN_ID || madeUp, startedAt: now }];
});

const START_WITHIN_S = 3600;
let hasWarned = false;

/** What a summary tells of a trend; k6's default lacks p(99). */
export const TREND_STATS = ['avg', 'min', 'med', 'max', 'p(95)', 'p(99)'];

/** What `options` of every script has in common, which puts so many products on sale. */
export function runOptions(products) {
  // Each is reset and read. Even one after the other, at a server far away, that takes less.
  const timeoutS = 60 + 2 * products;
  // Setup is also where a run waits for the others.
  const waitS = START_AT ? Math.max(0, Math.ceil((START_AT - run.startedAt) / 1000)) : 0;
  if (waitS > START_WITHIN_S) {
    throw new Error(`START_AT must be within an hour, not ${waitS} s from now`);
  }
  return {
    tags: { testid: run.id },
    summaryTrendStats: TREND_STATS,
    setupTimeout: `${timeoutS + waitS}s`,
    teardownTimeout: `${timeoutS}s`,
    batch: 50,
    batchPerHost: 50,
  };
}

/** Whether k6 leaves a part of the load to other machines. */
export function isShare() {
  const { executionSegment: segment } = exec.test.options;
  return Boolean(segment) && segment !== '0:1';
}

/** For scripts that are not a load: one VU, and one iteration. */
export const ONCE = { scenarios: { once: { executor: 'per-vu-iterations', vus: 1, iterations: 1 } } };

/**
 * Ends the run if k6 was told of other settings, scenarios or thresholds than the script can run: it would be
 * another experiment, whose summary would not be true. Warns of ignored variables before a long run is wasted.
 */
export function requireOwnOptions() {
  if (misnamedProblem()) throw new Error(misnamedProblem());
  if (!hasWarned) ignoredNotes().forEach((note) => console.warn(note));
  hasWarned = true;
  if (flagProblem()) exec.test.abort(flagProblem());
  const { thresholds } = exec.test.options;
  if (!thresholds.purchases || thresholds.purchases.length === 0) {
    exec.test.abort('K6_THRESHOLDS replaces the thresholds of this script: unset it');
  }
}

/**
 * The id that this run goes by. `--tag testid=x` wins over RUN_ID. `--tag` with other tags alone
 * replaces options.tags and so loses the id, which is then put back for this VU's samples.
 */
export function runId() {
  const { tags } = exec.vu.metrics;
  if (!tags.testid) tags.testid = run.id;
  if (!RUN_ID_PATTERN.test(tags.testid)) {
    throw new Error(`the tag testid must be ${RUN_ID_VALID}, not "${tags.testid}"`);
  }
  return tags.testid;
}

/**
 * This run in Grafana, and ten seconds before and after it: a race is over before Prometheus has asked
 * twice. The dashboard of k6 has data only if k6 sends its samples to Prometheus; the overview always has.
 */
export function grafanaLink(id, lock) {
  const range = `from=${run.startedAt - 10000}&to=${Date.now() + 10000}`;
  if (/prometheus/.test(__ENV.K6_OUT || '')) {
    return `${GRAFANA_URL}/d/locklab-k6?var-testid=${encodeURIComponent(id)}&${range}`;
  }
  return `${GRAFANA_URL}/d/locklab-overview?${lock ? `var-lock=${encodeURIComponent(lock)}&` : ''}${range}`;
}
