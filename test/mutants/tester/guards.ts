/** The edits of the code that decides verdicts, and the quick tests that must notice them. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesUnder, repositoryRoot } from '../../tidy/repository.ts';
import type { Mutant } from '../mutant.ts';

export type Edit = Pick<Mutant, 'name' | 'file' | 'find' | 'replace'>;

const list = (folder: string, names: string): readonly string[] =>
  names.split(' ').map((name) => `test/${folder}/${name}.test.ts`);

const CHECKERS = [
  ...filesUnder('test/check/recovery').filter((file) => file.endsWith('.test.ts')),
  ...list('check', 'deliberate-panic'),
];
const CELLS = list(
  'runner/search/grade',
  'cells cause-rules count-refusals earlier-cause survived verdicts run-order advice report rare-runs evidence.slow',
);
const RUNS = list(
  'runner/search/grade',
  'graded-run.services standbys.services diagnose.services saved-findings.services',
);
const FAULTS = [...list('sim/nemesis', 'scripts mixed-rounds'), ...list('runner/search/grade', 'row-faults')];
const PINNED = list('sim/nemesis', 'pinned-acts');

/** By the start of a path. The likeliest group comes first. */
const GUARDS = {
  'src/check/recovery/': [CHECKERS, RUNS],
  'src/runner/run/': [
    RUNS,
    list('runner', 'run/judge baseline/panics.services'),
    list('systems/services', 'recovery'),
  ],
  'src/runner/': [CELLS, RUNS, FAULTS, PINNED],
  'src/sim/nemesis/': [FAULTS, CELLS, PINNED],
  'src/sim/scenario/rounds/': [FAULTS, CELLS, PINNED],
  'src/sim/kernel/disk/': [filesUnder('test/sim/kernel/disk').filter((file) => file.endsWith('.test.ts'))],
  'src/store/own/': [list('store/own', 'end-state.slow')],
};

export function listGuards(file: string): readonly (readonly string[])[] {
  const [, guards] = Object.entries(GUARDS).find(([start]) => file.startsWith(start)) ?? [];
  if (guards === undefined)
    throw new Error(`no tests are listed for ${file}; add them to test/mutants/tester/guards.ts`);
  return guards;
}

export function readEdits(file = join(repositoryRoot, 'test/mutants/tester/edits.json')): readonly Edit[] {
  return JSON.parse(readFileSync(file, 'utf8'));
}
