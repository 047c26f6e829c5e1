import { key as toKey } from '../../../base/model/ids.ts';
import type { KeyPage, RangeListing } from '../../../base/model/listing.ts';
import type { AtomicResult, PageRequest } from '../../../base/model/transaction.ts';
import { KEY_CELLS, type SeenCell } from './cell.ts';
import { readCellsInBatches } from './cell-access.ts';
import { settle } from './settle.ts';
import { backOff, listKeys, type Task, type TaskContext } from './task.ts';

/** Names that are listed at once. */
const CELLS_PER_BATCH = 64;
/** A page ends early after this many characters, or when it has taken one operation timeout. */
const MAX_PAGE_CHARACTERS = 4 * 1024 * 1024;

/**
 * Reads one page of the cells of a key space, each settled, and not all at one moment.
 * @param toEntry returns undefined for a cell that holds nothing for clients, which does not count
 */
export function* listCells<Entry>(
  context: TaskContext,
  space: string,
  { prefix, after: start, limit }: PageRequest,
  toEntry: (seen: SeenCell) => Entry | undefined,
): Task<{ readonly kind: 'page'; readonly entries: readonly Entry[]; readonly next: string | undefined }> {
  const endBy = context.now() + context.settings.operationTimeoutTicks;
  const entries: Entry[] = [];
  let after = start === undefined ? undefined : toKey(space + start);
  let characterCount = 0;
  for (;;) {
    const page = yield* listNames(context, {
      prefix: space + prefix,
      after,
      limit: Math.min(limit + 1, CELLS_PER_BATCH),
      // A compare-and-set that has failed can leave the newest tombstone at a minority, above a cell that exists.
      tombstones: 'undecided',
    });
    const isFull = () =>
      entries.length >= limit || characterCount > MAX_PAGE_CHARACTERS || context.now() > endBy;
    const cells = yield* readCellsInBatches(context, page.keys, MAX_PAGE_CHARACTERS);
    for (const [index, unsettled] of cells.entries()) {
      if (index > 0 && isFull()) return { kind: 'page', entries, next: after?.slice(space.length) };
      const seen = yield* settle(context, unsettled);
      context.notice(seen);
      const entry = toEntry(seen);
      if (entry !== undefined) entries.push(entry);
      characterCount += seen.text?.length ?? 0;
      after = toKey(seen.name);
    }
    if (cells.length === page.keys.length) after = page.next;
    if (after === undefined || isFull()) return { kind: 'page', entries, next: after?.slice(space.length) };
  }
}

export function* listNames(
  context: TaskContext,
  listing: RangeListing,
): Task<Extract<KeyPage, { kind: 'ok' }>> {
  for (let round = 0; ; round += 1) {
    // Each attempt waits longer, so that a lost message is soon made up for, and a slow replica is heard.
    const timeoutTicks = context.settings.operationTimeoutTicks * (round + 1);
    const page = yield* listKeys(listing, Math.min(timeoutTicks, context.deadline - context.now()));
    if (page.kind === 'ok') return page;
    yield* backOff(context, round);
  }
}

export function listValues(
  context: TaskContext,
  request: PageRequest,
): Task<Extract<AtomicResult<'list'>, { kind: 'page' }>> {
  return listCells(context, KEY_CELLS, request, ({ name, cell: { content } }) =>
    content === undefined ? undefined : { key: name.slice(KEY_CELLS.length), ...content },
  );
}
