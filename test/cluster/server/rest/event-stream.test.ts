import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { mock } from 'node:test';
import test from 'ava';
import { startEventStream } from '../../../../src/cluster/server/rest/event-stream.ts';

test('no heartbeat follows the end of a stream that the client reads slowly', async (t) => {
  const response = new ServerResponse(new IncomingMessage(new Socket()));
  const errors: Error[] = [];
  response.on('error', (error) => errors.push(error));
  mock.timers.enable({ apis: ['setInterval'] });
  try {
    startEventStream(response);
    mock.timers.tick(60_000);
    response.end();
    mock.timers.tick(60_000);
  } finally {
    mock.timers.reset();
  }
  await new Promise(setImmediate);
  t.deepEqual(errors, []);
});
