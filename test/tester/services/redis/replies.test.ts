import test from 'ava';
import { RedisTerminal } from './redis-terminal.ts';

/** Requests of one client, and the replies of a real Redis to them. Found by comparing random commands. */
const DIALOGUES: Readonly<Record<string, readonly (readonly [request: string, reply: string])[]>> = {
  'SET checks its options before it looks at the key': [
    ['set k v EX 0', "-ERR invalid expire time in 'set' command"],
    ['set k v EX 9223372036854775807', "-ERR invalid expire time in 'set' command"],
    ['set k v NX XX', '-ERR syntax error'],
    ['set k v EX 10 KEEPTTL', '-ERR syntax error'],
    ['set k v NX GET', '$-1'],
    ['set k w NX GET', '$1 v'],
    ['set k w XX', '+OK'],
    ['get k', '$1 w'],
  ],
  'an integer has 64 bits and one spelling': [
    ['set k 9223372036854775806', '+OK'],
    ['incr k', ':9223372036854775807'],
    ['incr k', '-ERR increment or decrement would overflow'],
    ['decrby k -9223372036854775808', '-ERR decrement would overflow'],
    ['set k 05', '+OK'],
    ['incr k', '-ERR value is not an integer or out of range'],
  ],
  'INCRBYFLOAT adds as a long double does': [
    ['incrbyfloat k 0.1', '$3 0.1'],
    ['incrbyfloat k 0.2', '$3 0.3'],
    ['incrbyfloat k 1000000.1', '$25 1000000.40000000000003411'],
    ['incrbyfloat k inf', '-ERR increment would produce NaN or Infinity'],
    ['hincrbyfloat h f inf', '-ERR value is NaN or Infinity'],
  ],
  'a range of bytes counts from either end': [
    ['set k hello', '+OK'],
    ['getrange k -3 -1', '$3 llo'],
    ['getrange k 0 -100', '$1 h'],
    ['getrange k -1 -3', '$0'],
    ['setrange k 7 x', ':8'],
    ['get k', '$8 hello\0\0x'],
    ['bitcount k 0 -100', ':3'],
    ['setrange k 536870912 x', '-ERR string exceeds maximum allowed size (proto-max-bulk-len)'],
  ],
  'EXPIRE takes conditions': [
    ['set k v', '+OK'],
    ['expire k 100 GT', ':0'],
    ['expire k 100 LT', ':1'],
    ['expire k 200 NX', ':0'],
    ['expire k 200 GT', ':1'],
    ['ttl k', ':200'],
    ['expire k 1 NX GT', '-ERR NX and XX, GT or LT options at the same time are not compatible'],
    ['expire k 1 soon', '-ERR Unsupported option soon'],
    ['expire k -1', ':1'],
    ['ttl k', ':-2'],
  ],
  'a key of another type is refused': [
    ['rpush l a', ':1'],
    ['get l', '-WRONGTYPE Operation against a key holding the wrong kind of value'],
    ['mget l', '*1 $-1'],
    ['set l v', '+OK'],
    ['lpush l a', '-WRONGTYPE Operation against a key holding the wrong kind of value'],
  ],
  'a list is changed at both ends and within': [
    ['rpush l a b c b d', ':5'],
    ['rpop l 2', '*2 $1 d $1 b'],
    ['linsert l BEFORE c x', ':4'],
    ['lpos l c', ':3'],
    ['lrem l 0 x', ':1'],
    ['lmove l l LEFT RIGHT', '$1 a'],
    ['lrange l 0 -1', '*3 $1 b $1 c $1 a'],
    ['ltrim l 5 9', '+OK'],
    ['exists l', ':0'],
    ['lpop l 1', '*-1'],
  ],
  'sets are combined': [
    ['sadd a 1 2 3', ':3'],
    ['sadd b 2 3 4', ':3'],
    ['sinter a b', '*2 $1 2 $1 3'],
    ['sdiff a b', '*1 $1 1'],
    ['sunionstore c a b', ':4'],
    ['sintercard 2 a b LIMIT 1', ':1'],
    ['sdiffstore c a a', ':0'],
    ['exists c', ':0'],
  ],
  'a sorted set orders by score, then by bytes': [
    ['zadd z 1 b 1 a inf c', ':3'],
    ['zadd z XX GT CH 2 a 0 b 5 d', ':1'],
    ['zrange z 0 -1 WITHSCORES', '*6 $1 b $1 1 $1 a $1 2 $1 c $3 inf'],
    ['zrange z (1 +inf BYSCORE LIMIT 0 1', '*1 $1 a'],
    ['zrevrange z 5 2', '*0'],
    ['zadd z NX GT 1 a', '-ERR GT, LT, and/or NX options at the same time are not compatible'],
    ['zincrby z -inf c', '-ERR resulting score is not a number (NaN)'],
    ['zrangestore y z 0 1 REV', ':2'],
    ['zrange y 0 -1', '*2 $1 a $1 c'],
    ['zunion 2 y z AGGREGATE MIN WITHSCORES', '*6 $1 b $1 1 $1 a $1 2 $1 c $3 inf'],
  ],
  'an error names the command as Redis does': [
    ['get', "-ERR wrong number of arguments for 'get' command"],
    ['client setname', "-ERR wrong number of arguments for 'client|setname' command"],
    ['client foo', "-ERR unknown subcommand 'foo'. Try CLIENT HELP."],
    ["foo bar 'a b'", "-ERR unknown command 'foo', with args beginning with: 'bar' 'a b'"],
    [
      'xadd s * a 1',
      '-ERR xadd is not simulated; a real server knows it: name `command: redis-server --port 6379` instead of `use: redis`',
    ],
    [
      'json.get k',
      '-ERR json.get is not simulated; a real server knows it: name `command: redis-server --port 6379` instead of `use: redis`',
    ],
  ],
  'RESP3 tells maps, sets, doubles and null apart': [
    ['hset h a 1', ':1'],
    ['sadd s x', ':1'],
    ['zadd z 1.5 m', ':1'],
    ['hello 4', '-NOPROTO unsupported protocol version'],
    [
      'hello 3 setname me',
      '%7 $6 server $5 redis $7 version $5 7.2.0 $5 proto :3 $2 id :1 $4 mode $10 standalone $4 role $6 master $7 modules *0',
    ],
    ['client getname', '$2 me'],
    ['hgetall h', '%1 $1 a $1 1'],
    ['smembers s', '~1 $1 x'],
    ['zrange z 0 -1 withscores', '*1 *2 $1 m ,1.5'],
    ['get none', '_'],
  ],
};

for (const [title, dialogue] of Object.entries(DIALOGUES)) {
  test(title, (t) => {
    const terminal = new RedisTerminal();
    for (const [request, reply] of dialogue) t.is(terminal.send(request), reply, request);
  });
}

test('nothing but a login is possible before the password', (t) => {
  const terminal = new RedisTerminal('secret');
  t.is(terminal.send('get k'), '-NOAUTH Authentication required.');
  t.is(terminal.send('auth wrong'), '-WRONGPASS invalid username-password pair or user is disabled.');
  t.is(terminal.send('auth secret'), '+OK');
  t.is(terminal.send('get k'), '$-1');
});
