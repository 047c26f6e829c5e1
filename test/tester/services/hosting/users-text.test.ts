/** What users print, throw and name is never taken for the simulator's own words, and never rewritten. */
import test, { type ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { recordRun } from '../../../../src/runner/explain/recording.ts';
import { formatFault } from '../../../../src/runner/explain/steps/format-faults.ts';
import { PLAIN } from '../../../../src/runner/report/terminal/paint.ts';
import { formatWitnesses } from '../../../../src/runner/report/terminal/verdicts.ts';
import { createWording } from '../../../../src/runner/run/create-wording.ts';
import { describeEvent, formatTraceLine } from '../../../../src/runner/run/trace.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { RareEvent, TraceEvent } from '../../../../src/sim/trace/event.ts';
import type { CommonNote } from '../../../../src/sim/trace/kinds.ts';
import { findSignal } from '../../../../src/sim/trace/process-note.ts';
import { createSurvey, runTrial, summarize } from '../../../../src/tester/explore/search/trial.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { runProject, writeProject } from './run-project.ts';

const APP = 'services: { app: { file: app.js } }\nend: 100\n';
const PRELUDE = "const { always, eventually, sometimes } = require('orrery-sim'); setInterval(() => {}, 50);";

function build(t: ExecutionContext, code: string, text = APP): Scenario {
  return loadTestcase(writeProject(t, text, { 'app.js': PRELUDE + code })).build(1);
}

test('only sometimes reaches a goal, and no printed line does', async (t) => {
  const run = (code: string) => runProject(t, APP, { 'app.js': PRELUDE + code });
  const printing = "if (process.env.NEVER) sometimes('refund'); console.log('sometimes: refund');";
  const [printed, reached] = [await run(printing), await run("sometimes('refund');")];
  t.deepEqual(printed.unreachedGoals, ['sometimes: refund']);
  t.deepEqual(reached.unreachedGoals, []);
  t.not(printed.digest, reached.digest);
  const { unreached } = await runInMacrotask(() => runTrial(printed.scenario, { seed: 1, faults: [] }));
  t.true(unreached.includes('sometimes: refund'));
});

test('a printed line is no signal, and is shown as it was printed', async (t) => {
  const code = "console.log('gets SIGINT'); console.log('n1 notes: tick 5 of 7 ticks on node 1');";
  const scenario = build(t, code, `${APP}faults: [{ at: 20, signal: app1 }]`);
  const { events } = await runInMacrotask(() => recordRun(scenario));
  const notes = events.filter(({ kind }) => kind === 'noted');
  t.deepEqual(
    notes.flatMap((event) => findSignal(event) ?? []),
    ['SIGTERM'],
  );
  t.deepEqual(
    notes.map((event) => describeEvent(event, createWording(scenario))),
    [
      'app1 prints: gets SIGINT',
      'app1 prints: n1 notes: tick 5 of 7 ticks on node 1',
      'app1 gets SIGTERM',
      'app1 is ended by SIGTERM',
    ],
  );
  const [printed, , signal] = notes.map((event) => JSON.parse(formatTraceLine(event)).note);
  t.deepEqual(printed, { kind: 'said', text: 'gets SIGINT' });
  t.deepEqual(signal, {
    kind: 'said',
    text: 'gets SIGTERM',
    event: { kind: 'signal-received', signal: 'SIGTERM' },
  });
});

test('a message keeps its text, between hosts that have their names', (t) => {
  const scenario = build(t, '', 'services: { app: { file: app.js, hosts: 2 } }\nend: 100');
  const text = String.raw`{"data":"n1\r\n2\r\n"}`;
  const event = { kind: 'sent', tick: 0, node: 1, to: 2, message: { kind: 'guest', text } } as TraceEvent;
  t.is(describeEvent(event, createWording(scenario)), `app1 → app2  ${text}`);
});

test('an assertion keeps its name, while hosts have theirs and times are in ms', async (t) => {
  const scenario = build(
    t,
    "always('seat n1 is sold in 5 ticks', false);",
    `${APP}faults: [{ at: 9, latency: 200, from: app1 }]`,
  );
  const { judged, events } = await runInMacrotask(() => recordRun(scenario));
  const [, heading = '', evidence = ''] = formatWitnesses(judged.rows, PLAIN, createWording(scenario));
  t.regex(heading, /^ +always: seat n1 is sold in 5 ticks: /);
  t.regex(evidence, /^ +0 ms +app1: assertion 'seat n1 is sold in 5 ticks' fails/);
  t.true(
    events.map((event) => formatFault(event, scenario)).includes('from now on: latency of 200 ms from app1'),
  );
});

test('only output makes a service ready', async (t) => {
  const text = `services: { app: { file: app.js, ready: { output: started } } }
clients: { user: { file: user.js, after: app } }`;
  const code = "sometimes('started'); setTimeout(() => console.log('started'), 30);";
  const { tickOf } = await runProject(t, text, { 'app.js': PRELUDE + code, 'user.js': '' });
  t.is(tickOf('app1 ready'), 30);
});

test('an error is one of liveness by its origin, not by its message', async (t) => {
  const isLiveness = (code: string) =>
    runInMacrotask(() => findFailures(build(t, code)).map((failure) => failure.isLiveness === true));
  t.deepEqual(await isLiveness("eventually('paid', () => false);"), [true]);
  t.deepEqual(await isLiveness("throw new Error('the condition never became true');"), [false]);
});

test('an error that speaks of an endless loop is an ordinary finding, with its place', async (t) => {
  const scenario = build(t, "throw new Error('it is in an endless loop');");
  const { failures } = await runInMacrotask(() => runTrial(scenario, { seed: 1, faults: [] }));
  t.like(failures, [{ checker: 'protocol', isEndlessLoop: false }]);
  t.regex(failures[0]?.place ?? '', /app\.js:1$/);
});

test('only a warning about a missing peer means that a host reaches no service', (t) => {
  const scenario = build(t, '');
  const listDoubts = (note: CommonNote) =>
    summarize(
      scenario,
      { seed: 1, faults: [] },
      createSurvey(),
      [{ kind: 'noted', tick: 0, node: 1, note } as RareEvent],
      [],
    ).doubts;
  t.deepEqual(listDoubts({ kind: 'warned', text: 'app1 waits in a busy loop' }), []);
  t.regex(listDoubts({ kind: 'warned', cause: 'no-peer', text: '' }).join(), /^app1 reaches no service/);
});
