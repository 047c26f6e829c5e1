import type { Json } from '../../../base/lib/json.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';
import { applyToKey, createUnsupportedReply, getKey, type Service } from './service.ts';

/** Maelstrom's `lin-kv` service, a key-value store in which every request sees all earlier ones. */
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

/** Maelstrom's `lin-tso` service, a timestamp oracle that returns 0, 1, 2, and so on. */
export class TimestampOracle implements Service {
  #nextTimestamp = 0;

  handle(request: MessageBody): MessageBody {
    if (request['type'] !== 'ts') return createUnsupportedReply(request, 'lin-tso');
    this.#nextTimestamp += 1;
    return { type: 'ts_ok', ts: this.#nextTimestamp - 1 };
  }
}
