/** The ticks at which things happen in classic (`.conf`) testcases, taken from the original course program. */
export const TIMELINE = {
  /** Packet loss starts (membership test). */
  lossOpens: 50,
  /** Packet loss ends. */
  lossCloses: 300,
  /** Nodes crash (membership test). */
  nodesFail: 100,
  /** All key-value pairs are created. The cluster is complete and stable by then. */
  create: 100,
  /** First reads, updates and deletes. */
  operate: 150,
  /** One replica crashes. The failure is not yet detected, but two of three replicas still answer. */
  tertiaryFails: 175,
  /** Two replicas crash. The failures are not yet detected, so there is no quorum. */
  twoReplicasFail: 225,
  /** The failures have been detected, and the key has three replicas again. */
  recovered: 275,
  /** A node that is not a replica of the key crashes. */
  bystanderFails: 285,
  end: 700,
} as const;

/** This many nodes start in each tick. Node 1, the introducer, is among the first. */
export const STARTS_PER_TICK = 4;
/** All nodes must have started before this tick, which allows for 200 nodes. */
const STARTED_BEFORE = 50;

/** Returns how many ticks to shift the timeline by, so that all nodes of a large cluster have time to start. */
export function getStartDelay(nodeCount: number): number {
  const lastStartTick = Math.floor((nodeCount - 1) / STARTS_PER_TICK);
  return Math.max(0, lastStartTick - (STARTED_BEFORE - 1));
}
