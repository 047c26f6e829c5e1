/** The requests that clients sent to Maelstrom programs (calls), with their replies, as input for checkers. */
import type { Json } from '../../lib/json.ts';
import type { ClientOperation } from '../operation.ts';
import type { Call, IndexedEvent, TraceIndex } from '../trace/trace-index.ts';
import type { TraceWitness } from '../trace/witness.ts';

/** The body of a Maelstrom message, such as `{ type: 'read', key: 1 }`. */
export type MessageBody = { readonly [name: string]: Json };

/** Errors after which a request certainly did not happen, and never will. Source: resources/errors.edn of Maelstrom. */
const DEFINITE_ERRORS = new Set<Json | undefined>([1, 10, 11, 12, 14, 20, 21, 22, 30]);

/** A request to a program and its result, from the trace. */
export interface CallRecord {
  readonly events: Call;
  readonly request: MessageBody;
  /** Only if the request succeeded. */
  readonly reply: MessageBody | undefined;
  readonly outcome: ClientOperation['outcome'];
  /** The name of the node in Maelstrom messages, such as `n1`. */
  readonly node: string;
  /** Whether it reads the final state, after all faults have ended. */
  readonly isFinal: boolean;
}

/** All calls of a run, in order. @param getNodeName returns the name of a node in messages */
export function readCalls(trace: TraceIndex, getNodeName: (node: number) => string): readonly CallRecord[] {
  return [...trace.calls.values()].map((events) => {
    const { event } = events.called;
    const replyText = events.returned?.event.text;
    const reply = replyText === undefined ? undefined : (JSON.parse(replyText) as MessageBody);
    const outcome = toOutcome(reply);
    return {
      events,
      request: JSON.parse(event.text) as MessageBody,
      reply: outcome === 'ok' ? reply : undefined,
      outcome,
      node: getNodeName(event.node),
      isFinal: event.isFinal === true,
    };
  });
}

function toOutcome(reply: MessageBody | undefined): ClientOperation['outcome'] {
  if (reply === undefined) return 'unknown';
  if (reply['type'] !== 'error') return 'ok';
  return DEFINITE_ERRORS.has(reply['code']) ? 'failed' : 'unknown';
}

/** The fields of an operation that depend on the workload. */
export type OperationFields = Pick<ClientOperation, 'f' | 'key' | 'input' | 'output'>;

/**
 * Converts calls to operations that a model can check; `line` is the position of the call in the list, from 1.
 * @param toFields returns the fields of a call; undefined if the model ignores it
 */
export function toOperations(
  calls: readonly CallRecord[],
  toFields: (call: CallRecord) => OperationFields | undefined,
): readonly ClientOperation[] {
  // For each client, the number of requests with an unknown result. After each, the client continues as a new process, as in Jepsen.
  const unknownResultCounts = new Map<number, number>();
  return calls.flatMap((call, index) => {
    const { events, outcome } = call;
    const { client } = events.called.event;
    const unknownResults = unknownResultCounts.get(client) ?? 0;
    if (outcome === 'unknown') unknownResultCounts.set(client, unknownResults + 1);
    const fields = toFields(call);
    if (fields === undefined) return [];
    return [
      {
        ...fields,
        process: unknownResults === 0 ? client : `${client}.${unknownResults}`,
        call: events.called.position,
        ...(outcome === 'unknown' || events.returned === undefined
          ? {}
          : { return: events.returned.position }),
        outcome,
        line: index + 1,
      },
    ];
  });
}

/** The proof of a violation by the requests and replies of these calls, in order. */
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

/** When the call was sent, for messages. */
export function formatTime({ events }: CallRecord): string {
  return `tick ${events.called.event.tick}`;
}
