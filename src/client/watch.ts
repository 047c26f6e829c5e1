import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { tryParseJson } from '../lib/json.ts';
import type { StreamResult } from './connections.ts';
import { createUnreachableError, UnreachableError } from './errors.ts';
import type { Change } from './events.ts';
import { parseChange, parseEvents } from './events.ts';

// Programs written for 0.1.0 import the type from this file.
export type { Change } from './events.ts';

import { backOff } from './retry.ts';

/** All keys with a prefix, or a single key. */
export type Watched = { readonly key: string } | { readonly prefix: string };

/** A node cannot serve now (503), or a proxy in front of it does not reach it. */
const TEMPORARY_STATUSES = [502, 503, 504];

/** A node has refused the watch. Status 410: the position is too old, or belongs to another cluster. */
export class WatchRefusedError extends Error {
  override readonly name = 'WatchRefusedError';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Watches keys, at another node if one stops.
 * @param options.timeoutMs how long all nodes may be unreachable before the watch fails
 */
export async function* watchKeys<Value>(options: {
  readonly watched: Watched;
  readonly after: string | undefined;
  /** The index of the address to start with. */
  readonly firstNode: number;
  readonly timeoutMs: number;
  readonly addresses: () => readonly string[];
  readonly open: (address: string, path: string) => Promise<StreamResult>;
  readonly isClosed: () => boolean;
}): AsyncGenerator<Change<Value>> {
  let position = options.after;
  let failures = 0;
  let failingSince = 0;
  for (let node = options.firstNode; ; node += 1) {
    const addresses = options.addresses();
    const query = new URLSearchParams({
      ...options.watched,
      ...(position === undefined ? {} : { after: position }),
    });
    const opened = await options.open(addresses[node % addresses.length] ?? '', `/watch?${query}`);
    let refusal: WatchRefusedError | undefined;
    if (opened.kind === 'opened' && opened.status === 200) {
      failures = 0;
      try {
        for await (const event of parseEvents(opened.body)) {
          position = event.get('id') ?? position;
          if (event.get('event') === 'changed') yield parseChange<Value>(event, position);
        }
      } catch (error) {
        if (!(error instanceof Error && 'code' in error)) throw error;
      }
    } else if (opened.kind === 'opened') {
      refusal = await readRefusal(opened.status, opened.body);
      if (!TEMPORARY_STATUSES.includes(refusal.status)) throw refusal;
    }
    if (options.isClosed()) return;
    if (failures === 0) failingSince = performance.now();
    failures += 1;
    const wereAllTried = failures >= addresses.length;
    if (wereAllTried && performance.now() - failingSince > options.timeoutMs)
      throw refusal === undefined
        ? createUnreachableError(addresses, opened.kind === 'opened' ? undefined : opened.error)
        : new UnreachableError(`${addresses.join(', ')} accepted no watch: ${refusal.message}`, {
            cause: refusal,
          });
    await backOff(failures - 1);
  }
}

/** The body of a proxy's reply is no JSON, and any body may break off. */
async function readRefusal(status: number, body: Readable): Promise<WatchRefusedError> {
  const problem = tryParseJson(await text(body).catch(() => ''));
  const hasDetail = typeof problem === 'object' && problem !== null && 'detail' in problem;
  return new WatchRefusedError(status, hasDetail ? String(problem.detail) : `the reply has status ${status}`);
}
