import type { Readable } from 'node:stream';
import type { ServerEvent } from '../lib/server-events.ts';
import { ServerEventParser } from '../lib/server-events.ts';

/**
 * The newest value of a key. Versions in between may be skipped, and the same one may be reported twice.
 * `Value` is the type that the caller expects; it is not checked.
 */
export interface Change<Value = unknown> {
  readonly key: string;
  /** Undefined if the key was deleted. */
  readonly value: Value | undefined;
  readonly isDeleted: boolean;
  /** Identifies the value, for conditional writes. */
  readonly etag: string | undefined;
  /** Identifies the write, as in `Answer`. Undefined if no node remembers it. */
  readonly version: string | undefined;
  /** Position from which another watch can continue. It may report this change again. */
  readonly position: string | undefined;
}

/** Parses the events of one stream, until it ends. It is read only as fast as the events are consumed. */
export async function* parseEvents(body: Readable): AsyncGenerator<ServerEvent> {
  const decoder = new TextDecoder();
  const events = new ServerEventParser();
  for await (const part of body) yield* events.push(decoder.decode(part as Buffer, { stream: true }));
}

/**
 * Parses an event `changed`.
 * @param position up to which all changes before this one were reported
 */
export function parseChange<Value>(event: ServerEvent, position: string | undefined): Change<Value> {
  const { key, value, deleted, etag, version } = JSON.parse(event.get('data') ?? '') as {
    readonly key: string;
    readonly value?: Value;
    readonly deleted?: true;
    readonly etag?: string;
    readonly version?: string;
  };
  return { key, value, isDeleted: deleted === true, etag, version, position };
}
