/**
 * Extracts calls from a trace for the workload checkers. A call is one client request to a program that
 * speaks the Maelstrom protocol, together with its reply.
 */

import type { Json } from '../../base/lib/json.ts';
import { DEFINITE_ERRORS } from '../../base/model/maelstrom-errors.ts';
import { findServer } from '../../sim/trace/event.ts';
import type { ClientOperation } from '../operation.ts';
import type { CallEvents, IndexedEvent, TraceIndex } from '../trace/trace-index.ts';
import type { TraceWitness } from '../trace/witness.ts';

/** The body of a Maelstrom message, such as `{ type: 'read', key: 1 }`. */
export type MessageBody = { readonly [name: string]: Json };

/** One call, with its request and reply parsed. */
export interface CallRecord {
  readonly events: CallEvents;
  readonly request: MessageBody;
  /** Undefined unless the request succeeded. */
  readonly reply: MessageBody | undefined;
  readonly outcome: ClientOperation['outcome'];
  /** The name of the node in Maelstrom messages, such as `n1`. */
  readonly nodeName: string;
  /** True for a read of the final state, sent after all faults have healed. */
  readonly isFinal: boolean;
}

/** Returns all calls of a run, in order. `getNodeName` maps a node ID to its Maelstrom name. */
export function readCalls(trace: TraceIndex, getNodeName: (node: number) => string): readonly CallRecord[] {
  return [...trace.calls.values()].map((events) => {
    const { event } = events.called;
    const replyText = events.returned?.event.text;
    const reply = replyText === undefined ? undefined : (JSON.parse(replyText) as MessageBody);
    const outcome = toOutcome(reply);
    const server = events.returned === undefined ? event.node : findServer(events.returned.event);
    return {
      events,
      request: JSON.parse(event.text) as MessageBody,
      reply: outcome === 'ok' ? reply : undefined,
      outcome,
      nodeName: server === undefined ? 'the adapter' : getNodeName(server),
      isFinal: event.isFinal === true,
    };
  });
}

export function toOutcome(reply: MessageBody | undefined): ClientOperation['outcome'] {
  if (reply === undefined) return 'unknown';
  if (reply['type'] !== 'error') return 'ok';
  return DEFINITE_ERRORS.has(reply['code']) ? 'failed' : 'unknown';
}

/** The fields of an operation that depend on the workload. `f` is Jepsen's name for the verb. */
export type OperationFields = Pick<ClientOperation, 'f' | 'key' | 'input' | 'output'>;

/**
 * Converts calls to operations for the checkers in `models/`. `line` is the call's 1-based index.
 * @param toFields returns the workload-specific fields of a call, or undefined to skip the call
 */
export function toOperations(
  calls: readonly CallRecord[],
  toFields: (call: CallRecord) => OperationFields | undefined,
): readonly ClientOperation[] {
  // As in Jepsen, a client continues as a new process after each request with an unknown outcome.
  const unknownCountByClient = new Map<number, number>();
  return calls.flatMap((call, index) => {
    const { events, outcome } = call;
    const { client } = events.called.event;
    const unknownCount = unknownCountByClient.get(client) ?? 0;
    if (outcome === 'unknown') unknownCountByClient.set(client, unknownCount + 1);
    const fields = toFields(call);
    if (fields === undefined) return [];
    const { called, returned } = events;
    const process = unknownCount === 0 ? client : `${client}.${unknownCount}`;
    // An operation's `call` and `return` are logical times: positions in the trace.
    const end = outcome === 'unknown' || returned === undefined ? {} : { return: returned.position };
    return [
      {
        ...fields,
        process,
        call: called.position,
        ...end,
        outcome,
        ...(call.isFinal ? { final: true as const } : {}),
        line: index + 1,
      },
    ];
  });
}

/** Creates a witness (the evidence for a violation) from the request and reply events of these calls. */
export function createCallWitness(
  kind: string,
  why: string,
  calls: readonly (CallRecord | undefined)[],
): TraceWitness {
  const events = calls.flatMap((call): readonly IndexedEvent[] => {
    if (call === undefined) return [];
    const { called, returned } = call.events;
    return returned === undefined ? [called] : [called, returned];
  });
  return { kind, why, events: events.sort((a, b) => a.position - b.position).map(({ event }) => event) };
}

/** Formats the time at which the call was sent, for error messages. */
export function formatCallTick({ events }: CallRecord): string {
  return `tick ${events.called.event.tick}`;
}
