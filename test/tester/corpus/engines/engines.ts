/** Builds the engines, and describes them as services that drop some of their syncs. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { anyProgram, type Need, succeeds } from '../../../needs.ts';
import { CORPUS_FOLDER } from '../stores.ts';
import type { EngineName, SyncClass } from './syncs.ts';

export interface Engine {
  readonly name: EngineName;
  readonly title: string;
  readonly command: string;
  readonly need: Need;
  /** The C file that server.c is linked with, and its library. Redis has a server of its own. */
  readonly linkedWith?: readonly string[];
  readonly valueSize?: number;
  /** Some syncs occur only in the start after a kill at this crash point. */
  readonly recoveryPoint?: string;
}

function embed(source: string, library: string) {
  return {
    need: succeeds(`cc -shared -o /dev/null -l${library}`, `lib${library}-dev`),
    linkedWith: [source, `-l${library}`],
    // A few such values fill a page, so that pages split.
    valueSize: 500,
  };
}

const SQLITE = embed('sqlite.c', 'sqlite3');
const LMDB = embed('lmdb.c', 'lmdb');

export const ENGINES: readonly Engine[] = [
  {
    name: 'journal',
    title: 'SQLite with a rollback journal',
    command: './server journal',
    recoveryPoint: 'write head of kv.db after write head of kv.db-journal',
    ...SQLITE,
  },
  { name: 'wal', title: 'SQLite with a write-ahead log', command: './server wal', ...SQLITE },
  { name: 'lmdb', title: 'LMDB', command: './server write', ...LMDB },
  { name: 'lmdbmap', title: 'LMDB with a writable mapping', command: './server map', ...LMDB },
  {
    name: 'redis',
    title: 'Redis',
    command: [
      'redis-server --port 7000 --bind 127.0.0.1 --appendonly yes --appendfsync always',
      '--auto-aof-rewrite-min-size 2kb --auto-aof-rewrite-percentage 20',
    ].join(' '),
    need: anyProgram('redis-server'),
    recoveryPoint:
      'unlink appendonlydir/appendonly.aof.*.base.rdb after unlink appendonlydir/appendonly.aof.*.incr.aof',
  },
];

/** Compiles what the engine's service needs into a folder. */
export function installEngine({ linkedWith }: Engine, folder: string): void {
  const compile = (output: string, inputs: readonly string[]): void => {
    execFileSync('cc', ['-D_GNU_SOURCE', '-O1', '-Wall', '-o', join(folder, output), ...inputs], {
      cwd: join(CORPUS_FOLDER, 'engines'),
    });
  };
  compile('drop-syncs.so', ['-shared', '-fPIC', 'drop-syncs.c']);
  if (linkedWith !== undefined) compile('server', ['server.c', ...linkedWith]);
}

/** Returns the pattern by which drop-syncs.c recognizes the class. */
export function formatPattern({ call, file, part, callers }: SyncClass): string {
  const target = call === 'msync' ? 'mapping' : file;
  return `${call ?? 'sync'} ${target} ${part ?? '*'} in${callers === undefined ? '' : `* ${callers}`} *`;
}

/** Returns the fields `services` and `workload` of a scenario. */
export function describeEngine(
  { command, valueSize }: Engine,
  dropped: readonly SyncClass[],
  environment: Readonly<Record<string, string>> = {},
) {
  const env = {
    LD_PRELOAD: './drop-syncs.so',
    DROPPED_SYNCS: dropped.map(formatPattern).join(','),
    ...environment,
  };
  return {
    services: { db: { port: 7000, command, env } },
    workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' }, valueSize },
  };
}
