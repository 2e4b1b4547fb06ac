// The load generator of an open model: clients arrive on a schedule, whether or not the earlier ones were answered.
//
// k6's own executors start iterations only at equal intervals, and need a VU of about 2 MB for each purchase in
// flight. Here, a few VUs each send a stream of asynchronous requests. The sum of Poisson streams is Poisson too.

import { sleep } from 'k6';
import exec from 'k6/execution';
import { Counter, Gauge, Rate } from 'k6/metrics';

import { oneOf, wholeNumber } from './config.js';
import { statistic } from './facts.js';
import { internal } from './metrics.js';
import { machineShare } from './run.js';

export const ARRIVALS = oneOf('ARRIVALS', ['even', 'poisson'], 'poisson');
export const IS_POISSON = ARRIVALS === 'poisson';

const IN_FLIGHT_MAX = 10000;
/** A VU runs on one thread. At this rate, it is idle most of the time, and so sends on time. */
const RATE_PER_STREAM = 500;
/** The streams split the limit on purchases in flight. With less for each, one would be full long before all are. */
const IN_FLIGHT_PER_STREAM_MIN = 25;
/** Each machine of a split run needs a VU. Init code cannot see how many machines there are. */
const VUS_MIN = 16;
const VUS_MAX = 64;

/** A purchase is late if k6 sends it so long after its time, and so many more are due by then. They arrive as a burst. */
const LATE_MS = wholeNumber('LATE_MS', 50, 1, 60000);
const LATE_CLIENTS = 10;

/** k6's own metric, which its executors feed in the same case. */
const dropped = new Counter('dropped_iterations');
/** The dropped arrivals that would have been sent if k6 had been on time. */
const droppedByLateness = internal(new Counter('late_drops'));
/** The share of the arrivals for which k6 was late. */
const late = internal(new Rate('late_arrivals'));
const lateBy = internal(new Gauge('arrival_delay', true));
/** The purchases per second that are offered now, by all machines. */
const offeredRate = internal(new Gauge('arrival_rate'));

/** The run must have sent the load that it claims. */
export const arrivalThresholds = { dropped_iterations: ['count==0'], late_arrivals: ['rate<=0.01'] };

/**
 * @typedef {object} Arrival
 * @property {number} turn About how many clients have arrived before it, on all machines.
 * @property {number} timeS When it was due.
 *
 * @typedef {(arrival: Arrival) => Promise<void>} Client It is in flight until its promise resolves, and never rejects.
 */

let startTime;

/** @returns {number} How long the scenario has been running, in seconds. */
export function elapsed() {
  // k6 builds `exec.scenario` anew for each access.
  startTime ??= exec.scenario.startTime;
  return (Date.now() - startTime) / 1000;
}

/** One VU's part of the arrivals. */
class Stream {
  inFlight = 0;
  lateInFlight = 0;

  /**
   * @param {Client} client
   * @param {number} limit On its purchases in flight.
   */
  constructor(client, limit) {
    this.client = client;
    this.limit = limit;
  }

  /**
   * @param {import('./schedule.js').Schedule} schedule
   * @param {number} firstTurn
   * @param {number} gap The mean distance between its turns.
   */
  async run(schedule, firstTurn, gap) {
    let shownRate;
    for (let turn = firstTurn; ; turn += IS_POISSON ? -Math.log(1 - Math.random()) * gap : gap) {
      const due = schedule.arrivalOf(turn);
      if (!due) return;
      const { timeS, rate } = due;
      const earlyS = timeS - elapsed();
      if (earlyS > 0) await new Promise((resolve) => setTimeout(resolve, 1000 * earlyS));
      if (Math.round(rate) !== shownRate) offeredRate.add(shownRate = Math.round(rate));
      const delayMs = 1000 * (elapsed() - timeS);
      const isLate = delayMs > Math.max(LATE_MS, 1000 * LATE_CLIENTS / rate);
      late.add(isLate);
      if (isLate) lateBy.add(delayMs);
      if (this.inFlight < this.limit) this.send({ turn, timeS }, isLate);
      else this.drop(isLate);
    }
  }

  /**
   * @param {Arrival} arrival
   * @param {boolean} isLate
   */
  async send(arrival, isLate) {
    this.inFlight += 1;
    if (isLate) this.lateInFlight += 1;
    await this.client(arrival);
    this.inFlight -= 1;
    if (isLate) this.lateInFlight -= 1;
  }

  /** @param {boolean} isLate */
  drop(isLate) {
    dropped.add(1);
    // After a stall of k6, the overdue purchases take the places of those that are on time again.
    if (isLate || 2 * this.lateInFlight > this.limit) droppedByLateness.add(1);
  }
}

export class Arrivals {
  /**
   * @param {import('./schedule.js').Schedule} schedule
   * @param {number} purchaseS How long purchases may take on average before arrivals are dropped, unless VUS is set.
   */
  constructor(schedule, purchaseS) {
    this.schedule = schedule;
    const mean = Math.max(10, schedule.peakRate * purchaseS);
    // Random arrivals come in bursts.
    const withBursts = Math.ceil(mean + 10 * Math.sqrt(mean));
    /** On the purchases in flight, of all machines together. */
    this.limit = wholeNumber('VUS', Math.min(IN_FLIGHT_MAX, withBursts), 1, IN_FLIGHT_MAX);
    const vus = Math.min(VUS_MAX, Math.max(VUS_MIN, this.streamsFor(1)));
    /** With this executor, k6's progress bar shows the time. */
    this.scenario = { executor: 'constant-vus', vus, duration: `${schedule.durationS}s` };
  }

  /**
   * @param {number} share A machine's share of the load.
   * @returns {number}
   */
  streamsFor(share) {
    const wanted = Math.ceil(share * this.schedule.peakRate / RATE_PER_STREAM);
    return Math.max(1, Math.min(wanted, VUS_MAX, Math.floor(share * this.limit / IN_FLIGHT_PER_STREAM_MIN)));
  }

  /**
   * One iteration of `scenario`, which lasts for the whole schedule. k6 then waits for the purchases in flight.
   * @param {Client} client
   */
  async run(client) {
    const { start, share } = machineShare();
    const streams = Math.min(this.streamsFor(share), exec.instance.vusInitialized);
    const index = exec.scenario.iterationInInstance;
    // k6 would start another iteration at once.
    const secondsLeft = () => Math.max(0, this.schedule.durationS - elapsed()) + 0.002;
    if (index >= streams) {
      sleep(secondsLeft());
      return;
    }
    const limit = Math.ceil((Math.ceil(share * this.limit) - index) / streams);
    const gap = streams / share;
    // The first client of a machine comes at once, so that no run is empty.
    const firstTurn = IS_POISSON ? Math.sign(index) * -Math.log(1 - Math.random()) * gap : (start + index) / share;
    await new Stream(client, limit).run(this.schedule, firstTurn, gap);
    await new Promise((resolve) => setTimeout(resolve, 1000 * secondsLeft()));
  }
}

/**
 * @param {object} metrics
 * @returns {?number} The highest rate that was offered. A ramp may have ended before its planned peak.
 */
export function highestRate(metrics) {
  return statistic(metrics, 'arrival_rate', {}, 'max');
}
