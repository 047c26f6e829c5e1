/** The mutants of the reference node that pass all testcases, each with the reason why it may. */
export const HARMLESS_MUTANTS: Readonly<Record<string, string>> = {
  'Membership: delete this.beat();': 'the first tick adds the own row',
  'Membership.tick: use <= in this.node.now() - row.heardAt < settings.removeAfterTicks':
    'a member is removed one tick later',
  'Membership.merge: delete if (known?.isAlive) continue;': 'Orrery ignores a repeated join',
  'Membership.merge: negate known?.isAlive': 'a member joins with its second heartbeat',
  'Membership.draw: use <= in drawn.length < count': 'gossip goes to one more node',
  'Ring.getReplicas: negate settings.hashModulo':
    'hash modulo N moves more copies, which is a fact and no failure',
  'Ring.getReplicas: use > in position >= start':
    'all nodes still agree on a key that lies exactly on a token',
  'Replica.store: use > in compare(held.version, entry.version) >= 0': 'equal versions have equal values',
  "Coordinator.begin: delete if (operation.kind === 'cas') throw new Error('compare-and-set needs consensus, which this node lacks');":
    'the assignment has no compare-and-set',
  'Coordinator.begin: delete this.send(pending);': 'the first resend delivers the request',
  'Coordinator.tick: use > in age >= settings.operationTimeoutTicks': 'the timeout is one tick longer',
  'Coordinator.tick: negate age > 0 && age % settings.resendIntervalTicks === 0':
    'requests are resent more often',
  'Coordinator.tick: use >= in age > 0': 'a request may be sent twice in its first tick',
  'Coordinator.tick: use !== in age % settings.resendIntervalTicks === 0': 'requests are resent more often',
  'Coordinator.tick: delete this.send(pending);': 'resends are optional: a lost request times out',
  'Coordinator.finish: delete this.pending.delete(request);':
    'it wastes memory and messages, but Orrery only warns of a second reply',
  'Stabilizer.tick: delete if (this.node.now() % STABILIZE_INTERVAL_TICKS !== 0) return;':
    'copies are sent in every tick',
  'Stabilizer.tick: negate this.node.now() % STABILIZE_INTERVAL_TICKS !== 0':
    'copies are sent in almost every tick',
};
