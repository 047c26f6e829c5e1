/** Handles `/txn` and the routes below it. */
import type {
  KeyedValue,
  RevisedValue,
  Transaction,
  TransactionCheck,
  TransactionWrite,
} from '../../../base/model/transaction.ts';
import { KEY_CELLS } from '../../node/transactions/cell.ts';
import { getCellName } from '../../node/transactions/checks.ts';
import { getReceiptCellName } from '../../node/transactions/receipts.ts';
import { toStrongEtag } from '../rest/etag.ts';
import { extractValue } from '../rest/kv-value.ts';
import { parseKeyInPath, parseRepeatedHeader, QueryParameters } from '../rest/parameters.ts';
import { badRequest, DetailedProblem, Problem, tryWrite } from '../rest/problem.ts';
import { type HttpReply, jsonReply } from '../rest/reply.ts';
import { StoredJson } from '../rest/stored-json.ts';
import { parseTransaction } from './bodies.ts';
import {
  type AtomicCall,
  type AtomicHandler,
  PAGE_PARAMETERS,
  run,
  toCursor,
  toPageRequest,
} from './call.ts';

const NOT_FOUND = jsonReply({ found: false }, 404);

/** @param conflictStatus the status for a check that fails */
async function commit(
  call: AtomicCall,
  parameters: QueryParameters,
  transaction: Transaction,
  conflictStatus: 409 | 412,
) {
  const id = parameters.idempotencyToken?.id;
  tryWrite(parameters.idempotencyToken?.repeated === true, () => checkRoomForIntents(call, transaction, id));
  const attempt = parseRepeatedHeader(call.headers) === false ? 'first' : 'repeated';
  const result = await run(call, parameters, 'transact', {
    transaction,
    token: id === undefined ? undefined : { id, attempt },
  });
  if (result.kind === 'committed') return result;
  if (result.kind === 'token-reused')
    throw new Problem(
      422,
      'Idempotency-Key reused',
      'another transaction had this Idempotency-Key; this one did not happen: send it with a new one',
    );
  const check = transaction.checks[result.check];
  throw new DetailedProblem(conflictStatus, 'Check failed', describeFailure(check), { check });
}

/** An intent on a missing key leaves a cell, even if the key is only read. See `readWithoutIntents`. */
function checkRoomForIntents(
  { atomics }: AtomicCall,
  { checks, reads, writes }: Transaction,
  id: string | undefined,
): void {
  for (const { key, value } of writes) atomics.checkRoom(KEY_CELLS + key, value);
  const readCells = [...checks.map(getCellName), ...reads.map((key) => KEY_CELLS + key)];
  const newCells = [...new Set(readCells)].filter((name) => !atomics.hasCell(name));
  if (writes.length === 0 && newCells.length <= 1) return;
  if (id !== undefined) newCells.push(getReceiptCellName({ id }));
  for (const name of newCells) atomics.checkRoom(name, null);
}

function describeFailure(check: TransactionCheck | undefined): string {
  if (check === undefined) return 'a check failed, so nothing was changed';
  const result = 'so the check failed and nothing was changed';
  if ('lock' in check)
    return `the lock ${check.lock} is not held with token ${check.token}, ${result}: acquire it again`;
  const problem =
    check.rev === null ? 'exists, but was expected to be missing' : `does not have the rev ${check.rev}`;
  return `the key ${check.key} ${problem}, ${result}: read it, and retry with its current rev`;
}

function describeValue(call: AtomicCall, { value, rev, expires }: RevisedValue): object {
  return { value: new StoredJson(value), rev, expires: call.atomics.toUnixTime(expires) };
}

const describeEntry = (call: AtomicCall, entry: KeyedValue) => ({
  key: entry.key,
  ...describeValue(call, entry),
});
const toEtagHeader = (rev: string | null) => ['etag', `"${rev}"`];

