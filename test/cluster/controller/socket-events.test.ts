import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import test from 'ava';
import type { EventFeed } from '../../../src/cluster/controller/event-feed.ts';
import { serveSocketEvents } from '../../../src/cluster/controller/socket-events.ts';
import { AccessControl } from '../../../src/cluster/server/rest/access-control.ts';
import { Tokens } from '../../../src/cluster/server/tokens.ts';
import { temporaryFolder } from '../../cli/application.ts';

test('a session of Socket.IO ends when its token is revoked', async (t) => {
  const tokenFile = join(temporaryFolder(t), 'tokens');
  writeFileSync(tokenFile, 'old\n');
  const tokens = new Tokens({ tokenFile });
  const http = createServer().listen(0, '127.0.0.1');
  let subscriberCount = 0;
  const subscribe = () => {
    subscriberCount += 1;
    return () => (subscriberCount -= 1);
  };
  const disconnect = serveSocketEvents(http, new AccessControl(tokens), {
    subscribe,
  } as unknown as EventFeed);
  t.teardown(() => {
    disconnect();
    tokens.close();
    http.close();
  });
  await once(http, 'listening');
  const { port } = http.address() as AddressInfo;
  const socket = new WebSocket(`ws://127.0.0.1:${port}/socket.io/?EIO=4&transport=websocket`);
  await once(socket, 'message');
  socket.send('40{"token":"old"}');
  await once(socket, 'message');
  t.is(subscriberCount, 1);

  writeFileSync(tokenFile, 'new\n');
  tokens.reload();
  t.is(subscriberCount, 0);
  await once(socket, 'close');
});
