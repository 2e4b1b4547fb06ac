// What the scripts have in common that offer purchases at a rate: when their clients arrive, which product each one
// wants, and how many of them must buy.

import exec from 'k6/execution';
import { Counter, Gauge, Rate } from 'k6/metrics';

import { isSoldOut, purchase, readStocks, readTotals, refreshConnection } from './client.js';
import { PRODUCT, isSet, markUsed, oneOf, percentage, wholeNumber } from './config.js';
import { factsOf, statistic } from './facts.js';
import { allOf, countPurchase, internal, ledgerThresholds, reportOnly } from './metrics.js';
import { makeOrder, millisecondsOf, readParameters } from './parameters.js';
import { closeProducts, forThisMachine, missedRaceThresholds, openProducts, ownStock, productNotes } from './products.js';
import { flagLoad, registerOptions, runOptions, startIn } from './run.js';
import { chosenLock, requireStrategy } from './strategies.js';
import { counted, percent } from './text.js';

markUsed('START_AT');

const ARRIVALS = oneOf('ARRIVALS', ['even', 'poisson'], 'poisson');
export const IS_POISSON = ARRIVALS === 'poisson';

const VUS_MAX = 10000;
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
/** From this share of the time, independent clients would often find a product busy. */
const BUSY_MIN = 0.2;

/** The share of clients that must buy while there is stock. `busy` is a fast 200, which no other threshold notices. */
export const MIN_SOLD = percentage('MIN_SOLD');
const soldShare = internal(new Rate('sold_share'));
/** The products that this VU knows to be sold out. */
const soldOut = new Set();

/** Purchases per second that are offered now. */
const arrivalRate = internal(new Gauge('arrival_rate'));
/** The hold times of all purchases, added up. */
const holdSum = internal(new Counter('hold_sum'));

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

/**
 * k6 starts iterations only at even intervals. To approximate a Poisson process, it starts several times as many
 * as there are to be purchases, and each iteration buys at random.
 */
class Schedule {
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

/**
 * @returns {string[] | undefined} The latency thresholds of P95_MS and P99_MS. Either replaces all of a script's
 *   defaults, so that no hidden one fails a run.
 */
export function latencyLimits() {
  const given = { 95: wholeNumber('P95_MS', 1, 1, 60000), 99: wholeNumber('P99_MS', 1, 1, 60000) };
  const typed = Object.entries(given).filter(([percentile]) => isSet(`P${percentile}_MS`));
  return typed.length > 0 ? typed.map(([percentile, limitMs]) => `p(${percentile})<${limitMs}`) : undefined;
}

/**
 * @typedef {object} Sale What setup passes to the VUs.
 * @property {string[]} names
 * @property {number} stock
 * @property {boolean} isClosed Whether k6's flags have replaced the arrivals with a closed loop.
 * @property {boolean} hasDefault Whether a default of MIN_SOLD applies.
 * @property {boolean} readsStock
 */

/** Several products, to measure a lock and not one hot row. */
export class Shop {
  /**
   * @param {{rate: number, purchase?: {lock_strategy: string}, products?: number, overheadS?: number}} load As for
   *   `Schedule`. PRODUCTS replaces `products`, and the variables of the purchase parameters the members of `purchase`.
   */
  constructor({ rate, purchase: own = { lock_strategy: chosenLock() }, products = 100, overheadS = 0.2 }) {
    this.rate = rate;
    this.lock = own.lock_strategy;
    this.stock = ownStock(1e6);
    /** The members of a request, but for the product. */
    this.purchase = { ...own, ...readParameters(own, { locks: [this.lock] }) };
    this.order = makeOrder(this.purchase);
    this.products = wholeNumber('PRODUCTS', products, 1, 1000);
    this.workS = millisecondsOf(this.purchase.delay ?? '0ms') / 1000;
    this.schedule = new Schedule({ rate, products: this.products, workS: this.workS, overheadS });
    this.about = `${counted(this.products, 'product')} ${PRODUCT ? `of ${PRODUCT}` : `with ${counted(this.stock, 'unit')} each`}`;
  }

  /** The thresholds on the ledgers and on MIN_SOLD. Buyers who are all turned away leave an exact ledger too. */
  salesThresholds() {
    const share = MIN_SOLD === undefined ? {} : { sold_share: [`rate>=${MIN_SOLD}`] };
    return { ...ledgerThresholds(this.products), units_sold: ['count>0'], ...share };
  }

