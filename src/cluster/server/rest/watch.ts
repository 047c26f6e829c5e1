import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import { formatVersion } from '../../../base/model/version.ts';
import type { Selection } from '../../../base/model/watch-event.ts';
import type { FeedEvent } from '../runtime/watch-feed.ts';
import type { WatchRegistry } from '../runtime/watchers.ts';
import { computeEtag } from './etag.ts';
import { startEventStream } from './event-stream.ts';
import { QueryParameters } from './parameters.ts';
import { badRequest, type Problem } from './problem.ts';
import { encodePositionToken, parseWatchStart, requireRingForWatch } from './watch-position.ts';

/**
 * Handles `GET /watch?key=k` and `GET /watch?prefix=p`: streams changes as server-sent events.
 *
 * A `changed` event carries the newest version of a key. A `reached` event is a checkpoint: its id is a
 * position from which the watch can be resumed at any node with `after=`. The first one follows the existing
 * values, which `after=now` skips.
 *
 * A browser reconnects with its original URL and sends its last position in `Last-Event-ID`, so that header
 * takes precedence over the URL. Source: WHATWG HTML, §9.2.3.
 * @throws Problem if the parameters or the position are invalid, or the node cannot take another watch
 */
export function handleWatch(
  watchers: WatchRegistry,
  response: ServerResponse,
  query: string,
  headers: IncomingHttpHeaders,
): void {
  const parameters = new QueryParameters(query, ['key', 'prefix', 'after']);
  const lastEventId = headers['last-event-id'];
  const start =
    typeof lastEventId === 'string' && lastEventId !== '' ? lastEventId : parameters.watchPosition;
  const selection = parseSelection(parameters);
  const ring = requireRingForWatch(watchers);
  const watchRequest = { selection, ...parseWatchStart(start, ring) };
  if (!startEventStream(response)) return;
  const watcher = watchers.open(watchRequest, {
    send: (events) =>
      response.write(Buffer.concat(events.map((event) => formatCached(event, ring.clusterId)))),
    end: (problem) => endWatch(response, problem),
  });
  response.once('close', () => watcher.close());
  response.on('drain', () => watcher.resume());
}

/**
 * A stream cannot change its status to 410. Its last event has an expired position instead, so that a client that
 * reconnects gets 410, even if it had no position before.
 */
export function endWatch(response: ServerResponse, problem: Problem | undefined): void {
  if (problem?.status !== 410) return void response.end();
  const position = encodePositionToken({ position: [], completeAt: 0 }, /* clusterId */ '');
  response.end(`event: expired\nid: ${position}\ndata: ${problem.body}\n\n`);
}

function parseSelection({ keys, prefix }: QueryParameters): Selection {
  const [key] = keys;
  if (key === undefined) return { prefix };
  if (keys.length > 1 || prefix !== '')
    throw badRequest('name one key or one prefix: watch several keys by several requests');
  // With `isSingleKey`, `prefix` is the whole key.
  return { prefix: key, isSingleKey: true };
}

/** Cache of formatted events, because many clients may receive the same event. Buffers take no heap. */
const formattedEvents = new WeakMap<FeedEvent, Buffer>();

function formatCached(event: FeedEvent, clusterId: string): Buffer {
  return formattedEvents.getOrInsertComputed(event, () => Buffer.from(formatEvent(event, clusterId)));
}

function formatEvent(event: FeedEvent, clusterId: string): string {
  if (event.kind === 'reached')
    return `event: reached\nid: ${encodePositionToken(event, clusterId)}\ndata: {}\n\n`;
  const { key, value, version } = event;
  const versionField = version === undefined ? '' : `,"version":"${formatVersion(version)}"`;
  // A stored value is JSON already, so it is not quoted.
  const content =
    value === null ? '"deleted":true' : `"value":${value},"etag":${JSON.stringify(computeEtag(value))}`;
  return `event: changed\ndata: {"key":${JSON.stringify(key)},${content}${versionField}}\n\n`;
}
