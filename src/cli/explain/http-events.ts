/** Describes the operations that are HTTP requests, such as those of a test, in words of HTTP. */
import type { OperationResult } from '../../core/operation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ExternalResponse } from '../../services/http/http-operation.ts';
import { EXTERNAL_NOTE, formatRequestLine, HTTP_KEY } from '../../services/http/http-operation.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { nodeName } from '../../trace/format/name.ts';

/** Undefined for any other event. */
export function formatHttpEvent(event: TraceEvent, { acts, hosts }: Scenario): string | undefined {
  if ((event.kind !== 'requested' && event.kind !== 'replied') || hosts[0]?.process === undefined)
    return undefined;
  const act = acts.find((other) => other.kind === 'request' && other.request === event.request);
  const [, method, path = ''] = HTTP_KEY.exec(act?.kind === 'request' ? act.operation.key : '') ?? [];
  if (method === undefined) return undefined;
  const exchange = `${nodeName(event.node)}: ${formatRequestLine(method, path)}`;
  return event.kind === 'requested'
    ? `a client asks ${exchange}`
    : `a client asked ${exchange} → ${formatResult(event.outcome)}`;
}

/** Whether the event is a note that only repeats the request or the reply of an operation. */
export function repeatsOperation(event: TraceEvent): boolean {
  return event.kind === 'noted' && event.note.kind === 'said' && EXTERNAL_NOTE.test(event.note.text);
}

function formatResult(result: OperationResult): string {
  if (result.kind === 'ok') return `${(JSON.parse(result.value ?? '') as ExternalResponse).status}`;
  return result.kind === 'failed' ? 'ECONNREFUSED' : 'no answer';
}
