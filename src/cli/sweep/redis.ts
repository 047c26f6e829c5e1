/** The URL in `--queue`: checks it, hides its password, and connects to it. */
import { Broker, QueueError } from '../../sweep/queue/broker.ts';
import { err } from '../output.ts';
import { badInput, badUsage } from '../user-error.ts';

const ALLOWED_URLS =
  'allowed: redis://user:password@host:6379/database, or rediss:// for TLS; only the host is required';

/**
 * Checks the URL of Redis, and returns it unchanged.
 * @throws UserError without the text of the URL, since any part of a malformed one may be the password
 */
export function checkQueueUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !['redis:', 'rediss:'].includes(url.protocol) || url.hostname === '')
    throw badUsage(`--queue is not a URL of Redis; ${ALLOWED_URLS}`);
  // A password with an unescaped `?` moves the `@` before the host into the query, as in `redis://user:90?41@host`.
  if (!/^(\/\d*)?$/.test(url.pathname) || url.hash !== '' || url.search.includes('@'))
    throw badUsage(
      `--queue has something other than the number of a database after the host; ${ALLOWED_URLS}`,
    );
  return text;
}

/** Replaces the password of a valid URL by `***`, for messages. */
export function maskPassword(text: string): string {
  const url = new URL(text);
  if (url.password === '') return text;
  url.password = '***';
  return url.href;
}

/** Formats a shell comment that follows a printed command with a masked password. */
export function formatPasswordNote(text: string): string {
  return maskPassword(text) === text ? '' : '  # *** is the password of Redis';
}

/** Connects to Redis, and prints when the connection is lost or back. @throws UserError if it cannot connect */
export async function connectToRedis(url: string): Promise<Broker> {
  try {
    const broker: Broker = await Broker.connect(url, (isLost) =>
      err.line(isLost ? 'lost the connection to Redis; reconnecting' : 'reconnected to Redis'),
    );
    return broker;
  } catch (error) {
    if (error instanceof QueueError) throw badInput(error.message);
    throw error;
  }
}
