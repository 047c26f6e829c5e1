/** Formats the requests of clients to simulated services in HTTP terms: method, path and status. */
import type { OperationResult } from '../../base/model/operation.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { nodeName } from '../../sim/trace/format/name.ts';
import type { ExternalResponse } from '../../systems/node/http/http-operation.ts';
import {
  EXTERNAL_NOTE_PATTERN,
  formatRequestLine,
  HTTP_KEY_PATTERN,
} from '../../systems/node/http/http-operation.ts';

/** Formats an HTTP request or response event. Returns `undefined` for any other event. */
export function formatHttpEvent(event: TraceEvent, { acts, hosts }: Scenario): string | undefined {
  // Only the hosts of services have a `process`.
  const hasServices = hosts[0]?.process !== undefined;
  if (!hasServices || (event.kind !== 'requested' && event.kind !== 'replied')) return undefined;
  // The event has only a request number. The operation is among the scenario's scheduled actions, `acts`.
  const act = acts.find((candidate) => candidate.kind === 'request' && candidate.request === event.request);
  // An HTTP operation encodes its method and path in its key.
  const [, method, path = ''] = HTTP_KEY_PATTERN.exec(act?.kind === 'request' ? act.operation.key : '') ?? [];
  if (method === undefined) return undefined;
  const exchange = `${nodeName(event.node)}: ${formatRequestLine(method, path)}`;
  return event.kind === 'requested'
    ? `a client asks ${exchange}`
    : `a client asked ${exchange} → ${formatResult(event.outcome)}`;
}

/** Whether the event is a service's log line (`said`) about a request that has an event of its own. */
export function isDuplicateNote(event: TraceEvent): boolean {
  return event.kind === 'noted' && event.note.kind === 'said' && EXTERNAL_NOTE_PATTERN.test(event.note.text);
}

function formatResult(result: OperationResult): string {
  if (result.kind === 'ok') return `${(JSON.parse(result.value ?? '') as ExternalResponse).status}`;
  // A failed operation certainly had no effect, which for HTTP means that the connection was refused.
  return result.kind === 'failed' ? 'ECONNREFUSED' : 'no answer';
}
