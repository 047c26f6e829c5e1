import { key, nodeId } from '../../../src/base/model/ids.ts';
import type { Operation } from '../../../src/base/model/operation.ts';
import { tick } from '../../../src/base/model/time.ts';
import type { Version } from '../../../src/base/model/version.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import type { AnyNote } from '../../../src/sim/trace/kinds.ts';
import { StoreTrace } from '../../../src/store/checks/store-trace.ts';

/** Creates the trace of a run with these events. They happen at tick 0, unless `atTick` moves them. */
export function createTrace(...events: readonly (RareEvent | readonly RareEvent[])[]): StoreTrace {
  const trace = new StoreTrace();
  for (const event of events.flat()) trace.add(event);
  return trace;
}

/** Moves events to a later tick. */
export function atTick(
  newTick: number,
  ...events: readonly (RareEvent | readonly RareEvent[])[]
): readonly RareEvent[] {
  return events.flat().map((event) => ({ ...event, tick: tick(newTick) }));
}

export const TICK_0 = { tick: tick(0) };
export const KEY = key('k');

/** Parses `7@n2` (counter and writer), `7@n2.3` (with an incarnation other than 1) or `7@n2+` (an expired value). */
export function parseVersion(text: string): Version {
  const [origin = '', end] = text.split('+');
  const [counter = '', writer = '', incarnation = '1'] = origin.split(/@n|\./);
  const version = {
    counter: Number(counter),
    writer: nodeId(Number(writer)),
    incarnation: Number(incarnation),
  };
  return end === undefined ? version : { ...version, expired: true };
}

/** Parses an operation on `KEY`: `put a`, `create a`, `update a`, `read` or `delete`. */
export function parseOperation(text: string): Operation {
  const [kind, value = ''] = text.split(' ');
  if (kind === 'put' || kind === 'create' || kind === 'update') return { kind, key: KEY, value };
  return kind === 'delete' ? { kind, key: KEY } : { kind: 'read', key: KEY };
}

export function noted(node: number, note: AnyNote): RareEvent {
  return { ...TICK_0, kind: 'noted', node: nodeId(node), note };
}
