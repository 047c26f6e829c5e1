import type { Mutant } from './mutant.ts';

const OWNERSHIP = 'src/core/ownership';

/** Mistakes in deciding who owns the ring: votes, the chair, and who may have a say in which epoch. */
const DECIDING: readonly Mutant[] = [
  {
    name: 'epoch-decided-by-less',
    file: `${OWNERSHIP}/epoch-proposal.ts`,
    find: 'this.#supporters.size >= this.#majority',
    replace: 'this.#supporters.size >= this.#majority - 1',
    breaks: 'an epoch is decided by one voter fewer than a majority',
  },
  {
    name: 'accepted-epoch-ignored',
    file: `${OWNERSHIP}/epoch-proposal.ts`,
    find: 'this.#acceptedBefore = accepted;',
    replace: 'accepted.epoch;',
    breaks: 'a proposer puts through its own wish where another one may have been decided',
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
    find: 'this.#log.acknowledge({ to: from, message: reply }, effects);',
    replace: 'effects.send(from, reply);',
    breaks: 'a voter says how it votes before that is on the disk',
  },
  {
    name: 'vote-forgotten-at-restart',
    file: `${OWNERSHIP}/epoch-consensus.ts`,
    find: 'this.#vote = options.log.state.vote;',
    replace: '',
    breaks: 'who starts again votes as if it had never voted',
  },
  {
    name: 'vote-lost-with-the-rest',
    file: `${OWNERSHIP}/epoch-consensus.ts`,
    find: 'return !lostKeys.has(undefined) && slot > abstainUpTo;',
    replace: 'return slot > 0 || lostKeys.size > abstainUpTo;',
    breaks: 'who may have lost its vote to a rotten disk votes again',
  },
  {
    name: 'two-changes-at-once',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (epoch.target === undefined) {',
    replace: 'if (epoch.target === undefined || requests.length > 0) {',
    breaks: 'a change is planned while another one is pending',
  },
  {
    name: 'hopeless-change-goes-on',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (this.#hasLostNewcomer(epoch, leaving, now))',
    replace: 'if (leaving.length < 0)',
    breaks: 'a change waits for ever for somebody who is gone',
  },
  {
    name: 'dead-owner-stays',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'leave: [...leave, ...this.#ownersToRemove(epoch, now)]',
    replace: 'leave',
    breaks: 'who is gone for good owns its ranges for ever',
  },
  {
    name: 'ring-not-told',
    file: `${OWNERSHIP}/ownership.ts`,
    find: 'this.#gossip(now, effects);',
    replace: '',
    breaks: 'who missed an epoch hears of it only when it asks for something',
  },
  {
    name: 'adopted-before-durable',
    file: `${OWNERSHIP}/ownership.ts`,
    find: "log.append({ kind: 'epoch', epoch, anew: mustDiscardData }, effects, () => {",
    replace:
      "log.append({ kind: 'epoch', epoch, anew: mustDiscardData }, effects);\n    log.state.apply({ kind: 'epoch', epoch, anew: mustDiscardData });\n    [epoch].forEach(() => {",
    breaks: 'an epoch is in effect before it is on the disk, and not any more after a crash',
  },
];

/** Mistakes in who is asked, and who hears whom, while the ring changes. */
const ASKING: readonly Mutant[] = [
  {
    name: 'stale-epoch-accepted',
    file: `${OWNERSHIP}/ownership.ts`,
    find: "effects.send(from, { kind: 'ring', epoch });\n      return false;",
    replace: "effects.send(from, { kind: 'ring', epoch });\n      return true;",
    breaks: 'a replica does what was meant for an earlier epoch',
  },
  {
    name: 'pending-asks-only-the-next',
    file: 'src/core/replication/key-quorum.ts',
    find: 'placements.map(',
    replace: 'placements.slice(-1).map(',
    breaks: 'while a change is pending a quorum of the ring to come is enough',
  },
  {
    name: 'pending-asks-only-the-old',
    file: 'src/core/replication/key-quorum.ts',
    find: 'placements.map(',
    replace: 'placements.slice(0, 1).map(',
    breaks: 'while a change is pending a quorum of the ring in effect is enough',
  },
  {
    name: 'not-asked-again',
    file: 'src/core/node.ts',
    find: 'parts.requests.ringChanged(now, effects);',
    replace: '',
    breaks: 'what was open when an epoch came into effect waits for quorums of the one before',
  },
  {
    name: 'ballot-outlives-its-epoch',
    file: 'src/core/replication/consensus-register.ts',
    find: 'proposal.resetQuorum();',
    replace: '',
    breaks: 'a proposal goes on with the replicas of the epoch in which it began',
  },
  {
    name: 'answers-not-fenced',
    file: 'src/core/message.ts',
    find: "'replicate',\n  'replicated',\n  'fetch',\n  'fetched',",
    replace: "'replicate', 'fetch',",
    breaks: 'an answer of the epoch before counts in a quorum of this one',
  },
  {
    name: 'ballots-not-fenced',
    file: 'src/core/message.ts',
    find: "'prepare',\n  'promised',\n  'accept',\n  'accepted',",
    replace: '',
    breaks: 'a ballot of the epoch before gets the votes of replicas that have moved on',
  },
];

/** Mistakes in handing over, and in who begins with what. */
const HANDING_OVER: readonly Mutant[] = [
  {
    name: 'old-owners-not-counted',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (finishedReplicas.length < Math.min(this.#requiredReplicas(epoch), remainingReplicas.length))\n        return false;',
    replace: '',
    breaks: 'a change is completed although some range has too few old replicas that know of it',
  },
  {
    name: 'last-one-not-waited-for',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (finishedReplicas.length < Math.min(this.#requiredReplicas(epoch), remainingReplicas.length))\n        return false;',
    replace:
      'if (finishedReplicas.length + ring.preferenceListOfArc(arc, replicas).length - remainingReplicas.length < this.#requiredReplicas(epoch)) return false;',
    breaks: 'replicas that are given up count as if they had handed over, and who is left of them need not',
  },
  {
    name: 'given-up-though-there',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: '!this.#isUp(id) && requests.some(',
    replace: 'requests.some(',
    breaks: 'nobody waits for an owner that is said to be lost, though it is there',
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
    file: 'src/core/repair/stabilizer.ts',
    find: 'if (this.#isScheduled && this.#stabilizedRing !== this.#view.ring) return false;',
    replace: '',
    breaks: 'an old owner that has not yet looked what to hand over says that it is done',
  },
  {
    name: 'done-without-quorum',
    file: 'src/core/repair/stabilizer.ts',
    find: 'if (holders.length < (nextReplicaSet?.quorum ?? 0)) return false;',
    replace: 'if (holders.length < 0) return false;',
    breaks: 'an old owner is done though most of the next replicas of a key are away and hold nothing',
  },
  {
    name: 'late-report-counts',
    file: `${OWNERSHIP}/ownership.ts`,
    find: 'if (message.epoch === number) this.#leader.recordHandOver(from, number);',
    replace: 'this.#leader.recordHandOver(from, number);',
    breaks: 'what was handed over in one change counts in the next',
  },
  {
    name: 'reports-of-the-change-before',
    file: `${OWNERSHIP}/ring-leader.ts`,
    find: 'if (this.#handedOverIn !== epoch) this.#handedOver.clear();',
    replace: '',
    breaks: 'who has handed over once counts in each later change',
  },
  {
    name: 'nothing-handed-over',
    file: 'src/core/repair/stabilizer.ts',
    find: 'if (ring === this.#stabilizedRing || this.#store.isEmpty) return;',
    replace:
      'if (this.#view.epoch?.target !== undefined) this.#stabilizedRing = ring;\n    if (ring === this.#stabilizedRing || this.#store.isEmpty) return;',
    breaks: 'while a change is pending nothing is offered to the next replicas',
  },
  {
    name: 'handed-over-to-newcomers-only',
    file: 'src/core/repair/plan-offers.ts',
    find: 'targets: isMoved ? next.filter((replica) => replica !== self) : [],',
    replace: 'targets: isMoved ? next.filter((replica) => replica === self && replica !== self) : [],',
    breaks: 'a replica that stays one is not asked whether it holds what a change hands over',
  },
  {
    name: 'promises-not-handed-over',
    file: 'src/core/repair/stabilizer.ts',
    find: 'return this.#view.getNextReplicas(key) === undefined ? undefined : this.#store.promisedTo(key);',
    replace:
      "return this.#view.getNextReplicas(key) === undefined ? undefined : this.#store.promisedTo('' as Key);",
    breaks: 'the next replicas of a key do not know what was promised',
  },
  {
    name: 'left-without-hand-over',
    file: `${OWNERSHIP}/next-epoch.ts`,
    find: 'return { cluster, number: since, owners, target };',
    replace:
      'return joining.length === 0 ? { cluster, number: since, owners: target } : { cluster, number: since, owners, target };',
    breaks: 'who wishes to leave is let go at once, with all that it holds',
  },
  {
    name: 'undone-is-completed',
    file: `${OWNERSHIP}/next-epoch.ts`,
    find: ': { cluster, number: number + 1, owners };',
    replace: ': { cluster, number: number + 1, owners: target };',
    breaks: 'a change that is given up takes effect all the same',
  },
  {
    name: 'out-and-in-with-everything',
    file: `${OWNERSHIP}/ownership.ts`,
    find: 'settings.discardWhenOut && !hasBeenOwnerSince(previousEpoch, epoch, id)',
    replace: 'settings.discardWhenOut && epoch.number < 0',
    breaks: 'who was no owner for a time comes back with what it held',
  },
  {
    name: 'absence-not-remembered',
    file: `${OWNERSHIP}/ownership.ts`,
    find: ' && owner.since === previousOwner.since',
    replace: '',
    breaks: 'who was put out and let in again without noticing keeps what it held',
  },
];

/** Mistakes in the ring that is agreed on. */
export const OWNERSHIP_MUTANTS: readonly Mutant[] = [...DECIDING, ...ASKING, ...HANDING_OVER];
