// The placeholders of your-endpoint-test.js: {vu}, {run}, {uuid}, and the columns of USERS_FILE.

import { SharedArray } from 'k6/data';

import { text } from './config.js';
import { readUsers } from './users-file.js';

const USERS_FILE = text('USERS_FILE');
const BUILT_IN = ['vu', 'run', 'uuid'];
const PLACEHOLDER = /\{([A-Za-z_][\w-]*)\}/g;

/** The names of the placeholders in a template, known or not. */
export function placeholdersIn(template) {
  return (template.match(PLACEHOLDER) ?? []).map((placeholder) => placeholder.slice(1, -1));
}

/**
 * Rejects a misspelt placeholder, and a file that no request would use.
 * @param {string[]} templates The URL and the headers.
 * @param {string} body
 * @param {number} count The most users to read.
 * @returns {?Record<string, string>[]} Null without USERS_FILE.
 */
export function usersFor(templates, body, count) {
  const columnsIn = (texts) => [...new Set(texts.flatMap(placeholdersIn))].filter((name) => !BUILT_IN.includes(name));
  // In a body, only a value can be misspelt: GraphQL's `order {id}` is not a placeholder.
  const required = columnsIn([...templates, ...(body.match(/(["=]|": ?)\{[\w-]+\}/g) ?? [])]);
  const optional = columnsIn([body]).filter((name) => !required.includes(name));
  if (!USERS_FILE) {
    if (required.length === 0) return null;
    throw new Error(`unknown placeholder {${required[0]}}: use {vu}, {run}, {uuid}, or a column of USERS_FILE`);
  }
  if (required.length + optional.length === 0) {
    throw new Error('USERS_FILE is not used: put one of its columns in URL, BODY or HEADERS, as in {session}');
  }
  return new SharedArray('users', () => readUsers(USERS_FILE, { required, optional }, count));
}

/**
 * @param {string} template
 * @param {Record<string, string | number>} values
 * @param {(value: string) => string} escape
 * @returns {string}
 */
export function fill(template, values, escape = String) {
  return template.replace(PLACEHOLDER, (whole, name) => (Object.hasOwn(values, name) ? escape(String(values[name])) : whole));
}
