import test from 'ava';
import { choosePaint } from '../../../src/cli/paint.ts';
import { TortureProgress } from '../../../src/cluster/cli/torture/progress.ts';
import { runTestcase } from '../../../src/runner/open/run-testcase.ts';
import { prepareTestcase } from '../../runner/open/loader.ts';

const TEXT =
  'title: a\ncluster: { nodes: 3 }\nworkload: { clients: 2, keys: 20, operations: 20 }\nend: 1000\n';

test('the progress of a real run counts a read that finds no value as its result does', async (t) => {
  const testcase = prepareTestcase({ file: 'a.yaml', text: TEXT });
  const scenario = testcase.build(1);
  const progress = new TortureProgress(scenario, await choosePaint(false));
  let failedCount = 0;
  const { requestCounts } = runTestcase({
    testcase,
    scenario,
    folder: undefined,
    onRareEvent: (event) => {
      if (event.kind === 'replied' && event.outcome.kind === 'failed') failedCount += 1;
      if (event.kind === 'requested' || event.kind === 'replied') progress.record(event);
    },
  });
  progress.end();
  t.true(failedCount > requestCounts.failed, 'some reads find no value');
  const { asked, ok, failed } = requestCounts;
  t.is(progress.formatCounts(), `${asked} requests so far, ${ok} ok, ${failed} failed, 0 unknown`);
});
