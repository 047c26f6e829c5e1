import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import { runSeed } from '../../../src/runner/search/sweep/run-seed.ts';
import type { ProtocolProgram } from '../../../src/scenario/protocol-program.ts';
import { runWithTimeLimit } from '../../../src/systems/sandbox/load/watchdog.ts';
import { MachineBusyError } from '../../../src/systems/sandbox/tracer-error.ts';
import { prepareTestcase } from '../../runner/open/loader.ts';
import { writeFiles } from '../sandbox/globals/run-files.ts';

const SPIN = `export default () => {
  setTimeout(() => {
    for (;;);
  }, 7);
  return {};
};\n`;

function build(t: ExecutionContext, protocol: string, change: Partial<ProtocolProgram>) {
  const file = join(writeFiles(t, { 'protocol.ts': protocol }), 'scenario.json');
  const text = JSON.stringify({ title: 'x', protocol: 'protocol.ts', cluster: { nodes: 1 }, end: 200 });
  const scenario = prepareTestcase({ file, text }).build(1);
  const own = must(scenario.protocol, 'a protocol');
  const program = { ...must(own.program, 'a program'), ...change };
  return { ...scenario, protocol: { ...own, program } };
}

function open(t: ExecutionContext, protocol: string, change: Partial<ProtocolProgram>) {
  const scenario = build(t, protocol, change);
  return () => simulate(scenario);
}

test('a run of many slow steps is played to its end, however long it takes', (t) => {
  let turns = 0;
  const slow = `export default () => {
    setInterval(() => { let x = 0; for (let i = 0; i < 1.5e6; i += 1) x = (x * 31 + i) | 0; console.log(x); }, 1);
    return {};
  };\n`;
  const play = open(t, slow, {
    runWithTimeLimit: (part) => {
      turns += 1;
      // Less than all steps take together.
      return runWithTimeLimit(part, 100);
    },
  });
  t.notThrows(play);
  t.true(turns > 1);
});

test('a loop without end is looked for once, however often its run is played again', (t) => {
  const limits: number[] = [];
  const play = open(t, SPIN, {
    runWithTimeLimit: (part, limitMs) => {
      limits.push(limitMs);
      return runWithTimeLimit(part, limitMs);
    },
  });
  const message = /^node 1, tick 7: it is in an endless loop \(.*protocol\.ts:3:\d+\)$/;
  t.throws(play, { message });
  const [first = 0, ...rest] = limits.splice(0);
  t.deepEqual(rest, []);
  t.throws(play, { message });
  t.true((limits.at(-1) ?? first) < first / 5);
});

test('a tick that takes long once, and not again, is no fault of the protocol', (t) => {
  const play = open(t, 'export default () => ({});\n', {
    runWithTimeLimit: (part) => {
      part(() => true);
      return false;
    },
  });
  t.throws(play, {
    instanceOf: MachineBusyError,
    message: /^node 1, tick 0 could not .* too busy .*; run it again$/,
  });
});

test('a search repeats a run that a busy machine has ended, with the full time limit', (t) => {
  const limits: number[] = [];
  const scenario = build(t, 'export default () => ({});\n', {
    runWithTimeLimit: (part, limitMs) => {
      part(() => true);
      return limits.push(limitMs) > 1;
    },
  });
  t.is(runSeed({ kind: 'scenario', build: () => scenario }, 1).verdict, 'passed');
  t.is(new Set(limits).size, 1);
});
