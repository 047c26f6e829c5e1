import { addToList } from '../../check/collections.ts';
import type { RareEvent } from '../../trace/event.ts';
import { nodeName } from '../../trace/format/name.ts';
import { NONE } from './event-log.ts';
import type { OperationBar } from './playback.ts';

/** Matches the note that a service logs when it sends a request: `asks shop1: GET /`. */
const REQUEST_NOTE = /^asks (\S+): (.+)$/s;
/** Matches the note that it logs when the request completes: `asked shop1: GET / → 200`. */
const RESPONSE_NOTE = /^asked (\S+): (.+)$/s;
const ARROW = ' → ';

/**
 * Reconstructs the HTTP requests between services from their log notes, as bars for the player's timeline.
 */
export function listHttpRequests(
  events: readonly RareEvent[],
  getEventNumber: (event: RareEvent) => number,
): readonly OperationBar[] {
  const bars: OperationBar[] = [];
  // Keyed by sender, target host and request line. Identical requests are matched to responses in FIFO order.
  const pendingBarIndexes = new Map<string, number[]>();
  for (const event of events) {
    if (event.kind !== 'noted' || event.note.kind !== 'said') continue;
    const [, host, line] = REQUEST_NOTE.exec(event.note.text) ?? [];
    if (host !== undefined && line !== undefined) {
      addToList(pendingBarIndexes, `${event.node} ${host} ${line}`, bars.length);
      bars.push({
        requestEvent: getEventNumber(event),
        endEvent: NONE,
        from: event.tick,
        to: Number.POSITIVE_INFINITY,
        request: bars.length,
        key: undefined,
        text: `${nodeName(event.node)} to ${host}: ${line}`,
        result: 'no response',
        end: 'open',
      });
      continue;
    }
    const [, receiver, exchange = ''] = RESPONSE_NOTE.exec(event.note.text) ?? [];
    const arrowIndex = exchange.lastIndexOf(ARROW);
    const barIndex = pendingBarIndexes
      .get(`${event.node} ${receiver} ${exchange.slice(0, arrowIndex)}`)
      ?.shift();
    const bar = barIndex === undefined ? undefined : bars[barIndex];
    if (barIndex === undefined || bar === undefined) continue;
    const result = exchange.slice(arrowIndex + ARROW.length);
    bars[barIndex] = {
      ...bar,
      endEvent: getEventNumber(event),
      to: event.tick,
      result,
      end: classifyResult(result),
    };
  }
  return bars;
}

/** Maps a 1xx to 3xx status to `ok`, 4xx to `refused`, and 5xx or a connection error to `failed`. */
function classifyResult(result: string): OperationBar['end'] {
  if (/^[123]\d\d$/.test(result)) return 'ok';
  return /^4\d\d$/.test(result) ? 'refused' : 'failed';
}
