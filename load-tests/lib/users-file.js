// Reads USERS_FILE, a CSV file as spreadsheets save it. Errors never quote a cell, which may be a secret.

const MIB = 2 ** 20;
const BYTES_MAX = 16 * MIB;
/** In characters, with the line breaks of its cells. */
const ROW_LENGTH_MAX = 65536;
const ROW_LINES_MAX = 100;
const COLUMNS_MAX = 1000;
/** A title, a comment or Excel's `sep=;` may come before the header. */
const HEADER_LINES_MAX = 20;
/** So many empty rows in a row end the table. A sheet may have a million of them. */
const EMPTY_ROWS_MAX = 1000;
const DELIMITERS = [',', ';', '\t', '|'];

const BLANK = /^[-\s]*$/;

const SAVE_AS_UTF8 = 'Save it as CSV in UTF-8';

/**
 * @param {number} line
 * @param {string} problem
 * @returns {Error}
 */
function errorAt(line, problem) {
  return new Error(`USERS_FILE, line ${line}: ${problem}`);
}

/**
 * @param {string} file
 * @returns {string}
 */
function readText(file) {
  // k6 would resolve a relative path from the script's directory.
  const isAbsolute = /^([A-Za-z]:)?[/\\]/.test(file);
  if (!isAbsolute && !__ENV.PWD) throw new Error('USERS_FILE must be an absolute path, because PWD is not set');
  const path = isAbsolute ? file : `${__ENV.PWD}/${file}`;
  let bytes;
  try {
    bytes = open(path, 'b');
  } catch (error) {
    throw new Error(`USERS_FILE must be a readable CSV file, not "${path}"`, { cause: error });
  }
  if (bytes.byteLength > BYTES_MAX) {
    throw new Error(`USERS_FILE is over the limit of ${BYTES_MAX / MIB} MiB. A race needs only one row per VU`);
  }
  if (new Uint8Array(bytes.slice(0, 1024)).includes(0)) {
    throw new Error(`USERS_FILE has zero bytes, as UTF-16 or a workbook does. ${SAVE_AS_UTF8}`);
  }
  return open(path);
}

/** The lines of a text, one at a time, so that unread lines cost nothing. */
class Lines {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
    this.at = text.startsWith('\uFEFF') ? 1 : 0;
    this.number = 0;
    /** Where each is next. A search per line for one that the text lacks would take quadratic time. */
    this.breaks = { '\n': -1, '\r': -1 };
  }

  /** @returns {Lines} One that reads on from here by itself. */
  copy() {
    return Object.assign(new Lines(this.text), this, { breaks: { ...this.breaks } });
  }

  /** @returns {string | undefined} */
  next() {
    if (this.at >= this.text.length) return undefined;
    const end = Math.min(this.nextBreak('\n'), this.nextBreak('\r'));
    this.number += 1;
    if (end - this.at > ROW_LENGTH_MAX) throw errorAt(this.number, `the row is over the limit of ${ROW_LENGTH_MAX} characters`);
    const line = this.text.slice(this.at, end);
    this.at = end + (this.text.slice(end, end + 2) === '\r\n' ? 2 : 1);
    return line;
  }

  /**
   * @param {string} character
   * @returns {number}
   */
  nextBreak(character) {
    if (this.breaks[character] < this.at) {
      const found = this.text.indexOf(character, this.at);
      this.breaks[character] = found === -1 ? this.text.length : found;
    }
    return this.breaks[character];
  }
}

/**
 * @param {string} row
 * @param {number} start Within a quoted cell.
 * @returns {number} The index of the first quote that is not doubled, or -1.
 */
function closingQuote(row, start) {
  let at = row.indexOf('"', start);
  while (at !== -1 && row[at + 1] === '"') at = row.indexOf('"', at + 2);
  return at;
}

/**
 * RFC 4180. Blanks around a cell are dropped, unless they are within its quotes.
 * @param {string} first The first line of a row.
 * @param {string} delimiter
 * @param {() => string | undefined} nextLine For a line break in a quoted cell.
 * @returns {?string[]} Null if a quoted cell is not closed, or has text after its closing quote.
 */
function cellsOf(first, delimiter, nextLine) {
  const cells = [];
  let row = first;
  let lines = 1;
  const endFrom = (start) => {
    const found = row.indexOf(delimiter, start);
    return found === -1 ? row.length : found;
  };
  for (let at = 0; at <= row.length && cells.length <= COLUMNS_MAX;) {
    const plain = row.slice(at, endFrom(at));
    if (!plain.trimStart().startsWith('"')) {
      cells.push(plain.trim());
      at += plain.length + 1;
      continue;
    }
    const start = row.indexOf('"', at) + 1;
    let end = closingQuote(row, start);
    while (end === -1) {
      const line = nextLine();
      lines += 1;
      if (line === undefined || lines > ROW_LINES_MAX || row.length + line.length >= ROW_LENGTH_MAX) return null;
      const searched = row.length;
      row += `\n${line}`;
      end = closingQuote(row, searched);
    }
    at = endFrom(end) + 1;
    if (row.slice(end + 1, at - 1).trim()) return null;
    cells.push(row.slice(start, end).replaceAll('""', '"'));
  }
  return cells;
}

