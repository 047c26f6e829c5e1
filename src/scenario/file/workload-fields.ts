import {
  findAtomicWorkload,
  isAtomicKind,
  listWrites,
  MAX_OPERATIONS,
  WORKLOAD_KINDS,
  WORKLOADS,
} from '../../sim/workloads/workload-plan.ts';
import type { FieldValues } from '../fields/field-kit.ts';
import {
  boolean,
  consistencyLevel,
  duration,
  durationOrZero,
  integer,
  oneOf,
  share,
  text,
  tick,
} from '../fields/scalars.ts';
import { objectOf, optional } from '../fields/schema-builders.ts';
import { type ReportError, withCheck } from '../fields/with-check.ts';

/** The schema of `workload.watch`: clients that subscribe to changes of keys. */
const watchField = withCheck(
  objectOf({
    watchers: optional(integer(1, 1000), 'number of watchers', 1),
    prefix: optional(text(0, 1024), 'prefix of the keys to watch; by default k, all keys of the workload'),
    key: optional(text(1, 1024), 'single key to watch'),
    room: optional(integer(1, 1_000_000), 'number of events that a watcher can buffer', 16),
    think: optional(durationOrZero, 'time that a watcher takes to process an event', 1),
    reconnect: optional(duration, 'a watcher disconnects after this time, and resumes as much later'),
  }),
  ({ prefix, key }, reportError) => {
    if (prefix !== undefined && key !== undefined)
      reportError(['key'], 'prefix and key exclude each other', 'either prefix or key');
  },
);

const workloadFields = {
  kind: optional(
    oneOf(WORKLOAD_KINDS),
    WORKLOAD_KINDS.map((kind) => `${kind}: ${WORKLOADS[kind].summary}`).join('; '),
    'registers',
  ),
  clients: optional(integer(1, 1000), 'number of clients', 3),
  keys: optional(integer(1, 100_000), 'number of keys: k0, k1 …', 4),
  operations: optional(integer(1, MAX_OPERATIONS), 'number of operations of all clients together', 300),
  reads: optional(share, 'share of reads', '1/2'),
  once: optional(
    share,
    'share of writes that go to a new key, which is never overwritten; 2/3 with rounds, a swarm of services or a crash point',
  ),
  finalReads: optional(
    boolean,
    'read every key at every host after the end; the default for services if the scenario has no end',
  ),
  batch: optional(integer(1, 1000), 'operations per request, each on a different key'),
  lists: optional(share, 'share of operations that list a page of keys'),
  repeats: optional(share, 'share of operations that repeat an acknowledged write under its idempotency key'),
  overtaken: optional(
    share,
    'share of writes or transactions whose retry overtakes the first attempt, by up to timeout',
  ),
  start: optional(
    tick,
    'time of the first operation; 300 by default, 50 in profile classic, 5000 in lan, 0 if time counts from ready',
  ),
  think: optional(durationOrZero, 'closed loop: pause between a reply and the next request; 10 by default'),
  every: optional(
    duration,
    'open loop: interval between the requests of a client; one is skipped while a reply is pending',
  ),
  timeout: optional(duration, 'timeout of a request; 300 by default, 40 in profile classic'),
  retries: optional(integer(0, 1000), 'retries after a definite failure', 0),
  coordinator: optional(
    oneOf(['any', 'one', 'owner', 'running']),
    'node that a client contacts; any: a random live one; one: always the same; owner: a fixed one per key; running: the same until a node stops or starts',
    'any',
  ),
  watch: optional(watchField, 'clients that watch changes'),
  level: optional(consistencyLevel, 'consistency level of operations; defaults to that of the cluster'),
  conditions: optional(
    consistencyLevel,
    'consistency level of conditional writes (the HTTP API always uses cas); defaults to level',
  ),
  ttl: optional(duration, 'time to live of half of all written values; for locks, of a lease'),
  singleWriter: optional(boolean, 'each key is written by one client only', false),
};

type WorkloadValues = FieldValues<typeof workloadFields>;

/**
 * The schema of a scenario file's `workload` section, which configures the simulated clients of the store.
 * `planWorkload` fills in the defaults that depend on the profile.
 */
export function createWorkloadField(extensionFields: object = {}) {
  return withCheck(objectOf({ ...workloadFields, ...extensionFields }), checkWorkload);
}

/** Rejects combinations of fields that the clients cannot carry out. Errors end with what is allowed instead. */
function checkWorkload(workload: WorkloadValues, reportError: ReportError): void {
  const { kind, keys: keyCount, batch: batchSize = 1, coordinator, think, every } = workload;
  checkAtomicWorkload(workload, reportError);
  const rejectBatch = (problem: string, allowed: string) => reportError(['batch'], problem, allowed);
  if (batchSize > keyCount)
    rejectBatch(`a batch of ${batchSize} keys, but there are only ${keyCount}`, `at most ${keyCount}`);
  if (batchSize > 1 && 'increments' in WORKLOADS[kind])
    rejectBatch('counters cannot be batched', 'a batch of 1, since each increment depends on the last read');
  if (batchSize > 1 && coordinator === 'owner')
    rejectBatch('a batch may span the keys of several owners', 'a batch with coordinator any or one');
  for (const field of ['repeats', 'overtaken'] as const)
    if (workload[field] !== undefined && !writesByConsensus(workload))
      reportError(
        [field],
        'only consensus recognizes a repeated write',
        `${field} with level: cas, or with level: linearizable and a kind that has other writes than put`,
      );
  if (think !== undefined && every !== undefined)
    reportError(
      ['every'],
      'think and every exclude each other',
      'think for a closed loop, or every for an open one',
    );
}

/** At level `linearizable`, a put takes no ballot. */
function writesByConsensus({ kind, level }: WorkloadValues): boolean {
  if (isAtomicKind(kind) || level === 'cas') return true;
  return level === 'linearizable' && listWrites(kind).some((write) => write !== 'put');
}

function checkAtomicWorkload(workload: WorkloadValues, reportError: ReportError): void {
  const { kind, keys, coordinator, singleWriter } = workload;
  const atomic = findAtomicWorkload(kind);
  if (atomic === undefined) return;
  const { usesTtl, runsOnStore, maxKeys = Infinity } = atomic;
  const reject = (field: string) =>
    reportError([field], `${field} does not apply to the workload ${kind}`, `a workload without ${field}`);
  for (const field of ['batch', 'lists', 'watch', 'level', 'conditions', 'repeats'] as const)
    if (workload[field] !== undefined) reject(field);
  // The other workloads send no transactions.
  if (!runsOnStore && workload.overtaken !== undefined) reject('overtaken');
  // Only a transaction that may be retried has an idempotency key.
  if (runsOnStore && workload.overtaken !== undefined && workload.retries === 0)
    reportError(['overtaken'], 'without retries, no attempt is overtaken', 'overtaken with retries');
  if (coordinator === 'owner') reject('coordinator');
  if (singleWriter) reject('singleWriter');
  if (!usesTtl && workload.ttl !== undefined) reject('ttl');
  if (keys > maxKeys)
    reportError(['keys'], `the workload ${kind} cannot use ${keys} keys`, `at most ${maxKeys}`);
}
