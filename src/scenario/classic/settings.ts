import type { Settings } from '../../core/settings.ts';
import type { Ticks } from '../../core/time.ts';
import type { ClassicTestcase } from './testcase.ts';

/** The largest group that uses the detector `heartbeat`, as the course program does. */
const MAX_HEARTBEAT_NODES = 25;
/** The largest group that uses the detector `waves`. Its lists grow with the group, so larger ones use SWIM. */
const MAX_WAVES_NODES = 1000;

/** The settings of a classic testcase, by the size of its group. All clocks agree, and nodes do not restart. */
export function chooseSettings({
  nodes,
  crud,
  dropMessages,
}: Pick<ClassicTestcase, 'nodes' | 'crud' | 'dropMessages'>): Partial<Settings> {
  if (nodes <= MAX_HEARTBEAT_NODES) return {};
  // Lossy groups of any size use waves: each lost reply would make SWIM send thousands of messages about a suspicion
  // and its refutation.
  const isLossy = crud === undefined && dropMessages;
  return nodes <= MAX_WAVES_NODES || isLossy ? getWavesSettings(nodes) : SWIM_SETTINGS;
}

/**
 * A heartbeat reaches nearly all nodes after 3 + log₂ N ticks: with the usual 5 ticks until a suspicion, most members
 * would be suspected again and again. `32 - clz32(N - 1)` is log₂ N, rounded up.
 */
function getWavesSettings(nodes: number): Partial<Settings> {
  return { detector: 'waves', suspectAfterTicks: (3 + 32 - Math.clz32(nodes - 1)) as Ticks };
}

/** SWIM, tuned to remove a failed member as fast as a small group does, even if half of all members fail at once. */
export const SWIM_SETTINGS: Partial<Settings> = {
  detector: 'swim',
  probeInStep: true,
  // A reply takes two ticks, and all nodes must know of a failure within 35.
  probeIntervalTicks: 5 as Ticks,
  suspicionMultiplier: 0.5,
  suspicionMaxMultiplier: 1,
  // No confirmations are needed, so nodes need not spread their own suspicions.
  suspicionConfirmations: 0,
  // Hosts are never slow; if half of the group fails, a node must not take itself for the cause.
  healthLimit: 0,
  // Room for the rumours about thousands of nodes that fail at once.
  rumoursPerMessage: 1_000,
  // Below the 51 ticks between the start of the last node and the first write, so that all nodes know all by then.
  introductionTicks: 40 as Ticks,
};
