import type { NodeId, Tick } from '../../base/lib/numbers.ts';
import { drawBelow, type RandomStream } from '../../base/lib/random.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { Host } from '../../sim/world/host.ts';
import type { World } from '../../sim/world/world.ts';
import type { GatedNode } from '../node/identity/gated-node.ts';
import type { Message } from '../node/message.ts';
import type { Note } from '../node/note.ts';
import type { DuplicateArbiter, StoreProcess } from './duplicate-arbiter.ts';
import { type NotedEpochs, StoreEffects } from './store-effects.ts';
import { StoreNode } from './store-node.ts';

/**
 * A store node for scenarios that copy a disk, after which two processes ("duplicates") can have the same
 * node ID. A starting process sends its peers a `claim` for its ID, and its `GatedNode` serves only once they
 * agree. This node accepts messages from one duplicate, and refuses the other's claim.
 */
export class DuplicateAwareNode extends StoreNode {
  readonly #duplicateEffects: DuplicateAwareEffects;

  constructor(gatedNode: GatedNode, effects: DuplicateAwareEffects) {
    super(gatedNode, effects);
    this.#duplicateEffects = effects;
  }

  override receive(from: NodeId, message: Message, now: Tick): void {
    const sender = this.#duplicateEffects.acceptPacket(from);
    if (sender === 'duplicate') this.#duplicateEffects.refuse(from, message);
    else if (sender !== undefined) super.receive(sender, message, now);
  }
}

/** How long the simulated supervisor waits before restarting a process that exited. */
const RESTART_DELAY_TICKS = 200;
/**
 * If the peers are split between two duplicates, one has to back off: it closes its connections and stays
 * silent for this long. It first waits a random part of this time, so that both do not back off at once.
 */
const BACKOFF_TICKS = 150;

/**
 * The effects of a `DuplicateAwareNode`, which mimic a real process (see `src/cluster/server/claim-backoff.ts`). It sends to
 * whichever process it has accepted for a node ID, backs off if a duplicate holds its own ID, and exits when
 * it is `superseded`: when a later process has taken over its ID.
 */
export class DuplicateAwareEffects extends StoreEffects {
  readonly #arbiter: DuplicateArbiter;
  readonly #self: StoreProcess;
  readonly #host: Host<StoreNode>;
  readonly #world: World<StoreNode>;
  readonly #random: RandomStream;
  readonly #isTaken: () => boolean;
  #refusalCount = 0;
  /** When to back off, if a peer has refused this process's claim. */
  #backoffTick: number | undefined;

  constructor(options: {
    readonly host: Host<StoreNode>;
    readonly world: World<StoreNode>;
    readonly requests: RequestQueue;
    readonly notedEpochs: NotedEpochs;
    readonly arbiter: DuplicateArbiter;
    readonly self: StoreProcess;
    readonly random: RandomStream;
    /** Whether the peers have accepted another process for this node ID. */
    readonly isTaken: () => boolean;
  }) {
    super(options.host, options.world.effects, options.requests, options.notedEpochs);
    this.#arbiter = options.arbiter;
    this.#self = options.self;
    this.#host = options.host;
    this.#world = options.world;
    this.#random = options.random;
    this.#isTaken = options.isTaken;
  }

  /** See `DuplicateArbiter.acceptPacket`. An address names a host, and may differ from the node ID. */
  acceptPacket(address: NodeId): NodeId | 'duplicate' | undefined {
    return this.#arbiter.acceptPacket(this.#self, address);
  }

  /** Tells a duplicate that the node ID it claims is taken. Its other messages are ignored. */
  refuse(address: NodeId, message: Message): void {
    if (message.kind === 'claim')
      super.send(address, {
        kind: 'claimed',
        claimant: message.claimant,
        verdict: 'taken',
        // Only read if the verdict is `outdated`.
        newestIncarnation: 0,
      });
  }

  override send(to: NodeId, message: Message): void {
    this.#backOffIfDue();
    const address = this.#arbiter.findAddress(this.#self, to);
    if (address !== undefined && address !== this.#self.address) super.send(address, message);
  }

  /** Sends one by one, since each receiver's address has to be looked up. */
  override sendAll(to: readonly NodeId[], message: Message): void {
    for (const receiver of to) this.send(receiver, message);
  }

  override note(note: Note): void {
    super.note(note);
    if (note.kind === 'superseded') this.#restartProcess();
    if (note.kind !== 'claim-refused' || note.because !== 'taken') return;
    this.#refusalCount += 1;
    this.#backoffTick ??=
      this.#world.now + drawBelow(BACKOFF_TICKS, this.#random, { round: this.#refusalCount });
  }

  #backOffIfDue(): void {
    if (this.#backoffTick === undefined || this.#world.now < this.#backoffTick) return;
    this.#backoffTick = undefined;
    if (this.#isTaken()) this.#arbiter.backOff(this.#self, BACKOFF_TICKS);
  }

  /** Simulates the process's exit, and its restart by a supervisor. */
  #restartProcess(): void {
    const [host, world] = [this.#host, this.#world];
    const { bootCount } = host;
    // The simulator runs this callback later in the tick, since a host cannot crash in the middle of a step.
    world.queueRequest(host, () => {
      // The host has restarted in the meantime.
      if (host.bootCount !== bootCount) return;
      world.crash(host);
      world.startLater(host, RESTART_DELAY_TICKS);
    });
  }
}
