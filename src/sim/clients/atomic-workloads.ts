/** The workloads that make calls, for the built-in store and for adapters. */

import { must } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import type { Ratio } from '../../base/lib/ratio.ts';
import type { AtomicResult, RevisedValue, Transaction } from '../../base/model/transaction.ts';
import {
  type AtomicWorkloadKind,
  getLeaseTicks,
  INITIAL_BALANCE,
  listSharedKeys,
} from '../scenario/workload.ts';
import type { AtomicWorkload, CallOutcome, Turn } from './atomic-clients.ts';
import type { Script } from './script.ts';

export const ATOMIC_WORKLOADS: Readonly<Record<AtomicWorkloadKind, AtomicWorkload>> = {
  'list-append': {
    play: appendToLists,
    read: (turn, key) => changeLists(turn, [key], []),
    write: (turn) => changeLists(turn, [], [nameNewKey(turn)]),
  },
  bank: {
    play: (turn) => {
      if (isReadTurn(turn)) return readAccounts(turn);
      return transfer(turn, isOnceTurn(turn) ? nameNewAccounts(turn) : drawKeys(turn, 2));
    },
    // The key of a final read lists its accounts.
    read: (turn, key) => readBalances(turn, key.split(' ')),
    write: (turn) => transfer(turn, nameNewAccounts(turn)),
  },
  locks: {
    play: function* (turn) {
      if (isOnceTurn(turn)) yield* writeUnderNewLock(turn);
      yield* holdLock(turn);
    },
    read: readFencedKey,
    write: writeUnderNewLock,
  },
  set: {
    play: (turn) => (isReadTurn(turn) ? turn.call({ type: 'read' }) : addElement(turn)),
    read: (turn) => turn.call({ type: 'read' }),
    write: addElement,
  },
  queue: {
    play: (turn) => {
      const key = `k${turn.dice.below(turn.plan.keys)}`;
      if (isReadTurn(turn)) return turn.call({ type: 'dequeue', key });
      return enqueue(turn, isOnceTurn(turn) ? nameUnreadQueue(turn) : key);
    },
    read: drain,
    write: (turn) => enqueue(turn, nameUnreadQueue(turn)),
  },
};

const MAX_KEYS_PER_TRANSACTION = 3;
/** Clients move on to new keys after this many turns for each key, so that lists stay short. */
const TURNS_PER_LIST = 32;
/** So few that a backup of a small bank has several pages. */
const KEYS_PER_BACKUP_PAGE = 3;
/** One in this many reads of a bank is a backup. */
const READS_PER_BACKUP = 3;
/** One in this many turns writes without an idempotency key, so that a key or a lock holds its decision. */
const TURNS_PER_SINGLE_ATTEMPT = 3;
const MAX_AMOUNT = 3;

function drawChance({ dice }: Turn, share: Ratio | undefined): boolean {
  return share !== undefined && dice.below(0x10_0000) * share.denominator < 0x10_0000 * share.numerator;
}

const isReadTurn = (turn: Turn): boolean => drawChance(turn, turn.plan.reads);
const isOnceTurn = (turn: Turn): boolean => drawChance(turn, turn.plan.once);

/** Returns a key that no other turn uses. */
const nameNewKey = ({ plan, number }: Turn): string => `k${plan.keys + number}`;
const nameNewAccounts = (turn: Turn): readonly string[] => [`${nameNewKey(turn)}a`, `${nameNewKey(turn)}b`];

/** Returns different keys, as many as the workload has at most. */
function drawKeys({ dice, plan }: Turn, count: number): readonly string[] {
  const keys = new Set<string>();
  while (keys.size < Math.min(count, plan.keys)) keys.add(`k${dice.below(plan.keys)}`);
  return [...keys];
}

function transact(turn: Turn, parts: Partial<Transaction>, step = 0): Script<AtomicResult<'transact'>> {
  const transaction = { checks: [], reads: [], writes: [], ...parts };
  const isSentOnce = turn.plan.retries === 0 || turn.number % TURNS_PER_SINGLE_ATTEMPT === 0;
  if (isSentOnce && transaction.writes.length > 0) return turn.send('transact', () => ({ transaction }), 0);
  const id = `turn-${turn.number}.${step}`.padEnd(8, '_');
  return turn.send('transact', (attempt) => ({ transaction, token: { id, attempt } }));
}

/** Returns undefined if the keys cannot be read. */
function* readKeys(
  turn: Turn,
  keys: readonly string[],
): Script<readonly (RevisedValue | null)[] | undefined> {
  if (keys.length === 0) return [];
  const result = yield* transact(turn, { reads: keys });
  return result.kind === 'committed' ? result.reads : undefined;
}

