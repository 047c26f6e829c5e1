import type { OperationResult } from '../../../base/model/operation.ts';
import type { CallEvents, RequestEvents, TraceIndex } from '../../../check/trace/trace-index.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { formatProgramBody, formatValue } from '../../../sim/trace/format/name.ts';
import { formatOperation } from '../../../sim/trace/format/operation.ts';
import { NO_EVENT } from './event-log.ts';
import type { OperationBar } from './playback.ts';

const NO_REPLY = 'gets no reply';
const REASON_TEXTS: Readonly<Record<Extract<OperationResult, { reason: string }>['reason'], string>> = {
  unavailable: 'fails as unavailable',
  'not-found': 'finds no such key',
  exists: 'finds that the key exists',
  mismatch: 'finds another value than it expects',
  'token-reused': 'finds its idempotency key used',
  timeout: 'ends without a known result',
  'partial-write': 'reaches too few replicas for a known result',
};

/** Returns a timeline bar for each store operation and each Maelstrom call, in request order. */
export function listOperations(
  { requests, calls }: TraceIndex,
  getEventIndex: (event: RareEvent) => number,
): readonly OperationBar[] {
  const bars = [
    ...[...requests.values()].flatMap((request) => toOperationBar(request, getEventIndex) ?? []),
    ...[...calls.values()].map((call) => toCallBar(call, getEventIndex)),
  ];
  return bars.sort((a, b) => a.requestEvent - b.requestEvent);
}

function toOperationBar(
  { id, requested, replied, gaveUp }: RequestEvents,
  getEventIndex: (event: RareEvent) => number,
): OperationBar | undefined {
  // The index keeps lists, so that checkers can detect duplicates. Only the first event of each counts here.
  const request = requested[0]?.event;
  if (request === undefined) return undefined;
  const reply = replied[0]?.event;
  // Once the client has given up, a late reply does not count.
  const endEvent = gaveUp[0]?.event ?? reply;
  const outcome = gaveUp.length > 0 ? undefined : reply?.outcome;
  return {
    requestEvent: getEventIndex(request),
    endEvent: endEvent === undefined ? NO_EVENT : getEventIndex(endEvent),
    from: request.tick,
    to: endEvent?.tick ?? Number.POSITIVE_INFINITY,
    request: id,
    client: request.client,
    key: request.operation.key,
    text: formatOperation(request.operation),
    result: outcome === undefined ? NO_REPLY : describeOutcome(outcome),
    end: endEvent === undefined ? 'open' : classifyOutcome(outcome),
  };
}

function describeOutcome(outcome: OperationResult): string {
  if (outcome.kind !== 'ok') return REASON_TEXTS[outcome.reason];
  return outcome.value === null ? 'succeeds' : `succeeds with ${formatValue(outcome.value)}`;
}

/**
 * A definite "no", such as a failed condition, is `refused`. Only a lack of service counts as `failed`.
 * @param outcome undefined if the client timed out
 */
function classifyOutcome(outcome: OperationResult | undefined): OperationBar['end'] {
  if (outcome?.kind === 'ok') return 'ok';
  return outcome?.kind === 'failed' && outcome.reason !== 'unavailable' ? 'refused' : 'failed';
}

function toCallBar(
  { called, returned }: CallEvents,
  getEventIndex: (event: RareEvent) => number,
): OperationBar {
  const endEvent = returned?.event;
  // A call that timed out returns without a text.
  const replyText = endEvent?.text;
  const status = replyText === undefined ? 'failed' : 'ok';
  return {
    requestEvent: getEventIndex(called.event),
    endEvent: endEvent === undefined ? NO_EVENT : getEventIndex(endEvent),
    from: called.event.tick,
    to: endEvent?.tick ?? Number.POSITIVE_INFINITY,
    request: called.event.call,
    client: called.event.client,
    key: undefined,
    text: formatProgramBody(called.event.text),
    result: replyText === undefined ? NO_REPLY : `gets ${formatProgramBody(replyText)}`,
    end: endEvent === undefined ? 'open' : status,
  };
}
