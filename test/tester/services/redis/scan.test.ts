import test from 'ava';
import { createGlob } from '../../../../src/tester/services/redis/data/glob.ts';
import { RedisTerminal } from './redis-terminal.ts';

test('SCAN visits every key that stays, whatever is added and deleted meanwhile', (t) => {
  const terminal = new RedisTerminal();
  for (let nth = 0; nth < 200; nth += 1) terminal.send(`set key${nth} v`);
  const seen = new Set<string>();
  let cursor = '0';
  let rounds = 0;
  do {
    const [, , next = '', , ...keys] = terminal.send(`scan ${cursor} COUNT 7`).split(' ');
    cursor = next;
    for (const key of keys) if (key.startsWith('key')) seen.add(key);
    terminal.send(`set new${rounds} v`);
    terminal.send(`del key${rounds * 2}`);
    rounds += 1;
  } while (cursor !== '0' && rounds < 1000);
  t.true(rounds > 10 && rounds < 100);
  for (let nth = 0; nth < 200; nth += 1)
    if (nth % 2 === 1 || nth >= rounds * 2) t.true(seen.has(`key${nth}`));
});

test('patterns match as in Redis', (t) => {
  const cases: readonly (readonly [pattern: string, text: string, isMatch: boolean])[] = [
    ['*', '', true],
    ['a*b*c', 'aXbXbXc', true],
    ['a*b*c', 'aXbXb', false],
    ['h?llo', 'hello', true],
    ['h?llo', 'hllo', false],
    ['[a-c]x', 'bx', true],
    ['[c-a]x', 'bx', true],
    ['[^a]x', 'ax', false],
    ['[a', 'a', true],
    ['a\\*', 'a*', true],
    ['a\\*', 'ab', false],
    ['\\', '\\', true],
    [`${'a*'.repeat(30)}b`, 'a'.repeat(1000), false],
  ];
  for (const [pattern, text, isMatch] of cases)
    t.is(createGlob(pattern)(text), isMatch, `${pattern} ${text}`);
});
