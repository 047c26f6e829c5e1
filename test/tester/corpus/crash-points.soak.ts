/** Grades small stores whose bugs need a certain crash point, state of the disk or load. */
import { spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { ExecutionContext } from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { TRACER } from '../tracer.ts';
import { EDITS } from './edits.ts';
import { BUGS, CORPUS_FOLDER, installStore, NO_BUG, type StoreName, writeScenario } from './stores.ts';

const APPLICATION = resolve(process.env['BUILD'] ?? repositoryRoot, 'Application');
const SEEDS = [1, 101, 201, 301, 401];

/** Returns the exit status. */
function grade(file: string, rows: string, seed = 1): number | null {
  const flags = ['--rows', rows, '--seeds', `${seed}..${seed}`, '--workers', '1', '--out', `out-${seed}`];
  return spawnSync(APPLICATION, ['grade', file, '--fail-fast', ...flags], { cwd: dirname(file) }).status;
}

function gradeEdited(
  t: ExecutionContext,
  store: StoreName,
  edit: (source: string) => string,
  promise = '',
): number | null {
  const folder = realpathSync(temporaryFolder(t));
  writeFileSync(join(folder, 'store.c'), edit(readFileSync(join(CORPUS_FOLDER, store, 'store.c'), 'utf8')));
  installStore(store, folder, folder);
  const file = writeScenario(store, folder);
  writeFileSync(file, readFileSync(file, 'utf8').replace('[kill]', '[kill, crash]') + promise);
  // No kill alone can show a missing or misplaced sync.
  return grade(file, 'crash-all');
}

for (const [store, rows] of [
  ['garbage', 'kill-all'],
  ['pages', 'kill-all,crash-all'],
  ['merges', 'kill-all'],
  ['lengths', 'crash-all'],
  ['chores', 'kill-all,action-compact'],
  ['purges', 'action-purge'],
] as const)
  for (const bug of [...Object.keys(BUGS[store]), NO_BUG])
    needs(TRACER, 'cc').serial(`${store} with ${bug} gets the right verdict from five seeds`, (t) => {
      const file = writeScenario(store, realpathSync(temporaryFolder(t)), bug);
      t.deepEqual(
        SEEDS.map((seed) => grade(file, rows, seed)),
        SEEDS.map(() => (bug === NO_BUG ? 0 : 1)),
      );
    });

for (const [store, promise] of [
  ['snapshots', 'expect: { register: linearizable }'],
  ['pages', ''],
] as const)
  needs(TRACER, 'cc').serial(`each removed sync and swapped call of ${store} is found`, (t) => {
    t.is(gradeEdited(t, store, String, promise), 0);
    const missed = Object.entries(EDITS[store]).filter(
      ([, edit]) => gradeEdited(t, store, edit, promise) !== 1,
    );
    t.deepEqual(
      missed.map(([name]) => name),
      [],
    );
  });

needs(TRACER, 'cc').serial(
  'a store that promises nothing of its reads may serve a value that it then loses',
  (t) => {
    t.is(gradeEdited(t, 'snapshots', EDITS.snapshots['no sync at the start']), 0);
  },
);
