import type { NodeId } from '../../core/ids.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { describeFault } from './describe-fault.ts';
import { formatHosts, formatNodes } from './line.ts';

type Part = 'process' | 'pace' | 'clock' | 'disk';

/** A fault of one part of a host, from an event on. */
interface HostFault {
  readonly part: Part;
  readonly node: NodeId;
  readonly tick: number;
  /** The text has no verb, so that it works for one host or several. `undefined` once the fault has ended. */
  readonly description: string | undefined;
}

/** Describes faults of these nodes that began before the story and were still active at its start. */
export function formatActiveHostFaults(
  events: readonly TraceEvent[],
  startTick: number,
  scenario: Scenario,
  nodes: ReadonlySet<NodeId>,
): readonly string[] {
  const openFaults = new Map<string, HostFault>();
  for (const event of events) {
    if (event.tick >= startTick) break;
    if (event.kind === 'healed') openFaults.clear();
    const fault = findHostFault(event, scenario);
    if (fault === undefined) continue;
    const partOfHost = `${fault.part} ${hostNumber(fault.node, scenario.hosts.length)}`;
    openFaults.delete(partOfHost);
    if (fault.description !== undefined) openFaults.set(partOfHost, fault);
  }
  const active = [...openFaults.values()].filter(({ node }) => nodes.has(node));
  const lines = active.map((fault) => {
    const sameFaults = active.filter(
      ({ tick, description }) => tick === fault.tick && description === fault.description,
    );
    return `since tick ${fault.tick}: ${formatHostFault(
      fault,
      sameFaults.map(({ node }) => node),
    )}`;
  });
  return [...new Set(lines)];
}

export function formatHostFault({ part, description }: HostFault, nodes: readonly NodeId[]): string {
  const nodesText = formatNodes(nodes);
  return part === 'clock' || part === 'disk'
    ? `${part} of ${nodesText} ${description}`
    : `${nodesText} ${description}`;
}

export function findHostFault(event: TraceEvent, scenario: Scenario): HostFault | undefined {
  switch (event.kind) {
    case 'host-crashed':
      return createHostFault(event, 'process', 'down');
    case 'host-paused':
      return createHostFault(event, 'process', 'paused');
    case 'host-started':
    case 'host-resumed':
      return createHostFault(event, 'process', undefined);
    case 'host-slowed': {
      const delay = describeFault(event, scenario, formatHosts);
      return createHostFault(event, 'pace', delay === undefined ? undefined : `slow: ${delay}`);
    }
    case 'clock-changed':
      return createHostFault(event, 'clock', describeFault(event, scenario, formatHosts));
    case 'disk-changed':
      return createHostFault(event, 'disk', describeFault(event, scenario, formatHosts));
    default:
      return undefined;
  }
}

function createHostFault(
  { node, tick }: { readonly node: NodeId; readonly tick: number },
  part: Part,
  description: string | undefined,
): HostFault {
  return { part, node, tick, description };
}
