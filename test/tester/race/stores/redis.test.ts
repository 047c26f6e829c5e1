import test from 'ava';
import { withApplicationIn } from '../../../../src/tester/race/play/in-process.ts';
import { listUndecoded, openWire } from '../../../../src/tester/race/stores/read-stores.ts';
import { openRedis } from '../../../../src/tester/services/readers/redis.ts';
import { testWith } from '../../services/servers/installed.ts';
import { type Server, withServer } from './bench.ts';

const SERVER: Server<string> = {
  service: { command: 'redis-server --protected-mode no', port: 6379 },
  port: 6379,
  setUp: ['XADD payouts * amount 50'],
  connect: (wire) => (command) => {
    const words = command.split(' ');
    wire.write(
      Buffer.from(
        `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`,
      ),
    );
    const line = wire.readLine();
    return [/^\$\d/.test(line) ? wire.readLine() : line];
  },
};

testWith(
  ['redis-server'],
  'the streams and all databases of Redis are read, and its scripts may use any key',
  (t) =>
    withServer(t, SERVER, ({ listChanges, checkFootprints }) => {
      checkFootprints([
        ['get cart:17', 'cart:* >'],
        ['BITOP AND a b c', 'b c > a'],
        ['SET café 1', '> café'],
        ['PUBLISH news 1', '>'],
        ['EVAL return 1 a', 'a > a ?'],
        ['EVAL return 99999999999', '> ?'],
        ['KEYS none*', '> ?'],
        ['FLUSHDB', '> ?'],
        ['CONSTRUCTOR a', '> ?'],
      ]);
      t.deepEqual(
        listChanges(
          'XADD payouts * amount 50',
          'HSET bull:mail:meta opts.maxLenEvents 9',
          'INCR bull:mail:id',
          'XADD bull:mail:events * event added',
          'XADD bull:mail:events * event drained',
          'HSET café b é a 1',
          'MOVE café 3',
        ),
        [
          'bull:mail:events + key=bull:mail:events event=added',
          'bull:mail:meta + key=bull:mail:meta opts.maxLenEvents=9',
          'café + key=café a=1 b=é',
          'payouts + key=payouts amount=50',
        ],
      );
    }),
);

testWith(['redis-server'], 'of many keys, those that were written are read again', (t) =>
  withServer(
    t,
    { ...SERVER, setUp: [`MSET ${Array.from({ length: 500 }, (_, id) => `user:${id} 0`).join(' ')}`] },
    ({ listChanges, run, baseline }) => {
      t.deepEqual(listChanges('INCR user:7', 'RENAME user:8 gone'), [
        'gone + key=gone value=0',
        'user:* + key=user:7 value=1',
        'user:* - key=user:7 value=0',
        'user:* - key=user:8 value=0',
      ]);
      t.deepEqual(listChanges("EVAL return(redis.call('INCR','user:9')) 0"), [
        'user:* + key=user:9 value=1',
        'user:* - key=user:9 value=0',
      ]);
      t.deepEqual(listChanges('GET user:7'), []);
      run(({ send, session }) => {
        send('INCR user:7');
        baseline.readChanges(session);
        t.deepEqual(
          send("EVAL return(redis.call('INFO','commandstats'):match('cmdstat_get:calls=(%d+)')) 0"),
          ['1'],
        );
      });
    },
  ),
);

testWith(['redis-server'], 'a connection whose decoder stops is reported', (t) =>
  withServer(t, SERVER, ({ stores, run }) => {
    t.deepEqual(stores.unclear, []);
    run(({ session }) => {
      const wire = openWire(session, 1, SERVER.port, 2);
      // The decoder does not know inline commands.
      wire.write(Buffer.from('*1\r\n$4\r\nPING\r\nINCR a\r\n'));
      wire.readLine();
      const scenario = withApplicationIn(session.scenario, [2]);
      t.deepEqual(
        listUndecoded({ exchanges: session.exchanges, scenario }).map(({ name }) => name),
        ['db1'],
      );
    });
  }),
);

test('a field that expires has its own lifetime, and the type of a module is marked', (t) => {
  // These are the replies to INFO, KEYS, TYPE and PTTL of each key, HGETALL, DUMP and HPTTL.
  const replies =
    '+db0:keys=2,subexpiry=1 *2 +holds +seen +hash :-1 +MBbloom-- :-1 *4 +a +1 +b +2 +bytes *2 :-1 :600000'.split(
      ' ',
    );
  const wire = { write: () => {}, read: () => Buffer.alloc(0), readLine: () => replies.shift() ?? '' };
  const reader = openRedis(() => wire, { user: undefined, password: '', greetings: [] });
  t.deepEqual(
    reader
      .listTables()
      .map((table) => [
        table.rawType ?? table.schema.lifetime,
        `${reader.readRecords([table]).flat().map(table.toRow)}`,
      ]),
    [
      ['MBbloom--', 'key,seen,value,bytes'],
      [undefined, 'key,holds,a,1'],
      ['expires-late', 'key,holds,b,2'],
    ],
  );
});
