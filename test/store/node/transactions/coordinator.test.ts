import test from 'ava';
import { openStream } from '../../../../src/base/lib/random.ts';
import type { Operation, OperationResult } from '../../../../src/base/model/operation.ts';
import type { AtomicResult, Transaction, TransactionToken } from '../../../../src/base/model/transaction.ts';
import { PROTECTED } from '../../../../src/store/node/protections.ts';
import { getFinalContent } from '../../../../src/store/node/transactions/backup.ts';
import { parseCell } from '../../../../src/store/node/transactions/cell.ts';
import { AtomicCoordinator } from '../../../../src/store/node/transactions/coordinator.ts';
import { getReceiptCellName, RECEIPT_TICKS } from '../../../../src/store/node/transactions/receipts.ts';

const TIMEOUT = 1_000;
const KEYS = ['a', 'b', 'c'];

/** What becomes of one operation: the coordinator dies after it, or is told `unknown` though it happens or not. */
type Fault = 'dies' | 'applied' | 'lost' | 'late';

/** Registers in memory, on which every operation takes one tick. */
class Registers {
  now = 0;
  readonly values = new Map<string, string | null>();
  guess: (name: string) => string | null | undefined = () => undefined;
  /** Operations of unknown fate that happen only when the test says so. */
  readonly late: Operation[] = [];
  readonly #events: { readonly at: number; readonly run: () => void }[] = [];
  #processCount = 0;

  /** Runs a transaction in a new process until nothing is left to do. The result is undefined if that dies first. */
  transact(
    { token, ...parts }: Partial<Transaction> & { readonly token?: TransactionToken },
    fault?: { readonly at: number; readonly kind: Fault },
  ) {
    let [count, isDead] = [0, false];
    const after = (ticks: number, run: () => void) =>
      this.#events.push({ at: this.now + ticks, run: () => isDead || run() });
    const options = {
      settings: { ...PROTECTED, operationTimeoutTicks: TIMEOUT },
      processId: `p${this.#processCount++}`,
      random: openStream(1, 'test'),
      maxCharacters: 1_000_000,
    };
    const coordinator = new AtomicCoordinator(options, {
      guess: (name) => this.guess(name),
      now: () => this.now,
      sleep: after,
      list: () => {},
      operate: (operation, _, onResult) =>
        after(1, () => {
          const kind = count++ === fault?.at ? fault.kind : undefined;
          if (kind === 'late') this.late.push(operation);
          const result = kind === 'lost' || kind === 'late' ? undefined : this.apply(operation);
          isDead = kind === 'dies';
          if (!isDead)
            onResult(
              kind === undefined && result !== undefined ? result : { kind: 'unknown', reason: 'timeout' },
            );
        }),
    });
    const results: AtomicResult<'transact'>[] = [];
    const transaction = { checks: [], reads: [], writes: [], ...parts };
    coordinator.call('transact', { transaction, token }, { timeoutTicks: 4 * TIMEOUT }, (result) =>
      results.push(result),
    );
    for (let event = this.#takeEvent(); event !== undefined; event = this.#takeEvent()) {
      this.now = event.at;
      event.run();
    }
    return { result: results[0], operationCount: count };
  }

  apply(operation: Operation): OperationResult {
    const value = this.values.get(operation.key) ?? null;
    if (operation.kind !== 'cas')
      return value === null ? { kind: 'failed', reason: 'not-found' } : { kind: 'ok', value };
    if (operation.expected !== value) return { kind: 'failed', reason: 'mismatch' };
    this.values.set(operation.key, operation.value);
    return { kind: 'ok', value: operation.value };
  }

  read(keys: readonly string[]): string {
    const values = keys.map((key) => {
      const { result } = this.transact({ reads: [key] });
      return result?.kind === 'committed' ? (result.reads?.[0]?.value ?? '-') : 'blocked';
    });
    return values.join('');
  }