/** Reads keys one by one, as a client does that relies on its checks. */
function* readEach(
  turn: Turn,
  keys: readonly string[],
): Script<readonly (RevisedValue | null)[] | undefined> {
  const values: (RevisedValue | null)[] = [];
  for (const key of keys) {
    const read = yield* readKeys(turn, [key]);
    if (read === undefined) return undefined;
    values.push(...read);
  }
  return values;
}

const parse = <Value>(content: RevisedValue | null | undefined, missing: Value): Value =>
  content ? (JSON.parse(content.value) as Value) : missing;

const toFailure = ({ kind }: { readonly kind: string }): CallOutcome =>
  kind === 'unknown' ? 'unknown' : 'failed';

/** Reads some lists and appends to others. An append reads its list first, and checks that it is unchanged. */
function appendToLists(turn: Turn): Script<unknown> {
  const generation = Math.floor(turn.number / (TURNS_PER_LIST * turn.plan.keys));
  const keys = drawKeys(turn, 1 + turn.dice.below(MAX_KEYS_PER_TRANSACTION)).map(
    (key) => `${key}.${generation}`,
  );
  const reads = keys.filter(() => isReadTurn(turn));
  const appended = keys.filter((key) => !reads.includes(key));
  return changeLists(turn, reads, appended);
}

function changeLists(turn: Turn, reads: readonly string[], appended: readonly string[]): Script<CallOutcome> {
  const appends = appended.map((key): Json => ['append', key, turn.number]);
  function* run(): Script<CallOutcome> {
    const lists = yield* readEach(turn, appended);
    if (lists === undefined) return 'failed';
    const result = yield* transact(turn, {
      checks: appended.map((key, index) => ({ key, rev: lists[index]?.rev ?? null })),
      reads,
      writes: appended.map((key, index) => ({
        key,
        value: JSON.stringify([...parse<number[]>(lists[index], []), turn.number]),
      })),
    });
    if (result.kind !== 'committed') return toFailure(result);
    // The reply to a repeated transaction has no reads, and a result must have all steps.
    if (result.reads === undefined && reads.length > 0) return 'unknown';
    const found = (result.reads ?? []).map(
      (list, index): Json => ['r', must(reads[index], 'key'), parse(list, [])],
    );
    const before = appended.map((key, index): Json => ['r', key, parse(lists[index], [])]);
    return { txn: [...found, ...before, ...appends] };
  }
  const readSteps = [...reads, ...appended].map((key) => ['r', key, null]);
  return turn.call({ type: 'txn', txn: [...readSteps, ...appends] }, run());
}

/** An account with the initial balance has no key, so transfers also create and delete keys. */
function transfer(turn: Turn, accounts: readonly string[]): Script<CallOutcome> {
  const amount = accounts.length < 2 ? 0 : 1 + turn.dice.below(MAX_AMOUNT);
  const { ttl } = turn.plan;
  // This key sorts before the accounts, so the decision is stored beside a value that expires.
  const notes =
    ttl === undefined || turn.dice.below(2) === 0
      ? []
      : [{ key: `expiring-${accounts[0]}`, value: '0', ttl }];
  function* run(): Script<CallOutcome> {
    const contents = yield* readEach(turn, accounts);
    if (contents === undefined) return 'failed';
    const balances = contents.map(
      (content, index) => parse(content, INITIAL_BALANCE) + (index === 0 ? -amount : amount),
    );
    if (balances.some((balance) => balance < 0)) return 'failed';
    const writes = accounts.map((key, index) => ({
      key,
      value: balances[index] === INITIAL_BALANCE ? null : String(balances[index]),
    }));
    const checks = accounts.map((key, index) => ({ key, rev: contents[index]?.rev ?? null }));
    const result = yield* transact(turn, { checks, writes: [...notes, ...writes] });
    return result.kind === 'committed' ? {} : toFailure(result);
  }
  return turn.call({ type: 'transfer', accounts, amount }, run());
}

