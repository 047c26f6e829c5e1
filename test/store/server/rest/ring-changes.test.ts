import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import test from 'ava';
import type { RingActionOutcome } from '../../../../src/store/node/ownership/ring-action.ts';
import type { HttpClient } from '../../../../src/store/server/http-client.ts';
import type { LiveNode } from '../../../../src/store/server/live-node.ts';
import { createLogger } from '../../../../src/store/server/log.ts';
import { RingChanges } from '../../../../src/store/server/rest/ring-changes.ts';

/** Sends go-on to a node whose core reports this outcome a moment later. Without one, it has no core yet. */
function sendGoOn(outcome?: RingActionOutcome) {
  const core = outcome && {};
  const requestRingAction = () =>
    setImmediate(() => Object.assign(core ?? {}, { ringActionOutcome: outcome }));
  const node = { epoch: { number: 2, owners: [], target: [] }, core, runtime: { requestRingAction } };
  const body = Object.assign(Readable.from([Buffer.from('{"action":"go-on"}')]), { headers: {} });
  const changes = new RingChanges(node as unknown as LiveNode, {} as HttpClient, createLogger('silent'));
  return changes.controlPendingChange(body as unknown as IncomingMessage);
}

test('an action gets 202 only if it has taken effect', async (t) => {
  t.like(await sendGoOn('done'), { status: 202 });
  t.like(await t.throwsAsync(sendGoOn('nothing-pending')), { status: 409 });
  t.like(await t.throwsAsync(sendGoOn('unknown')), { status: 503 });
  t.like(await t.throwsAsync(sendGoOn()), { status: 503 });
});
