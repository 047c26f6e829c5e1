import { join } from 'node:path';
import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { createLoader } from '../../../../src/runner/open/load.ts';
import { judgeRun } from '../../../../src/runner/run/judge-run.ts';
import type { CheckerName } from '../../../../src/scenario/expectation.ts';
import type { Settings } from '../../../../src/store/node/settings.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

interface Defence {
  readonly title: string;
  readonly testcase: string;
  /** The settings that remove the defence. */
  readonly without: Partial<Settings>;
  readonly broken: CheckerName;
}

const DEFENCES: readonly Defence[] = [
  {
    title: 'without the ring it last knew, a group that starts again answers that keys are not there',
    testcase: 'regression/a-restart-of-all-forgets-nothing',
    without: { rememberMembers: false, agreedRing: false },
    broken: 'register',
  },
  {
    title:
      'a replica that answers in spite of what its disk lost makes a quorum that knows nothing of a write',
    testcase: 'disk/a-rotten-disk-is-not-believed',
    without: { vouchForWhole: false },
    broken: 'register',
  },
  {
    title: 'a replica that acknowledges before its record is durable loses acknowledged writes',
    testcase: 'disk/power-fails-while-disks-are-slow-and-torn',
    without: { acknowledgeDurable: false },
    broken: 'acknowledged-writes',
  },
  {
    title:
      'a coordinator that lost unsynced writes reuses their counters, and only its life tells the versions apart',
    testcase: 'regression/a-version-is-never-issued-twice',
    without: { versionNamesLife: false },
    broken: 'unique-versions',
  },
  {
    title: 'a hint that counts for a write acknowledges what no quorum holds',
    testcase: 'quorum/a-hint-is-no-copy',
    without: { countHints: true },
    broken: 'quorum-arithmetic',
  },
];

/** Some runs succeed even without the defence, so several seeds are tried. */
const SEEDS = 8;

for (const { title, testcase, without, broken } of DEFENCES) {
  test(title, async (t) => {
    const [found] = createLoader().loadTestcases([join(repositoryRoot, 'testcases', `${testcase}.yaml`)]);
    const { seed, build } = must(found, testcase);
    const breaks = (nth: number) => {
      const scenario = build(seed + nth);
      const { rows } = judgeRun({ ...scenario, settings: { ...scenario.settings, ...without } });
      return rows.some(({ checker, met }) => checker === broken && !met);
    };
    t.true(Array.from({ length: SEEDS }, (_, nth) => nth).some(breaks));
  });
}
