import { ServerEventParser } from '../../lib/server-events.ts';

/** A server-sent event with its data, parsed from JSON. */
export interface ServerEvent {
  readonly event: string;
  readonly data: unknown;
}

/** Reads events as they arrive, until the stream ends. */
export async function* readEvents(body: ReadableStream<Uint8Array>): AsyncGenerator<ServerEvent> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  const events = new ServerEventParser();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    for (const fields of events.push(decoder.decode(part.value, { stream: true }))) {
      const [event, data] = [fields.get('event'), fields.get('data')];
      if (event !== undefined && data !== undefined) yield { event, data: JSON.parse(data) };
    }
  }
}
