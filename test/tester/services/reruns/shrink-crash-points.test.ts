import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { recordRun } from '../../../../src/runner/explain/recording.ts';
import { findLastNeededFault } from '../../../../src/runner/shrink/crash-points.ts';
import { shrink } from '../../../../src/runner/shrink/shrink.ts';
import { cutFailedRun } from '../../../../src/tester/cli/explain/explain-cluster.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { beginReruns, tellReruns } from '../../../../src/tester/services/reruns/tell-reruns.ts';
import { runApplication } from '../../../cli/application.ts';
import { writeProject } from '../hosting/run-project.ts';

const READ = `fs.readFileSync('data', 'utf8')`;
const EMPTIED = 'truncate data after write data';
const SENTENCE = 'db1 is killed after it has emptied `data`, and before it has written it';
const NEEDS_POINT = new RegExp(
  `^the failure needs the fault at 4\\d\\d ms: ${SENTENCE}.*\n.*ordinary moment.*$`,
);

/** Only the second of the three crashes at a point empties the file. */
function writeStore(t, saved = `${READ} || '{}'`): string {
  const store = `const fs = require('node:fs'), values = fs.existsSync('data') ? JSON.parse(${saved}) : {};
require('node:net').createServer((socket) => socket.on('error', () => {}).on('data', (line) => {
  const [key, value] = String(line).trim().split(' ');
  if (value) fs.writeFileSync('data', JSON.stringify(Object.assign(values, { [key]: value })));
  socket.write((value ? 'OK' : values[key] ?? 'not found') + '\\n');
})).listen(80);`;
  const text = `services: { db: { file: store.js, port: 80 } }
timeFrom: ready
workload: { clients: 1, once: 1, reads: 0, every: 50, tcp: { put: '{key} {value}', read: '{key}' } }
faults:
  - { at: 120, kill: db1, point: write data after truncate data, for: 5, wait: 0, until: 300 }
  - { at: 420, kill: db1, point: [none, ${EMPTIED}], for: 5, wait: 0, until: 600 }
  - { at: 720, kill: db1, point: write data after truncate data, for: 5, wait: 0, until: 900 }
heal: 1000
recovery: 6000`;
  return writeProject(t, text, { 'store.js': store });
}

async function fail(file: string, checker = 'acknowledged-writes') {
  const testcase = loadTestcase(file);
  await runInMacrotask(() => testcase.measureHere?.());
  const scenario = testcase.build(1);
  const [failure] = await runInMacrotask(() => findFailures(scenario, checker));
  const blame = () =>
    runInMacrotask(() => {
      const run = recordRun(scenario);
      const row = run.judged.rows.find((one) => one.checker === checker);
      const whole = { recording: run, row, witness: row.witness };
      const { recording, witness } = cutFailedRun(whole, () => true);
      return tellReruns(
        beginReruns({ ...recording, outcome: recording }, checker, witness, () => true),
      ).lines.join('\n');
    });
  return { scenario, failure, blame };
}

test('many crashes shrink to one act with one point', async (t) => {
  const { scenario, failure } = await fail(writeStore(t));
  const result = await runInMacrotask(() => shrink(scenario, failure.fingerprint, { runs: 25 }));
  t.like(result?.scenario.acts, [{ kind: 'crash-at' }, { kind: 'heal' }]);
  t.deepEqual(result?.scenario.acts[0]['points'], [EMPTIED]);
});

test('reruns name the decisive crash, and show that its point matters', async (t) => {
  t.regex(await (await fail(writeStore(t))).blame(), NEEDS_POINT);
});

test('a later crash that loses more writes is not needed', async (t) => {
  const file = writeStore(t);
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(?<=720, kill: db1, point: )[^,]+/, EMPTIED));
  t.regex(await (await fail(file)).blame(), NEEDS_POINT);
});

test('a right guess finds the decisive crash in two runs, and a wrong one still finds it', async (t) => {
  const { scenario } = await fail(writeStore(t));
  const [first, decisive, last] = scenario.acts.filter(({ kind }) => kind === 'crash-at');
  for (const tick of [0, first.at, decisive.at, last.at]) {
    let runCount = 0;
    const fails = ({ acts }) => ++runCount > 0 && acts.some(({ number }) => number === decisive.number);
    t.is(findLastNeededFault(scenario, fails, tick), decisive);
    if (tick === decisive.at) t.is(runCount, 2);
  }
});

test('reruns name the crash after which the store cannot start', async (t) => {
  const { blame } = await fail(writeStore(t, READ), 'recovery');
  t.regex(await blame(), NEEDS_POINT);
});

test('no point is blamed if any kill loses writes', async (t) => {
  t.regex(
    await (await fail(writeStore(t, `'{}'`))).blame(),
    /^the failure needs the fault at 1\d\d ms[^\n]*$/,
  );
});

test('explain tells the crash, and names its line', (t) => {
  const { stdout } = runApplication(['explain', 'orrery.yaml', '--time', '0'], dirname(writeStore(t)));
  t.true(stdout.includes(SENTENCE));
  t.regex(stdout, /at the (crash point|loss)\n.*store\.js:4/);
});
