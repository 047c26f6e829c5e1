import { assert } from '../../../src/base/lib/assert.ts';
import { openStream } from '../../../src/base/lib/random.ts';
import type { ClientTimeouts, WatchOptions } from '../../../src/base/model/client-input.ts';
import {
  type Key,
  key,
  type NodeId,
  nodeId,
  type RequestId,
  requestId,
} from '../../../src/base/model/ids.ts';
import type { Listing } from '../../../src/base/model/listing.ts';
import type { Operation } from '../../../src/base/model/operation.ts';
import { tick } from '../../../src/base/model/time.ts';
import type { Timer } from '../../../src/store/node/core/timer.ts';
import type { Input } from '../../../src/store/node/input.ts';
import type { RecoveredLog } from '../../../src/store/node/log-entry.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { Node } from '../../../src/store/node/node.ts';
import { CLASSIC } from '../../../src/store/node/profiles.ts';
import type { Settings } from '../../../src/store/node/settings.ts';
import { EMPTY_LOG } from './empty-log.ts';
import { freezeDeep, hashArrays } from './freeze.ts';
import { type Effect, RecordedEffects } from './recorded-effects.ts';

/**
 * One node without a network or disk: the test passes inputs and sees the effects. Its ring follows the failure
 * detector, since there is no other node to agree with.
 */
export class LoneNode {
  readonly node: Node;
  now = 0;
  #lastIndex = 0;
  readonly #effects = new RecordedEffects();

  constructor(
    id: number,
    introducer: number,
    settings: Settings = CLASSIC,
    recovered: RecoveredLog = EMPTY_LOG,
  ) {
    const streamOf = (name: string) => openStream(1, `node/n${id}/${name}`);
    const introducers = [nodeId(introducer)];
    this.node = new Node(
      {
        id: nodeId(id),
        incarnation: 1,
        introducers,
        openStream: streamOf,
        recovered,
        settings: { ...settings, agreedRing: false },
      },
      tick(0),
    );
  }

  start(): readonly Effect[] {
    return this.#step({ kind: 'started', now: tick(this.now) });
  }

  /** The message is frozen, and must be unchanged afterwards. */
  receive(from: number, message: Message): readonly Effect[] {
    const before = hashArrays(freezeDeep(message));
    const effects = this.#step({ kind: 'received', now: tick(this.now), from: nodeId(from), message });
    assert(hashArrays(message) === before, `the node wrote into a ${message.kind} that it received`);
    return effects;
  }

  elapse(timer: Timer): readonly Effect[] {
    return this.#step({ kind: 'elapsed', now: tick(this.now), timer });
  }

  request(request: number, operation: Operation, timeouts?: ClientTimeouts): readonly Effect[] {
    return this.#step({
      kind: 'requested',
      now: tick(this.now),
      request: requestId(request),
      operation,
      timeouts,
    });
  }

  /** Makes everything durable that the node has written so far. */
  syncDisk(): readonly Effect[] {
    return this.appended(this.#lastIndex);
  }

  askKeys(request: number, listing: Listing): readonly Effect[] {
    return this.#step({ kind: 'requested-keys', now: tick(this.now), request: requestId(request), listing });
  }

  watch(wish: WatchOptions): readonly Effect[] {
    return this.#step({ kind: 'watched', now: tick(this.now), ...wish });
  }

  wantMore(watch: RequestId, more: number): readonly Effect[] {
    return this.#step({ kind: 'watch-wanted', now: tick(this.now), watch, more });
  }

  unwatch(watch: RequestId): readonly Effect[] {
    return this.#step({ kind: 'unwatched', now: tick(this.now), watch });
  }

  /** Sends several operations together, with request numbers from `first` on. */
  requestMany(first: number, operations: readonly Operation[]): readonly Effect[] {
    const requests = operations.map((operation, nth) => ({ request: requestId(first + nth), operation }));
    return this.#step({ kind: 'requested-many', now: tick(this.now), requests });
  }

  appended(index: number): readonly Effect[] {
    return this.#step({ kind: 'appended', now: tick(this.now), index });
  }

  /** The first of the keys k0, k1 … with such replicas. */
  findKey(wanted: (replicas: readonly NodeId[]) => boolean): Key {
    for (let nth = 0; nth < 10_000; nth += 1) {
      const candidate = key(`k${nth}`);
      if (wanted(this.node.getReplicas(candidate))) return candidate;
    }
    throw new Error('no such key');
  }

  #step(input: Input): readonly Effect[] {
    this.node.step(input, this.#effects);
    const effects = this.#effects.take();
    for (const effect of effects) if (effect.kind === 'append') this.#lastIndex = effect.index;
    return effects;
  }
}

/** Node 1 at tick 10, as the introducer of a group that nodes 2 to `size` have joined. */
export function createIntroducer(size: number, settings: Settings = CLASSIC): LoneNode {
  const leader = new LoneNode(1, 1, settings);
  leader.start();
  leader.now = 10;
  for (let id = 2; id <= size; id += 1) leader.receive(id, { kind: 'join', incarnation: 1, beat: 1 });
  return leader;
}
