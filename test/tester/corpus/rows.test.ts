import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { dropSnapshots } from '../../../src/runner/run/snapshots.ts';
import { loadTestcase } from '../../../src/tester/load.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { runFirstOfRow } from '../grade/search/run-row.ts';
import { TRACER } from '../tracer.ts';
import { EDITS } from './edits.ts';
import { CORPUS_FOLDER, installStore, writeScenario } from './stores.ts';

needs(TRACER, 'cc').serial('a follower is killed while it catches up, and then leads', async (t) => {
  const testcase = loadTestcase(
    writeScenario('raft', realpathSync(temporaryFolder(t)), 'snapshot-in-two-steps'),
  );
  let failures: { checker: string }[] = [];
  // In some seeds, the next snapshot repairs the loss.
  for (let seed = 101; seed <= 104 && failures.length === 0; seed += 1)
    ({ failures } = await runFirstOfRow(testcase, 'kill-all', seed));
  dropSnapshots(testcase.build(1));
  t.regex(failures[0]?.checker ?? '', /^(register|acknowledged-writes)$/);
});

needs(TRACER, 'cc').serial(
  'a start without a sync loses writes only if kills are promised too',
  async (t) => {
    const folder = realpathSync(temporaryFolder(t));
    const source = readFileSync(join(CORPUS_FOLDER, 'pages/store.c'), 'utf8');
    writeFileSync(join(folder, 'store.c'), EDITS.pages['no sync at the start'](source));
    installStore('pages', folder, folder);
    const file = writeScenario('pages', folder);
    for (const faults of ['[kill, crash]', '[crash]']) {
      writeFileSync(file, readFileSync(file, 'utf8').replace('[kill, crash]', faults));
      const testcase = loadTestcase(file);
      const { failures } = await runFirstOfRow(testcase, 'crash-all');
      dropSnapshots(testcase.build(1));
      t.is(
        failures.some(({ checker }) => checker === 'acknowledged-writes'),
        faults !== '[crash]',
      );
    }
  },
);

test.serial('the power failure after a kill loses the append, although it has a time of day', async (t) => {
  const testcase = loadTestcase(
    writeScenario('lengths', realpathSync(temporaryFolder(t)), 'unsynced-length-saved'),
  );
  const { failures } = await runFirstOfRow(testcase, 'crash-all');
  t.like(failures, [{ checker: 'recovery' }]);
});
