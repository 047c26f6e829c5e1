/** Groups the messages of an own node by their field `kind` or `type`. */

import type { TraceEvent } from '../../sim/trace/event.ts';

const WINDOW_TICKS = 25;

export function readMessageKind(event: TraceEvent): string | undefined {
  if (!('message' in event) || event.message.kind !== 'guest') return undefined;
  const message = JSON.parse(event.message.text) as { kind?: unknown; type?: unknown } | null;
  const name = message?.kind ?? message?.type;
  return typeof name === 'string' || typeof name === 'number' ? `${name}` : undefined;
}

/** Returns for each kind whether it is periodic: sent in most of the windows in which no client makes a request. */
export function findMessageKinds(events: readonly TraceEvent[]): ReadonlyMap<string, boolean> {
  const getWindow = ({ tick }: TraceEvent): number => Math.floor(tick / WINDOW_TICKS);
  const quiet = new Set(events.map(getWindow));
  const windowsByKind = new Map<string, Set<number>>();
  for (const event of events) {
    if (event.kind === 'requested') quiet.delete(getWindow(event));
    const name = event.kind === 'sent' ? readMessageKind(event) : undefined;
    if (name !== undefined) windowsByKind.getOrInsertComputed(name, () => new Set()).add(getWindow(event));
  }
  const isPeriodic = (windows: ReadonlySet<number>): boolean =>
    quiet.intersection(windows).size > Math.max(1, quiet.size / 2);
  return new Map([...windowsByKind].map(([name, windows]) => [name, isPeriodic(windows)]));
}
