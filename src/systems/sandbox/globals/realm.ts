/**
 * The built-ins of the JavaScript realm (a global scope, such as a `vm` context) that a simulated program
 * runs in. Objects that are handed to the program are created from these, since `instanceof` fails across
 * realms.
 */
export interface Realm {
  readonly Array: ArrayConstructor;
  readonly Object: ObjectConstructor;
  readonly Error: ErrorConstructor;
  readonly EvalError: EvalErrorConstructor;
  readonly RangeError: RangeErrorConstructor;
  readonly ReferenceError: ReferenceErrorConstructor;
  readonly SyntaxError: SyntaxErrorConstructor;
  readonly TypeError: TypeErrorConstructor;
  readonly URIError: URIErrorConstructor;
  readonly AggregateError: AggregateErrorConstructor;
  readonly Map: MapConstructor;
  readonly Set: SetConstructor;
  readonly RegExp: RegExpConstructor;
  readonly ArrayBuffer: ArrayBufferConstructor;
  readonly Date: DateConstructor;
  readonly Math: object;
  readonly JSON: JSON;
  /** Undefined in a browser. */
  readonly Buffer?: { from(buffer: ArrayBufferLike): Uint8Array };
}
