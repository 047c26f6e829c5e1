import { ServerEventParser } from '../../base/lib/server-events.ts';

/** A server-sent event with its data parsed as JSON. */
export interface ServerEvent {
  readonly event: string;
  readonly data: unknown;
}

/**
 * Yields the server-sent events of a response body as they arrive. Used instead of `EventSource`, which
 * cannot send the authorization header.
 */
export async function* readEvents(body: ReadableStream<Uint8Array>): AsyncGenerator<ServerEvent> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  const parser = new ServerEventParser();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    for (const fields of parser.push(decoder.decode(chunk.value, { stream: true }))) {
      const [event, data] = [fields.get('event'), fields.get('data')];
      if (event !== undefined && data !== undefined) yield { event, data: JSON.parse(data) };
    }
  }
}
