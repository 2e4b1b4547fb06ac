// A report for the terminal.

/** Milliseconds with one decimal. */
export function ms(value, unit = '') {
  return value === null ? null : value.toFixed(1) + unit;
}

/** A number with its noun: `1 buyer`, `2 buyers`. */
export function counted(number, one, many = `${one}s`) {
  return `${number} ${number === 1 ? one : many}`;
}

/** A value for people: at most three digits after what matters, and "n/a" for what is not known. */
export function cellOf(value) {
  if (value === null || value === undefined) return 'n/a';
  if (typeof value !== 'number' || Number.isInteger(value)) return String(value);
  return String(Number(value.toPrecision(3)));
}

/** A ratio as a percentage. */
export function percent(ratio) {
  return ratio === null ? null : `${cellOf(100 * ratio)}%`;
}

/** Columns as wide as their widest cell: the first to the left, and so are notes that have no header. */
function aligned({ header, rows }) {
  const lines = [...(header ? [header] : []), ...rows].map((cells) => cells.map(cellOf));
  const columns = Math.max(...lines.map((cells) => cells.length));
  const isLeft = (column) => column === 0 || (!header && column === 2);
  const widths = Array.from({ length: columns }, (_, column) => (
    Math.max(...lines.map((cells) => (cells[column] || '').length))
  ));
  return lines.map((cells) => {
    const padded = cells.map((cell, column) => (
      isLeft(column) ? cell.padEnd(widths[column]) : cell.padStart(widths[column])
    ));
    return `  ${padded.join('   ')}`.trimEnd();
  });
}

export const NOTHING_JUDGED = 'NOT JUDGED: --no-thresholds or K6_NO_THRESHOLDS disabled the thresholds';

function crossedLines({ crossed_thresholds: crossed }) {
  const lines = (crossed || []).map(
    ({ metric, threshold, value }) => `  ${metric} ${threshold}   (was ${cellOf(value)})`,
  );
  return lines.length > 0 ? ['Thresholds crossed:', ...lines] : [];
}

const ARRIVALS = {
  even: 'even (equal intervals, products in turn)',
  poisson: 'poisson (random times, random products)',
  closed: 'closed loop (each client waits for its response, products in turn)',
};

/** The lines that say what ran. */
export function titleOf({ experiment, arrivals, settings, added_latency: added, base_url: url }) {
  const latency = added.length > 0 ? [`Added latency per round trip: ${latencyInWords(added)}`] : [];
  if (settings.length === 0) return [`${experiment}, ${url}`, ...latency];
  const { delay, ttl, ...others } = settingsInWords(settings);
  const parameters = Object.entries(others).map(([name, value]) => `${name}=${value}`);
  // Some experiments repeat these two in their name, which CI servers select by.
  const name = experiment.replace(/, (work|TTL) [\d.]+ ms/g, '');
  return [
    `${name}, work ${delay}, TTL ${ttl}, ${url}`,
    ...(arrivals ? [`Arrivals: ${ARRIVALS[arrivals]}`] : []),
    `Parameters: ${parameters.join(', ')}`,
    ...latency,
  ];
}

export const NOTHING_MEASURED = 'nothing was measured, because no purchase completed; see k6\'s log';

/** The statistics of a metric, as k6's own summary gives them. */
function valuesInWords({ type, contains, values }) {
  const number = (value) => (contains === 'time' ? ms(value, ' ms') : cellOf(value));
  if (type === 'counter') return [number(values.count), `${cellOf(values.rate)}/s`];
  if (type === 'rate') return [percent(values.rate), `${values.passes} of ${values.passes + values.fails}`];
  const main = type === 'gauge' ? 'value' : 'avg';
  const others = ['min', 'med', 'p(95)', 'p(99)', 'max'].filter((it) => it in values).map((it) => `${it} ${number(values[it])}`);
  return [main in values ? number(values[main]) : null, [...(type === 'trend' ? ['on average'] : []), ...others].join(', ')];
}

/** A row for each check, and for each of these metrics. */
export function namedRows(checks, metrics, names) {
  return [
    ...checks.map(({ name, passes, fails }) => [`${fails > 0 ? '✗' : '✓'} ${name}`, passes, `of ${passes + fails}`]),
    ...names.map((name) => [name, ...valuesInWords(metrics[name])]),
  ];
}

export function textOf({ report, headlines, table, named, notes }) {
  const links = report.products_url ? [
    `Details: ${report.products_url}`,
    `Grafana, if it is running (run ${report.run_id}): ${report.grafana_url}`,
  ] : [];
  const body = table ? [aligned(table), aligned({ rows: named }), notes, crossedLines(report), links] : [];
  const blocks = [headlines, titleOf(report), ...body].filter((lines) => lines.length > 0);
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/**
 * @param {{backend: string, latency_ms: number, spike_ms: ?number}[]} added
 * @returns {string} Such as `redis 2ms (100ms in a spike)`.
 */
export function latencyInWords(added) {
  return added.map(({ backend, latency_ms: latency, spike_ms: spike }) => (
    `${backend} ${latency}ms${spike === null ? '' : ` (${spike}ms in a spike)`}`
  )).join(', ');
}

/**
 * Each parameter with its value as a request would have it, or with all values if the purchases differ.
 * @param {import('./parameters.js').Settings[]} all
 * @returns {Record<string, string>} Such as `{ ttl: '4s or 8s' }`.
 */
export function settingsInWords(all) {
  const duration = (ms) => (ms >= 1000 && ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`);
  const names = [...new Set(all.flatMap((settings) => Object.keys(settings)))];
  return Object.fromEntries(names.map((name) => {
    const values = all.map(({ [name]: value = 'none' }) => (name.endsWith('_ms') ? duration(value) : String(value)));
    return [name.replace(/_ms$/, ''), [...new Set(values)].join(' or ')];
  }));
}
