/** Codecs for client requests and their results. The order of kinds and properties is their encoding. */

import { flag, narrow, oneOf, text, uint } from '../../../base/codec/basic.ts';
import { list, maybe, omittedFromJson, optional, orNull } from '../../../base/codec/compound.ts';
import { object, unionByIndex } from '../../../base/codec/object.ts';
import type { KeyPage } from '../../../base/model/listing.ts';
import type { Operation, OperationResult, Token } from '../../../base/model/operation.ts';
import type { Ticks } from '../../../base/model/time.ts';
import type { WatchEvent } from '../../../base/model/watch-event.ts';
import { key, tick } from './ids.ts';
import { watchPosition } from './listing.ts';
import { value, version } from './record.ts';

export const verb = oneOf(['create', 'update', 'put', 'delete', 'read', 'cas']);

const ttl = optional(narrow(uint, (ticks): ticks is Ticks => ticks >= 0, 'a span of ticks'));
const requestOptions = {
  level: optional(oneOf(['one', 'quorum', 'linearizable', 'cas'])),
  // An idempotency token. `repeated`: the client has sent this write before.
  token: optional(object<Token>({ id: text, repeated: flag })),
  sloppy: optional(flag),
};

// `text` is always a string, while `value` may be null.
export const operation = unionByIndex<Operation>({
  create: { key, value: text, ttl, ...requestOptions },
  read: { key, ...requestOptions },
  update: { key, value: text, ttl, ...requestOptions },
  put: { key, value: text, ttl, ...requestOptions },
  delete: { key, ...requestOptions },
  // `sloppy` is omitted from JSON here: compare-and-set uses consensus, where it has no effect.
  cas: { key, expected: value, value, ttl, ...requestOptions, sloppy: optional(omittedFromJson(flag)) },
});

/** The result of an operation. */
export const outcome = unionByIndex<OperationResult>({
  ok: { value, expires: optional(omittedFromJson(tick)) },
  failed: { reason: oneOf(['not-found', 'exists', 'mismatch', 'unavailable', 'token-reused']) },
  unknown: { reason: oneOf(['timeout', 'partial-write']) },
});

/** The result of a request to list keys. */
export const keyPage = unionByIndex<KeyPage>({
  ok: { keys: list(key), next: maybe(key) },
  failed: { reason: oneOf(['unavailable']) },
});

/** An event that a watch sends to its client. */
export const watchEvent = unionByIndex<WatchEvent>({
  changed: { key, value, version: orNull(version) },
  reached: { position: watchPosition },
});
