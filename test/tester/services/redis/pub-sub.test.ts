import test from 'ava';
import { OutputLimit } from '../../../../src/tester/services/redis/clients/output-limit.ts';
import { RedisTerminal } from './redis-terminal.ts';

const MEGABYTE = 1024 * 1024;

test('a message reaches subscribers of its channel and of patterns that match it', (t) => {
  const terminal = new RedisTerminal();
  t.is(terminal.send('subscribe news', 'a'), '*3 $9 subscribe $4 news :1');
  t.is(terminal.send('psubscribe n* x*', 'b'), '*3 $10 psubscribe $2 n* :1 *3 $10 psubscribe $2 x* :2');
  t.is(terminal.send('publish news hello'), ':2');
  t.is(terminal.received('a'), '*3 $7 message $4 news $5 hello');
  t.is(terminal.received('b'), '*4 $8 pmessage $2 n* $4 news $5 hello');
  t.is(terminal.send('publish other hello'), ':0');
  t.is(terminal.send('pubsub numsub news'), '*2 $4 news :1');
});

test('a subscriber may only change its subscriptions, unless it speaks RESP3', (t) => {
  const terminal = new RedisTerminal();
  terminal.send('subscribe news');
  t.regex(terminal.send('get k'), /^-ERR Can't execute 'get': only/);
  t.is(terminal.send('ping'), '*2 $4 pong $0');
  t.is(terminal.send('unsubscribe'), '*3 $11 unsubscribe $4 news :0');
  t.is(terminal.send('get k'), '$-1');
  terminal.send('hello 3');
  t.is(terminal.send('subscribe news'), '>3 $9 subscribe $4 news :1');
  t.is(terminal.send('get k'), '_');
});

test('a subscriber is too slow with 32 MB unread, or with 8 MB for a minute', (t) => {
  const limit = new OutputLimit();
  t.true(limit.isExceeded(33 * MEGABYTE, 0));
  t.false(limit.isExceeded(9 * MEGABYTE, 0));
  t.false(limit.isExceeded(9 * MEGABYTE, 59_000));
  t.true(limit.isExceeded(9 * MEGABYTE, 61_000));
  t.false(limit.isExceeded(MEGABYTE, 62_000));
  t.false(limit.isExceeded(9 * MEGABYTE, 63_000));
});
