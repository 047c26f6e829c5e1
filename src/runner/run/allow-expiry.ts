/** Adapts a history with times to live to the consistency models, none of which knows that values expire. */

import type { Key, RequestId } from '../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../base/model/operation.ts';
import type { Tick } from '../../base/model/time.ts';
import type { SingleModel } from '../../check/consistency/check-model.ts';
import { type EventOf, getReadValue } from '../../check/trace/trace-index.ts';
import { runsBuiltInStore, type Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { type ClientHistory, chooseHistoryModel } from './client-history.ts';

/** By how much the clocks of real nodes on one machine may differ. */
const CLOCK_TOLERANCE_TICKS = 20;

export function hasTtl(operation: Operation): operation is Operation & { readonly ttl: number } {
  return 'ttl' in operation && operation.ttl !== undefined;
}

export function hasWrongClocks({ acts }: Scenario): boolean {
  return acts.some(({ kind }) => kind === 'set-clock');
}

/** Returns a history that violates the model only if no expiry of its values can explain that. */
export function allowExpiry(clients: ClientHistory, model: SingleModel, scenario: Scenario): ClientHistory {
  const { events } = clients;
  const expiries = listExpiries(events, scenario);
  if (model === 'linearizable')
    return clients.withOnly([...expiries, ...events].sort((a, b) => a.tick - b.tick));
  // The weaker models know no deletion, so they do without the reads that may have seen one.
  const firstExpiries = new Map<Key, number>();
  for (const { operation, tick } of expiries) firstExpiries.getOrInsert(operation.key, tick);
  // This one takes the last remaining read of a client for final.
  if (model === 'convergent') return clients.filter(({ key }) => !firstExpiries.has(key));
  const missTicks = new Map<number, number>();
  for (const event of events)
    if (event.kind === 'replied' && getReadValue(event.outcome) === null)
      missTicks.set(event.request, event.tick);
  return clients.filter(
    ({ kind, key }, request) =>
      kind !== 'read' || (missTicks.get(request) ?? -Infinity) < (firstExpiries.get(key) ?? Infinity),
  );
}

/** Whether `allowExpiry` has added the event, which thus is not in the trace. */
export function isExpiry(event: RareEvent): boolean {
  return event.kind === 'requested' && event.request < 0;
}

/**
 * An expiry is a deletion that nobody answers, so it happens once or never, at any time after its request. That comes
 * when the time to live can first have passed. Returns them in order of time.
 */
function listExpiries(events: readonly RareEvent[], scenario: Scenario): readonly EventOf<'requested'>[] {
  // A custom protocol keeps time in its own way.
  const tolerance =
    hasWrongClocks(scenario) || !runsBuiltInStore(scenario) ? Infinity : CLOCK_TOLERANCE_TICKS;
  const isRegister = chooseHistoryModel(scenario) === 'register';
  return events
    .flatMap((event): EventOf<'requested'>[] => {
      if (event.kind !== 'requested' || !hasTtl(event.operation)) return [];
      const { node, request } = event;
      const { key, ttl } = event.operation;
      // The model of created and deleted keys has no conditional deletion.
      const operation: Operation = isRegister
        ? { kind: 'cas', key, expected: writtenValue(event.operation), value: null }
        : { kind: 'delete', key };
      const tick = (event.tick + Math.max(0, ttl - tolerance)) as Tick;
      return [
        { kind: 'requested', tick, node, request: (-1 - request) as RequestId, operation, expected: null },
      ];
    })
    .sort((a, b) => a.tick - b.tick);
}
