/** The bodies of the requests of transactions and locks. All parsers throw a `Problem` that says what to do. */
import * as v from 'valibot';
import type { Transaction, TransactionCheck } from '../../../base/model/transaction.ts';
import { LIMITS } from '../limits.ts';
import { parseJson } from '../rest/body.ts';
import { rejectLossyNumbers, serializeValue } from '../rest/kv-value.ts';
import { exceedsBytes, parseKey } from '../rest/parameters.ts';
import { badRequest, Problem } from '../rest/problem.ts';

const integer = (min: number, max: number) => {
  const allowed = `a whole number from ${min} to ${max}`;
  return v.pipe(v.number(allowed), v.integer(allowed), v.minValue(min, allowed), v.maxValue(max, allowed));
};
const object = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(entries, `an object with the fields ${Object.keys(entries).join(', ')}`);
const list = <Item extends v.GenericSchema>(item: Item) => v.optional(v.array(item, 'a list'), []);
const text = v.string('a text');
const token = integer(1, Number.MAX_SAFE_INTEGER);
const CHECK_FORMS = '{"key", "rev"}, with rev a text or null, or {"lock", "token"}';

const TRANSACTION = object({
  check: list(
    v.union([object({ key: text, rev: v.nullable(text) }), object({ lock: text, token })], CHECK_FORMS),
  ),
  read: list(text),
  put: list(object({ key: text, value: v.unknown(), ttl_ms: v.optional(integer(1, LIMITS.ttlMs)) })),
  delete: list(text),
});

const ACQUISITION = object({
  holder: v.pipe(text, v.minLength(1, 'a text that is not empty')),
  value: v.optional(v.unknown(), null),
  ttl_ms: v.optional(integer(LIMITS.minLeaseMs, LIMITS.leaseMs), 10_000),
  wait_ms: v.optional(integer(0, LIMITS.timeoutMs), 0),
});

const LOCK_CHANGE = object({ token: v.optional(token), value: v.optional(v.unknown()) });

function parseBody<Schema extends v.GenericSchema>(schema: Schema, bodyText: string): v.InferOutput<Schema> {
  const body = parseJson(bodyText);
  rejectLossyNumbers(bodyText);
  if (Array.isArray(body)) throw badRequest('the body is a list; allowed: an object');
  const parsed = v.safeParse(schema, body, { abortEarly: true });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  const quotedPath = findQuotedNumber(issue);
  if (quotedPath !== undefined)
    throw badRequest(`${quotedPath} is invalid: it is a text; send it as a number, without quotes`);
  const problem =
    issue.expected === 'never' ? 'is unknown' : issue.input === undefined ? 'is missing' : 'is invalid';
  throw badRequest(`${v.getDotPath(issue) ?? 'the body'} ${problem}; allowed: ${issue.message}`);
}

/** Returns the path of a number that was sent as text, such as a token, also within an alternative of a union. */
function findQuotedNumber(issue: v.BaseIssue<unknown>): string | undefined {
  const isQuoted = ({ type, input }: v.BaseIssue<unknown>): boolean =>
    type === 'number' && typeof input === 'string';
  if (isQuoted(issue)) return v.getDotPath(issue) ?? undefined;
  const inner = issue.issues?.find(isQuoted);
  return inner === undefined ? undefined : `${v.getDotPath(issue)}.${v.getDotPath(inner)}`;
}

function toStoredValue(value: unknown, maxBytes: number, advice: string): string {
  const json = serializeValue(value);
  if (!exceedsBytes(json, maxBytes)) return json;
  throw new Problem(413, 'Too large', `a value has more than ${maxBytes} bytes; ${advice}`);
}

export function parseTransaction(bodyText: string, maxValueBytes: number): Transaction {
  const body = parseBody(TRANSACTION, bodyText);
  const puts = body.put.map(({ key, value, ttl_ms: ttl }) => ({
    key,
    value: toStoredValue(value, maxValueBytes, 'store a smaller one'),
    ttl,
  }));
  if (exceedsBytes(puts.map(({ value }) => value).join(''), LIMITS.transactionBytes))
    throw new Problem(
      413,
      'Too large',
      `the values have more than ${LIMITS.transactionBytes} bytes together: split the transaction`,
    );
  const writes = [...puts, ...body.delete.map((key) => ({ key, value: null }))];
  const locks = new Set(body.check.flatMap((check) => ('lock' in check ? [check.lock] : [])));
  const keys = new Set(
    [...body.check, ...writes].flatMap((part) => ('key' in part ? [part.key] : [])).concat(body.read),
  );
  const count = keys.size + locks.size;
  if (count === 0)
    throw badRequest('the transaction is empty: give it at least one of check, read, put and delete');
  if (count > LIMITS.keysPerTransaction)
    throw badRequest(
      `the transaction has ${count} keys and locks; allowed: up to ${LIMITS.keysPerTransaction}`,
    );
  for (const name of [...keys, ...locks]) parseKey(name);
  const twice = writes.find(({ key }, index) => writes.findIndex((write) => write.key === key) < index);
  if (twice !== undefined)
    throw badRequest(`${twice.key} is written twice: name a key once in put and delete`);
  // Rebuilt, since the order of fields must not change the fingerprint.
  const checks = body.check.map(
    (check): TransactionCheck =>
      'lock' in check ? { lock: check.lock, token: check.token } : { key: check.key, rev: check.rev },
  );
  return { checks, reads: [...new Set(body.read)], writes };
}

const toLockValue = (value: unknown) =>
  toStoredValue(value, LIMITS.lockValueBytes, 'store it in a key, and name that key in the lock');

export function parseAcquisition(bodyText: string): {
  holder: string;
  value: string;
  ttl: number;
  wait: number;
} {
  const { holder, value, ttl_ms: ttl, wait_ms: wait } = parseBody(ACQUISITION, bodyText);
  if (exceedsBytes(holder, LIMITS.keyBytes))
    throw badRequest(`holder has more than ${LIMITS.keyBytes} bytes: use a shorter name`);
  return { holder, value: toLockValue(value), ttl, wait };
}

/** Parses a renewal or a release. The token is in the body or, as `queryToken`, in the query. */
export function parseLockChange(
  bodyText: string,
  queryToken: string | undefined,
): { token: number; value: string | undefined } {
  const body = parseBody(LOCK_CHANGE, bodyText === '' ? '{}' : bodyText);
  const lockToken = queryToken === undefined ? body.token : Number(queryToken);
  if (!v.is(token, lockToken) || (body.token ?? lockToken) !== lockToken)
    throw badRequest('send the token that the lock was granted with, as {"token": 17} or as ?token=17');
  return { token: lockToken, value: body.value === undefined ? undefined : toLockValue(body.value) };
}
