/** `orrery-sim/client`: client for a running cluster. */

export type { Answer } from '../client/answer.ts';
export type { CacheOptions, CacheStats } from '../client/cache.ts';
/** @deprecated Earlier names of `ReadOptions` and `WriteOptions`. */
export type { Asking, Writing } from '../client/client.ts';
export { Client, type ReadAnswer, type ReadOptions, type WriteOptions } from '../client/client.ts';
export { OptionsError, UnansweredError, UnreachableError } from '../client/errors.ts';
export type { Change } from '../client/events.ts';
export type { ClientOptions } from '../client/options.ts';
export type { Watched } from '../client/watch.ts';
export { WatchRefusedError } from '../client/watch.ts';
