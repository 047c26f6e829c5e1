import type { Call, RequestEvents, TraceIndex } from '../../check/trace/trace-index.ts';
import type { RareEvent } from '../../trace/event.ts';
import { bodyName } from '../../trace/format/name.ts';
import { formatOperation, formatOutcome } from '../../trace/format/operation.ts';
import { NONE } from './event-log.ts';
import type { OperationBar } from './playback.ts';

/** The operations of clients and their calls to programs, in order, with their results. */
export function listOperations(
  { requests, calls }: TraceIndex,
  getEventNumber: (event: RareEvent) => number,
): readonly OperationBar[] {
  const bars = [
    ...[...requests.values()].flatMap((request) => toOperationBar(request, getEventNumber) ?? []),
    ...[...calls.values()].map((call) => toCallBar(call, getEventNumber)),
  ];
  return bars.sort((a, b) => a.requestEvent - b.requestEvent);
}

function toOperationBar(
  { id, requested, replied, gaveUp }: RequestEvents,
  getEventNumber: (event: RareEvent) => number,
): OperationBar | undefined {
  const request = requested[0]?.event;
  if (request === undefined) return undefined;
  const reply = replied[0]?.event;
  const end = gaveUp[0]?.event ?? reply;
  const outcome = gaveUp.length > 0 ? undefined : reply?.outcome;
  const isRefusal = outcome?.kind === 'failed' && outcome.reason !== 'unavailable';
  return {
    requestEvent: getEventNumber(request),
    endEvent: end === undefined ? NONE : getEventNumber(end),
    from: request.tick,
    to: end?.tick ?? Number.POSITIVE_INFINITY,
    request: id,
    key: request.operation.key,
    text: formatOperation(request.operation),
    result: outcome === undefined ? 'no reply' : formatOutcome(outcome),
    end: end === undefined ? 'open' : outcome?.kind === 'ok' ? 'ok' : isRefusal ? 'refused' : 'failed',
  };
}

function toCallBar({ called, returned }: Call, getEventNumber: (event: RareEvent) => number): OperationBar {
  const end = returned?.event;
  return {
    requestEvent: getEventNumber(called.event),
    endEvent: end === undefined ? NONE : getEventNumber(end),
    from: called.event.tick,
    to: end?.tick ?? Number.POSITIVE_INFINITY,
    request: called.event.call,
    key: undefined,
    text: bodyName(called.event.text),
    result: end?.text === undefined ? 'no reply' : bodyName(end.text),
    end: end === undefined ? 'open' : end.text === undefined ? 'failed' : 'ok',
  };
}
