import type { KeyPage } from '../../core/listing/listing.ts';
import type { Operation, OperationResult, Token } from '../../core/operation.ts';
import type { Ticks } from '../../core/time.ts';
import type { WatchEvent } from '../../core/watch/watch-event.ts';
import { flag, narrow, oneOf, text, uint } from './basic.ts';
import { list, maybe, omittedFromJson, optional, orNull } from './compound.ts';
import { key, tick } from './ids.ts';
import { position } from './listing.ts';
import { object, unionByIndex } from './object.ts';
import { value, version } from './record.ts';

export const verb = oneOf(['create', 'update', 'put', 'delete', 'read', 'cas']);

const ttl = optional(narrow(uint, (span): span is Ticks => span >= 0, 'a span of ticks'));
const requestOptions = {
  level: optional(oneOf(['one', 'quorum', 'linearizable', 'cas'])),
  token: optional(object<Token>({ id: text, repeated: flag })),
  sloppy: optional(flag),
};

/** An operation that a client requests from a coordinator. */
export const operation = unionByIndex<Operation>({
  create: { key, value: text, ttl, ...requestOptions },
  read: { key, ...requestOptions },
  update: { key, value: text, ttl, ...requestOptions },
  put: { key, value: text, ttl, ...requestOptions },
  delete: { key, ...requestOptions },
  // JSON leaves `sloppy` out, since a compare-and-set uses consensus, for which hints never count.
  cas: { key, expected: value, value, ttl, ...requestOptions, sloppy: optional(omittedFromJson(flag)) },
});

export const outcome = unionByIndex<OperationResult>({
  ok: { value, expires: optional(omittedFromJson(tick)) },
  failed: { reason: oneOf(['not-found', 'exists', 'mismatch', 'unavailable', 'token-reused']) },
  unknown: { reason: oneOf(['timeout', 'partial-write']) },
});

export const keyPage = unionByIndex<KeyPage>({
  ok: { keys: list(key), next: maybe(key) },
  failed: { reason: oneOf(['unavailable']) },
});

export const watchEvent = unionByIndex<WatchEvent>({
  changed: { key, value, version: orNull(version) },
  reached: { position },
});
