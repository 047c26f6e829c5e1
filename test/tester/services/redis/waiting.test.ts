import test from 'ava';
import { RedisTerminal } from './redis-terminal.ts';

test('clients that wait for a list are served in the order in which they came', (t) => {
  const terminal = new RedisTerminal();
  for (const name of ['a', 'b', 'c']) t.is(terminal.send('blpop q 0', name), '');
  t.is(terminal.send('rpush q 1 2'), ':2');
  t.is(terminal.received('a'), '*2 $1 q $1 1');
  t.is(terminal.received('b'), '*2 $1 q $1 2');
  t.is(terminal.received('c'), '');
});

test('a client waits for several keys, and is served once', (t) => {
  const terminal = new RedisTerminal();
  terminal.send('bzpopmin x y 0', 'waiter');
  terminal.send('multi');
  terminal.send('zadd y 2 b 1 a');
  terminal.send('zadd x 3 c');
  terminal.send('exec');
  t.is(terminal.received('waiter'), '*3 $1 x $1 c $1 3');
  t.is(terminal.send('zrange y 0 -1'), '*2 $1 a $1 b');
});

test('an item passes through several clients that move it on', (t) => {
  const terminal = new RedisTerminal();
  terminal.send('blmove a b LEFT RIGHT 0', 'first');
  terminal.send('blmove b c LEFT RIGHT 0', 'second');
  t.is(terminal.send('rpush a item'), ':1');
  t.is(terminal.received('first'), '$4 item');
  t.is(terminal.received('second'), '$4 item');
  t.is(terminal.send('lrange c 0 -1'), '*1 $4 item');
});

test('a key of another type, or one that a transaction has emptied again, serves nobody', (t) => {
  const terminal = new RedisTerminal();
  terminal.send('blpop q 0', 'waiter');
  terminal.send('set q text');
  terminal.send('del q');
  terminal.send('multi');
  terminal.send('rpush q 1');
  terminal.send('lpop q');
  terminal.send('exec');
  t.is(terminal.received('waiter'), '');
  terminal.send('rpush other 2');
  terminal.send('rename other q');
  t.is(terminal.received('waiter'), '*2 $1 q $1 2');
});
