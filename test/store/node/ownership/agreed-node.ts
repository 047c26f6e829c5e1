import { openStream } from '../../../../src/base/lib/random.ts';
import { type Key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Operation } from '../../../../src/base/model/operation.ts';
import { tick } from '../../../../src/base/model/time.ts';
import type { Timer } from '../../../../src/store/node/core/timer.ts';
import type { Input } from '../../../../src/store/node/input.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { Node } from '../../../../src/store/node/node.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';
import type { RingAction } from '../../../../src/store/node/ownership/ring-action.ts';
import type { RingChangeRequest } from '../../../../src/store/node/ownership/ring-change-request.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import type { Settings } from '../../../../src/store/node/settings.ts';
import { type Effect, RecordedEffects } from '../recorded-effects.ts';
import { owners } from './epochs.ts';

/**
 * Node 1 of an agreed ring, without a world around it. What it writes becomes durable when the test calls
 * `syncDisk`.
 */
export class AgreedNode {
  readonly node: Node;
  now = 0;
  #lastIndex: number;
  readonly #effects = new RecordedEffects();

  constructor(
    log: readonly LogEntry[] = [],
    founders: readonly number[] = [1, 2, 3],
    settings: Partial<Settings> = {},
  ) {
    this.#lastIndex = log.length - 1;
    this.node = new Node(
      {
        id: nodeId(1),
        incarnation: 1,
        introducers: [nodeId(1)],
        founders: owners(founders),
        settings: { ...DRILL, ...settings },
        openStream: (name) => openStream(1, `node/n1/${name}`),
        recovered: { entries: log, nextIndex: log.length },
      },
      tick(0),
    );
  }

  start(): readonly Effect[] {
    return this.#step({ kind: 'started', now: tick(this.now) });
  }

  receive(from: number, message: Message): readonly Effect[] {
    return this.#step({ kind: 'received', now: tick(this.now), from: nodeId(from), message });
  }

  /** Lets these nodes join, so that node 1 takes them to be up. */
  admit(...others: readonly number[]): void {
    for (const other of others) this.receive(other, { kind: 'join', incarnation: 1, beat: this.now + 1 });
    this.syncDisk();
  }

  elapse(timer: Timer): readonly Effect[] {
    return this.#step({ kind: 'elapsed', now: tick(this.now), timer });
  }

  requestChange(change: RingChangeRequest): readonly Effect[] {
    return this.#step({ kind: 'ring-change-requested', now: tick(this.now), change });
  }

  requestAction(action: RingAction): readonly Effect[] {
    return this.#step({ kind: 'ring-action-requested', now: tick(this.now), action });
  }

  setPredecessors(...nodes: readonly number[]): void {
    this.#step({ kind: 'predecessors-found', now: tick(this.now), nodes: nodes.map(nodeId) });
  }

  request(operation: Operation): readonly Effect[] {
    return this.#step({ kind: 'requested', now: tick(this.now), request: requestId(1), operation });
  }

  /** Sends the node this epoch and makes it durable. */
  adopt(epoch: Epoch): readonly Effect[] {
    return [...this.receive(2, { kind: 'ring', epoch }), ...this.syncDisk()];
  }

  /** Makes everything durable that the node has written so far. */
  syncDisk(): readonly Effect[] {
    return this.#step({ kind: 'appended', now: tick(this.now), index: this.#lastIndex });
  }

  get heldKeys(): readonly Key[] {
    return this.node.allKeys();
  }

  #step(input: Input): readonly Effect[] {
    this.node.step(input, this.#effects);
    const effects = this.#effects.take();
    for (const effect of effects) if (effect.kind === 'append') this.#lastIndex = effect.index;
    return effects;
  }
}
