import test from 'ava';
import { Dice, openStream } from '../../../../src/base/lib/random.ts';
import {
  RECEIVE_BUFFER_BYTES,
  SEGMENT_BYTES,
  SEND_BUFFER_BYTES,
} from '../../../../src/tester/services/kernel/segment.ts';
import { Hosts, Peer } from './hosts.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const numbered = (from: number, length: number) =>
  Array.from({ length: Math.ceil(length / 8) }, (_, index) => `${from}.${index}`.padEnd(8))
    .join('')
    .slice(0, length);

test('all bytes arrive once and in order, whatever is lost, duplicated, overtaken or left unread for a while', (t) => {
  for (const seed of seeds(12)) {
    const dice = new Dice(openStream(seed, 'test'));
    const hosts = new Hosts(seed);
    const { client, server } = hosts.connect();
    hosts.delays = () => Array.from({ length: dice.pick([0, 1, 1, 1, 1, 1, 2]) }, () => 1 + dice.below(20));
    let written = '';
    for (let index = 0; index < 30; index += 1) {
      const bytes = numbered(index, 1 + dice.below(dice.pick([10, 3000, 200_000])));
      written += bytes;
      hosts.on(1, () => client.write(bytes));
      server.isReading = dice.below(3) > 0;
      if (server.isReading) hosts.on(2, () => server.socket.resume());
      hosts.wait(dice.pick([0, 0, 3, 300]));
    }
    server.isReading = true;
    hosts.on(2, () => server.socket.resume());
    hosts.on(1, () => client.socket.end());
    for (let second = 0; second < 300 && server.events.length === 0; second += 1) hosts.wait(1000);
    t.true(server.reads.join('') === written, `seed ${seed}`);
    t.deepEqual(server.events, ['end'], `seed ${seed}`);
    t.true(server.reads.every(({ length }) => length > 0 && length <= 65_536));
  }
});

function listReadLengths(seed: number, writes: readonly number[], reads?: 'whole'): string {
  const hosts = new Hosts(seed, reads && { reads });
  const { client, server } = hosts.connect();
  hosts.on(1, () => {
    for (const length of writes) client.write('x'.repeat(length));
  });
  hosts.wait(10);
  return server.reads.map(({ length }) => length).join(' ');
}

const listOutcomes = (writes: readonly number[]) =>
  [...new Set(seeds(60).map((seed) => listReadLengths(seed, writes)))].toSorted();

test('the seed decides whether small writes are read together, and never splits one within a segment', (t) => {
  t.deepEqual(listOutcomes([1, 2, 4]), ['1 2 4', '1 6', '3 4', '7']);
});

test('the seed splits a write only at the boundaries of segments', (t) => {
  t.deepEqual(listOutcomes([2 * SEGMENT_BYTES + 5]), ['1448 1448 5', '1448 1453', '2896 5', '2901']);
});

test('with whole reads, each write is one read under every seed', (t) => {
  const writes = [...Array.from({ length: 30 }, () => 3), 5000];
  for (const seed of seeds(10)) t.is(listReadLengths(seed, writes, 'whole'), writes.join(' '));
});

test('a write to a peer that does not read waits once both buffers are full, and ends at full speed after that', (t) => {
  const hosts = new Hosts();
  const { client, server } = hosts.connect();
  server.isReading = false;
  hosts.on(1, () => {
    client.write('x'.repeat(SEND_BUFFER_BYTES + RECEIVE_BUFFER_BYTES));
    client.write('x'.repeat(1_000_000));
  });
  // Longer than TCP would retransmit to a peer that does not answer.
  hosts.wait(1_200_000);
  t.deepEqual(client.events, ['open', `wrote ${SEND_BUFFER_BYTES + RECEIVE_BUFFER_BYTES}`]);
  server.isReading = true;
  hosts.on(2, () => server.socket.resume());
  hosts.wait(30);
  t.is(server.reads.join('').length, SEND_BUFFER_BYTES + RECEIVE_BUFFER_BYTES + 1_000_000);
});

test('the first write to a peer that has closed succeeds, and the next fails with EPIPE', (t) => {
  const hosts = new Hosts();
  const { client, server } = hosts.connect();
  hosts.on(2, () => server.socket.close());
  for (const bytes of ['a', 'b']) {
    hosts.wait(10);
    hosts.on(1, () => client.write(bytes));
  }
  t.deepEqual(client.events, ['open', 'end', 'wrote 1', 'EPIPE', 'EPIPE']);
});

test('the end of a process closes its connections, with a reset if it left data unread', (t) => {
  for (const [unread, expected] of [
    ['', 'end'],
    ['late', 'ECONNRESET'],
  ] as const) {
    const hosts = new Hosts();
    const { client, server } = hosts.connect();
    hosts.on(2, (_, process) => {
      server.write('bye');
      process.isPaused = true;
    });
    hosts.on(1, () => client.socket.write(unread, () => {}));
    hosts.wait(10);
    hosts.on(2, (_, process) => process.end());
    hosts.wait(10);
    t.deepEqual([client.reads, client.events], [['bye'], ['open', expected]]);
  }
});

