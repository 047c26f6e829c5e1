import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import type { Paint } from './paint.ts';

/** The start or end of a fault on a node, for `ActFormatter`. Equal actions in one tick share a line. */
export interface NodeAction {
  /** The text before the node list, such as `crash` or `clock of`. */
  readonly prefix: string;
  readonly detail: string | undefined;
  /** Whether the action clears a slowdown, clock fault or disk fault. */
  readonly endsFault: boolean;
}

export type NodeEvent = Extract<
  RareEvent,
  { kind: `host-${string}` | `clock-${string}` | `disk-${string}` | 'crash-point-reached' }
>;

/**
 * Converts a host, clock or disk event to an action. Returns undefined for events that are not printed.
 * @param host the number of the host that the event's node runs on
 * @param detail the scenario's description of the fault, if any
 */
export function toNodeAction(
  event: NodeEvent,
  host: number,
  detail: string | undefined,
  wording: Wording,
): NodeAction | undefined {
  switch (event.kind) {
    case 'host-started': {
      // After a disk loss, the host restarts under a new node ID.
      const newIdNote = event.node === host ? [] : [`it is ${wording.label(event.node)} now`];
      const details = [...(detail === undefined ? [] : [detail]), ...newIdNote];
      return createAction('restart', details.join(', ') || undefined);
    }
    case 'host-crashed':
      return createAction('crash', detail);
    case 'crash-point-reached':
      return createAction('crash point of', event.point);
    case 'host-paused':
      return createAction('pause', detail);
    case 'host-resumed':
      return createAction('resume', detail);
    case 'host-slowed':
      return event.byTicks === 0
        ? createRecovery('speed of')
        : createAction('slow', detail ?? `every input waits ${wording.duration(event.byTicks)}`);
    case 'clock-changed':
      // `sound` means that the clock or disk works normally again.
      return event.fault === 'sound'
        ? createRecovery('clock of')
        : createAction('clock of', detail ?? event.fault);
    case 'disk-changed':
      return event.fault === 'sound'
        ? createRecovery('disk of')
        : createAction('disk of', detail ?? event.fault);
    case 'disk-damaged':
      return createAction('disk of', `${formatDamage(event.torn, event.rotten)}, found at boot`);
    default:
      return undefined;
  }
}

/** Formats an action on one or more nodes, such as `crash nodes 2–4`, followed by its detail. */
export function formatNodeAction(
  { prefix, detail }: NodeAction,
  nodes: readonly number[],
  paint: Paint,
  wording: Wording,
): string {
  const text = `${prefix} ${wording.labels(nodes)}`;
  return paint.strong(text) + (detail === undefined ? '' : `: ${detail}`);
}

function createAction(prefix: string, detail: string | undefined): NodeAction {
  return { prefix, detail, endsFault: false };
}

function createRecovery(prefix: string): NodeAction {
  return { prefix, detail: 'back to normal', endsFault: true };
}

/** Formats the damage to a node's log: entries torn by a crash, and entries corrupted later (rotten). */
export function formatDamage(tornCount: number, rottenCount: number): string {
  const parts = [
    ...(tornCount > 0 ? [`${formatCount(tornCount, 'entry', 'entries')} half written`] : []),
    ...(rottenCount > 0 ? [`${formatCount(rottenCount, 'entry', 'entries')} unreadable`] : []),
  ];
  return joinWithAnd(parts);
}
