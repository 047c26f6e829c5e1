import test from 'ava';
import { endsInPanic } from '../../../../src/base/lib/error-cause.ts';
import { RESTART, runHooked } from './hooked-store.ts';

/** Runs this code once, after the restart of db2. */
const judge = async (t, code: string, rest = '') =>
  (
    await runHooked(
      t,
      `if (isRestarted && !fs.existsSync('done')) { fs.writeFileSync('done', ''); ${code}; }`,
      { rest: `${RESTART}\n${rest}` },
    )
  ).unmet;
const THROWS = "throw new Error('term went back')";

test('an uncaught exception or an abort fails, and a deliberate exit does not', async (t) => {
  t.regex(await judge(t, THROWS), /^no-panic broken: db2 died at \d+ ms: term went back \(store.js.*$/);
  t.regex(await judge(t, 'process.abort()'), /^no-panic broken: .*SIGABRT/);
  t.is(await judge(t, 'process.exit(3)'), '');
});

test('each cause of a run is a failure of its own', async (t) => {
  const hook = `if (me === 'db1' && !isRestarted) ${THROWS}; if (isRestarted && !fs.existsSync('done')) { fs.writeFileSync('done', ''); process.abort(); }`;
  const { unmet } = await runHooked(t, hook, { rest: RESTART });
  t.regex(unmet, /^no-panic broken: db1 .*term went back.*\nno-panic broken: db2 .*SIGABRT.*$/m);
});

test('onError and unchecked each allow a panic', async (t) => {
  t.is(await judge(t, THROWS, 'onError: { restart: 10 }'), '');
  t.is(await judge(t, THROWS, 'expect: { no-panic: unchecked }'), '');
});

test('a panic that reports an injected disk error is excused, unless it is a nil dereference or there was none', async (t) => {
  const rest = 'faults: [{ at: 150, disk: { host: db2, full: true }, until: 350 }]';
  const onFullDisk = async (code: string) =>
    await runHooked(t, `try { fs.appendFileSync('log', key); } catch (error) { ${code}; }`, { rest });
  const excused = await onFullDisk('throw error');
  t.deepEqual([excused.unmet, excused.tested.restarts], ['', 1]);
  t.regex((await onFullDisk('error.missing[error.code]')).unmet, /^no-panic broken: .*ENOSPC/);
  t.regex(await judge(t, "throw new Error('ENOSPC')"), /^no-panic broken/);
});

test("a runtime's report of a bug is told from a program's own last words", (t) => {
  const traceback =
    'Traceback (most recent call last):\n  File "a.py", line 1, in <module>\n    f()\nKeyError: 3';
  for (const text of [
    'panic: tocommit(9) is out of range\ngoroutine 1 [running]:',
    "thread 'main' panicked at src/main.rs:2:5:\nno log",
    'Exception in thread "main" java.lang.IllegalStateException\n\tat A.main(A.java:3)',
    'Error: no log\n    at f (a.js:1:1)\nNode.js v20.19.0',
    "a: a.c:3: main: Assertion `n > 0' failed.",
    `${traceback}\nclosing the log`,
  ])
    t.true(endsInPanic(text.split('\n')), text);
  for (const text of [
    'FATAL: lost the lease',
    'Error: removed\n    at f (a.js:1:1)',
    traceback.replace('<module>', 'handle'),
  ])
    t.false(endsInPanic(text.split('\n')), text);
});
