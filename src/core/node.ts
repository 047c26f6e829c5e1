import { must, unreachable } from '../lib/assert.ts';
import type { Effects } from './effect.ts';
import type { Identity } from './identity/identity.ts';
import type { Key, NodeId, RequestId } from './ids.ts';
import type { Input } from './input.ts';
import { Loopback } from './loopback.ts';
import { isMembershipMessage } from './membership/membership-message.ts';
import type { Message } from './message.ts';
import { MessageRouter } from './message-router.ts';
import type { NodeOptions } from './node-options.ts';
import type { NodeParts } from './node-parts.ts';
import { createNodeParts } from './node-parts.ts';
import type { MemberChange } from './note.ts';
import { NOTE_KINDS } from './note.ts';
import type { Operation } from './operation.ts';
import { UNAVAILABLE } from './operation.ts';
import type { Epoch } from './ownership/epoch.ts';
import { stampEpoch } from './ownership/epoch-fence.ts';
import type { Ownership } from './ownership/ownership.ts';
import { isOwnershipMessage } from './ownership/ownership-message.ts';
import type { StoredRecord } from './record.ts';
import type { StorageSize } from './replication/record-store.ts';
import type { Settings } from './settings.ts';
import type { Tick, Ticks } from './time.ts';
import type { Timer } from './timer.ts';
import { timerInstance, timerPurpose } from './timer.ts';

/**
 * One node of the store: a pure, synchronous state machine without I/O. The driver passes each input to `step`,
 * and the node calls `effects` for everything that it needs. The same inputs in the same order always lead to
 * the same effects.
 */
export class Node {
  readonly id: NodeId;
  readonly #settings: Settings;
  readonly #effects: Loopback;
  readonly #parts: NodeParts;
  readonly #router: MessageRouter;
  /** The time of the input in progress. */
  #now: Tick;