  readStopped(): string {
    const find = (name: string) => parseCell(name, this.values.get(name) ?? null).cell;
    return KEYS.map((key) => getFinalContent(find(`txn/${key}`), find)?.value ?? '-').join('');
  }

  #takeEvent() {
    return this.#events.sort((a, b) => a.at - b.at).shift();
  }
}

const writeAll = (value: string | null) => ({ writes: KEYS.map((key) => ({ key, value })) });

test('a transaction of three keys takes four reads and seven swaps', (t) => {
  t.is(new Registers().transact(writeAll('1')).operationCount, 11);
});

for (const kind of ['dies', 'applied', 'lost', 'late'] as const)
  test(`a transaction is whole or absent, and blocks nobody for long, at whichever operation: ${kind}`, (t) => {
    const states = new Set<string>();
    for (let at = 0; at < 11; at += 1)
      for (const order of [KEYS, KEYS.toReversed()]) {
        const registers = new Registers();
        registers.transact(writeAll('1'));
        const { result } = registers.transact(writeAll('2'), { at, kind });
        const [stopped, endedAt] = [registers.readStopped(), registers.now];
        const state = registers.read(order);
        states.add(state);
        t.is(state, stopped);
        t.true(registers.now - endedAt < 1.3 * TIMEOUT);
        if (result !== undefined) t.deepEqual([result.kind, state], ['committed', '222']);
        registers.transact(writeAll(null));
        for (const operation of registers.late) registers.apply(operation);
        t.is(registers.read(order), '---');
        t.deepEqual([...registers.values.values()], [null, null, null]);
      }
    t.deepEqual([...states].sort(), kind === 'dies' ? ['111', '222'] : ['222']);
  });

test('a value that one coordinator has found expired is gone for one with a slower clock', (t) => {
  const registers = new Registers();
  registers.transact({ writes: [{ key: 'a', value: '1', ttl: 100 }] });
  t.is(registers.read(['a']), '1');
  registers.now += 100;
  t.is(registers.read(['a']), '-');
  registers.now = 0;
  t.is(registers.read(['a']), '-');
});

const LATER_TRANSACTIONS = 200;
const writeOnce = (id: string, attempt: TransactionToken['attempt'], value: string) => ({
  writes: [{ key: 'a', value }],
  token: { id, attempt },
});

function keepBusy(registers: Registers): void {
  for (let nth = 0; nth < LATER_TRANSACTIONS; nth += 1)
    registers.transact(writeOnce(`later-${nth}`, 'first', '2'));
}

for (const attempts of [
  ['first', 'repeated'],
  ['repeated', 'first'],
] as const)
  test(`a transaction commits once, however many others come between its attempts: ${attempts.join(', ')}`, (t) => {
    const registers = new Registers();
    const { result } = registers.transact(writeOnce('mine', attempts[0], '1'));
    keepBusy(registers);
    t.is(result?.kind, 'committed');
    t.deepEqual(registers.transact(writeOnce('mine', attempts[1], '1')).result, {
      ...result,
      reads: undefined,
    });
    t.is(registers.read(['a']), '2');
  });

test('a repeated transaction whose first attempt was lost commits, also on a busy key', (t) => {
  const registers = new Registers();
  keepBusy(registers);
  t.is(registers.transact(writeOnce('mine', 'repeated', '1')).result?.kind, 'committed');
  t.is(registers.read(['a']), '1');
});

test('a first attempt that has stalled does not commit after its repetition has reported a conflict', (t) => {
  const registers = new Registers();
  const create = (attempt: TransactionToken['attempt']) =>
    registers.transact({ ...writeOnce('mine', attempt, '1'), checks: [{ key: 'a', rev: null }] }).result;
  registers.transact(writeAll('2'));
  t.deepEqual(create('repeated'), { kind: 'conflict', check: 0 });
  keepBusy(registers);
  registers.transact(writeAll(null));
  t.deepEqual(create('first'), { kind: 'conflict', check: 0 });
  t.is(registers.read(['a']), '-');
});

