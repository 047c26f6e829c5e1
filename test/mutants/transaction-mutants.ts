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

/** Bugs that show only if a retry overtakes the first attempt of a transaction. */
export const LATE_TRANSACTION_MUTANTS: readonly Mutant[] = [
  {
    name: 'refused-without-receipt',
    file: `${FOLDER}/transact.ts`,
    find: '(yield* readEarlierResult(context, once)) ?? result',
    replace: '(void readEarlierResult, result)',
    breaks: 'the late first attempt of a committed transaction reports a conflict',
  },
];

/** Bugs in locks. */
export const LOCK_MUTANTS: readonly Mutant[] = [
  {
    name: 'cell-without-counter',
    file: 'src/store/node/locks/lock-cell.ts',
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
    file: 'src/store/node/locks/acquire.ts',
    find: 'Math.max(lastToken + 1, context.date())',
    replace: 'Math.max(lastToken, context.date())',
    breaks: 'a node with a slow clock grants the last token again',
  },
  {
    name: 'any-release-hands-over',
    file: 'src/store/node/locks/locks.ts',
    find: 'if (lastToken !== token) return',
    replace: 'if (lastToken !== token && waitQueues.find(seen.name) === undefined) return',
    breaks: 'the release of an earlier holder hands the lock to a waiter',
  },
  {
    name: 'any-token-fences',
    file: `${FOLDER}/checks.ts`,
    find: 'lease?.token === check.token',
    replace: 'lease !== undefined',
    breaks: 'a transaction accepts the token of an earlier holder',
  },
];

/** Bugs in the shortcuts of transactions. */
export const TRANSACTION_SHORTCUT_MUTANTS: readonly Mutant[] = [
  {
    name: 'lineage-forgets-others',
    file: 'src/store/node/replication/lineage.ts',
    find: 'return hasToken || !isOwn ||',
    replace: 'return hasToken || isOwn ||',
    breaks: 'a cell forgets the writes of other nodes, which take them for refused',
  },
  {
    name: 'refused-intent-skipped',
    file: 'src/store/node/transactions/transact.ts',
    find: 'open.unshift(...(yield* readCells(context, refused)));',
    replace: 'if (batch.length === 1) open.unshift(...(yield* readCells(context, refused)));',
    breaks: 'of intents that are placed together, one that is refused counts as placed',
  },
  {
    name: 'spare-replica-counts',
    file: 'src/store/node/replication/consensus-proposal.ts',
    find: 'this.replies.map(({ from }) => from)',
    replace: 'this.replies.map(({ from }) => from).concat(this.#spareReplicas)',
    breaks: 'a replica that was not asked counts toward the majority',
  },
  {
    name: 'read-only-reads-once',
    file: 'src/store/node/transactions/read-only.ts',
    find: 'if (!(yield* areUnchanged(context, present))) return undefined;',
    replace: 'void present;',
    breaks: 'a transaction without intents does not read its keys again',
  },
  {
    name: 'guess-counts-as-read',
    file: `${FOLDER}/cell-access.ts`,
    find: 'const batch = yield* readCells(context, names.slice(cells.length, cells.length + count));',
    replace:
      'const part = names.slice(cells.length, cells.length + count);\nconst batch = guessCells(context, part) ?? (yield* readCells(context, part));',
    breaks: 'a result rests on what one replica stores, which no swap has confirmed',
  },
  {
    name: 'spare-replica-accepts',
    file: 'src/store/node/replication/send-accept.ts',
    find: 'proposal.sendRequest(effects, hasSpares ? replicas',
    replace:
      'if (hasSpares) proposal.acceptedBy.push(...replicas.filter(isSpare));\nproposal.sendRequest(effects, hasSpares ? replicas',
    breaks: 'a replica that was not sent the decision of a transaction counts as having it',
  },
  {
    name: 'receipt-finished-beside-keys',
    file: `${FOLDER}/settle.ts`,
    find: 'yield* finishOthers(context, primary, others);\n  context.spawn(',
    replace: 'context.spawn((background) => finishOthers(background, primary, others));\n  context.spawn(',
    breaks: 'the batch that finishes receipts does not wait for the keys of their transactions',
  },
];

/** Bugs in the hand-over and the deletion of locks, and in the shortcuts of the consensus below them. */
export const LOCK_SHORTCUT_MUTANTS: readonly Mutant[] = [
  {
    name: 'refused-grant-counts',
    file: 'src/store/node/locks/acquire.ts',
    find: "if (typeof swap === 'object') waiter.token",
    replace: "if (swap !== 'unknown') waiter.token",
    breaks: 'a waiter is granted the lock on a guess that the swap has shown to be outdated',
  },
  {
    name: 'token-floor-not-raised',
    file: 'src/store/node/locks/reclaimer.ts',
    find: 'if ((floor.cell.lastToken ?? 0) >= lastToken) return;',
    replace: 'if ((floor.cell.lastToken ?? 0) <= lastToken) return;',
    breaks: 'a lock is deleted and its last token forgotten',
  },
  {
    name: 'held-lock-reclaimed',
    file: 'src/store/node/locks/reclaimer.ts',
    find: ' || cell.lease !== undefined',
    replace: '',
    breaks: 'a lock is deleted while it is held',
  },
  {
    name: 'lock-purged-at-once',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: 'this.#summarizeComparisons(now);\n    if (comparisons === undefined) return;\n    const latest = comparisons.startedAt -',
    replace:
      'this.#summarizeComparisons(now) ?? { results: [], differs: (_: number) => false };\n    const latest = now + 0 *',
    breaks: 'the tombstone of a lock is purged before every replica has it',
  },
  {
    name: 'retaken-lock-purged',
    file: 'src/store/node/repair/tombstone-purge.ts',
    find: '!this.#lockSeenAt.delete(key)',
    replace: '!this.#lockSeenAt.has(key)',
    breaks: 'a deleted lock is purged although it has been granted again',
  },
  {
    name: 'preparing-accept-ignores-promises',
    file: 'src/store/node/replication/acceptor.ts',
    find: 'higherBallot = isDuplicate ? undefined',
    replace: 'higherBallot = isDuplicate || nextBallot !== undefined ? undefined',
    breaks: 'an accept that asks for the next promise is stored below a higher ballot',
  },
  {
    name: 'hand-over-keeps-token',
    file: 'src/store/node/locks/acquire.ts',
    find: 'current?.id === id ? extend(current)',
    replace: 'current !== undefined ? { ...extend(current), id }',
    breaks: 'a release hands its own token to the next waiter',
  },
  {
    name: 'unpromised-ballot-used',
    file: 'src/store/node/replication/consensus-register.ts',
    find: 'proposal.replies.push({ from, record });',
    replace: 'proposal.replies.push({ from, record });\nproposal.ballot = this.#options.clock.next(now);',
    breaks: 'a write skips phase 1 under a ballot that nobody has promised',
  },
];
