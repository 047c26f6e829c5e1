import type { Client } from '../../client/client.ts';
import type { Change } from '../../client/events.ts';
import type { Watched } from '../../client/watch.ts';
import { WatchRefusedError } from '../../client/watch.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { err, out } from '../output.ts';
import { badInput } from '../user-error.ts';
import { formatProblem, sendRequest } from './request.ts';

/**
 * Implements the `watch` command: prints one line per change to a key or prefix, until interrupted or stdout
 * is closed.
 * @throws UserError
 */
export async function watch(
  client: Client,
  watched: Watched,
  { after, json }: { readonly after: string | undefined; readonly json: boolean },
): Promise<ExitStatus> {
  err.line(`watching ${formatWatched(watched)}, until Ctrl-C`);
  try {
    await sendRequest(async () => {
      for await (const change of client.watch(watched, after === undefined ? {} : { after })) {
        out.line(json ? JSON.stringify(change) : formatChange(change));
        if (!out.isOpen) break;
      }
    });
  } catch (error) {
    throw error instanceof WatchRefusedError ? badInput(formatProblem(error.status, error.message)) : error;
  }
  return EXIT.holds;
}

function formatWatched(watched: Watched): string {
  if ('key' in watched) return watched.key;
  return watched.prefix === '' ? 'all keys' : `keys that begin with ${watched.prefix}`;
}

function formatChange({ key, value, isDeleted }: Change): string {
  return isDeleted ? `${key} deleted` : `${key} = ${JSON.stringify(value)}`;
}
