/**
 * The timeline of a run's faults, for checkers, explanations and pages. Only this file knows which events begin and
 * end a fault. The compiler asks for each new kind of event here, and for each new kind of fault where faults are named.
 */
import type { ClientEvent, FrequentEvent, RareEvent, TraceEvent } from './event.ts';

type EventOf<Kind> = Extract<RareEvent, { readonly kind: Kind }>;

/** A fault, with the event that begins it. */
export type Fault =
  | { readonly kind: 'down' | 'paused'; readonly cause: EventOf<'host-crashed' | 'host-paused'> }
  | { readonly kind: 'slow'; readonly cause: EventOf<'host-slowed'> }
  | { readonly kind: 'clock' | 'disk'; readonly cause: EventOf<'clock-changed' | 'disk-changed'> }
  /** `stopped`: the process has ended on a host that runs, or has halted at a crash point. */
  | { readonly kind: 'stopped'; readonly cause: EventOf<'noted' | 'crash-point-reached'> }
  /** An aimed fault has met its message. */
  | { readonly kind: 'aimed'; readonly cause: EventOf<'noted'> }
  | { readonly kind: 'signal'; readonly cause: EventOf<'noted'>; readonly signal: string }
  | { readonly kind: 'action'; readonly cause: EventOf<'noted'>; readonly name: string }
  | { readonly kind: 'link'; readonly cause: EventOf<'fault-installed'> }
  /** Packet loss on all links. */
  | { readonly kind: 'loss'; readonly cause: EventOf<'loss-changed'> };

export type FaultPeriod = Fault & {
  /** Undefined for a fault of the network. */
  readonly host: number | undefined;
  readonly from: Boundary;
  /** Undefined if the fault outlasts the events. */
  to?: Boundary;
};

interface Boundary {
  readonly tick: number;
  readonly eventIndex: number;
}

/** An event ends faults of its own host or link, and a heal those of all. A fault also ends the last one of its kind. */
interface FaultChange {
  readonly begins?: Fault;
  readonly ends?: readonly Fault['kind'][];
}

/** Returns undefined for an event that concerns no fault. */
export function readFaultChange(cause: TraceEvent): FaultChange | undefined {
  switch (cause.kind) {
    case 'host-crashed':
      return { begins: { kind: 'down', cause }, ends: ['paused', 'stopped'] };
    case 'crash-point-reached':
      return { begins: { kind: 'stopped', cause } };
    case 'host-started':
      return { ends: ['down', 'stopped'] };
    case 'host-paused':
      return { begins: { kind: 'paused', cause } };
    case 'host-resumed':
      return { ends: ['paused'] };
    case 'host-slowed':
      return cause.byTicks === 0 ? { ends: ['slow'] } : { begins: { kind: 'slow', cause } };
    case 'clock-changed':
      return cause.fault === 'sound' ? { ends: ['clock'] } : { begins: { kind: 'clock', cause } };
    case 'disk-changed':
      return cause.fault === 'sound' ? { ends: ['disk'] } : { begins: { kind: 'disk', cause } };
    case 'fault-installed':
      return { begins: { kind: 'link', cause } };
    case 'fault-removed':
      return { ends: ['link'] };
    case 'loss-changed':
      return cause.loss.numerator === 0 ? { ends: ['loss'] } : { begins: { kind: 'loss', cause } };
    case 'healed':
      // The other faults end by events of their own, which in a real cluster come later.
      return { ends: ['link', 'loss', 'slow', 'disk', 'stopped'] };
    case 'noted':
      return readNote(cause);
    default:
      cause.kind satisfies OtherKind;
      return undefined;
  }
}

/** The events that neither begin nor end a fault. */
type OtherKind =
  | (FrequentEvent | ClientEvent)['kind']
  | ('host-created' | 'node-copied' | 'disk-damaged' | 'leader-changed' | 'surveyed')
  | ('recovery-began' | 'read-pass-began' | 'recovery-ended' | 'gave-up' | 'act-skipped');

function readNote(cause: EventOf<'noted'>): FaultChange | undefined {
  const { note } = cause;
  const { kind } = note;
  if (kind === 'signal-received') return { begins: { kind: 'signal', cause, signal: note.signal } };
  if (kind === 'action' && note.phase !== 'skipped')
    return note.phase === 'began' ? { begins: { kind, cause, name: note.name } } : { ends: [kind] };
  if (kind === 'fault-hit') return { begins: { kind: 'aimed', cause } };
  if (kind === 'process-killed' || kind === 'process-exited' || kind === 'process-threw')
    return { begins: { kind: 'stopped', cause }, ends: ['paused'] };
  return kind === 'said' || kind === 'process-restarted' ? { ends: ['stopped'] } : undefined;
}

/**
 * Returns the faults in the order in which they began. A signal or an aimed fault takes no time.
 * @param hostOf maps a node to its host, which gets a new node when it loses its disk
 */
export function listFaultPeriods(
  events: readonly TraceEvent[],
  hostOf: (node: number) => number,
): readonly FaultPeriod[] {
  const periods: FaultPeriod[] = [];
  /** The faults that last, each with its host or with the ID of its link fault. */
  const open = new Map<FaultPeriod, number | undefined>();
  for (const [eventIndex, event] of events.entries()) {
    const change = readFaultChange(event);
    if (change === undefined) continue;
    const { begins, ends = [] } = change;
    const now = { tick: event.tick, eventIndex };
    const host = 'node' in event ? hostOf(event.node) : undefined;
    const subject = event.kind === 'fault-installed' || event.kind === 'fault-removed' ? event.fault : host;
    for (const [period, ownSubject] of open) {
      if (ownSubject !== subject && event.kind !== 'healed') continue;
      if (period.kind !== begins?.kind && !ends.includes(period.kind)) continue;
      period.to = now;
      open.delete(period);
    }
    if (begins === undefined) continue;
    const period: FaultPeriod = { ...begins, host, from: now };
    periods.push(period);
    if (begins.kind === 'signal' || begins.kind === 'aimed') period.to = now;
    else open.set(period, subject);
  }
  return periods;
}