test('keep-alive counts from the last segment, is answered for a paused process, and gives up on a dead host', (t) => {
  const hosts = new Hosts();
  const { client, server } = hosts.connect();
  hosts.on(1, () => client.socket.setKeepAlive({ idleMs: 5000, intervalMs: 1000, probes: 3 }));
  hosts.wait(1990);
  hosts.on(2, (_, process) => {
    server.write('x');
    process.isPaused = true;
  });
  hosts.wait(11_000);
  const listProbes = () =>
    hosts.sent.flatMap(({ at, packet }) => (packet.kind === 'ack' && packet.seq !== undefined ? [at] : []));
  t.deepEqual(listProbes(), [7001, 12_003]);
  hosts.delays = () => [];
  hosts.wait(7005);
  t.deepEqual([listProbes().slice(2), client.events], [[17_005, 18_005, 19_005], ['open']]);
  hosts.wait(1);
  t.deepEqual(client.events, ['open', 'ETIMEDOUT']);
});

test('with a full backlog a connection waits, and is made when the process accepts again', (t) => {
  const hosts = new Hosts();
  const held: unknown[] = [];
  const options = { port: 80, backlog: 1, countHeld: () => held.length };
  hosts.on(2, ({ tcp }, process) => tcp.listen(process, options, (socket) => held.push(socket)));
  const clients = seeds(3).map(() => {
    hosts.wait(10);
    return hosts.on(1, ({ tcp }, process) => new Peer(tcp.connect(process, { host: 2 }, 80)));
  });
  hosts.wait(100);
  t.deepEqual(
    clients.map(({ events }) => events),
    [['open'], ['open'], []],
  );
  held.length = 0;
  hosts.wait(1000);
  t.deepEqual(clients[2]?.events, ['open']);
});

test('listeners share a port only if all of them ask for it', (t) => {
  const hosts = new Hosts();
  const accepted: number[] = [];
  const listen = (id: number, reusePort: boolean) =>
    hosts.on(2, ({ tcp }, process) => tcp.listen(process, { port: 80, reusePort }, () => accepted.push(id)));
  t.deepEqual(
    [listen(1, true), listen(2, true), listen(3, false)].map((listener) => listener?.port),
    [80, 80, undefined],
  );
  for (const _ of seeds(2)) hosts.on(1, ({ tcp }, process) => tcp.connect(process, { host: 2 }, 80));
  hosts.wait(10);
  t.deepEqual(accepted.toSorted(), [1, 2]);
});

test('loopback leads to the only host with that port, and is reported if there are several', (t) => {
  const hosts = new Hosts();
  const listen = (host: number) =>
    hosts.on(host, ({ tcp }, process) => tcp.listen(process, { port: 80 }, () => {}));
  const findRoute = () => hosts.on(1, (kernel) => kernel.findTcpRoute('127.0.0.1', 80));
  listen(2);
  t.deepEqual([findRoute(), hosts.notes], [{ host: 2 }, []]);
  listen(3);
  t.deepEqual(findRoute(), { host: 1, loopback: true });
  t.regex(
    JSON.stringify(hosts.notes),
    /a1 connects to 127.0.0.1:80, where nobody listens; b1, c1 use that port.*addresses: real/,
  );
});

test('with real addresses, loopback is private to its host', (t) => {
  const hosts = new Hosts(1, { addresses: 'real' });
  hosts.on(2, ({ tcp }, process) => tcp.listen(process, { port: 80, address: '127.0.0.1' }, () => {}));
  const connect = (host: number, address: string) =>
    hosts.on(
      host,
      (kernel, process) =>
        new Peer(kernel.tcp.connect(process, kernel.findTcpRoute(address, 80) ?? { host: 0 }, 80)),
    );
  const peers = [
    connect(2, '127.0.0.1'),
    connect(2, '10.0.0.2'),
    connect(1, '10.0.0.2'),
    connect(1, '127.0.0.1'),
  ];
  hosts.wait(10);
  t.deepEqual(
    peers.flatMap(({ events }) => events),
    ['open', 'ECONNREFUSED', 'ECONNREFUSED', 'ECONNREFUSED'],
  );
});

test('what a process does after a blocking call takes effect when that call returns, not sooner or later', (t) => {
  const hosts = new Hosts();
  const { client, server } = hosts.connect();
  const unblocks = hosts.on(1, (_, process) => {
    const first = process.block();
    client.write('a');
    const second = process.block();
    client.write('b');
    client.socket.reset();
    return [first, second];
  });
  const seen = [() => {}, ...unblocks].map((unblock) => {
    hosts.on(1, unblock);
    hosts.wait(10);
    return [...server.reads, ...server.events].join();
  });
  t.deepEqual(seen, ['', 'a', 'a,b,ECONNRESET']);
});
