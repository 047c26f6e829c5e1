import type { RareEvent } from '../../trace/event.ts';
import { nodeName } from '../../trace/format/name.ts';
import { NONE } from './event-log.ts';
import type { OperationBar } from './playback.ts';

/** The note of a service about its request: `asks shop1: GET /`. */
const REQUEST = /^asks (\S+): (.+)$/s;
/** Its note after the response: `asked shop1: GET / → 200`. */
const RESPONSE = /^asked (\S+): (.+)$/s;
const ARROW = ' → ';

/** The HTTP requests between services, in order, with how they ended. */
export function listHttpRequests(
  events: readonly RareEvent[],
  getEventNumber: (event: RareEvent) => number,
): readonly OperationBar[] {
  const bars: OperationBar[] = [];
  // By text of the request: the indexes in `bars` of such requests without a response.
  const openRequests = new Map<string, number[]>();
  for (const event of events) {
    if (event.kind !== 'noted' || event.note.kind !== 'said') continue;
    const [, host, line] = REQUEST.exec(event.note.text) ?? [];
    if (host !== undefined && line !== undefined) {
      const requestKey = `${event.node} ${host} ${line}`;
      const open = openRequests.get(requestKey);
      if (open === undefined) openRequests.set(requestKey, [bars.length]);
      else open.push(bars.length);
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
    const [, receiver, exchange = ''] = RESPONSE.exec(event.note.text) ?? [];
    const arrow = exchange.lastIndexOf(ARROW);
    const barIndex = openRequests.get(`${event.node} ${receiver} ${exchange.slice(0, arrow)}`)?.shift();
    const bar = barIndex === undefined ? undefined : bars[barIndex];
    if (barIndex === undefined || bar === undefined) continue;
    const result = exchange.slice(arrow + ARROW.length);
    bars[barIndex] = {
      ...bar,
      endEvent: getEventNumber(event),
      to: event.tick,
      result,
      end: parseEnd(result),
    };
  }
  return bars;
}

/** A status of 4xx is a definite result; one of 5xx, or an error of the connection, is a failure. */
function parseEnd(result: string): OperationBar['end'] {
  if (/^[123]\d\d$/.test(result)) return 'ok';
  return /^4\d\d$/.test(result) ? 'refused' : 'failed';
}
