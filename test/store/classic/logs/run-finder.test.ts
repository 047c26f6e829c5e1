import test from 'ava';
import { LineRangeFilter } from '../../../../src/store/classic/logs/line-range.ts';
import { LogRunSplitter } from '../../../../src/store/classic/logs/run-finder.ts';

const RUN = [
  '131',
  ' 1.0.0.0:0 [0] APP',
  ' 2.0.0.0:0 [0] APP',
  ' 1.0.0.0:0 [100] READ OPERATION KEY: k at time: 100',
  ' 2.0.0.0:0 [101] Node failed at time=101',
  '',
].join('\n');

/** The texts of the runs in a log that arrives in pieces of this length. */
function findRuns(log: string, length: number): readonly string[] {
  const pieces = Array.from({ length: Math.ceil(log.length / length) }, (_, i) =>
    log.slice(i * length, (i + 1) * length),
  );
  const finder = new LogRunSplitter();
  for (const piece of pieces) finder.feed(piece);
  return finder.end().map((run) => {
    const range = new LineRangeFilter(run);
    return pieces.map((piece) => range.filter(piece)).join('');
  });
}

test('consecutive runs in one log are found, whatever the pieces in which it arrives', (t) => {
  const unnamed = RUN.replace('1.0.0.0:0 [0]', '[0]');
  for (const log of [RUN + RUN + RUN, unnamed + unnamed + unnamed])
    for (const length of [1, 7, 64, 10_000]) {
      const runs = findRuns(log, length);
      t.is(runs.length, 3);
      t.is(runs.join(''), log);
      for (const run of runs) t.is(run.match(/READ/g)?.length, 1);
    }
});

test('concatenated logs of several nodes, and duplicated lines, are one run', (t) => {
  const lines = RUN.split('\n');
  const ofNode = (node: number): string => lines.filter((line) => line.startsWith(` ${node}.`)).join('\n');
  t.deepEqual(findRuns(`${ofNode(1)}\n${ofNode(2)}`, 10), [`${ofNode(1)}\n${ofNode(2)}`]);
  const twice = lines.flatMap((line) => [line, line]).join('\n');
  t.deepEqual(findRuns(twice, 10), [twice]);
  t.deepEqual(findRuns('no log', 10), []);
});

test('a run has its kinds of operations and its failed nodes', (t) => {
  const finder = new LogRunSplitter();
  finder.feed(RUN);
  const [run] = finder.end();
  t.deepEqual([...(run?.verbs ?? [])], ['read']);
  t.deepEqual([...(run?.failedNodes ?? [])], [2]);
});
