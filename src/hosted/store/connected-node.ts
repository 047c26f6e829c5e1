import type { NamedNode } from '../../core/identity/named-node.ts';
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
 * A process of the store, in scenarios in which two processes may run as the same node because a disk was copied. It
 * accepts messages from only one of two such rivals, and refuses the claims of the other.
 */
export class ConnectedNode extends StoreNode {
  readonly #connected: ConnectedEffects;

  constructor(process: NamedNode, effects: ConnectedEffects) {
    super(process, effects);
    this.#connected = effects;
  }

  override receive(from: NodeId, message: Message, now: Tick): void {
    const sender = this.#connected.identifySender(from);
    if (sender === 'rival') this.#connected.refuse(from, message);
    else if (sender !== undefined) super.receive(sender, message, now);
  }
}

/** Ticks until a supervisor restarts a process that has ended. */
const RESTART_DELAY_TICKS = 200;
/**
 * If two rivals each got some of the grants, one must back off: after a random time below this it closes its
 * connections, and stays silent for this long. Unit: ticks.
 */
const MAX_YIELD_TICKS = 150;

/**
 * The effects of a `ConnectedNode`. They simulate what a real process does (`src/live/notes.ts`): it sends to the
 * process that it has accepted for a node, backs off if a rival holds its identity, and ends when it is superseded.
 */
export class ConnectedEffects extends StoreEffects {
  readonly #connections: Connections;
  readonly #self: StoreProcess;
  readonly #host: Host<StoreNode>;
  readonly #world: World<StoreNode>;
  readonly #random: RandomStream;
  readonly #isTaken: () => boolean;
  #refusals = 0;
  #yieldTick: number | undefined;

  constructor(options: {
    readonly host: Host<StoreNode>;
    readonly world: World<StoreNode>;
    readonly requests: RequestQueue;
    readonly connections: Connections;
    readonly self: StoreProcess;
    readonly random: RandomStream;
    /** Whether other nodes accept another process with this identity. */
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

  identifySender(address: NodeId): NodeId | 'rival' | undefined {
    return this.#connections.identifySender(this.#self, address);
  }

  /** The reply to a process whose identity is used by another one. */
  refuse(address: NodeId, message: Message): void {
    if (message.kind === 'claim')
      super.send(address, {
        kind: 'claimed',
        claimant: message.claimant,
        verdict: 'taken',
        newestIncarnation: 0,
      });
  }

  override send(to: NodeId, message: Message): void {
    this.#yieldIfDue();
    const address = this.#connections.findAddress(this.#self, to);
    if (address !== undefined && address !== this.#self.address) super.send(address, message);
  }

  override sendAll(to: readonly NodeId[], message: Message): void {
    for (const receiver of to) this.send(receiver, message);
  }

  override note(note: Note): void {
    super.note(note);
    if (note.kind === 'superseded') this.#restartProcess();
    if (note.kind !== 'claim-refused' || note.because !== 'taken') return;
    this.#refusals += 1;
    this.#yieldTick ??= this.#world.now + scale(draw(this.#random, this.#refusals, 0, 0, 0), MAX_YIELD_TICKS);
  }

  #yieldIfDue(): void {
    if (this.#yieldTick === undefined || this.#world.now < this.#yieldTick) return;
    this.#yieldTick = undefined;
    if (this.#isTaken()) this.#connections.closeAll(this.#self, MAX_YIELD_TICKS);
  }

  #restartProcess(): void {
    const [host, world] = [this.#host, this.#world];
    const { boots } = host;
    world.requestNext(host, () => {
      if (host.boots !== boots) return;
      world.crash(host);
      world.startLater(host, RESTART_DELAY_TICKS);
    });
  }
}
