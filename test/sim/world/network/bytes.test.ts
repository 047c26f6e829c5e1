import test from 'ava';
import { tick } from '../../../../src/base/model/time.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { Network, type PacketSink } from '../../../../src/sim/world/network/network.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';
import { measureMessage } from '../../../../src/store/format/message-size.ts';
import { EVERY_LINK, HOSTS, ONE_TICK } from './experiment.ts';

test('with bytesPerTick, a packet leaves with its last byte, behind the others of its link', (t) => {
  const network = new Network(new RandomStreams(1), ONE_TICK, HOSTS, measureMessage);
  network.installFault(0, { kind: 'bandwidth', links: EVERY_LINK, bytesPerTick: 10, queue: 1 });
  const fates: unknown[] = [];
  const sink: PacketSink = {
    arrive: (at) => fates.push(at),
    drop: (_from, _to, _message, reason) => fates.push(reason),
  };
  const send = (at: number, to: number, bytes: number): void =>
    network.send(1, to, tick(at), { kind: 'guest', text: '1'.repeat(bytes) }, sink);
  for (const bytes of [10, 95, 6, 1]) send(0, 2, bytes);
  send(0, 3, 1);
  send(50, 2, 11);
  t.deepEqual(fates, [1, 11, 12, 'queue-full', 1, 52]);
});

test('bytesPerTick is refused beside packetsPerTick', (t) => {
  const read = (text: string) => () => readScenarioFile(`title: t\nend: 100\n${text}`, 't.yaml').build(1);
  t.throws(read('network: { bandwidth: { bytesPerTick: 1, packetsPerTick: 1 } }'), {
    message: /exclude each other/,
  });
});