/** Reads all accounts, in one transaction or as a backup. */
function readAccounts(turn: Turn): Script<unknown> {
  const accounts = listSharedKeys(turn.plan);
  const toReply = (find: (key: string, index: number) => RevisedValue | null | undefined): CallOutcome => ({
    value: Object.fromEntries(accounts.map((key, index) => [key, parse(find(key, index), INITIAL_BALANCE)])),
  });
  function* read(): Script<CallOutcome> {
    const contents = yield* readKeys(turn, accounts);
    return contents === undefined ? 'failed' : toReply((_, index) => contents[index]);
  }
  function* backUp(): Script<CallOutcome> {
    const saved = new Map<string, RevisedValue>();
    let position: { backup: string | undefined; after: string | undefined } = {
      backup: undefined,
      after: undefined,
    };
    do {
      const page: AtomicResult<'backup'> = yield* turn.send('backup', () => ({
        ...position,
        limit: KEYS_PER_BACKUP_PAGE,
      }));
      if (page.kind !== 'page') return 'failed';
      for (const entry of page.entries) saved.set(entry.key, entry);
      position = { backup: page.backup, after: page.next };
    } while (position.after !== undefined);
    return toReply((key) => saved.get(key));
  }
  const isBackup = !turn.hasAdapter && turn.dice.below(READS_PER_BACKUP) === 0;
  return isBackup ? turn.call({ type: 'backup' }, backUp()) : turn.call({ type: 'read' }, read());
}

function readBalances(turn: Turn, accounts: readonly string[]): Script<CallOutcome> {
  function* run(): Script<CallOutcome> {
    const contents = yield* readKeys(turn, accounts);
    return contents === undefined
      ? 'failed'
      : { balances: contents.map((content) => parse(content, INITIAL_BALANCE)) };
  }
  return turn.call({ type: 'balances', accounts }, run());
}

/** Acquires a lock, renews it and writes under it, sometimes too late, and mostly releases it. */
function* holdLock(turn: Turn): Script<void> {
  const { dice, plan } = turn;
  const name = `k${dice.below(plan.keys)}`;
  const ttl = getLeaseTicks(plan);
  const grant = yield* acquire(turn, name);
  if (typeof grant !== 'object') return;
  const token = Number(grant['token']);
  function* change(kind: 'renew' | 'release'): Script<CallOutcome> {
    const result = yield* turn.send(kind, () => ({ name, token }));
    if (result.kind === 'done') return {};
    // An earlier attempt may have released the lock, which somebody else holds by now.
    return kind === 'release' ? 'unknown' : toFailure(result);
  }
  for (let step = dice.below(4); step >= 0; step -= 1) {
    // One pause in four can outlast the lease.
    yield* turn.pause(dice.below(dice.below(4) === 0 ? 2 * ttl : Math.ceil(ttl / 2)));
    if (dice.below(2) === 0) yield* turn.call({ type: 'renew', lock: name, token }, change('renew'));
    else yield* writeFenced(turn, name, token, step);
  }
  if (dice.below(4) > 0) yield* turn.call({ type: 'release', lock: name, token }, change('release'));
}

function acquire(turn: Turn, name: string): Script<CallOutcome> {
  const ttl = getLeaseTicks(turn.plan);
  const id = `turn-${turn.number}`.padEnd(8, '_');
  const request = { name, holder: id, value: 'null', ttl, wait: turn.dice.below(ttl), id };
  function* run(): Script<CallOutcome> {
    const result = yield* turn.send('acquire', () => request);
    return result.kind === 'granted' ? { token: result.token } : toFailure(result);
  }
  return turn.call({ type: 'acquire', lock: name, ttl }, run());
}

/** Writes the token to the key of the lock's name, if the token still holds the lock. */
function writeFenced(turn: Turn, name: string, token: number, step: number): Script<CallOutcome> {
  function* run(): Script<CallOutcome> {
    const writes = [{ key: name, value: String(token) }];
    const result = yield* transact(turn, { checks: [{ lock: name, token }], reads: [name], writes }, step);
    return result.kind === 'committed' ? { previous: parse(result.reads?.[0], 0) } : toFailure(result);
  }
  return turn.call({ type: 'write', lock: name, token }, run());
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
  return turn.call({ type: 'read', lock: name }, run());
}

function addElement(turn: Turn): Script<CallOutcome> {
  return turn.call({ type: 'add', element: turn.number });
}

/** A dequeue of unknown fate may have taken any element, so one queue is not read before the end. */
function nameUnreadQueue({ plan }: Turn): string {
  return `k${plan.keys}`;
}

function enqueue(turn: Turn, key: string): Script<CallOutcome> {
  return turn.call({ type: 'enqueue', key, value: turn.number });
}

/** Dequeues until the queue is empty. It cannot have more elements than there were turns. */
function* drain(turn: Turn, key: string): Script<CallOutcome> {
  for (let count = 0; count < turn.number; count += 1) {
    const outcome = yield* turn.call({ type: 'dequeue', key });
    if (typeof outcome !== 'object' || outcome['value'] === null) return outcome;
  }
  return 'failed';
}
