/** The requests of `Client` that go through many keys, page by page. */

import type { Level } from '../../base/model/operation.ts';
import type { Answer } from './answer.ts';
import { UnansweredError, UnreachableError } from './errors.ts';
import { type KeyPageBody, type ListEntry, readPageEntries, UNREAD_VALUES } from './key-page.ts';

export interface ListOptions {
  /** Lists only keys with this prefix. */
  readonly prefix?: string | undefined;
  /** Lists no key below this one. */
  readonly start?: string | undefined;
  /** Lists only keys below this one. */
  readonly end?: string | undefined;
  /** Lists in descending order. */
  readonly reverse?: boolean | undefined;
  /** Reads the values too. */
  readonly values?: boolean | undefined;
  /** The most keys to yield. By default, all. */
  readonly limit?: number | undefined;
  /** The consistency level for values. Defaults to the client's `level` option. */
  readonly level?: Level | undefined;
}

/** Thrown when a listing cannot continue. `status` is 400 for invalid options, and 503 without a quorum. */
export class ListRefusedError extends Error {
  override readonly name = 'ListRefusedError';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

/** Formats a query string with its `?`, leaving out undefined parameters. Empty if there are none. */
export function formatQuery(query: Query): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== undefined) parameters.set(name, String(value));
  return parameters.size === 0 ? '' : `?${parameters}`;
}

/** Small enough that a node lists or deletes a page well within the client's timeout. */
const KEYS_PER_PAGE = 256;

/** Implements `Client.list`. */
export async function* listKeys<Value>(
  get: (path: string) => Promise<Answer>,
  options: ListOptions,
): AsyncGenerator<ListEntry<Value>> {
  const { prefix, start, end, values, level, limit = Number.POSITIVE_INFINITY } = options;
  const selection = {
    prefix,
    start,
    end,
    reverse: options.reverse || undefined,
    values,
    expires: values,
    level,
  };
  let cursor: string | undefined;
  for (let remaining = limit; remaining !== 0;) {
    const { status, body } = await get(
      `/kv${formatQuery({ ...selection, limit: Math.min(remaining, KEYS_PER_PAGE), cursor })}`,
    );
    const page = body as KeyPageBody<Value> & { readonly detail?: string };
    if (status !== 200) throw new ListRefusedError(status, page?.detail ?? `the reply has status ${status}`);
    const entries = readPageEntries(page, options);
    if (entries === undefined) throw new ListRefusedError(503, UNREAD_VALUES);
    yield* entries;
    remaining -= entries.length;
    cursor = page.cursor;
    if (cursor === undefined) return;
  }
}

/** The response to `deletePrefix`. */
export interface DeletePrefixAnswer extends Answer {
  /** How many keys are known to have been deleted. */
  readonly deleted: number;
}

/** Implements `Client.deletePrefix`. */
export async function deleteKeys(
  sendDelete: (path: string) => Promise<Answer>,
  selection: { readonly prefix: string; readonly level: Level | undefined },
): Promise<DeletePrefixAnswer> {
  let cursor: string | undefined;
  for (let deleted = 0; ;) {
    const answer = await sendDelete(
      `/kv${formatQuery({ ...selection, limit: KEYS_PER_PAGE, cursor })}`,
    ).catch((error: unknown) => {
      // `UnreachableError` would promise that nothing was changed.
      if (deleted === 0 || !(error instanceof UnreachableError)) throw error;
      throw new UnansweredError(`${error.problem}, after ${deleted} keys were deleted`, {
        cause: error,
        isWrite: true,
      });
    });
    const page = answer.body as { readonly deleted?: number; readonly cursor?: string };
    deleted += page?.deleted ?? 0;
    cursor = page?.cursor;
    if (answer.status === 200 && cursor !== undefined) continue;
    if (deleted === 0) return { ...answer, deleted };
    // The body describes all pages: a refusal of the last one must not say that nothing was changed.
    const outcome = answer.status === 200 ? {} : { outcome: 'unknown' };
    return { ...answer, body: { ...(typeof page === 'object' && page), deleted, ...outcome }, deleted };
  }
}
