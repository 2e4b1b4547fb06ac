// k6's own flags for the load: --vus, --iterations, --duration, --stage and --once, or their K6_* variables.
// k6 applies them after the init code, so only `registerOptions` may be called there.

import exec from 'k6/execution';

import { isUsed } from './config.js';
import { counted } from './text.js';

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
