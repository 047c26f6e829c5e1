/** The schema of a scenario file's `settings` section: the valid range and help text of each setting of the store. */
import * as v from 'valibot';
import type { Settings } from '../../core/settings.ts';
import type { SettingsOverrides } from '../scenario.ts';
import { integer, LEVELS, oneOf, text } from './scalars.ts';
import { objectOf, optional, scalar } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

const TEBIBYTE = 1_099_511_627_776;
const MAX_INT32 = 0x7fff_ffff;

const ticks = (min: number) => integer(min, 1_000_000, 'ticks');
/** A decimal number. The YAML reader passes non-integers as strings. */
const multiplier = scalar<number>(
  (input) => {
    const value = typeof input === 'number' || typeof input === 'string' ? Number(input) : Number.NaN;
    return value >= 0.5 && value <= 1000 ? value : undefined;
  },
  { allowed: 'a number from 0.5 to 1000', json: { type: 'number', minimum: 0.5, maximum: 1000 } },
);
const ON_OFF_VALUES = new Map<unknown, boolean>([
  ['on', true],
  ['off', false],
  [true, true],
  [false, false],
  [1, true],
  [0, false],
]);
const onOff = scalar<boolean>((input) => ON_OFF_VALUES.get(input), {
  allowed: 'on or off',
  json: { enum: ['on', 'off', 1, 0, true, false] },
});

