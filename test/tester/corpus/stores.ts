import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { assert } from '../../../src/base/lib/assert.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

export const CORPUS_FOLDER = join(repositoryRoot, 'test/tester/corpus');

/** Every scenario passes this word to its store, and the name of a bug replaces it. */
export const NO_BUG = 'no-bug';

/** The bugs of each store, each with the checker that fails in its scenario. README.md describes them. */
export const BUGS = {
  raft: {
    'vote-not-saved': 'register',
    'old-term-committed': 'register',
    'stale-vote-counted': 'register',
    'deposed-leader-reads': 'register',
    'stale-append-cuts-log': 'register',
    'longest-log-wins': 'register',
    'snapshot-in-two-steps': 'register',
    'read-before-first-commit': 'register',
    'commit-beyond-match': 'register',
    'reply-by-index': 'register',
  },
  quorum: {
    'read-without-repair': 'register',
    'versions-by-clock': 'register',
    'failed-write-counted': 'register',
  },
  backups: {
    'retry-appended-twice': 'convergence',
    'backup-given-up': 'convergence',
    'silent-backup-skipped': 'convergence',
  },
  threads: {
    'reply-before-apply': 'register',
    'stale-cache-fill': 'register',
    'flush-hides-keys': 'register',
    'flush-cuts-the-log': 'acknowledged-writes',
  },
  snapshots: {
    'snapshot-in-place': 'acknowledged-writes',
    'snapshot-deleted-first': 'acknowledged-writes',
  },
  garbage: { 'garbage-compacted-in-place': 'acknowledged-writes' },
  pages: {
    'table-not-synced': 'acknowledged-writes',
    'header-before-table': 'acknowledged-writes',
  },
  images: {
    'image-in-place': 'acknowledged-writes',
    'image-rewritten-at-start': 'acknowledged-writes',
  },
  tables: {
    'marker-before-table': 'acknowledged-writes',
    'compaction-deletes-first': 'acknowledged-writes',
  },
  segments: {
    'deleted-key-returns': 'register',
    'index-misses-keys': 'register',
    'seen-value-vanishes': 'register',
  },
  merges: {
    'tables-deleted-first': 'acknowledged-writes',
    'numbers-begin-anew': 'acknowledged-writes',
  },
  lengths: { 'unsynced-length-saved': 'recovery' },
  leases: {
    'holders-forgotten': 'register',
    'lease-lasts-too-long': 'register',
    'revoked-value-cached': 'register',
  },
  chores: { 'log-compacted-in-place': 'acknowledged-writes', 'members-saved-in-place': 'recovery' },
  purges: { 'purge-skipped-at-start': 'convergence', 'purge-missed-while-down': 'convergence' },
} as const;

export type StoreName = keyof typeof BUGS;

export const STORE_NAMES = Object.keys(BUGS) as readonly StoreName[];

/** Copies a store's script into a folder, or compiles its C files to a program of its name, unless that exists. */
export function installStore(
  store: StoreName,
  folder: string,
  sourceFolder = join(CORPUS_FOLDER, store),
  moreFlags: readonly string[] = [],
): void {
  const [files, program] = [readdirSync(sourceFolder), resolve(folder, store)];
  for (const script of files.filter((name) => /\.(mjs|py)$/.test(name)))
    copyFileSync(join(sourceFolder, script), join(folder, script));
  const sources = files.filter((name) => name.endsWith('.c'));
  if (sources.length === 0 || existsSync(program)) return;
  const flags = ['-D_GNU_SOURCE', '-O1', '-Wall', '-Wextra', '-static', '-pthread'];
  execFileSync('cc', [...flags, ...moreFlags, '-o', program, ...sources], { cwd: sourceFolder });
}

/** Installs a store in a folder, writes one of its scenarios with a bug switched on, and returns that file's path. */
export function writeScenario(
  store: StoreName,
  folder: string,
  bug = NO_BUG,
  scenario = 'orrery.yaml',
): string {
  installStore(store, folder);
  const text = readFileSync(join(CORPUS_FOLDER, store, scenario), 'utf8');
  assert(text.includes(NO_BUG), `${scenario} of ${store} has the word ${NO_BUG}`);
  const file = join(folder, `${bug === NO_BUG ? 'correct' : bug}.yaml`);
  writeFileSync(file, text.replaceAll(NO_BUG, bug));
  return file;
}
