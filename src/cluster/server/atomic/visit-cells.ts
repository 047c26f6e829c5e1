import { setTimeout as sleep } from 'node:timers/promises';
import type { AtomicResult, PageRequest } from '../../../base/model/transaction.ts';
import { LOCK_CELLS } from '../../../store/node/transactions/cell.ts';
import { Problem } from '../rest/problem.ts';
import type { ClientConnection } from '../runtime/request-queue.ts';

const KEYS_PER_VISIT = 256;
const VISIT_RETRY_MS = 1_000;

/** The part of `AtomicService` that lists. */
interface CellLister {
  readonly defaultTimeoutMs: number;
  call(
    kind: 'list' | 'list-locks',
    request: PageRequest,
    timeoutMs: number,
    connection: ClientConnection,
  ): Promise<AtomicResult<'list' | 'list-locks'>>;
}

/** Lists cells once, so that the coordinator notices them and makes the changes that are due. */
export async function visitCells(
  atomics: CellLister,
  space: string,
  prefix: string,
  isSingle: boolean,
  connection: ClientConnection,
): Promise<void> {
  const kind = space === LOCK_CELLS ? 'list-locks' : 'list';
  for (let after: string | undefined; !connection.destroyed;) {
    const request = { prefix, after, limit: isSingle ? 1 : KEYS_PER_VISIT };
    try {
      const page = await atomics.call(kind, request, atomics.defaultTimeoutMs, connection);
      if (page.kind === 'page') {
        if (isSingle || page.next === undefined) return;
        after = page.next;
        continue;
      }
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
    }
    await sleep(VISIT_RETRY_MS, undefined, { ref: false });
  }
}
