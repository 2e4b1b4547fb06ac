// Reads USERS_FILE, a CSV file as spreadsheets save it. Errors never quote a cell, which may be a secret.

const MIB = 2 ** 20;
const BYTES_MAX = 32 * MIB;
/** In characters, with the line breaks of its cells. */
const ROW_LENGTH_MAX = 65536;
const COLUMNS_MAX = 1000;
/** A title, a comment or Excel's `sep=;` may come before the header. */
const HEADER_LINES_MAX = 20;
/** So many empty rows in a row end the table. A sheet may have a million of them. */
const EMPTY_ROWS_MAX = 1000;
const DELIMITERS = [',', ';', '\t', '|'];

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
  // UTF-16 and workbooks have zero bytes.
  if (new Uint8Array(bytes.slice(0, 1024)).includes(0)) throw new Error(`USERS_FILE is not UTF-8 text. ${SAVE_AS_UTF8}`);
  return open(path);
}

/** The lines of a text, one at a time, so that those that nobody asks for cost nothing. */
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
 * RFC 4180. Blanks around a cell are dropped, unless they are within its quotes.
 * @param {string} first The first line of a row.
 * @param {string} delimiter
 * @param {() => string | undefined} nextLine For a line break in a quoted cell.
 * @returns {?string[]} Null if a quoted cell is not closed, or has text after its closing quote.
 */
function cellsOf(first, delimiter, nextLine = () => undefined) {
  const cells = [];
  let quoted = '';
  let quotes = 0;
  let length = 0;
  for (let line = first; line !== undefined && length + line.length <= ROW_LENGTH_MAX; line = nextLine()) {
    length += line.length + 1;
    let separator = '\n';
    for (const part of line.split(delimiter)) {
      if (quotes === 0 && !part.trimStart().startsWith('"')) {
        cells.push(part.trim());
      } else {
        quoted += quotes === 0 ? part : separator + part;
        quotes += part.split('"').length - 1;
      }
      if (quotes > 0 && quotes % 2 === 0) {
        if (!quoted.trimEnd().endsWith('"')) return null;
        cells.push(quoted.trim().slice(1, -1).replaceAll('""', '"'));
        [quoted, quotes] = ['', 0];
      }
      if (cells.length > COLUMNS_MAX) return cells;
      separator = delimiter;
    }
    if (quotes === 0) return cells;
  }
  return null;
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
  while (lines.number < HEADER_LINES_MAX && best.found < keys.length) {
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
      throw errorAt(line, `a quoted cell is not closed at its end, within the limit of ${ROW_LENGTH_MAX} characters for a row`);
    }
    if (cells.length > COLUMNS_MAX) throw errorAt(line, `the row is over the limit of ${COLUMNS_MAX} columns`);
    const values = columns.map((column) => cells[column]);
    // Files that were joined repeat their header.
    const isUser = values.some(Boolean) && values.some((value, i) => value !== headings[columns[i]]);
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
