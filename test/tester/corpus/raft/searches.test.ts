import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { dropSnapshots } from '../../../../src/runner/run/snapshots.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { application } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { IS_SOAK } from '../../../soak.ts';
import { runFirstOfRow } from '../../grade/search/run-row.ts';
import { TRACER } from '../../tracer.ts';
import { writeRaftScenario } from './raft-store.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-raft-')));
test.after.always(() => rmSync(folder, { recursive: true }));

needs(TRACER, 'cc').serial('a search finds nothing in the store without a bug', (t) => {
  const budget = IS_SOAK ? ['--runs', '300', '--time', '24h'] : ['--runs', '4'];
  const words = ['explore', writeRaftScenario(folder), '--workers', '1', ...budget];
  const { status, stdout } = spawnSync(application, words, { cwd: folder, encoding: 'utf8' });
  t.is(status, 0, stdout);
});

/** Makes the first run of a row of `grade`. */
async function runRow(name, bug?) {
  const testcase = loadTestcase(writeRaftScenario(folder, bug));
  const result = await runFirstOfRow(testcase, name);
  dropSnapshots(testcase.build(1));
  return result;
}

needs(TRACER, 'cc').serial('grade reads at a new leader before its first commit', async (t) => {
  t.like((await runRow('new-leaders', 'read-before-first-commit')).failures, [{ checker: 'register' }]);
});

needs(TRACER, 'cc').serial(
  "grade counts the writes that a real program's full disk has refused",
  async (t) => {
    const { grade, failures } = await runRow('full');
    t.deepEqual(failures, []);
    t.true(grade.refusedWrites > 0);
  },
);
