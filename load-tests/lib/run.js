// The options of a run: its id, its start, and k6's own flags for the load.
//
// The id is k6's tag `testid` on every sample, and the header X-Run-Id of every request, so that the server's
// metrics and history can be joined with k6's.

import { sleep } from 'k6';
import { SharedArray } from 'k6/data';
import exec from 'k6/execution';

import { GRAFANA_URL, RUN_ID, RUN_ID_PATTERN, RUN_ID_VALID, START_AT, ignoredNotes, isUsed, misnamedProblem } from './config.js';
import { counted } from './text.js';

// Init code runs once per VU, but fills a SharedArray once per run: all VUs see the same id.
const [run] = new SharedArray('run', () => {
  const now = Date.now();
  return [{ suffix: `${now.toString(36)}-${Math.random().toString(36).slice(2, 8)}`, startedAt: now }];
});
let ownId = RUN_ID || run.suffix;

const START_WITHIN_S = 3600;
let hasWarned = false;

/** What a summary tells of a trend; k6's default lacks p(99). */
export const TREND_STATS = ['avg', 'min', 'med', 'max', 'p(95)', 'p(99)'];

/**
 * The name of the script whose init code is running, such as `oversell-test`. k6 shows it only as the outermost
 * frame of a stack trace.
 * @returns {string}
 */
function scriptName() {
  const files = new Error().stack.match(/[\w.-]{1,40}(?=\.[cm]?[jt]s:\d)/g);
  return files?.pop() ?? 'k6';
}

/** What `options` of every script has in common, which puts so many products on sale. */
export function runOptions(products) {
  // Each is reset and read. Even one after the other, at a server far away, that takes less.
  const timeoutS = 60 + 2 * products;
  // Setup is also where a run waits for the others.
  const waitS = START_AT ? Math.max(0, Math.ceil((START_AT - run.startedAt) / 1000)) : 0;
  if (waitS > START_WITHIN_S) {
    throw new Error(`START_AT must be within an hour, not ${waitS} s from now`);
  }
  ownId = RUN_ID || `${scriptName()}-${run.suffix}`;
  return {
    tags: { testid: ownId },
    summaryTrendStats: TREND_STATS,
    setupTimeout: `${timeoutS + waitS}s`,
    teardownTimeout: `${timeoutS}s`,
    batch: 50,
    batchPerHost: 50,
  };
}

/** @returns {{start: number, share: number}} This machine's part of the load, from --execution-segment. */
export function machineShare() {
  const [start, end] = (exec.test.options.executionSegment || '0:1').split(':').map((fraction) => {
    const [numerator, denominator = 1] = fraction.split('/');
    return numerator / denominator;
  });
  return { start, share: end - start };
}

