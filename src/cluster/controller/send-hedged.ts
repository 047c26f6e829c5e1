import { setTimeout as sleep } from 'node:timers/promises';
import type { HttpResponse } from '../server/http-client.ts';

/** Sends the request to one node. Resolves with undefined if the node does not respond. */
export type Attempt = () => Promise<HttpResponse | undefined>;

const MIN_SERVER_ERROR_STATUS = 500;

/**
 * Sends a hedged read: tries the nodes in order, moving on to the next when an attempt fails or takes longer
 * than `hedgeDelayMs`. Earlier attempts stay in flight. Hedging matters because a node without a quorum only
 * responds, with an error, after its full timeout.
 * @returns the first response that is not a 5xx; otherwise the first 5xx; undefined if no node responds
 */
export async function sendHedged(
  attempts: readonly Attempt[],
  hedgeDelayMs: number,
): Promise<HttpResponse | undefined> {
  let firstSuccess: HttpResponse | undefined;
  let firstError: HttpResponse | undefined;
  const pending = new Set<Promise<void>>();
  for (const attempt of attempts) {
    const request = attempt().then((response) => {
      pending.delete(request);
      if (response === undefined) return;
      if (response.status < MIN_SERVER_ERROR_STATUS) firstSuccess ??= response;
      else firstError ??= response;
    });
    pending.add(request);
    // The timer is not canceled if a response comes first, so it must not keep the process alive.
    await Promise.race([...pending, sleep(hedgeDelayMs, undefined, { ref: false })]);
    if (firstSuccess !== undefined) return firstSuccess;
  }
  while (firstSuccess === undefined && pending.size > 0) await Promise.race(pending);
  return firstSuccess ?? firstError;
}
