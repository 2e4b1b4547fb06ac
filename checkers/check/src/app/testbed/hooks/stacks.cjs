// On SIGURG, writes for Locklab the stack of each call that waits for a server.
//
// Node has no stack while it waits, so each promise and timer remembers the call that led to it.
// That slows down every `await`, so the hook traces only while Locklab's trace file exists.
// @ts-check
'use strict';
const { AsyncResource, createHook, executionAsyncId, executionAsyncResource } = require('async_hooks');
const fs = require('fs');
const Module = require('module');
const { Socket } = require('net');
const { performance } = require('perf_hooks');
const { fileURLToPath } = require('url');
const { runInNewContext } = require('vm');
const { isMainThread } = require('worker_threads');

/** @typedef {{file: string, line: number, column: number, offset: number, name: string}} Frame */
/** @typedef {{driver: string, frames: Frame[]}} Call An unknown caller has no frames. */
/** @typedef {{bytesRead: number, calls: Call[]}} Writes What a socket has sent since it last read. */

const TRACE_FILE = process.env.LOCKLAB_TRACE_FILE ?? '';
// If tracing adds more than this to one replay, the process goes on without it.
const OVERHEAD_MAX_MS = 5000;
// A socket is not among these, because it outlives the call that opened it.
const CONTINUATIONS = new Set(['PROMISE', 'TickObject', 'Microtask', 'Immediate', 'Timeout']);
// The name ends at a hyphen, so that `pg-pool` is a part of `pg`.
const PACKAGE = /^.*\/(?:node_modules|share\/nodejs)\/([^/-]+)/;
/** @type {Frame[]} The origin of a call that the project may have made, at an unknown line. */
const UNKNOWN = [];

/** @type {Set<string>} The packages that have written to a server. */
const drivers = new Set();
/** @type {WeakSet<Socket>} The sockets whose driver is among those. */
const knownSockets = new WeakSet();
/** @type {WeakMap<object, Frame[]>} The project's frames behind each continuation. */
let origins = new WeakMap();
/** @type {Map<number, Call>} The promises that a driver has constructed, and not yet resolved. */
const promises = new Map();
/** @type {Map<Socket, Writes>} */
const sockets = new Map();
/** @type {WeakSet<object>} The promises that an `await` has created. */
const awaited = new WeakSet();
/** @type {Map<string, string[]>} The lines of each file on disk, with their line breaks. */
const files = new Map();
let isTracing = false;
let overheadMs = 0;

/** @type {() => NodeJS.CallSite[]} Another context has its own `Error`, so the application's is unchanged. */
const callSites = runInNewContext(
  'Error.stackTraceLimit = 50; Error.prepareStackTrace = (_, sites) => sites; () => new Error().stack',
  {},
  __filename,
);
const asyncHook = createHook({ init: quietly(onResource), promiseResolve: (id) => promises.delete(id) });

/**
 * @template {unknown[]} Arguments
 * @param {(...values: Arguments) => void} action
 * @returns {(...values: Arguments) => void}
 */
function quietly(action) {
  return (...values) => {
    try {
      action(...values);
    } catch {
      // The error would be raised in the application's code.
    }
  };
}

/** @type {(site: NodeJS.CallSite) => string} Vite and `next dev` evaluate a module under a source URL. */
const fileOf = (site) => site.getFileName() || (site.getScriptNameOrSourceURL() ?? '');
/** @type {(site: NodeJS.CallSite) => boolean} */
const isFile = (site) => /^(\/|file:)/.test(fileOf(site));
/** @type {(site: NodeJS.CallSite | undefined) => string} Empty outside a package. */
const packageOf = (site) => (site && PACKAGE.exec(fileOf(site))?.[1]) ?? '';
/** @type {(file: string) => string} */
const pathOf = (file) => (file.startsWith('file:') ? fileURLToPath(file) : file);
/** @type {(site: NodeJS.CallSite) => Frame} */
const frameOf = (site) => ({
  file: fileOf(site),
  line: site.getLineNumber() ?? 0,
  column: site.getColumnNumber() ?? 0,
  offset: site.getPosition(),
  name: site.getFunctionName() ?? '',
});
/** @type {(site: NodeJS.CallSite) => boolean} */
const isEvaluatedModule = (site) => site.isEval() && fileOf(site) !== '';

