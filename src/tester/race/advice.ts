/** What to do about each known cause, by server. The test applications apply every one of these texts. */

import type { WireProtocol } from '../services/traffic/exchange.ts';
import type { Pattern } from './check/patterns.ts';

type ByServer = Readonly<Partial<Record<WireProtocol, string>>>;

function forSql(text: string): ByServer {
  return { postgres: text, mysql: text };
}

const ONLY_CHANGED = 'The whole object is saved, with values that the other request has changed since.';
const ONE_TRANSACTION = 'Put these writes into one transaction.';
const OUTBOX = 'Write an outbox row in the transaction, and let a worker do the rest from there.';

export const ADVICE: Readonly<Record<Pattern, ByServer>> = {
  'both-insert': {
    ...forSql('Both requests find nothing, and both insert. Add a unique constraint, and handle its error.'),
    mongodb: 'Both requests find nothing, and both insert. Add a unique index, and handle its error 11000.',
    redis: 'Both requests find no key. Take it with SET … NX, and go on only if that has set it.',
  },
  'insert-refused': {
    postgres:
      'Both requests find no row, and the second INSERT breaks a unique key. Insert with ON CONFLICT.',
    mysql:
      'Both requests find no row, and the second INSERT breaks a unique key. Insert with ON DUPLICATE KEY UPDATE.',
    mongodb:
      'Both requests find nothing, and the second insert breaks a unique index. Use an update with upsert.',
  },
  counter: {
    ...forSql(
      'Both requests count on from the same value. Let the database do the sum, as in SET n = n - 1. If the code checks the value, put that check into the same UPDATE (AND n >= 1), and go on only if a row has changed.',
    ),
    mongodb:
      'Both requests count on from the same value. Let the database do the sum, with $inc. If the code checks the value, put that check into the filter of the update, and go on only if it has matched.',
    redis:
      'Both requests count on from the same value. Let Redis do the sum, with INCRBY. If the code checks the value, check and change it in one script (EVAL).',
  },
  'stale-check': {
    ...forSql(
      'Lock the row when reading it (SELECT … FOR UPDATE in a transaction), or put the condition into its UPDATE, before any other write.',
    ),
    mongodb: 'Put the values that were read into the filter of the update, and go on only if it has matched.',
    redis: 'Read and write the key in one script (EVAL).',
    sqlite:
      'Read and write in one transaction that starts with BEGIN IMMEDIATE, on a connection with a busy timeout. Await nothing else inside it.',
    files: 'Hold one lock from the read to the write: flock, or a mutex if there is only one process.',
  },
  'deleted-twice': {
    ...forSql(
      'Both requests read the row before either deletes it. Delete it first, and go on only if that has removed a row.',
    ),
    mongodb:
      'Both requests read the document before either deletes it. Take it with findOneAndDelete, and go on only if that returns it.',
    redis:
      'Both requests read the value before either deletes it. Delete it first, and go on only if that has removed something.',
  },
  'saved-whole': {
    ...forSql(`${ONLY_CHANGED} Update only the columns that change.`),
    mongodb: `${ONLY_CHANGED} Use $set with only the fields that change.`,
  },
  'saved-after-delete': forSql(
    'Saving brings back what the other request has deleted. Update without inserting, and check that something was changed.',
  ),
  'several-rows': forSql(
    'The condition covers several rows, or rows that do not exist yet. Check and write in one SERIALIZABLE transaction, and retry it if it fails.',
  ),
  'lock-order': forSql(
    'The requests lock the same rows in opposite orders. Always lock them in one order, such as by ID.',
  ),
  'stale-cache': forSql(
    'The cache is filled with a value that has changed since it was read. Let the key expire soon, or keep the row locked (FOR SHARE) while filling it.',
  ),
  'evicted-before-commit': forSql(
    'The key is deleted before the commit, so a reader fills it with the old value. Delete it after the commit.',
  ),
  'call-before-write': forSql(
    'Both requests make the call before either has recorded it. Keep the row locked (SELECT … FOR UPDATE in a transaction) from the check to the write.',
  ),
  'message-before-commit': forSql(
    `The message goes out before the commit, so its receiver can miss the data. ${OUTBOX}`,
  ),
  'nested-connection': forSql(
    "Each request has a connection of the pool, and waits for a second. Inside a transaction, use only that transaction's connection.",
  ),
  'rewritten-in-place': {
    files: 'The file is empty until it is written. Write a file with a new name, and rename it to this one.',
  },
  'two-writes': {
    ...forSql(ONE_TRANSACTION),
    sqlite: ONE_TRANSACTION,
    redis: 'Send these writes together, between MULTI and EXEC.',
  },
  'beside-transaction': forSql(
    "The request has begun a transaction, but writes on another connection. Send each write through the transaction's own connection, and not through the pool.",
  ),
  'two-systems': forSql(`No transaction spans two systems. ${OUTBOX}`),
  repeated: forSql('Store the key under a unique constraint, in the transaction that has the effect.'),
  'open-transaction': forSql(
    'Commit or roll back on every path, also when the request is refused, and release the connection.',
  ),
  'job-on-two-hosts': forSql(
    'Both hosts take the same rows. Select them FOR UPDATE SKIP LOCKED, in the transaction that does the work.',
  ),
  'job-unfinished': forSql(
    'Keep a job in its queue until it is done. Note when it was taken, and let a worker take it again after a while.',
  ),
  'job-repeated': forSql(
    'A job can be delivered again. Mark it as done in the transaction that has its effect, and skip one that is marked.',
  ),
};

/** @param protocols of the statements that show it, the most telling first */
export function advise(pattern: Pattern | undefined, protocols: readonly WireProtocol[]): string | undefined {
  return pattern && protocols.map((protocol) => ADVICE[pattern][protocol]).find((text) => text !== undefined);
}
