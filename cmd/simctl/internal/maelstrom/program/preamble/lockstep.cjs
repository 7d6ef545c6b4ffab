// The preamble for Node.js: node --require lockstep.cjs PROGRAM. It speaks the lockstep protocol of docs/programs/maelstrom.md.
//
// Timers, immediates and standard input move to a virtual event loop, which the real one runs one task at a time.
// Promises, uncaught errors, standard output and files remain Node's own. File requests finish before the next task,
// in the order of their submission, because the simulator limits libuv's pool to one thread.
'use strict';

if (!process.env.DISTSIM_LOCKSTEP) return; // in a worker thread, which loads preambles too
delete process.env.DISTSIM_LOCKSTEP;

const { AsyncResource, createHook } = require('node:async_hooks');
const crypto = require('node:crypto');
const diagnostics = require('node:diagnostics_channel');
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const { Readable } = require('node:stream');
const timers = require('node:timers');
const timerPromises = require('node:timers/promises');
const { promisify } = require('node:util');

const real = { setImmediate, setTimeout, readSync: fs.readSync, writeSync: fs.writeSync, fstat: fs.fstat, exit: process.exit };

// wrap sends calls of a method to handler(original, ...args), and keeps the method's properties.
function wrap(object, name, handler) {
  object[name] = new Proxy(object[name], { apply: (original, self, args) => handler(original.bind(self), ...args) });
}

// Turns. Times are nanoseconds since the first turn.

const TURNS = 3, IDLE = 4; // descriptors
const MILLISECOND = 1e6;
const CLOCK_READ = 1e3; // the time that it takes to read a clock

const turnBuffer = Buffer.alloc(128);
let origin; // the monotonic time of the first turn, a BigInt
let wallOrigin; // its wall time in milliseconds, which changes when the wall clock jumps
let turnTime = 0;
let now = 0; // ahead of turnTime by the clock reads since
let received = 0, consumed = 0; // bytes of standard input

function beginTurn() {
  const length = real.readSync(TURNS, turnBuffer); // a pipe delivers so short a line whole
  if (length === 0) quit(0);
  const [monotonic, wall, input] = turnBuffer.latin1Slice(0, length).split(' ').slice(1).map(BigInt);
  origin ??= monotonic;
  wallOrigin = Number(wall - monotonic + origin) / MILLISECOND;
  turnTime = Number(monotonic - origin);
  now = Math.max(now, turnTime);
  received = Number(input);
}

// Busy loops

const BUSY = 1000 * MILLISECOND; // of polling without a wait
let lastWait = 0;
let busyLogged = false;

// notePoll logs the stack of a program that has polled for too long. The simulator knows the first line.
function notePoll() {
  if (busyLogged || now - lastWait < BUSY) return;
  busyLogged = true;
  const places = new Error().stack.split('\n').slice(1).filter(line => !line.includes(__filename) && !/node:|<anonymous>\)/.test(line));
  real.writeSync(2, `distsim: a thread is in a busy loop ${places.map(line => line.trim().replace(/(file:)?\/.*\//, '')).join('\n  ')}\n`);
}

// endTurn blocks until the next turn: at the time wake, or earlier.
function endTurn(wake = Infinity) {
  real.writeSync(IDLE, `idle ${wake === Infinity ? 0 : origin + BigInt(Math.ceil(wake))}\n`);
  beginTurn();
}

function sleepUntil(time) {
  while (turnTime < time) endTurn(time);
}

function quit(status) {
  process.removeAllListeners('exit');
  real.exit(status);
}

// Clocks

// readClock lets the simulator catch up with a program that spins on a clock.
function readClock() {
  now += CLOCK_READ;
  if (now - turnTime > MILLISECOND) {
    notePoll();
    sleepUntil(now);
  }
  return now;
}

