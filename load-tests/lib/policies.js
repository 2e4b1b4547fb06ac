/** What a loser may do (`retry=`). */
export const POLICIES = [
  'none', 'fixed', 'exponential', 'jitter', 'decorrelated', 'notify', 'fifo',
];

/** Why `fifo` is not comparable with other policies, or with the code that a strategy stands for. */
export const SHARED_LEASES = '`fifo` can share one lease among up to 17 purchases';
