import type { NodeId } from '../../../src/base/model/ids.ts';
import type { Tick } from '../../../src/base/model/time.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import type { DropReason } from '../../../src/sim/trace/event.ts';
import { EventQueue } from '../../../src/sim/world/event-queue.ts';
import { Network, type PacketSink } from '../../../src/sim/world/network/network.ts';
import { RandomStreams } from '../../../src/sim/world/random-streams.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { type Done, LOSS, type Load, MAX_DELAY, sum } from './load.ts';
import { peerOf, Xorshift } from './peers.ts';

const ARRIVE = 0;

/**
 * The same load through the simulator's own event queue, links, fault rules and digest, as `World` drives them: keyed
 * chance for each packet, one immutable message of a node a tick, which is all that a node here is.
 */
export function ourKernel(load: Load): Done {
  return new Traffic(load).play();
}

class Traffic implements PacketSink {
  readonly #load: Load;
  readonly #queue = new EventQueue();
  readonly #network: Network;
  readonly #recorder = createRecorder();
  readonly #heard: Int32Array;
  #deliveries = 0;

  constructor(load: Load) {
    this.#load = load;
    this.#heard = new Int32Array(load.nodes);
    this.#network = new Network(
      new RandomStreams(1),
      { kind: 'uniform', min: 1, max: MAX_DELAY },
      load.nodes,
    );
    this.#network.setLoss(LOSS);
  }

  play(): Done {
    const chance = new Xorshift(1);
    const { nodes, ticks } = this.#load;
    for (let tick = 0; tick < ticks; tick += 1) {
      this.#settle();
      for (let node = 0; node < nodes; node += 1) this.#tell(node, tick, chance);
      this.#queue.advance();
    }
    return { deliveries: this.#deliveries, heard: sum(this.#heard) };
  }

  arrive(at: number, from: NodeId, to: NodeId, message: Message): void {
    this.#queue.push(at, ARRIVE, to, from, 0, message);
  }

  drop(from: NodeId, to: NodeId, message: Message, reason: DropReason): void {
    this.#recorder.recordDropped(this.#queue.now as Tick, from, to, message, reason);
  }

  #tell(node: number, tick: number, chance: Xorshift): void {
    const message: Message = { kind: 'epoch', number: tick };
    const from = (node + 1) as NodeId;
    for (let nth = 0; nth < this.#load.fanout; nth += 1) {
      const to = (peerOf(this.#load, node, nth, chance) + 1) as NodeId;
      this.#recorder.recordSent(tick as Tick, from, to, message);
      this.#network.send(from, to, tick as Tick, message, this);
    }
  }

  #settle(): void {
    const queue = this.#queue;
    while (queue.pop()) {
      const [to, from] = [queue.target as NodeId, queue.arg1 as NodeId];
      const message = queue.reference() as Message & { readonly kind: 'epoch' };
      this.#recorder.recordReceived(queue.now as Tick, to, from, message);
      const heard = this.#heard;
      if (message.number > (heard[to - 1] as number)) heard[to - 1] = message.number;
      this.#deliveries += 1;
    }
  }
}
