import test from 'ava';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../../src/base/model/guarantees.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareArbitrary } from '../models/compare-verdicts.ts';
import { arbitraryTransactions } from './arbitrary-transactions.ts';
import { hasSnapshots, type MustPrecede } from './every-snapshot.ts';
import { WeakLevels } from './weak-levels.ts';

const inSession: MustPrecede = (a, b) => a.process === b.process && a.call < b.call;
const inRealTime: MustPrecede = (a, b) => (a.return ?? b.call) < b.call;
const ONE_AT_A_TIME = 1;

const ORACLES: Readonly<
  Record<IsolationLevel, (history: readonly ClientOperation[], hasLists: boolean) => boolean>
> = {
  'read-uncommitted': (history, hasLists) => new WeakLevels(history, hasLists).isReadUncommitted(),
  'read-committed': (history, hasLists) => new WeakLevels(history, hasLists).isReadCommitted(),
  'monotonic-atomic-view': (history, hasLists) => new WeakLevels(history, hasLists).isMonotonicAtomicView(),
  'snapshot-isolation': (history) => hasSnapshots(history),
  'strong-session-snapshot-isolation': (history) => hasSnapshots(history, inSession),
  'strong-snapshot-isolation': (history) => hasSnapshots(history, inRealTime),
  'repeatable-read': (history) => hasSnapshots(history, undefined, ONE_AT_A_TIME),
  serializable: (history) => hasSnapshots(history, undefined, ONE_AT_A_TIME),
  'strong-session-serializable': (history) => hasSnapshots(history, inSession, ONE_AT_A_TIME),
  'strong-serializable': (history) => hasSnapshots(history, inRealTime, ONE_AT_A_TIME),
  'strict-serializable': (history) => hasSnapshots(history, inRealTime, ONE_AT_A_TIME),
};

for (const [model, verb] of [
  ['list-append', 'append'],
  ['rw-register', 'w'],
] as const)
  for (const isolation of ISOLATION_LEVELS)
    test(`${model} agrees with the definition of ${isolation} on arbitrary histories`, (t) => {
      const oracle = (history: readonly ClientOperation[]) => ORACLES[isolation](history, verb === 'append');
      compareArbitrary(t, model, () => arbitraryTransactions(verb), oracle, { isolation }, 5);
    });
