import type { Mutant } from './mutant.ts';

/** Bugs that show when the first attempt of a write arrives after its retry. */
export const RETRY_MUTANTS: readonly Mutant[] = [
  {
    name: 'retry-refused',
    file: 'src/store/node/replication/plan-ballot.ts',
    find: 'if (isRetry(member)) return { result: FORGOTTEN };',
    replace: '',
    breaks: 'a retry is refused although its first attempt may still apply',
  },
  {
    name: 'retry-mark-dropped',
    file: 'src/store/node/replication/lineage.ts',
    find: 'dropped.filter(isOvertakenEntry)',
    replace: 'dropped.slice(0, 0).filter(isOvertakenEntry)',
    breaks: 'a lineage forgets a write that a retry has applied, so its first attempt applies it again',
  },
];

/** Bugs in how a put goes on after it has met the first ballot of its key. */
export const MOVED_PUT_MUTANTS: readonly Mutant[] = [
  {
    name: 'moved-put-applied-twice',
    file: 'src/store/node/replication/consensus-register.ts',
    find: 'proposal.sent.push({ ballot: sentVersion, version: sentVersion })',
    replace: 'proposal.sent.push()',
    breaks: 'the ballot does not look for the version that some replicas have stored',
  },
];

/** Bugs that show when a plain put outranks the record of a retry. */
export const OUTRANKED_RETRY_MUTANTS: readonly Mutant[] = [
  {
    name: 'ballot-drops-marks',
    file: 'src/store/node/replication/lineage.ts',
    find: 'if (marks.length === 0) return newest;',
    replace: 'if (marks.length >= 0) return newest;',
    breaks: 'a ballot builds on a plain record, without the marks that the other replicas have',
  },
  {
    name: 'repair-drops-marks',
    file: 'src/store/node/replication/cluster-replica.ts',
    find: 'hasMarks(known.storedRecord)',
    replace: 'hasMarks(undefined)',
    breaks: 'repair replaces a record that has the mark of a retry with a plain one',
  },
];
