// The request that your-endpoint-test.js sends.

import http from 'k6/http';

import { oneOf, text, withoutSecrets } from './config.js';
import { exchange, parseHeaders, parseJson, parseUrl } from './exchange.js';
import { checkPlaceholders, fill, placeholdersIn, valuesFor } from './placeholders.js';

const URL = parseUrl('URL', '', 'buys one unit');
const METHOD = oneOf('METHOD', ['POST', 'PUT', 'PATCH', 'DELETE', 'GET'], 'POST');
const BODY = text('BODY') ?? '';
const WARMUP_PATH = text('WARMUP_PATH', '/favicon.ico', /^\/\S*$/, 'a path, such as /health');
const HEADERS = parseHeaders('HEADERS');

if (BODY && METHOD === 'GET') throw new Error('BODY needs a METHOD other than GET');
checkPlaceholders([URL, ...Object.values(HEADERS)], BODY);

const header = (pattern) => Object.entries(HEADERS).find(([name]) => pattern.test(name))?.[1];
const COOKIE = header(/^cookie$/i);
const IDEMPOTENCY_KEY = header(/^(x-)?idempotency-key$/i);
if (BODY && header(/^content-type$/i) === undefined) {
  const isJson = parseJson(fill(BODY, {}, () => '1')) !== undefined;
  HEADERS['Content-Type'] = `application/${isJson ? 'json' : 'x-www-form-urlencoded'}`;
}

export const SHOWN_ENDPOINT = withoutSecrets(URL);
export const REQUEST_METHOD = METHOD;

/**
 * Go's HTTP transport silently resends such a request if a reused connection closes before the
 * response, which hides a sale. It never resends on a new connection.
 */
export const IS_RESENDABLE = METHOD === 'GET' || IDEMPOTENCY_KEY !== undefined;

function escapeInBody(value) {
  const type = header(/^content-type$/i);
  if (/json/i.test(type)) return JSON.stringify(value).slice(1, -1);
  return /urlencoded/i.test(type) ? encodeURIComponent(value) : value;
}

/** What these VUs have in common that would keep their requests from being independent purchases. */
export function sharingOf(vus) {
  const isShared = (template) => template !== undefined &&
    new Set(Array.from({ length: vus }, (_, i) => fill(template, valuesFor(i + 1, '')))).size < vus;
  const isNewPerRun = (template) => placeholdersIn(template).some((name) => name === 'run' || name === 'uuid');
  return {
    session: isShared(COOKIE),
    key: isShared(IDEMPOTENCY_KEY),
    keyAcrossRuns: IDEMPOTENCY_KEY !== undefined && !isNewPerRun(IDEMPOTENCY_KEY),
  };
}

/** Opens this VU's connection. Any status will do. */
export function warmUp() {
  const [origin] = URL.match(/^https?:\/\/[^/?#]+/);
  return exchange('GET', origin + WARMUP_PATH, null, { responseCallback: null, tags: { name: 'warmup' } });
}

/** Builds the request ahead of the start, and returns the function that sends it. */
export function prepare(vu, run) {
  const values = valuesFor(vu, run);
  const entries = Object.entries(HEADERS).map(([name, value]) => [name, fill(value, values)]);
  const params = { headers: Object.fromEntries(entries), tags: { name: 'purchase' } };
  // k6 would append the warm-up's cookies to the user's.
  if (COOKIE !== undefined) params.jar = new http.CookieJar();
  const url = fill(URL, values, encodeURIComponent);
  const body = BODY ? fill(BODY, values, escapeInBody) : null;
  return () => exchange(METHOD, url, body, params);
}
