import test from 'ava';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { prepareTestcase } from '../../runner/open/loader.ts';
import { runFiles, writeFiles } from '../sandbox/globals/run-files.ts';

const claiming = (text: string) => ({
  'protocol.ts': `import { always, eventually, sometimes } from 'orrery-sim';
export default () => {
  ${text}
  return {};
};\n`,
});

test('always ends the run where the condition is false, with its place', (t) => {
  t.deepEqual(runFiles(t, claiming("always('one is one', true);")).said, []);
  t.throws(() => runFiles(t, claiming("always('one is two', false);")), {
    message: /^node 1, tick 0: always one is two: the condition is false \(.*protocol\.ts:3:\d+\)$/,
  });
});

test('a condition that would always look true is refused', (t) => {
  const refused = (text: string) => t.throws(() => runFiles(t, claiming(text))).message;
  t.regex(
    refused("always(1 > 2, 'one is more than two');"),
    /the first argument is the name of the condition/,
  );
  t.regex(refused("always('one is more', () => 1 > 2);"), /the condition is a function; allowed: its result/);
  t.regex(
    refused("eventually('one is more', async () => 1 > 2);"),
    /the condition is a promise; .*await it first/,
  );
});

test('an error of Promise.any is told with its causes, and the line of one of them', (t) => {
  const text = `const fail = async () => { throw new Error('nobody answers'); };
  Promise.any([fail(), fail()]);`;
  t.throws(() => runFiles(t, claiming(text)), {
    message: /tick 0: All promises were rejected; nobody answers \(.*protocol\.ts:3:\d+\)$/,
  });
});

test('eventually is judged at the end of the run, and forgotten as soon as it was so', (t) => {
  const later = `let isUp = false;
  setTimeout(() => { isUp = true; }, 10);
  setTimeout(() => { isUp = false; }, 20);
  eventually('it is up', () => isUp);`;
  t.notThrows(() => runFiles(t, claiming(later)));
  t.throws(() => runFiles(t, claiming(later), { end: 9 }), {
    message:
      /^node 1, tick \d+: eventually it is up: the condition never became true \(.*protocol\.ts:6:\d+\)$/,
  });
});

test('a run tells which places of sometimes it did not come by', (t) => {
  const folder = writeFiles(
    t,
    claiming("sometimes('begins');\n  setTimeout(() => sometimes('goes on'), 50);"),
  );
  const missedBy = (end: number) => {
    const text = JSON.stringify({ title: 'x', protocol: 'protocol.ts', cluster: { nodes: 1 }, end });
    return runAndJudge(prepareTestcase({ file: `${folder}/x.json`, text }).build(1)).unreachedGoals;
  };
  t.deepEqual(missedBy(40), ['sometimes: goes on']);
  t.deepEqual(missedBy(60), []);
});
