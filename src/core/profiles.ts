import { CLASSIC_CACHE, LAN_CACHE } from './cache/cache-settings.ts';
import { PROTECTED } from './protections.ts';
import type { Settings } from './settings.ts';
import type { Ticks } from './time.ts';
import { ticks } from './time.ts';

/** Profile of the seven classic testcases: gossip in each tick, two of three replicas, no disk. */
export const CLASSIC: Settings = {
  detector: 'heartbeat',
  cluster: '',
  gossipIntervalTicks: ticks(1),
  gossipFanout: 3,
  suspectAfterTicks: ticks(5),
  suspectBySending: false,
  // Counted from when the heartbeat was sent, so every survivor removes a failed node at most 21 ticks after its
  // failure, however long its last heartbeat took. The grading allows 25.
  removeAfterTicks: ticks(20),
  joinRetryTicks: ticks(5),
  agreedRing: false,
  ringIntervalTicks: ticks(10),
  evictAfterTicks: ticks(0),
  joinPatienceTicks: ticks(40),
  expectedOwners: 1,
  // No limit, since the grading demands that replicas are restored quickly.
  offersAtOnce: 0x7fff_ffff,
  replicas: 3,
  quorum: 2,
  // The course demands a reply "at the latest 30 ticks after the operation".
  operationTimeoutTicks: ticks(30),
  tokensPerNode: 1,
  stabilizeDelayTicks: ticks(2),
  // An offer, its reply, the records and their confirmation take four ticks, and one replica may notice a join
  // up to four ticks before another: with a shorter delay, both would send.
  stabilizeStaggerTicks: ticks(8),
  offerRetryTicks: ticks(6),
  knockEveryRounds: 0,
  // A packet takes one tick, so a reply takes two, and one through another node four.
  probeIntervalTicks: ticks(6),
  probeTimeoutTicks: ticks(3),
  probeInStep: false,
  indirectProbes: 3,
  suspicionMultiplier: 2,
  suspicionMaxMultiplier: 3,
  suspicionConfirmations: 3,
  healthLimit: 8,
  rumourMultiplier: 2,
  rumourIntervalTicks: ticks(1),
  rumoursPerMessage: 32,
  exchangeIntervalTicks: ticks(100),
  introductionTicks: ticks(0),
  forgetAfterTicks: ticks(100_000),
  antiEntropyIntervalTicks: ticks(0),
  watchIntervalTicks: ticks(10),
  watchMemoryKeys: 1_024,
  hintLifeTicks: ticks(0),
  readCountsAnswers: false,
  judgeByQuorum: false,
  level: 'quorum',
  readAsksAll: true,
  nextReplicaTicks: ticks(4),
  ballotPatienceTicks: ticks(8),
  ballotBackoffTicks: ticks(2),
  // No snapshots: runs are short, and nodes never read their logs again.
  snapshotAfterEntries: 0,
  snapshotGrowth: 2,
  hintBytes: 0,
  hintReplayTicks: ticks(60),
  ...PROTECTED,
  // Nodes do not restart.
  rememberMembers: false,
  fenceRestarts: false,
  ...CLASSIC_CACHE,
};

/**
 * Profile of live clusters: one tick is one millisecond. Each comment begins with the unit and the range that
 * scenario files may use; outside that range, what the comment promises does not hold.
 */
