import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { writeCertificate } from './certificate.ts';
import { listen, send } from './clients.ts';
import { openLoneServer } from './lone-server.ts';
import { Running } from './running.ts';
import { StoreClient } from './store-client.ts';

const BYTES = 24_000_000;

test.serial(
  'large values get the time that they need, however short the timeout of small ones is',
  async (t) => {
    const port = await freePorts(3);
    const address = (index: number) => `127.0.0.1:${port + index}`;
    const flags = ['--storage', 'memory', '--max-value-bytes', '50000000', '--operation-timeout-ms', '100'];
    const serve = (index: number, ...more: readonly string[]) =>
      new Running(['serve', '--listen', address(index), ...flags, ...more]);
    const nodes = [serve(0, '--replicas', '3', '--expect-nodes', '3')];
    t.teardown(() => Promise.all(nodes.map((node) => node.stop('SIGKILL'))));
    await nodes[0]?.says('listening');
    nodes.push(serve(1, '--join', address(0)), serve(2, '--join', address(0)));
    for (const index of [0, 1, 2])
      await until(`node ${index}`, async () =>
        (await send('GET', `http://${address(index)}/ready`)).status === 200 ? true : undefined,
      );
    const value = 'x'.repeat(BYTES);
    // A busy machine may miss even the longer timeout. No attempt could move this much within the short one.
    const succeed = (...request: Parameters<typeof send>) =>
      until(`${request[0]} to succeed`, async () => {
        const response = await send(...request);
        if (response.status === 503) return undefined;
        t.is(response.status, 200);
        return response;
      });
    await succeed('PUT', `http://${address(0)}/kv/large`, JSON.stringify({ value }));
    const { body } = await succeed('GET', `http://${address(1)}/kv/large`);
    t.is((JSON.parse(body) as { value: string }).value.length, BYTES);
    const store = new StoreClient(address(2), { maxBytes: 2 * BYTES });
    t.teardown(() => store.close());
    t.like(await until('Get to succeed', () => store.call('Get', { key: 'large' }).catch(() => undefined)), {
      found: true,
    });
  },
);

/** The network between distant nodes. Once it holds data back, all that they send is under way, and never confirmed. */
class LongLink {
  isHolding = false;
  heldBytes = 0;

  /** @returns the address at which others reach the node with this port */
  async openProxy(t: ExecutionContext, port: number): Promise<string> {
    const proxy = createServer((near) => {
      const far = connect(port, '127.0.0.1');
      for (const [from, to] of [
        [near, far],
        [far, near],
      ] as const) {
        from.on('data', (part: Buffer) => {
          if (this.isHolding) this.heldBytes += part.length;
          else to.write(part);
        });
        from.on('error', () => {}).on('close', () => to.destroy());
      }
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => proxy.close());
    return `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  }
}

for (const features of ['TLS', 'TLS and tracing'])
  test.serial(
    `nodes with ${features} send a value of 1 MB to each other without waiting for the other side`,
    async (t) => {
      const { cert, key } = writeCertificate(temporaryFolder(t));
      const collector = await listen(t, (_, response) => response.end('{}'));
      const tracing = features === 'TLS' ? {} : { otlpEndpoint: `http://${collector}` };
      const link = new LongLink();
      const firstPort = await freePorts(2);
      const openNode = async (port: number, settings: object) => {
        const advertise = await link.openProxy(t, port);
        const address = `127.0.0.1:${port}`;
        const { node } = await openLoneServer(t, {
          listen: address,
          advertise,
          tlsCert: cert,
          tlsKey: key,
          tlsCa: cert,
          ...tracing,
          ...settings,
        });
        const client = new Client({ nodes: [address], ca: readFileSync(cert, 'utf8') });
        t.teardown(() => client.close());
        return { node, client };
      };
      const first = await openNode(firstPort, { replicas: 2 });
      const second = await openNode(firstPort + 1, { replicas: undefined, join: [first.node.address] });
      await until(
        'two owners',
        async () =>
          [first, second].every(({ node }) => {
            const epoch = node.runtime?.gatedNode.epoch;
            return (
              node.unreadyReason === undefined && epoch?.owners.length === 2 && epoch.target === undefined
            );
          }) || undefined,
      );
      link.isHolding = true;
      const value = 'x'.repeat(1_000_000);
      // At this level a write sends its value at once.
      for (const [index, { client }] of [first, second].entries())
        void client.ask('PUT', `/kv/k${index}?level=quorum&timeout_ms=1000`, { value }).catch(() => {});
      await t.notThrowsAsync(
        until('both values on their way', async () => link.heldBytes > 2 * value.length || undefined),
      );
    },
  );
