import type { Mutant } from './mutant.ts';

/** Bugs by which a node passes its memory limit, or reaches it needlessly. */
export const MEMORY_MUTANTS: readonly Mutant[] = [
  {
    name: 'reserve-without-end',
    file: 'src/store/node/memory-policy.ts',
    find: 'share >= RESERVE_SHARE',
    replace: 'share >= Infinity',
    breaks: 'promises and lineages grow however full the node is',
  },
  {
    name: 'tombstone-keeps-promise',
    file: 'src/store/node/replication/consensus-tombstones.ts',
    find: 'return isCell(record.key, cellPrefix) ? undefined : record.version;',
    replace: "return isCell(record.key, cellPrefix) || record.key !== '' ? undefined : record.version;",
    breaks: 'a tombstone implies no promise, so a deletion takes more memory than it frees',
  },
  {
    name: 'tombstone-never-settled',
    file: 'src/store/node/replication/consensus-tombstones.ts',
    find: 'UNSETTLED_TOMBSTONES = 512',
    replace: 'UNSETTLED_TOMBSTONES = Infinity',
    breaks: 'every tombstone keeps its lineage',
  },
  {
    name: 'ballot-for-missing-key',
    file: 'src/store/node/replication/consensus-register.ts',
    find: '(this.#store.getNewest(key)?.value ?? null) === null',
    replace: 'this.#store.getNewest(key)?.value === null',
    breaks: 'deleting a key that never existed leaves a promise',
  },
  {
    name: 'settled-writes-kept',
    file: 'src/store/node/replication/lineage.ts',
    find: 'return hasToken || !isOwn ||',
    replace: 'return hasToken || isOwn || !isOwn ||',
    breaks: 'overwriting a key fills its lineage with writes that nobody looks for',
  },
];
