import test from 'ava';
import { type LabeledExchange, pickStatements } from '../../../src/runner/race/describe.ts';

test('a wide row begins with the column that ends up wrong', (t) => {
  const columns = ['Account_id', 'Account_owner', 'Account_created_at', 'Account_balance'];
  const row = ['1', 'ann', '2020-01-01', '70'];
  const summary = columns.map((column, index) => `${column} = ${row[index]}`).join(', ');
  const read = {
    by: 'A',
    role: 'command',
    protocol: 'postgres',
    summary: 'SELECT * FROM accounts',
    reads: [{ name: 'accounts' }],
    writes: [],
    result: { summary, columns, rows: [row], rowCount: 1 },
  } as unknown as LabeledExchange;
  const wrong = { table: 'accounts', label: 'accounts[1].balance', found: '-30', right: ['20'] };
  t.regex(
    pickStatements([read], 'accounts', [wrong])[0]?.result ?? '',
    /^Account_balance = 70, Account_id = 1,/,
  );
});