const FIELDS = {
  gossipIntervalTicks: optional(ticks(1), 'interval between the gossip rounds of a node'),
  gossipFanout: optional(integer(1, 100), 'nodes that a node gossips to in one round'),
  suspectAfterTicks: optional(ticks(1), 'silence after which a member is suspected'),
  suspectBySending: optional(
    onOff,
    'silence counts from when the newest heartbeat was sent, not from when it was received',
  ),
  removeAfterTicks: optional(
    ticks(1),
    'silence after which a member is removed, counted from its last heartbeat',
  ),
  joinRetryTicks: optional(ticks(1), 'retry interval of a join request'),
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
    'stabilization: delay between the offers of successive surviving replicas',
  ),
  offerRetryTicks: optional(ticks(1), 'stabilization: retry interval of an unanswered offer'),
  knockEveryRounds: optional(
    integer(0, 1000),
    'gossip rounds between attempts to contact a removed member; 0: never',
  ),
  detector: optional(
    oneOf(['heartbeat', 'swim', 'waves']),
    'failure detector; waves assumes that all clocks agree and that no host restarts',
  ),
  cluster: optional(text(64, 1), 'name of the cluster; nodes with another name are refused'),
  probeIntervalTicks: optional(ticks(1), 'swim: length of a round; a node probes one member per round'),
  probeTimeoutTicks: optional(ticks(1), 'swim: timeout of a direct probe, before indirect probes are sent'),
  probeInStep: optional(onOff, 'swim: each member is probed by one other in each round; needs equal clocks'),
  indirectProbes: optional(integer(0, 100), 'swim: number of members asked to probe indirectly'),
  suspicionMultiplier: optional(multiplier, 'swim: minimum suspicion timeout, in rounds'),
  suspicionMaxMultiplier: optional(
    integer(1, 1000),
    'swim: maximum suspicion timeout, as a multiple of the minimum',
  ),
  suspicionConfirmations: optional(
    integer(0, 100),
    'swim: confirmations that reduce the suspicion timeout to its minimum',
  ),
  healthLimit: optional(
    integer(0, 100),
    'swim: maximum local health score; probe intervals grow by a factor of 1 + score',
  ),
  rumourMultiplier: optional(
    integer(1, 100),
    'swim: each rumour is sent this many times log2 of the number of members',
  ),
  rumourIntervalTicks: optional(ticks(1), 'swim: interval between messages that carry only rumours'),
  introductionTicks: optional(
    ticks(0),
    'swim: interval for polling an introducer for new members; 0: rely on gossip',
  ),
  rumoursPerMessage: optional(integer(1, 1000), 'swim: maximum number of rumours per message'),
  exchangeIntervalTicks: optional(ticks(1), 'swim: interval between the full state exchanges of a node'),
  forgetAfterTicks: optional(
    integer(1, 1_000_000_000, 'ticks'),
    'swim: how long a removed member is remembered',
  ),
  watchIntervalTicks: optional(ticks(1), 'interval at which a watch polls a silent member'),
  watchMemoryKeys: optional(
    integer(0, 1_000_000),
    'number of keys whose last reported version a watch remembers',
  ),
  antiEntropyIntervalTicks: optional(
    ticks(0),
    'anti-entropy: time in which a node compares its data with every other member; 0: never',
  ),
  hintLifeTicks: optional(
    ticks(0),
    'maximum lifetime of a hint and minimum of a tombstone; 0: no hints, no purging',
  ),
  purgeCompares: optional(onOff, 'purge a tombstone when all owners have it, instead of by age'),
  purgeFloor: optional(onOff, 'refuse records that were purged'),
  readCountsAnswers: optional(onOff, 'count replicas that have no value in the quorum of a read'),
  judgeByQuorum: optional(
    onOff,
    'create, update and delete ask a quorum whether the key exists, and then write',
  ),
  readWriteBack: optional(
    onOff,
    'finish read repair before replying, so that a quorum stores the value returned',
  ),
  agreedRing: optional(onOff, 'agree on the owners of the ring by consensus, epoch by epoch'),
  ringIntervalTicks: optional(ticks(1), 'interval between the messages of a node about the ring epoch'),
  evictAfterTicks: optional(
    ticks(0),
    'how long an owner may be absent before it is removed from the agreed ring; 0: never',
  ),
  joinPatienceTicks: optional(ticks(1), 'how long a joining node may be absent before its join is canceled'),
  expectedOwners: optional(
    integer(1, 10_000),
    'number of nodes, including joining ones, that a new ring needs before it accepts writes',
  ),
  offersAtOnce: optional(integer(1, MAX_INT32), 'maximum number of records offered to one node at once'),
  fenceEpochs: optional(onOff, 'refuse requests of an earlier epoch of the ring'),
  jointQuorums: optional(
    onOff,
    'while the ring changes, require quorums of both rings, not of the next one alone',
  ),
  countOldOwners: optional(onOff, 'a change of the ring waits until enough old owners have handed over'),
  discardWhenOut: optional(onOff, 'a node that lost ownership discards its data'),
  level: optional(oneOf(LEVELS), 'default consistency level'),
  readAsksAll: optional(onOff, 'a read asks all replicas at once, not only as many as must answer'),
  nextReplicaTicks: optional(ticks(1), 'time until a read asks more replicas'),
  ballotPatienceTicks: optional(ticks(1), 'timeout of a ballot of the consensus register'),
  ballotBackoffTicks: optional(
    integer(1, 10_000, 'ticks'),
    'maximum backoff after a lost ballot, doubled up to four times',
  ),
  lineageLength: optional(
    integer(0, 1000),
    'number of recent compare-and-set writes that a record remembers, to detect retries',
  ),
  keepPromises: optional(onOff, 'a replica refuses ballots below its promise'),
  snapshotAfterEntries: optional(
    integer(0, 1_000_000),
    'log entries above which a snapshot may be taken; 0: no snapshots',
  ),
  snapshotGrowth: optional(
    integer(1, 1000),
    'take a snapshot when the log is this many times larger than the state',
  ),
  rememberMembers: optional(onOff, 'a restarted node continues with the ring that it last knew'),
  excuseByOwnLag: optional(onOff, 'a node that was paused does not count the pause as silence of others'),
  fenceRestarts: optional(onOff, 'a replica ignores writes that are addressed to its previous incarnation'),
  versionNamesLife: optional(onOff, 'a version includes the incarnation of its writer'),
  versionsByClock: optional(onOff, "versions are timestamps of the coordinator's clock (last write wins)"),
  hintBytes: optional(integer(0, TEBIBYTE), 'maximum size of the hints on a node, in bytes'),
  hintReplayTicks: optional(ticks(1), 'interval between batches of hints for one owner'),
  cacheCoherence: optional(
    oneOf(['off', 'ttl', 'validate', 'invalidate', 'update', 'lease']),
    'how the caches of coordinators are kept coherent',
  ),
  cachePrefetch: optional(
    oneOf(['none', 'sequential', 'refresh-ahead', 'successors', 'warm-start']),
    'what a coordinator prefetches',
  ),
  cacheEntries: optional(integer(1, 10_000_000), 'maximum number of entries in the cache of a coordinator'),
  cacheBytes: optional(integer(1, TEBIBYTE), 'maximum size of the cached keys and values, in bytes'),
  cacheTtlTicks: optional(ticks(1), 'how long a cache entry is valid without a lease'),
  leaseTicks: optional(ticks(1), 'how long a cache entry is valid with a lease'),
  leaseMarginTicks: optional(
    ticks(0),
    'additional time that a replica waits for a lease to end, to allow for clock drift',
  ),
  capacityEntries: optional(
    integer(0, 10_000_000),
    'maximum number of values per replica, with LRU eviction; 0: no limit',
  ),
  capacityBytes: optional(
    integer(0, TEBIBYTE),
    'maximum size of the keys and values of a replica, in bytes; 0: no limit',
  ),
  prefetchDepth: optional(integer(1, 64), 'number of keys to prefetch after a read'),
  countHints: optional(onOff, 'hints count in the quorum of every write, not only of a sloppy one'),
  vouchForWhole: optional(
    onOff,
    'a replica whose disk lost entries does not reply until it has recovered them',
  ),
  acknowledgeDurable: optional(onOff, 'a replica acknowledges a write only when it is durable'),
} satisfies Readonly<Record<keyof Settings, unknown>>;

/** Overrides for individual settings of the scenario's profile. See `Settings` for details on each. */
export const settingsField = v.pipe(
  withCheck(objectOf(FIELDS), (values, reportError) => {
    const { suspectAfterTicks, removeAfterTicks } = values;
    if (
      suspectAfterTicks !== undefined &&
      removeAfterTicks !== undefined &&
      removeAfterTicks < suspectAfterTicks
    ) {
      const problem = `members are removed after ${removeAfterTicks} ticks, before they are suspected`;
      reportError(['removeAfterTicks'], problem, `at least suspectAfterTicks, ${suspectAfterTicks}`);
    }
  }),
  // The cast brands the validated numbers as `Ticks`.
  v.transform((values) => values as SettingsOverrides),
);
