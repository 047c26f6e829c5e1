import type { GatedNode } from '../../core/identity/gated-node.ts';
import type { Message } from '../../core/message.ts';
import type { Note } from '../../core/note.ts';
import type { NodeId, Tick } from '../../lib/numbers.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { Host } from '../../sim/host.ts';
import type { World } from '../../sim/world.ts';
import type { RequestQueue } from '../clients/request-queue.ts';
import type { Connections, StoreProcess } from './connections.ts';
import { StoreEffects } from './store-effects.ts';
import { StoreNode } from './store-node.ts';

/**
 * A store node for scenarios that copy a disk, after which two processes ("duplicates") can claim the same
 * node ID. It accepts messages from only one of them, and rejects the other's claim.
 */
export class ConnectedNode extends StoreNode {
  readonly #connectedEffects: ConnectedEffects;

  constructor(gatedNode: GatedNode, effects: ConnectedEffects) {
    super(gatedNode, effects);
    this.#connectedEffects = effects;
  }

  override receive(from: NodeId, message: Message, now: Tick): void {
    const sender = this.#connectedEffects.identifySender(from);
    if (sender === 'duplicate') this.#connectedEffects.refuse(from, message);
    else if (sender !== undefined) super.receive(sender, message, now);
  }
}

/** How long the simulated supervisor waits before restarting a process that exited. */
const RESTART_DELAY_TICKS = 200;
/**
 * If the peers are split between two duplicates, one has to back off. After a random delay below this limit,
 * it closes its connections and stays silent for this long.
 */
const MAX_BACKOFF_TICKS = 150;

/**
 * The effects of a `ConnectedNode`, which mimic a real process (see `src/live/notes.ts`). It sends to
 * whichever process it has accepted for a node ID, backs off if a duplicate holds its own ID, and exits when
 * it is superseded.
 */
export class ConnectedEffects extends StoreEffects {
  readonly #connections: Connections;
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
    readonly connections: Connections;
    readonly self: StoreProcess;
    readonly random: RandomStream;
    /** Whether the peers have accepted another process for this node ID. */
    readonly isTaken: () => boolean;
  }) {
    super(options.host, options.world.effects, options.requests);
    this.#connections = options.connections;
    this.#self = options.self;
    this.#host = options.host;
    this.#world = options.world;
    this.#random = options.random;
    this.#isTaken = options.isTaken;
  }

  identifySender(address: NodeId): NodeId | 'duplicate' | undefined {
    return this.#connections.identifySender(this.#self, address);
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
    const address = this.#connections.findAddress(this.#self, to);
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
      this.#world.now + scale(draw(this.#random, this.#refusalCount, 0, 0, 0), MAX_BACKOFF_TICKS);
  }

  #backOffIfDue(): void {
    if (this.#backoffTick === undefined || this.#world.now < this.#backoffTick) return;
    this.#backoffTick = undefined;
    if (this.#isTaken()) this.#connections.closeAll(this.#self, MAX_BACKOFF_TICKS);
  }

  /**
   * Simulates the process's exit and its restart by a supervisor. The crash waits until the current step is
   * over.
   */
  #restartProcess(): void {
    const [host, world] = [this.#host, this.#world];
    const { bootCount } = host;
    world.requestNext(host, () => {
      // The host has restarted in the meantime.
      if (host.bootCount !== bootCount) return;
      world.crash(host);
      world.startLater(host, RESTART_DELAY_TICKS);
    });
  }
}
