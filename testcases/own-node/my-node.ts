/**
 * The skeleton of your own node. Its steps are those of the tutorial, docs/guide/own-node.md.
 *
 *   orrery singlefailure.conf --protocol my-node.ts
 */

import type { StoreContext, StoreHandlers } from 'orrery-sim/protocol';

/** `--set` changes these, as in `--set gossipFanout=2`. */
export const settings = {
  gossipFanout: 3,
  removeAfterTicks: 16,
};

/** The only node that a new node knows. */
const INTRODUCER = 1;

/** Add your other messages here. They travel as JSON, so use arrays in place of maps and sets. */
type Message = { kind: 'gossip'; heartbeats: [member: number, heartbeat: number][] };

/** Orrery calls this once for each node, and then calls the handlers that it returns. */
export default function start(node: StoreContext<Message>): StoreHandlers<Message> {
  /** The keys that this node stores. You may add fields to an entry. */
  const entries = new Map<string, { value: string | null }>();

  node.setTimer('tick', 1);
  return {
    elapsed() {
      // A timer fires once. Without this line, the node falls silent.
      node.setTimer('tick', 1);
      // Step 1: send all heartbeats that you know to a few random members, or to the introducer if you know none.
      if (node.id !== INTRODUCER)
        node.send(INTRODUCER, { kind: 'gossip', heartbeats: [[node.id, node.now()]] });
      // Step 2: call node.removed for each member whose heartbeat has stood still for too long.
      // Step 4: reply to the requests that have waited too long.
      // Step 5: if the members have changed, copy your entries to their replicas.
    },

    received(_from, _message) {
      // Step 1: merge the heartbeats, and call node.joined for each new member.
      // Steps 3 and 4: as a replica, apply a request and call node.served. As a coordinator, count the votes.
    },

    requested(request, _operation) {
      // Step 3: send the operation to the replicas of its key, and reply only when they have voted.
      node.reply(request, { kind: 'failed', reason: 'unavailable' });
    },

    replicas(_key) {
      // Step 3: return the three members that follow node.hashKey(key) on the ring of node.hashNode(member).
      return [];
    },

    records: () => entries,
  };
}
