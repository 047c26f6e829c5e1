/**
 * A transaction without writes reads its cells twice. Revisions and tokens never recur, so a cell that shows the
 * same one both times has had it all the time between the two rounds.
 *
 * A key that is missing both times may have existed in between. One such key is read between the rounds, which is
 * then the moment of the transaction. Two need intents.
 */
import { must } from '../../../base/lib/assert.ts';
import type { AtomicResult, Transaction } from '../../../base/model/transaction.ts';
import { KEY_CELLS, type SeenCell } from './cell.ts';
import { readCellsInBatches } from './cell-access.ts';
import { getCellName, passes } from './checks.ts';
import { settle, waitForGuessedWrites } from './settle.ts';
import type { Task, TaskContext } from './task.ts';

/** Returns undefined if it cannot show that the cells fit together. The caller then places intents. */
export function* readWithoutIntents(
  context: TaskContext,
  { checks, reads }: Transaction,
  names: readonly string[],
): Task<AtomicResult<'transact'> | undefined> {
  yield* waitForGuessedWrites(context, names);
  const cells = yield* readCurrent(context, names);
  const find = (name: string) => must(cells[names.indexOf(name)], 'cell', name).cell;
  const check = checks.findIndex((candidate) => !passes(candidate, find(getCellName(candidate))));
  if (check !== -1) return { kind: 'conflict', check };
  if (cells.length > 1 && context.settings.intentsOnReads) {
    const missing = cells.filter((seen) => getStamp(seen) === undefined);
    const present = cells.filter((seen) => getStamp(seen) !== undefined);
    if (missing.length > 1 || !(yield* areUnchanged(context, missing))) return undefined;
    if (!(yield* areUnchanged(context, present))) return undefined;
  }
  return { kind: 'committed', rev: null, reads: reads.map((key) => find(KEY_CELLS + key).content ?? null) };
}

function getStamp({ cell }: SeenCell): string | number | undefined {
  return cell.content?.rev ?? cell.lease?.token;
}

function* areUnchanged(context: TaskContext, cells: readonly SeenCell[]): Task<boolean> {
  const stamps = cells.map(getStamp);
  const again = yield* readCurrent(
    context,
    cells.map(({ name }) => name),
  );
  return again.every((seen, index) => getStamp(seen) === stamps[index]);
}

/**
 * Returns for each cell a state whose content was the committed one at some moment of the call. That holds under
 * an intent that writes nothing or came during the call, so a read waits for one transaction at most.
 */
function* readCurrent(context: TaskContext, names: readonly string[]): Task<readonly SeenCell[]> {
  const cells: SeenCell[] = [];
  for (const first of yield* readCellsInBatches(context, names)) {
    const isCurrent = ({ cell: { intent } }: SeenCell) =>
      intent?.write === undefined || intent.id !== first.cell.intent?.id;
    cells.push(yield* settle(context, first, isCurrent));
  }
  return cells;
}
