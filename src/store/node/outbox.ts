import type { NodeId } from '../../base/model/ids.ts';
import type { Message, SingleMessage } from './message.ts';

/** Returns the messages in a bundle, or a list of just `message` if it is not a bundle. */
export function unbundle(message: Message): readonly SingleMessage[] {
  return message.kind === 'bundle' ? message.messages : [message];
}

/**
 * Buffers outgoing messages so that each receiver gets a single bundle. Used while a node processes a batch
 * of client operations. Bundles are sent in the order in which their receivers were first added.
 */
export class Outbox {
  #messages = new Map<NodeId, SingleMessage[]>();

  add(to: NodeId, message: Message): void {
    const messages = this.#messages.get(to);
    if (messages === undefined) this.#messages.set(to, [...unbundle(message)]);
    else messages.push(...unbundle(message));
  }

  /** Sends all buffered messages and empties the outbox. A lone message is not wrapped in a bundle. */
  sendAll(send: (to: NodeId, message: Message) => void): void {
    const messagesByReceiver = this.#messages;
    this.#messages = new Map();
    for (const [to, messages] of messagesByReceiver) {
      const [first] = messages;
      send(to, messages.length === 1 && first !== undefined ? first : { kind: 'bundle', messages });
    }
  }
}
