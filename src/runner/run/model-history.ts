/** Adapts the history of a run to what a consistency model can check. */

import type { SingleModel } from '../../check/consistency/check-model.ts';
import { type History, outcomeCode } from '../../check/history/history.ts';
import { ABSENT } from '../../check/history/value-table.ts';
import { MISMATCH, verbCode } from '../../check/history/verb.ts';
import { findInitialNumber } from '../../check/specification/register.ts';
import { type EventOf, getReadValue } from '../../check/trace/trace-index.ts';
import { hasAdapter, type Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { isDeletedKey } from '../../sim/workloads/workload-plan.ts';
import type { ClientHistory } from './client-history.ts';

export interface ModelHistory {
  readonly history: History;
  /** The same with one process for each client. */
  readonly sessions: History;
  /** Has the run's own events, at the positions that `history` names. */
  readonly source: ClientHistory;
}

export function adaptToModel(clients: ClientHistory, model: SingleModel, scenario: Scenario): ModelHistory {
  if (model !== 'linearizable') return asWrittenOnce(clients, scenario);
  const history = scenario.workload?.target ? withRefusals(clients, scenario) : clients.history();
  return { history, sessions: history, source: clients };
}

/**
 * The weaker models need to know which write a read has seen. So a deletion writes a value of its own, and they do
 * without the reads that find no value after it: a replica that has not yet got the first write looks the same.
 */
export function asWrittenOnce(clients: ClientHistory, { workload }: Scenario): ModelHistory {
  const keys = new Map<number, string>();
  const deletedKeys = new Set<string | undefined>();
  const ambiguous = new Set<number>();
  const writes = new Map<RareEvent, RareEvent>();
  for (const event of workload?.deletes ? clients.events : []) {
    if (event.kind === 'replied' && deletedKeys.has(keys.get(event.request)))
      if (getReadValue(event.outcome) === null) ambiguous.add(event.request);
    if (event.kind !== 'requested') continue;
    const { kind, key } = event.operation;
    if (kind === 'read') keys.set(event.request, key);
    if (kind !== 'delete' || !isDeletedKey(workload, key)) continue;
    deletedKeys.add(key);
    writes.set(event, { ...event, operation: { kind: 'put', key, value: `deletion ${event.request}` } });
  }
  const source = ambiguous.size === 0 ? clients : clients.filter((_, request) => !ambiguous.has(request));
  const renamed = writes.size === 0 ? source : source.withEvents(writes);
  return { history: renamed.history(), sessions: renamed.buildClientSessions(), source };
}

/** A write that is refused for its condition has seen its key, and so counts as a read. */
function withRefusals(clients: ClientHistory, scenario: Scenario): History {
  const [history, { events }] = [clients.history(), clients];
  const refusals = new Map(
    events.flatMap((event, position) => {
      if (event.kind !== 'replied') return [];
      const reason = findRefusal(event);
      return reason ? [[event.request, { reason, position }] as const] : [];
    }),
  );
  const [verb, outcome] = [history.verb.slice(), history.outcome.slice()];
  const [observed, written, ends] = [
    history.observed.slice(),
    history.written.slice(),
    history.return.slice(),
  ];
  const [noValue, isOfAdapter] = [findInitialNumber(history, null), hasAdapter(scenario)];
  for (const [id, position] of history.call.entries()) {
    const call = events[position];
    if (call?.kind !== 'requested' || call.client === undefined) continue;
    const [{ kind }, refusal] = [call.operation, refusals.get(call.request)];
    // An adapter's other functions return only whether they have written, and not why.
    if (refusal === undefined || kind === 'read' || (isOfAdapter && kind !== 'delete')) continue;
    const read = history.family === 'store' ? verbCode.get : verbCode.read;
    verb[id] = refusal.reason === 'not-found' ? read : MISMATCH;
    if (refusal.reason !== 'mismatch') observed[id] = noValue;
    [outcome[id], written[id], ends[id]] = [outcomeCode.ok, ABSENT, refusal.position];
  }
  return { ...history, verb, outcome, observed, written, return: ends };
}

function findRefusal({ outcome, isDeclined, guess }: EventOf<'replied'>): string | undefined {
  if (guess !== undefined) return undefined;
  if (isDeclined) return 'not-found';
  return outcome.kind === 'failed' && outcome.reason !== 'unavailable' ? outcome.reason : undefined;
}
