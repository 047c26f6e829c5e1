/** A node's HTTP response, as returned by `Client`. Its status is a success, 404, 409 or 412. */
export interface Answer {
  readonly status: number;
  /** The parsed JSON, or the raw text if the response is not JSON. */
  readonly body: unknown;
  /** Identifies the value. Pass it as the `etag` option to make a write conditional. */
  readonly etag: string | undefined;
  /** Identifies this write, or the one that produced the value. Watch events report the same versions. */
  readonly version: string | undefined;
  /** When the value expires, in Unix milliseconds. Undefined if never, or if it was cached from a watch. */
  readonly expires: number | undefined;
  /** The `host:port` of the node that responded. */
  readonly address: string;
}
