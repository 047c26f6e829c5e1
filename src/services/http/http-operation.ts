/** Operations of a scenario that are whole HTTP requests, and how they read in messages. */

/** A key can contain a whole HTTP request: `POST /buy`, followed by one line for each header. */
export const HTTP_KEY = /^([A-Z-]+) (\/[^\n]*)(?:\n([\s\S]*))?$/;
/** The notes of a process about a request from outside of the hosts: `gets GET /`, and `replies to GET / → 200`. */
export const EXTERNAL_NOTE = /^(?:gets|replies to) [A-Z-]+ \//;
/** Longest part of a path that is shown in the trace. */
export const MAX_PATH_LENGTH = 80;

/** The value of a reply to a key with a whole request, as JSON. */
export interface ExternalResponse {
  readonly status: number;
  /** Names and values in turn, as in `rawHeaders` of Node. */
  readonly headers: readonly string[];
  /** Bytes as Latin-1. */
  readonly body: string;
}

export function formatRequestLine(method: string, path: string): string {
  return `${method} ${path.slice(0, MAX_PATH_LENGTH)}`;
}
