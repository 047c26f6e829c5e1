import { Client, credentials } from '@grpc/grpc-js';
import { nodeId } from '../../../src/base/model/ids.ts';
import { type Frame, loadTalkMethod, VERSION_FIELDS } from '../../../src/cluster/server/grpc/frame.ts';

const SELF = { node: nodeId(666), incarnation: 1, address: '127.0.0.1:1' };

const INVALID_FRAMES = {
  'no hello': [{ addresses: { known: [] } }],
  'other cluster': [{ hello: { ...VERSION_FIELDS, nonce: 1, cluster: 'another', self: SELF, replicas: 3 } }],
  noise: [
    { hello: { ...VERSION_FIELDS, nonce: 1, cluster: 'orrery', self: SELF, replicas: 3 } },
    { messages: Buffer.from(Array.from({ length: 300 }, (_, index) => (index * 131 + 7) % 256)) },
  ],
} satisfies Readonly<Record<string, readonly Frame[]>>;

/** Opens a stream to a node as a peer would, and sends invalid frames. @returns how the node ends the stream */
export function sendInvalidFrames(address: string, mistake: keyof typeof INVALID_FRAMES): Promise<string> {
  const { path, requestSerialize, responseDeserialize } = loadTalkMethod();
  const client = new Client(address, credentials.createInsecure());
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
  for (const frame of INVALID_FRAMES[mistake]) call.write(frame);
  return new Promise((resolve) => {
    const end = (how: string) => {
      client.close();
      resolve(how);
    };
    call.on('data', () => {});
    call.on('error', (error) => end(error.message));
    call.on('end', () => end('ended'));
  });
}
