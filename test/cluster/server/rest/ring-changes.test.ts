import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import test from 'ava';
import type { HttpClient } from '../../../../src/cluster/server/http-client.ts';
import type { LiveNode } from '../../../../src/cluster/server/live-node.ts';
import { createLogger } from '../../../../src/cluster/server/log.ts';
import { RingChanges } from '../../../../src/cluster/server/rest/ring-changes.ts';
import type { RingActionOutcome } from '../../../../src/store/node/ownership/ring-action.ts';
import { epochOf } from '../../../store/node/ownership/epochs.ts';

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
  t.like(await t.throwsAsync(sendGoOn('unknown')), { status: 503, outcome: 'unknown' });
  t.like(await t.throwsAsync(sendGoOn()), { status: 503, outcome: 'failed' });
});

/** Node 1 is in epoch 2, and a ballot tells it of epoch 5. `stored` gets the epoch of each durable request. */
function openOutdatedNode(outcome: RingActionOutcome, newestOwners = [1, 2, 3]) {
  const stored: number[] = [];
  const core = { hasUnsyncedRingRequest: false };
  const finishBallot = (): void => {
    node.epoch = epochOf(5, newestOwners);
    Object.assign(core, { ringActionOutcome: outcome });
  };
  const node = {
    id: 1,
    epoch: epochOf(2, [1, 2, 3]),
    core,
    runtime: { requestRingAction: () => setImmediate(finishBallot) },
    addressOf: () => null,
    requestRingChange: ({ epoch }: { readonly epoch: number }) => {
      core.hasUnsyncedRingRequest = true;
      setImmediate(() => {
        stored.push(epoch);
        core.hasUnsyncedRingRequest = false;
      });
    },
  };
  return {
    stored,
    changes: new RingChanges(node as unknown as LiveNode, {} as HttpClient, createLogger('silent')),
  };
}

test('a removal gets 202 only when it is durable and names the newest epoch', async (t) => {
  for (const [id, mode, outcome] of [
    [1, 'graceful', 'done'],
    [3, 'dead', 'done'],
    [3, 'forced', 'unknown'],
  ] as const) {
    const { changes, stored } = openOutdatedNode(outcome);
    t.like(await changes.remove(id, mode), { status: 202 });
    t.deepEqual(stored, [5]);
  }
});

test('a removal is refused without a majority, or if the newest epoch does not allow it', async (t) => {
  t.like(await t.throwsAsync(openOutdatedNode('unknown').changes.remove(3, 'dead')), { status: 503 });
  t.like(await t.throwsAsync(openOutdatedNode('done', [1]).changes.leave()), { status: 409 });
  t.like(await t.throwsAsync(openOutdatedNode('done', [2, 3]).changes.leave()), { status: 503 });
});
