/** Handles `/locks` and `/locks/{name}`. */
import { randomUUID } from 'node:crypto';
import type { HeldLock } from '../../../base/model/transaction.ts';
import { LOCK_CELLS } from '../../../store/node/transactions/cell.ts';
import { parseKeyInPath, QueryParameters } from '../rest/parameters.ts';
import { DetailedProblem, Problem } from '../rest/problem.ts';
import { jsonReply } from '../rest/reply.ts';
import { StoredJson } from '../rest/stored-json.ts';
import { parseAcquisition, parseLockChange } from './bodies.ts';
import { type AtomicHandler, PAGE_PARAMETERS, run, toCursor, toPageRequest } from './call.ts';

export function describeLock({ name, holder, value, token, ttl }: HeldLock): object {
  return { name, holder, value: new StoredJson(value), token, ttl_ms: ttl };
}

export const handleAcquire: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['timeout_ms'], call.headers);
  const name = parseKeyInPath(call.pathParameter);
  const request = {
    ...parseAcquisition(await call.readText()),
    name,
    id: parameters.idempotencyToken?.id ?? randomUUID(),
  };
  call.atomics.checkRoom(LOCK_CELLS + name, request.value);
  const result = await run(call, parameters, 'acquire', request, request.wait);
  if (result.kind === 'granted') return jsonReply({ token: result.token });
  const detail = `${result.lock.holder} holds the lock ${name}: try again later, or wait longer`;
  throw new DetailedProblem(409, 'Lock is held', detail, { lock: describeLock(result.lock) });
};

const createChangeHandler =
  (kind: 'renew' | 'release'): AtomicHandler =>
  async (call) => {
    const parameters = new QueryParameters(call.query, ['token', 'timeout_ms']);
    const name = parseKeyInPath(call.pathParameter);
    const change = parseLockChange(await call.readText(), parameters.getText('token'));
    const { token, value } = change;
    if (kind === 'renew' && value !== undefined) call.atomics.checkRoom(LOCK_CELLS + name, value);
    if ((await run(call, parameters, kind, { name, ...change })).kind === 'done') return jsonReply({ token });
    throw new Problem(
      409,
      'Lock is lost',
      `the lock ${name} is not held with token ${token}: stop the work that needs it`,
    );
  };

export const handleRenew = createChangeHandler('renew');
export const handleRelease = createChangeHandler('release');

export const handleInspect: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, ['timeout_ms']);
  const result = await run(call, parameters, 'inspect', { name: parseKeyInPath(call.pathParameter) });
  return result.kind === 'free'
    ? jsonReply({ held: false }, 404)
    : jsonReply({ held: true, ...describeLock(result.lock) });
};

export const handleListLocks: AtomicHandler = async (call) => {
  const parameters = new QueryParameters(call.query, PAGE_PARAMETERS);
  const { entries, next } = await run(call, parameters, 'list-locks', toPageRequest(parameters));
  return jsonReply({ locks: entries.map(describeLock), cursor: toCursor(next) });
};
