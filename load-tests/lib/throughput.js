// The throughput of a load. A backlog lowers it. The time that each purchase takes does not, and nor does a straggler.

import exec from 'k6/execution';
import { Counter, Gauge } from 'k6/metrics';

import { statistic } from './facts.js';

/**
 * @typedef {object} Plan
 * @property {number} plannedS How long requests are sent. It is 0 for a load that counts iterations.
 * @property {number} workS
 * @property {boolean} isClosed
 */

export class Throughput {
  /** @param {string} name What is counted, for the names of the metrics. */
  constructor(name) {
    this.lateName = `late_${name}`;
    this.timesName = `${name}_seconds`;
    this.late = new Counter(this.lateName);
    /** Its extremes are the times of the first response and of the last late one. */
    this.times = new Gauge(this.timesName);
    this.isFirst = true;
  }

  /**
   * Counts a response that has just arrived.
   * @param {Plan} plan
   */
  count({ plannedS, workS, isClosed }) {
    const time = (Date.now() - exec.scenario.startTime) / 1000;
    if (this.isFirst || time > plannedS) this.times.add(time);
    if (time > plannedS + (isClosed ? 0 : workS)) this.late.add(1);
    this.isFirst = false;
  }

  /**
   * @param {object} metrics
   * @returns {number} Seconds from the start to the last response, if that came after the planned end.
   */
  lastS(metrics) {
    return statistic(metrics, this.timesName, {}, 'max') ?? 0;
  }

  /**
   * Two rates were really served: that of the responses that came in time, which omits stragglers, and that from the
   * first response to the last, which omits the round trips to a distant store. A backlog lowers both.
   * @param {object} metrics
   * @param {number} responses
   * @param {Plan} plan
   * @returns {number} The higher one, per second.
   */
  perSecond(metrics, responses, { plannedS, isClosed }) {
    if (responses === 0) return 0;
    const inTime = plannedS > 0 ? (responses - statistic(metrics, this.lateName, {}, 'count')) / plannedS : 0;
    const lastS = this.lastS(metrics);
    // From the first of n responses to the last, there are only n − 1 intervals.
    const spanS = isClosed || responses === 1 ? lastS
      : (lastS - statistic(metrics, this.timesName, {}, 'min')) * responses / (responses - 1);
    return Math.max(inTime, responses / Math.max(plannedS, spanS, 0.001));
  }
}