function replaceClocks() {
  const wall = () => Math.floor(readClock() / MILLISECOND + wallOrigin);
  Date.now = wall;
  globalThis.Date = Date.prototype.constructor = new Proxy(Date, {
    construct: (RealDate, args, target) => Reflect.construct(RealDate, args.length > 0 ? args : [wall()], target),
    apply: RealDate => new RealDate(wall()).toString(),
  });
  Object.defineProperties(performance, {
    now: { value: () => readClock() / MILLISECOND, writable: true },
    timeOrigin: { value: wallOrigin },
  });
  process.uptime = () => readClock() / 1e9;
  process.hrtime = ([seconds, nanoseconds] = [0, 0]) => {
    const elapsed = origin + BigInt(readClock() - nanoseconds) - BigInt(seconds) * 1_000_000_000n;
    return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)];
  };
  process.hrtime.bigint = () => origin + BigInt(readClock());
  wrap(Atomics, 'wait', (wait, array, index, value, timeout = Infinity) => {
    const result = wait(array, index, value, 0); // no other thread exists that could notify
    if (result === 'timed-out') sleepUntil(now + timeout * MILLISECOND);
    lastWait = now;
    return result;
  });
}

// Timers

const timeouts = []; // by due time, then by age
const immediates = new Set();
let lastId = 0;

class Task {
  #context = new AsyncResource(this.constructor.name); // for AsyncLocalStorage
  #callback;
  #args;
  #referenced = true;

  constructor(callback, args) {
    if (typeof callback !== 'function') real.setTimeout(callback); // throws Node's own error
    this.#callback = callback;
    this.#args = args;
  }

