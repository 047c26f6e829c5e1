import { stringifyDeep } from '../../../base/lib/json.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { badInput } from '../../../base/os/user-error.ts';
import type { Client } from '../../client/client.ts';
import type { Change } from '../../client/events.ts';
import { type Watched, type WatchOptions, WatchRefusedError } from '../../client/watch.ts';
import { err, out } from './escaped-output.ts';
import { formatProblem, withRequestErrors } from './request.ts';

/**
 * Implements the `watch` command: prints one line per change to a key or prefix, until interrupted or stdout
 * is closed. `after` resumes an earlier watch from the `position` of one of its changes.
 * @throws UserError
 */
export async function watch(
  client: Client,
  target: Watched,
  { after, wait, json }: Pick<WatchOptions, 'after' | 'wait'> & { readonly json: boolean },
): Promise<ExitStatus> {
  err.line(`watching ${formatTarget(target)}, until Ctrl-C`);
  try {
    await withRequestErrors(async () => {
      for await (const change of client.watch(target, { after, wait })) {
        out.lines([json ? stringifyDeep(change) : formatChange(change)]);
        if (!out.isOpen) break;
      }
    }, '; with --wait, a watch waits for the nodes');
  } catch (error) {
    throw error instanceof WatchRefusedError ? badInput(formatProblem(error.status, error.message)) : error;
  }
  return EXIT.ok;
}

function formatTarget(target: Watched): string {
  if ('key' in target) return target.key;
  return target.prefix === '' ? 'all keys' : `keys that begin with ${target.prefix}`;
}

function formatChange({ key, value, isDeleted }: Change): string {
  return isDeleted ? `${key} deleted` : `${key} = ${stringifyDeep(value)}`;
}
