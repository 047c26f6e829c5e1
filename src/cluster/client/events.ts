import type { Readable } from 'node:stream';
import { type ServerEvent, ServerEventParser } from '../../base/lib/server-events.ts';

/**
 * One event of a watch: the latest value of a key. Intermediate versions may be skipped, and a version may be
 * delivered twice. `Value` is the type that the caller expects; it is not checked at runtime.
 */
export interface Change<Value = unknown> {
  readonly key: string;
  /** Undefined if the key was deleted. */
  readonly value: Value | undefined;
  readonly isDeleted: boolean;
  /** Identifies the value. Pass it as the `etag` option to make a write conditional. */
  readonly etag: string | undefined;
  /** Identifies the write, like `Answer.version`. Undefined if no node remembers it. */
  readonly version: string | undefined;
  /** Only for keys of transactions: the revision, for a check. */
  readonly rev?: string;
  /** Pass this as `after` to resume watching from here. The new watch may deliver this change again. */
  readonly position: string | undefined;
}

/**
 * Parses a response body as server-sent events, until the stream ends or its connection fails. The body is
 * read only as fast as the events are consumed.
 */
export async function* parseEvents(body: Readable): AsyncGenerator<ServerEvent> {
  const decoder = new TextDecoder();
  const parser = new ServerEventParser();
  try {
    for await (const chunk of body) yield* parser.push(decoder.decode(chunk as Buffer, { stream: true }));
  } catch (error) {
    // Connection errors have a `code`. Anything else is a bug.
    if (!(error instanceof Error && 'code' in error)) throw error;
  }
}

/** Parses the data of a `changed` event. `position` is the last event ID that the stream has sent. */
export function parseChange<Value>(event: ServerEvent, position: string | undefined): Change<Value> {
  const { key, value, deleted, etag, version, rev } = JSON.parse(event.get('data') ?? '') as {
    readonly key: string;
    readonly value?: Value;
    readonly deleted?: true;
    readonly etag?: string;
    readonly version?: string;
    readonly rev?: string;
  };
  return {
    key,
    value,
    isDeleted: deleted === true,
    etag,
    version,
    position,
    ...(rev !== undefined && { rev }),
  };
}
