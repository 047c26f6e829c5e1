import type { ExecutionContext } from 'ava';
import { IS_SOAK } from '../../../../soak.ts';
import { traced } from '../tracer/traced.ts';
import { compileInto, createFiles, runIn } from './run-command.ts';

/** Cuts the power after each of these pauses, and returns the different states that `crash-states.c` finds. */
async function listStates(t: ExecutionContext, pattern: string, pauses: readonly number[], fields = {}) {
  const folder = createFiles(t, {});
  compileInto(folder, 'crash-states');
  let until = 0;
  const faults = pauses.map((pause) => {
    until += pause + 10;
    return { at: until - 10, until, crash: 'app1', ...fields };
  });
  const services = { app: { command: `./crash-states ${pattern}` } };
  const { lines } = await runIn(folder, { services, faults, end: until + 50 });
  t.is(lines.length, pauses.length);
  return [...new Set(lines)].sort();
}

const PAUSES = Array.from({ length: IS_SOAK ? 100 : 30 }, (_, index) => (index % 2 === 0 ? 100 : 7000));

/** What ext4 or XFS has left of each pattern, with default options. */
const OBSERVED = {
  append: ['o0', 'o'],
  'long-append': ['o'],
  'msync-elsewhere': ['o'],
  'msync-unaligned': ['o'],
  'dsync-elsewhere': ['o'],
  'rename-fdatasync': ['o', 'N'],
  'rename-sync-new': ['N'],
  'rename-sync-other': ['N'],
  'rename-unsynced': ['N', 'o'],
  rewrite: ['N', 'o'],
  direct: ['N'],
  'sync-file-range': ['N'],
};

for (const [pattern, observed] of Object.entries(OBSERVED))
  traced(
    `power failures leave each state of ${pattern} that a real file system has left`,
    'cc --version',
    async (t) => {
      const states = await listStates(t, pattern, PAUSES);
      for (const state of observed) t.true(states.includes(state), `${state} is not among ${states}`);
    },
  );

const EARLY = Array<number>(20).fill(50);
for (const [title, pattern, pauses, states] of [
  ['an append leaves no zeros before a commit of the journal', 'append', EARLY, ['o', 'oN']],
  ['the sync of a new file commits the journal', 'append-sync-other', EARLY, ['o', 'o0', 'oN']],
  ['an append in a new block leaves no zeros', 'new-block', PAUSES, ['o', 'oN']],
  ['what sendfile has written may be lost', 'sendfile', EARLY, ['N', 'o']],
  ['what splice has waited for and written may be lost', 'splice', EARLY, ['N', 'o']],
] as const)
  traced(title, 'cc --version', async (t) => {
    t.deepEqual(await listStates(t, pattern, pauses), [...states]);
  });

for (const [title, pattern, state] of [
  ['msync covers each mapping in its range', 'msync-also-elsewhere', 'N'],
  ['a mapping that mprotect has made writable loses writes', 'mprotect', 'o'],
  ['a sparse mapped file of 64 GiB loses writes', 'sparse-map', 'o0'],
  ['a write with O_DSYNC syncs just its page of an earlier write', 'dsync-one-page', 'oNDNo'],
  ['fdatasync after an append keeps a rename', 'rename-grow-fdatasync', 'N'],
  ['fdatasync after a write to reserved space keeps a rename', 'rename-fill-fdatasync', 'N'],
  ['a write with O_SYNC keeps a rename', 'rename-osync', 'N'],
  ['copy_file_range obeys O_DSYNC', 'copy-dsync', 'N'],
] as const)
  traced(title, 'cc --version', async (t) => {
    t.deepEqual(await listStates(t, pattern, [100], { unsynced: 'lost' }), [state]);
  });
