import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { findHeadroomWarning } from '../../../src/cluster/server/headroom-advice.ts';
import { RingChanges } from '../../../src/cluster/server/rest/ring-changes.ts';
import type { RingChangeRequest } from '../../../src/store/node/ownership/ring-change-request.ts';
import { epochOf } from '../../store/node/ownership/epochs.ts';
import { createHeadroom, report } from '../../store/node/ownership/reports.ts';

/** Node 1 of four that hold so many megabytes of 100 each. Node 4 is absent. */
function createNode(megabytes: number, epoch = epochOf(1, [1, 2, 3, 4])) {
  const figures = report(megabytes);
  const headroom = createHeadroom({ 1: figures, 2: figures, 3: figures });
  const requests: RingChangeRequest[] = [];
  const node = {
    id: nodeId(1),
    epoch,
    core: { epoch, headroom, ringActionOutcome: 'done', hasUnsyncedRingRequest: false },
    unreachableOwners: [nodeId(4)],
    addressOf: () => null,
    requestRingChange: (request: RingChangeRequest) => requests.push(request),
  };
  return { node, requests, changes: new RingChanges(node as never, undefined as never, undefined as never) };
}

test('/ready says with figures why an absent owner stays', (t) => {
  t.regex(
    findHeadroomWarning(createNode(80).node) ?? '',
    /not removed automatically, .* node 4 \(node 1 would hold about 10\d\.\d\d MB of live keys, .* 100\.00 MB allows 90\.00 MB\)/,
  );
  t.is(findHeadroomWarning(createNode(60).node), undefined);
});

test('a removal that cannot fit is refused with the figures, unless it is forced', async (t) => {
  const { changes, requests } = createNode(80);
  const message = /no room .* would hold about 10\d\.\d\d MB .* allows 95\.00 MB\); nothing was changed/;
  await t.throwsAsync(changes.remove(4, 'dead'), { message });
  await t.throwsAsync(changes.remove(2, 'graceful'), { message });
  await t.throwsAsync(changes.leave(), { message });
  t.deepEqual(requests, []);
  await changes.remove(4, 'forced');
  t.deepEqual(requests, [{ kind: 'leave', node: 4, epoch: 1, lost: true }]);
});

test('a removal is accepted if it fits, is under way, or only ends a join', async (t) => {
  const cases = [
    createNode(60),
    createNode(80, epochOf(2, [1, 2, 3, 4], [1, 2, 3])),
    createNode(99, epochOf(2, [1, 2, 3], [1, 2, 3, 4])),
  ];
  for (const { changes, requests } of cases) {
    await changes.remove(4, 'dead');
    t.is(requests.length, 1);
  }
});
