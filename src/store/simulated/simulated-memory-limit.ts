import type { NodeId } from '../../base/lib/numbers.ts';
import type { BatchedRequest, ClientInput } from '../../base/model/client-input.ts';
import { UNAVAILABLE } from '../../base/model/operation.ts';
import type { Effects } from '../node/effect.ts';
import type { MemoryState } from '../node/memory-policy.ts';
import type { Message } from '../node/message.ts';
import type { Node } from '../node/node.ts';

/**
 * Applies a node's `MemoryPolicy` as `server/memory-limit.ts` does, for a scenario with `maxMemoryBytes`. Unlike that,
 * it knows the states of the peers at once, and does not limit the writes that wait for the disk.
 */
export class SimulatedMemoryLimit {
  readonly #id: NodeId;
  readonly #getPeerState: (peer: NodeId) => MemoryState;
  #peakBytes = 0;

  constructor(id: NodeId, getPeerState: (peer: NodeId) => MemoryState) {
    this.#id = id;
    this.#getPeerState = getPeerState;
  }

  /** Refuses the operations for which a replica has no room, and returns what is left of the input. */
  filterRequest(node: Node, input: ClientInput, effects: Effects): ClientInput | undefined {
    const admit = ({ request, operation }: BatchedRequest): boolean => {
      const isAdmitted = node.memory.findFullReplica(operation, this.#getPeerState) === undefined;
      if (!isAdmitted) effects.reply(request, UNAVAILABLE);
      return isAdmitted;
    };
    if (input.kind === 'requested-many') return { ...input, requests: input.requests.filter(admit) };
    return input.kind !== 'requested' || admit(input) ? input : undefined;
  }

  filterMessage(node: Node, from: NodeId, message: Message): Message | undefined {
    return from === this.#id ? message : node.memory.dropWrites(message, this.#getPeerState);
  }

  /** Records each new peak of a node that is full, for the checker `memory-limit`. */
  measure({ memory }: Node, effects: Effects): void {
    if (memory.state === 'free' || memory.usedBytes <= this.#peakBytes) return;
    this.#peakBytes = memory.usedBytes;
    effects.note({ kind: 'memory-peaked', bytes: this.#peakBytes });
  }
}
