import { count, list, ranges } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Paint } from './paint.ts';

/**
 * The start or end of a fault on a node, as `ActFormatter` prints it. Nodes with equal actions in a tick
 * share a line.
 */
export interface NodeAction {
  /** The text before the node list, such as `crash` or `clock of`. */
  readonly verb: string;
  readonly detail: string | undefined;
  /** Whether the action clears a slowdown, clock fault or disk fault. */
  readonly endsFault: boolean;
}

type NodeEvent = Extract<RareEvent, { kind: `host-${string}` | `clock-${string}` | `disk-${string}` }>;

/**
 * Converts a host, clock or disk event to an action. Returns undefined for events that are not printed.
 * @param detail the scenario's description of the fault, if any
 */
export function describeNodeEvent(
  event: NodeEvent,
  host: number,
  detail: string | undefined,
): NodeAction | undefined {
  switch (event.kind) {
    case 'host-started': {
      // After a disk loss, the host restarts under a new node ID.
      const newIdNote = event.node === host ? [] : [`it is node ${event.node} now`];
      const details = [...(detail === undefined ? [] : [detail]), ...newIdNote];
      return createAction('restart', details.join(', ') || undefined);
    }
    case 'host-crashed':
      return createAction('crash', detail);
    case 'host-paused':
      return createAction('pause', detail);
    case 'host-resumed':
      return createAction('resume', detail);
    case 'host-slowed':
      return event.byTicks === 0
        ? createRecovery('slow no more:', undefined)
        : createAction('slow', detail ?? `every input waits ${count(event.byTicks, 'tick')}`);
    case 'clock-changed':
      // `sound` means that the clock or disk works normally again.
      return event.fault === 'sound'
        ? createRecovery('clock of', 'right again')
        : createAction('clock of', detail ?? event.fault);
    case 'disk-changed':
      return event.fault === 'sound'
        ? createRecovery('disk of', 'sound again')
        : createAction('disk of', detail ?? event.fault);
    case 'disk-damaged':
      return createAction('disk of', formatDamage(event.torn, event.rotten));
    default:
      return undefined;
  }
}

/** Formats an action on one or more nodes, such as `crash nodes 2–4`, followed by its detail. */
export function formatNodeAction(
  { verb, detail }: NodeAction,
  nodes: readonly number[],
  paint: Paint,
): string {
  const text = `${verb} node${nodes.length === 1 ? '' : 's'} ${ranges(nodes)}`;
  return paint.strong(text) + (detail === undefined ? '' : `: ${detail}`);
}

function createAction(verb: string, detail: string | undefined): NodeAction {
  return { verb, detail, endsFault: false };
}

function createRecovery(verb: string, detail: string | undefined): NodeAction {
  return { verb, detail, endsFault: true };
}

function formatDamage(tornCount: number, rottenCount: number): string {
  const parts = [
    ...(tornCount > 0 ? [`${count(tornCount, 'entry', 'entries')} half written`] : []),
    ...(rottenCount > 0 ? [`${count(rottenCount, 'entry', 'entries')} unreadable`] : []),
  ];
  return `${list(parts)}, found at the start`;
}
