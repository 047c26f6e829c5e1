import type { Scenario } from '../../scenario/scenario.ts';
import { SERVICES } from '../../scenario/services.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formatRareEvent } from '../../trace/format/event.ts';
import { nodeName } from '../../trace/format/name.ts';
import { describeFault } from './describe-fault.ts';
import { findHostFault, formatHostFault } from './host-faults.ts';
import type { LineDraft } from './line.ts';
import { formatHosts } from './line.ts';

/**
 * Describes the host and link faults within a tick range, as lines of a failure explanation (a "story").
 * @param slice the indexes of the events that are relevant to the failure
 */
export function formatFaults(
  events: readonly TraceEvent[],
  slice: readonly number[],
  span: { readonly from: number; readonly to: number },
  scenario: Scenario,
): readonly LineDraft[] {
  const { file, speaks } = scenario.protocol ?? {};
  const runsPrograms = file === SERVICES || speaks !== undefined;
  const crashedNodes = new Set<number>();
  return slice.flatMap((eventIndex): LineDraft[] => {
    const event = events[eventIndex];
    if (event?.kind === 'host-crashed') crashedNodes.add(event.node);
    // For programs, only restarts are worth a line, not the initial start.
    if (event?.kind === 'host-started' && runsPrograms && !crashedNodes.has(event.node)) return [];
    if (event === undefined || event.tick < span.from || event.tick > span.to) return [];
    const text = formatNewIdentity(event, scenario.hosts.length) ?? formatFault(event, scenario);
    if (text === undefined) return [];
    // Starts can merge into one line, except for a host that comes back as a new node, with a higher ID.
    if (event.kind === 'host-started' && event.node <= scenario.hosts.length)
      return [{ ...formatStart(event), eventIndex }];
    const weight = event.kind === 'host-crashed' || event.kind === 'disk-damaged' ? 'strong' : 'plain';
    return [{ tick: event.tick, eventIndex, weight, format: () => text }];
  });
}

function formatStart({ tick, node }: Extract<TraceEvent, { readonly kind: 'host-started' }>) {
  return {
    tick,
    weight: 'plain',
    group: `starts ${tick}`,
    node,
    format: (subject: string, isPlural: boolean) => `${subject} ${isPlural ? 'start' : 'starts'}`,
  } as const;
}

/**
 * Describes the crashes and restarts before `endTick`, since state that a program lost can matter much later.
 */
export function formatEarlierCrashes(
  events: readonly TraceEvent[],
  endTick: number,
  { hosts }: Scenario,
): readonly LineDraft[] {
  const crashedHosts = new Set<number>();
  return [...events.entries()].flatMap(([eventIndex, event]): LineDraft[] => {
    if (event.tick >= endTick || (event.kind !== 'host-crashed' && event.kind !== 'host-started')) return [];
    const host = hostNumber(event.node, hosts.length);
    if (event.kind === 'host-crashed') crashedHosts.add(host);
    // The first start of a host is no restart.
    else if (!crashedHosts.has(host)) return [];
    return [{ tick: event.tick, eventIndex, weight: 'strong', format: () => formatRareEvent(event) }];
  });
}

/** Describes the link faults that began before `startTick` and were still active then. */
export function formatActiveLinkFaults(
  events: readonly TraceEvent[],
  startTick: number,
  scenario: Scenario,
): readonly string[] {
  const activeFaults = new Map<number, string>();
  for (const event of events) {
    if (event.tick >= startTick) break;
    if (event.kind === 'fault-installed')
      activeFaults.set(event.fault, `since tick ${event.tick}: ${formatFaultName(event, scenario)}`);
    if (event.kind === 'fault-removed') activeFaults.delete(event.fault);
    if (event.kind === 'healed') activeFaults.clear();
  }
  return [...activeFaults.values()];
}

/** Describes the fault that an event starts or ends. Returns undefined for other events. */
export function formatFault(event: TraceEvent, scenario: Scenario): string | undefined {
  switch (event.kind) {
    case 'fault-installed':
      return `from now on: ${formatFaultName(event, scenario)}`;
    case 'fault-removed':
      return `no longer: ${formatFaultName(event, scenario)}`;
    case 'clock-changed':
    case 'disk-changed': {
      // Skip resets: a heal resets every clock and disk, including those that had no fault.
      const fault = findHostFault(event, scenario);
      return fault?.description === undefined
        ? undefined
        : `from now on: ${formatHostFault(fault, [event.node])}`;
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
      return formatRareEvent(event);
    default:
      return undefined;
  }
}

/** Describes a restart after disk loss, which shows in a node ID above the number of hosts. */
function formatNewIdentity(event: TraceEvent, hostCount: number): string | undefined {
  if (event.kind !== 'host-started' || event.node <= hostCount) return undefined;
  return `${nodeName(hostNumber(event.node, hostCount))} comes back with an empty disk, and so as a new node, ${nodeName(event.node)}`;
}

function formatFaultName(
  event: Extract<TraceEvent, { readonly kind: 'fault-installed' | 'fault-removed' }>,
  scenario: Scenario,
): string {
  return describeFault(event, scenario, formatHosts) ?? `fault ${event.fault}`;
}
