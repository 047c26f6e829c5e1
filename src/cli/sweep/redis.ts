/** Helpers for the Redis URL given in `--queue`: validating it, masking its password, and connecting. */

import { badInput, badUsage } from '../../base/os/user-error.ts';
import { Broker, QueueError } from '../../runner/search/queue/broker.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { err } from '../output.ts';

const ALLOWED_URLS =
  'allowed: redis://user:password@host:6379/database, or rediss:// for TLS; only the host is required';

/**
 * Validates a Redis URL, and returns it unchanged.
 * @throws UserError that does not quote the URL, since any part of a malformed one may be the password
 */
export function checkQueueUrl(queueUrl: string): string {
  const url = URL.canParse(queueUrl) ? new URL(queueUrl) : undefined;
  if (url === undefined || !['redis:', 'rediss:'].includes(url.protocol) || url.hostname === '')
    throw badUsage(`--queue is not a URL of Redis; ${ALLOWED_URLS}`);
  // An unescaped `?` in the password pushes the `@` into the query, as in `redis://user:90?41@host`.
  if (!/^(\/\d*)?$/.test(url.pathname) || url.hash !== '' || url.search.includes('@'))
    throw badUsage(
      `--queue has something other than the number of a database after the host; ${ALLOWED_URLS}`,
    );
  return queueUrl;
}

/** Replaces the password in a valid URL with `***`. */
export function maskPassword(queueUrl: string): string {
  const url = new URL(queueUrl);
  if (url.password === '') return queueUrl;
  url.password = '***';
  return url.href;
}

/** Returns a shell comment explaining the `***` in a printed command, or '' if the URL has no password. */
export function formatPasswordNote(queueUrl: string): string {
  return maskPassword(queueUrl) === queueUrl ? '' : '  # *** is the password of Redis';
}

/** Connects to Redis, and logs later disconnects. Throws a `UserError` if the first attempt fails. */
export async function connectToRedis(url: string): Promise<Broker> {
  try {
    return await Broker.connect(url, (isLost) =>
      err.line(isLost ? 'lost the connection to Redis; reconnecting' : 'reconnected to Redis'),
    );
  } catch (error) {
    if (error instanceof QueueError) throw badInput(error.message);
    throw error;
  }
}

/** Converts an error reply of Redis, such as that it is out of memory. Returns any other error unchanged. */
export function toRedisUserError(error: unknown): unknown {
  return error instanceof Error && error.name === 'ReplyError'
    ? badInput(`Redis refused a command of the search: ${error.message}`)
    : error;
}

/** Prints a line that may quote another machine. */
export function printQueueNote(text: string): void {
  err.clearProgress();
  err.line(sanitize(text));
}
