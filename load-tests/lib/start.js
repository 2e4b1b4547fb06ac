// A common start: everybody connects first, and then buys at the same instant, on all machines if
// START_AT names it.

import { sleep } from 'k6';
import exec from 'k6/execution';

import { connect } from './client.js';
import { START_AT, markUsed } from './config.js';
import { countStart } from './metrics.js';

markUsed('START_AT');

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

/** When so many VUs have had the time to connect; the summary tells how far apart they were. */
export function startFor(vus) {
  return startIn(1000 + 5 * vus);
}

export function waitFor(startAt, connections = 1) {
  connect(connections);
  sleep(Math.max(0, startAt - Date.now()) / 1000);
  countStart(Date.now() - startAt);
}
