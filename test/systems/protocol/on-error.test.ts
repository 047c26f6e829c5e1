import test from 'ava';
import { formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { prepareTestcase } from '../../runner/open/loader.ts';
import { runFiles, writeFiles } from '../sandbox/globals/run-files.ts';

/** It counts its starts on its disk, and fails a while after each. */
const FAILING = {
  'protocol.ts': `export default (node) => {
  node.note('start ' + (node.saved.length + 1));
  node.save('started');
  setTimeout(async () => { await null; throw new TypeError('oh'); }, 10);
  return {};
};\n`,
};

test('an error that nobody catches crashes its node where the scenario says so', (t) => {
  const { said } = runFiles(t, FAILING, { onError: 'crash', end: 100 });
  t.deepEqual(said, ['0 n1 start 1', '10 n1 throws oh']);
});

test('a node that has crashed by an error starts again on its disk, after a while or when a fault ends', (t) => {
  const starts = (change: object) =>
    runFiles(t, FAILING, { end: 40, ...change }).said.filter((line) => line.includes('start'));
  t.deepEqual(starts({ onError: { restart: 5 } }), ['0 n1 start 1', '15 n1 start 2', '30 n1 start 3']);
  const faults = [{ at: 20, restart: 'n1' }];
  t.deepEqual(starts({ onError: 'crash', faults }), ['0 n1 start 1', '20 n1 start 2']);
});

test('claims that fail, and what no node can do, end the run all the same', (t) => {
  const failing = (text: string) => ({
    'protocol.ts': `import { always } from 'orrery-sim';
export default (node) => { ${text} return {}; };\n`,
  });
  const run = (text: string) => runFiles(t, failing(text), { onError: 'crash' });
  t.throws(() => run("always('one is two', false);"), {
    message: /always one is two: the condition is false/,
  });
  t.throws(() => run('node.send(7, 1);'), { message: /there is no node 7/ });
});

test('a scenario that is written as a file keeps what an error does', (t) => {
  const folder = writeFiles(t, FAILING);
  for (const onError of ['crash', { restart: 5 }]) {
    const text = JSON.stringify({ title: 'x', protocol: 'protocol.ts', onError, end: 10 });
    const scenario = prepareTestcase({ file: `${folder}/x.json`, text }).build(1);
    const again = prepareTestcase({ file: `${folder}/x.yaml`, text: formatScenario(scenario) }).build(1);
    t.deepEqual(again.onError, scenario.onError);
  }
});
