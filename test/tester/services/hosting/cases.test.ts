/** Small scenarios in which a simulated host once differed from Linux. Each states what Linux does. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { judgeRun } from '../../../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { IS_SOAK } from '../../../soak.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

const FOLDER = join(repositoryRoot, 'test/tester/services/hosting/cases');

for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.yaml'))) {
  test(`${file} meets its expectations`, async (t) => {
    const testcase = loadTestcase(join(FOLDER, file));
    for (const seed of IS_SOAK ? [1, 2, 3] : [1]) {
      const { met, rows } = await runInMacrotask(() => judgeRun(testcase.build(seed)));
      t.is(met, 'yes', `seed ${seed}: ${rows.map(({ seen }) => seen).join('; ')}`);
    }
  });
}