export const handleTransaction: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['timeout_ms'], call.headers);
  rejectConditions(call, 'use check in the body');
  const transaction = parseTransaction(await call.readText(), call.atomics.maxValueBytes);
  const { rev, reads } = await commit(call, parameters, transaction, 409);
  if (reads === undefined) return jsonReply({ rev, repeated: true });
  const read = transaction.reads.map((key, index) => [
    key,
    reads[index] ? describeValue(call, reads[index]) : null,
  ]);
  return jsonReply({ read: Object.fromEntries(read), rev });
};

export const handleGet: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['timeout_ms']);
  const reads = [parseKeyInPath(call.pathParameter)];
  const [content] = (await commit(call, parameters, { checks: [], reads, writes: [] }, 412)).reads ?? [];
  if (!content) return NOT_FOUND;
  return {
    ...jsonReply({ found: true, ...describeValue(call, content) }),
    headers: toEtagHeader(content.rev),
  };
};

export const handlePut: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['timeout_ms', 'ttl_ms'], call.headers);
  const key = parseKeyInPath(call.pathParameter);
  const value = extractValue(await call.readText(), call.atomics.maxValueBytes);
  const { rev } = await writeKey(call, parameters, { key, value, ttl: parameters.ttl });
  return { ...jsonReply({ rev }), headers: toEtagHeader(rev) };
};

export const handleDelete: AtomicHandler = async (call): Promise<HttpReply> => {
  const parameters = new QueryParameters(call.query, ['timeout_ms'], call.headers);
  const { rev, reads } = await writeKey(call, parameters, {
    key: parseKeyInPath(call.pathParameter),
    value: null,
  });
  return reads?.[0] === null ? NOT_FOUND : jsonReply({ rev });
};

function writeKey(call: AtomicCall, parameters: QueryParameters, write: TransactionWrite) {
  const { key } = write;
  const { 'if-match': ifMatch, 'if-none-match': ifNoneMatch } = call.headers;
  const checks: TransactionCheck[] = [];
  if (ifMatch !== undefined) {
    const [, rev] = /^"?([^"*,\s]+)"?$/.exec(toStrongEtag(ifMatch)) ?? [];
    if (rev === undefined) throw badRequest(`If-Match is ${ifMatch}; allowed: one rev`);
    checks.push({ key, rev });
  }
  if (ifNoneMatch !== undefined) {
    if (ifNoneMatch.trim() !== '*') throw badRequest(`If-None-Match is ${ifNoneMatch}; allowed: *`);
    checks.push({ key, rev: null });
  }
  return commit(call, parameters, { checks, reads: [key], writes: [write] }, 412);
}

function rejectConditions({ headers }: AtomicCall, advice: string): void {
  if ('if-match' in headers || 'if-none-match' in headers)
    throw badRequest(`this request takes no If-Match or If-None-Match: ${advice}`);
}

export const handleList: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, PAGE_PARAMETERS);
  const { entries, next } = await run(call, parameters, 'list', toPageRequest(parameters));
  return jsonReply({ entries: entries.map((entry) => describeEntry(call, entry)), cursor: toCursor(next) });
};

/** Lets a backup find out with the read-only token that there is nothing. */
export const handleBackupQuery: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['timeout_ms']);
  const { kind } = await run(call, parameters, 'probe-backup', undefined);
  return jsonReply({ empty: kind === 'empty' });
};

export const handleBackupPage: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['backup', 'limit', 'cursor', 'timeout_ms']);
  const backup = parameters.getText('backup');
  const { after, limit } = toPageRequest(parameters);
  if ((backup === undefined) !== (after === undefined))
    throw badRequest('give both backup and cursor of the previous page, or neither for the first');
  const page = await run(call, parameters, 'backup', { backup, after, limit });
  if (page.kind === 'interrupted')
    throw new Problem(
      409,
      'Backup interrupted',
      'the backup was too slow to hold back transactions all the time, so its pages may not fit together: begin again',
    );
  return jsonReply({
    backup: page.backup,
    entries: page.entries.map((entry) => describeEntry(call, entry)),
    cursor: toCursor(page.next),
  });
};
