import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { runFiles } from './run-files.ts';

/** Programs that say in which order things happen; the simulator must agree with Node. */
const PROGRAMS: Readonly<Record<string, string>> = {
  'ticks, promises, immediates and timers': `
    setTimeout(() => log('timeout'), 5);
    setImmediate(() => { log('immediate'); process.nextTick(() => log('its tick')); });
    setImmediate(() => log('next immediate'));
    Promise.resolve().then(() => { log('job'); process.nextTick(() => log('tick of a job')); queueMicrotask(() => log('job of a job')); });
    process.nextTick(() => { log('tick'); process.nextTick(() => log('tick of a tick')); Promise.resolve().then(() => log('job of a tick')); });
    log('at once');`,
  'two async functions that take turns': `
    const walk = async (name) => { for (let i = 0; i < 3; i += 1) { log(name + i); await null; } return name; };
    walk('a').then(log); walk('b').then(log); log('both');`,
  'async functions that return promises': `
    const slow = async () => Promise.resolve('slow'); const quick = async () => 'quick';
    slow().then(log); quick().then(log);
    Promise.resolve().then(() => log(1)).then(() => log(2)).then(() => log(3)).then(() => log(4));`,
  thenables: `
    const thenable = { then(done) { log('asked'); done('thenable'); } };
    (async () => log(await thenable))(); Promise.resolve(thenable).then(log); new Promise((done) => done(thenable)).then(log);
    Promise.resolve().then(() => log('between'));`,
  'errors that are caught, and finally': `
    const fail = async () => { await null; throw new Error('lost'); };
    (async () => { try { await fail(); } catch (error) { log(error.message, error instanceof Error); } finally { log('finally'); } })();
    fail().finally(() => log('passes on')).catch((error) => log('caught', error.message));
    Promise.reject(1).then(log, (reason) => log('rejected', reason));`,
  'all, allSettled, any, race and withResolvers': `
    const after = (ms, value) => new Promise((done, fail) => setTimeout(value < 0 ? fail : done, ms, value));
    Promise.all([after(90, 1), after(3, 2), 3]).then((all) => log('all', ...all));
    Promise.all([after(9, 1), after(3, -2)]).catch((reason) => log('all but', reason));
    Promise.allSettled([after(3, -1), 2]).then((all) => log('settled', JSON.stringify(all)));
    Promise.any([after(3, -1), after(45, 2)]).then((first) => log('any', first));
    Promise.any([after(3, -1)]).catch((error) => log(error.name, error.errors[0], error instanceof AggregateError));
    Promise.race([after(9, 1), after(3, 2)]).then((first) => log('race', first));
    Promise.all([]).then((none) => log('none', none.length));`,
  'generators and loops that await': `
    async function* count() { for (let i = 0; i < 3; i += 1) { await null; yield i; } }
    (async () => { for await (const i of count()) log(i); for await (const i of [Promise.resolve('p'), 'q']) log(i); })();`,
  'intervals, and timers that are cleared': `
    let turns = 0;
    const every = setInterval(() => { log('turn', turns += 1); if (turns === 3) clearInterval(every); }, 20);
    const never = setTimeout(() => log('never'), 30); setTimeout(() => clearTimeout(never), 5);
    const gone = setImmediate(() => log('never')); clearImmediate(gone);`,
  'functions that are promisified': `
    const { promisify } = require('node:util');
    promisify(setTimeout)(5, 'woke').then(log); promisify(setImmediate)('soon').then(log);
    const add = promisify((a, b, done) => (a < 0 ? done(new Error('negative')) : done(null, a + b)));
    add(1, 2).then(log); add(-1, 2).catch((error) => log(error.message));`,
  'signals that abort': `
    const controller = new AbortController();
    controller.signal.addEventListener('abort', () => log('aborted', controller.signal.reason.name));
    controller.abort(); controller.abort(); log(controller.signal.aborted);
    const late = AbortSignal.timeout(5); late.onabort = () => log(late.reason.name);
    try { AbortSignal.abort('why').throwIfAborted(); } catch (reason) { log(reason); }`,
  'emitters of events': `
    const { EventEmitter, once } = require('node:events');
    class Door extends EventEmitter {} const door = new Door();
    door.once('open', (who) => log('once', who)); door.on('open', (who) => log('on', who)); door.prependListener('open', () => log('first'));
    once(door, 'open').then(([who]) => log('awaited', who));
    log(door.emit('open', 'me'), door.emit('open', 'you'), door.emit('shut'), door.listenerCount('open'));
    try { door.emit('error', new Error('jammed')); } catch (error) { log(error.message); }
    function Old() { EventEmitter.call(this); } Object.setPrototypeOf(Old.prototype, EventEmitter.prototype);
    new Old().on('x', () => log('old')).emit('x');`,
  'copies of structures': `
    const whole = { list: [1, { deep: true }], map: new Map([['k', new Set([1])]]), when: new Date(5), bytes: new Uint8Array([1, 2]) }; whole.self = whole;
    const copy = structuredClone(whole);
    log(copy.self === copy, copy.list[1] !== whole.list[1], copy.map.get('k').has(1), copy.when.getTime(), copy.bytes[1], copy.map instanceof Map, copy.list instanceof Array);
    try { structuredClone({ f() {} }); } catch (error) { log(error.name); }`,
  'async generators that end early, or are asked faster than they yield': `
    async function* count() { try { for (let i = 0; ; i += 1) { const sent = yield i; if (sent) log(sent); } } finally { log('ends'); await null; log('has ended'); } }
    (async () => { for await (const i of count()) { log(i); if (i === 1) break; } log('after'); })();
    const asked = count(); Promise.all([asked.next(), asked.next('a'), asked.next('b'), asked.return('c'), asked.next()]).then((all) => log(JSON.stringify(all)));
    const failed = count(); failed.next().then(() => failed.throw(new Error('thrown in'))).catch((error) => log(error.message));
    async function* inner() { try { yield 'inner'; yield Promise.resolve('promised'); } finally { await null; log('inner ends'); } return 'result'; }
    async function* outer() { log(yield* inner()); yield* ['list']; }
    (async () => { for await (const one of outer()) log(one); for await (const one of outer()) break; })();
    (async () => { for (let i = 0; i < 30; i += 1) { await null; log('job', i); } })();`,
  'intervals and waits of timers/promises': `
    const { setInterval: beats, setTimeout: wait, scheduler } = require('node:timers/promises');
    (async () => { let turns = 0; for await (const beat of beats(20, 'beat')) { log(beat); if ((turns += 1) === 2) break; } await scheduler.wait(5); log('waited'); })();
    const controller = new AbortController();
    wait(500, 'never', { signal: controller.signal }).catch((error) => log(error.name, error.code, error.cause));
    setImmediate(() => controller.abort('enough'));
    wait(1, 'late', { signal: AbortSignal.abort() }).catch((error) => log(error.name));`,
  'timers that are taken for numbers, or have a this': `
    const timers = [1, 2, 3].map((one) => setTimeout(() => log('never', one), 5));
    clearTimeout(Number(timers[0])); clearTimeout(String(+timers[1])); timers[2][Symbol.dispose]();
    const own = setTimeout(function () { log(this === own, own.hasRef(), own.unref().hasRef()); }, 2);`,
  'events and signals made of others': `
    const target = new EventTarget(); const hear = (event) => log(event.type, String(event.detail), event.target === target);
    target.addEventListener('x', hear); target.addEventListener('x', hear); target.addEventListener('x', { handleEvent: () => log('once') }, { once: true });
    target.dispatchEvent(new CustomEvent('x', { detail: 1 })); target.dispatchEvent(new Event('x')); target.removeEventListener('x', hear); target.dispatchEvent(new Event('x'));
    const [one, other] = [new AbortController(), new AbortController()]; const any = AbortSignal.any([one.signal, other.signal]);
    one.signal.addEventListener('abort', () => log('one')); one.signal.onabort = () => log('onabort');
    any.addEventListener('abort', () => log('any', any.reason.name, any.reason instanceof DOMException, any instanceof EventTarget));
    one.abort(); other.abort(); log(AbortSignal.any([any]).aborted);`,
  'classes that extend promises': `
    class Mine extends Promise { hi() { return 'hi'; } } const mine = Mine.resolve(1);
    log(mine.hi(), mine.then(() => {}) instanceof Mine, Mine.all([mine]).hi(), mine instanceof Promise, mine instanceof Object); new Mine((done) => done('done')).then(log);
    for (const executor of [undefined, 5]) try { new Promise(executor); } catch (error) { log(error instanceof TypeError, error.message); }`,
  'loops over emitted events': `
    const { EventEmitter, on, once } = require('node:events'); const door = new EventEmitter();
    (async () => { for await (const [who] of on(door, 'open')) { log(who); if (who === 'you') break; } log(door.listenerCount('open')); })();
    door.emit('open', 'me'); setTimeout(() => door.emit('open', 'you'), 5);
    once(door, 'shut', { signal: AbortSignal.abort() }).catch((error) => log(error.name));
    const copy = Object.assign({}, EventEmitter.prototype); copy.on('x', () => log('copied')); copy.emit('x');
    const other = new EventEmitter(); try { other.emit('error', 'jammed'); } catch (error) { log(error.message); }
    other.on('removeListener', (name) => log('removed', name)); other.on('a', log); other.removeAllListeners(); log(other.eventNames().length);`,
  'callbacks out of promises': `
    const { callbackify } = require('node:util');
    callbackify(async (one) => one + 1)(4, (error, value) => log(error === null, value));
    callbackify(async () => { throw new Error('lost'); })((error) => log(error.message));`,
  'hashes, and errors of modules': `
    const { createHash, randomBytes } = require('node:crypto'); const assert = require('node:assert');
    log(createHash('sha256').update('a').digest('hex'), randomBytes(4).toString('hex').length);
    try { assert.equal(1, 2); } catch (error) { log(error.code, error instanceof Error); }
    try { new URL('nowhere'); } catch (error) { log(error instanceof TypeError); }
    log(typeof globalThis.Buffer, typeof globalThis.URL, new WeakRef(log).deref() === log);`,
  'copies of errors, dates and bytes': `
    const whole = structuredClone({ error: new TypeError('wrong', { cause: 1 }), when: new Date(5), bytes: Buffer.from('ab') });
    log(whole.error instanceof TypeError, whole.error.cause, whole.when instanceof Date, whole.bytes[1], whole.bytes.constructor.name);
    for (const bound of [new WeakMap(), Promise.resolve()]) try { structuredClone(bound); } catch (error) { log(error.name); }`,
  'bytes and texts': `
    log(Buffer.from('käse').toString('hex'), new TextDecoder().decode(new TextEncoder().encode('käse')), Buffer.from('a') instanceof Uint8Array);
    log(btoa('abc'), new URL('http://n1:80/a?b=1').searchParams.get('b'));`,
  'dates with a zone, or without an hour': `
    log(new Date('2024-02-30T10:00:00Z').getTime(), new Date('2024-05-06').toISOString(), Date.UTC(2020, 1, 2), new Date(NaN).toString());
    log(new Date('Mon, 06 May 2024 10:00:00 GMT').toISOString(), typeof Date(), Object.prototype.toString.call(new Date()), new Date(0) instanceof Date);`,
};

