import test from 'ava';
import { Hosts } from './hosts.ts';

function bind(hosts: Hosts, host: number, port: number) {
  const got: string[] = [];
  const handler = {
    onMessage: (bytes: string, from: { address: string; port: number }) =>
      got.push(`${bytes.slice(0, 3)} from ${from.address}:${from.port}`),
    onUnreachable: (peer: { port: number }) => got.push(`nobody at ${peer.port}`),
  };
  return {
    got,
    socket: hosts.on(host, ({ udp }, process) => udp.bind(process, { address: '', port }, handler)),
  };
}

test('datagrams are lost, duplicated and overtaken as the network does it, and a closed port is reported', (t) => {
  const hosts = new Hosts();
  const [sender, receiver] = [bind(hosts, 1, 53), bind(hosts, 2, 54)];
  const fates = [[5], [], [1, 2]];
  hosts.delays = () => fates.shift() ?? [1];
  hosts.on(1, () => {
    for (const bytes of ['a', 'b', 'c']) sender.socket?.send(bytes, { host: 2 }, 54);
    sender.socket?.send('d', { host: 2 }, 55);
  });
  hosts.wait(10);
  t.deepEqual(receiver.got, ['c from 10.0.0.1:53', 'c from 10.0.0.1:53', 'a from 10.0.0.1:53']);
  t.deepEqual(sender.got, ['nobody at 55']);
  t.is(bind(hosts, 2, 54).socket, undefined);
});

test('a paused process loses the datagrams that do not fit into its buffer', (t) => {
  const hosts = new Hosts();
  const [sender, receiver] = [bind(hosts, 1, 53), bind(hosts, 2, 54)];
  hosts.on(2, (_, process) => Object.assign(process, { isPaused: true }));
  for (let count = 0; count < 10; count += 1)
    hosts.on(1, () => sender.socket?.send('x'.repeat(60_000), { host: 2 }, 54));
  hosts.wait(10);
  hosts.on(2, (_, process) => Object.assign(process, { isPaused: false }));
  t.is(receiver.got.length, 4);
});
