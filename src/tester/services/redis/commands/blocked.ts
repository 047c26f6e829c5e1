import type { ValueType } from '../data/database.ts';
import { NULL_ARRAY, type Reply } from '../protocol/reply.ts';

/**
 * Returned instead of a reply when a Redis command such as BLPOP must wait. The server then blocks the
 * client, and reruns the command when one of `keys` changes. On timeout, the client gets a null array.
 */
export class Blocked {
  readonly keys: readonly string[];
  /** The command is rerun only if the changed key holds this type. */
  readonly type: ValueType;
  /** 0 means no timeout. */
  readonly timeoutMs: number;
  /** The reply to use inside a transaction, where commands never block. */
  readonly transactionReply: Reply;

  constructor(
    keys: readonly string[],
    type: ValueType,
    timeoutMs: number,
    transactionReply: Reply = NULL_ARRAY,
  ) {
    this.keys = keys;
    this.type = type;
    this.timeoutMs = timeoutMs;
    this.transactionReply = transactionReply;
  }
}
