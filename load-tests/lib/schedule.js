// The rate of an open model over time, and when its clients are due.

/**
 * @typedef {object} Stage A rate in purchases per second, which may change evenly during the stage.
 * @property {number} durationS
 * @property {number} rate
 * @property {number} [endRate]
 */

export class Schedule {
  /** @param {Stage[]} stages */
  constructor(stages) {
    this.durationS = 0;
    let clients = 0;
    this.stages = stages.map(({ durationS, rate, endRate = rate }) => {
      const stage = { startS: this.durationS, firstTurn: clients, rate, slope: (endRate - rate) / durationS };
      this.durationS += durationS;
      clients += durationS * (rate + endRate) / 2;
      return { ...stage, endTurn: clients };
    });
    this.peakRate = Math.max(...stages.flatMap(({ rate, endRate = rate }) => [rate, endRate]));
  }

  /**
   * Turns at equal distances give even arrivals, and exponential distances give a Poisson process, also on a ramp.
   * @param {number} turn How many clients are expected before this one. It need not be a whole number.
   * @returns {{timeS: number, rate: number} | undefined} When it is due, and the rate then. Undefined after the end.
   */
  arrivalOf(turn) {
    const stage = this.stages.find(({ endTurn }) => turn < endTurn);
    if (!stage) return undefined;
    const clients = turn - stage.firstTurn;
    const rate = Math.sqrt(stage.rate ** 2 + 2 * stage.slope * clients);
    return { timeS: stage.startS + (clients > 0 ? 2 * clients / (stage.rate + rate) : 0), rate };
  }
}
