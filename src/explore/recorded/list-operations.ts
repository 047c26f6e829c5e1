import type { Call, RequestEvents, TraceIndex } from '../../check/trace/trace-index.ts';
import type { OperationResult } from '../../core/operation.ts';
import type { RareEvent } from '../../trace/event.ts';
import { bodyName } from '../../trace/format/name.ts';
import { formatOperation, formatOutcome } from '../../trace/format/operation.ts';
import { NONE } from './event-log.ts';
import type { OperationBar } from './playback.ts';

/**
 * Returns a bar on the player's timeline for each store operation and each Maelstrom call, in request order.
 */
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
  return {
    requestEvent: getEventNumber(request),
    endEvent: end === undefined ? NONE : getEventNumber(end),
    from: request.tick,
    to: end?.tick ?? Number.POSITIVE_INFINITY,
    request: id,
    key: request.operation.key,
    text: formatOperation(request.operation),
    result: outcome === undefined ? 'no reply' : formatOutcome(outcome),
    end: end === undefined ? 'open' : classifyOutcome(outcome),
  };
}

/** @param outcome undefined if the client timed out */
function classifyOutcome(outcome: OperationResult | undefined): OperationBar['end'] {
  if (outcome?.kind === 'ok') return 'ok';
  return outcome?.kind === 'failed' && outcome.reason !== 'unavailable' ? 'refused' : 'failed';
}

function toCallBar({ called, returned }: Call, getEventNumber: (event: RareEvent) => number): OperationBar {
  const end = returned?.event;
  const status = end?.text === undefined ? 'failed' : 'ok';
  return {
    requestEvent: getEventNumber(called.event),
    endEvent: end === undefined ? NONE : getEventNumber(end),
    from: called.event.tick,
    to: end?.tick ?? Number.POSITIVE_INFINITY,
    request: called.event.call,
    key: undefined,
    text: bodyName(called.event.text),
    result: end?.text === undefined ? 'no reply' : bodyName(end.text),
    end: end === undefined ? 'open' : status,
  };
}
