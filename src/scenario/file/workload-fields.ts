import { boolean, duration, durationOrZero, integer, LEVELS, oneOf, share, text, tick } from './scalars.ts';
import { objectOf, optional } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

/** The schema of `workload.watch`: clients that subscribe to changes of keys. */
const watchField = withCheck(
  objectOf({
    watchers: optional(integer(1, 1000), 'number of watchers', 1),
    prefix: optional(text(1024, 0), 'prefix of the keys to watch; by default k, all keys of the workload'),
    key: optional(text(1024, 1), 'single key to watch'),
    room: optional(integer(1, 1_000_000), 'events that a watcher accepts at once', 16),
    think: optional(durationOrZero, 'ticks that it needs for each', 1),
  }),
  ({ prefix, key }, reportError) => {
    if (prefix !== undefined && key !== undefined)
      reportError(['key'], 'prefix and key in one watch', 'one of them');
  },
);

/**
 * The schema of a scenario file's `workload` section, which configures the simulated clients of the store.
 * `planWorkload` fills in the defaults that depend on the profile.
 */
export const workloadField = withCheck(
  objectOf({
    kind: optional(
      oneOf(['registers', 'crud', 'hot-key', 'zipf', 'sequential', 'mixed', 'churn', 'cas', 'counters']),
      'registers: reads and writes; crud: create, read, update, delete; hot-key: nearly all on one key; zipf: keys by Zipf’s law; sequential: one key after the other; mixed: both in turn; churn: keys that are created and deleted; cas: compare-and-set; counters: increments by compare-and-set',
      'registers',
    ),
    clients: optional(integer(1, 1000), 'number of clients', 3),
    keys: optional(integer(1, 100_000), 'number of keys: k0, k1 …', 4),
    operations: optional(integer(1, 10_000_000), 'number of operations of all clients together', 300),
    reads: optional(share, 'share of reads', '1/2'),
    batch: optional(integer(1, 1000), 'operations that a client sends at once, on as many keys'),
    lists: optional(share, 'share of operations that list a page of keys'),
    start: optional(tick, 'time of the first operation; 300 by default, 50 in profile classic, 5000 in lan'),
    think: optional(
      durationOrZero,
      'closed loop: ticks from an answer to the next request of the client; 10 by default',
    ),
    every: optional(
      duration,
      'open loop: ticks between two requests of a client, which skips one while it waits for an answer',
    ),
    timeout: optional(duration, 'timeout of a request; 300 by default, 40 in profile classic'),
    retries: optional(integer(0, 1000), 'retries after a definite failure', 0),
    coordinator: optional(
      oneOf(['any', 'one', 'owner']),
      'node that a client asks; any: a random one that is up; one: always the same; owner: one for each key',
      'any',
    ),
    watch: optional(watchField, 'clients that watch changes'),
    level: optional(oneOf(LEVELS), 'consistency level of their operations; that of the cluster by default'),
    conditions: optional(
      oneOf(LEVELS),
      'consistency level of conditional writes, always cas over HTTP; level by default',
    ),
    ttl: optional(duration, 'time to live of half of all written values'),
    singleWriter: optional(boolean, 'each key is written by one client only', false),
  }),
  (values, reportError) => {
    const { batch = 1 } = values;
    if (batch > values.keys)
      reportError(['batch'], `${batch} keys at once of ${values.keys}`, `at most keys, ${values.keys}`);
    if (batch > 1 && values.kind === 'counters')
      reportError(
        ['batch'],
        'counters that are incremented together',
        'one at a time: a client goes on from what it read',
      );
    if (batch > 1 && values.coordinator === 'owner')
      reportError(['batch'], 'keys of several owners at once', 'coordinator any or one beside a batch');
    if (values.think !== undefined && values.every !== undefined) {
      reportError(
        ['every'],
        'think and every in one workload',
        'think for a closed loop, or every for an open one',
      );
    }
  },
);
