import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { tryParseJson } from '../../base/lib/json.ts';
import type { StreamResult } from './connections.ts';
import { createUnreachableError, mayBeMismatch, mayEndByItself, UnreachableError } from './errors.ts';
import { type Change, parseChange, parseEvents } from './events.ts';
import { backOff } from './retry.ts';

/** What to watch: a single key, or all keys with a prefix. */
export type Watched = { readonly key: string } | { readonly prefix: string };

export interface WatchOptions {
  /** The `position` of an earlier change, to resume from there, or `now` to skip the current values. */
  readonly after?: string | undefined;
  /**
   * Called whenever the loop has handled all changes up to `position`. The first call follows the current
   * values, also if there are none.
   */
  readonly onReached?: ((position: string) => void) | undefined;
  /** Waits for as long as no node accepts the watch, and then resumes. By default it fails after `timeoutMs`. */
  readonly wait?: boolean | undefined;
  /** Ends the watch at once. The loop then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Statuses that are worth retrying: the node is not ready (503), or a proxy cannot reach it (502, 504). */
const TEMPORARY_STATUSES = [502, 503, 504];

/** Thrown when a node rejects a watch. Status 410: the position is too old, or from another cluster. */
export class WatchRefusedError extends Error {
  override readonly name = 'WatchRefusedError';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** Implements `Client.watch`: streams changes from one node, and resumes on the next if the stream ends. */
export async function* watchKeys<Value>(options: {
  readonly target: Watched | { readonly lock: string };
  readonly route: '/watch' | '/txn/watch';
  /** The position to resume from, if any: the ID of the last server-sent event that was handled. */
  readonly after: string | undefined;
  readonly onReached: WatchOptions['onReached'];
  readonly wait: WatchOptions['wait'];
  /** The index of the address to start with. */
  readonly firstNodeIndex: number;
  /** Without `wait`, the watch fails once all nodes have been unreachable for this long. */
  readonly timeoutMs: number;
  /** Returns the nodes that are known now. */
  readonly addresses: () => readonly string[];
  readonly open: (address: string, path: string) => Promise<StreamResult>;
  /** Aborted when this watch alone is to end. */
  readonly ended: AbortSignal;
  readonly isClosed: () => boolean;
  /** Whether the client uses no TLS, and no node has ever responded to it. */
  readonly mayNeedTls: () => boolean;
}): AsyncGenerator<Change<Value>> {
  let position = options.after;
  let failureCount = 0;
  let failingSince = 0;
  let connectionError: unknown;
  for (let nodeIndex = options.firstNodeIndex; !options.ended.aborted; nodeIndex += 1) {
    const addresses = options.addresses();
    const query = new URLSearchParams(options.target);
    if (position !== undefined) query.set('after', position);
    const stream = await options.open(
      addresses[nodeIndex % addresses.length] ?? '',
      `${options.route}?${query}`,
    );
    let refusal: WatchRefusedError | undefined;
    if (stream.kind === 'opened' && stream.status === 200) {
      failureCount = 0;
      connectionError = undefined;
      for await (const event of parseEvents(stream.body)) {
        if (options.ended.aborted) return;
        position = event.get('id') ?? position;
        if (event.get('event') === 'changed') yield parseChange<Value>(event, position);
        else if (event.get('event') === 'reached' && position !== undefined) options.onReached?.(position);
      }
    } else if (stream.kind === 'opened') {
      refusal = await readRefusal(stream.status, stream.body);
      if (!TEMPORARY_STATUSES.includes(refusal.status)) throw refusal;
    } else if (!mayBeMismatch(connectionError)) {
      // An earlier error that suggests a mismatch is kept, because it explains the most.
      connectionError = stream.error;
    }
    if (options.isClosed() || options.ended.aborted) return;
    // A stream that has ended counts as a failure too, so that reconnecting always backs off.
    if (failureCount === 0) failingSince = performance.now();
    failureCount += 1;
    const wereAllTried = failureCount >= addresses.length;
    if (wereAllTried && performance.now() - failingSince > options.timeoutMs) {
      const error =
        refusal === undefined
          ? createUnreachableError(addresses, connectionError, options.mayNeedTls())
          : new UnreachableError(`${addresses.join(', ')} accepted no watch: ${refusal.message}`, {
              cause: refusal,
            });
      // `observe`, which watches a lock, has no option `wait`.
      if (!mayEndByItself(error) || 'lock' in options.target) throw error;
      error.message += '; with the option wait, a watch waits for the nodes';
      if (options.wait !== true) throw error;
    }
    await backOff(failureCount - 1, options.ended);
  }
}

/** Turns an error response into an error. The body may be truncated, or not JSON if a proxy sent it. */
async function readRefusal(status: number, body: Readable): Promise<WatchRefusedError> {
  const problem = tryParseJson(await text(body).catch(() => ''));
  const hasDetail = typeof problem === 'object' && problem !== null && 'detail' in problem;
  return new WatchRefusedError(status, hasDetail ? String(problem.detail) : `the reply has status ${status}`);
}
