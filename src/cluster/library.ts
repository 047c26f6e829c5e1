/** `orrery-sim/client`: client for a running cluster. */

export type { Level } from '../base/model/operation.ts';
export type { Coherence } from '../store/node/cache/cache-settings.ts';
export type { Answer } from './client/answer.ts';
export { AtomicError, LockLostError } from './client/atomic-request.ts';
export type { CacheOptions, CacheStats } from './client/cache.ts';
export { Client, type ReadAnswer, type ReadOptions, type WriteOptions } from './client/client.ts';
export {
  type Advice,
  OptionsError,
  type Outcome,
  RefusedError,
  UnansweredError,
  UnreachableError,
} from './client/errors.ts';
export type { Change } from './client/events.ts';
export type { ListEntry } from './client/key-page.ts';
export type { Lease } from './client/lease.ts';
export { type DeletePrefixAnswer, type ListOptions, ListRefusedError } from './client/list.ts';
export type { LockHolder, LockOptions } from './client/lock.ts';
export type { ClientOptions } from './client/options.ts';
export type { Transaction, TransactionRequest, TransactOptions } from './client/transaction.ts';
export { type Watched, type WatchOptions, WatchRefusedError } from './client/watch.ts';
