import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { gradeRun } from '../../../../src/runner/run/judge-run.ts';
import { SMALL_SWIM_NODES } from '../../../../src/store/classic/conf/settings.ts';
import { parseClassic } from '../../../../src/store/classic/conf/testcase.ts';
import { buildVaried, type ClassicChanges } from '../../../../src/store/classic/conf/vary.ts';
import { TESTCASE_KIND_BY_FILE_NAME } from '../../../../src/store/classic/points/subject.ts';
import { IS_SOAK } from '../../../soak.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

function runSwim(name: string, changes: ClassicChanges, seed: number) {
  const file = join(repositoryRoot, 'testcases', `${name}.conf`);
  const testcase = parseClassic(readFileSync(file, 'utf8'), file);
  return gradeRun(buildVaried(testcase, { ...changes, settings: { detector: 'swim' } }, seed));
}

for (const name of Object.keys(TESTCASE_KIND_BY_FILE_NAME))
  test(`${name}: a small group earns all points with SWIM`, (t) => {
    const { min, max } = SMALL_SWIM_NODES;
    for (let nodeCount = IS_SOAK ? min : max; nodeCount <= max; nodeCount += 1)
      for (let seed = 1; seed <= (IS_SOAK ? 100 : 1); seed += 1) {
        const { earned, total } = must(runSwim(name, { nodeCount }, seed).points, 'points');
        t.is(earned, total, `${nodeCount} nodes, seed ${seed}`);
      }
  });

test('25 nodes with SWIM remove half of the group in time', (t) => {
  t.like(runSwim('multifailure', { nodeCount: 25 }, 1).points, { earned: 30, total: 30 });
});

test('ten nodes with SWIM remove no live member at 3 % loss', (t) => {
  for (const seed of [1, 2, 3])
    t.is(
      runSwim('singlefailure', { loss: { numerator: 3, denominator: 100 } }, seed).facts?.figures
        .falseRemovals,
      0,
    );
});
