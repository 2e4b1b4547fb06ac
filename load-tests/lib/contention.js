// Whether a purchase found the lock held, or waited behind another purchase. The server says so in
// `contended`. An older server shows it only as a retry or as `busy`. A wait in a queue leaves neither,
// and the retries of a lock-free strategy are conflicts.

/** Locks that turn an attempt away while they are held. */
const POLLED_LOCKS = new Set(['mutex', 'naive', 'safe', 'watchdog', 'fenced', 'redlock', 'layered']);
/** Locks that do so too, except with `retry=notify`, which waits in the lock service's queue. */
const QUEUED_LOCKS = new Set(['etcd', 'zookeeper', 'postgres-advisory', 'mysql-lock']);

/**
 * @param {{lock: string, retry: string}} tags The tags of the order.
 * @param {{outcome: string, retries: number, contended?: boolean, degraded?: string}} receipt
 * @returns {boolean | null} Null if there is no lock, or the response cannot tell.
 */
export function metHeldLock({ lock, retry }, receipt) {
  if (typeof receipt.contended === 'boolean') return receipt.contended;
  const isPolled = POLLED_LOCKS.has(lock) || (QUEUED_LOCKS.has(lock) && retry !== 'notify');
  if (!isPolled || retry === 'fifo') return null;
  // With `mistake=fail-open`, a purchase continues instead of ending as `busy`.
  return receipt.retries > 0 || receipt.outcome === 'busy' || receipt.degraded === 'the lock was busy';
}
