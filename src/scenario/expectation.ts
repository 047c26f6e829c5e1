/** The checkers (functions that judge a finished run) that a scenario's `expect` section can name. */
import { WORKLOAD_NAMES, type WorkloadName } from './maelstrom/call-workload.ts';

/** One entry of `expect`: the verdict that a checker must reach. */
export interface Expectation {
  readonly checker: CheckerName;
  /**
   * Usually `holds` or `broken`. For `register` it can be the strongest consistency model that must hold, for
   * `availability` a minimum fraction, and for `staleness` a bound such as `at most 100 ticks`.
   */
  readonly wanted: string;
}

/** All checkers by their names in scenario files, with what each verifies, for help and docs. */
export const CHECKER_MEANINGS = {
  'acknowledged-writes': 'an acknowledged write is never lost',
  'no-fabricated-value': 'only values that were written are read or stored',
  'no-resurrection': 'a deleted value is not resurrected',
  'unique-versions': 'no two writes of a key share a version',
  'one-outcome': 'each operation has one result, and no replica applied a write that failed',
  'quorum-arithmetic': 'an operation succeeds only after a quorum of replicas has replied',
  'quorum-reads': 'no read misses an acknowledged write, unless a quorum of its replicas has failed',
  'all-answered':
    'a node that stays up answers every operation, if only with a failure; undecided if none succeeds',
  'expected-reads': 'a read returns the value that the scenario expects',
  'expected-answers': 'an operation gets the answer that the scenario states, by its deadline',
  'exact-replicas': 'at the end each key is on its N replicas and nowhere else',
  'ring-agreement':
    'at the end all running nodes of a cluster see the same members, and none of another cluster',
  'agreed-ring':
    'with the setting agreedRing, each epoch of the ring is decided once; at the end all running owners are in the same epoch, and no change is pending',
  'detector-completeness': 'a node that stays down is removed by all running nodes',
  'detector-accuracy':
    'a node that is up and reachable is not removed; random loss excuses a removal only if a quarter of the packets from or to one of the two nodes was lost during the silence',
  'minimal-movement': 'when members change, only records whose replicas change are moved',
  expiry:
    'no live replica and no watcher is left with a value whose time to live has passed; needs clocks that agree. With the setting maxClockSkewTicks, no value expires early either, and only most clocks must be right',
  idempotency:
    'a write that is repeated under its idempotency key is neither applied again nor refused, and no attempt is applied after a refusal',
  'memory-limit':
    'with the setting maxMemoryBytes, the data of a node never passes that limit by more than its reserve, or by more than half after a change of the ring',
  'complete-listings':
    'a page of keys is in order, and has every key of its range that was written and not deleted',
  watches:
    'a watcher sees only changes that are not lost later, in version order per key, and ends with the newest one. For services: watchers see all acknowledged changes once, and in one order',
  'bounded-stall': 'a node that stays up replies to every operation in time, whichever other nodes fail',
  staleness:
    'a read returns nothing older than a write that completed before the read began, or older by a limited time at most',
  convergence: 'after all faults have ended, all replicas of a key have the same version',
  recovery:
    'after all faults have ended, every process runs, and the cluster serves reads and writes again in time',
  'no-panic':
    'no server dies of a panic, a failed assertion, an uncaught exception or a fatal signal; applies to every test with a baseline',
  counters: 'each acknowledged increment counts exactly once, and no failed one counts',
  availability: 'while every key has a majority of replicas without faults, enough operations complete',
  agreement: 'nodes that decide the same question, such as the leader of a term, decide it the same way',
  always: 'every `always` assertion in a service is true each time it is reached',
  clients:
    'every client exits with status 0; applies to clients with a command, and to all if services use `after`',
  races:
    'requests at once end as they would one after the other, and one that is cut off has happened wholly or not at all',
  'no-hang':
    'once the faults have ended, every request is answered, every client ends, and every promise given to `settles` settles; always applies to such promises, and to all if services use `after`',
  exercised: 'every aimed fault happens; if one does not, the run is undecided',
  'fully-simulated': 'no service makes a call that is not simulated; if one does, the run is undecided',
  workload:
    'each kind of operation that a workload on services needs has succeeded; if not, the run is undecided',
  register:
    'each operation takes effect at one moment between its request and its reply, so no read returns an older value after another read, or a completed write, has shown a newer one',
  bank: 'every read of all accounts, and every backup, has the same total',
  'fenced-lock':
    'the tokens of a lock are unique and rise, a stale one is never accepted, and no lease is cut short',
  set: 'no element that was added or read is lost, and a read has no other element and none twice',
  queue: 'every element that was enqueued is dequeued at least once, and no other',
  echo: 'a program replies with what it was sent',
  'unique-ids': 'no identifier is issued twice',
  broadcast: 'in the end every node has every acknowledged message, once',
  'g-set': 'in the end every node has every acknowledged element, once',
  'g-counter': 'in the end every node has the sum of all increments',
  'pn-counter': 'in the end every node has the sum of all increments and decrements',
  'lin-kv': 'each key that programs store is linearizable',
  kafka: 'each offset of a log has one message, and no reader misses any',
  'txn-list-append': 'transactions on lists have the expected isolation level',
  'txn-rw-register': 'transactions on registers have the expected isolation level',
} satisfies Record<string, string> & Record<WorkloadName, string>;

export type CheckerName = keyof typeof CHECKER_MEANINGS;
export const CHECKER_NAMES = Object.keys(CHECKER_MEANINGS) as readonly CheckerName[];

/** The checkers that judge the final reads. They run in every scenario that has a time for recovery. */
export const RECOVERY_CHECKERS: readonly CheckerName[] = ['acknowledged-writes', 'convergence', 'recovery'];

/** As the expectation of a checker that allows it, such as `register`: the system does not promise this. */
export const UNCHECKED = 'unchecked';

/** Checkers that also work for custom protocols. They need only client histories and the events that nodes report. */
export const PROTOCOL_CHECKERS: readonly CheckerName[] = [
  'register',
  'expected-reads',
  'expected-answers',
  'bounded-stall',
  'one-outcome',
  'no-fabricated-value',
  'always',
  'clients',
  'races',
  'no-hang',
  'no-panic',
  'exercised',
  'fully-simulated',
  'workload',
  'agreement',
  'ring-agreement',
  'detector-completeness',
  'detector-accuracy',
  ...WORKLOAD_NAMES,
];

/** Checkers that work for an own node. They need no versions. */
export const OWN_NODE_CHECKERS: readonly CheckerName[] = [
  'all-answered',
  'detector-accuracy',
  'detector-completeness',
  'expected-reads',
  'expected-answers',
  'no-fabricated-value',
  'one-outcome',
  'quorum-arithmetic',
  'quorum-reads',
  'register',
  'ring-agreement',
  'staleness',
];

/** Checkers that always run for the built-in store, whether or not `expect` lists them. */
export const REQUIRED_STORE_CHECKERS: readonly CheckerName[] = [
  'one-outcome',
  'unique-versions',
  'no-fabricated-value',
  'quorum-arithmetic',
];

/** The time for recovery, unless the scenario gives one or the failover is slow. */
export const DEFAULT_RECOVERY_TICKS = 60_000;

/** Whether the replicas of each key must be equal at the end of the run. */
export function expectsEqualReplicas(expectations: readonly Expectation[]): boolean {
  return expectations.some(
    ({ checker, wanted }) =>
      (checker === 'convergence' || checker === 'exact-replicas') && wanted === 'holds',
  );
}
