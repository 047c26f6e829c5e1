import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { createServer } from 'node:tls';
import test from 'ava';
import * as fc from 'fast-check';
import { LENGTH_PREFIX_BYTES, Pipe, SECRET_BYTES } from '../../../src/cluster/server/grpc/pipe.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { writeCertificate } from './certificate.ts';
import { openLoneServer } from './lone-server.ts';

/** @returns the frames that a pipe receives if its bytes arrive in these parts, in hexadecimal */
function receiveFrames(parts: readonly Buffer[]): readonly string[] {
  const frames: string[] = [];
  const socket = Object.assign(new PassThrough(), { setTimeout: () => {} });
  new Pipe(socket as unknown as Socket, (frame) => frames.push(frame.toString('hex'))).markAuthenticated();
  for (const part of parts) socket.emit('data', part);
  return frames;
}

function createFrame(content: Uint8Array): Buffer {
  const head = Buffer.alloc(LENGTH_PREFIX_BYTES);
  head.writeUInt32LE(content.length);
  return Buffer.concat([head, content]);
}

test('frames leave a pipe as they were sent, however the network splits them', async (t) => {
  const contents = fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 8 });
  await fc.assert(
    fc.property(contents, fc.array(fc.nat(400)), (frames, cuts) => {
      const all = Buffer.concat(frames.map(createFrame));
      const places = [0, ...cuts.map((cut) => Math.min(cut, all.length)).sort((a, b) => a - b), all.length];
      const parts = places.slice(1).map((end, index) => all.subarray(places[index], end));
      t.deepEqual(
        receiveFrames(parts.filter(({ length }) => length > 0)),
        frames.map((frame) => Buffer.from(frame).toString('hex')),
      );
    }),
    { seed: 1 },
  );
});

test('a pipe with a backlog of slow frames lets the event loop turn, and loses none', async (t) => {
  const socket = Object.assign(new PassThrough(), { setTimeout: () => {} });
  const events: (number | string)[] = [];
  new Pipe(socket as unknown as Socket, ([nth = 0]) => {
    events.push(nth);
    setImmediate(() => events.push('turn'));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25);
  }).markAuthenticated();
  for (const nth of [1, 2, 3]) socket.write(createFrame(Uint8Array.of(nth)));
  await once(socket.end(), 'end');
  t.deepEqual(events.slice(0, 5), [1, 'turn', 2, 'turn', 3]);
});

test.serial('before the secret, no frame larger than the secret is accepted', async (t) => {
  const { address } = await openLoneServer(t);
  const [host, port] = address.split(':');
  const socket = connect(Number(port), host);
  socket.on('error', () => {});
  const head = Buffer.from([SECRET_BYTES, 0, 0, 1]);
  socket.write(Buffer.concat([head, Buffer.alloc(SECRET_BYTES)]));
  await new Promise((resolve) => socket.once('close', resolve).resume());
  t.is(socket.bytesRead, 0);
});

test.serial('a pipe with an unknown secret is closed', async (t) => {
  const { address } = await openLoneServer(t);
  const [host, port] = address.split(':');
  const socket = connect(Number(port), host);
  socket.on('error', () => {});
  socket.write(createFrame(Buffer.alloc(SECRET_BYTES, 7)));
  await new Promise((resolve) => socket.once('close', resolve).resume());
  t.is(socket.bytesRead, 0);
});

test('a pipe can be encrypted, and trusts only certificates of the CA', async (t) => {
  const files = writeCertificate(temporaryFolder(t));
  const [cert, key] = [readFileSync(files.cert), readFileSync(files.key)];
  const frames: string[] = [];
  const received = new Promise<void>((resolve) => {
    const server = createServer({ cert, key }, (socket) => {
      new Pipe(socket, (frame) => {
        frames.push(frame.toString('hex'));
        resolve();
      });
    });
    server.on('tlsClientError', () => {});
    server.listen(0, '127.0.0.1', () => {
      const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
      const stranger = Pipe.open(address, { dialer: Buffer.alloc(SECRET_BYTES, 8) }, { cert, key }, () => {});
      const peer = Pipe.open(
        address,
        { dialer: Buffer.alloc(SECRET_BYTES, 7) },
        { cert, key, ca: cert },
        () => {},
      );
      t.teardown(() => {
        for (const pipe of [stranger, peer]) pipe.destroy();
        server.close();
      });
    });
  });
  await received;
  t.deepEqual(frames, ['07'.repeat(SECRET_BYTES)]);
});
