/** Converts random network faults into faults on single packets, which the shrinker can remove one by one. */

import { NUMBERS_PER_ENTRY } from '../../scenario/faults/expansion/expansion.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import type { PacketEffect, SinglePacket } from '../../sim/acts/link-fault.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import { PacketTracker, type TrackedPacket } from '../run/packet-tracker.ts';
import { runUntilFailure } from '../run/run-until-failure.ts';
import { simulate } from '../run/simulate.ts';
import { sortActs } from './act-groups.ts';
import { delayScenario } from './times.ts';
import { findFirstFreeBlock } from './workload.ts';

/** The conversion is abandoned if it would create more faults than this. */
const MAX_PACKET_FAULTS = 400;

/**
 * Runs the scenario, and returns a version without network randomness: every loss, duplicate and delay that
 * occurred becomes its own fault, and all other packets have the minimum latency.
 * @param includeHeartbeats whether to also keep the delays of heartbeats, of which there are very many
 * @returns undefined if the network is not random, or if there would be too many faults
 */
export function toPacketFaults(scenario: Scenario, includeHeartbeats: boolean): Scenario | undefined {
  const randomFaultIds = new Set(
    scenario.acts.flatMap((act) =>
      act.kind === 'install-fault' && isRandomLinkFault(act) ? [act.fault] : [],
    ),
  );
  const { latency } = scenario.network;
  const latencyTicks = getShortestLatency(latency);
  const hasVariableLatency = latency.kind !== 'uniform' || latency.max > latencyTicks;
  if (randomFaultIds.size === 0 && !hasVariableLatency) return undefined;
  // Another latency moves the moment when all is ready, and with it every packet.
  if (scenario.startup !== undefined) return undefined;
  const faults = findPacketFaults(scenario, latencyTicks, includeHeartbeats);
  if (faults.length > MAX_PACKET_FAULTS) return undefined;
  // A packet fault is installed the tick before the send. If that would be tick -1, delay everything.
  const delayTicks = faults.some(({ sentAt }) => sentAt === 0) ? 1 : 0;
  const shiftedScenario = delayScenario(scenario, delayTicks);
  const otherActs = shiftedScenario.acts.filter((act) => !('fault' in act && randomFaultIds.has(act.fault)));
  const shiftedFaults = faults.map((fault) => ({ ...fault, sentAt: fault.sentAt + delayTicks }));
  const network = { latency: { kind: 'uniform', min: latencyTicks, max: latencyTicks } } as const;
  return addPacketFaults({ ...shiftedScenario, network, acts: otherActs }, shiftedFaults);
}

/** Returns the scenario with the given packet faults added. No fault may target a packet sent at tick 0. */
export function addPacketFaults(scenario: Scenario, faults: readonly SinglePacket[]): Scenario {
  // Each entry of a scenario file owns a block of act numbers, and a link fault's ID is the number of its act.
  const firstBlock = findFirstFreeBlock(scenario.acts);
  const faultActs = faults.map((linkFault, index): Act => {
    const number = (firstBlock + index) * NUMBERS_PER_ENTRY;
    // `sentAt` always counts from the start of the run.
    const at = scenario.startup?.timeFrom === 'ready' ? 0 : linkFault.sentAt - 1;
    return { kind: 'install-fault', at, number, fault: number, linkFault };
  });
  return { ...scenario, acts: sortActs([...scenario.acts, ...faultActs]) };
}

function isRandomLinkFault({ linkFault }: Extract<Act, { kind: 'install-fault' }>): boolean {
  return 'ratio' in linkFault && linkFault.ratio.numerator > 0;
}

function getShortestLatency(latency: Scenario['network']['latency']): number {
  if (latency.kind === 'uniform') return latency.min;
  // The other distributions go down to one tick, the least that any packet takes.
  return latency.kind === 'bimodal' ? latency.fast.min : 1;
}

const HEARTBEAT_KINDS: readonly AnyMessage['kind'][] = ['gossip', 'waves', 'probe', 'probed', 'rumours'];

/** Whether the message is periodic failure detector traffic. */
export function isHeartbeat({ kind }: AnyMessage): boolean {
  return HEARTBEAT_KINDS.includes(kind);
}

/** Simulates the scenario and returns a fault for each packet that was lost, duplicated or delayed. */
function findPacketFaults(
  scenario: Scenario,
  latencyTicks: number,
  includeHeartbeats: boolean,
): readonly SinglePacket[] {
  const tracker = new PacketTracker(scenario.hosts.length);
  runUntilFailure(() => simulate(scenario, { onEvent: (event) => tracker.add(event) }));
  return tracker.packets.flatMap((tracked) => {
    const { packet, message } = tracked;
    const ignoresDelay = !includeHeartbeats && isHeartbeat(message);
    return listEffects(tracked, packet.sentAt + latencyTicks, scenario.endTick)
      .filter(({ kind }) => !(ignoresDelay && kind === 'late'))
      .map((effect) => ({ ...packet, effect }));
  });
}

/**
 * Returns the fault effects that reproduce what happened to a packet.
 * @param expectedTick when the packet would arrive without a fault
 * @param endTick the end of the run; a packet that is still in flight counts as delayed until then
 */
function listEffects(packet: TrackedPacket, expectedTick: number, endTick: number): readonly PacketEffect[] {
  const { arrivalTicks, loss } = packet;
  if (loss === 'lost') return [{ kind: 'lost' }];
  // The partition or queue limit that dropped the packet stays in the scenario, so no fault is needed.
  if (loss === 'cut') return [];
  const duplicates: readonly PacketEffect[] = arrivalTicks.length > 1 ? [{ kind: 'twice' }] : [];
  const firstArrival = arrivalTicks[0] ?? endTick;
  if (firstArrival <= expectedTick) return duplicates;
  return [...duplicates, { kind: 'late', by: firstArrival - expectedTick }];
}
