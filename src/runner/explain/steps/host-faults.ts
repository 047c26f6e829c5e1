import type { NodeId } from '../../../base/model/ids.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../../run/create-wording.ts';
import { describeFault } from './describe-fault.ts';

/** The part of a host that a fault affects. `pace` is its processing speed. */
type Component = 'process' | 'pace' | 'clock' | 'disk';

/** The start or end of a fault in one component of a host. */
interface HostFault {
  readonly component: Component;
  readonly node: NodeId;
  readonly tick: number;
  /** A phrase without a verb, such as `paused`, which fits one host or several. Undefined at the end. */
  readonly description: string | undefined;
}

/**
 * Describes the faults of the given nodes that began before `startTick` and were still active then. A failure
 * explanation lists these up front. Identical faults of several nodes share a line.
 */
export function formatActiveHostFaults(
  events: readonly TraceEvent[],
  startTick: number,
  scenario: Scenario,
  nodes: ReadonlySet<NodeId>,
): readonly string[] {
  const wording = createWording(scenario);
  const faultsByComponent = new Map<string, HostFault>();
  for (const event of events) {
    if (event.tick >= startTick) break;
    if (event.kind === 'healed') faultsByComponent.clear();
    const fault = findHostFault(event, scenario);
    if (fault === undefined) continue;
    const faultKey = `${fault.component} ${hostNumber(fault.node, scenario.hosts.length)}`;
    // Delete even before a `set`, so that the map stays in the order in which the active faults began.
    faultsByComponent.delete(faultKey);
    if (fault.description !== undefined) faultsByComponent.set(faultKey, fault);
  }
  const activeFaults = [...faultsByComponent.values()].filter(({ node }) => nodes.has(node));
  const lines = activeFaults.map((fault) => {
    const sameFaults = activeFaults.filter(
      ({ tick, description }) => tick === fault.tick && description === fault.description,
    );
    const affectedNodes = sameFaults.map(({ node }) => node);
    return `since ${wording.time(fault.tick)}: ${formatHostFault(fault, affectedNodes, wording)}`;
  });
  // Nodes that share a fault have produced the same line.
  return [...new Set(lines)];
}

export function formatHostFault(
  { component, description }: HostFault,
  nodes: readonly NodeId[],
  wording: Wording,
): string {
  const nodesText = wording.names(nodes);
  return component === 'clock' || component === 'disk'
    ? `${component} of ${nodesText} ${description}`
    : `${nodesText} ${description}`;
}

/** Returns the host fault that an event starts or ends, or undefined for other events. */
export function findHostFault(event: TraceEvent, scenario: Scenario): HostFault | undefined {
  if (!('node' in event)) return undefined;
  const { node, tick } = event;
  const create = (component: Component, description: string | undefined) => ({
    component,
    node,
    tick,
    description,
  });
  switch (event.kind) {
    case 'host-crashed':
      return create('process', 'down');
    case 'host-paused':
      return create('process', 'paused');
    case 'host-started':
    case 'host-resumed':
      return create('process', undefined);
    case 'host-slowed': {
      const delay = describeFault(event, scenario);
      return create('pace', delay === undefined ? undefined : `slow: ${delay}`);
    }
    case 'clock-changed':
      return create('clock', describeFault(event, scenario));
    case 'disk-changed':
      return create('disk', describeFault(event, scenario));
    default:
      return undefined;
  }
}
