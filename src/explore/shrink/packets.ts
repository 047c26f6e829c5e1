/** Replaces the random faults of a network by faults of single packets, which can then be removed one by one. */
import { simulate } from '../../hosted/simulate.ts';
import type { Act } from '../../scenario/act.ts';
import { NUMBERS_PER_ENTRY } from '../../scenario/expand/expansion.ts';
import type { PacketEffect, SinglePacket } from '../../scenario/faults/links/packet.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import { Recorder } from '../../trace/recorder.ts';
import { runUntilFailure } from '../failures.ts';
import type { TrackedPacket } from '../packet-tracker.ts';
import { PacketTracker } from '../packet-tracker.ts';
import { sortActs } from './act-groups.ts';
import { moveEarlier } from './times.ts';
import { firstFreeBlock } from './workload.ts';

/** Maximum number of faults of single packets. More are harder to understand than a random share. */
const MAX_PACKETS = 400;

/**
 * The same scenario with faults of single packets instead of random ones: every loss, duplicate and delay in
 * its run becomes a fault of its own, and all other packets have the shortest latency.
 * @param heartbeats whether to include delays of gossip, which are very frequent
 * @returns undefined if nothing is random, or there are too many faults
 */
export function toPacketFaults(scenario: Scenario, heartbeats: boolean): Scenario | undefined {
  const randomFaults = new Set(
    scenario.acts.flatMap((act) => (act.kind === 'install-fault' && isRandom(act) ? [act.fault] : [])),
  );
  const { latency } = scenario.network;
  const latencyTicks = getShortestLatency(latency);
  const varies = latency.kind !== 'uniform' || latency.max > latencyTicks;
  if (randomFaults.size === 0 && !varies) return undefined;
  const faults = findPacketFaults(scenario, latencyTicks, heartbeats);
  if (faults.length > MAX_PACKETS) return undefined;
  // No fault can be installed before the first tick, so everything happens a tick later.
  const shift = faults.some(({ sentAt }) => sentAt === 0) ? 1 : 0;
  const shifted = moveEarlier(scenario, -1, -shift);
  const otherActs = shifted.acts.filter((act) => !('fault' in act && randomFaults.has(act.fault)));
  const packetFaults = faults.map((packet) => ({ ...packet, sentAt: packet.sentAt + shift }));
  return addPacketFaults(
    {
      ...shifted,
      network: { latency: { kind: 'uniform', min: latencyTicks, max: latencyTicks } },
      acts: otherActs,
    },
    packetFaults,
  );
}

/** Adds these faults to a scenario. None of them may be of a packet in the first tick. */
export function addPacketFaults(scenario: Scenario, faults: readonly SinglePacket[]): Scenario {
  const firstBlock = firstFreeBlock(scenario.acts);
  const faultActs = faults.map((packet, index): Act => {
    const number = (firstBlock + index) * NUMBERS_PER_ENTRY;
    return { kind: 'install-fault', at: packet.sentAt - 1, number, fault: number, linkFault: packet };
  });
  return { ...scenario, acts: sortActs([...scenario.acts, ...faultActs]) };
}

function isRandom({ linkFault }: Extract<Act, { kind: 'install-fault' }>): boolean {
  return 'ratio' in linkFault && linkFault.ratio.numerator > 0;
}

function getShortestLatency(latency: Scenario['network']['latency']): number {
  if (latency.kind === 'uniform') return latency.min;
  return latency.kind === 'bimodal' ? latency.fast.min : 1;
}

const HEARTBEATS: readonly AnyMessage['kind'][] = ['gossip', 'waves', 'probe', 'probed', 'rumours'];

/** Messages that nodes of the store send periodically. */
export function isHeartbeat({ kind }: AnyMessage): boolean {
  return HEARTBEATS.includes(kind);
}

/** The losses, duplicates and delays of packets in a run. */
function findPacketFaults(
  scenario: Scenario,
  latencyTicks: number,
  heartbeats: boolean,
): readonly SinglePacket[] {
  const hosts = scenario.hosts.length;
  const tracker = new PacketTracker(hosts);
  const recorder = new Recorder({ onEvent: (event) => tracker.add(event) });
  runUntilFailure(() => simulate(scenario, recorder));
  return tracker.packets.flatMap((packet) => {
    const expected = packet.packet.sentAt + latencyTicks;
    return listEffects(packet, expected, scenario.endTick)
      .filter(({ kind }) => heartbeats || kind !== 'late' || !isHeartbeat(packet.message))
      .map((effect) => ({ ...packet.packet, effect }));
  });
}

/**
 * The faults that explain what happened to a packet.
 * @param expected tick of its arrival without a fault
 * @param end last tick of the run; a packet without an arrival counts as delayed until then
 */
function listEffects(packet: TrackedPacket, expected: number, end: number): readonly PacketEffect[] {
  const { arrivalTicks, loss } = packet;
  if (loss === 'lost') return [{ kind: 'lost' }];
  if (loss === 'cut') return [];
  const duplicates: readonly PacketEffect[] = arrivalTicks.length > 1 ? [{ kind: 'twice' }] : [];
  const firstArrival = arrivalTicks[0] ?? end;
  if (firstArrival <= expected) return duplicates;
  return [...duplicates, { kind: 'late', by: firstArrival - expected }];
}
