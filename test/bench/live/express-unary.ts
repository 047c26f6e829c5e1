import { readFileSync, writeFileSync } from 'node:fs';
import type { MethodDefinition, ServerUnaryCall, sendUnaryData } from '@grpc/grpc-js';
import { Client, credentials, Server, ServerCredentials } from '@grpc/grpc-js';
import express from 'express';

/**
 * The usual design of a small replicated store, to compare with: Express in front, a unary call of gRPC for each replica of
 * each operation, and a file in JSON once a second. It replies when two of three replicas have.
 *
 * Arguments: its port, the file, and the ports of all nodes; gRPC listens as many ports higher as there are nodes.
 */
const [, , ownPort = '', file = '', ...ports] = process.argv;

interface Entry {
  readonly key: string;
  readonly value?: unknown;
}

const QUORUM = 2;
const store: Record<string, unknown> = load();

const serialize = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const REPLICA: Record<'put' | 'get', MethodDefinition<Entry, Entry>> = {
  put: defineMethod('/Replica/Put'),
  get: defineMethod('/Replica/Get'),
};

const grpc = new Server();
grpc.addService(REPLICA, {
  put: ({ request }: ServerUnaryCall<Entry, Entry>, reply: sendUnaryData<Entry>) => {
    store[request.key] = request.value;
    reply(null, { key: request.key });
  },
  get: ({ request: { key } }: ServerUnaryCall<Entry, Entry>, reply: sendUnaryData<Entry>) =>
    reply(null, { key, value: store[key] }),
});
grpc.bindAsync(getGrpcAddress(ownPort), ServerCredentials.createInsecure(), () => {});
const peers = ports
  .filter((port) => port !== ownPort)
  .map((port) => new Client(getGrpcAddress(port), credentials.createInsecure()));
setInterval(() => writeFileSync(file, JSON.stringify(store)), 1_000);

const app = express();
app.use(express.json());
app.get('/kv/:key', ({ params: { key } }, response) => {
  callReplicas(REPLICA.get, { key }, { key, value: store[key] }, (replies) => {
    const value = replies.find((reply) => reply.value !== undefined)?.value;
    if (value === undefined) response.status(404).json({ found: false });
    else response.json({ found: true, value, node_id: Number(ownPort) });
  });
});
app.put('/kv/:key', ({ params: { key }, body }, response) => {
  const { value } = body as { readonly value: unknown };
  store[key] = value;
  callReplicas(REPLICA.put, { key, value }, { key }, () =>
    response.json({ status: 'success', replicas: QUORUM }),
  );
});
app.delete('/kv/:key', ({ params: { key } }, response) => {
  delete store[key];
  callReplicas(REPLICA.put, { key }, { key }, () => response.json({ status: 'success', replicas: QUORUM }));
});
app.listen(Number(ownPort), '127.0.0.1');

/** Sends a request to both other replicas. The first reply completes the quorum. */
function callReplicas(
  method: MethodDefinition<Entry, Entry>,
  entry: Entry,
  ownReply: Entry,
  onQuorum: (replies: readonly Entry[]) => void,
): void {
  const replies = [ownReply];
  for (const peer of peers)
    peer.makeUnaryRequest(
      method.path,
      method.requestSerialize,
      method.responseDeserialize,
      entry,
      (error, reply) => {
        if (error !== null || reply === undefined) return;
        replies.push(reply);
        if (replies.length === QUORUM) onQuorum(replies);
      },
    );
}

function defineMethod(path: string): MethodDefinition<Entry, Entry> {
  const parse = (from: Buffer): Entry => JSON.parse(from.toString()) as Entry;
  return {
    path,
    requestStream: false,
    responseStream: false,
    requestSerialize: serialize,
    requestDeserialize: parse,
    responseSerialize: serialize,
    responseDeserialize: parse,
  };
}

function getGrpcAddress(port: string): string {
  return `127.0.0.1:${Number(port) + ports.length}`;
}

function load(): Record<string, unknown> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Record<string, unknown>;
  } catch {
    return {};
  }
}
