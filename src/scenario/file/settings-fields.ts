/** The schema of `settings` in a scenario file: the range and a line of help for each setting of the store. */
import * as v from 'valibot';
import type { Settings } from '../../core/settings.ts';
import type { SettingsOverrides } from '../scenario.ts';
import { integer, LEVELS, oneOf, text } from './scalars.ts';
import { objectOf, optional, scalar } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

const ticks = (min: number) => integer(min, 1_000_000, ' of ticks');
/** The parser keeps a number with a fraction as its text. */
const multiplier = scalar<number>(
  (input) => {
    const value = typeof input === 'number' || typeof input === 'string' ? Number(input) : Number.NaN;
    return value >= 0.5 && value <= 1000 ? value : undefined;
  },
  { allowed: 'a number from 0.5 to 1000', json: { type: 'number', minimum: 0.5, maximum: 1000 } },
);
const flag = scalar<boolean>((input) => ON_OFF.get(input), {
  allowed: 'on or off',
  json: { enum: ['on', 'off', 1, 0, true, false] },
});
const ON_OFF = new Map<unknown, boolean>([
  ['on', true],
  ['off', false],
  [true, true],
  [false, false],
  [1, true],
  [0, false],
]);

const FIELDS = {
  gossipIntervalTicks: optional(ticks(1), 'time between two rounds of gossip of one node'),
  gossipFanout: optional(integer(1, 100), 'nodes that a node gossips to in one round'),
  suspectAfterTicks: optional(ticks(1), 'silence after which a member is suspected'),
  suspectBySending: optional(
    flag,
    'silence counts from when the newest heartbeat was sent, not from when it was received',
  ),
  removeAfterTicks: optional(
    ticks(1),
    'silence after which a member is removed, counted from its last heartbeat',
  ),
  joinRetryTicks: optional(ticks(1), 'time until a join request is repeated'),
  replicas: optional(integer(1, 100), 'replication factor N'),
  quorum: optional(integer(1, 100), 'quorum: replicas that a write (W) and a read (R) need'),
  operationTimeoutTicks: optional(ticks(1), 'timeout of an operation at its coordinator'),
  tokensPerNode: optional(integer(1, 4096), 'virtual nodes (tokens) of each node on the ring'),
  stabilizeDelayTicks: optional(
    ticks(1),
    'stabilization: time from a change of the ring to the first offer of records',
  ),
  stabilizeStaggerTicks: optional(
    ticks(1),
    'stabilization: head start of each surviving replica over the next',
  ),
  offerRetryTicks: optional(ticks(1), 'stabilization: time until an unanswered offer is repeated'),
  knockEveryRounds: optional(
    integer(0, 1000),
    'rounds of gossip between two messages to a removed member; 0: none',
  ),
  detector: optional(
    oneOf(['heartbeat', 'swim', 'waves']),
    'failure detector; waves assumes that all clocks agree and that no host restarts',
  ),
  cluster: optional(text(64, 1), 'name of the cluster; nodes with another name are refused'),
  probeIntervalTicks: optional(ticks(1), 'swim: time of a round, in which a node probes one member'),
  probeTimeoutTicks: optional(ticks(1), 'swim: time until other members are asked to probe a silent one'),
  probeInStep: optional(flag, 'swim: each member is probed by one other in each round; needs equal clocks'),
  indirectProbes: optional(integer(0, 100), 'swim: members that are asked to probe a silent one'),
  suspicionMultiplier: optional(multiplier, 'swim: fewest rounds in which a suspected member may refute'),
  suspicionMaxMultiplier: optional(
    integer(1, 1000),
    'swim: times as many rounds while nobody else suspects it',
  ),
  suspicionConfirmations: optional(
    integer(0, 100),
    'swim: other members that must suspect it until it has the fewest',
  ),
  healthLimit: optional(integer(0, 100), 'swim: how much slower a node that doubts itself may probe'),
  rumourMultiplier: optional(
    integer(1, 100),
    'swim: how often each rumour is sent, times log2 of the members',
  ),
  rumourIntervalTicks: optional(ticks(1), 'swim: time between two messages that carry only rumours'),
  introductionTicks: optional(
    ticks(0),
    'swim: time between two questions to an introducer about new members; 0: they are gossiped like all news',
  ),
  rumoursPerMessage: optional(integer(1, 1000), 'swim: most rumours in a message'),
  exchangeIntervalTicks: optional(ticks(1), 'swim: time between two full exchanges of a node with another'),
  forgetAfterTicks: optional(
    integer(1, 1_000_000_000, ' of ticks'),
    'swim: time for which a removed member is remembered',
  ),
  watchIntervalTicks: optional(ticks(1), 'time until a watch asks a silent member again'),
  watchMemoryKeys: optional(integer(0, 1_000_000), 'keys of which a watch remembers what it has reported'),
  antiEntropyIntervalTicks: optional(
    ticks(0),
    'anti-entropy: time in which a node compares its data with every other member; 0: never',
  ),
  hintLifeTicks: optional(
    ticks(0),
    'longest life of a hint, and shortest of a tombstone; 0: no hints, and tombstones stay',
  ),
  purgeCompares: optional(flag, 'purge a tombstone once all owners have it, not once it is old'),
  purgeFloor: optional(flag, 'refuse records that were purged'),
  readCountsAnswers: optional(flag, 'count replicas that have no value in the quorum of a read'),
  judgeByQuorum: optional(
    flag,
    'create, update and delete ask a quorum whether the key exists, and then write',
  ),
  readWriteBack: optional(flag, 'read repair before the answer: a quorum holds what a read returns'),
  agreedRing: optional(flag, 'agree on the owners of the ring by consensus, epoch by epoch'),
  ringIntervalTicks: optional(ticks(1), 'time between two messages of a node about the epoch of the ring'),
  evictAfterTicks: optional(
    ticks(0),
    'absence after which an owner is removed from the agreed ring; 0: never',
  ),
  joinPatienceTicks: optional(
    ticks(1),
    'absence of a joining node after which its change of the ring is undone',
  ),
  expectedOwners: optional(
    integer(1, 10_000),
    'nodes that a new ring needs, with those that are joining, before it accepts writes',
  ),
  offersAtOnce: optional(integer(1, 0x7fff_ffff), 'records offered to one node at once'),
  fenceEpochs: optional(flag, 'refuse requests of an earlier epoch of the ring'),
  jointQuorums: optional(
    flag,
    'while the ring changes, require quorums of both rings, not of the next one alone',
  ),
  countOldOwners: optional(flag, 'a change of the ring waits until enough old owners have handed over'),
  discardWhenOut: optional(flag, 'a node that lost ownership discards its data'),
  level: optional(oneOf(LEVELS), 'consistency level of operations that name none'),
  readAsksAll: optional(flag, 'a read asks all replicas at once, not only as many as must answer'),
  nextReplicaTicks: optional(ticks(1), 'time until a read asks more replicas'),
  ballotPatienceTicks: optional(ticks(1), 'timeout of a ballot of the consensus register'),
  ballotBackoffTicks: optional(
    integer(1, 10_000, ' of ticks'),
    'longest pause after a lost ballot, doubled up to four times',
  ),
  lineageLength: optional(integer(0, 1000), 'requests that a record of the consensus register remembers'),
  keepPromises: optional(flag, 'a replica refuses ballots below its promise'),
  snapshotAfterEntries: optional(
    integer(0, 1_000_000),
    'longest log without a snapshot, in entries; 0: no snapshots',
  ),
  snapshotGrowth: optional(integer(1, 1000), 'growth of a log since its last snapshot that causes the next'),
  rememberMembers: optional(flag, 'a restarted node continues with the ring that it last knew'),
  excuseByOwnLag: optional(flag, 'a node that was paused does not take that time for the silence of others'),
  fenceRestarts: optional(flag, 'a replica ignores writes that are addressed to its previous incarnation'),
  versionNamesLife: optional(flag, 'a version names the incarnation of its writer'),
  versionsByClock: optional(flag, "versions are timestamps of the coordinator's clock (last write wins)"),
  hintBytes: optional(integer(0, 1_099_511_627_776), 'most bytes of hints that a node keeps'),
  hintReplayTicks: optional(ticks(1), 'time between two batches of hints for one owner'),
  cacheCoherence: optional(
    oneOf(['off', 'ttl', 'validate', 'invalidate', 'update', 'lease']),
    'how copies at coordinators are kept coherent',
  ),
  cachePrefetch: optional(
    oneOf(['none', 'sequential', 'refresh-ahead', 'successors', 'warm-start']),
    'what a coordinator prefetches',
  ),
  cacheEntries: optional(integer(1, 10_000_000), 'most copies at a coordinator'),
  cacheBytes: optional(integer(1, 1_099_511_627_776), 'most bytes of their keys and values'),
  cacheTtlTicks: optional(ticks(1), 'time for which a copy may be used without a lease'),
  leaseTicks: optional(ticks(1), 'time for which a copy may be used with a lease'),
  leaseMarginTicks: optional(
    ticks(0),
    'additional time that a replica waits for a lease to end, for clocks that drift',
  ),
  capacityEntries: optional(
    integer(0, 10_000_000),
    'most values of a replica, which evicts the least recently used; 0: no limit',
  ),
  capacityBytes: optional(integer(0, 1_099_511_627_776), 'most bytes of their keys and values; 0: no limit'),
  prefetchDepth: optional(integer(1, 64), 'keys that are prefetched after one that is read'),
  countHints: optional(flag, 'hints count in the quorum of every write, not only of a sloppy one'),
  vouchForWhole: optional(
    flag,
    'a replica whose disk lost entries is silent until it has learned them again',
  ),
  acknowledgeDurable: optional(flag, 'a replica acknowledges a write only when it is durable'),
} satisfies Readonly<Record<keyof Settings, unknown>>;

/** Settings that override those of the profile. The unit is in the name. */
export const settingsField = v.pipe(
  withCheck(objectOf(FIELDS), (values, reportMistake) => {
    const { suspectAfterTicks, removeAfterTicks } = values;
    if (
      suspectAfterTicks !== undefined &&
      removeAfterTicks !== undefined &&
      removeAfterTicks < suspectAfterTicks
    ) {
      const problem = `members are removed after ${removeAfterTicks} ticks, before they are suspected`;
      reportMistake(['removeAfterTicks'], problem, `at least suspectAfterTicks, ${suspectAfterTicks}`);
    }
  }),
  v.transform((values) => values as SettingsOverrides),
);
