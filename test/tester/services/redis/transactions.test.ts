import test from 'ava';
import { RedisTerminal } from './redis-terminal.ts';

/** Whether a transaction of a client that watches `k` still runs after another client's request. */
function survives(terminal: RedisTerminal, request: string): boolean {
  terminal.send('watch k');
  terminal.send(request, 'other');
  terminal.send('multi');
  return terminal.send('exec') === '*0';
}

test('a transaction runs all commands at once, with their errors in place', (t) => {
  const terminal = new RedisTerminal();
  t.is(terminal.send('multi'), '+OK');
  t.is(terminal.send('set k a'), '+QUEUED');
  t.is(terminal.send('incr k'), '+QUEUED');
  t.is(terminal.send('blpop none 0'), '+QUEUED');
  t.is(terminal.send('get k', 'other'), '$-1');
  t.is(terminal.send('exec'), '*3 +OK -ERR value is not an integer or out of range *-1');
  t.is(terminal.send('exec'), '-ERR EXEC without MULTI');
});

test('a command that cannot be queued discards the transaction', (t) => {
  const terminal = new RedisTerminal();
  terminal.send('multi');
  t.is(terminal.send('get'), "-ERR wrong number of arguments for 'get' command");
  t.is(terminal.send('set k v'), '+QUEUED');
  t.is(terminal.send('exec'), '-EXECABORT Transaction discarded because of previous errors.');
  t.is(terminal.send('get k'), '$-1');
});

test('a watched key that somebody changes stops the transaction', (t) => {
  const cases: readonly (readonly [setup: string, request: string, isUnchanged: boolean])[] = [
    ['set k v', 'set k v', false],
    ['set k v', 'expire k 100', false],
    ['set k v', 'persist k', true],
    ['set k v', 'del k', false],
    ['set k v', 'flushall', false],
    ['set k v', 'swapdb 0 1', false],
    ['del k', 'flushall', true],
    ['set k a', 'setbit k 0 0', true],
    ['set k a', 'setbit k 0 1', false],
    ['sadd k a', 'sadd k a', true],
    ['hset k a 1', 'hset k a 1', false],
    ['zadd k 1 a', 'zadd k 1 a', true],
    ['zadd k 1 a', 'zincrby k 0 a', true],
    ['rpush k a', 'lrem k 0 b', true],
    ['rpush k a', 'ltrim k 0 5', false],
    ['set k v', 'get k', true],
  ];
  for (const [setup, request, isUnchanged] of cases) {
    const terminal = new RedisTerminal();
    terminal.send(setup);
    t.is(survives(terminal, request), isUnchanged, `${setup}, ${request}`);
  }
});

test('UNWATCH, DISCARD and EXEC forget the watched keys', (t) => {
  for (const end of [['unwatch'], ['multi', 'discard'], ['multi', 'exec']]) {
    const terminal = new RedisTerminal();
    terminal.send('watch k');
    for (const request of end) terminal.send(request);
    terminal.send('set k v', 'other');
    terminal.send('multi');
    t.is(terminal.send('exec'), '*0', end.join(' '));
  }
});
