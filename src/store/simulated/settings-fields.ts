/** The schema of a scenario file's `settings` section: the valid range and help text of each setting of the store. */
import * as v from 'valibot';
import { consistencyLevel, integer, oneOf, text } from '../../scenario/fields/scalars.ts';
import { objectOf, optional, scalar } from '../../scenario/fields/schema-builders.ts';
import { withCheck } from '../../scenario/fields/with-check.ts';
import type { SettingsOverrides } from '../../scenario/scenario.ts';
import type { Settings } from '../node/settings.ts';

/** The settings that a scenario may state. */
export type StatedSetting = Exclude<keyof Settings, 'cellPrefix' | 'maxHeapBytes' | 'stretchesCycle'>;

declare module '../../scenario/scenario.ts' {
  interface SettingsOverrides extends Partial<Pick<Settings, StatedSetting>> {
    readonly shortestLeaseTicks?: number;
    readonly bootLikeServer?: boolean;
  }
}

const TEBIBYTE = 1_099_511_627_776;
const MAX_INT32 = 0x7fff_ffff;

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
const onOffValue = scalar<boolean>((input) => ON_OFF_VALUES.get(input), {
  allowed: 'on or off',
  words: ['on', 'off'],
  json: { enum: ['on', 'off', 1, 0, true, false] },
});

const onOff = (helpText: string) => optional(onOffValue, helpText);
const ticks = (min: number, helpText: string) => optional(integer(min, 1_000_000, 'ticks'), helpText);
const count = (min: number, max: number, helpText: string) => optional(integer(min, max), helpText);

/**
 * Many on/off settings are safeguards that are turned off only to reproduce the bug that they prevent; see
 * testcases/museum. Names and order appear in scenario files, so they must not change.
 */