  /** @param identity set if the process had to prove which node it is; it has read the log already */
  constructor(options: NodeOptions, now: Tick, identity?: Identity) {
    const { id, incarnation, settings } = options;
    this.id = id;
    this.#now = now;
    this.#settings = settings;
    const isFenced = settings.agreedRing && settings.fenceEpochs;
    const addEpoch = (message: Message): Message => stampEpoch(this.#parts.ownership?.number, message);
    this.#effects = new Loopback(id, isFenced ? addEpoch : undefined);
    this.#parts = createNodeParts(options, identity, {
      effects: this.#effects,
      now: () => this.#now,
      onMemberChanged: (change, member) => this.#memberChanged(change, member),
      onEpochAdopted: (mustDiscardData) => this.#epochAdopted(mustDiscardData),
      hasHandedOver: () => this.#hasHandedOver(),
    });
    this.#router = new MessageRouter(id, incarnation, this.#parts);
  }

  step(input: Input, driverEffects: Effects): void {
    if (input.kind === 'received') return this.receive(input.from, input.message, input.now, driverEffects);
    this.#now = input.now;
    this.#effects.driverEffects = driverEffects;
    this.#apply(input);
    this.#finishStep();
  }

  /** Does what `step` does with a received message. Most inputs are messages, so this saves an object for each. */
  receive(from: NodeId, message: Message, now: Tick, driverEffects: Effects): void {
    this.#now = now;
    this.#effects.driverEffects = driverEffects;
    this.#dispatch(from, message, now);
    this.#finishStep();
  }

  // State for observers, such as checkers and status pages. Reading it does not change the node.

  /** The agreed ring as this node knows it. */
  get epoch(): Epoch | undefined {
    return this.#parts.ownership?.epoch;
  }

  /** The ring leader, and which owners it waits for, as far as this node knows. */
  get ringLeader(): ReturnType<Ownership['leaderStatus']> {
    return this.#parts.ownership?.leaderStatus();
  }

  /** Whether the node owns a part of the ring. */
  get isOwner(): boolean {
    if (this.#parts.ownership === undefined) return this.#parts.view.isMember(this.id);
    return this.epoch?.owners.some(({ id }) => id === this.id) === true;
  }

  /** Whether the node was asked to leave the ring and owns nothing any more. */
  get hasLeft(): boolean {
    return this.#parts.ownership?.hasLeft === true && !this.#parts.view.isMember(this.id);
  }

  /** All members of the ring as this node sees it, ascending. */
  members(): Int32Array {
    return this.#parts.view.members;
  }

  /** The preference list of a key as this node sees the ring now. */
  getReplicas(key: Key): readonly NodeId[] {
    return this.#parts.view.getReplicas(key);
  }

  /** Whether this node has heard of a quorum of the key's replicas since it started, so that they know it too. */
  knowsReplicas(key: Key): boolean {
    const { view } = this.#parts;
    for (const { replicas, quorum } of view.getReplicaSets(key)) {
      let knownReplicas = 0;
      for (const node of replicas) if (view.getIncarnation(node) > 0) knownReplicas += 1;
      if (knownReplicas < quorum) return false;
    }
    return true;
  }

  /** How much longer than usual an operation may take, because its value is large. */
  getTransferTicks(operation: Operation): Ticks {
    return this.#parts.requests.getTransferTicks(operation);
  }

  /** The durable record of a key. */
  getRecord(key: Key): StoredRecord | undefined {
    return this.#parts.store.get(key);
  }

  /** The keys of all records, including tombstones, in code-unit order. */
  heldKeys(): readonly Key[] {
    return this.#parts.store.keys();
  }

  /** The first keys of durable records, including tombstones. The time does not grow with the number of keys. */
  firstKeys(limit: number): readonly Key[] {
    const keys: Key[] = [];
    for (const { key } of this.#parts.store.recordsFrom('')) {
      if (keys.length >= limit) break;
      keys.push(key);
    }
    return keys;
  }

  /** How many copies the node has cached. */
  get copyCount(): number {
    return this.#parts.caching?.cache.size ?? 0;
  }

  get storageSize(): StorageSize {
    return this.#parts.store;
  }

  // Inputs: each is passed to the parts that it concerns.

  /** Processes the messages that the node has sent to itself, which ends the step. */
  #finishStep(): void {
    const { ownMessages } = this.#effects;
    while (ownMessages.length > 0)
      this.#dispatch(this.id, must(ownMessages.shift(), 'own message'), this.#now);
    this.#effects.driverEffects = undefined;
  }

  #apply(input: Exclude<Input, { kind: 'received' }>): void {
    const parts = this.#parts;
    const effects = this.#effects;
    switch (input.kind) {
      case 'started':
        parts.stabilizer.start(input.now, effects);
        parts.relearning.start(effects);
        parts.hintedHandoff.start(effects);
        parts.antiEntropy?.start(effects);
        parts.ownership?.start(input.now, effects);
        return parts.membership.start(input.now, effects);
      case 'elapsed':
        return this.#elapsed(input.timer, input.now);
      case 'requested':
        return this.#request(input.request, input.operation, input.now);
      case 'requested-keys':
        if (!parts.relearning.knowsRing) return effects.replyKeys(input.request, UNAVAILABLE);
        return parts.lister.request(input.request, input.listing, effects);
      case 'requested-many':
        this.#beginBatch();
        for (const { request, operation } of input.requests) this.#request(request, operation, input.now);
        return this.#sendBatch();
      case 'watched':
      case 'watch-wanted':
      case 'unwatched':
        return parts.watches.handle(input, effects);
      case 'ring-change-requested':
        return parts.ownership?.requestChange(input.change, input.now, effects);
      case 'appended':
        parts.log.markDurable(input.index, effects);
        parts.capacity?.evict(effects);
        return parts.watches.recordsBecameDurable(input.now, effects);
      case 'snapshotted':
        return parts.log.markSnapshotDurable(input.upTo, effects);
      default:
        return unreachable(input);
    }
  }

  #request(request: RequestId, operation: Operation, now: Tick): void {
    const { relearning, caching, requests } = this.#parts;
    const effects = this.#effects;
    if (!relearning.knowsRing || this.#lacksOwners(operation, now))
      return effects.reply(request, UNAVAILABLE);
    if (operation.kind !== 'read') caching?.cache.writeStarted(operation.key);
    else if (caching?.cache.read(request, operation, now, effects) === true) return;
    requests.request(request, operation, now, effects);
  }

  /** Whether a write is refused until the ring has enough owners. Reads, and writes of level `one`, never are. */
  #lacksOwners({ kind, level = this.#settings.level }: Operation, now: Tick): boolean {
    return kind !== 'read' && level !== 'one' && this.#parts.ownership?.awaitsOwners(now) === true;
  }

  /** Until `#sendBatch`, each receiver gets one message with everything for it. */
  #beginBatch(): void {
    this.#effects.beginBatch();
    this.#parts.log.beginBatch();
  }

  #sendBatch(): void {
    this.#parts.log.endBatch(this.#effects);
    this.#effects.sendBatch();
  }

  #elapsed(timer: Timer, now: Tick): void {
    const parts = this.#parts;
    const effects = this.#effects;
    const instance = timerInstance(timer);
    const purpose = must(timerPurpose(timer), 'purpose of timer', timer);
    switch (purpose) {
      case 'join':
        return parts.membership.retryJoin(now, effects);
      case 'gossip':
        return parts.membership.elapsed(instance, now, effects);
      case 'stabilize':
        return parts.stabilizer.elapsed(now, effects);
      case 'anti-entropy':
        return parts.antiEntropy?.elapsed(instance, now, effects);
      case 'hand-off':
        return parts.hintedHandoff.elapsed(now, effects);
      case 'relearn':
        return parts.relearning.elapsed(now, effects);
      case 'ring':
        return parts.ownership?.elapsed(now, effects);
      case 'operation': {
        // Only the part that has this request reacts.
        const request = instance as RequestId;
        parts.caching?.elapsed(request, now, effects);
        parts.watches.elapsed(request, effects);
        parts.lister.expire(request, effects);
        return parts.requests.expire(request, now, effects);
      }
      case 'register':
        return parts.requests.consensus.elapsed(instance, now, effects);
      default:
        return unreachable(purpose);
    }
  }

  #dispatch(from: NodeId, message: Message, now: Tick): void {
    const parts = this.#parts;
    const effects = this.#effects;
    // Gossip is checked first, since most messages are gossip. It belongs to no epoch.
    if (message.kind === 'gossip' || isMembershipMessage(message))
      return parts.membership.receive(from, message, now, effects);
    if (message.inEpoch !== undefined && parts.ownership?.isForThisEpoch(from, message, effects) === false)
      return;
    if (message.kind === 'bundle') {
      this.#beginBatch();
      for (const single of message.messages) this.#dispatch(from, single, now);
      return this.#sendBatch();
    }
    if (isOwnershipMessage(message)) return parts.ownership?.receive(from, message, now, effects);
    return this.#router.receive(from, message, now, effects);
  }

  // Changes of members and epochs: one part reports them, and the others must follow.

  #memberChanged(change: MemberChange, member: NodeId): void {
    const effects = this.#effects;
    effects.note({ kind: NOTE_KINDS[change], member });
    if (change !== 'joined' && change !== 'removed') return;
    const { membership, log, ownership, requests, lister } = this.#parts;
    const present = change === 'joined';
    const seat = membership.view.getSeat(member);
    if (this.#settings.rememberMembers) log.append({ kind: 'member', member, present, seat }, effects);
    if (ownership === undefined) this.#followMembers(change, member);
    else if (present) ownership.memberJoined(member, seat, this.#now);
    if (present) return;
    requests.coordinator.memberRemoved(member, effects);
    lister.memberRemoved(member, effects);
  }

  /** Without an agreed ring, a change of members is a change of owners. */
  #followMembers(change: MemberChange, member: NodeId): void {
    const { view, stabilizer, antiEntropy, caching } = this.#parts;
    view.invalidate();
    stabilizer.ringChanged(this.#effects);
    antiEntropy?.ringChanged();
    caching?.cache.ringChanged(this.#now, this.#effects);
    if (change === 'joined') antiEntropy?.memberJoined(member, this.#effects);
  }

  /**
   * Another epoch takes effect: open requests are sent again, to the replicas of the new epoch.
   * @param mustDiscardData this node has not been an owner all the time, so its records may be outdated
   */
  #epochAdopted(mustDiscardData: boolean): void {
    const parts = this.#parts;
    const effects = this.#effects;
    const now = this.#now;
    if (mustDiscardData) {
      parts.store.clear();
      parts.stabilizer.reset();
    }
    parts.view.invalidate();
    parts.stabilizer.ringChanged(effects);
    parts.antiEntropy?.epochChanged();
    parts.caching?.cache.ringChanged(now, effects);
    parts.requests.ringChanged(now, effects);
    parts.lister.ringChanged(effects);
    parts.watches.ringChanged(effects);
    for (const { from, message } of parts.ownership?.takeEarlyMessages() ?? [])
      this.#dispatch(from, message, now);
  }

  /** Whether the records of this node have reached their next replicas, and no lease on one of them is left. */
  #hasHandedOver(): boolean {
    const { stabilizer, caching } = this.#parts;
    return stabilizer.hasHandedOver && caching?.directory.mayHaveLeases(this.#now) !== true;
  }
}