/** @returns {NodeJS.CallSite[]} */
function currentStack() {
  return callSites().filter((site) => fileOf(site) !== __filename && !fileOf(site).startsWith('node:'));
}

/**
 * The project's frames that have led here. An async frame shows where a result is awaited, which
 * need not be where the call was made.
 * @param {NodeJS.CallSite[]} sites
 * @returns {Frame[]}
 */
function originOf(sites) {
  const own = sites.filter((site) => (isFile(site) || isEvaluatedModule(site)) && !packageOf(site));
  if (own.length > 0 && !own[0].isAsync()) return own.map(frameOf);
  // Evaluated code without a name may be the project's too.
  if (sites.some((site) => site.isEval() && !fileOf(site))) return UNKNOWN;
  // A query builder that is returned, and not awaited, starts from a promise that was made elsewhere.
  const entry = sites.filter((site) => !site.isAsync()).pop();
  const resource = executionAsyncResource();
  if (/\bthen$/.test(entry?.getFunctionName() ?? '') && !awaited.has(resource)) return UNKNOWN;
  return origins.get(resource) ?? [];
}

/** @type {(id: number, type: string, triggerId: number, resource: object) => void} */
function onResource(id, type, triggerId, resource) {
  // Prisma's `then` opens a scope of its own.
  if (resource instanceof AsyncResource && awaited.has(executionAsyncResource())) awaited.add(resource);
  if (!CONTINUATIONS.has(type)) return;
  const started = performance.now();
  const sites = currentStack();
  const isUnchained = type === 'PROMISE' && triggerId === executionAsyncId();
  // The promise of an async function is created at its header, which sends nothing.
  const origin = originOf(isUnchained ? sites.slice(1) : sites);
  origins.set(resource, origin);
  if (type === 'PROMISE' && !isUnchained && sites[0] && isFile(sites[0])) awaited.add(resource);
  // Vite maps a printed trace itself, which goes wrong if Node has done so before.
  if (sites.some(isEvaluatedModule)) Module.setSourceMapsSupport(false);

  const driver = isUnchained && sites[0]?.isConstructor() ? packageOf(sites[1]) : '';
  if (drivers.has(driver)) {
    // A package may call on its own behalf, as a queue's worker does.
    const callers = sites.filter((site) => isFile(site) && packageOf(site) !== driver);
    promises.set(id, { driver, frames: origin.length > 0 || origin === UNKNOWN ? origin : callers.map(frameOf) });
  }
  overheadMs += performance.now() - started;
  if (overheadMs > OVERHEAD_MAX_MS) updateTracing();
}

/** @param {Socket} socket */
function onWrite(socket) {
  if (!isTracing && knownSockets.has(socket)) return;
  const isOutgoing = !Reflect.get(socket, 'server') && (socket.connecting || socket.remotePort);
  if (!isOutgoing) return;
  const sites = currentStack();
  const writer = sites.find(isFile);
  const driver = packageOf(writer);
  if (driver) drivers.add(driver);
  knownSockets.add(socket);
  if (!isTracing) return;

  forgetAnsweredWrites();
  const writes = sockets.get(socket) ?? { bytesRead: socket.bytesRead, calls: [] };
  // In a bundle, the driver's lines look like the project's.
  writes.calls.push({ driver, frames: writer && !driver ? [] : originOf(sites) });
  sockets.set(socket, writes);
}

function forgetAnsweredWrites() {
  for (const [socket, { bytesRead }] of sockets) {
    if (socket.destroyed || socket.bytesRead > bytesRead) sockets.delete(socket);
  }
}

/**
 * Whether the code of a frame is where the file on disk has it. A loader that compiles a file moves
 * its code. Node's own stripping of types does not.
 * @param {Frame} frame
 * @returns {boolean}
 */
