import { assert } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import type { ProcessName } from './event.ts';
import type { ValueTable } from './value-table.ts';
import { type Family, type Verb, verbNames } from './verb.ts';

/** `failed`: definitely had no effect. `unknown`: may take effect at any time after the call, or never. */
export type Outcome = 'ok' | 'failed' | 'unknown';

/** Numeric codes for the `outcome` column. */
export const outcomeCode = { ok: 0, failed: 1, unknown: 2 } as const satisfies Record<Outcome, number>;

/** The return time of an operation with an unknown outcome. Compares later than every event. */
export const NO_RETURN = 0x7fffffff;

/**
 * A register or key-value history in columnar form, the input to the linearizability and consistency
 * checkers. Each typed array has one entry per operation, in call order, and the index is the operation's ID.
 * Times are logical: the 0-based index of the call or return among all events.
 */
export interface History {
  readonly family: Family;
  /** Number of operations. */
  readonly size: number;
  /** Index into `processes`. */
  readonly process: Int32Array;
  /** A `verbCode`. */
  readonly verb: Uint8Array;
  /** Index into `keys`. */
  readonly key: Int32Array;
  /** The number in `values` of what a `read` or `get` returned or a `cas` expects; otherwise `ABSENT`. */
  readonly observed: Int32Array;
  /** The number in `values` of the value written or appended; otherwise `ABSENT`. */
  readonly written: Int32Array;
  readonly call: Int32Array;
  /** `NO_RETURN` if and only if the outcome is unknown. */
  readonly return: Int32Array;
  /** An `outcomeCode`. */
  readonly outcome: Uint8Array;
  /** Key names. A history without keys has the single key `undefined`. */
  readonly keys: readonly (string | undefined)[];
  readonly processes: readonly ProcessName[];
  readonly values: ValueTable;
}

/** Allocates the columns of a `History` with `size` operations. */
export function createColumns(size: number) {
  const createInts = () => new Int32Array(size);
  return {
    process: createInts(),
    verb: new Uint8Array(size),
    key: createInts(),
    observed: createInts(),
    written: createInts(),
    call: createInts(),
    return: createInts(),
    outcome: new Uint8Array(size),
  };
}

/** One row of a `History`, decoded into an object for witnesses and reports. */
export interface Operation {
  readonly id: number;
  readonly process: ProcessName;
  readonly verb: Verb;
  readonly key?: string;
  readonly observed?: Json;
  readonly written?: Json;
  readonly outcome: Outcome;
  readonly call: number;
  /** Omitted if the outcome is unknown. */
  readonly return?: number;
}

const OUTCOMES_BY_CODE: readonly Outcome[] = ['ok', 'failed', 'unknown'];

/** Decodes row `id` of the history. */
export function operationAt(history: History, id: number): Operation {
  const process = history.processes[history.process[id] ?? -1];
  const verb = verbNames[history.verb[id] ?? -1];
  const outcome = OUTCOMES_BY_CODE[history.outcome[id] ?? -1];
  assert(process !== undefined && verb !== undefined && outcome !== undefined, `no operation ${id}`);
  const key = history.keys[history.key[id] ?? -1];
  const observed = history.values.at(history.observed[id] ?? 0);
  const written = history.values.at(history.written[id] ?? 0);
  const returnTime = history.return[id] ?? NO_RETURN;
  return {
    id,
    process,
    verb,
    ...(key === undefined ? {} : { key }),
    ...(observed === undefined ? {} : { observed }),
    ...(written === undefined ? {} : { written }),
    outcome,
    call: history.call[id] ?? 0,
    ...(returnTime === NO_RETURN ? {} : { return: returnTime }),
  };
}
