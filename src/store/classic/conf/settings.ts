import type { Ticks } from '../../../base/model/time.ts';
import type { Settings } from '../../node/settings.ts';
import type { ClassicTestcase } from './testcase.ts';

/** Clusters up to this size use the default `heartbeat` failure detector, like the original course program. */
const MAX_HEARTBEAT_NODES = 25;
/**
 * Clusters up to this size use `waves`, a heartbeat detector that relies on synchronized clocks. Its messages
 * grow with the cluster, so larger ones use SWIM.
 */
const MAX_WAVES_NODES = 1000;
/**
 * The sizes at which all seven testcases are known to pass with SWIM's longer suspicion timeout. Above ten nodes that
 * timeout grows with log N, and soon misses the course's deadline.
 */
export const SMALL_SWIM_NODES = { min: 8, max: 10 };

/**
 * Picks and tunes the failure detector for a classic (`.conf`) testcase, based on the cluster size. The
 * tuning assumes what classic testcases guarantee: clocks agree and nodes never restart.
 */
export function chooseDetectorSettings({
  nodeCount,
  dropMessages,
  detector,
}: Pick<ClassicTestcase, 'nodeCount' | 'dropMessages' | 'detector'>): Partial<Settings> {
  if (detector !== undefined)
    return { heartbeat: {}, waves: getWavesSettings(nodeCount), swim: getSwimSettings(nodeCount) }[detector];
  if (nodeCount <= MAX_HEARTBEAT_NODES) return {};
  // Lossy clusters of any size use waves: with SWIM, each lost reply would trigger thousands of messages to
  // spread and then refute a suspicion.
  return nodeCount <= MAX_WAVES_NODES || dropMessages ? getWavesSettings(nodeCount) : SWIM_SETTINGS;
}

/**
 * A heartbeat needs about 3 + log₂ N ticks to reach nearly all nodes. With the default timeout of 5 ticks,
 * healthy members would be suspected constantly.
 */
function getWavesSettings(nodeCount: number): Partial<Settings> {
  // `Math.log2` may round differently between JavaScript engines.
  const ceilLog2 = 32 - Math.clz32(nodeCount - 1);
  return { detector: 'waves', suspectAfterTicks: (3 + ceilLog2) as Ticks };
}

/**
 * Indirect probes need a round of 8 ticks, which is too slow to remove a failed node within the course's 25. So any lost
 * probe raises a suspicion. A small group has time to give the suspect two short rounds in which to refute it.
 */
function getSwimSettings(nodeCount: number): Partial<Settings> {
  if (nodeCount < SMALL_SWIM_NODES.min || nodeCount > SMALL_SWIM_NODES.max) return SWIM_SETTINGS;
  return { ...SWIM_SETTINGS, probeIntervalTicks: 4 as Ticks, suspicionMultiplier: 2 };
}

/** SWIM, tuned to remove failed members as fast as a small cluster does, even if half of them fail at once. */
export const SWIM_SETTINGS: Partial<Settings> = {
  detector: 'swim',
  // All nodes probe in lockstep, so that every member is probed exactly once per round.
  probeInStep: true,
  // A round trip takes two ticks, and small clusters remove a failed node within 35.
  probeIntervalTicks: 5 as Ticks,
  suspicionMultiplier: 0.5,
  suspicionMaxMultiplier: 1,
  // No confirmations are needed, so nodes need not spread their own suspicions.
  suspicionConfirmations: 0,
  // Hosts are never slow here. When half of the cluster fails, a node must not conclude that it is itself
  // unhealthy.
  healthLimit: 0,
  // Leaves room for gossip about thousands of simultaneous failures.
  rumoursPerMessage: 1_000,
  // In `TIMELINE`, the first write comes 51 ticks after the last start. All nodes must have met by then.
  introductionTicks: 40 as Ticks,
};
