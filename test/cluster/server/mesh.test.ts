import { EventEmitter } from 'node:events';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { type NodeId, nodeId } from '../../../src/base/model/ids.ts';
import { Reader } from '../../../src/cluster/server/codec/reader.ts';
import { Writer } from '../../../src/cluster/server/codec/writer.ts';
import { AddressBook } from '../../../src/cluster/server/grpc/address-book.ts';
import { type Frame, loadTalkMethod, VERSION_FIELDS } from '../../../src/cluster/server/grpc/frame.ts';
import { Mesh } from '../../../src/cluster/server/grpc/mesh.ts';
import { createLogger } from '../../../src/cluster/server/log.ts';
import { Tokens } from '../../../src/cluster/server/tokens.ts';
import { messageField } from '../../../src/store/format/message.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { until } from '../../until.ts';
import { openPeer } from './open-peer.ts';

/** The stream of a peer, which records the frames that are sent to it. */
class RecordingCall extends EventEmitter {
  readonly sent: Frame[] = [];
  writable = true;

  write(frame: Frame): boolean {
    this.sent.push(frame);
    return true;
  }

  end(): void {
    this.writable = false;
  }
}

const HELLO = { ...VERSION_FIELDS, nonce: 2, cluster: 'ours', replicas: 0 };
const WAITING = { ...HELLO, self: { node: nodeId(2), incarnation: 1, address: 'nowhere' } };

/** @returns a frame with the claim of a process with this nonce */
function encodeClaim(nonce: number): Frame {
  const writer = new Writer();
  messageField.write(writer, { kind: 'claim', claimant: { incarnation: 1, nonce }, logLength: 0 });
  return { messages: Buffer.from(writer.take()) };
}

/** A node that is in no cluster yet. */
function openMesh(receive: (from: NodeId, message: Message) => void = () => {}, node = 1) {
  const mesh = new Mesh({
    self: { node: nodeId(node), address: '127.0.0.1:2' },
    incarnation: () => 1,
    nonce: 1,
    isKnownProcess: () => false,
    cluster: 'ours',
    tokens: new Tokens({}),
    talkMethod: loadTalkMethod(),
    route: (to) => to,
    addressBook: new AddressBook([]),
    log: createLogger('silent'),
    tracing: undefined,
    tls: () => undefined,
    replicasIfAdmitting: () => undefined,
    standing: () => ({}),
    onAccepted: () => {},
    receive,
    onHello: () => undefined,
    onRefused: () => {},
    onAddressesChanged: () => {},
  });
  const acceptCall = () => {
    const recording = new RecordingCall();
    mesh.accept(recording as unknown as ServerDuplexStream<Frame, Frame>, {});
    return recording;
  };
  return { mesh, acceptCall };
}

test('of two processes with the same node number, the second one is accepted once the first is gone', async (t) => {
  const received: Message[] = [];
  const { mesh, acceptCall } = openMesh((_, message) => received.push(message));
  t.teardown(() => mesh.stop());
  const [first, second] = [acceptCall(), acceptCall()];
  first.emit('data', { hello: { ...WAITING, nonce: 5 } });
  second.emit('data', { hello: { ...WAITING, nonce: 6 } });
  second.emit('data', encodeClaim(6));
  await new Promise((resolve) => setImmediate(resolve));
  t.deepEqual(received, []);
  const answer = second.sent.at(-1)?.messages ?? undefined;
  t.like(messageField.read(new Reader(must(answer, 'an answer'))), { kind: 'claimed', verdict: 'taken' });
  first.emit('data', encodeClaim(5));
  first.emit('close');
  second.emit('data', encodeClaim(6));
  t.deepEqual(
    received.map((message) => message.kind === 'claim' && message.claimant.nonce),
    [5, 6],
  );
});

test('a peer of an older protocol is refused, with the advice to upgrade through 0.12.0', (t) => {
  const { mesh, acceptCall } = openMesh();
  t.teardown(() => mesh.stop());
  const call = acceptCall();
  call.on('error', ({ details }) => t.regex(details, /upgrade all nodes to 0\.12\.0 first/));
  t.plan(2);
  call.emit('data', { hello: { ...WAITING, readLimits: undefined } });
  t.deepEqual(mesh.connected(), []);
});

test('of two streams to a peer, the redundant one ends once the peer sends on the other, so that no message is lost', async (t) => {
  const received: Message[] = [];
  const { mesh, acceptCall } = openMesh((_, message) => received.push(message), 3);
  t.teardown(() => mesh.stop());
  const { address, dialed } = await openPeer(t);
  const hello = { hello: { ...HELLO, self: { node: nodeId(2), incarnation: 1, address } } };
  mesh.dial(address);
  const spare = await dialed;
  const frames: Frame[] = [];
  let isOver = false;
  spare.on('data', (frame) => frames.push(frame));
  spare.on('end', () => {
    isOver = true;
  });
  spare.write(hello);
  await until('its addresses', async () => (frames.some(({ addresses }) => addresses) ? true : undefined));
  const common = acceptCall();
  common.emit('data', hello);
  await new Promise((resolve) => setTimeout(resolve, 100));
  t.false(isOver, 'the peer may not know the other one yet');
  spare.write(encodeClaim(7));
  await until('what was sent by the spare one', async () => (received.length > 0 ? true : undefined));
  common.emit('data', { addresses: { known: [hello.hello.self] } });
  spare.write(encodeClaim(8));
  await until('what was on its way', async () => (received.length > 1 ? true : undefined));
  t.true(await until('its end', async () => (isOver ? true : undefined)));
});