/**
 * @param {string} name
 * @returns {string} Equal for the heading `First Name` and the placeholder `{first_name}`.
 */
function keyOf(name) {
  return name.toLowerCase().replace(/[\s_-]+/g, '_');
}

/**
 * The header is the first line that has the most of these names. That also settles the delimiter.
 * @param {string} text
 * @param {string[]} names
 * @returns {?{rest: Lines, delimiter: string, headings: string[]}}
 */
function findHeader(text, names) {
  const lines = new Lines(text);
  const keys = names.map(keyOf);
  let best = { found: 0 };
  while (lines.number < HEADER_LINES_MAX && lines.at <= ROW_LENGTH_MAX && best.found < keys.length) {
    const start = lines.copy();
    const line = lines.next();
    if (line === undefined) break;
    for (const delimiter of DELIMITERS.filter((it) => it === ',' || line.includes(it))) {
      // A heading may have a line break too.
      const rest = start.copy();
      const headings = cellsOf(rest.next(), delimiter, () => rest.next()) ?? [];
      if (headings.length > COLUMNS_MAX) throw errorAt(lines.number, `the row is over the limit of ${COLUMNS_MAX} columns`);
      const own = headings.map(keyOf);
      const found = keys.filter((key) => own.includes(key)).length;
      if (found > best.found) best = { found, rest, delimiter, headings };
    }
  }
  return best.found > 0 ? best : null;
}

/**
 * @param {string[]} headings
 * @param {string} name
 * @returns {number} -1 if there is no such column.
 */
function columnOf(headings, name) {
  const indexes = (isMatch) => headings.flatMap((heading, i) => (isMatch(heading) ? [i] : []));
  const exact = indexes((heading) => heading === name);
  const matches = exact.length > 0 ? exact : indexes((heading) => keyOf(heading) === keyOf(name));
  if (matches.length > 1) throw new Error(`USERS_FILE has ${matches.length} columns for {${name}}: rename all but one`);
  return matches[0] ?? -1;
}

/**
 * @param {string[]} cells
 * @returns {boolean} Whether the row is a sheet's total: a label, and only numbers or gaps after it.
 */
function isTotal([label, ...others]) {
  return /^(grand |sub)?total:?$/i.test(label) && others.length > 0 && others.every((cell) => /^[-\d\s.,]*$/.test(cell));
}

/**
 * @param {string} file
 * @param {{required: string[], optional: string[]}} names The placeholders that must be columns, and those that may be.
 * @param {number} count The most users to read.
 * @returns {Record<string, string>[]} The value of each placeholder, for each user.
 */
export function readUsers(file, { required, optional }, count) {
  const header = findHeader(readText(file), required.length > 0 ? required : optional);
  const lacking = required.find((name) => !header || columnOf(header.headings, name) === -1) ?? (!header && optional[0]);
  if (lacking) {
    throw new Error(`USERS_FILE has no column for the placeholder {${lacking}}. ` +
      `It must have a header such as "${lacking},csrf" in its first ${HEADER_LINES_MAX} lines, then one row per user`);
  }
  const { rest: lines, delimiter, headings } = header;
  const names = [...required, ...optional.filter((name) => headings.includes(name))];
  const columns = names.map((name) => columnOf(headings, name));
  const users = [];
  for (let emptyRows = 0; users.length < count && emptyRows < EMPTY_ROWS_MAX;) {
    const first = lines.next();
    if (first === undefined) break;
    const line = lines.number;
    const cells = cellsOf(first, delimiter, () => lines.next());
    if (!cells) {
      throw errorAt(line, 'a quoted cell is not closed at its end, ' +
        `or its row is over the limit of ${ROW_LINES_MAX} lines or ${ROW_LENGTH_MAX} characters`);
    }
    if (cells.length > COLUMNS_MAX) throw errorAt(line, `the row is over the limit of ${COLUMNS_MAX} columns`);
    const values = columns.map((column) => cells[column]);
    // Files that were joined repeat their header.
    const isUser = values.some((value, i) => !BLANK.test(value ?? '') && value !== headings[columns[i]]) && !isTotal(cells);
    emptyRows = isUser ? 0 : emptyRows + 1;
    if (cells.slice(headings.length).some(Boolean) || (values.includes(undefined) && cells.some(Boolean))) {
      throw errorAt(line, `expected ${headings.length} cells, found ${cells.length}. Quote each cell that has the delimiter`);
    }
    if (!isUser) continue;
    // k6 reads UTF-8, and replaces every other byte.
    if (values.some((value) => value.includes('\uFFFD'))) throw errorAt(line, `the text is not UTF-8. ${SAVE_AS_UTF8}`);
    users.push(Object.fromEntries(names.map((name, i) => [name, values[i]])));
  }
  return users;
}
