/** The keys of transactions in `snapshot` and `restore`. Locks are not saved. */
import { badInput } from '../../../base/os/user-error.ts';
import type { Answer } from '../../client/answer.ts';
import type { Client } from '../../client/client.ts';
import { findProblemMessage, formatResponse } from '../client/request.ts';
import type { SavedKey } from './snapshot-file.ts';

type Send = (request: () => Promise<Answer>) => Promise<Answer>;

const KEYS_PER_PAGE = 2_000;
/** Leaves the node time to reply before the client gives up. */
const PAGE_TIMEOUT_MS = 4_500;

function refuse({ status, body }: Answer): Error {
  const advice =
    status === 403 ? 'they need the token that allows writing, since commits wait for the backup' : undefined;
  return badInput(
    `keys of transactions cannot be saved: ${advice ?? findProblemMessage(body) ?? formatResponse(body)}`,
  );
}

/** Whether a running cluster has keys of transactions. */
export async function hasTransactionKeys(client: Client, send: Send): Promise<boolean> {
  const answer = await send(() => client.ask('GET', '/txn/backup'));
  if (answer.status !== 200) throw refuse(answer);
  return !(answer.body as { readonly empty: boolean }).empty;
}

/** Yields the keys of transactions as they were at one moment. Commits wait until the last page is read. */
export async function* readTransactionPages(client: Client, send: Send): AsyncGenerator<readonly SavedKey[]> {
  type Page = { readonly backup: string; readonly entries: readonly SavedKey[]; readonly cursor?: string };
  for (let position: string | undefined = ''; position !== undefined;) {
    const path: string = `/txn/backup?limit=${KEYS_PER_PAGE}&timeout_ms=${PAGE_TIMEOUT_MS}${position}`;
    const answer = await send(() => client.ask('POST', path));
    if (answer.status !== 200) throw refuse(answer);
    const { backup, entries, cursor } = answer.body as Page;
    yield entries.map(({ key, value, expires }) => ({ key, value, expires, txn: true }));
    position = cursor === undefined ? undefined : `&backup=${encodeURIComponent(backup)}&cursor=${cursor}`;
  }
}

/** Writes one key to a running cluster. The status is 409 if it exists and `onlyAbsent` is set. */
export function restoreTransactionKey(
  client: Client,
  { key, value }: SavedKey,
  { ttlMs, onlyAbsent }: { readonly ttlMs?: number; readonly onlyAbsent: boolean },
): Promise<Answer> {
  return client.txn({ check: onlyAbsent ? [{ key, rev: null }] : [], put: [{ key, value, ttl_ms: ttlMs }] });
}
