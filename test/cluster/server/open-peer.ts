import { Server, ServerCredentials, type ServerDuplexStream } from '@grpc/grpc-js';
import type { ExecutionContext } from 'ava';
import { type Frame, loadTalkMethod } from '../../../src/cluster/server/grpc/frame.ts';

/** Listens as a peer would. @returns its address, and the first stream that is opened to it */
export async function openPeer(t: ExecutionContext) {
  const server = new Server();
  t.teardown(() => server.forceShutdown());
  const dialed = new Promise<ServerDuplexStream<Frame, Frame>>((resolve) => {
    server.addService({ Talk: loadTalkMethod() }, { Talk: resolve });
  });
  const port = await new Promise<number>((resolve, reject) => {
    const bound = (error: Error | null, at: number) => (error === null ? resolve(at) : reject(error));
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), bound);
  });
  return { address: `127.0.0.1:${port}`, dialed };
}
