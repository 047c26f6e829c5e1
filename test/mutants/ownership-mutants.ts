import type { Mutant } from './mutant.ts';

const OWNERSHIP = 'src/store/node/ownership';

/** Bugs in epoch consensus and in the ring leader. */
const DECIDING: readonly Mutant[] = [
  {
    name: 'epoch-decided-by-less',
    file: `${OWNERSHIP}/epoch-proposal.ts`,
    find: 'this.#supporters.size >= this.#votesNeeded',
    replace: 'this.#supporters.size >= this.#votesNeeded - 1',
    breaks: 'an epoch is decided by one voter fewer than a majority',
  },
  {
    name: 'accepted-epoch-ignored',
    file: `${OWNERSHIP}/epoch-proposal.ts`,
    find: 'this.#highestAccepted = accepted;',
    replace: 'accepted.epoch;',
    breaks: 'a proposer proposes its own epoch although another one may have been decided',
  },
  {
    name: 'lower-ballot-found',
    file: `${OWNERSHIP}/epoch-proposal.ts`,
    find: 'compareVersion(a.ballot, b.ballot) > 0',
    replace: 'compareVersion(a.ballot, b.ballot) < 0',
    breaks: 'of two accepted epochs a proposer takes over the one that cannot have been decided',
  },
  {
    name: 'epoch-below-promise',
    file: `${OWNERSHIP}/epoch-proposal.ts`,
    find: 'if (vote?.slot === epoch.number && compareVersion(vote.promised, ballot) > 0) return undefined;',
    replace: '',
    breaks: 'a voter accepts an epoch under a lower ballot than it has promised',
  },
  {
    name: 'vote-before-durable',
    file: `${OWNERSHIP}/epoch-consensus.ts`,
    find: 'this.#options.log.sendWhenDurable({ to: from, message: reply }, effects);',
    replace: 'effects.send(from, reply);',
    breaks: 'a voter sends its vote before it is durable',
  },
  {
    name: 'vote-forgotten-at-restart',
    file: `${OWNERSHIP}/epoch-consensus.ts`,
    find: 'this.#vote = options.log.state.epochVote;',
    replace: '',
    breaks: 'a restarted node has forgotten its vote',
  },
  {
    name: 'vote-lost-with-the-rest',
    file: `${OWNERSHIP}/epoch-consensus.ts`,
    find: 'return !hasUnidentifiedLoss && slot > abstainUpTo;',
    replace: 'return slot > 0 || (hasUnidentifiedLoss && abstainUpTo < 0);',
    breaks: 'a node whose damaged disk may have lost a vote votes again',
  },
  {
    name: 'two-changes-at-once',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (epoch.target === undefined) {',
    replace: 'if (epoch.target === undefined || this.#openRequests.length > 0) {',
    breaks: 'a change is planned while another one is pending',
  },
  {
    name: 'hopeless-change-goes-on',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'this.#hasJoinFailed(epoch, leave, now) ||',
    replace: 'leave.length < 0 ||',
    breaks: 'a change waits for ever for a joining node that is gone',
  },
  {
    name: 'dead-owner-stays',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'leave: [...leave, ...this.#ownersToRemove(epoch, now)]',
    replace: 'leave',
    breaks: 'a dead owner is never removed from the ring',
  },
  {
    name: 'ring-not-told',
    file: `${OWNERSHIP}/ownership.ts`,
    find: 'this.#gossip.send(epoch, now, effects);',
    replace: '',
    breaks: 'a node that missed an epoch learns of it only when it sends a request',
  },
  {
    name: 'adopted-before-durable',
    file: `${OWNERSHIP}/ownership.ts`,
    find: "log.append({ kind: 'epoch', epoch, anew: mustDiscardData }, effects, () => {",
    replace:
      "log.append({ kind: 'epoch', epoch, anew: mustDiscardData }, effects);\n    log.state.apply({ kind: 'epoch', epoch, anew: mustDiscardData });\n    [epoch].forEach(() => {",
    breaks: 'an epoch takes effect before it is durable, so a crash takes it back',
  },
];

/** Bugs in quorums and in the fencing of epochs while the ring changes. */
const ASKING: readonly Mutant[] = [
  {
    name: 'stale-epoch-accepted',
    file: `${OWNERSHIP}/ownership.ts`,
    find: "effects.send(from, { kind: 'ring', epoch });\n      return false;",
    replace: "effects.send(from, { kind: 'ring', epoch });\n      return true;",
    breaks: 'a replica executes requests of an earlier epoch',
  },
  {
    name: 'pending-asks-only-the-next',
    file: 'src/store/node/ring/ring-view.ts',
    find: 'new JointQuorum(current, next)',
    replace: 'next',
    breaks: 'while a change is pending, a quorum of the next ring is enough',
  },
  {
    name: 'pending-asks-only-the-old',
    file: 'src/store/node/ring/ring-view.ts',
    find: 'new JointQuorum(current, next)',
    replace: 'current',
    breaks: 'while a change is pending a quorum of the ring in effect is enough',
  },
  {
    name: 'not-asked-again',
    file: 'src/store/node/node.ts',
    find: 'parts.dispatcher.onRingChanged(now, effects);',
    replace: '',
    breaks: 'open requests are not sent again when a new epoch takes effect',
  },
  {
    name: 'ballot-outlives-its-epoch',
    file: 'src/store/node/replication/consensus-register.ts',
    find: 'proposal.resetQuorum();',
    replace: '',
    breaks: 'a proposal goes on with the replicas of the epoch in which it began',
  },
  {
    name: 'answers-not-fenced',
    file: 'src/store/node/message.ts',
    find: "'replicate',\n  'replicated',\n  'fetch',\n  'fetched',",
    replace: "'replicate', 'fetch',",
    breaks: 'a reply of the previous epoch counts in a quorum of this one',
  },
  {
    name: 'ballots-not-fenced',
    file: 'src/store/node/message.ts',
    find: "'prepare',\n  'promised',\n  'accept',\n  'accepted',",
    replace: '',
    breaks: 'a ballot of the epoch before gets the votes of replicas that have moved on',
  },
];

/** Bugs in the handover of records, and in discarding the data of former owners. */
const HANDING_OVER: readonly Mutant[] = [
  {
    name: 'old-owners-not-counted',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (finishedReplicas.length < this.#requiredReplicas(epoch) && remainingReplicas.some(isMissing))\n        return false;',
    replace: '',
    breaks: 'a change is completed although some range has too few old replicas that know of it',
  },
  {
    name: 'last-one-not-waited-for',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (finishedReplicas.length < this.#requiredReplicas(epoch) && remainingReplicas.some(isMissing))\n        return false;',
    replace:
      'if (finishedReplicas.length + Math.min(this.#settings.replicas, ring.size) - remainingReplicas.length < this.#requiredReplicas(epoch)) return false;',
    breaks: 'replicas that were declared lost count as handed over, so the remaining ones need not hand over',
  },
  {
    name: 'given-up-though-there',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: '!this.#isUp(id) && requests.some(',
    replace: 'requests.some(',
    breaks: 'the leader does not wait for an owner that was declared lost but is up',
  },
  {
    name: 'counted-before-handed-over',
    file: `${OWNERSHIP}/ownership.ts`,
    find: ' && this.#options.hasHandedOver())',
    replace: ')',
    breaks: 'an old owner counts as soon as it knows of the change',
  },
  {
    name: 'done-before-looking',
    file: 'src/store/node/repair/handover.ts',
    find: 'if (this.isScheduled && sweep?.ring !== view.ring) return false;',
    replace: '',
    breaks: 'an old owner reports its handover as done before it has planned it',
  },
  {
    name: 'done-without-quorum',
    file: 'src/store/node/repair/handover.ts',
    find: '[...unconfirmedReplicas, ...skippedReplicas]',
    replace: '[]',
    breaks: 'an old owner reports its handover as done although no quorum of the next replicas holds the key',
  },
  {
    name: 'late-report-counts',
    file: `${OWNERSHIP}/ownership.ts`,
    find: 'if (message.epoch === epochNumber) this.#leader.recordHandOver(from, message);',
    replace: 'this.#leader.recordHandOver(from, { ...message, epoch: epochNumber });',
    breaks: 'a late report of the previous change counts for the present one',
  },
  {
    name: 'reports-of-the-change-before',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (this.#handoverEpoch !== epoch)\n',
    replace: 'if (false)\n',
    breaks: 'an owner that has handed over once counts in every later change',
  },
  {
    name: 'nothing-handed-over',
    file: 'src/store/node/core/stabilizer/stabilizer.ts',
    find: 'if (sweep?.cursor === undefined) return;',
    replace:
      'if (this.view.ring !== this.view.currentRing) sweep?.moveTo(undefined, now);\n    if (sweep?.cursor === undefined) return;',
    breaks: 'while a change is pending nothing is offered to the next replicas',
  },
  {
    name: 'handed-over-to-newcomers-only',
    file: 'src/store/node/repair/handover.ts',
    find: '? newReplicas.filter((replica) => replica !== self) : [],',
    replace: '? newReplicas.filter((replica) => replica === self && replica !== self) : [],',
    breaks: 'a replica that stays one is not asked whether it holds what a change hands over',
  },
  {
    name: 'promises-not-handed-over',
    file: 'src/store/node/repair/handover.ts',
    find: 'this.store.getPromise(key);',
    replace: "this.store.getPromise('' as Key);",
    breaks: 'the next replicas of a key do not know what was promised',
  },
  {
    name: 'left-without-hand-over',
    file: `${OWNERSHIP}/next-epoch.ts`,
    find: 'return { cluster, number: nextNumber, owners, target };',
    replace:
      'return joining.length === 0 ? { cluster, number: nextNumber, owners: target } : { cluster, number: nextNumber, owners, target };',
    breaks: 'a leaving owner is removed at once, without a handover',
  },
  {
    name: 'undone-is-completed',
    file: `${OWNERSHIP}/next-epoch.ts`,
    find: ': { cluster, number: number + 1, owners };',
    replace: ': { cluster, number: number + 1, owners: target };',
    breaks: 'a change that is undone takes effect all the same',
  },
  {
    name: 'out-and-in-with-everything',
    file: `${OWNERSHIP}/ownership.ts`,
    find: 'settings.discardWhenOut && !hasBeenOwnerSince(previousEpoch, epoch, id)',
    replace: 'settings.discardWhenOut && epoch.number < 0',
    breaks: 'a node that lost ownership keeps its data when it joins again',
  },
  {
    name: 'absence-not-remembered',
    file: 'src/store/node/ownership/tenure.ts',
    find: ' && owner.since === previousOwner.since',
    replace: '',
    breaks: 'a node that was removed and added again without noticing keeps its data',
  },
];

/** Bugs in the agreed ring. */
export const OWNERSHIP_MUTANTS: readonly Mutant[] = [...DECIDING, ...ASKING, ...HANDING_OVER];
