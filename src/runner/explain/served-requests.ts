import { formatCount, joinWithAnd } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import { addToList } from '../../check/collections.ts';
import type { RareEvent, TraceEvent } from '../../sim/trace/event.ts';
import { nodeName } from '../../sim/trace/format/name.ts';
import { draftLine, type LineDraft } from './line.ts';
import { parseHttpSegment } from './segment.ts';

/** The start line of a request or response, and when the server received or sent it. */
interface HttpStep {
  readonly tick: number;
  readonly eventIndex: number;
  readonly startLine: string;
}

/** An HTTP request as its server saw it. */
export interface ServedRequest {
  readonly server: NodeId;
  readonly client: NodeId;
  readonly request: HttpStep;
  response: HttpStep | undefined;
}

/** Maximum number of requests to describe, or to name in one line. The latest are kept. */
const MAX_DESCRIBED = 4;

/**
 * Finds the HTTP requests that a service was handling when its assertion failed, plus those that overlapped
 * with the oldest of them. Such failures are usually races, where one request runs while another is waiting.
 * @param witnessEvents the events that prove the failure
 * @returns the requests in arrival order; empty if the failure is not an assertion
 */
export function findServedRequests(
  events: readonly TraceEvent[],
  witnessEvents: readonly RareEvent[],
): readonly ServedRequest[] {
  // A failed assertion is traced as a `claim-failed` note.
  const failure = witnessEvents.find((event) => event.kind === 'noted' && event.note.kind === 'claim-failed');
  if (failure?.kind !== 'noted') return [];
  const failureIndex = events.indexOf(failure);
  const requests = listRequests(events, failure.node, failureIndex);
  const oldestPending = requests.find((served) => isUnansweredAt(served, failureIndex));
  if (oldestPending === undefined) return [];
  return requests.filter((served) => isUnansweredAt(served, oldestPending.request.eventIndex));
}

function isUnansweredAt({ response }: ServedRequest, eventIndex: number): boolean {
  return response === undefined || response.eventIndex > eventIndex;
}

/** Returns the requests received between the server's last start and `lastIndex`, with any responses. */
function listRequests(
  events: readonly TraceEvent[],
  server: NodeId,
  lastIndex: number,
): readonly ServedRequest[] {
  const requests: ServedRequest[] = [];
  // Pending requests by connection, oldest first, which is the order in which HTTP/1.1 answers them.
  const pendingByConnection = new Map<string, ServedRequest[]>();
  // Used to skip retransmissions.
  const seenSegments = new Set<string>();
  const startIndex = events.findLastIndex(
    (event, index) => index < lastIndex && event.kind === 'host-started' && event.node === server,
  );
  for (const [eventIndex, event] of events.entries()) {
    if (eventIndex < startIndex || !('node' in event) || event.node !== server) continue;
    // A crash closes all connections, so no pending request is answered after it.
    if (event.kind === 'host-crashed') break;
    // TCP segments are traced as `guest` messages, like all that do not belong to the store.
    if ((event.kind !== 'received' && event.kind !== 'sent') || event.message.kind !== 'guest') continue;
    const segment = parseHttpSegment(event.message.text);
    if (segment === undefined) continue;
    const connection = `${event.kind === 'sent' ? event.to : event.from} ${segment.connection}`;
    const segmentKey = `${connection} ${event.kind} ${segment.sequence}`;
    if (seenSegments.has(segmentKey)) continue;
    seenSegments.add(segmentKey);
    const step = { tick: event.tick, eventIndex, startLine: segment.line };
    if (event.kind === 'received' && segment.kind === 'request' && eventIndex < lastIndex) {
      const served = { server, client: event.from, request: step, response: undefined };
      requests.push(served);
      addToList(pendingByConnection, connection, served);
    } else if (event.kind === 'sent' && segment.kind === 'response') {
      const served = pendingByConnection.get(connection)?.shift();
      if (served !== undefined) served.response = step;
    }
  }
  return requests;
}

/** Returns explanation lines for the arrival of each request and for its response. */
export function draftServedRequestLines(requests: readonly ServedRequest[]): readonly LineDraft[] {
  return requests.slice(-MAX_DESCRIBED).flatMap((served) => {
    const { server, client, request, response } = served;
    const pendingRequests = requests.filter(
      (other) => other.request.eventIndex < request.eventIndex && isUnansweredAt(other, request.eventIndex),
    );
    const pendingText =
      pendingRequests.length > MAX_DESCRIBED
        ? formatCount(pendingRequests.length, 'request')
        : joinWithAnd(pendingRequests.map(formatRequest));
    const overlap = pendingRequests.length === 0 ? '' : `, and has not yet answered ${pendingText}`;
    const arrivalText = `${nodeName(server)} receives ${request.startLine} from ${nodeName(client)}${overlap}`;
    const arrivalLine = draftLine(request, arrivalText, pendingRequests.length === 0 ? 'plain' : 'strong');
    if (response === undefined) return [arrivalLine];
    return [
      arrivalLine,
      draftLine(response, `${nodeName(server)} answers ${formatRequest(served)}: ${response.startLine}`),
    ];
  });
}

/**
 * Summarizes the requests, such as `it was serving POST /buy of n2 (200 OK) and POST /buy of n3 (200 OK) at
 * the same time`. Returns '' if there are none.
 */
export function summarizeServedRequests(requests: readonly ServedRequest[]): string {
  if (requests.length === 0) return '';
  const descriptions = requests
    .slice(-MAX_DESCRIBED)
    .map((served) => `${formatRequest(served)} (${served.response?.startLine ?? 'no response'})`);
  const omittedSummary =
    requests.length > descriptions.length
      ? [formatCount(requests.length - descriptions.length, 'earlier request')]
      : [];
  return `it was serving ${joinWithAnd([...descriptions, ...omittedSummary])}${requests.length > 1 ? ' at the same time' : ''}`;
}

function formatRequest({ request, client }: ServedRequest): string {
  return `${request.startLine} of ${nodeName(client)}`;
}