/** Whether k6 leaves a part of the load to other machines. */
export function isShare() {
  return machineShare().share < 1;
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
  if (!tags.testid) tags.testid = ownId;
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

/** Waits until so long before START_AT, if it is given. Says when the start is. */
export function startIn(leadMs) {
  const now = Date.now();
  if (!START_AT) return now + leadMs;
  if (START_AT < now + leadMs) {
    exec.test.abort(`START_AT is ${((START_AT - now) / 1000).toFixed(1)} s from now, but connecting takes ` +
      `${leadMs / 1000} s: set a later time, such as $(($(date +%s) + 30))`);
  }
  sleep((START_AT - leadMs - now) / 1000);
  return START_AT;
}

// k6 applies --vus, --iterations, --duration, --stage, --once and their K6_* variables after the init code. So of
// the functions below, only `registerOptions` may be called there.

const LOAD_VARIABLES = ['VUS', 'RATE', 'MAX_RATE', 'SPIKE_RATE', 'PAIRS', 'CRASHES', 'DURATION'];

let script;

/**
 * @param {{vus?: number, iterations?: number}} scenario
 * @returns {string} Equal for a scenario as the script declares it, and as k6 reports it unchanged.
 */
function sizeOf({ vus, iterations }) {
  return JSON.stringify([vus ?? null, iterations ?? null]);
}

/**
 * k6 shows --vus only in the script's own `options`, which it updates in place. `followsScenario`:
 * the script runs the scenario that k6 builds from its flags. `followsVus`: also --vus on its own.
 * `unless`: the variable, if any, that keeps the script from following them in this run.
 */
export function registerOptions(options, { followsScenario = false, followsVus = false, unless } = {}) {
  const sizes = Object.entries(options.scenarios ?? {}).map(([name, scenario]) => [name, sizeOf(scenario)]);
  script = { options, sizes: new Map(sizes), followsScenario: followsScenario && !unless, followsVus, unless };
}

/** Parses a duration as k6 normalizes it, such as `1m30.5s`. */
export function secondsOf(duration) {
  const units = { h: 3600, m: 60, s: 1, ms: 0.001 };
  const parts = [...String(duration).matchAll(/([\d.]+)(ms|h|m|s)/g)];
  return parts.reduce((sum, [, number, unit]) => sum + number * units[unit], 0);
}

/** The value of --vus; undefined if it is not set. */
export function flagVus() {
  // The field is a Go value, which only JSON turns into a number.
  return JSON.parse(JSON.stringify(script.options.vus ?? null)) ?? undefined;
}

/**
 * The load with which the flags have replaced the script's scenarios, or null. `vus` is its peak.
 * `iterations` and `durationS` are its limits, and a ramp reaches the peak after `peakS` seconds.
 */
export function flagLoad() {
  // Most flags make a scenario of their own, but --once keeps the name of the script's.
  const { scenarios } = exec.test.options;
  const resized = Object.keys(scenarios).find((name) => script.sizes.has(name) && sizeOf(scenarios[name]) !== script.sizes.get(name));
  const scenario = scenarios.default ?? scenarios[resized];
  if (!scenario) return null;
  const { vus, iterations, duration, maxDuration, startVUs, stages } = scenario;
  if (!stages) return { vus: vus ?? 1, iterations, durationS: secondsOf(duration ?? maxDuration) };
  const ramp = { isRamp: true, vus: startVUs ?? 1, peakS: 0, durationS: 0 };
  for (const stage of stages) {
    ramp.durationS += secondsOf(stage.duration);
    if (stage.target > ramp.vus) Object.assign(ramp, { vus: stage.target, peakS: ramp.durationS });
  }
  return ramp;
}

/** A load in words, such as `10 concurrent clients for 3 s`. */
export function loadText({ isRamp, vus, iterations, durationS }) {
  const clients = counted(vus, 'client', 'concurrent clients');
  if (isRamp) return `a ramp of up to ${clients} over ${durationS} s`;
  if (!iterations) return durationS ? `${clients} for ${durationS} s` : clients;
  // Since k6 2.1, this is also what --vus alone means.
  if (iterations === vus && !durationS) return clients;
  const purchases = `${counted(iterations, 'purchase')} by ${clients}`;
  return durationS ? `up to ${purchases} within ${durationS} s` : purchases;
}

function variablesHint() {
  const flags = LOAD_VARIABLES.filter(isUsed).map((name) => `-e ${name}=…`);
  return flags.length > 0 ? `Set its load with ${flags.join(' ')}` : 'Its load is fixed';
}

/** Why the script cannot run with these flags, if it cannot. */
export function flagProblem() {
  const load = flagLoad();
  // Before k6 2.1, --vus alone leaves the scenarios as they are.
  const hasVusAlone = !load && flagVus() !== undefined;
  if ((load || hasVusAlone) && !script.followsScenario) {
    return `${script.unless ? `with ${script.unless}, ` : ''}this script has its own scenarios: ` +
      `remove --vus, --iterations, --duration, --stage, --once and their K6_* variables. ${variablesHint()}`;
  }
  if ((hasVusAlone || (load && load.iterations === load.vus)) && !script.followsVus) {
    return 'one purchase per client measures no throughput: set --duration, or more --iterations than --vus';
  }
  const missing = load ? [] : [...script.sizes.keys()].filter((name) => !exec.test.options.scenarios[name]);
  return missing.length > 0 && `this script needs all of its scenarios, but lacks ${missing.join(', ')}: remove --scenario`;
}
