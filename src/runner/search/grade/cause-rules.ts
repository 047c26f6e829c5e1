/** The causes that `grade` tells apart, and the rules that name them. */

import type { Miss } from '../../explain/trail/disagreement.ts';
import type { Loss } from './last-copy.ts';

/** By the ID of the cause. The next grading reads these IDs from a file. */
export const SUMMARIES = {
  memory: 'the data is only in memory, so it is gone when all hosts stop',
  unsynced: 'a write is acknowledged before it is synced, so a power failure loses it',
  'partly-synced': 'only some hosts sync a write before it is acknowledged, and a power failure loses it',
  'file-lost': 'a write is synced, but a power failure loses the file that holds it',
  removed: 'a file with an acknowledged write is cut, replaced or deleted, and no other copy lasts',
  unreplicated: 'a write is acknowledged before a second host has it, and is then lost',
  unwritten: 'an acknowledged write is not seen in any file, and is lost when its hosts restart',
  unrestored: 'an acknowledged write reaches a file, but is missing after a restart',
  'change-lost':
    'an acknowledged write stays in a file, but a power failure loses another change from that time',
  stranded: 'an acknowledged write is missing, and a host that has it in a file does not start again',
  dropped: 'the hosts drop or overwrite an acknowledged write while they keep running',
  undeleted: 'a deleted key comes back',
  clock: 'a wrong clock makes the store lose acknowledged writes',
  full: 'a write is acknowledged while a disk is full, and is then lost',
  'lost-disk': 'acknowledged writes do not survive the loss of a disk',
  lost: 'an acknowledged write is lost',
  register: 'a read does not return the latest value of its key',
  'clock-read': 'a wrong clock makes reads stale',
  'lost-disk-read': 'reads are stale after the loss of a disk',
  convergence: 'the hosts end up with different values, and nothing repairs that',
  'convergence:unreceived': 'a host never receives a write, and nothing brings it up to date',
  'convergence:unapplied': 'a host receives a write, but does not apply it',
  'convergence:reordered':
    'the hosts apply two writes of a key in different orders, and keep different values',
  'convergence:lost': 'a host loses a write that it had, and does not get it back from the others',
};

export type CauseId = keyof typeof SUMMARIES;

export interface Evidence extends Loss {
  /** Set if the run had only this fault. Both break stores that survive all others. */
  readonly harm?: 'clock' | 'lost-disk' | undefined;
  /** Whether reads lag even in the baseline. */
  readonly lags?: boolean | undefined;
  /** Whether all hosts of a store without files were down at once after the write. */
  readonly isWiped?: boolean;
  /** Whether a disk was full during the write. */
  readonly wasFull?: boolean;
  /** Names the calls on files that a power failure has lost, if the failure depends on them. */
  readonly lostCalls?: string | undefined;
  /** Why a host lacks a write that others have. */
  readonly miss?: Miss['kind'] | undefined;
}

type Rule = readonly [cause: CauseId, applies: (evidence: Evidence) => boolean | undefined];

const isDropped: Rule[1] = ({ fate, wasMissed, lags }) => fate === 'running' || (wasMissed && !lags);

/** By checker. The first rule that applies names the cause. */
const RULES: Readonly<Record<string, readonly Rule[]>> = {
  'acknowledged-writes': [
    ['stranded', ({ isStranded, isWiped }) => isStranded && !isWiped],
    ['clock', ({ harm }) => harm === 'clock'],
    ['lost-disk', ({ harm }) => harm === 'lost-disk'],
    ['memory', (evidence) => evidence.isWiped && !isDropped(evidence)],
    ['unsynced', ({ files, fate }) => (files ?? fate) === 'unsynced'],
    ['partly-synced', ({ files }) => files === 'partly-synced'],
    ['file-lost', ({ files }) => files === 'dropped'],
    ['full', ({ wasFull }) => wasFull],
    ['dropped', isDropped],
    ['removed', ({ files }) => files === 'removed'],
    ['change-lost', ({ files, lostCalls }) => files === 'kept' && lostCalls !== undefined],
    ['unrestored', ({ files }) => files === 'kept'],
    ['unreplicated', ({ fate }) => fate === 'unreplicated' || fate === 'running-alone'],
    ['unwritten', ({ fate }) => fate === 'in-memory' || fate === 'some-in-memory'],
    ['undeleted', ({ fate }) => fate === 'undeleted'],
    ['lost', () => true],
  ],
  register: [
    ['clock-read', ({ harm }) => harm === 'clock'],
    ['lost-disk-read', ({ harm }) => harm === 'lost-disk'],
    ['register', () => true],
  ],
  convergence: [
    ['convergence:unreceived', ({ miss }) => miss === 'unreceived'],
    ['convergence:unapplied', ({ miss }) => miss === 'unapplied'],
    ['convergence:reordered', ({ miss }) => miss === 'reordered'],
    ['convergence:lost', ({ miss }) => miss === 'lost'],
    ['convergence', () => true],
  ],
};

export function nameCause(checker: string, evidence: Evidence): CauseId | undefined {
  return RULES[checker]?.find(([, applies]) => applies(evidence))?.[0];
}
