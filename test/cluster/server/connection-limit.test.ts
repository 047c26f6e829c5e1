import { once } from 'node:events';
import { connect, Socket } from 'node:net';
import test from 'ava';
import { ConnectionLimit } from '../../../src/cluster/server/connection-limit.ts';
import { application } from '../../cli/application.ts';
import { needs, succeeds } from '../../needs.ts';
import { openManualCluster } from './manual-cluster.ts';
import { Running } from './running.ts';

test('a new connection displaces an idle client, and neither a peer nor an active client', (t) => {
  const limit = new ConnectionLimit(8, undefined);
  const open = (properties: PropertyDescriptorMap = {}): Socket => {
    const socket = Object.defineProperties(new Socket(), properties);
    limit.add(socket);
    return socket;
  };
  const peer = open({ remoteAddress: { value: '::1' }, remotePort: { value: 7 } });
  limit.keepPeer('::1:7');
  const leaked: Socket[] = [];
  const active = open({ bytesRead: { get: () => leaked.length } });
  while (leaked.length < 50) leaked.push(open());
  t.deepEqual([peer.destroyed, active.destroyed], [false, false]);
  t.is(leaked.filter(({ destroyed }) => !destroyed).length, 6);
});

/** Nothing, a request, a watch, invalid HTTP, and the start of HTTP/2. */
const FIRST_BYTES = [
  '',
  'GET /health HTTP/1.1\r\nhost: localhost\r\n\r\n',
  'GET /watch?key=k HTTP/1.1\r\nhost: localhost\r\n\r\n',
  'hello\r\n',
  'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n',
];

needs(succeeds('test -r /proc/self/limits', '/proc')).test(
  'a node with leaked connections writes to its disk, and admits a new peer',
  async (t) => {
    const { address, data, serve, put, waitForOwners } = await openManualCluster(t);
    // This storage opens a file for each write.
    const flags = [
      '--listen',
      address(0),
      '--data',
      data(0),
      '--storage',
      'json',
      '--operation-timeout-ms',
      '5000',
    ];
    const node = new Running(
      ['-c', 'ulimit -n 128; exec "$0" "$@"', application, 'serve', ...flags],
      {},
      '/bin/sh',
    );
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
    for (const index of [1, 2]) {
      for (let nth = 0; nth < 200; nth += 1) {
        const socket = connect({
          host: '127.0.0.1',
          port: Number(address(0).split(':')[1]),
          allowHalfOpen: true,
        });
        t.teardown(() => socket.destroy());
        await once(
          socket.on('error', () => {}),
          'connect',
        );
        socket.write(FIRST_BYTES[nth % FIRST_BYTES.length] ?? '');
      }
      await serve(index, '--join', address(0));
      await waitForOwners(index, index + 1);
      t.like(await put(0, 'k'), { status: 200 });
    }
    t.regex(node.output, /closing idle connections/);
    t.notRegex(node.output, /cannot write|cannot save/);
  },
);