function matchesFile({ file, line, column, offset }) {
  const path = pathOf(file);
  if (!fs.existsSync(path)) return false;
  const lines = files.get(path) ?? fs.readFileSync(path, 'utf8').split(/(?<=[\n\u2028\u2029])/);
  files.set(path, lines);
  const excess = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length, column - 1) - offset;
  // Only some loaders remove a byte order mark.
  return column <= lines[line - 1]?.length && (excess === 0 || (excess === 1 && lines[0].startsWith('\uFEFF')));
}

/**
 * One row of a stack, or nothing if the line in the source is unknown.
 * @param {Frame} frame
 * @returns {string}
 */
function describeFrame(frame) {
  const { file, line, column, name } = frame;
  const entry = Module.findSourceMap(file)?.findEntry(line - 1, column - 1) ?? {};
  const { originalSource = '', originalLine = 0 } = /** @type {Partial<Module.SourceMapping>} */ (entry);
  if (fs.existsSync(pathOf(originalSource))) return `${pathOf(originalSource)}\t${originalLine + 1}\t${name}\n`;
  return matchesFile(frame) ? `${pathOf(file)}\t${line}\t${name}\n` : '';
}

/**
 * The first row tells Locklab whether the call is to Redis.
 * @param {Call} call
 * @returns {string}
 */
function describeCall({ driver, frames }) {
  const marker = /redis|valkey/.test(driver) ? '<redis call>' : '<other call>';
  const rows = frames.map(describeFrame);
  // Without the innermost line, its caller would be taken for the sender.
  return `${marker}\t0\t\n${rows[0] ? rows.join('') : ''}`;
}

/**
 * Names a line of compiled code, so that Locklab does not take it from a printed trace either.
 * @param {Call} call
 * @returns {string}
 */
function describeMove({ frames: [frame] }) {
  const isMoved = frame && !describeFrame(frame).startsWith(`${pathOf(frame.file)}\t${frame.line}\t`);
  return isMoved ? `<moved>\t${frame.line}\t${pathOf(frame.file)}\n` : '';
}

function writeStacks() {
  forgetAnsweredWrites();
  const promised = [...promises.values()];
  // A driver that writes from its queue has lost the caller, but its promise has not.
  const written = [...sockets.values()]
    .flatMap((writes) => writes.calls)
    .filter((call) => call.frames.length > 0 || !promised.some(({ driver }) => driver === call.driver));
  const calls = [...promised, ...written];
  const stacks = new Set([...calls.map(describeCall), ...calls.map(describeMove).filter(Boolean)]);
  const path = `${__dirname}/stacks/${process.pid}`;
  fs.writeFileSync(`${path}.part`, [...stacks].join('\n'));
  fs.renameSync(`${path}.part`, path);
}

function updateTracing() {
  const isWanted = overheadMs <= OVERHEAD_MAX_MS && fs.existsSync(TRACE_FILE);
  if (isWanted === isTracing) return;
  isTracing = isWanted;
  if (isTracing) {
    overheadMs = 0;
    asyncHook.enable();
  } else {
    asyncHook.disable();
    origins = new WeakMap();
    promises.clear();
    sockets.clear();
  }
}

/**
 * @param {'connect' | 'write'} method
 * @param {(socket: Socket) => void} observer
 */
function observeSockets(method, observer) {
  const original = Socket.prototype[method];
  Socket.prototype[method] = function (/** @type {unknown[]} */ ...values) {
    observer(this);
    return Reflect.apply(original, this, values);
  };
}

function install() {
  fs.watch(`${__dirname}/stacks`, { persistent: false }, quietly(updateTracing)).on('error', () => {});
  // A command that starts during a replay has loaded its modules by the time that it connects.
  observeSockets('connect', quietly(updateTracing));
  observeSockets('write', quietly(onWrite));
  process.on('SIGURG', quietly(writeStacks));
  // Without packages, or errors would name sources that most packages do not ship.
  if (!Module.getSourceMapsSupport().enabled) Module.setSourceMapsSupport(true, { nodeModules: false });
}

// Deno obeys NODE_OPTIONS too, and would hang in `fs.watch`.
if (TRACE_FILE && isMainThread && !process.versions.deno) quietly(install)();