  /**
   * @param {{thresholds: object}} own The script's options.
   * @param {object} [flags] As for `registerOptions`.
   * @returns {object} With the thresholds that fail a run in which nothing was bought, or a missing lock did no harm.
   */
  options(own, flags) {
    // Of a split run, one machine may skip all of its iterations.
    const started = IS_POISSON ? { purchases: ['count>0'] } : {};
    const thresholds = forThisMachine(allOf(reportOnly(), missedRaceThresholds([this.lock]), started, own.thresholds));
    const options = { ...runOptions(this.products), ...own, thresholds };
    registerOptions(options, flags);
    return options;
  }

  /** @returns {Sale} */
  open() {
    const { lock } = this;
    const strategy = requireStrategy(lock);
    const names = openProducts(this.products, this.stock, lock);
    const stock = this.stock ?? Math.min(...readStocks(names, lock).map((it) => it.stock));
    startIn(0);
    const readsStock = strategy.steps.includes('read');
    return { names, stock, isClosed: flagLoad() !== null, hasDefault: false, readsStock, totals: readTotals([lock]) };
  }

  /**
   * @param {Sale} sale
   * @returns {string | undefined} The product that this iteration's client wants. Undefined if no client arrives.
   */
  nextProduct(sale) {
    if (this.schedule.skips(sale)) return undefined;
    refreshConnection();
    return sale.names[this.schedule.product(sale)];
  }

  /** Buys a product, and returns the receipt. */
  buy(sale, product, order = this.order) {
    const receipt = purchase(order, product);
    this.countReceipt(sale, product, receipt, order);
    return receipt;
  }

  countReceipt({ stock, hasDefault, readsStock }, product, receipt, order = this.order) {
    countPurchase(order, receipt);
    countSoldShare(receipt.outcome, { product, lock: this.lock, stock, hasDefault });
    // Optimistic locking holds nothing, but its sales collide for as long as their work lasts.
    holdSum.add(receipt.hold_ms || (readsStock && receipt.outcome === 'sold' ? 1000 * this.workS : 0));
  }

  /** @param {Sale} sale */
  audit({ names }) {
    closeProducts(names, this.order.tags);
  }

  /** @returns {import('./results.js').Load} A ramp may have ended before its planned peak. */
  loadOf(metrics) {
    const { products } = this;
    if (flagLoad()) return { products, vus: flagLoad().vus };
    const peak = statistic(metrics, 'arrival_rate', {}, 'max') ?? this.rate;
    return { products, vus: this.schedule.vus, rate: Math.max(1, Math.round(peak)) };
  }

  /** What `serverSummary` needs of a load that was planned for `loadS` seconds, with the script's own notes. */
  results({ metrics, state }, loadS, notes = []) {
    const busy = statistic(metrics, 'hold_sum', {}, 'count') / this.products / Math.min(1000 * loadS, state.testRunDurationMs);
    return {
      lock: this.lock,
      arrivals: flagLoad() ? 'closed' : ARRIVALS,
      load: this.loadOf(metrics),
      notes: [
        ...notes,
        ...(flagLoad() ? [] : [...evenNotes(metrics, Math.min(1, busy)), ...this.schedule.notes()]),
        ...productNotes(this.products, this.lock),
      ],
    };
  }
}

/**
 * @param {string | null} outcome
 * @param {{product: string, lock: string, stock: number, hasDefault: boolean}} sale
 */
function countSoldShare(outcome, { product, lock, stock, hasDefault }) {
  if ((MIN_SOLD === undefined && !hasDefault) || outcome === null) return;
  // A default must not fail a flash sale, in which the few clients that come while there is stock all collide.
  if (outcome === 'sold' || (outcome === 'sold_out' && MIN_SOLD === undefined)) {
    soldShare.add(true);
    return;
  }
  // A client that was turned away has not seen the stock. Each iteration buys at most one unit.
  const mayBeSoldOut = exec.scenario.iterationInTest >= stock;
  if (outcome === 'sold_out' || (mayBeSoldOut && !soldOut.has(product) && isSoldOut(product, lock))) soldOut.add(product);
  if (!soldOut.has(product)) soldShare.add(false);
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
