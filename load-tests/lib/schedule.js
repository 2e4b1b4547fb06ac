// When the clients of an open model arrive, and which product each one wants.
//
// k6 starts iterations only at even intervals. To approximate a Poisson process, it starts several times as many
// as there are to be purchases, and each iteration buys at random.

import exec from 'k6/execution';

import { oneOf, wholeNumber } from './config.js';

export const ARRIVALS = oneOf('ARRIVALS', ['even', 'poisson'], 'poisson');
export const IS_POISSON = ARRIVALS === 'poisson';

export const VUS_MAX = 10000;
/** The stall of k6 that a run should outlast, and the most VUs to spend on that. */
const STALL_S = 0.2;
const STALL_VUS_MAX = 500;
/** A light load can afford to outlast a longer one. */
const LONG_STALL_S = 0.5;
const LONG_STALL_VUS_MAX = 100;
/** With this many iterations per purchase, arrivals have 90% of the variance of a Poisson process. */
const THINNING = 10;
/** Skipped iterations cost CPU, so beyond this many a second, only the products are thinned that much. */
const AFFORDABLE_RATE = 1000;

/**
 * @typedef {object} Load
 * @property {number} rate The peak, in purchases per second.
 * @property {number} products
 * @property {number} workS The work that DELAY asks for.
 * @property {number} overheadS How much longer than its work a purchase may take, before k6 runs out of VUs.
 */

/**
 * @param {Load} load
 * @returns {number}
 */
function iterationsPerPurchase({ rate, products }) {
  if (!IS_POISSON) return 1;
  const affordable = Math.min(THINNING, Math.floor(AFFORDABLE_RATE / rate));
  return Math.max(2, affordable, Math.ceil(THINNING / products));
}

/**
 * All VUs are made beforehand, since making one during the run disturbs what is measured. They are limited on
 * purpose: dropped iterations signal that purchases queue up.
 * @param {Load} load
 * @returns {number}
 */
function defaultVus(load) {
  const { rate, workS, overheadS } = load;
  const mean = Math.max(10, Math.ceil(rate * overheadS)) + Math.ceil(rate * workS);
  if (!IS_POISSON) return Math.min(VUS_MAX, mean);
  // Random arrivals come in bursts. And after a stall, k6 starts all overdue iterations at once, also those to skip.
  const forBursts = 10 * Math.sqrt(mean);
  const perSecond = rate * iterationsPerPurchase(load);
  const forStalls = Math.max(Math.min(STALL_VUS_MAX, perSecond * STALL_S), Math.min(LONG_STALL_VUS_MAX, perSecond * LONG_STALL_S));
  return Math.min(VUS_MAX, mean + Math.ceil(Math.max(forBursts, forStalls)));
}

export class Schedule {
  /** @param {Load} load */
  constructor(load) {
    this.products = load.products;
    this.iterationsPerPurchase = iterationsPerPurchase(load);
    this.vus = wholeNumber('VUS', defaultVus(load), 1, VUS_MAX);
  }

  /**
   * @param {number} rate Purchases per second.
   * @returns {number} The rate for k6's scenario.
   */
  iterationRate(rate) {
    return rate * this.iterationsPerPurchase;
  }

  /**
   * @param {{isClosed: boolean}} sale Whether k6's flags have replaced the arrivals with a closed loop.
   * @returns {boolean} Whether the current iteration buys nothing. The first buys, so that no run is empty.
   */
  skips({ isClosed }) {
    return !isClosed && Math.random() * this.iterationsPerPurchase >= 1 && exec.scenario.iterationInTest > 0;
  }

  /**
   * @param {{isClosed: boolean}} sale
   * @returns {number} The index of the current iteration's product.
   */
  product({ isClosed }) {
    if (IS_POISSON && !isClosed) return Math.floor(Math.random() * this.products);
    // Every round begins one product later. Each of several machines would otherwise always get the
    // same ones: of two machines, one has the even turns.
    const turn = exec.scenario.iterationInTest;
    return (turn + Math.floor(turn / this.products)) % this.products;
  }

  /** @returns {string[]} */
  notes() {
    return IS_POISSON ? [
      `One in ${this.iterationsPerPurchase} iterations bought. Rates count purchases, but k6's iterations and ` +
        'dropped_iterations include the skipped ones.',
    ] : [];
  }
}
