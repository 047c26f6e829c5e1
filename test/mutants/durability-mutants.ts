import type { Mutant } from './mutant.ts';

/** Bugs in the write-ahead log, and in recovery after a restart. */
export const DURABILITY_MUTANTS: readonly Mutant[] = [
  {
    name: 'acknowledged-before-durable',
    file: 'src/store/node/core/replica/record-log.ts',
    find: 'if (this.#unsyncedEntries.length === 0) ',
    replace: 'if (true) ',
    breaks: 'a replica acknowledges a write before it is durable',
  },
  {
    name: 'log-not-read',
    file: 'src/store/node/durability/write-ahead-log.ts',
    find: 'for (const entry of entries) state.apply(entry);',
    replace: '',
    breaks: 'a node restarts with an empty store',
  },
  {
    name: 'snapshot-covers-the-unsynced',
    file: 'src/store/node/durability/write-ahead-log.ts',
    find: 'const upTo = this.durableLength;',
    replace: 'const upTo = this.nextIndex;',
    needsAssertions: true,
    breaks: 'a snapshot replaces entries that it does not contain',
  },
  {
    name: 'life-left-out-of-version',
    file: 'src/store/node/node-parts.ts',
    find: 'settings.versionNamesLife ? incarnation : 1',
    replace: '1',
    breaks: 'a coordinator that lost unsynced writes issues their versions again',
  },
  {
    name: 'members-not-remembered',
    file: 'src/store/node/node-parts.ts',
    find: 'settings.rememberMembers ? log.state.members : []',
    replace: '[...log.state.members].slice(0, 0)',
    breaks: 'a restarted node takes the first members that it meets for the whole ring',
  },
  {
    name: 'restarts-not-fenced',
    file: 'src/store/node/replication/guarded-replica.ts',
    find: 'findTargetIncarnation(message, id) ?? incarnation;',
    replace: 'incarnation;',
    breaks: 'a replica judges a write that was addressed to its previous incarnation',
  },
  {
    name: 'refusal-not-remembered',
    file: 'src/store/node/core/replica/replica.ts',
    find: 'this.#refusals.find(record) ?? this.judge(',
    replace: 'this.judge(',
    breaks: 'a replica applies the duplicate of a write that it has refused',
  },
  {
    name: 'rot-vouched-for',
    file: 'src/store/node/durability/relearning.ts',
    find: 'if (this.canAnswerForAll) return true;',
    replace: 'return true;',
    breaks: 'a replica whose disk lost entries answers as if nothing had been written',
  },
  {
    name: 'relearnt-from-one',
    file: 'src/store/node/durability/relearning.ts',
    find: "return finishedCount > replicas.length - this.#view.countNeeded('write');",
    replace: 'return finishedCount > 0;',
    breaks: 'a replica whose disk lost entries serves again after the report of a single peer',
  },
  {
    name: 'relearnt-page-not-held',
    file: 'src/store/node/durability/relearning.ts',
    find: 'if (missingEntries.length > 0) {',
    replace: 'if (missingEntries.length < 0) {',
    breaks:
      'a replica whose disk lost entries serves again before it has received the records that peers listed',
  },
  {
    name: 'relearnt-without-comparing',
    file: 'src/store/node/durability/relearning.ts',
    find: ' && this.#hasFinishedAntiEntropy(peer);',
    replace: ';',
    breaks: 'a replica whose disk lost a deletion keeps what the others have purged',
  },
];
