import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { SERVICES_PLACEHOLDER } from '../../../sim/scenario/services.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../../run/create-wording.ts';
import { runsMaelstrom } from '../../run/scenario-kind.ts';
import { describeEvent } from '../../run/trace.ts';
import { describeFault } from './describe-fault.ts';
import { findHostFault, formatHostFault } from './host-faults.ts';
import { draftLine, draftMergeableLine, type LineDraft, type NodePosition } from './line.ts';

/** Drafts a line of a failure explanation for each relevant host or link fault within a tick range. */
export function draftFaultLines(
  events: readonly TraceEvent[],
  relevantIndexes: readonly number[],
  span: { readonly from: number; readonly to: number },
  scenario: Scenario,
): readonly LineDraft[] {
  const runsPrograms = scenario.protocol?.file === SERVICES_PLACEHOLDER || runsMaelstrom(scenario);
  const crashedNodes = new Set<number>();
  const drafts: LineDraft[] = [];
  for (const eventIndex of relevantIndexes) {
    const event = events[eventIndex];
    if (event?.kind === 'host-crashed') crashedNodes.add(event.node);
    if (event === undefined || event.tick < span.from || event.tick > span.to) continue;
    if (event.kind === 'host-started') {
      // For programs, only restarts are worth a line, not the initial start.
      if (!runsPrograms || crashedNodes.has(event.node))
        drafts.push(draftStartLine({ ...event, eventIndex }, scenario));
      continue;
    }
    const text = formatFault(event, scenario);
    const weight = event.kind === 'host-crashed' || event.kind === 'disk-damaged' ? 'strong' : 'plain';
    if (text !== undefined) drafts.push(draftLine({ tick: event.tick, eventIndex }, text, weight));
  }
  return drafts;
}

/** A restart after disk loss shows in a node ID above the number of hosts. Other starts merge into one line. */
function draftStartLine(start: NodePosition, scenario: Scenario): LineDraft {
  const wording = createWording(scenario);
  const { tick, node } = start;
  if (node <= scenario.hosts.length)
    return draftMergeableLine(
      start,
      `starts ${tick}`,
      (nodes, isPlural) => `${nodes} ${isPlural ? 'start' : 'starts'}`,
    );
  const host = wording.name(hostNumber(node, scenario.hosts.length));
  return draftLine(
    start,
    `${host} comes back with an empty disk, and so as a new node, ${wording.name(node)}`,
  );
}

/** Describes the crashes and restarts before `endTick`, since lost state can matter much later. */
export function draftEarlierCrashLines(
  events: readonly TraceEvent[],
  endTick: number,
  scenario: Scenario,
): readonly LineDraft[] {
  const wording = createWording(scenario);
  const crashedHosts = new Set<number>();
  return [...events.entries()].flatMap(([eventIndex, event]): LineDraft[] => {
    if (event.tick >= endTick || (event.kind !== 'host-crashed' && event.kind !== 'host-started')) return [];
    const host = hostNumber(event.node, scenario.hosts.length);
    if (event.kind === 'host-crashed') crashedHosts.add(host);
    // The first start of a host is no restart.
    else if (!crashedHosts.has(host)) return [];
    return [draftLine({ tick: event.tick, eventIndex }, describeEvent(event, wording), 'strong')];
  });
}

/** Describes the link faults that began before `startTick` and were still active then. */
export function formatActiveLinkFaults(
  events: readonly TraceEvent[],
  startTick: number,
  scenario: Scenario,
): readonly string[] {
  const wording = createWording(scenario);
  const activeFaults = new Map<number, string>();
  for (const event of events) {
    if (event.tick >= startTick) break;
    if (event.kind === 'fault-installed')
      activeFaults.set(
        event.fault,
        `since ${wording.time(event.tick)}: ${describeLinkFault(event, scenario)}`,
      );
    if (event.kind === 'fault-removed') activeFaults.delete(event.fault);
    if (event.kind === 'healed') activeFaults.clear();
  }
  return [...activeFaults.values()];
}

/** Describes the fault that an event starts or ends. Returns undefined for other events. */
export function formatFault(event: TraceEvent, scenario: Scenario): string | undefined {
  switch (event.kind) {
    case 'fault-installed':
      return `from now on: ${describeLinkFault(event, scenario)}`;
    case 'fault-removed':
      return `no longer: ${describeLinkFault(event, scenario)}`;
    case 'noted':
      return event.note.kind === 'fault-hit' ? event.note.text : undefined;
    case 'clock-changed':
    case 'disk-changed': {
      // Skip resets: a heal resets every clock and disk, including those that had no fault.
      const fault = findHostFault(event, scenario);
      return fault?.description === undefined
        ? undefined
        : `from now on: ${formatHostFault(fault, [event.node], createWording(scenario))}`;
    }
    case 'host-crashed':
    case 'host-started':
    case 'node-copied':
    case 'host-paused':
    case 'host-resumed':
    case 'host-slowed':
    case 'disk-damaged':
    case 'healed':
    case 'loss-changed':
      return describeEvent(event, createWording(scenario));
    default:
      return undefined;
  }
}

function describeLinkFault(
  event: Extract<TraceEvent, { readonly kind: 'fault-installed' | 'fault-removed' }>,
  scenario: Scenario,
): string {
  return describeFault(event, scenario) ?? `fault ${event.fault}`;
}
