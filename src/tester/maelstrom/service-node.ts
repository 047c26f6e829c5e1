import { assert } from '../../base/lib/assert.ts';
import type { NodeId } from '../../base/lib/numbers.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import type { HostEffects } from '../../sim/world/hosted-node.ts';
import { type MaelstromNode, parseMessage } from './maelstrom-protocol.ts';
import type { Service } from './services/service.ts';

/**
 * Runs a built-in Maelstrom service, such as `lin-kv`, on its own host. Its messages go through the simulated
 * network, so they are subject to faults.
 */
export class ServiceNode implements MaelstromNode {
  readonly #name: string;
  readonly #service: Service;
  readonly #effects: HostEffects;

  constructor(name: string, service: Service, effects: HostEffects) {
    this.#name = name;
    this.#service = service;
    this.#effects = effects;
  }

  receive(from: NodeId, message: AnyMessage): void {
    // `guest` is the trace's kind for a message that is not the store's.
    assert(message.kind === 'guest', 'expected a guest message, got', message.kind);
    const request = parseMessage(message.text);
    assert(!('problem' in request), 'a malformed message passed the check of its sender');
    const { src, body } = request;
    const reply = { ...this.#service.handle(body, src), in_reply_to: body['msg_id'] ?? null };
    const text = JSON.stringify({ src: this.#name, dest: src, body: reply });
    this.#effects.send(from, { kind: 'guest', text });
  }

  // A service only reacts to messages from nodes. It has no timers and no clients.
  step(): void {}
  request(): void {}
  call(): void {}
}
