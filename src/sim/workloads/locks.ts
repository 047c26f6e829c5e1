import type { Script } from '../../base/lib/script.ts';
import { type Reject, requireTrue, toNumber, toText } from './adapter-function.ts';
import { isOnceTurn, nameNewKey } from './draws.ts';
import { parse, readKeys, toFailure, transact } from './transactions.ts';
import type { AtomicWorkload, CallOutcome, Turn, WorkloadSettings } from './workload.ts';

export const locks: AtomicWorkload = {
  summary: 'locks that are renewed and fence writes',
  checker: 'fenced-lock',
  runsOnStore: true,
  usesTtl: true,
  play: function* (turn) {
    if (isOnceTurn(turn)) yield* writeUnderNewLock(turn);
    yield* holdLock(turn);
  },
  read: readFencedKey,
  write: writeUnderNewLock,
  listEffects: ({ type, lock, token }, reply) => {
    const key = `${lock}`;
    if (type === 'write') return [{ kind: 'put', key, value: `${token}` }];
    return type === 'read' ? [{ kind: 'read', key, value: reply?.['value']?.toString() ?? null }] : [];
  },
};

/** A lease lasts half of the clients' timeout, unless the workload has a `ttl`. */
function getLeaseTicks({ ttl, timeoutTicks }: WorkloadSettings): number {
  return ttl ?? Math.ceil(timeoutTicks / 2);
}

/** Acquires a lock, renews it and writes under it, sometimes too late, and mostly releases it. */
function* holdLock(turn: Turn): Script<void> {
  const { dice, plan } = turn;
  const name = `k${dice.below(plan.keys)}`;
  const ttl = getLeaseTicks(plan);
  const grant = yield* acquire(turn, name);
  if (typeof grant !== 'object') return;
  const token = Number(grant['token']);
  for (let step = dice.below(4); step >= 0; step -= 1) {
    // One pause in four can outlast the lease.
    yield* turn.pause(dice.below(dice.below(4) === 0 ? 2 * ttl : Math.ceil(ttl / 2)));
    if (dice.below(2) === 0) yield* changeLease(turn, 'renew', { key: name, token, ttl });
    else yield* writeFenced(turn, name, token, step);
  }
  if (dice.below(4) > 0) yield* changeLease(turn, 'release', { key: name, token });
}

function changeLease(
  turn: Turn,
  kind: 'renew' | 'release',
  fields: { readonly key: string; readonly token: number; readonly ttl?: number },
): Script<CallOutcome> {
  const { key: name, token } = fields;
  function* run(): Script<CallOutcome> {
    const result = yield* turn.send(kind, () => ({ name, token }));
    if (result.kind === 'done') return {};
    // An earlier attempt may have released the lock, which somebody else holds by now.
    return kind === 'release' ? 'unknown' : toFailure(result);
  }
  return turn.call({ type: kind, lock: name, token }, { name: kind, fields, toOutcome: requireTrue }, run());
}

function acquire(turn: Turn, name: string): Script<CallOutcome> {
  const ttl = getLeaseTicks(turn.plan);
  const id = `turn-${turn.number}`.padEnd(8, '_');
  const request = { name, holder: id, value: 'null', ttl, wait: turn.dice.below(ttl), id };
  function* run(): Script<CallOutcome> {
    const result = yield* turn.send('acquire', () => request);
    return result.kind === 'granted' ? { token: result.token } : toFailure(result);
  }
  const toOutcome = (result: unknown, reject: Reject): CallOutcome => ({
    token: toNumber(result) ?? reject('the token as an integer, or false'),
  });
  const byAdapter = { name: 'acquire', fields: { key: name, ttl }, toOutcome };
  return turn.call({ type: 'acquire', lock: name, ttl }, byAdapter, run());
}

/** Writes the token to the key of the lock's name, if the token still holds the lock. */
function writeFenced(turn: Turn, name: string, token: number, step: number): Script<CallOutcome> {
  function* run(): Script<CallOutcome> {
    const writes = [{ key: name, value: String(token) }];
    const result = yield* transact(turn, { checks: [{ lock: name, token }], reads: [name], writes }, step);
    return result.kind === 'committed' ? { previous: parse(result.reads?.[0], 0) } : toFailure(result);
  }
  const fields = { key: name, token, value: `${token}` };
  const byAdapter = { name: 'write', fields, toOutcome: requireTrue };
  return turn.call({ type: 'write', lock: name, token }, byAdapter, run());
}

function* writeUnderNewLock(turn: Turn): Script<CallOutcome> {
  const name = nameNewKey(turn);
  const grant = yield* acquire(turn, name);
  // The step is part of the idempotency key, and `holdLock` takes the lower ones.
  return typeof grant === 'object' ? yield* writeFenced(turn, name, Number(grant['token']), 4) : grant;
}

function readFencedKey(turn: Turn, name: string): Script<CallOutcome> {
  function* run(): Script<CallOutcome> {
    const contents = yield* readKeys(turn, [name]);
    return contents === undefined ? 'failed' : { value: contents[0]?.value ?? null };
  }
  const toOutcome = (result: unknown, reject: Reject): CallOutcome => ({ value: toText(result, reject) });
  return turn.call({ type: 'read', lock: name }, { name: 'read', fields: { key: name }, toOutcome }, run());
}
