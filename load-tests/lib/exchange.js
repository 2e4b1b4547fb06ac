// One HTTP exchange with the user's service, whose URL and headers may hold secrets.

import http from 'k6/http';

import { text } from './config.js';

/** Why there was no response, by k6's error message. The first match applies. */
const FAILURES = {
  unsent: /\bdial\b|\blookup\b|x509|tls: (failed|first record|handshake)|TLS handshake|response to HTTPS|invalid (URL|header)/,
  timeout: /timeout|deadline/,
  dropped: /(?:)/,
};
export const FAILURE_KINDS = Object.keys(FAILURES);

export function parseJson(source) {
  try {
    return JSON.parse(source);
  } catch {
    return undefined;
  }
}

export function parseUrl(name, fallback, purpose) {
  return text(name, fallback, /^https?:\/\/[^/?#\s]+\S*$/, `the http(s) URL that ${purpose}`);
}

/** Errors quote neither a value nor a malformed name, which may be a whole header with its token. */
export function parseHeaders(name) {
  const headers = parseJson(text(name, '{}'));
  const isObject = headers !== null && typeof headers === 'object' && !Array.isArray(headers);
  if (!isObject || Object.values(headers).some((value) => typeof value !== 'string')) {
    throw new Error(`${name} must be a JSON object of strings, such as {"Cookie":"session=1"}`);
  }
  Object.entries(headers).forEach(([header, value], i) => {
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(header)) {
      throw new Error(`${name}: the name of header ${i + 1} is invalid. It cannot be empty, or contain spaces or colons`);
    }
    if (/[^\t -~\u0080-\uffff]/.test(value)) {
      throw new Error(`${name}: the value of ${header} contains a line break or another control character`);
    }
  });
  return headers;
}

/** Returns k6's response, or `{ status: 0, failure, error }`, where `failure` is one of FAILURE_KINDS. */
export function exchange(method, url, body, params) {
  try {
    // Redirects are not followed: the 200 of a login page is not a sale. Without `throw`, k6 would
    // log the URL of a failed request, with its query.
    return http.request(method, url, body, { ...params, redirects: 0, responseType: 'text', throw: true });
  } catch (thrown) {
    const error = String(thrown.message ?? thrown).replace(/(\w+ )?"https?:\/\/(\\.|[^"\\])*":? ?/g, '');
    return { status: 0, error, failure: FAILURE_KINDS.find((kind) => FAILURES[kind].test(error)) };
  }
}
