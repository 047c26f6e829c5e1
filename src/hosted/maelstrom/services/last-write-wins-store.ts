import { must } from '../../../lib/assert.ts';
import type { Json } from '../../../lib/json.ts';
import { canonicalJson } from '../../../lib/json.ts';
import type { Dice } from '../../../lib/random.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';
import type { Service } from './service.ts';
import { applyToKey, createUnsupportedReply, getKey } from './service.ts';

/** Source: `eventual` in maelstrom/service.clj. */
const REPLICAS = 2;

interface TimestampedValue {
  readonly timestamp: number;
  readonly value: Json;
}

interface Replica {
  /** Lamport clock: number of writes that the replica knows of. */
  clock: number;
  readonly values: Map<string, TimestampedValue>;
  /** For each other replica, keys that were written here since it was merged into that one. */
  readonly unsentKeys: readonly Set<string>[];
}

/**
 * `lww-kv`: each replica replies without asking the others, and replicas are merged at random times. Of two values the
 * one with the later timestamp wins. So writes can be lost, and reads can be stale.
 */
export class LastWriteWinsStore implements Service {
  readonly #dice: Dice;
  readonly #replicas: readonly Replica[] = Array.from({ length: REPLICAS }, () => ({
    clock: 0,
    values: new Map(),
    unsentKeys: Array.from({ length: REPLICAS }, () => new Set<string>()),
  }));

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  handle(request: MessageBody): MessageBody {
    this.#merge(this.#dice.below(REPLICAS), this.#dice.below(REPLICAS));
    const replica = this.#getReplica(this.#dice.below(REPLICAS));
    const key = getKey(request);
    // This service ignores `create_if_not_exists`. Source: `LWWKV` in maelstrom/service.clj.
    const requestWithoutCreation = { ...request, create_if_not_exists: false };
    const outcome = applyToKey(requestWithoutCreation, replica.values.get(key)?.value);
    if (outcome === undefined) return createUnsupportedReply(request, 'lww-kv');
    if (outcome.written !== undefined) {
      writeValue(replica, key, { timestamp: replica.clock, value: outcome.written });
      replica.clock += 1;
    }
    return outcome.reply;
  }

  #merge(from: number, to: number): void {
    if (from === to) return;
    const [source, target] = [this.#getReplica(from), this.#getReplica(to)];
    const unsent = must(source.unsentKeys[to], 'replica', to);
    for (const key of unsent) {
      const sourceValue = must(source.values.get(key), 'value of', key);
      if (replaces(sourceValue, target.values.get(key))) writeValue(target, key, sourceValue);
    }
    unsent.clear();
    target.clock = Math.max(target.clock, source.clock);
  }

  #getReplica(number: number): Replica {
    return must(this.#replicas[number], 'replica', number);
  }
}

/** Whether an incoming value replaces the current one. With equal timestamps, the incoming one does. */
function replaces(incoming: TimestampedValue, current: TimestampedValue | undefined): boolean {
  if (current === undefined || incoming.timestamp > current.timestamp) return true;
  return (
    incoming.timestamp === current.timestamp && canonicalJson(incoming.value) !== canonicalJson(current.value)
  );
}

function writeValue({ values, unsentKeys }: Replica, key: string, value: TimestampedValue): void {
  values.set(key, value);
  for (const keys of unsentKeys) keys.add(key);
}