export const LAN: Settings = {
  detector: 'heartbeat',
  cluster: '',
  // ms, 100 … 5 000. A node sends 2 × 3 lists a second and receives as many, whatever the size of the group.
  gossipIntervalTicks: ticks(500),
  // Peers, 2 … 10. The newest heartbeat reaches all nodes after about 2 ln N / fanout rounds: 1.6 s for 100
  // nodes, 2 s at worst.
  gossipFanout: 3,
  suspectBySending: true,
  // ms, at most 3 000 − gossipIntervalTicks: silence is checked once a round, and all nodes must suspect within
  // 3 s. At least the 2 s that a heartbeat may take, or healthy members are suspected again and again.
  suspectAfterTicks: ticks(2_500),
  // ms, at most 8 000 − gossipIntervalTicks, so that all nodes remove a failed member within 8 s. Three times
  // the slowest heartbeat: removing a node that paused for some seconds would move its keys twice.
  removeAfterTicks: ticks(7_500),
  // ms, 100 … 60 000. Four rounds of gossip.
  joinRetryTicks: ticks(2_000),
  agreedRing: true,
  // ms, 20 … 60 000. Longer than two round trips with two syncs, since an attempt at consensus has at least two
  // such rounds.
  ringIntervalTicks: ticks(500),
  // ms, 0 … 24 h. 5 min: removing an owner copies all its records to other nodes, which is not worth it for a
  // reboot.
  evictAfterTicks: ticks(300_000),
  // ms, 1 000 … 600 000. Longer than false suspicions last, since undoing and repeating a join moves records
  // twice.
  joinPatienceTicks: ticks(20_000),
  // Nodes, 1 … 10 000. One, so that a single node can serve.
  expectedOwners: 1,
  // Records, 16 … 65 536. An offer of that many keys and versions takes some tens of KB. The next offer follows after
  // stabilizeDelayTicks, so this also limits the speed.
  offersAtOnce: 1_024,
  // Replicas, 1 … 7. An even number tolerates no more failures than the odd one below it.
  replicas: 3,
  // ⌊replicas / 2⌋ + 1, so that R + W > N and any two quorums overlap.
  quorum: 2,
  // ms, 50 … 10 000. Ten times a slow round trip with two slow syncs. It bounds the slowest reply of a survivor
  // after a failure, for which 250 ms are promised.
  operationTimeoutTicks: ticks(200),
  // Tokens, 64 … 1 024. The share of a node varies by 1 / √tokens, 6 %. With three replicas the fullest of 100
  // nodes holds 1.09 times the mean.
  tokensPerNode: 256,
  // ms, 1 … 1 000. A few round trips, so that members that leave together are handled together.
  stabilizeDelayTicks: ticks(10),
  // ms, four rounds of gossip. Nodes notice a change some rounds apart, and the first one must not send what
  // another one is about to send.
  stabilizeStaggerTicks: ticks(2_000),
  // ms, 10 … 10 000. Several round trips with a sync; a shorter delay repeats offers whose reply is on its way.
  offerRetryTicks: ticks(60),
  // Rounds, 1 … 100. Every 2 s one removed member gets gossip, so that the parts of a healed partition find
  // each other.
  knockEveryRounds: 4,
  // ms, 100 … 5 000. A failed member is probed in a round with probability 1 − e⁻¹, so after ten rounds, 2 s,
  // one failure in 20 000 is unnoticed. With 0.2 s for the reply and 0.6 s for the rumour, all nodes suspect
  // within 3 s.
  probeIntervalTicks: ticks(200),
  // ms, at most 2/5 of the interval, so that replies of helpers arrive within the round. Many round trips.
  probeTimeoutTicks: ticks(80),
  probeInStep: false,
  // Nodes, 0 … 10. With 10 % loss, one probe in 3 000 of a healthy member fails.
  indirectProbes: 3,
  // Lifeguard's α, 1 … 20: 1 s for 10 members, 2 s for 100. Time for two rumours, the suspicion and its
  // refutation, to reach all nodes.
  suspicionMultiplier: 5,
  // Lifeguard's β, 1 … 20: 6 s for 10 members while no other node suspects, 12 s for 100.
  suspicionMaxMultiplier: 6,
  // Members, 0 … 10. Three, so that a few nodes with bad links cannot cause a quick removal.
  suspicionConfirmations: 3,
  // Multiplier, 0 … 8. With it, a node that is paused half of the time still receives the replies to its
  // probes.
  healthLimit: 8,
  // λ, 1 … 10. With two, a rumour misses a member with probability N⁻³, or N⁻² at 40 % loss.
  rumourMultiplier: 2,
  // ms, 20 … 1 000. About seven consecutive messages reach 100 members: 0.7 s.
  rumourIntervalTicks: ticks(100),
  // Records, 1 … 100. Each takes about 10 bytes, so a message stays below 500 bytes.
  rumoursPerMessage: 32,
  // ms, 1 000 … 600 000. The load is 10 bytes a second for each of 60 members.
  exchangeIntervalTicks: ticks(30_000),
  introductionTicks: ticks(0),
  // ms, 60 000 … 2^31. 24 h, longer than partitions last. Probing removed members costs one message a second.
  forgetAfterTicks: ticks(86_400_000),
  // ms, 3 h: a tombstone outlives every hint.
  hintLifeTicks: ticks(10_800_000),
  // ms, at least ten rounds of gossip.
  antiEntropyIntervalTicks: ticks(6_000),
  // ms, 50 … 60 000. A lost message is made up for after at most this time. Each watch costs a small message to
  // every member in that time.
  watchIntervalTicks: ticks(500),
  // Keys, 0 … 1 000 000, about 100 bytes each. More than change within a round trip, since each replica reports
  // a change once.
  watchMemoryKeys: 1_024,
  readCountsAnswers: true,
  // Reading before a conditional write costs one more round trip, but avoids a timeout while one replica is down.
  judgeByQuorum: true,
  level: 'quorum',
  readAsksAll: true,
  nextReplicaTicks: ticks(25),
  ballotPatienceTicks: ticks(60),
  ballotBackoffTicks: ticks(10),
  // Entries, 0 … 1 000 000. A start reads this many in some tens of milliseconds; fewer are not worth a
  // snapshot.
  snapshotAfterEntries: 10_000,
  // Ratio, 1 … 1 000. With two, a log is at most twice as long as necessary, and each entry causes at most one
  // more to be written.
  snapshotGrowth: 2,
  // Bytes, 0 … 2^40. 64 MiB, after which comparing hash trees is cheaper than replaying hints.
  hintBytes: 67_108_864,
  // ms, 100 … 60 000. Many round trips with a sync, so that a slow owner does not count as failed.
  hintReplayTicks: ticks(1_000),
  ...PROTECTED,
  ...LAN_CACHE,
};

