/** The edits of the code that decides verdicts, and the quick tests that must notice them. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Mutant } from '../../mutants/mutant.ts';
import { filesUnder, repositoryRoot } from '../../tidy/repository.ts';

export type Edit = Pick<Mutant, 'name' | 'file' | 'find' | 'replace'>;

const list = (folder: string, names: string): readonly string[] =>
  names.split(' ').map((name) => `test/${folder}/${name}.test.ts`);

const CHECKERS = [
  ...filesUnder('test/check/recovery').filter((file) => file.endsWith('.test.ts')),
  ...list('check', 'deliberate-panic'),
];
const CELLS = list(
  'tester/grade/search',
  'cells cause-rules count-refusals earlier-cause survived verdicts run-order advice report rare-runs evidence.slow',
);
const RUNS = list(
  'tester/grade/search',
  'graded-run.services standbys.services diagnose.services saved-findings.services replay.services',
);
const FAULTS = [
  ...list('tester/nemesis', 'scripts mixed-rounds rare-work'),
  ...list('tester/grade/search', 'row-faults'),
];
const PINNED = list('tester/nemesis', 'pinned-acts');

/** By the start of a path. The likeliest group comes first. */
const GUARDS = {
  'src/check/recovery/': [CHECKERS, RUNS],
  'src/runner/run/': [
    RUNS,
    [...list('runner/run', 'judge'), ...list('tester/services/baseline', 'panics.services')],
    list('tester/services/hosting', 'recovery'),
  ],
  'src/tester/grade/': [CELLS, RUNS, FAULTS, PINNED],
  'src/tester/nemesis/': [FAULTS, CELLS, PINNED],
  'src/tester/plan/rounds/': [FAULTS, CELLS, PINNED],
  'src/tester/services/kernel/disk/': [
    filesUnder('test/tester/services/kernel/disk').filter((file) => file.endsWith('.test.ts')),
  ],
  'src/store/own/': [list('store/own', 'end-state.slow')],
};

export function listGuards(file: string): readonly (readonly string[])[] {
  const [, guards] = Object.entries(GUARDS).find(([start]) => file.startsWith(start)) ?? [];
  if (guards === undefined)
    throw new Error(`no tests are listed for ${file}; add them to test/tester/mutants/guards.ts`);
  return guards;
}

export function readEdits(file = join(repositoryRoot, 'test/tester/mutants/edits.json')): readonly Edit[] {
  return JSON.parse(readFileSync(file, 'utf8'));
}
