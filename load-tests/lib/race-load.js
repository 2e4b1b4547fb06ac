// The clients of a race: how many there are, which VU sends their requests, and when they start.
//
// A VU is usually one client. But k6 starts a single VU if its flags lack --vus, and before 2.1, it keeps
// the script's VUs if --vus is its only flag. A VU then keeps a connection for each of its clients.

import { sleep } from 'k6';
import exec from 'k6/execution';

import { markUnused } from './config.js';
import { abort } from './errors.js';
import { flagLoad, flagVus } from './load-flags.js';
import { countAllVus, countVu } from './metrics.js';
import { startFor, startIn, waitFor } from './start.js';

export const CLIENTS_MAX = 10000;

/** Like `flagLoad()`, but never null. `vus` counts the clients, and `senders` k6's VUs. */
export function raceLoad(defaultClients) {
  const load = flagLoad();
  const clients = load?.isRamp ? load.vus : flagVus();
  if (clients !== undefined) markUnused('VUS');
  return {
    ...load,
    isRepeated: load !== null,
    vus: clients ?? Math.min(defaultClients, load?.iterations ?? Infinity),
    senders: load?.vus ?? defaultClients,
  };
}

/** Why the purchases of this load could not race, if they could not. */
export function raceProblem({ vus, senders }) {
  if (vus < 2) return `a race needs at least 2 clients, but k6's flags allow ${vus}. Raise --vus, --iterations or the --stage target, and omit --once`;
  const { batch, batchPerHost } = exec.test.options;
  const connections = Math.ceil(vus / senders);
  return connections > Math.min(batch, batchPerHost || Infinity) &&
    `a VU must send ${connections} requests at once: raise --batch and --batch-per-host, or omit them`;
}

/** Like `raceLoad`, but ends the run if its purchases could not race. */
export function requireRaceLoad(defaultClients) {
  const load = raceLoad(defaultClients);
  if (raceProblem(load)) abort(raceProblem(load));
  return load;
}

/** The common start. A timed load leaves no time to connect, which would count towards its duration. */
export function raceStart({ vus, durationS }) {
  return durationS ? startIn(0) : startFor(vus);
}

/** How many concurrent purchases the current iteration makes. */
function purchasesNow({ vus, senders, iterations }) {
  if (vus === senders) return 1;
  if (!iterations) return Math.floor(vus / senders) + (exec.vu.idInTest <= vus % senders ? 1 : 0);
  // An iteration stands for one purchase, so the first of each burst makes those of the others.
  const done = exec.scenario.iterationInTest;
  return done % vus === 0 ? Math.min(vus, iterations - done) : 0;
}

/** Waits for the start. On a ramp, the first client waits for a second: alone, it would buy all the stock. */
function awaitRivals(load, startAt) {
  if (!load.isRamp) {
    waitFor(startAt, purchasesNow(load));
    return;
  }
  const peakAt = exec.scenario.startTime + 1000 * load.peakS;
  while (exec.instance.vusActive < 2 && Date.now() < peakAt) sleep(0.005);
}

/** One iteration: waits for the start, calls `buy` with this VU's number of clients, and counts the VU as done. */
export function joinRace(load, startAt, buy) {
  const clients = purchasesNow(load);
  const isFirst = exec.vu.iterationInScenario === 0;
  if (clients > 0) {
    if (isFirst) awaitRivals(load, startAt);
    buy(clients);
  }
  // A ramp may end before it starts its last VU, and must not pass with a single one.
  const hasRival = !load.isRamp || exec.scenario.iterationInTest > 0;
  if (!load.isRepeated) countVu();
  else if (isFirst && hasRival) countAllVus();
}
