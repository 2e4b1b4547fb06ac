// The clients of a race: how many there are, which VU sends their requests, and when they start.
//
// A VU is usually one client. But k6 starts a single VU if its flags lack --vus, and before 2.1, it keeps
// the script's VUs if --vus is its only flag. A VU then keeps a connection for each of its clients.

import { sleep } from 'k6';
import exec from 'k6/execution';

import { markUnused } from './config.js';
import { flagLoad, flagVus } from './load-flags.js';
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
  if (vus < 2) return `a race needs at least 2 clients, but k6's flags allow ${vus}. Raise --vus, --iterations or the --stage target`;
  const { batch, batchPerHost } = exec.test.options;
  const connections = Math.ceil(vus / senders);
  return connections > Math.min(batch, batchPerHost || Infinity) &&
    `a VU must send ${connections} requests at once: raise --batch and --batch-per-host, or omit them`;
}

/** The common start. A timed load leaves no time to connect, which would count towards its duration. */
export function raceStart({ vus, durationS }) {
  return durationS ? startIn(0) : startFor(vus);
}

/** How many concurrent purchases the current iteration makes. */
export function purchasesNow({ vus, senders, iterations }) {
  if (vus === senders) return 1;
  if (!iterations) return Math.floor(vus / senders) + (exec.vu.idInTest <= vus % senders ? 1 : 0);
  // An iteration stands for one purchase, so the first of each burst makes those of the others.
  const done = exec.scenario.iterationInTest;
  return done % vus === 0 ? Math.min(vus, iterations - done) : 0;
}

/** Waits for the start. On a ramp, the first client waits for a second: alone, it would buy all the stock. */
export function awaitRivals(load, startAt) {
  if (!load.isRamp) {
    waitFor(startAt, purchasesNow(load));
    return;
  }
  const peakAt = exec.scenario.startTime + 1000 * load.peakS;
  while (exec.instance.vusActive < 2 && Date.now() < peakAt) sleep(0.005);
}
