/** Handles `/txn` and the routes below it. */
import type {
  AtomicCalls,
  KeyedValue,
  RevisedValue,
  Transaction,
  TransactionCheck,
  TransactionWrite,
} from '../../../base/model/transaction.ts';
import { KEY_CELLS } from '../../../store/node/transactions/cell.ts';
import { getCellName } from '../../../store/node/transactions/checks.ts';
import { addFingerprint, getReceiptCellName } from '../../../store/node/transactions/receipts.ts';
import { listsEtag, toStrongEtag } from '../rest/etag.ts';
import { extractValue } from '../rest/kv-value.ts';
import { mayBeRepeated, parseKeyInPath, QueryParameters } from '../rest/parameters.ts';
import { badRequest, DetailedProblem, doubtRefusal, Problem } from '../rest/problem.ts';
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
/** A transaction that has run out of time gets this fraction of its timeout more, to read its receipt. */
const RECEIPT_TIME_DIVISOR = 8;

type Decision = AtomicCalls['transact']['result'];

/** @param conflictStatus the status for a check that fails */
async function commit(
  call: AtomicCall,
  parameters: QueryParameters,
  transaction: Transaction,
  conflictStatus: 409 | 412,
) {
  const result = await decide(call, parameters, transaction);
  call.warn(call.keySpaces.explainMissingTransactionKeys(listMissingKeys(call, transaction, result)));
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

/** Runs a transaction. One with an `Idempotency-Key` is refused only after a look at its receipt. */
async function decide(
  call: AtomicCall,
  parameters: QueryParameters,
  transaction: Transaction,
): Promise<Decision> {
  const { atomics, headers, connection } = call;
  const { idempotencyToken, timeoutMs = atomics.defaultTimeoutMs } = parameters;
  const deadline = performance.now() + timeoutMs;
  const attempt = mayBeRepeated(headers) ? 'repeated' : 'first';
  const token = idempotencyToken && ({ id: idempotencyToken.id, attempt } as const);
  try {
    checkRoomForIntents(call, transaction, token?.id);
    return await run(call, parameters, 'transact', { transaction, token });
  } catch (error) {
    const isRefusal = error instanceof Problem && error.outcome === 'failed';
    if (!isRefusal || token === undefined || transaction.writes.length === 0) throw error;
    const remainingMs = Math.ceil(Math.max(deadline - performance.now(), timeoutMs / RECEIPT_TIME_DIVISOR));
    const earlier = await atomics.readReceipt(addFingerprint(token, transaction), remainingMs, connection);
    if (earlier !== undefined && earlier.kind !== 'failed' && earlier.kind !== 'unknown') return earlier;
    // The first attempt of a declared retry may still arrive, even if there is no receipt yet.
    const isInDoubt =
      idempotencyToken?.repeated === true || (earlier !== undefined && attempt === 'repeated');
    throw isInDoubt ? doubtRefusal(error) : error;
  }
}

/** Returns the keys that the transaction has found missing, as far as this node can tell. */
function listMissingKeys(
  { keySpaces }: AtomicCall,
  { checks, reads }: Transaction,
  result: Decision,
): string[] {
  if (result.kind === 'token-reused') return [];
  if (result.kind === 'conflict') {
    const check = checks[result.check];
    const wantsValue = check !== undefined && 'key' in check && check.rev !== null;
    return wantsValue && keySpaces.lacksTransactionKey(check.key) ? [check.key] : [];
  }
  return [
    ...checks.flatMap((check) => ('key' in check && check.rev === null ? [check.key] : [])),
    ...reads.filter((_, index) => result.reads?.[index] === null),
  ];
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
  const isUnchanged = listsEtag(call.headers['if-none-match'] ?? '', `"${content.rev}"`);
  return {
    ...jsonReply({ found: true, ...describeValue(call, content) }, isUnchanged ? 304 : 200),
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
  if (ifMatch !== undefined) checks.push({ key, rev: toStrongEtag(ifMatch).replaceAll('"', '') });
  if (ifNoneMatch !== undefined) checks.push({ key, rev: null });
  return commit(call, parameters, { checks, reads: [key], writes: [write] }, 412);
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
