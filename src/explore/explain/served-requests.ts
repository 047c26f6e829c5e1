import type { NodeId } from '../../core/ids.ts';
import { count, list } from '../../lib/words.ts';
import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import { nodeName } from '../../trace/format/name.ts';
import type { LineDraft } from './line.ts';
import { parseHttpSegment } from './segment.ts';

/** The first line of a request or a response, with its event at the server. */
interface HttpStep {
  readonly tick: number;
  readonly eventIndex: number;
  readonly line: string;
}

/** An HTTP request as its server saw it. */
export interface ServedRequest {
  readonly server: NodeId;
  readonly client: NodeId;
  readonly request: HttpStep;
  response: HttpStep | undefined;
}

/** Maximum number of requests to describe; the latest are kept. */
const MAX_DESCRIBED = 4;

/**
 * Finds the HTTP requests that a service was serving when its assertion failed, and those that it answered in the
 * meantime. The usual cause is one request running while another is waiting.
 * @returns the requests in arrival order; empty if the witness is not an assertion
 */
export function findServedRequests(
  events: readonly TraceEvent[],
  witness: readonly RareEvent[],
): readonly ServedRequest[] {
  const failure = witness.find((event) => event.kind === 'noted' && event.note.kind === 'claim-failed');
  if (failure?.kind !== 'noted') return [];
  const failureIndex = events.indexOf(failure);
  const requests = listRequests(events, failure.node, failureIndex);
  const isOpenAt =
    (eventIndex: number) =>
    ({ response }: ServedRequest) =>
      response === undefined || response.eventIndex > eventIndex;
  const firstOpen = requests.find(isOpenAt(failureIndex));
  return firstOpen === undefined ? [] : requests.filter(isOpenAt(firstOpen.request.eventIndex));
}

/** The requests that the incarnation of a server at `lastIndex` had received by then, with responses of any time. */
function listRequests(
  events: readonly TraceEvent[],
  server: NodeId,
  lastIndex: number,
): readonly ServedRequest[] {
  const requests: ServedRequest[] = [];
  /** By connection, in the order in which HTTP/1.1 answers them. */
  const unanswered = new Map<string, ServedRequest[]>();
  /** Segments may be retransmitted. */
  const seenSegments = new Set<string>();
  const firstIndex = events.findLastIndex(
    (event, index) => index < lastIndex && event.kind === 'host-started' && event.node === server,
  );
  for (const [eventIndex, event] of events.entries()) {
    if (eventIndex < firstIndex || !('node' in event) || event.node !== server) continue;
    if (event.kind === 'host-crashed') break;
    if ((event.kind !== 'received' && event.kind !== 'sent') || event.message.kind !== 'guest') continue;
    const segment = parseHttpSegment(event.message.text);
    if (segment === undefined) continue;
    const connection = `${event.kind === 'sent' ? event.to : event.from} ${segment.connection}`;
    const identity = `${connection} ${event.kind} ${segment.sequence}`;
    if (seenSegments.has(identity)) continue;
    seenSegments.add(identity);
    const step = { tick: event.tick, eventIndex, line: segment.line };
    if (event.kind === 'received' && segment.kind === 'request' && eventIndex < lastIndex) {
      const request = { server, client: event.from, request: step, response: undefined };
      requests.push(request);
      unanswered.set(connection, [...(unanswered.get(connection) ?? []), request]);
    } else if (event.kind === 'sent' && segment.kind === 'response') {
      const request = unanswered.get(connection)?.shift();
      if (request !== undefined) request.response = step;
    }
  }
  return requests;
}

/** The steps of a story for the arrival of each request and for its response. */
export function formatServedRequests(requests: readonly ServedRequest[]): readonly LineDraft[] {
  return requests.slice(-MAX_DESCRIBED).flatMap((served) => {
    const { server, client, request, response } = served;
    const waiting = requests.filter(
      (other) =>
        other.request.eventIndex < request.eventIndex &&
        (other.response === undefined || other.response.eventIndex > request.eventIndex),
    );
    const others =
      waiting.length > MAX_DESCRIBED ? count(waiting.length, 'request') : list(waiting.map(nameRequest));
    const overlap = waiting.length === 0 ? '' : `, and has not yet answered ${others}`;
    const draft = ({ tick, eventIndex }: HttpStep, text: string, weight: LineDraft['weight']): LineDraft => ({
      tick,
      eventIndex,
      weight,
      format: () => `${nodeName(server)} ${text}`,
    });
    return [
      draft(
        request,
        `receives ${request.line} from ${nodeName(client)}${overlap}`,
        waiting.length === 0 ? 'plain' : 'strong',
      ),
      ...(response === undefined
        ? []
        : [draft(response, `answers ${nameRequest(served)}: ${response.line}`, 'plain')]),
    ];
  });
}

/** `it was serving POST /buy of n2 (200 OK) and POST /buy of n3 (200 OK) at the same time`; '' without a request. */
export function describeServedRequests(requests: readonly ServedRequest[]): string {
  if (requests.length === 0) return '';
  const named = requests
    .slice(-MAX_DESCRIBED)
    .map((served) => `${nameRequest(served)} (${served.response?.line ?? 'no response'})`);
  const rest =
    requests.length > named.length ? [count(requests.length - named.length, 'earlier request')] : [];
  return `it was serving ${list([...named, ...rest])}${requests.length > 1 ? ' at the same time' : ''}`;
}

function nameRequest({ request, client }: ServedRequest): string {
  return `${request.line} of ${nodeName(client)}`;
}
