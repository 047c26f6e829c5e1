import type { Mutant } from './mutant.ts';

const FOLDER = 'src/store/node/transactions';

/** Bugs in transactions and their backups. */
export const TRANSACTION_MUTANTS: readonly Mutant[] = [
  {
    name: 'no-intent-on-reads',
    file: `${FOLDER}/transact.ts`,
    find: '!context.settings.intentsOnReads && ',
    replace: '',
    breaks: 'a transaction does not hold the keys that it only reads',
  },
  {
    name: 'primary-finished-first',
    file: `${FOLDER}/settle.ts`,
    find: 'if (!context.settings.finishPrimaryLast) yield*',
    replace: 'yield*',
    breaks: 'the decision of a transaction is gone before its other keys have their values',
  },
  {
    name: 'commits-pass-a-backup',
    file: `${FOLDER}/transact.ts`,
    find: "if (hasWrites && (yield* isBackupRunning(context))) return 'after-backup';",
    replace: '',
    breaks: 'transactions commit while a backup reads their keys',
  },
  {
    name: 'receipts-ignored',
    file: `${FOLDER}/transact.ts`,
    find: 'if (earlier) return earlier;',
    replace: '',
    breaks: 'a repeated transaction reports a conflict with its own first attempt',
  },
];

/** Bugs in locks. */
export const LOCK_MUTANTS: readonly Mutant[] = [
  {
    name: 'cell-without-counter',
    file: 'src/store/node/locks/locks.ts',
    find: 'renewals: lease.renewals + 1',
    replace: 'renewals: 0',
    breaks: 'a renewal leaves the cell of a lock as it was, so nobody sees it',
  },
  {
    name: 'lock-taken-early',
    file: `${FOLDER}/caretaker.ts`,
    find: 'now + lease.ttl + 1',
    replace: 'now + Math.floor(lease.ttl / 2)',
    breaks: 'a lock is freed before its lease has run out',
  },
  {
    name: 'token-reused',
    file: 'src/store/node/locks/locks.ts',
    find: 'Math.max(lastToken + 1, context.now())',
    replace: 'Math.max(lastToken, context.now())',
    breaks: 'a node with a slow clock grants the last token again',
  },
  {
    name: 'any-token-fences',
    file: `${FOLDER}/transact.ts`,
    find: 'lease?.token === check.token',
    replace: 'lease !== undefined',
    breaks: 'a transaction accepts the token of an earlier holder',
  },
];
