import test from 'ava';
import * as v from 'valibot';
import { SCAN_TYPE } from '../../../src/cluster/server/scan-addresses.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { listen } from './clients.ts';
import { openLoneServer } from './lone-server.ts';

const expand = (text: string) => {
  const parsed = v.safeParse(SCAN_TYPE.schema, text);
  return parsed.success ? parsed.output : undefined;
};

test('--scan expands lists, ranges and networks to exactly the addresses that they name', (t) => {
  t.deepEqual(expand('node-1:7-8, [::1]:9,node-1:7'), ['node-1:7', 'node-1:8', '[::1]:9']);
  t.deepEqual(expand('127.0.0.2-3:7'), ['127.0.0.2:7', '127.0.0.3:7']);
  t.deepEqual(expand('127.0.0.255-127.0.1.0:7'), ['127.0.0.255:7', '127.0.1.0:7']);
  t.deepEqual(expand('127.0.0.6/30:7'), ['127.0.0.5:7', '127.0.0.6:7']);
  t.deepEqual(expand('127.0.0.6/32:7'), ['127.0.0.6:7']);
  t.is(expand('127.0.0.0/24:7')?.length, 254);
  t.is(expand('127.0.0.1-2:1-128')?.length, 256);
  t.is(expand('localhost:1-1024')?.length, 1_024);
});

test('--scan refuses too many addresses, and what names none', (t) => {
  const tooMany = ['127.0.0.0/8:7', '127.0.0.0/23:7', '127.0.0.1-2:1-129', 'localhost:1-1025', 'a:1-256,b:1'];
  const invalid = [
    '',
    'a',
    'a:1,',
    'a:9-8',
    'a:65536',
    'a/24:7',
    '127.0.0.9-3:7',
    '127.0.0.1-256:7',
    '127.0.0.1/33:7',
  ];
  for (const text of [...tooMany, ...invalid]) t.is(expand(text), undefined, text);
});

test.serial('a scan sends no token to a server that is not a node', async (t) => {
  const received: (string | undefined)[] = [];
  const stranger = await listen(t, ({ headers }, response) =>
    response.end(void received.push(headers.authorization)),
  );
  await openLoneServer(t, { scan: stranger, token: 'secret' });
  await until('a probe', async () => received.length > 0 || undefined);
  t.is(received[0], undefined);
});

test.serial('a node finds its cluster in a range of hosts', async (t) => {
  // Only Linux has all of 127.0.0.0/8 without setup.
  const host = process.platform === 'linux' ? '127.0.0.5' : '127.0.0.1';
  const port = await freePorts(1);
  const founder = await openLoneServer(t, { listen: `${host}:${port}` });
  const joiner = await openLoneServer(t, { scan: `127.0.0.0/29:${port}` });
  await until('two owners', async () => (joiner.node.runtime?.epoch?.owners.length === 2 ? true : undefined));
  t.is(joiner.node.addressOf(founder.node.id), `${host}:${port}`);
});

test.serial(
  'nodes that all come back at new addresses find each other, and leave another cluster alone',
  async (t) => {
    const port = await freePorts(5);
    const folders = [temporaryFolder(t), temporaryFolder(t)];
    const startBoth = async (first: number, last: number) => {
      const scan = `127.0.0.1:${first}-${last}`;
      const servers = await Promise.all(
        folders.map((data, index) => openLoneServer(t, { data, scan, listen: `127.0.0.1:${first + index}` })),
      );
      await until('two ready owners', async () =>
        servers.every(({ node }) => node.unreadyReason === undefined && node.epoch.owners.length === 2)
          ? true
          : undefined,
      );
      return servers;
    };
    for (const server of await startBoth(port, port + 1)) await server.close();
    const stranger = await openLoneServer(t, { listen: `127.0.0.1:${port + 4}` });
    for (const { node } of await startBoth(port + 2, port + 4)) t.deepEqual(node.unreachableOwners, []);
    t.deepEqual(
      stranger.node.epoch.owners.map(({ id }) => id),
      [stranger.node.id],
    );
  },
);
