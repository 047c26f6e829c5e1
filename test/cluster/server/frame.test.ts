import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { type Hello, loadTalkMethod } from '../../../src/cluster/server/grpc/frame.ts';

const HELLO: Hello = {
  format: 3,
  cluster: 'c',
  self: { node: nodeId(1), incarnation: 2, address: 'a:1' },
  replicas: 3,
  pipeSecret: Buffer.from([7, 8]),
  nonce: 9,
};

/** `HELLO` as `peers.proto` encodes it. The secret is field 5 (`2a…`), and the nonce is field 8 (`40…`). */
const HELLO_HEX = '0a1808031201631a09080110021a03613a3120032a0207084009';

test('a Hello keeps its secret and its nonce, in the fields that 0.12.0 reads', (t) => {
  const { requestSerialize, requestDeserialize } = loadTalkMethod();
  t.is(requestSerialize({ hello: HELLO }).toString('hex'), HELLO_HEX);
  t.deepEqual(requestDeserialize(Buffer.from(HELLO_HEX, 'hex')), { hello: HELLO });
});