const FIELDS = {
  // Gossip and membership.
  gossipIntervalTicks: ticks(1, 'interval between the gossip rounds of a node'),
  gossipFanout: count(1, 100, 'nodes that a node gossips to in one round'),
  suspectAfterTicks: ticks(1, 'how long a member may be silent before it is suspected'),
  suspectBySending: onOff(
    'silence counts from when the newest heartbeat was sent, not from when it was received',
  ),
  removeAfterTicks: ticks(1, 'how long a member may be silent before it is removed'),
  joinRetryTicks: ticks(1, 'retry interval of a join request'),

  // Replication. Stabilization copies records to their new replicas after the ring has changed.
  replicas: count(1, 100, 'replication factor N'),
  quorum: count(
    1,
    100,
    'replicas that a write (W) and a read (R) need at level quorum; no effect unless agreedRing is off, because an agreed ring always uses a majority',
  ),
  readQuorum: count(1, 100, 'R alone, instead of quorum'),
  writeQuorum: count(
    1,
    100,
    'W alone, instead of quorum; with readWriteBack, a read also waits until W replicas have its value',
  ),
  operationTimeoutTicks: ticks(1, 'timeout of an operation at its coordinator'),
  tokensPerNode: count(1, 4096, 'virtual nodes (tokens) of each node on the ring'),
  stabilizeDelayTicks: ticks(
    1,
    'time from a change of the ring until records are offered to their new replicas',
  ),
  stabilizeStaggerTicks: ticks(1, 'delay between the offers of records by successive surviving replicas'),
  offerRetryTicks: ticks(1, 'retry interval of an unanswered offer of records'),

  // Failure detectors.
  knockEveryRounds: count(0, 1000, 'gossip rounds between attempts to contact a removed member; 0: never'),
  detector: optional(
    oneOf(['heartbeat', 'swim', 'waves']),
    'failure detector; waves is a heartbeat detector for large clusters whose clocks agree and whose hosts never restart',
  ),
  cluster: optional(text(1, 64), 'name of the cluster; nodes with another name are refused'),
  probeIntervalTicks: ticks(1, 'swim: length of a round; a node probes one member per round'),
  probeTimeoutTicks: ticks(1, 'swim: timeout of a direct probe, before indirect probes are sent'),
  probeInStep: onOff('swim: each member is probed by one other in each round; needs equal clocks'),
  indirectProbes: count(0, 100, 'swim: number of members asked to probe indirectly'),
  suspicionMultiplier: optional(multiplier, 'swim: minimum suspicion timeout, in rounds'),
  suspicionMaxMultiplier: count(1, 1000, 'swim: maximum suspicion timeout, as a multiple of the minimum'),
  suspicionConfirmations: count(
    0,
    100,
    'swim: confirmations that reduce the suspicion timeout to its minimum',
  ),
  healthLimit: count(
    0,
    100,
    'swim: maximum local health score; probe intervals grow by a factor of 1 + score',
  ),
  rumourMultiplier: count(1, 100, 'swim: each rumour is sent this many times log2 of the number of members'),
  rumourIntervalTicks: ticks(1, 'swim: interval between messages that carry only rumours'),
  introductionTicks: ticks(0, 'swim: interval for polling an introducer for new members; 0: rely on gossip'),
  rumoursPerMessage: count(1, 1000, 'swim: maximum number of rumours per message'),
  exchangeIntervalTicks: ticks(1, 'swim: interval between the full state exchanges of a node'),
  forgetAfterTicks: optional(
    integer(1, 1_000_000_000, 'ticks'),
    'swim: how long a removed member is remembered',
  ),

  // Watches and repair.
  watchIntervalTicks: ticks(1, 'interval at which a watch polls a silent member'),
  watchMemoryKeys: count(0, 1_000_000, 'number of keys whose last reported version a watch remembers'),
  expiryIntervalTicks: ticks(1, 'interval at which a node deletes values whose time to live has passed'),
  antiEntropyIntervalTicks: ticks(
    0,
    'anti-entropy: time in which a node compares its data with every other member; by default longer above ten nodes; 0: never',
  ),
  hintLifeTicks: ticks(
    0,
    'how long hints are kept at most, and tombstones while memory lasts; 0: no hints, no purging',
  ),
  minTombstoneTicks: ticks(1, 'how long tombstones are kept at least, when a node is near maxMemoryBytes'),
  retireIntervalTicks: ticks(
    0,
    'interval at which a node frees the promises of keys without a record; 0: never',
  ),
  confirmIntervalTicks: ticks(
    0,
    'interval at which replicas confirm their tombstones, which listings then skip; 0: never',
  ),
  maxClockSkewTicks: ticks(
    0,
    'a node whose clock is further from the majority does not serve; 0: clocks are not compared',
  ),
  purgeCompares: onOff('purge a tombstone when all owners have it, instead of by age'),
  purgeFloor: onOff('reject old records whose tombstones were already purged'),

  // Quorums.
  readCountsAnswers: onOff('replicas that have no value count toward a read quorum'),
  judgeByQuorum: onOff('create, update and delete ask a quorum whether the key exists, and then write'),
  readWriteBack: onOff('finish read repair before replying, so that a quorum stores the value returned'),

  // The agreed ring, whose owners change by consensus.
  agreedRing: onOff('agree on the owners of the ring by consensus, epoch by epoch'),
  bootLikeServer: onOff('each process claims its node ID, and a damaged entry never names its key'),
  runLikeServer: onOff(
    'as bootLikeServer, and processes also found or join their cluster, and keep its time',
  ),
  ringIntervalTicks: ticks(1, 'interval at which a node announces its epoch of the ring'),
  evictAfterTicks: ticks(
    0,
    'how long an owner may be absent before it is removed from the agreed ring; 0: never',
  ),
  joinPatienceTicks: ticks(1, 'how long a joining node may be absent before its join is canceled'),
  expectedOwners: count(
    1,
    10_000,
    'number of nodes, including joining ones, that a new ring needs before it serves',
  ),
  offersAtOnce: count(
    1,
    MAX_INT32,
    'maximum number of unconfirmed offers of records to one node; a value counts once more for each 4 KiB',
  ),
  fenceEpochs: onOff('refuse requests of an earlier epoch of the ring'),
  jointQuorums: onOff('while the ring changes, require quorums of both rings, not of the next one alone'),
  countOldOwners: onOff('a ring change waits until enough old owners have handed over their data'),
  discardWhenOut: onOff('a node that lost ownership discards its data'),

  // Consistency levels.
  level: optional(consistencyLevel, 'default consistency level'),
  readAsksAll: onOff('a read asks all replicas at once, not only as many as must answer'),
  queryAsksAll: onOff('linearizable operations query all replicas at once, instead of a majority first'),
  resendIntervalTicks: ticks(
    0,
    'how long a coordinator waits for a replica before it sends the request again; 0: never',
  ),
  nextReplicaTicks: ticks(1, 'how long a read waits before it asks more replicas'),
  ballotPatienceTicks: ticks(1, 'timeout of a consensus round (ballot) at level cas'),
  ballotBackoffTicks: optional(
    integer(1, 10_000, 'ticks'),
    'maximum backoff after a lost ballot, doubled up to four times',
  ),
  lineageLength: count(
    0,
    1000,
    'number of recent compare-and-set writes that a record remembers, to detect retries',
  ),
  keepPromises: onOff('a replica rejects ballots lower than the one that it promised'),

  // Disks and restarts.
  snapshotAfterEntries: count(0, 1_000_000, 'minimum log length for a snapshot; 0: no snapshots'),
  snapshotGrowth: count(1, 1000, 'take a snapshot when the log is this many times larger than the state'),
  snapshotAfterBytes: count(
    0,
    TEBIBYTE,
    'also take a snapshot when the log has this many bytes more than 1.5 times the state',
  ),
  rememberMembers: onOff('a restarted node resumes with the last ring that it knew'),
  excuseByOwnLag: onOff('a node that was paused does not suspect others for being silent during the pause'),
  fenceRestarts: onOff('a replica ignores writes that are addressed to its previous incarnation'),
  versionNamesLife: onOff('a version includes the incarnation (boot count) of its writer'),
  versionsByClock: onOff("versions are timestamps of the coordinator's clock (last write wins)"),

  // Hinted handoff.
  hintBytes: count(0, TEBIBYTE, 'maximum size of the hints on a node, in bytes'),
  hintReplayTicks: ticks(1, 'interval between batches of hints for one owner'),

  // Caches.
  cacheCoherence: optional(
    oneOf(['off', 'ttl', 'validate', 'invalidate', 'update', 'lease']),
    'how the caches of coordinators are kept coherent',
  ),
  cachePrefetch: optional(
    oneOf(['none', 'sequential', 'refresh-ahead', 'successors', 'warm-start']),
    'what a coordinator prefetches',
  ),
  cacheEntries: count(1, 10_000_000, 'maximum number of entries in the cache of a coordinator'),
  cacheBytes: count(1, TEBIBYTE, 'maximum size of the cached keys and values, in bytes'),
  cacheTtlTicks: ticks(1, 'how long a cache entry is valid without a lease'),
  leaseTicks: ticks(1, 'how long a cache entry is valid with a lease'),
  shortestLeaseTicks: ticks(
    1,
    'makes leases unequal: at each boot, a node draws this length or leaseTicks, with a margin in proportion',
  ),
  leaseMarginTicks: ticks(
    0,
    'additional time that a replica waits for a lease to end, to allow for clock drift; by default it grows with leaseTicks',
  ),
  capacityEntries: count(
    0,
    10_000_000,
    'maximum number of values per replica, with LRU eviction; 0: no limit',
  ),
  capacityBytes: count(
    0,
    TEBIBYTE,
    'maximum size of the keys and values of a replica, in bytes; 0: no limit',
  ),
  maxMemoryBytes: count(1, MAX_INT32, 'memory limit for the data of a node, as --max-memory'),
  prefetchDepth: count(1, 64, 'number of keys to prefetch after a read'),

  // Durability of acknowledged writes.
  countHints: onOff('hints count toward the quorum of all writes, not only sloppy ones'),
  vouchForWhole: onOff('a replica whose disk lost entries does not reply until it has recovered them'),
  acknowledgeDurable: onOff('a replica acknowledges a write only when it is durable'),

  // Transactions.
  intentsOnReads: onOff('a transaction also holds the keys that it only reads or checks'),
  finishPrimaryLast: onOff('the decision of a transaction is kept until all its keys have their values'),
} satisfies Readonly<
  Record<StatedSetting | 'shortestLeaseTicks' | 'bootLikeServer' | 'runLikeServer', unknown>
>;

export const SETTING_NAMES: readonly string[] = Object.keys(FIELDS);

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
