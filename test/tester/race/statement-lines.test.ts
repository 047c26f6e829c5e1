import test from 'ava';
import type { Statement } from '../../../src/tester/race/check/observation.ts';
import { formatStatements } from '../../../src/tester/race/statement-lines.ts';

test('a wide row begins with the column that ends up wrong', (t) => {
  const columns = ['Account_id', 'Account_owner', 'Account_created_at', 'Account_balance'];
  const row = ['1', 'ann', '2020-01-01', '70'];
  const summary = columns.map((column, index) => `${column} = ${row[index]}`).join(', ');
  const read = {
    by: 0,
    role: 'command',
    protocol: 'postgres',
    summary: 'SELECT * FROM accounts',
    reads: [{ name: 'accounts' }],
    writes: [],
    result: { summary, columns, rows: [row], rowCount: 1 },
  } as unknown as Statement;
  const wrong = {
    table: 'accounts',
    column: 'balance',
    label: 'accounts[1].balance',
    found: '-30',
    right: ['20'],
  };
  t.regex(
    formatStatements({ statements: [read], differences: [wrong] })[0]?.result ?? '',
    /^Account_balance = 70, Account_id = 1,/,
  );
});