for (const kind of ['dies', 'applied', 'lost', 'late'] as const)
  test(`a repeated transaction commits once, at whichever operation its first attempt is hit: ${kind}`, (t) => {
    const { operationCount } = new Registers().transact(writeOnce('mine', 'first', '1'));
    t.is(operationCount, 8);
    for (let at = 0; at < operationCount; at += 1) {
      const registers = new Registers();
      registers.transact(writeOnce('mine', 'first', '1'), { at, kind });
      const hasCommitted = registers.read(['a']) === '1';
      registers.transact(writeAll('2'));
      t.is(registers.transact(writeOnce('mine', 'repeated', '1')).result?.kind, 'committed');
      for (const operation of registers.late) registers.apply(operation);
      t.is(registers.read(['a']), hasCommitted ? '2' : '1');
    }
  });

test('receipts that share a cell are each kept for their own time', (t) => {
  const name = getReceiptCellName({ id: 'mine' });
  const [second = '', third = ''] = Array.from({ length: 100_000 }, (_, nth) => `other-${nth}`).filter(
    (id) => getReceiptCellName({ id }) === name,
  );
  const registers = new Registers();
  const writeAt = (now: number, id: string) => {
    registers.now = now;
    registers.transact(writeOnce(id, 'first', '1'));
    return parseCell(name, registers.values.get(name) ?? null).cell.receipts?.map(({ token }) => token);
  };
  t.deepEqual(writeAt(0, 'mine'), ['mine']);
  t.deepEqual(writeAt(RECEIPT_TICKS - 100, second), ['mine', second]);
  t.deepEqual(writeAt(RECEIPT_TICKS + 100, third), [second, third]);
});

test('right guesses save the reads of all cells but the barrier', (t) => {
  const registers = new Registers();
  registers.guess = (name) => registers.values.get(name) ?? null;
  t.is(registers.transact(writeAll('1')).operationCount, 8);
});

test('an outdated guess is not returned, and neither passes nor fails a check', (t) => {
  const registers = new Registers();
  const write = (value: string) => {
    const { result } = registers.transact(writeAll(value));
    return [{ key: 'a', rev: result?.kind === 'committed' ? result.rev : null }];
  };
  const outdatedChecks = write('1');
  const outdated = new Map(registers.values);
  const checks = write('2');
  registers.guess = (name) => outdated.get(name) ?? null;
  t.is(registers.read(KEYS), '222');
  t.is(registers.transact({ ...writeAll('3'), checks: outdatedChecks }).result?.kind, 'conflict');
  t.is(registers.transact({ ...writeAll('3'), checks }).result?.kind, 'committed');
  t.like(registers.transact({ ...writeAll('4'), reads: ['a'] }).result, { reads: [{ value: '3' }] });
});

test('a guess that was never decided is no receipt, and its intent holds nobody up for long', (t) => {
  for (let at = 0; at < 8; at += 1) {
    const undecided = new Registers();
    undecided.transact(writeOnce('mine', 'first', '1'), { at, kind: 'dies' });
    const registers = new Registers();
    registers.guess = (name) => undecided.values.get(name) ?? null;
    t.is(registers.read(['a']), '-');
    t.true(registers.now < TIMEOUT / 4);
    t.is(registers.transact(writeOnce('mine', 'repeated', '1')).result?.kind, 'committed');
    t.is(registers.read(['a']), '1');
  }
});

test('a guess that large cells are missing does not get past the bound on memory', (t) => {
  for (const count of [4, 64]) {
    const registers = new Registers();
    const writes = Array.from({ length: count }, (_, nth) => ({ key: `k${nth}`, value: '1' }));
    const large = JSON.stringify({ content: { value: 'v'.repeat(400_000), rev: 'old' } });
    for (const { key } of writes) registers.values.set(`txn/${key}`, large);
    registers.guess = () => null;
    const { result, operationCount } = registers.transact({ writes });
    t.deepEqual(result, { kind: 'failed', reason: 'too-large' });
    t.true(operationCount < 16);
  }
});
