/** Grades small stores whose bugs need a certain crash point, state of the disk or load. */
import { spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ExecutionContext } from 'ava';
import { temporaryFolder } from '../cli/application.ts';
import { needs, TRACER } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { EDITS } from './edits.ts';
import { BUGS, CORPUS_FOLDER, installStore, NO_BUG, type StoreName, writeScenario } from './stores.ts';

const APPLICATION = resolve(process.env['BUILD'] ?? repositoryRoot, 'Application');
const SEEDS = [1, 101, 201, 301, 401];

/** Returns the exit status. */
function grade(file: string, rows: string, seed = 1): number | null {
  const flags = ['--rows', rows, '--seeds', `${seed}..${seed}`, '--workers', '1', '--out', `out-${seed}`];
  return spawnSync(APPLICATION, ['grade', file, ...flags], { cwd: dirname(file) }).status;
}

function gradeEdited(t: ExecutionContext, store: StoreName, edit: (source: string) => string): number | null {
  const folder = realpathSync(temporaryFolder(t));
  writeFileSync(join(folder, 'store.c'), edit(readFileSync(join(CORPUS_FOLDER, store, 'store.c'), 'utf8')));
  installStore(store, folder, folder);
  const file = writeScenario(store, folder);
  writeFileSync(file, readFileSync(file, 'utf8').replace('[kill]', '[kill, crash]'));
  // No kill alone can show a missing or misplaced sync.
  return grade(file, 'crash-all');
}

for (const [store, rows] of [
  ['garbage', 'kill-all'],
  ['pages', 'kill-all,crash-all'],
] as const)
  for (const bug of [...Object.keys(BUGS[store]), NO_BUG])
    needs(TRACER, 'cc').serial(`${store} with ${bug} gets the right verdict from five seeds`, (t) => {
      const file = writeScenario(store, realpathSync(temporaryFolder(t)), bug);
      t.deepEqual(
        SEEDS.map((seed) => grade(file, rows, seed)),
        SEEDS.map(() => (bug === NO_BUG ? 0 : 1)),
      );
    });

needs(TRACER, 'cc').serial('nine in ten removed syncs and swapped calls are found', (t) => {
  const statuses = (['snapshots', 'pages'] as const).flatMap((store) => {
    t.is(gradeEdited(t, store, String), 0, store);
    return Object.entries(EDITS[store]).map(([name, edit]) => {
      const status = gradeEdited(t, store, edit);
      t.log(`${store}, ${name}: status ${status}`);
      return status;
    });
  });
  t.true(statuses.filter((status) => status === 1).length >= 0.9 * statuses.length);
});
