import type { Json } from '../../../lib/json.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';
import type { Service } from './service.ts';
import { applyToKey, createUnsupportedReply, getKey } from './service.ts';

/** `lin-kv`: a linearizable key-value store. Every request sees the effects of all earlier ones. */
export class LinearizableStore implements Service {
  readonly #values = new Map<string, Json>();

  handle(request: MessageBody): MessageBody {
    const key = getKey(request);
    const outcome = applyToKey(request, this.#values.get(key));
    if (outcome === undefined) return createUnsupportedReply(request, 'lin-kv');
    if (outcome.written !== undefined) this.#values.set(key, outcome.written);
    return outcome.reply;
  }
}

/** `lin-tso`: a timestamp oracle. It issues integers from 0 on, each once and in ascending order. */
export class TimestampOracle implements Service {
  #next = 0;

  handle(request: MessageBody): MessageBody {
    if (request['type'] !== 'ts') return createUnsupportedReply(request, 'lin-tso');
    this.#next += 1;
    return { type: 'ts_ok', ts: this.#next - 1 };
  }
}