  run() { this.#context.runInAsyncScope(this.#callback, this, ...this.#args); }
  ref() { this.#referenced = true; return this; }
  unref() { this.#referenced = false; return this; }
  hasRef() { return this.#referenced; }
  [Symbol.dispose]() { this.close(); }
}

class Immediate extends Task {
  constructor(callback, args) {
    super(callback, args);
    immediates.add(this);
    notePoll();
  }

  close() { immediates.delete(this); }
}

class Timeout extends Task {
  #id = ++lastId;
  #delay;
  #repeats;
  #closed = false;
  due;

  constructor(callback, args, milliseconds, repeats) {
    super(callback, args);
    this.#delay = (milliseconds >= 1 && milliseconds < 2 ** 31 ? Math.trunc(milliseconds) : 1) * MILLISECOND;
    this.#repeats = repeats;
    this.#enqueue();
  }

  run() {
    this.#dequeue();
    if (this.#repeats) this.#enqueue();
    super.run();
  }

  refresh() {
    this.#dequeue();
    if (!this.#closed) this.#enqueue();
    return this;
  }

  close() {
    this.#closed = true;
    this.#dequeue();
    return this;
  }

  [Symbol.toPrimitive]() { return this.#id; }

  #enqueue() {
    this.due = now + this.#delay;
    timeouts.splice(timeouts.findLastIndex(other => other.due <= this.due) + 1, 0, this);
  }

  #dequeue() {
    const index = timeouts.indexOf(this);
    if (index >= 0) timeouts.splice(index, 1);
  }
}

function clearTimer(timer) {
  if (typeof timer === 'number' || typeof timer === 'string') timer = timeouts.find(t => +t === +timer);
  if (timer instanceof Task) timer.close();
}

// promised resolves to a value when the task that start(callback) returns has run.
function promised(start, value, { signal, ref = true } = {}) {
  return new Promise((resolve, reject) => {
    const task = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    const abort = () => {
      task.close();
      reject(Object.assign(new Error('The operation was aborted', { cause: signal.reason }), { name: 'AbortError', code: 'ABORT_ERR' }));
    };
    if (!ref) task.unref();
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

const sleep = (delay, value, options) => promised(done => new Timeout(done, [], delay), value, options);
const defer = (value, options) => promised(done => new Immediate(done, []), value, options);

// ticks keeps its rate whatever the consumer does: ticks that were missed come at once.
async function* ticks(delay, value, options) {
  const period = Math.max(Math.trunc(delay) || 1, 1) * MILLISECOND;
  for (let due = now + period; ; due += period) {
    yield due > now ? sleep(Math.ceil((due - now) / MILLISECOND), value, options) : value;
  }
}

function replaceTimers() {
  const replacements = {
    setTimeout: (callback, delay, ...args) => new Timeout(callback, args, delay, false),
    setInterval: (callback, delay, ...args) => new Timeout(callback, args, delay, true),
    setImmediate: (callback, ...args) => new Immediate(callback, args),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
  };
  replacements.setTimeout[promisify.custom] = sleep;
  replacements.setImmediate[promisify.custom] = defer;
  Object.assign(globalThis, replacements);
  Object.assign(timers, replacements);
  Object.assign(timerPromises, { setTimeout: sleep, setImmediate: defer, setInterval: ticks });
  Object.assign(timerPromises.scheduler, { wait: (delay, options) => sleep(delay, undefined, options), yield: () => defer() });
  AbortSignal.timeout = delay => {
    const controller = new AbortController();
    const expire = () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    new Timeout(expire, [], delay).unref();
    return controller.signal;
  };
}

// Standard input stays in its pipe. A read starts only when it cannot block.

const readers = []; // functions that each do one read

function isStdin(fd) {
  if (fd === 0) return true;
  try {
    const file = fs.fstatSync(fd); // it may be /dev/stdin
    return file.isFIFO() && file.ino === fs.fstatSync(0).ino;
  } catch {
    return false; // the read reports the error
  }
}

function replaceStdin() {
  wrap(fs, 'readSync', (read, fd, ...args) => {
    if (!isStdin(fd)) return read(fd, ...args);
    while (consumed === received) endTurn();
    lastWait = now;
    const length = read(fd, ...args);
    consumed += length;
    return length;
  });
  wrap(fs, 'read', (read, fd, ...args) => {
    if (!isStdin(fd)) return read(fd, ...args);
    const callback = args.pop();
    readers.push(() => read(fd, ...args, (error, length, buffer) => {
      consumed += length ?? 0;
      callback(error, length, buffer);
    }));
  });
  wrap(fs, 'readFileSync', (read, file, options) => {
    if (file === 0 || file === '/dev/stdin') sleepUntil(Infinity); // the input never ends
    return read(file, options);
  });
  const readChunk = () => {
    const chunk = Buffer.allocUnsafe(received - consumed);
    stdin.push(chunk.subarray(0, fs.readSync(0, chunk)));
  };
  const stdin = new Readable({ read: () => readers.push(readChunk) });
  Object.assign(stdin, { fd: 0, ref: () => stdin, unref: () => stdin });
  Object.defineProperty(process, 'stdin', { value: stdin });
}

// Randomness. The original functions still check the arguments and allocate the results.

// generator returns a source of 32-bit numbers: Chris Doty-Humphrey's SFC32.
function generator(seed) {
  let a = 0, b = Number(BigInt.asIntN(32, seed)), c = Number(BigInt.asIntN(32, seed >> 32n)), counter = 1;
  const next = () => {
    const result = a + b + counter++ | 0;
    a = b ^ b >>> 9;
    b = c + (c << 3) | 0;
    c = (c << 21 | c >>> 11) + result | 0;
    return result >>> 0;
  };
  for (let i = 0; i < 12; i++) next();
  return next;
}

const random32 = generator(BigInt(process.env.DISTSIM_SEED));
const random = () => ((random32() >>> 11) * 2 ** 32 + random32()) / 2 ** 53;

// fill overwrites some elements of a buffer or typed array, and returns it.
function fill(target, offset = 0, count = undefined) {
  const width = target.BYTES_PER_ELEMENT ?? 1;
  const bytes = ArrayBuffer.isView(target) ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength) : new Uint8Array(target);
  const end = count === undefined ? bytes.length : (offset + count) * width;
  for (let i = offset * width; i < end; i++) bytes[i] = random32();
  return target;
}

function randomUUID() {
  const bytes = fill(Buffer.alloc(16));
  bytes[6] = bytes[6] & 0x0f | 0x40; // version 4
  bytes[8] = bytes[8] & 0x3f | 0x80; // the variant of RFC 9562
  return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

// optionalCallback makes a function deliver its result later if its last argument is a callback.
const optionalCallback = f => (...args) => {
  if (typeof args.at(-1) !== 'function') return f(...args);
  new Immediate(args.pop(), [null, f(...args)]);
};

function replaceRandomness() {
  Math.random = random;
  wrap(crypto, 'randomBytes', optionalCallback((original, size) => fill(original(size))));
  wrap(crypto, 'randomFillSync', (original, target, offset, count) => fill(original(target, offset, count), offset, count));
  wrap(crypto, 'randomInt', optionalCallback((original, ...range) => {
    original(...range);
    const [min, max] = range[1] === undefined ? [0, range[0]] : range;
    return min + Math.floor(random() * (max - min));
  }));
  crypto.randomFill = optionalCallback(crypto.randomFillSync);
  crypto.randomUUID = crypto.webcrypto.randomUUID = randomUUID;
  wrap(crypto.webcrypto, 'getRandomValues', (original, target) => fill(original(target)));
}

// replacePid picks numbers above those of real processes, so that a signal cannot reach a stranger.
function replacePid() {
  const realPid = process.pid, first = 2 ** 22 + 1;
  delete process.ppid; // its native accessor ignores assignments
  Object.defineProperties(process, { pid: { value: first + 1 + (random32() >>> 10) }, ppid: { value: first } });
  wrap(process, 'kill', (kill, pid, signal) => kill(pid === process.pid ? realPid : pid, signal));
}

function refuse(what) {
  real.writeSync(2, `distsim: the program uses ${what}, which the simulator cannot control; use only standard input and output\n`);
  quit(1);
}

function refuseConcurrency() {
  const children = require('node:child_process');
  for (const name of ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync']) {
    children[name] = () => refuse('a child process');
  }
  const channels = {
    'worker_threads': 'a worker thread',
    'net.client.socket': 'a socket',
    'tracing:net.server.listen:asyncStart': 'a socket',
    'udp.socket': 'a socket',
  };
  for (const [channel, what] of Object.entries(channels)) diagnostics.subscribe(channel, () => refuse(what));
}

// The event loop

const FREE_ROUNDS = 100; // of immediates without input; each further round takes a millisecond

// tasks yields what the program does next, in the order of Node's phases. It returns when Node would exit.
function* tasks() {
  const readable = () => readers.length > 0 && consumed < received;
  const alive = () => readers.length > 0 || immediates.size > 0 || timeouts.some(timeout => timeout.hasRef());
  for (let rounds = 0; alive(); rounds = immediates.size > 0 ? rounds + 1 : 0) {
    const due = timeouts[0]?.due ?? Infinity;
    if (!readable() && due > now) {
      if (immediates.size === 0) {
        endTurn(due);
        lastWait = now;
      } else if (rounds >= FREE_ROUNDS) endTurn(Math.min(due, now + MILLISECOND));
    }
    for (const start = now; timeouts[0]?.due <= start;) yield () => timeouts[0].run();
    if (readable()) {
      rounds = 0;
      yield readers.shift();
    }
    for (const immediate of [...immediates]) {
      if (immediates.delete(immediate)) yield () => immediate.run();
    }
  }
}

let submitted = false; // libuv's pool may have work that step has not waited for
let compilations = 0; // Node uses WebAssembly to import CommonJS into an ES module

function watchBackgroundWork() {
  const foreground = new Set(['PROMISE', 'Microtask', 'TickObject', 'Immediate', 'Timeout']);
  createHook({ init(_, type) { submitted ||= !foreground.has(type); } }).enable();
  for (const name of ['compile', 'instantiate']) {
    wrap(WebAssembly, name, (original, ...args) => {
      compilations++;
      return original(...args).finally(() => compilations--);
    });
  }
}

// step runs one task, once the background work that earlier tasks have started is done.
function step(loop) {
  const again = () => real.setImmediate(step, loop);
  if (submitted || compilations > 0) {
    real.fstat(IDLE, again); // it waits behind the other requests
    submitted = false;
    return;
  }
  const { value: task, done } = loop.next();
  if (done) return;
  again(); // first, in case the program survives an uncaught error
  task();
}

beginTurn();
replaceClocks();
replaceTimers();
replaceStdin();
replaceRandomness();
replacePid();
refuseConcurrency();
watchBackgroundWork();
syncBuiltinESMExports();
real.setImmediate(step, tasks());
