import { addToList } from '../../check/collections.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { nodeName } from '../../sim/trace/format/name.ts';
import { NO_EVENT } from './event-log.ts';
import type { OperationBar } from './playback.ts';

/** Matches the note that a service logs when it sends a request: `asks shop1: GET /`. */
const REQUEST_NOTE = /^asks (\S+): (.+)$/s;
/**
 * Matches the note that it logs when the request completes: `asked shop1: GET / → 200`. The result is what
 * follows the last arrow.
 */
const RESPONSE_NOTE = /^asked (\S+): (.+) \u2192 (.*)$/s;

/** What a note says about an HTTP request. */
interface HttpNote {
  readonly host: string;
  /** The method and the path, such as `GET /`. */
  readonly requestLine: string;
  /** A status code or a connection error. Undefined if the note is about sending the request. */
  readonly result: string | undefined;
}

/**
 * Reconstructs the HTTP requests between services from their log notes, as bars for the timeline of the
 * player (the run viewer in the browser).
 * @param getEventIndex returns an event's index in the full trace
 */
export function listHttpRequests(
  events: readonly RareEvent[],
  getEventIndex: (event: RareEvent) => number,
): readonly OperationBar[] {
  const bars: OperationBar[] = [];
  // Notes carry no request ID, so identical requests are matched to their responses in FIFO order.
  const pendingBarsByRequest = new Map<string, OperationBar[]>();
  for (const event of events) {
    if (event.kind !== 'noted' || event.note.kind !== 'said') continue;
    const httpNote = parseHttpNote(event.note.text);
    if (httpNote === undefined) continue;
    const { host, requestLine, result } = httpNote;
    const text = `${nodeName(event.node)} to ${host}: ${requestLine}`;
    if (result === undefined) {
      const bar = createPendingBar({
        request: bars.length,
        requestEvent: getEventIndex(event),
        from: event.tick,
        text,
      });
      bars.push(bar);
      addToList(pendingBarsByRequest, text, bar);
      continue;
    }
    const bar = pendingBarsByRequest.get(text)?.shift();
    if (bar === undefined) continue;
    // A bar's index in `bars` serves as its request ID.
    bars[bar.request] = {
      ...bar,
      endEvent: getEventIndex(event),
      to: event.tick,
      result,
      end: classifyResult(result),
    };
  }
  return bars;
}

/** Returns undefined for any other note, such as a service's own output. */
function parseHttpNote(text: string): HttpNote | undefined {
  const [, host, requestLine, result] = REQUEST_NOTE.exec(text) ?? RESPONSE_NOTE.exec(text) ?? [];
  return host === undefined || requestLine === undefined ? undefined : { host, requestLine, result };
}

/** Creates the bar of a request that has no response yet. It extends to the end of the timeline. */
function createPendingBar({
  request,
  requestEvent,
  from,
  text,
}: Pick<OperationBar, 'request' | 'requestEvent' | 'from' | 'text'>): OperationBar {
  return {
    requestEvent,
    endEvent: NO_EVENT,
    from,
    to: Number.POSITIVE_INFINITY,
    request,
    key: undefined,
    text,
    result: 'no response',
    end: 'open',
  };
}

/** Maps a 1xx to 3xx status to `ok`, 4xx to `refused`, and 5xx or a connection error to `failed`. */
function classifyResult(result: string): OperationBar['end'] {
  if (/^[123]\d\d$/.test(result)) return 'ok';
  return /^4\d\d$/.test(result) ? 'refused' : 'failed';
}