/** How much faster everything periodic is in the profile `drill`. */
const DRILL_SPEED = 20;

/**
 * Profile `drill`: as live clusters, but everything periodic is twenty times faster, so that a scenario of some
 * thousand ticks shows what takes a cluster minutes. Delays that depend on the network and the disk are
 * unchanged.
 */
export const DRILL: Settings = {
  ...LAN,
  gossipIntervalTicks: faster(LAN.gossipIntervalTicks),
  suspectAfterTicks: faster(LAN.suspectAfterTicks),
  removeAfterTicks: faster(LAN.removeAfterTicks),
  joinRetryTicks: faster(LAN.joinRetryTicks),
  ringIntervalTicks: faster(LAN.ringIntervalTicks),
  evictAfterTicks: faster(LAN.evictAfterTicks),
  joinPatienceTicks: faster(LAN.joinPatienceTicks),
  stabilizeStaggerTicks: faster(LAN.stabilizeStaggerTicks),
  antiEntropyIntervalTicks: faster(LAN.antiEntropyIntervalTicks),
  watchIntervalTicks: faster(LAN.watchIntervalTicks),
  hintLifeTicks: faster(LAN.hintLifeTicks),
  hintReplayTicks: faster(LAN.hintReplayTicks),
  cacheTtlTicks: faster(LAN.cacheTtlTicks),
  // Only four times faster, since probes depend on the network, where a packet may take 20 ticks.
  probeIntervalTicks: ticks(50),
  probeTimeoutTicks: ticks(20),
  rumourIntervalTicks: ticks(10),
  exchangeIntervalTicks: faster(LAN.exchangeIntervalTicks),
  forgetAfterTicks: faster(LAN.forgetAfterTicks),
  // Small enough that a scenario with some hundred writes has several snapshots.
  snapshotAfterEntries: 32,
};

function faster(duration: Ticks): Ticks {
  return ticks(Math.ceil(duration / DRILL_SPEED));
}

/** The profile that a scenario starts from. */
export type Profile = 'classic' | 'lan' | 'drill';

const PROFILES: Readonly<Record<Profile, Settings>> = { classic: CLASSIC, lan: LAN, drill: DRILL };

/** The settings of a profile, with some of them overridden. */
export function resolveSettings(chosen: {
  readonly profile: Profile;
  readonly settings: Partial<Settings>;
}): Settings {
  return { ...PROFILES[chosen.profile], ...chosen.settings };
}
