/**
 * The parts of epoch fencing, which keeps nodes with different rings (epochs) from mixing their quorums.
 * Senders stamp messages with their epoch number. `Ownership.admitMessage` rejects those from earlier epochs,
 * and buffers those from later ones. Gossip lets a node that is behind catch up.
 */

import type { NodeId } from '../../../base/model/ids.ts';
import type { Effects } from '../effect.ts';
import { KINDS_WITH_EPOCH, type Message } from '../message.ts';
import type { Epoch } from './epoch.ts';
import type { OwnershipMessage } from './ownership-message.ts';

/** On overflow, the oldest early message is dropped, as if the network had lost it. */
const MAX_EARLY_MESSAGES = 1024;

/**
 * Sets `inEpoch` on an outgoing message. A new message is modified in place to avoid a copy. A message that
 * is already stamped may be shared with receivers, so it is copied.
 * @param epochNumber the sender's, or undefined if `agreedRing` is off
 */
export function stampEpoch(epochNumber: number | undefined, message: Message): Message {
  if (epochNumber === undefined || message.inEpoch === epochNumber || !KINDS_WITH_EPOCH.has(message.kind))
    return message;
  // This type drops `readonly` from `inEpoch`, to allow the assignment.
  const stamped: { inEpoch?: number } = message.inEpoch === undefined ? message : { ...message };
  stamped.inEpoch = epochNumber;
  return stamped as Message;
}

/** Buffers messages from a later epoch (ring configuration) until this node has caught up. */
export class EarlyMessages {
  #messages: { readonly from: NodeId; readonly message: Message }[] = [];

  add(from: NodeId, message: Message): void {
    this.#messages.push({ from, message });
    if (this.#messages.length > MAX_EARLY_MESSAGES) this.#messages.shift();
  }

  /** Removes and returns all messages, in the order of their arrival. */
  takeAll(): readonly { readonly from: NodeId; readonly message: Message }[] {
    const messages = this.#messages;
    this.#messages = [];
    return messages;
  }
}

/**
 * Sends this node's whole epoch (`ring`) to a peer that asks for it or gossips a lower number (`epoch`), and
 * requests the epoch of a peer that is ahead.
 * @param epoch this node's current epoch, if it has one
 */
export function handleEpochGossip(
  from: NodeId,
  message: Extract<OwnershipMessage, { readonly kind: 'epoch' | 'ring-wanted' }>,
  epoch: Epoch | undefined,
  effects: Effects,
): void {
  const ownNumber = epoch?.number ?? 0;
  if (message.kind === 'epoch' && message.number > ownNumber) effects.send(from, { kind: 'ring-wanted' });
  else if (epoch !== undefined && (message.kind === 'ring-wanted' || message.number < ownNumber))
    effects.send(from, { kind: 'ring', epoch });
}
