import type { ExecutionContext } from 'ava';
import { checkOut, DATABASES, type Database, listClientLines, planPowerFailure } from '../servers/servers.ts';
import { traced } from '../tracer/traced.ts';
import { createFiles, runIn } from './run-command.ts';

/** `make soak` tries more. */
const SEEDS = process.env['SOAK'] ? 100 : 2;
const crash = { at: 500, until: 600, crash: 'app1' };

/** Runs `change`, cuts the power, and returns the different outputs of `show` under some seeds. */
async function listOutcomes(t: ExecutionContext, change: string, show: string, seeds: number) {
  const script = `if [ $(date +%N) -lt 500000000 ]; then ${change}; else echo "[$({ ${show}; } 2>/dev/null)]"; fi`;
  const folder = createFiles(t, { old: 'old', 'folder/inner': 'inner', script });
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= seeds; seed += 1)
    outcomes.add(
      (
        await runIn(folder, { services: { app: { command: 'sh script' } }, faults: [crash] }, seed)
      ).lines.join(),
    );
  return [...outcomes].toSorted();
}

/** Starts a program that has the file `old` open as `f`, and mapped as `m`. */
const MAP = `/usr/bin/python3 -Sc 'import mmap, os; f = os.open("old", os.O_RDWR); m = mmap.mmap(f, 0); `;

const CASES = [
  ['an overwrite may be lost', 'printf new 1<>old', 'cat old', 16, ['[new]', '[old]']],
  ['a synced append survives', 'printf er >>old; sync old', 'cat old', 4, ['[older]']],
  [
    'a write with O_DSYNC survives',
    'printf new | dd of=old oflag=dsync status=none',
    'cat old',
    4,
    ['[new]'],
  ],
  [
    'a file that is renamed unsynced may be empty',
    'printf new >tmp; mv tmp old',
    'cat old',
    24,
    ['[]', '[new]', '[old]'],
  ],
  [
    'a rename needs a sync of its folder',
    'printf new >tmp; sync tmp; mv tmp old',
    'cat old',
    8,
    ['[new]', '[old]'],
  ],
  ['a synced rename survives', 'printf new >tmp; sync tmp; mv tmp old; sync .', 'cat old', 4, ['[new]']],
  ['a deleted folder may come back', 'rm -r folder', 'cat folder/inner', 8, ['[]', '[inner]']],
  ['a write through a mapping may be lost', `${MAP}m[:] = b"new"'`, 'cat old', 16, ['[new]', '[old]']],
  ['msync keeps a write through a mapping', `${MAP}m[:] = b"new"; m.flush()'`, 'cat old', 4, ['[new]']],
  [
    'a mapping loses only what came after the last sync',
    `${MAP}m[0] = 65; os.pwrite(f, b"B", 1); os.fsync(f); m[2] = 67'`,
    'cat old',
    16,
    ['[ABC]', '[ABd]'],
  ],
  [
    'a lost truncation brings back reserved space, and the data between its holes',
    'fallocate -l 900000 old; printf er | dd of=old bs=1 seek=500000 conv=notrunc,fsync status=none; truncate -s 1 old',
    'tr -d "\\0" <old; wc -c <old',
    6,
    ['[o1]', '[older900000]'],
  ],
  ['/run is in memory', 'printf new >/run/file; sync', 'cat /run/file', 1, ['[]']],
] as const;

for (const [title, change, show, seeds, outcomes] of CASES)
  traced(
    `power failure: ${title}`,
    change.startsWith(MAP) ? '/usr/bin/python3 --version' : 'sh -c true',
    async (t) => {
      t.deepEqual(await listOutcomes(t, change, show, seeds), [...outcomes]);
    },
  );

traced(
  'a full disk refuses a write, a failing one a sync, and a stalled one delays it',
  'sh -c true',
  async (t) => {
    const folder = createFiles(t, {
      script: 'sleep 0.1; { env printf x >file && sync file && date +%1N; } 2>&1; true',
    });
    const run = async (disk: object) => {
      const faults = [{ at: 50, until: 700, disk: { host: 'app1', ...disk } }];
      return (await runIn(folder, { services: { app: { command: 'sh script' } }, faults })).lines.join();
    };
    t.regex(await run({ full: true }), /No space left on device$/);
    t.regex(await run({ eio: true }), /Input\/output error$/);
    t.is(await run({ stall: true }), '7');
  },
);

function withFlags(database: Database, flags: string): Database {
  return { ...database, app: { ...database.app, command: `${database.app.command} ${flags}` } };
}

const { Redis, PostgreSQL, etcd } = DATABASES;
/** `servers/servers.test.ts` has one seed of each durable server. */
const SERVERS = [
  ...(process.env['SOAK'] ? [Redis, PostgreSQL, etcd] : []).map((database) => [database, 'kept'] as const),
  [withFlags(Redis, '--appendfsync no'), 'lost'],
  [withFlags(PostgreSQL, '-c synchronous_commit=off'), 'lost'],
] as const;

for (const [database, expected] of SERVERS)
  traced(
    `${database.app.command} ${expected === 'kept' ? 'loses no' : 'can lose an'} acknowledged write in a power failure`,
    database.needs,
    async (t) => {
      const folder = checkOut(t);
      const outcomes: string[] = [];
      for (let seed = 1; seed <= SEEDS; seed += 1)
        outcomes.push(
          listClientLines((await runIn(folder, planPowerFailure(database, seed), seed)).printed).join(),
        );
      t.log(`${outcomes.filter((outcome) => outcome === 'lost').length} of ${SEEDS} seeds lose a write`);
      t.deepEqual([...new Set(['kept', ...outcomes])], [...new Set(['kept', expected])]);
    },
  );
