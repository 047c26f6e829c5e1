import { readdirSync, readFileSync } from 'node:fs';
import type { ExecutionContext } from 'ava';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { runPrograms } from '../node/run-programs.ts';

const withRedis = needs(TRACER, 'redis-server').test;

/** Sends requests in their short form, and prints the replies without their ends. */
const ASK = `
import { connect } from 'node:net';
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
async function ask(...requests) {
  const socket = connect(6379, 'redis');
  const parts = [];
  socket.on('error', ({ code }) => console.log(code)).on('data', (part) => parts.push(part));
  socket.write([...requests, 'QUIT'].join('\\r\\n') + '\\r\\n');
  await new Promise((resolve) => socket.on('close', resolve));
  return Buffer.concat(parts).toString().replaceAll('\\r\\n', ' ').trim();
}
`;

async function runRedis(t: ExecutionContext, client: string, fields: object = {}, options = '') {
  const { printed, digest } = await runPrograms(
    t,
    { client: `${ASK}${client}` },
    {
      services: { redis: { command: `redis-server --port 6379 --loglevel warning ${options}` } },
      clients: { client: { file: 'client.mjs', hosts: 2 } },
      network: { latency: { min: 1, max: 5 } },
      end: 10_000,
      ...fields,
    },
  );
  return { printed: printed.filter((line) => line.startsWith('client')), digest };
}

/** What clients have printed, whoever came first. */
function repliesIn(printed: readonly string[]): readonly string[] {
  return printed.map((line) => line.replace(/^client\d: /, '')).toSorted();
}

withRedis('a real Redis answers its clients, and does the same each time', async (t) => {
  const client = `console.log((await ask('PING', 'INCR visits', 'INFO')).split(' $')[0]);`;
  const { printed, digest } = await runRedis(t, client);
  t.deepEqual(repliesIn(printed), ['+PONG :1', '+PONG :2']);
  t.is((await runRedis(t, client)).digest, digest);
});

withRedis('a real Redis finds what it wrote before its host crashed', async (t) => {
  const client = `
    console.log(await ask('RPUSH names ' + process.env.HOSTNAME));
    await sleep(3000);
    console.log(await ask('LLEN names'));`;
  const faults = [{ at: 2000, crash: 'redis1', until: 2500 }];
  const kept = await runRedis(t, client, { faults }, '--appendonly yes --appendfsync always');
  t.deepEqual(repliesIn(kept.printed.slice(2)), [':2 +OK', ':2 +OK']);
  const forgotten = await runRedis(t, client, { faults }, "--save ''");
  t.deepEqual(repliesIn(forgotten.printed.slice(2)), [':0 +OK', ':0 +OK']);
});

withRedis('a value of some megabytes reaches a real Redis and comes back', async (t) => {
  const client = `
    const value = 'x'.repeat(3_000_000);
    const reply = await ask('SET big' + process.env.HOSTNAME + ' ' + '1', 'GET big' + process.env.HOSTNAME);
    const socket = connect(6379, 'redis');
    socket.write('*3\\r\\n$3\\r\\nSET\\r\\n$1\\r\\nv\\r\\n$3000000\\r\\n' + value + '\\r\\n*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\nv\\r\\n');
    let size = 0;
    socket.on('data', (part) => {
      size += part.length;
      if (size === 3_000_017) { console.log(reply, size); socket.end(); }
    });`;
  const { printed } = await runRedis(t, client);
  t.deepEqual(repliesIn(printed), ['+OK $1 1 +OK 3000017', '+OK $1 1 +OK 3000017']);
});

withRedis('no process of a real server is left when its run is over', async (t) => {
  // No other test's process may have this word in its command line.
  const backlog = '4826379';
  await runRedis(t, '', { end: 500 }, `--tcp-backlog ${backlog}`);
  for (let looks = 0; looks < 50 && processesWith(backlog).length > 0; looks += 1)
    await new Promise((resolve) => setTimeout(resolve, 50));
  t.deepEqual(processesWith(backlog), []);
});

withRedis('a server that ends says why, with what it wrote last', async (t) => {
  const error = await t.throwsAsync(runRedis(t, '', {}, '--maxmemory much'));
  t.regex(
    error.message,
    /^redis1 at 0 ms: it ended: exit status 1\nIt wrote last .*\n.*FATAL CONFIG FILE ERROR/s,
  );
});

function processesWith(word: string): readonly string[] {
  return readdirSync('/proc').filter((name) => {
    try {
      return /^\d+$/.test(name) && readFileSync(`/proc/${name}/cmdline`, 'latin1').includes(word);
    } catch {
      return false;
    }
  });
}

withRedis('a program in another language finds services by their names', async (t) => {
  const program =
    "import socket, sys; s = socket.create_connection(('redis', 6379)); s.sendall(b'PING\\r\\n'); print(s.recv(99))";
  const { printed } = await runPrograms(
    t,
    { client: '' },
    {
      services: {
        redis: { command: 'redis-server --port 6379 --loglevel warning' },
        asker: { command: `python3 -c "${program}"`, start: 100 },
      },
      end: 1000,
    },
  );
  t.deepEqual(
    printed.filter((line) => line.startsWith('asker')),
    ["asker1: b'+PONG\\r\\n'", 'asker1: exits with code 0'],
  );
});
