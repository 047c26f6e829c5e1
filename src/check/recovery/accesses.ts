/** Reduces the history of any workload to reads and writes of keys, which is all that final reads are judged by. */
import type { KeyEffect } from '../../base/model/key-effect.ts';
import { writtenValue } from '../../base/model/operation.ts';
import type { CallRecord } from '../calls/call-history.ts';
import {
  type EventOf,
  getReadValue,
  type IndexedEvent,
  isDefiniteAnswer,
  type TraceIndex,
} from '../trace/trace-index.ts';

/** When and where a client has used a key. */
interface Span {
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** Set for a write whose condition did not hold. */
  readonly isDeclined?: boolean;
  readonly call: IndexedEvent<EventOf<'requested' | 'called'>>;
  /** Undefined if the client still waits. */
  readonly end: IndexedEvent | undefined;
}

export type Access = Span & KeyEffect;

/** Returns the accesses of a workload of single operations, in the order of their requests. */
export function listOperationAccesses({ requests }: TraceIndex): readonly Access[] {
  const all = [...requests.values()];
  // A scripted request can be a literal HTTP request, whose key must not be read.
  const keys = new Set(
    all.flatMap(({ requested: [call] }) =>
      call?.event.client === undefined ? [] : [call.event.operation.key],
    ),
  );
  return all.flatMap(({ requested: [call], replied: [reply], gaveUp: [timeout] }): readonly Access[] => {
    if (call === undefined) return [];
    const { operation } = call.event;
    if (!keys.has(operation.key) || operation.token?.repeated) return [];
    const result = timeout === undefined ? reply?.event.outcome : undefined;
    const { key } = operation;
    const end = timeout ?? reply;
    if (operation.kind === 'read') {
      const value = result && getReadValue(result);
      return [
        {
          key,
          call,
          end,
          kind: 'read',
          outcome: value === undefined ? 'failed' : 'ok',
          value: value ?? null,
        },
      ];
    }
    const outcome = operation.sloppy ? 'unknown' : (result?.kind ?? 'unknown');
    const isDeclined =
      reply?.event.isDeclined ??
      (result?.kind === 'failed' && operation.kind !== 'put' && isDefiniteAnswer(result));
    return [
      {
        key,
        call,
        end,
        kind: 'put',
        outcome,
        isDeclined,
        value: writtenValue(operation),
        mayExpire: 'ttl' in operation,
      },
    ];
  });
}

/** Returns the accesses of a workload that makes calls, in the order of the calls. */
export function listCallAccesses(
  calls: readonly CallRecord[],
  listEffects: (call: CallRecord) => readonly KeyEffect[],
): readonly Access[] {
  return calls.flatMap((call) => {
    const span = { outcome: call.outcome, call: call.events.called, end: call.events.returned };
    return listEffects(call).map((effect) => ({ ...span, ...effect }));
  });
}

export function isWrite({ kind }: Access): boolean {
  return kind !== 'read' && kind !== 'take';
}

export function isRead(access: Access): boolean {
  return !isWrite(access);
}
