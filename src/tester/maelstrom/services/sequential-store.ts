import { canonicalJson, type Json } from '../../../base/lib/json.ts';
import type { Dice } from '../../../base/lib/random.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';
import { applyToKey, createUnsupportedReply, getKey, type Service } from './service.ts';

/** How many of the most recent states can be read. States are numbered, and each write creates a new one. */
const REMEMBERED_STATES = 32;

interface Version {
  /** The first state in which the key has this value. */
  readonly firstState: number;
  readonly value: Json;
}

/**
 * Maelstrom's `seq-kv` service, a sequentially consistent key-value store. Each request is tried on a random
 * recent state that is no older than the last one its client saw. If it would change that state, it runs on
 * the latest state instead.
 */
export class SequentialStore implements Service {
  readonly #dice: Dice;
  readonly #versions = new Map<string, Version[]>();
  readonly #lastStateByClient = new Map<string, number>();
  #latestState = 0;

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  handle(request: MessageBody, client: string): MessageBody {
    const key = getKey(request);
    const oldestState = Math.max(
      this.#lastStateByClient.get(client) ?? 0,
      this.#latestState - REMEMBERED_STATES + 1,
    );
    const state = oldestState + this.#dice.below(this.#latestState - oldestState + 1);
    const pastValue = this.#getValueAt(key, state);
    const outcome = applyToKey(request, pastValue);
    if (outcome === undefined) return createUnsupportedReply(request, 'seq-kv');
    if (isUnchanged(outcome.written, pastValue)) {
      this.#lastStateByClient.set(client, state);
      return outcome.reply;
    }
    return this.#handleOnLatestState(request, key, client);
  }

  #handleOnLatestState(request: MessageBody, key: string, client: string): MessageBody {
    const currentValue = this.#getValueAt(key, this.#latestState);
    const outcome = applyToKey(request, currentValue);
    if (outcome === undefined) return createUnsupportedReply(request, 'seq-kv');
    if (!isUnchanged(outcome.written, currentValue)) {
      this.#latestState += 1;
      this.#write(key, outcome.written ?? null);
    }
    this.#lastStateByClient.set(client, this.#latestState);
    return outcome.reply;
  }

  #getValueAt(key: string, state: number): Json | undefined {
    return this.#versions.get(key)?.findLast(({ firstState }) => firstState <= state)?.value;
  }

  #write(key: string, value: Json): void {
    const versions = this.#versions.getOrInsertComputed(key, () => []);
    versions.push({ firstState: this.#latestState, value });
    // Drop the versions that were already overwritten in the oldest readable state.
    while ((versions[1]?.firstState ?? Infinity) <= this.#latestState - REMEMBERED_STATES + 1)
      versions.shift();
  }
}

/** Whether a request leaves the value of its key unchanged. */
function isUnchanged(writtenValue: Json | undefined, currentValue: Json | undefined): boolean {
  if (writtenValue === undefined) return true;
  return currentValue !== undefined && canonicalJson(writtenValue) === canonicalJson(currentValue);
}
