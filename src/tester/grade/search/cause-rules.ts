/** The causes that `grade` tells apart, and the rules that name them. */

import type { Miss } from '../../services/explain/trail/disagreement.ts';
import type { Loss } from './last-copy.ts';

/** By the ID of the cause, which the next grading reads from a file. Each says what was seen, and not why it happened. */
export const SUMMARIES = {
  memory: 'the data is only in memory, so it is gone when all hosts stop',
  unsynced: 'a write is acknowledged before any copy is synced, and is lost in a power failure',
  'partly-synced': 'a write is acknowledged when only some hosts have synced it, and is then lost',
  'file-lost': 'an acknowledged write is lost: it was synced, but a power failure still drops it from a file',
  removed: 'an acknowledged write is lost: a file that holds it is truncated, replaced or deleted',
  unreplicated: 'a write is acknowledged before it is seen on a second host, and is then lost',
  unwritten: 'an acknowledged write is not seen in any file, and is lost when its hosts restart',
  unrestored: 'an acknowledged write is lost',
  'change-lost': 'an acknowledged write is lost in a power failure that drops another change',
  stranded: 'an acknowledged write is missing, and a host that has it in a file does not start again',
  dropped: 'an acknowledged write is lost while its hosts keep running',
  undeleted: 'a deleted key comes back',
  clock: 'an acknowledged write is lost in a run with a wrong clock',
  full: 'a write is acknowledged while a disk is full, and is then lost',
  'lost-disk': 'an acknowledged write is lost in a run that loses a disk',
  lost: 'an acknowledged write is lost',
  register: 'a read does not return the latest value of its key',
  'clock-read': 'reads are stale in a run with a wrong clock',
  'lost-disk-read': 'reads are stale after the loss of a disk',
  convergence: 'the hosts end up with different values',
  'convergence:state': 'the hosts end up with different states',
  'convergence:unreceived': 'the hosts disagree: one was never seen to receive a write',
  'convergence:unapplied': 'the hosts disagree: one receives a write, but does not serve it',
  'convergence:reordered': 'the hosts disagree: one receives two writes of a key in another order',
  'convergence:lost': 'the hosts disagree: one had a write, but does not serve it in the end',
};

export const UNACKNOWLEDGED = 'the hosts disagree about a write that was never acknowledged';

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
  /** Whether a rerun has passed in which a lost change survives. */
  readonly hasCure?: boolean | undefined;
  /** Whether the outputs of `state` differ. */
  readonly isOfStates?: boolean;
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
    ['change-lost', ({ files, hasCure }) => files === 'kept' && hasCure],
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
    ['convergence:state', ({ isOfStates }) => isOfStates],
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
