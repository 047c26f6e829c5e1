import { must } from '../../../base/lib/assert.ts';
import { canonicalJson, type Json } from '../../../base/lib/json.ts';
import type { Dice } from '../../../base/lib/random.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';
import { applyToKey, createUnsupportedReply, getKey, type Service } from './service.ts';

/** The same as for `eventual` in maelstrom/service.clj. */
const REPLICA_COUNT = 2;

interface TimestampedValue {
  readonly timestamp: number;
  readonly value: Json;
}

interface Replica {
  /** A Lamport clock that advances with each write. */
  clock: number;
  readonly values: Map<string, TimestampedValue>;
  /** Indexed by replica: the keys that changed here since the last merge into that replica. */
  readonly unsentKeys: readonly Set<string>[];
}

/**
 * Maelstrom's `lww-kv` service, a last-write-wins store. Each request goes to a random replica, which answers
 * on its own, and replicas merge at random times. Reads can therefore be stale, and writes can be lost.
 */
export class LastWriteWinsStore implements Service {
  readonly #dice: Dice;
  readonly #replicas: readonly Replica[] = Array.from({ length: REPLICA_COUNT }, () => ({
    clock: 0,
    values: new Map(),
    unsentKeys: Array.from({ length: REPLICA_COUNT }, () => new Set<string>()),
  }));

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  handle(request: MessageBody): MessageBody {
    const [sourceIndex, targetIndex] = [this.#drawReplicaIndex(), this.#drawReplicaIndex()];
    this.#merge(sourceIndex, targetIndex);
    const replica = this.#getReplica(this.#drawReplicaIndex());
    const key = getKey(request);
    // Like `LWWKV` in maelstrom/service.clj, this service ignores `create_if_not_exists`.
    const requestWithoutCreation = { ...request, create_if_not_exists: false };
    const outcome = applyToKey(requestWithoutCreation, replica.values.get(key)?.value);
    if (outcome === undefined) return createUnsupportedReply(request, 'lww-kv');
    if (outcome.written !== undefined) {
      writeValue(replica, key, { timestamp: replica.clock, value: outcome.written });
      replica.clock += 1;
    }
    return outcome.reply;
  }

  /** Copies the changes of one replica to another. */
  #merge(sourceIndex: number, targetIndex: number): void {
    if (sourceIndex === targetIndex) return;
    const [source, target] = [this.#getReplica(sourceIndex), this.#getReplica(targetIndex)];
    const unsentKeys = must(source.unsentKeys[targetIndex], 'replica', targetIndex);
    for (const key of unsentKeys) {
      const sourceValue = must(source.values.get(key), 'value of', key);
      if (shouldReplace(sourceValue, target.values.get(key))) writeValue(target, key, sourceValue);
    }
    unsentKeys.clear();
    target.clock = Math.max(target.clock, source.clock);
  }

  #drawReplicaIndex(): number {
    return this.#dice.below(REPLICA_COUNT);
  }
  #getReplica(index: number): Replica {
    return must(this.#replicas[index], 'replica', index);
  }
}

/** Whether an incoming value replaces the current one. On a timestamp tie, it does if the values differ. */
function shouldReplace(incoming: TimestampedValue, current: TimestampedValue | undefined): boolean {
  if (current === undefined || incoming.timestamp > current.timestamp) return true;
  return (
    incoming.timestamp === current.timestamp && canonicalJson(incoming.value) !== canonicalJson(current.value)
  );
}

function writeValue({ values, unsentKeys }: Replica, key: string, value: TimestampedValue): void {
  values.set(key, value);
  for (const keys of unsentKeys) keys.add(key);
}
