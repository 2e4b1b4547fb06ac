// The placeholders of your-endpoint-test.js: {vu}, {run}, {uuid}, and the columns of USERS_FILE.

import { SharedArray } from 'k6/data';

import { text } from './config.js';

const USERS_FILE = text('USERS_FILE');
const BUILT_IN = ['vu', 'run', 'uuid'];
const PLACEHOLDER = /\{([A-Za-z_][\w-]*)\}/g;

/** One object per row of USERS_FILE; null without that file. */
export const USERS = USERS_FILE ? new SharedArray('users', () => usersOf(parseCsv(readFile()))) : null;
const COLUMNS = USERS ? Object.keys(USERS[0]) : [];
const NAMES = [...BUILT_IN, ...COLUMNS];

function readFile() {
  // k6 would resolve a relative path from the script's directory.
  const isAbsolute = /^([A-Za-z]:)?[/\\]/.test(USERS_FILE);
  if (!isAbsolute && !__ENV.PWD) throw new Error('USERS_FILE must be an absolute path, because PWD is not set');
  const path = isAbsolute ? USERS_FILE : `${__ENV.PWD}/${USERS_FILE}`;
  try {
    return open(path);
  } catch (error) {
    throw new Error(`USERS_FILE must be a readable CSV file, not "${path}"`, { cause: error });
  }
}

/** RFC 4180, without line breaks in a cell, which no header could hold. Errors never quote a cell. */
function parseCsv(source) {
  const lines = source.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  return lines.map((line, i) => ({ line, number: i + 1 })).filter(({ line }) => line.trim()).map(({ line, number }) => {
    const matches = [...`${line},`.matchAll(/ *"((?:[^"]|"")*)" *,|([^",][^,]*)?,/g)];
    if (matches.map(([whole]) => whole).join('') !== `${line},`) {
      throw new Error(`USERS_FILE, line ${number}: a quoted cell is not closed`);
    }
    return { number, cells: matches.map(([, quoted, plain = '']) => quoted?.replace(/""/g, '"') ?? plain.trim()) };
  });
}

function usersOf([header, ...rows]) {
  const names = header?.cells ?? [];
  const isValid = (name, i) => /^[A-Za-z_][\w-]*$/.test(name) && !BUILT_IN.includes(name) && names.indexOf(name) === i;
  if (rows.length === 0 || !names.every(isValid)) {
    throw new Error('USERS_FILE must have a header such as "session,csrf", then one line per user. ' +
      `Column names must be distinct words other than ${BUILT_IN.join(', ')}`);
  }
  return rows.map(({ number, cells }) => {
    if (cells.length !== names.length) {
      throw new Error(`USERS_FILE, line ${number}: expected ${names.length} cells, found ${cells.length}`);
    }
    return Object.fromEntries(names.map((name, i) => [name, cells[i]]));
  });
}

/** The names of the placeholders in a template, known or not. */
export function placeholdersIn(template) {
  return (template.match(PLACEHOLDER) ?? []).map((placeholder) => placeholder.slice(1, -1));
}

/** Rejects a misspelt placeholder, and a file that no request would use. */
export function checkPlaceholders(templates, body) {
  // In a body, only a value can be misspelt: GraphQL's `order {id}` is not a placeholder.
  const values = body.match(/(["=]|": ?)\{[\w-]+\}/g) ?? [];
  const unknown = [...templates, ...values].flatMap(placeholdersIn).find((name) => !NAMES.includes(name));
  if (unknown) {
    throw new Error(`unknown placeholder {${unknown}}: use ${NAMES.map((name) => `{${name}}`).join(', ')}, ` +
      'or add that column to USERS_FILE');
  }
  if (USERS && ![...templates, body].flatMap(placeholdersIn).some((name) => COLUMNS.includes(name))) {
    throw new Error(`USERS_FILE is not used: put a column such as {${COLUMNS[0]}} in URL, BODY or HEADERS`);
  }
}

/** The value of each placeholder in the request of one VU. */
export function valuesFor(vu, run) {
  return { ...USERS?.[vu - 1], vu, run, uuid: crypto.randomUUID() };
}

export function fill(template, values, escape = String) {
  return template.replace(PLACEHOLDER, (whole, name) => (NAMES.includes(name) ? escape(String(values[name])) : whole));
}
