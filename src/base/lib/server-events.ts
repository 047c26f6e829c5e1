/** The fields of one server-sent event, by name (WHATWG HTML, §9.2). */
export type ServerEvent = ReadonlyMap<string, string>;

/** Incrementally parses server-sent events from chunks that may be split at any point. */
export class ServerEventParser {
  #incompleteEvent = '';

  /** Adds a chunk of the stream, and returns the events that it completes. */
  push(chunk: string): readonly ServerEvent[] {
    // A blank line ends an event, so the last piece is the start of an event that has not ended yet.
    const events = (this.#incompleteEvent + chunk).split('\n\n');
    this.#incompleteEvent = events.pop() ?? '';
    return events.map((event) => new Map(event.split('\n').map(parseField)));
  }
}

/** Splits a `name: value` line. Comment lines, which servers send as keep-alives, get the name ''. */
function parseField(line: string): readonly [name: string, value: string] {
  const colon = line.indexOf(': ');
  return [line.slice(0, Math.max(0, colon)), line.slice(colon + 2)];
}
