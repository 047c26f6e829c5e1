import type { NodeId } from '../../../base/model/ids.ts';
import { messageField } from '../../../store/format/message.ts';
import type { Message } from '../../../store/node/message.ts';
import { Writer } from '../codec/writer.ts';
import type { Hello } from './frame.ts';
import type { PeerStream } from './stream.ts';

/** Whether the cluster has accepted the process with this nonce as the given node. */
export type IsKnownProcess = (nodeId: NodeId, nonce: number) => boolean;

const writer = new Writer();

/**
 * Arbitrates for `Mesh` between processes that use the same node ID, as when a data folder was copied. Only
 * one is the peer, and the others are duplicates. The stream of a duplicate stays open, so that it can be
 * told that the ID is taken, or take over later.
 */
export class DuplicateNodes {
  readonly #streams = new Set<PeerStream>();
  readonly #isKnownProcess: IsKnownProcess;

  constructor(isKnownProcess: IsKnownProcess) {
    this.#isKnownProcess = isKnownProcess;
  }

  has(stream: PeerStream): boolean {
    return this.#streams.size > 0 && this.#streams.has(stream);
  }

  /**
   * If the two streams to one node ID come from different processes, marks one of them as a duplicate: the new
   * one, unless the cluster knows its process.
   */
  arbitrate(newStream: PeerStream, { self: sender, nonce }: Hello, currentStream: PeerStream): void {
    if (nonce === currentStream.receivedHello?.nonce) return;
    this.#streams.add(this.#isKnownProcess(sender.node, nonce) ? currentStream : newStream);
  }

  /** Answers a duplicate's claim (its request to run under the node ID) with `taken`. Drops other messages. */
  handleMessage(stream: PeerStream, message: Message): void {
    if (message.kind !== 'claim') return;
    const { claimant } = message;
    messageField.write(writer, { kind: 'claimed', claimant, verdict: 'taken', newestIncarnation: 0 });
    stream.send(writer.take());
  }

  /** Removes and returns a duplicate that can replace a node that has disconnected. */
  takeSuccessor(nodeId: NodeId): PeerStream | undefined {
    const successor = [...this.#streams].find(({ peerId }) => peerId === nodeId);
    if (successor !== undefined) this.#streams.delete(successor);
    return successor;
  }

  forget(stream: PeerStream): void {
    this.#streams.delete(stream);
  }
}
