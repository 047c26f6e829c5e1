import { tryParseJson } from '../../lib/json.ts';

/** Maximum length of a formatted segment. */
const MAX_LENGTH = 120;

/**
 * Formats a segment of a simulated TCP connection by what it carries: the first line of HTTP, the words of a Redis
 * command, or its size.
 * @returns undefined for a message that is not a segment
 */
export function formatSegment(text: string): string | undefined {
  const { kind, port, data } = parseSegment(text);
  if (kind === 'open') return `opens a connection to port ${String(port)}`;
  if (kind === 'end') return 'ends the connection';
  if (kind === 'reset') return 'resets the connection';
  if (kind === 'ack') return 'acknowledges';
  return typeof data === 'string' ? shorten(formatData(data)) : undefined;
}

/** A segment with which an HTTP request or response begins. */
export interface HttpSegment {
  readonly kind: 'request' | 'response';
  /** `POST /buy`, or `200 OK`. */
  readonly line: string;
  readonly connection: string;
  /** A key shared by a segment and its retransmissions. */
  readonly sequence: string;
}

/** @returns undefined for any other message */
export function parseHttpSegment(text: string): HttpSegment | undefined {
  const { id, seq, data } = parseSegment(text);
  const start = typeof data === 'string' ? parseHttpStart(data) : undefined;
  // An interim response, such as `100 Continue`, does not complete a request.
  if (start === undefined || /^1(?!01)\d\d/.test(start.line)) return undefined;
  return { kind: start.kind, line: shorten(start.line), connection: `${id}`, sequence: `${seq}` };
}

/** @returns its fields; none for a message that is not a segment */
function parseSegment(text: string): Readonly<Record<string, unknown>> {
  const segment = tryParseJson(text);
  return typeof segment === 'object' && segment !== null && ('seq' in segment || 'ack' in segment)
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
  return /^[\x20-\x7e]+$/.test(firstLine) ? firstLine : `${data.length} bytes`;
}

function shorten(text: string): string {
  const line = text.replaceAll(/[^\x20-\uffff]+/g, ' ');
  return line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH)}…` : line;
}
