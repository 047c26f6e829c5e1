import type { Mutant } from './mutant.ts';

/** Mistakes in what a node still knows when it starts again. */
export const DURABILITY_MUTANTS: readonly Mutant[] = [
  {
    name: 'acknowledged-before-durable',
    file: 'src/core/durability/write-ahead-log.ts',
    find: 'if (this.#unsynced.length === 0 || ',
    replace: 'if (true || ',
    breaks: 'a replica acknowledges what a crash still takes away',
  },
  {
    name: 'log-not-read',
    file: 'src/core/durability/write-ahead-log.ts',
    find: 'for (const entry of recovered.entries) this.state.apply(entry);',
    replace: '',
    breaks: 'a node starts again with an empty store',
  },
  {
    name: 'snapshot-covers-the-unsynced',
    file: 'src/core/durability/write-ahead-log.ts',
    find: 'const upTo = this.durableLength;',
    replace: 'const upTo = this.#nextIndex;',
    breaks: 'a snapshot stands for entries that it does not have',
  },
  {
    name: 'life-left-out-of-version',
    file: 'src/core/node-parts.ts',
    find: 'settings.versionNamesLife ? incarnation : 1',
    replace: '1',
    breaks: 'a coordinator that lost unsynced writes issues their versions again',
  },
  {
    name: 'members-not-remembered',
    file: 'src/core/node-parts.ts',
    find: 'settings.rememberMembers ? log.state.members : []',
    replace: '[]',
    breaks: 'a node that starts again takes those it has met since for the whole ring',
  },
  {
    name: 'restarts-not-fenced',
    file: 'src/core/message-router.ts',
    find: '(findTargetIncarnation(targets, this.#id) ?? this.#incarnation) === this.#incarnation',
    replace: 'true',
    breaks: 'a write that was meant for a replica’s earlier life is judged by its next one',
  },
  {
    name: 'refusal-not-remembered',
    file: 'src/core/replication/replica.ts',
    find: 'this.#refusals.find(record) ?? judge(message, knownVersions);',
    replace: 'judge(message, knownVersions);',
    breaks: 'a replica takes the second copy of a write that it has refused',
  },
  {
    name: 'rot-vouched-for',
    file: 'src/core/durability/relearning.ts',
    find: 'if (lostKeys.size === 0 || !this.#settings.vouchForWhole) return true;',
    replace: 'return true;',
    breaks: 'a replica whose disk lost entries answers as if nothing had been written',
  },
  {
    name: 'relearnt-from-one',
    file: 'src/core/durability/relearning.ts',
    find: 'return finishedCount > replicas.length - this.#view.quorum;',
    replace: 'return finishedCount > 0;',
    breaks: 'a replica whose disk lost entries believes the first who tells it something',
  },
  {
    name: 'relearnt-page-not-held',
    file: 'src/core/durability/relearning.ts',
    find: 'if (missingEntries.length > 0) {',
    replace: 'if (false) {',
    breaks:
      'a replica whose disk lost entries takes names for records: it vouches for what it has only heard of',
  },
  {
    name: 'relearnt-without-comparing',
    file: 'src/core/durability/relearning.ts',
    find: ' && this.#hasCompared(member);',
    replace: ';',
    breaks: 'a replica whose disk lost a deletion keeps what the others have purged',
  },
];