/**
 * Node counts each timer from its creation, so a stall while a program starts changes their order. Competing timers and
 * immediates are at least 5 ms apart, of which Node's rounding may take two.
 */
const MAX_START_MS = 3;

/** Starts a program until one start was not stalled, whatever it has printed. Returns its lines, which keep growing. */
async function startInNode(program: string): Promise<readonly string[]> {
  const act = new Function('log', 'require', program);
  const require = createRequire(import.meta.url);
  const hasTimers = /timeout|interval/i.test(program);
  for (let attempt = 0; attempt < 1000; attempt += 1) {
    const lines: string[] = [];
    // From a timer, as handlers are called: within a promise its jobs would come before the next tick.
    const startMs = await new Promise<number>((resolve) =>
      setTimeout(() => {
        const start = performance.now();
        act((...words: readonly unknown[]) => lines.push(words.join(' ')), require);
        setImmediate(() => resolve(performance.now() - start));
      }, 1),
    );
    if (!hasTimers || startMs < MAX_START_MS) return lines;
    // The timers of this attempt must not share Node's lists with those of the next.
    await sleep(100);
  }
  throw new Error('the machine has stalled every start of the program');
}

for (const [what, program] of Object.entries(PROGRAMS))
  test.serial(`in a protocol the order and results are those of Node: ${what}`, async (t) => {
    const { said } = runFiles(t, {
      'protocol.ts': `const log = console.log;\nexport default () => { ${program}\n return {}; };\n`,
    });
    const lines = await startInNode(program);
    // On a busy machine Node takes its time; what it should not say comes soon after the rest.
    for (let turn = 0; turn < 500 && lines.length < said.length; turn += 1) await sleep(20);
    await sleep(50);
    t.true(lines.length > 0);
    t.deepEqual(
      said.map((line) => line.replace(/^\d+ n1 /, '')),
      lines,
    );
  });
