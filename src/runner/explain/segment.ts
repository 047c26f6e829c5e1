import { tryParseJson } from '../../base/lib/json.ts';

/** Maximum length of a formatted segment. */
const MAX_LENGTH = 120;
/** Matches a 1xx status such as `100 Continue`, which does not complete a request. 101 (an upgrade) does. */
const INTERIM_STATUS = /^1(?!01)\d\d/;

/**
 * Summarizes a segment of a simulated TCP connection between services: a control action, the HTTP start line,
 * a Redis command, the first line of text, or the payload size.
 * @param text the JSON text of a message
 * @returns undefined if the message is not a TCP segment
 */
export function formatSegment(text: string): string | undefined {
  const { kind, port, data } = parseSegment(text);
  if (kind === 'open') return `opens a connection to port ${String(port)}`;
  if (kind === 'end') return 'ends the connection';
  if (kind === 'reset') return 'resets the connection';
  if (kind === 'ack') return 'acknowledges';
  if (kind === 'unreachable') return 'answers that nobody listens on that port';
  return typeof data === 'string' ? shorten(formatData(data)) : undefined;
}

/** A TCP segment that starts an HTTP request or response. */
export interface HttpSegment {
  readonly kind: 'request' | 'response';
  /** The start line without the HTTP version, such as `POST /buy` or `200 OK`. */
  readonly line: string;
  readonly connection: string;
  /** The sequence number, which a segment shares with its retransmissions. */
  readonly sequence: string;
}

/** Parses a message's JSON. Returns undefined unless it starts an HTTP request or a final response. */
export function parseHttpSegment(text: string): HttpSegment | undefined {
  // `id` identifies the connection, and `seq` is the sequence number.
  const { id, seq, data } = parseSegment(text);
  const start = typeof data === 'string' ? parseHttpStart(data) : undefined;
  if (start === undefined || INTERIM_STATUS.test(start.line)) return undefined;
  return { kind: start.kind, line: shorten(start.line), connection: `${id}`, sequence: `${seq}` };
}

/** Returns the fields of a segment, or an empty object if the message is not a segment. */
function parseSegment(text: string): Readonly<Record<string, unknown>> {
  const segment = tryParseJson(text);
  return typeof segment === 'object' && segment !== null && ('ack' in segment || 'fromPort' in segment)
    ? segment
    : {};
}

function parseHttpStart(data: string): Pick<HttpSegment, 'kind' | 'line'> | undefined {
  const [firstLine = ''] = data.split('\r\n', 1);
  const [, request] = /^([A-Z]+ \S+) HTTP\/1\.[01]$/.exec(firstLine) ?? [];
  if (request !== undefined) return { kind: 'request', line: request };
  const [, response] = /^HTTP\/1\.[01] (\d.*)/s.exec(firstLine) ?? [];
  return response === undefined ? undefined : { kind: 'response', line: response };
}

function formatData(data: string): string {
  const http = parseHttpStart(data);
  if (http !== undefined) return http.line;
  const [firstLine = ''] = data.split('\r\n', 1);
  // A Redis command is an array of length-prefixed strings: `*1\r\n$4\r\nPING`.
  if (/^\*\d+$/.test(firstLine))
    return [...data.matchAll(/\$\d+\r\n([^\r]*)/g)].map(([, word]) => word).join(' ');
  const isPrintable = /^[\x20-\x7e]+$/.test(firstLine);
  return isPrintable ? firstLine : `${data.length} bytes`;
}

/** Replaces control characters with spaces, and truncates to `MAX_LENGTH`. */
function shorten(text: string): string {
  const line = text.replaceAll(/[^\x20-\uffff]+/g, ' ');
  return line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH)}…` : line;
}
