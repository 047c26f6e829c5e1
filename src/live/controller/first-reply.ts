import type { HttpResponse } from '../http-client.ts';

/** Sends the request to one node. Resolves with undefined if it does not reply. */
export type Attempt = () => Promise<HttpResponse | undefined>;

const FIRST_SERVER_ERROR = 500;

/**
 * Sends a read to one node after the other: to the next one as soon as the one before fails, or is slow (request
 * hedging). A node without a quorum replies with an error after its whole timeout. That error is returned only if
 * no node succeeds.
 * @param hedgeDelayMs time after which the next node gets the request, too
 * @returns the first reply that is not an error of the server, or else the first error; undefined without any
 * reply
 */
export async function requestUntilReply(
  attempts: readonly Attempt[],
  hedgeDelayMs: number,
): Promise<HttpResponse | undefined> {
  let error: HttpResponse | undefined;
  const pending = new Set<Promise<void>>();
  let success: HttpResponse | undefined;
  for (const attempt of attempts) {
    const ended = attempt().then((response) => {
      pending.delete(ended);
      if (response === undefined) return;
      if (response.status < FIRST_SERVER_ERROR) success ??= response;
      else error ??= response;
    });
    pending.add(ended);
    await Promise.race([...pending, pause(hedgeDelayMs)]);
    if (success !== undefined) return success;
  }
  while (success === undefined && pending.size > 0) await Promise.race(pending);
  return success ?? error;
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
