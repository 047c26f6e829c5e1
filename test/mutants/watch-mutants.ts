import type { Mutant } from './mutant.ts';

/** Bugs in watches. */
export const WATCH_MUTANTS: readonly Mutant[] = [
  {
    name: 'watch-believes-one',
    file: 'src/store/node/watch/quorum-poll.ts',
    find: '      if (!poll.keyQuorum.isReachedBy(agreeingReplicas)) continue;\n',
    replace: '',
    breaks: 'a watch reports what a single replica holds',
  },
  {
    name: 'watch-asks-once',
    file: 'src/store/node/watch/watch.ts',
    find: 'for (const member of this.#view.members) this.#membersToFollow.add(member as NodeId);',
    replace:
      'for (const member of this.#view.members) if (!this.#cursors.has(member as NodeId)) this.#membersToFollow.add(member as NodeId);',
    breaks: 'a watch does not repeat a lost request, and hears no more from that member',
  },
  {
    name: 'watch-gives-up-on-keys',
    file: 'src/store/node/watch/watch.ts',
    find: 'if (!this.#changedKeys.has(key)) this.#unconfirmedKeys.add(key);',
    replace: 'void key;',
    breaks: 'a watch never polls a key again on which no quorum agreed',
  },
];
