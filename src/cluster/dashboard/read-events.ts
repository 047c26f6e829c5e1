import { ServerEventParser } from '../../base/lib/server-events.ts';

/** A server-sent event with its data parsed as JSON. */
export interface ServerEvent {
  readonly event: string;
  readonly data: unknown;
}

/**
 * Yields the server-sent events that each chunk of a response body completes, which are none for a heartbeat. Used
 * instead of `EventSource`, which cannot send the authorization header.
 */
export async function* readEvents(body: ReadableStream<Uint8Array>): AsyncGenerator<readonly ServerEvent[]> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  const parser = new ServerEventParser();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    yield parser.push(decoder.decode(chunk.value, { stream: true })).flatMap((fields) => {
      const [event, data] = [fields.get('event'), fields.get('data')];
      return event === undefined || data === undefined ? [] : { event, data: JSON.parse(data) };
    });
  }
}
