// What the scripts have in common that offer purchases at a rate, over several products.

import exec from 'k6/execution';
import { Counter, Gauge } from 'k6/metrics';

import { makeOrder, purchase, readStocks } from './client.js';
import { PRODUCT, isSet, wholeNumber } from './config.js';
import { factsOf, statistic } from './facts.js';
import { flagLoad } from './load-flags.js';
import { countPurchase } from './metrics.js';
import { countSoldShare, minSoldThresholds } from './min-sold.js';
import { readParameters } from './parameters.js';
import { closeProducts, openProducts, ownStock, productNotes, productThresholds } from './products.js';
import { ARRIVALS, IS_POISSON, Schedule } from './schedule.js';
import { countServerWaits, readServerWaits } from './server-waits.js';
import { millisecondsOf } from './settings.js';
import { startIn } from './start.js';
import { chosenLock, requireStrategy } from './strategies.js';
import { counted, percent } from './text.js';

export const LOCK = chosenLock();

const STOCK = ownStock(1e6);
const MEMBERS = { lock_strategy: LOCK, ...readParameters({}, { locks: [LOCK] }) };

/** Purchases per second that are offered now. */
const arrivalRate = new Gauge('arrival_rate');
/** The hold times of all purchases, added up. */
const holdSum = new Counter('hold_sum');

/** From this share of the time, independent clients would often find a product busy. */
const BUSY_MIN = 0.2;

/**
 * The latency thresholds that the user set. Either variable replaces all defaults, so that no hidden one fails a run.
 * @param {{95?: number, 99?: number}} defaults In milliseconds, by percentile.
 * @returns {{percentile: number, limitMs: number, threshold: string}[]}
 */
export function latencyLimits(defaults = {}) {
  const given = { 95: wholeNumber('P95_MS', 1, 1, 60000), 99: wholeNumber('P99_MS', 1, 1, 60000) };
  const typed = Object.entries(given).filter(([percentile]) => isSet(`P${percentile}_MS`));
  return (typed.length > 0 ? typed : Object.entries(defaults)).map(([percentile, limitMs]) => (
    { percentile: Number(percentile), limitMs, threshold: `p(${percentile})<${limitMs}` }
  ));
}

export function makeArrival(tags) {
  return makeOrder(MEMBERS, tags);
}

/**
 * Several products, to measure a lock and not one hot row. `open` is for setup, and `buy` and `close` take its result.
 * @param {{rate: number, products?: number, overheadS?: number, minSold?: number}} load As for `Schedule`, with the
 *   default of PRODUCTS, and that of MIN_SOLD in an open model.
 */
export function makeShop({ rate, products = 100, overheadS = 0.2, minSold }) {
  const count = wholeNumber('PRODUCTS', products, 1, 1000);
  const workS = millisecondsOf(MEMBERS.delay ?? '0ms') / 1000;
  const schedule = new Schedule({ rate, products: count, workS, overheadS });
  /** What `bottleneckOf` needs of a load whose purchases were spread over at most `loadS` seconds. */
  const loadOf = ({ metrics, state }, loadS) => {
    const loadMs = Math.min(1000 * loadS, state.testRunDurationMs);
    const utilization = Math.min(1, statistic(metrics, 'hold_sum', {}, 'count') / count / loadMs);
    return { rate, products: count, vus: schedule.vus, workS, isRandom: IS_POISSON && !flagLoad(), utilization };
  };
  return {
    count,
    schedule,
    workS,
    loadOf,
    about: `${counted(count, 'product')} ` +
      `${PRODUCT ? `of ${PRODUCT}` : `with ${counted(STOCK, 'unit')} each`}`,
    thresholds: {
      // Buyers who are all turned away are decided too, and leave an exact ledger.
      ...productThresholds(count, LOCK, { units_sold: ['count>0'] }),
      ...minSoldThresholds(minSold),
      // Of a split run, one machine may skip all of its iterations.
      ...(IS_POISSON ? { purchases: ['count>0'] } : {}),
    },
    /** What `summary` needs of a load that was planned for `loadS` seconds, with the script's own notes. */
    summary: (data, loadS, notes = []) => ({
      lock: LOCK,
      arrivals: flagLoad() ? 'closed' : ARRIVALS,
      load: loadOf(data, loadS),
      notes: [
        ...notes,
        ...(flagLoad() ? [] : [...evenNotes(data.metrics, loadOf(data, loadS).utilization), ...schedule.notes()]),
        ...productNotes(count, LOCK),
      ],
    }),
    open() {
      const strategy = requireStrategy(LOCK);
      const names = openProducts(count, STOCK, LOCK);
      const stock = STOCK ?? Math.min(...readStocks(names, LOCK).map((it) => it.stock));
      startIn(0);
      return { names, stock, isClosed: flagLoad() !== null, waits: readServerWaits(strategy), readsStock: strategy.steps.includes('read') };
    },
    buy(order, sale) {
      const { names, stock, isClosed, readsStock } = sale;
      const product = names[schedule.product(sale)];
      const receipt = purchase(order, product);
      countPurchase(order, receipt);
      countSoldShare(receipt.outcome, { product, lock: LOCK, stock, hasDefault: minSold !== undefined && !isClosed });
      // Optimistic locking holds nothing, but its sales collide for as long as their work lasts.
      holdSum.add(receipt.hold_ms || (readsStock && receipt.outcome === 'sold' ? 1000 * workS : 0));
      return receipt;
    },
    /** Reads every ledger. */
    close(order, { names, waits }) {
      countServerWaits(waits);
      closeProducts(names, LOCK, order.tags);
    },
  };
}

/**
 * Independent clients find a product busy for the share of the time in which it is busy. Even arrivals need not.
 * @param {object} metrics
 * @param {number} busy That share.
 * @returns {string[]}
 */
function evenNotes(metrics, busy) {
  if (IS_POISSON) return [];
  const { decided, contention, retries, outcomes } = factsOf(metrics);
  // Without a lock, a collision is a retry or a conflict.
  const collided = contention ?? (retries + outcomes.conflict) / decided;
  if (!(busy >= BUSY_MIN && collided < busy / 2)) return [];
  return [
    `Even arrivals hide contention: each product was busy for ${percent(busy)} of the time, but few clients collided.`,
    'Independent clients collide more often, and have a higher p99. To send those, unset ARRIVALS.',
  ];
}

/** How long the scenario has been running, in seconds. */
export function elapsed() {
  return (Date.now() - exec.scenario.startTime) / 1000;
}

export function countRate(rate) {
  arrivalRate.add(rate);
}
