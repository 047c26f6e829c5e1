import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { repositoryRoot } from '../../../../tidy/repository.ts';

export const RAFT_FOLDER = join(repositoryRoot, 'test/runner/search/explore/raft');

/** The values of the store's `--bug`. README.md describes them. */
export const RAFT_BUGS = [
  'vote-not-saved',
  'old-term-committed',
  'stale-vote-counted',
  'deposed-leader-reads',
  'stale-append-cuts-log',
  'longest-log-wins',
  'snapshot-in-two-steps',
  'read-before-first-commit',
  'commit-beyond-match',
  'reply-by-index',
] as const;

export type RaftBug = (typeof RAFT_BUGS)[number];

/** No search is tuned on these bugs, so they show whether it finds bugs that it was not made for. */
export const HELD_OUT_BUGS: readonly RaftBug[] = [
  'stale-vote-counted',
  'longest-log-wins',
  'commit-beyond-match',
];

/** Compiles the store into a folder as `raft`, unless it is there already. */
export function compileRaft(
  folder: string,
  sourceFolder = RAFT_FOLDER,
  moreFlags: readonly string[] = [],
): void {
  const program = resolve(folder, 'raft');
  if (existsSync(program)) return;
  const sources = readdirSync(sourceFolder).filter((name) => name.endsWith('.c'));
  const flags = ['-D_GNU_SOURCE', '-O1', '-Wall', '-Wextra', '-static'];
  execFileSync('cc', [...flags, ...moreFlags, '-o', program, ...sources], { cwd: sourceFolder });
}

/** Compiles the store into a folder, writes the scenario that its owner would write, and returns that file's path. */
export function writeRaftScenario(folder: string, bug?: RaftBug): string {
  compileRaft(folder);
  const file = join(folder, `${bug ?? 'correct'}.yaml`);
  writeFileSync(
    file,
    `title: A Raft store is linearizable through rounds of faults
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --id \${index} --peers \${peers:{address}}${bug ? ` --bug ${bug}` : ''}
    ready: { path: /raft/health }
workload:
  http:
    read: { path: '/{key}', value: '{value}' }
    put: { path: '/{key}', body: '{value}', refused: { status: 503 } }
swarm: { rounds: 6 }
expect: { register: linearizable }
`,
  );
  return file;
}
