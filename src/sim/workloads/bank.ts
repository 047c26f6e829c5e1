import type { Script } from '../../base/lib/script.ts';
import { toTexts } from '../../base/model/key-effect.ts';
import type { AtomicResult, RevisedValue } from '../../base/model/transaction.ts';
import { type Reject, requireTrue, toNumbers } from './adapter-function.ts';
import { drawKeys, isOnceTurn, isReadTurn, nameNewKey } from './draws.ts';
import { parse, readEach, readKeys, toFailure, transact } from './transactions.ts';
import type { AtomicWorkload, CallBody, CallOutcome, Turn, WorkloadSettings } from './workload.ts';

/** What each account holds at the start. */
export const INITIAL_BALANCE = 10;
const MAX_AMOUNT = 3;
/** So few that a backup of a small bank has several pages. */
const KEYS_PER_BACKUP_PAGE = 3;
/** One in this many reads of a bank is a backup. */
const READS_PER_BACKUP = 3;

export const bank: AtomicWorkload = {
  summary: 'transfers, reads of all accounts and backups',
  checker: 'bank',
  runsOnStore: true,
  usesTtl: true,
  // One transaction must be able to read all accounts.
  maxKeys: 64,
  play: (turn) => {
    if (isReadTurn(turn)) return readAccounts(turn);
    return transfer(turn, isOnceTurn(turn) ? nameNewAccounts(turn) : drawKeys(turn, 2));
  },
  read: (turn, key) => {
    const accounts = key.split(' ');
    return readBalances(turn, { type: 'balances', accounts }, accounts, (balances) => ({ balances }));
  },
  write: (turn) => transfer(turn, nameNewAccounts(turn)),
  // The key lists accounts, and the value their balances.
  listEffects: (request, reply, plan) => {
    const shared = listSharedAccounts(plan);
    const accounts = toTexts(request['accounts']);
    const key = accounts.join(' ');
    if (request['type'] === 'balances')
      return [{ kind: 'read', key, value: toTexts(reply?.['balances']).join(' ') }];
    if (request['type'] !== 'transfer') return [];
    if (accounts.some((account) => shared.includes(account)))
      return [{ kind: 'change', key: shared.join(' ') }];
    const amount = Number(request['amount']);
    return [{ kind: 'put', key, value: `${INITIAL_BALANCE - amount} ${INITIAL_BALANCE + amount}` }];
  },
};

/** Returns the accounts that all clients use. Any other account takes part in one transfer. */
function listSharedAccounts({ keys }: WorkloadSettings): readonly string[] {
  return Array.from({ length: keys }, (_, index) => `k${index}`);
}

const nameNewAccounts = (turn: Turn): readonly string[] => [`${nameNewKey(turn)}a`, `${nameNewKey(turn)}b`];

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
  const fields = { from: accounts[0], to: accounts.at(-1), amount, initial: INITIAL_BALANCE };
  const byAdapter = { name: 'transfer', fields, toOutcome: requireTrue };
  return turn.call({ type: 'transfer', accounts, amount }, byAdapter, run());
}

/** Reads all accounts, in one transaction or as a backup. */
function readAccounts(turn: Turn): Script<unknown> {
  const accounts = listSharedAccounts(turn.plan);
  const toReply = (balances: readonly number[]): CallOutcome => ({
    value: Object.fromEntries(balances.map((balance, index) => [accounts[index], balance])),
  });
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
    return toReply(accounts.map((key) => parse(saved.get(key), INITIAL_BALANCE)));
  }
  const isBackup = !turn.hasAdapter && turn.dice.below(READS_PER_BACKUP) === 0;
  if (isBackup) return turn.call({ type: 'backup' }, undefined, backUp());
  return readBalances(turn, { type: 'read' }, accounts, toReply);
}

function readBalances(
  turn: Turn,
  body: CallBody,
  accounts: readonly string[],
  toReply: (balances: readonly number[]) => CallOutcome,
): Script<CallOutcome> {
  function* run(): Script<CallOutcome> {
    const contents = yield* readKeys(turn, accounts);
    return contents ? toReply(contents.map((content) => parse(content, INITIAL_BALANCE))) : 'failed';
  }
  const toOutcome = (result: unknown, reject: Reject): CallOutcome => {
    const isComplete = Array.isArray(result) && result.length === accounts.length;
    const balances = isComplete ? toNumbers(result.map((balance) => balance ?? INITIAL_BALANCE)) : undefined;
    return toReply(balances ?? reject('a list with the balance of each key, or null for a new account'));
  };
  return turn.call(body, { name: 'balances', fields: { keys: [...accounts] }, toOutcome }, run());
}
