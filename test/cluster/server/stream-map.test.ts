import { isMap } from 'node:util/types';
import { Client, credentials, Server, ServerCredentials } from '@grpc/grpc-js';
import test from 'ava';
import { findSessionState, renewStreamMap } from '../../../src/cluster/server/grpc/stream-map.ts';

const PATH = '/test.Echo/Echo';
const same = (bytes) => bytes;

test('a session gets new maps of its streams, and a call that outlasts them is answered', async (t) => {
  const maps = new Set();
  const recordMap = (_, call) => {
    maps.add(findSessionState(call.stream.session)?.streams);
    return call;
  };
  const server = new Server({ interceptors: [renewStreamMap, recordMap] });
  t.teardown(() => server.forceShutdown());
  let answerSlowCall = () => {};
  const echo = ({ request }, callback) => {
    if (String(request) === 'slow') answerSlowCall = () => callback(null, request);
    else callback(null, request);
  };
  server.register(PATH, echo, same, same, 'unary');
  const port = await new Promise((resolve) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, bound) => resolve(bound)),
  );
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure(), {
    'grpc.enable_http_proxy': 0,
  });
  t.teardown(() => client.close());
  const send = (text) =>
    new Promise((resolve, reject) =>
      client.makeUnaryRequest(PATH, same, same, Buffer.from(text), (error, reply) =>
        error ? reject(error) : resolve(String(reply)),
      ),
    );

  const slowReply = send('slow');
  for (let index = 0; index < 300; index += 1) await send('quick');
  answerSlowCall();

  t.is(await slowReply, 'slow');
  t.true([...maps].every(isMap));
  t.is(maps.size, 3);
});
