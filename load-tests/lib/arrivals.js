// What the scripts have in common that offer purchases at a rate, over several products.

import exec from 'k6/execution';
import { Gauge } from 'k6/metrics';

import { makeOrder, purchase } from './client.js';
import { PRODUCT, text, wholeNumber } from './config.js';
import { factsOf } from './facts.js';
import { countPurchase } from './metrics.js';
import { readParameters } from './parameters.js';
import { closeProducts, openProducts, ownStock, productNotes, productThresholds } from './products.js';
import { startIn } from './start.js';
import { requireStrategy } from './strategies.js';
import { counted } from './text.js';

export const LOCK = text('LOCK', 'safe');

const STOCK = ownStock(1e6);
const MEMBERS = { lock_strategy: LOCK, ...readParameters() };

/** Purchases per second that are offered now. */
const arrivalRate = new Gauge('arrival_rate');

export function makeArrival(tags) {
  return makeOrder(MEMBERS, tags);
}

/**
 * All VUs are made beforehand, since making one during the run disturbs what is measured. The default
 * carries the rate up to so many seconds a purchase; beyond that arrivals are dropped: a failed run.
 */
export function vusFor(rate, purchaseS = 0.2) {
  return wholeNumber('VUS', Math.max(10, Math.ceil(rate * purchaseS)), 1, 10000);
}

/** Several products, to measure a lock and not one hot row. `open` is for setup. */
export function makeShop({ products } = { products: 100 }) {
  const count = wholeNumber('PRODUCTS', products, 1, 1000);
  return {
    count,
    about: `${counted(count, 'product')} ` +
      `${PRODUCT ? `of ${PRODUCT}` : `with ${counted(STOCK, 'unit')} each`}`,
    // Buyers who are all turned away are decided too, and leave an exact ledger.
    thresholds: productThresholds(count, { units_sold: ['count>0'] }),
    notes: productNotes(count, LOCK),
    open() {
      requireStrategy(LOCK);
      const names = openProducts(count, STOCK, LOCK);
      startIn(0);
      return names;
    },
    /** Buys from the products in turn, not at random: each gets the same load in each run. */
    buy(order, names) {
      const turn = exec.scenario.iterationInTest;
      // Every round begins one product later. Each of several machines would otherwise always get the
      // same ones: of two machines, one has the even turns.
      const receipt = purchase(order, names[(turn + Math.floor(turn / count)) % count]);
      countPurchase(order, receipt);
      return receipt;
    },
    /** Reads every ledger. */
    close(order, names) {
      closeProducts(names, LOCK, order.tags);
    },
  };
}

/** Buyers who are turned away at once say nothing of how long the others wait: no lock breaks by them. */
export function busyNotes({ metrics }) {
  const { decided, outcomes } = factsOf(metrics);
  if (MEMBERS.retry !== 'none' || !(outcomes.busy > decided / 10)) return [];
  return [
    `${outcomes.busy} of ${decided} purchases found the lock held and did not retry, so latency hides the contention.`,
    'With RETRY=notify, clients wait for the lock, and latency shows its capacity.',
  ];
}

/** How long the scenario has been running, in seconds. */
export function elapsed() {
  return (Date.now() - exec.scenario.startTime) / 1000;
}

export function countRate(rate) {
  arrivalRate.add(rate);
}
