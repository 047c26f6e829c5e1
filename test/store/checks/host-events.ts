import { nodeId } from '../../../src/base/model/ids.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { noted, TICK_0 } from '../../check/trace/trace-events.ts';

type HostKind = 'host-started' | 'host-crashed' | 'host-paused' | 'host-resumed';

export function hostEvents(kind: HostKind, ...nodes: readonly number[]): readonly RareEvent[] {
  return nodes.map((node) => ({ ...TICK_0, kind, node: nodeId(node) }));
}

export function memberNotes(
  kind: 'member-joined' | 'member-removed',
  node: number,
  ...others: readonly number[]
): readonly RareEvent[] {
  return others.map((other) => noted(node, { kind, member: nodeId(other) }));
}

/** The events by which nodes start and become members of each other. */
export function startedGroup(...nodes: readonly number[]): readonly RareEvent[] {
  return [
    ...hostEvents('host-started', ...nodes),
    ...nodes.flatMap((node) =>
      memberNotes('member-joined', node, ...nodes.filter((other) => other !== node)),
    ),
  ];
}

export const healed: RareEvent = { ...TICK_0, kind: 'healed' };
