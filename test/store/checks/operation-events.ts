import { nodeId, requestId } from '../../../src/base/model/ids.ts';
import type { OperationResult } from '../../../src/base/model/operation.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { KEY, noted, parseOperation, parseVersion, TICK_0 } from '../../check/trace/trace-events.ts';

export function requested(request: number, text: string, node = 1, client?: number): RareEvent {
  const operation = parseOperation(text);
  const expected = 'value' in operation ? operation.value : null;
  const event = {
    ...TICK_0,
    kind: 'requested',
    node: nodeId(node),
    request: requestId(request),
    operation,
    expected,
  } as const;
  return client === undefined ? event : { ...event, client };
}

/** Makes each request among the events a sloppy one. */
export function sloppy(...events: readonly RareEvent[]): readonly RareEvent[] {
  return events.map((event) =>
    event.kind === 'requested' ? { ...event, operation: { ...event.operation, sloppy: true } } : event,
  );
}

/** A reply to a client: `ok`, `ok a`, `failed exists` or `unknown timeout`. */
export function replied(request: number, text: string, node = 1): RareEvent {
  const [kind, rest] = text.split(' ');
  const outcome = (kind === 'ok' ? { kind, value: rest ?? null } : { kind, reason: rest }) as OperationResult;
  return { ...TICK_0, kind: 'replied', node: nodeId(node), request: requestId(request), outcome };
}

export function gaveUp(request: number, client = 1): RareEvent {
  return { ...TICK_0, kind: 'gave-up', request: requestId(request), client };
}

export function judged(
  request: number,
  text: string,
  node: number,
  version?: string,
  success = true,
): RareEvent {
  return noted(node, operationNote('operation-judged', request, text, version, success));
}

export function decided(
  request: number,
  text: string,
  version?: string,
  {
    node = 1,
    success = true,
    replicas,
  }: { node?: number; success?: boolean; replicas?: readonly number[] } = {},
): RareEvent {
  const note = operationNote('operation-decided', request, text, version, success);
  return noted(node, replicas === undefined ? note : { ...note, replicas: replicas.map(nodeId) });
}

function operationNote<Kind extends 'operation-judged' | 'operation-decided'>(
  kind: Kind,
  request: number,
  text: string,
  version: string | undefined,
  success: boolean,
) {
  const [verb = '', value] = text.split(' ');
  const note = {
    kind,
    request: requestId(request),
    verb: parseOperation(verb).kind,
    success,
    key: KEY,
    value: value ?? null,
  };
  return version === undefined ? note : { ...note, version: parseVersion(version) };
}

/** All events of an acknowledged write, which nodes 1 and 2 apply. */
export function acknowledgedWrite(request: number, text: string, version: string): readonly RareEvent[] {
  return [
    requested(request, text),
    judged(request, text, 1, version),
    judged(request, text, 2, version),
    decided(request, text, version),
    replied(request, 'ok'),
  ];
}
