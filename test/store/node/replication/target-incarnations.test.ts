import test from 'ava';
import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Level } from '../../../../src/base/model/operation.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { LoneNode } from '../lone-node.ts';
import { type Effect, sends } from '../recorded-effects.ts';

const REQUEST = requestId(5);

/** Node 1, which remembers nodes 2 to 4 from an earlier incarnation and has not heard of them since. */
function restarted(): LoneNode {
  const members = [2, 3, 4].map((id) => ({
    kind: 'member' as const,
    member: nodeId(id),
    present: true,
    seat: DEFAULT_SEAT,
  }));
  const node = new LoneNode(1, 1, DRILL, { entries: members, nextIndex: 3 });
  node.start();
  return node;
}

/** The receivers of each write, and the incarnation of node 2 that it is addressed to. */
const writes = (effects: readonly Effect[]) =>
  sends(effects).flatMap(({ to, message }) =>
    message.kind === 'replicate'
      ? [[to as number, message.incarnations?.find(({ node }) => node === nodeId(2))?.incarnation]]
      : [],
  );

const unheard = (incarnation: number): Message => ({ kind: 'unheard', request: REQUEST, incarnation });

for (const level of ['quorum', 'linearizable'] satisfies readonly Level[])
  test(`${level}: a replica that was unknown reports its incarnation, and all replicas without a reply are asked again`, (t) => {
    const node = restarted();
    const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
    const asked = [...node.request(REQUEST, { kind: 'put', key, value: 'a', level })];
    if (level === 'linearizable')
      for (const replica of [2, 3])
        asked.push(...node.receive(replica, { kind: 'fetched', request: REQUEST, record: undefined }));
    t.deepEqual(
      writes(asked),
      [...node.node.getReplicas(key)].map((replica) => [replica, 0]),
    );
    t.deepEqual(
      writes(node.receive(2, unheard(4))),
      [...node.node.getReplicas(key)].map((replica) => [replica, 4]),
    );
    t.deepEqual(writes(node.receive(2, unheard(4))), []);
    t.deepEqual(writes(node.receive(2, unheard(5))), []);
  });
