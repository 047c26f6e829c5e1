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

/** Bugs by which a full cluster stops serving, and does not recover. */
export const FULL_RING_MUTANTS: readonly Mutant[] = [
  {
    name: 'removal-without-room',
    file: 'src/store/node/ownership/headroom.ts',
    find: 'automatic: 0.9',
    replace: 'automatic: 9',
    breaks: 'an absent owner is removed although its keys fill the others',
  },
  {
    name: 'tombstones-prevent-removal',
    file: 'src/store/node/ownership/headroom.ts',
    find: "hasTombstones ? 'usedBytes' : 'liveBytes'",
    replace: "'usedBytes'",
    breaks: 'an absent owner stays because of tombstones, which stay because of it',
  },
  {
    name: 'tombstones-block-handover',
    file: 'src/store/node/memory-policy.ts',
    find: 'liveBytes < liveShare * limitBytes',
    replace: 'Math.max(liveBytes, usedBytes) < Math.min(1, liveShare) * limitBytes',
    breaks: 'a handover waits for memory that only its end can free',
  },
  {
    name: 'stuck-despite-return',
    file: 'src/store/node/ownership/ring-leader.ts',
    find: 'this.#isUp(id)) ? cancelChange(epoch)',
    replace: 'this.#isUp(id) && id < 0) ? cancelChange(epoch)',
    breaks: 'a removal that has run out of memory stays pending after its node has returned',
  },
  {
    name: 'stuck-despite-join',
    file: 'src/store/node/ownership/ring-leader.ts',
    find: 'widenChange(epoch, { join, leave })',
    replace: 'widenChange(epoch, { join: [], leave })',
    breaks: 'no node can join while a removal has run out of memory',
  },
  {
    name: 'surplus-awaits-absent-owner',
    file: 'src/store/node/repair/handover.ts',
    find: 'SURPLUS_SHARE = 0.5',
    replace: 'SURPLUS_SHARE = Infinity',
    breaks: 'a full node keeps the copies that it no longer owns while one of their replicas is absent',
  },
  {
    name: 'hints-fill-node',
    file: 'src/store/node/repair/hinted-handoff.ts',
    find: 'HINT_SHARE = 1 / 16',
    replace: 'HINT_SHARE = 1',
    breaks: 'hints for an absent owner take the memory that writes need',
  },
  {
    name: 'read-repair-dropped',
    file: 'src/store/node/memory-policy.ts',
    find: "return purpose === 'read' &&",
    replace: "return purpose === 'read' && usedBytes < 0 &&",
    breaks: 'a value that only one replica had room for cannot be read there',
  },
  {
    name: 'relearning-awaits-removed-owner',
    file: 'src/store/node/node.ts',
    find: 'parts.relearning.onEpochChanged();',
    replace: '',
    breaks: 'a node that has lost records waits forever for an owner that has been removed',
  },
  {
    name: 'damaged-owner-hands-over',
    file: 'src/store/node/ownership/ownership.ts',
    find: "lostKeys.size > 0 ? 'reported-partly'",
    replace: "lostKeys.size < 0 ? 'reported-partly'",
    breaks:
      'an absent owner with the only copy of a write is removed, since an owner that has lost it counts as finished',
  },
  {
    name: 'promise-blocks-handover',
    file: 'src/store/node/replication/guarded-replica.ts',
    find: 'if (this.#awaitsKeyWithoutQuorum(record.key))',
    replace: 'if (this.#awaitsKeyWithoutQuorum(record.key) && false)',
    breaks: 'a new replica waits for a ballot that needs the lost node',
  },
];
