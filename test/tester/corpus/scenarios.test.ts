import { readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { dropSnapshots } from '../../../src/runner/run/snapshots.ts';
import { loadTestcase } from '../../../src/tester/load.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { IS_SOAK } from '../../soak.ts';
import { TRACER } from '../tracer.ts';
import { BUGS, CORPUS_FOLDER, NO_BUG, STORE_NAMES, type StoreName, writeScenario } from './stores.ts';

/** Their scenarios have no baseline, and few requests. */
const CHEAP_STORES: readonly StoreName[] = ['raft', 'quorum'];

/** Runs a scenario, and lists the checkers that do not pass. */
async function findFailures(file: string): Promise<string[]> {
  const { build, seed } = loadTestcase(file);
  const scenario = build(seed);
  const { judged } = await runInMacrotask(() => runAndJudge(scenario));
  dropSnapshots(scenario);
  return judged.rows.filter(({ met }) => !met).map(({ checker, verdict }) => `${checker}: ${verdict}`);
}

for (const store of STORE_NAMES) {
  const bugs = Object.entries(BUGS[store]);

  test(`each bug of the store ${store} has a scenario, and each scenario a bug`, (t) => {
    const files = readdirSync(join(CORPUS_FOLDER, store, 'scenarios'));
    t.deepEqual(files.sort(), bugs.map(([bug]) => `${bug}.yaml`).sort());
  });

  if (!IS_SOAK && !CHEAP_STORES.includes(store)) continue;
  needs(TRACER, store === 'backups' ? 'python3' : 'cc').serial(
    `each scenario of the store ${store} fails only with its bug`,
    async (t) => {
      const folder = realpathSync(temporaryFolder(t));
      for (const [bug, checker] of bugs) {
        const runWith = (name: string) =>
          findFailures(writeScenario(store, folder, name, `scenarios/${bug}.yaml`));
        t.deepEqual(await runWith(NO_BUG), [], bug);
        // A store that stays down leaves the other checkers undecided.
        const failures = (await runWith(bug)).filter(
          (one) => checker !== 'recovery' || !one.endsWith('undecided'),
        );
        t.deepEqual(failures, [`${checker}: broken`], bug);
      }
    },
  );
}
