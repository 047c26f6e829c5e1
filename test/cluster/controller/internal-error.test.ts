import test from 'ava';
import type { EventFeed } from '../../../src/cluster/controller/event-feed.ts';
import { createControllerHandler } from '../../../src/cluster/controller/routes.ts';
import type { ControllerOptions, WorkerPool } from '../../../src/cluster/controller/worker-pool.ts';
import { AccessControl } from '../../../src/cluster/server/rest/access-control.ts';
import { Tokens } from '../../../src/cluster/server/tokens.ts';
import { listen, send } from '../server/clients.ts';

test('the controller reports the internal error behind a 500', async (t) => {
  const bug = new Error('a bug');
  const brokenPool = new Proxy({} as WorkerPool, {
    get() {
      throw bug;
    },
  });
  const reported: unknown[] = [];
  const reportError = (error: unknown): void => void reported.push(error);
  const options = { reportError } as ControllerOptions;
  const accessControl = new AccessControl(new Tokens({}));
  const address = await listen(
    t,
    createControllerHandler(brokenPool, options, {} as EventFeed, accessControl),
  );
  t.is((await send('GET', `http://${address}/status`)).status, 500);
  t.deepEqual(reported, [bug]);
});
