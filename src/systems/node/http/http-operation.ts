/**
 * The format in which an "external" HTTP request, one from a test or a workload rather than from another
 * service, travels in a client's operation and appears in the trace.
 */

/** Matches a key such as `POST /buy`, followed by a line per header. Captures method, path and headers. */
export const HTTP_KEY_PATTERN = /^([A-Z-]+) (\/[^\n]*)(?:\n([\s\S]*))?$/;
/** Matches the trace lines about external requests: `gets GET /` and `replies to GET / → 200`. */
export const EXTERNAL_NOTE_PATTERN = /^(?:gets|replies to) [A-Z-]+ \//;
/** Paths are truncated to this length in the trace. */
export const MAX_PATH_LENGTH = 80;

/** An HTTP response. Serialized as JSON, it is the result of an operation whose key matches `HTTP_KEY_PATTERN`. */
export interface ExternalResponse {
  readonly status: number;
  /** Alternating names and values, like Node's `rawHeaders`. */
  readonly headers: readonly string[];
  /** One Latin-1 character per byte. */
  readonly body: string;
}

export function formatRequestLine(method: string, path: string): string {
  return `${method} ${path.slice(0, MAX_PATH_LENGTH)}`;
}
