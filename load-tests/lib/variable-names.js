// The names of the scripts' variables, and the names that people set instead of them.

/** The variables that only some scripts use. The environment has others, which are not meant for k6. */
export const VARIABLES = [
  'ARRIVALS', 'BASE', 'BODY', 'CAP', 'COUNT_FIELD', 'COUNT_HEADERS', 'COUNT_URL', 'CRASHES', 'DELAY', 'DURATION',
  'EXTENSIONS', 'GROWTH_FDS', 'GROWTH_MB', 'HEADERS', 'LATE_MS', 'LOCK', 'LOCKS', 'MAX_RATE', 'MAX_RETRIES', 'METHOD',
  'MIN_SOLD', 'MISTAKE', 'ORDER', 'P95_MS', 'P99_MS', 'PAIRS', 'POLICIES', 'PRODUCT', 'PRODUCTS', 'RATE',
  'REJECTED_STATUS', 'RETRY', 'SETTLE', 'SLACK', 'SLOW_MAX', 'SLOW_MS', 'SOLD_BODY', 'SOLD_LOCATION', 'SOLD_STATUS',
  'SPIKE_RATE', 'START_AT', 'STEP', 'STOCK', 'TTL', 'URL', 'USERS_FILE', 'VUS', 'WAIT', 'WARMUP_PATH',
];

/** The variables that every script reads. */
const COMMON_VARIABLES = [
  'ADMIN_TOKEN', 'BASE_URL', 'GRAFANA_URL', 'LINK_PORT', 'LINK_URL', 'RUN_ID', 'SUMMARY_HTML', 'SUMMARY_JSON',
  'SUMMARY_JUNIT',
];

/**
 * The names in `locklab compare`, the summary and the API, each with its variable, if it has one.
 * @type {Record<string, string | null>}
 */
const OTHER_NAMES = {
  BUYERS: 'VUS', CLIENTS: 'VUS', CONCURRENCY: 'VUS', FAULT: null, HOLDS: 'DELAY', ITEMS: null, ITERATIONS: null,
  LATENCY: null, LOCK_STRATEGY: 'LOCK', P50: null, POLICY: 'RETRY', PROCESSES: null, PRODUCT_ID: 'PRODUCT',
  QUANTITY: null, RETRIES: 'MAX_RETRIES', RETRY_POLICY: 'RETRY', RUNS: null, SEED: null, SERVERS: null,
  STRATEGIES: 'LOCKS', STRATEGY: 'LOCK', STRICT: null, WAITER_LIMIT: null, WORK: 'DELAY',
};

/**
 * Those without a variable that would change the result. A value that does not match is another program's. `member` is
 * the member of a purchase that a copy of a script may fill from it.
 * @type {Record<string, {pattern: RegExp, member?: string, instead: string}>}
 */
const UNSUPPORTED = {
  FAULT: { pattern: /@/, member: 'fault', instead: 'Add `fault` to `purchase` in a copy of the script' },
  ITEMS: { pattern: /^\s*\[|^([2-9]|\d\d+)$/, member: 'items', instead: 'For carts, run deadlock-test.js' },
  ITERATIONS: { pattern: /^\d+$/, instead: 'Pass k6\'s flag --iterations' },
  P50: { pattern: /^\d+(ms)?$/, instead: 'Set P95_MS or P99_MS' },
  QUANTITY: { pattern: /^([2-9]|\d\d+)$/, member: 'quantity', instead: 'Add `quantity` to `purchase` in a copy of the script' },
  WAITER_LIMIT: { pattern: /^(\d+|off)$/i, instead: 'Start the server with --waiter-limit' },
};

/**
 * The variables of other scripts, each with those that have its meaning in a script that does not use it.
 * @type {Record<string, string[]>}
 */
export const COUNTERPARTS = {
  LOCKS: ['LOCK'], MAX_RATE: ['RATE'], POLICIES: ['RETRY'], RATE: ['MAX_RATE'], RETRY: ['POLICIES'], URL: ['BASE_URL'],
};

/** k6's own variables and those of shells, which only resemble a setting. */
const UNRELATED = ['BASH', 'DATE', 'K6_DURATION', 'K6_ITERATIONS', 'K6_VUS', 'TTY'];

/**
 * @param {string} name
 * @returns {string} Without case, separators, k6's prefix and the summary's unit.
 */
function stem(name) {
  return name.toUpperCase().replace(/^K6_|[_-]MS$|[_-]/g, '');
}

/**
 * @param {string} typed
 * @param {string} name
 * @returns {boolean} Whether one character was added, omitted, swapped with the next or replaced.
 */
function isTypo(typed, name) {
  let at = 0;
  while (at < name.length && typed[at] === name[at]) at += 1;
  const restMatches = (skipTyped, skipName) => typed.slice(at + skipTyped) === name.slice(at + skipName);
  const isSwap = typed[at] === name[at + 1] && typed[at + 1] === name[at] && restMatches(2, 2);
  return restMatches(1, 0) || restMatches(0, 1) || restMatches(1, 1) || isSwap;
}

/**
 * @param {Record<string, string>} environment
 * @param {Record<string, unknown>} members Those of a purchase's request.
 * @returns {string | undefined} The setting that this purchase would silently lack.
 */
export function unsupportedProblem(environment, members) {
  for (const [setting, { pattern, member, instead }] of Object.entries(UNSUPPORTED)) {
    const name = Object.keys(environment).find((it) => stem(it) === stem(setting) && !UNRELATED.includes(it));
    const value = environment[name] ?? '';
    const isSent = [String(members[member]), JSON.stringify(members[member])].includes(value);
    if (pattern.test(value) && !isSent) return `this script does not read ${name}. ${instead}, or unset ${name}`;
  }
  return undefined;
}

/**
 * @param {string[]} names The names in the environment.
 * @returns {{name: string, meant: string | null}[]} Those that look like a setting, but are no variable.
 */
export function misnamed(names) {
  const variables = [...VARIABLES, ...COMMON_VARIABLES];
  const known = [...variables.map((it) => [it, it]), ...Object.entries(OTHER_NAMES)].map(([it, meant]) => [stem(it), meant]);
  return names.filter((name) => !variables.includes(name) && !UNRELATED.includes(name)).sort().flatMap((name) => {
    const typed = stem(name);
    const match = known.find(([it]) => it === typed) ?? known.find(([it]) => isTypo(typed, it));
    return match ? [{ name, meant: match[1] }] : [];
  });
}
