/**
 * The result of a Redis command, before it is encoded in RESP. A string becomes a bulk string, a number or
 * bigint an integer, and null a null bulk string.
 */
export type Reply =
  | string
  | number
  | bigint
  | null
  | readonly Reply[]
  | Status
  | ErrorReply
  | Double
  | VerbatimText
  | Collection
  | typeof NULL_ARRAY;

/** RESP2's null array (`*-1`), which differs from its null bulk string (`$-1`). */
export const NULL_ARRAY = Symbol('null array');

/** A RESP simple string, such as `OK`. */
export class Status {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export const OK = new Status('OK');

/** An error. Its text starts with a code that clients match on, as in `WRONGTYPE Operation against …`. */
export class ErrorReply {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** A floating-point number. Sent as a bulk string in RESP2. */
export class Double {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

/** Human-readable text, such as the reply to INFO. Sent as a bulk string in RESP2. */
export class VerbatimText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/**
 * A RESP3 map, set or push message, sent as a plain array in RESP2. A map's items alternate keys and values.
 * `separate` is not a RESP type: each item is sent as its own reply, as by SUBSCRIBE.
 */
export class Collection {
  readonly kind: 'map' | 'set' | 'push' | 'separate';
  readonly items: readonly Reply[];

  constructor(kind: Collection['kind'], items: readonly Reply[]) {
    this.kind = kind;
    this.items = items;
  }
}
