import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { application } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

/** Starts a node for each program. They reach each other only through `network`. */
export async function openLinkedCluster(
  programs = [application, application, application],
  flags: string[] = [],
) {
  /** Each direction takes `delayMs`, and a chunk that contains `lose` ends its connection. */
  const network = { delayMs: 0, lose: '' };
  const carry = (from: Socket, to: Socket) => {
    let last: Promise<unknown> = Promise.resolve();
    const later = (action: () => unknown) => {
      last = Promise.all([last, network.delayMs > 0 && sleep(network.delayMs)]).then(action);
    };
    from.setNoDelay().on('error', () => {});
    from.on('close', () => later(() => to.destroy()));
    from.on('data', (chunk) =>
      network.lose && chunk.includes(network.lose) ? from.destroy() : later(() => to.write(chunk)),
    );
  };
  const size = programs.length;
  const port = await freePorts(2 * size);
  const address = (index: number) => `127.0.0.1:${port + index}`;
  const links = programs.map((_, index) =>
    createServer((peer) => {
      const own = connect(port + index, '127.0.0.1');
      carry(peer, own);
      carry(own, peer);
    }).listen(port + size + index, '127.0.0.1'),
  );
  const nodes = programs.map((program, index) => {
    const own = `--node ${index + 1} --listen ${address(index)} --advertise ${address(size + index)}`;
    const line = `serve ${own} --storage memory --replicas 3 --expect-nodes ${size}`;
    const join = index === 0 ? [] : ['--join', address(size)];
    const environment = { NODE_OPTIONS: '--max-old-space-size=256' };
    return new Running([...line.split(' '), ...join, ...flags], environment, program);
  });
  const call = (method: string, path: string, value?: unknown, index = 0) =>
    send(
      method,
      `http://${address(index)}${path}`,
      value === undefined ? undefined : JSON.stringify({ value }),
    );
  const succeed = (...request: Parameters<typeof call>) =>
    until(request[1], async () => {
      const { status, body } = await call(...request);
      return status === 200 ? body : undefined;
    });
  for (const index of nodes.keys()) {
    await succeed('GET', '/ready', undefined, index);
    await until('the ring', async () => {
      const { pending, members } = JSON.parse(await succeed('GET', '/ring', undefined, index));
      return (pending === null && members.length === size) || undefined;
    });
  }
  const close = async () => {
    await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
    for (const link of links) link.close();
  };
  return { network, nodes, address, call, succeed, close };
}
