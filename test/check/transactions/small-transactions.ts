import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import type { RandomBelow } from '../small-history.ts';

export type Lists = Readonly<Record<string, readonly Json[]>>;

export type Steps = readonly (readonly [verb: string, key: string, value: Json])[];

const KEYS = ['x', 'y'];

type Transaction = { -readonly [Name in keyof ClientOperation]: ClientOperation[Name] };

/** Applies a transaction. Undefined if a known read has another result. */
export function applySteps(lists: Lists, steps: Steps, isKnown: boolean): Lists | undefined {
  const after: Record<string, readonly Json[]> = { ...lists };
  for (const [verb, key, value] of steps) {
    const list = after[key] ?? [];
    if (verb === 'append') after[key] = [...list, value];
    else if (verb === 'w') after[key] = [value];
    else if (isKnown && !isFound(list, value)) return undefined;
  }
  return after;
}

/** Whether a read of this value is correct. As a register, a list has the value of its last element. */
function isFound(list: readonly Json[], value: Json): boolean {
  return Array.isArray(value)
    ? JSON.stringify(value) === JSON.stringify(list)
    : value === (list.at(-1) ?? null);
}

/** Converts transactions on lists to transactions on registers: each append becomes a write. */
export function onRegisters(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  const plain = (steps: Json | undefined): Json =>
    (steps as Steps).map(([verb, key, value]) =>
      verb === 'append'
        ? ['w', key, value]
        : [verb, key, Array.isArray(value) ? (value.at(-1) ?? null) : null],
    );
  return operations.map((operation) => ({
    ...operation,
    input: plain(operation.input),
    ...(operation.output === undefined ? {} : { output: plain(operation.output) }),
  }));
}

/**
 * Creates up to five random transactions on two lists, as in a database with faulty snapshot isolation. Each reads a
 * snapshot that may be too old, and commits, aborts or has an unknown result.
 */
export function createRandomTransactions(draw: RandomBelow): readonly ClientOperation[] {
  const count = 2 + draw(4);
  const staleness = draw(5);
  const snapshots: Lists[] = [{}];
  const operations: Transaction[] = [];
  const openTransactions: Transaction[] = [];
  let serial = 0;
  let position = 0;
  while (operations.length < count || openTransactions.length > 0) {
    if (operations.length < count && (openTransactions.length === 0 || draw(2) === 0)) {
      const input = Array.from({ length: 2 + draw(3) }, (): readonly Json[] => {
        const key = KEYS[draw(KEYS.length)] ?? 'x';
        serial++;
        return draw(2) === 0 ? ['append', key, serial] : ['r', key, null];
      });
      const transaction: Transaction = {
        process: operations.length,
        f: 'txn',
        input,
        call: position,
        outcome: 'unknown',
        line: position + 1,
      };
      position++;
      operations.push(transaction);
      openTransactions.push(transaction);
      continue;
    }
    const [transaction] = openTransactions.splice(draw(openTransactions.length), 1);
    if (transaction === undefined) continue;
    const fate = draw(12);
    // What failed is seen by others now and then.
    if (fate > 0 || draw(8) === 0) {
      const snapshot = snapshots[Math.max(0, snapshots.length - 1 - draw(staleness + 1))] ?? {};
      transaction.output = commit(snapshots, snapshot, transaction.input as Steps);
    }
    if (fate <= 1) delete transaction.output;
    if (fate !== 1) {
      transaction.return = position;
      transaction.outcome = fate === 0 ? 'failed' : 'ok';
    }
    position++;
  }
  return operations;
}

/** Reads come from the snapshot, appends go to the newest lists. */
function commit(snapshots: Lists[], snapshot: Lists, steps: Steps): Json {
  const listsOfTransaction: Record<string, readonly Json[]> = { ...snapshot };
  const newest: Record<string, readonly Json[]> = { ...snapshots.at(-1) };
  const output = steps.map(([verb, key, value]): readonly Json[] => {
    if (verb !== 'append') return [verb, key, listsOfTransaction[key] ?? []];
    listsOfTransaction[key] = [...(listsOfTransaction[key] ?? []), value];
    newest[key] = [...(newest[key] ?? []), value];
    return [verb, key, value];
  });
  snapshots.push(newest);
  return output;
}

/** The verdict on a legal history: one in which no committed transaction reads proves nothing. */
export function getPassingVerdict(operations: readonly ClientOperation[]): 'holds' | 'undecided' {
  const hasRead = operations.some(({ output = [] }) => (output as Steps).some(([verb]) => verb === 'r'));
  return hasRead ? 'holds' : 'undecided';
}
