import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { TraceIndex } from '../../../../src/check/trace/trace-index.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { judgePanics } from '../../../../src/runner/run/recovery/judge-panics.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import { listPreviousKeys } from '../../../../src/runner/search/accepted/released-keys.ts';
import { RESTART, runHooked } from './hooked-store.ts';

const SKEW = '{ at: 100, clock: { host: db1, offset: 2000 }, until: 400 }';
const once = (mark: string, code: string) =>
  `if (isRestarted && isWrite && !fs.existsSync('${mark}')) { fs.writeFileSync('${mark}', ''); ${code}; }`;

async function record(t, hook: string, rest: string) {
  const { scenario } = await runHooked(t, hook, { rest });
  const trace = new TraceIndex();
  await runInMacrotask(() => simulate(scenario, { onRareEvent: (event) => trace.add(event) }));
  return { scenario, trace };
}

test('the name of a source file does not excuse an exception', async (t) => {
  const { unmet } = await runHooked(
    t,
    once('a', "require('./clock.js')()"),
    { rest: RESTART.replace('[', `[${SKEW}, `) },
    { 'clock.js': "module.exports = () => { throw new Error('overflow'); };" },
  );
  t.regex(unmet, /^no-panic broken: .*overflow \(clock\.js/);
});

test('equal messages at two lines are two failures, whose keys do not have the written values', async (t) => {
  const hook = ['a', 'b'].map((mark) => once(mark, "throw new Error('no room for ' + body)")).join('\n');
  const { scenario } = await runHooked(t, hook, { rest: RESTART });
  const failures = await runInMacrotask(() => findFailures(scenario, 'no-panic'));
  t.deepEqual(
    failures.map(({ fingerprint }) => fingerprint),
    [16, 17].map((line) => `no-panic: a server dies (db): no room for # (store.js:${line})`),
  );
  t.regex(listPreviousKeys(failures[0].identity)[0], /: no room for [a-z]{14} \(store\.js:16\)$/);
});

for (const [fault, message, lateTick] of [
  [SKEW, 'the clock is wrong', 9000],
  ['{ at: 100, disk: { host: db2, full: true }, until: 400 }', 'ENOSPC', 5000],
  ['{ at: 100, disk: { host: db2, stall: true }, until: 400 }', 'fsync timeout', 5000],
  [
    '{ at: 100, disk: { host: db2, full: true }, until: 110 }, { at: 110, pause: db2, until: 490 }',
    'EIO',
    5400,
  ],
  ['{ at: 100, crash: db2, until: 200 }', 'bad checksum', 5000],
] as const)
  test(`"${message}" is excused only while the effect of its fault lasts`, async (t) => {
    const { scenario, trace } = await record(t, '', `faults: [${fault}]`);
    const judgeAt = (tick: number) => {
      trace.panics[0] = { node: 2, tick, cause: [message], output: [] };
      return judgePanics(trace, scenario).verdict.kind;
    };
    t.deepEqual([50, 300, lateTick, lateTick + 1000].map(judgeAt), ['broken', 'holds', 'holds', 'broken']);
  });

test('a deliberate exit is a caveat, and a panic that fails is none', async (t) => {
  const { scenario, trace } = await record(
    t,
    once('a', 'process.abort()') + once('b', 'process.exit(3)'),
    RESTART,
  );
  const { verdict, caveats } = judgePanics(trace, scenario);
  t.deepEqual([verdict.kind, caveats.map(({ count }) => count)], ['broken', [1]]);
  t.regex(`${caveats[0].subject} ${caveats[0].example}`, /exits-on-purpose .*db2 .*code 3/);
});

test('an uncaught error is quoted with all lines of its message', async (t) => {
  const { unmet } = await runHooked(t, once('a', "throw new Error('bad state:\\nno term')"), {
    rest: RESTART,
  });
  t.regex(unmet, /bad state: no term \(store\.js/);
});
