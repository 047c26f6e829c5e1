import type { Expansion, UnnumberedAct } from '../../expand/expansion.ts';
import type { FieldKit, FieldValues } from '../../file/field-kit.ts';
import type { FieldSchemas } from '../../file/schema-builders.ts';
import type { ReportMistake } from '../../file/with-check.ts';

/** When an entry of a file begins, and how it is identified. */
export type EntryTimes = {
  readonly at: number;
  readonly until?: number;
  /** The number of its first act. */
  readonly number?: number;
  /** The name by which `remove` ends it; for faults of links. */
  readonly fault?: number;
};

export type FaultEnd = 'once' | 'until' | 'links';

/** An entry of a file that expands into other faults, or into acts that are not faults, such as requests. */
export interface CompoundFault<Fields extends FieldSchemas> {
  /** One line for `help scenario`. */
  readonly meaning: string;
  /** How it ends. `once`: it is over at once. `until`: at that field. `links`: also by `remove`, which names its `fault`. */
  readonly end: FaultEnd;
  /** Its own fields, besides those for its time. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Checks the fields against each other. */
  readonly check?: (
    entry: EntryTimes & FieldValues<Fields>,
    reportMistake: ReportMistake,
    expansion: Expansion,
  ) => void;
  /** The acts that the entry stands for. @param firstNumber the number of the first act; the others count up from it */
  readonly acts: (
    entry: EntryTimes & FieldValues<Fields>,
    firstNumber: number,
    expansion: Expansion,
  ) => readonly UnnumberedAct[];
  /** Whether the fault causes no failures, so that it may come after `heal`. */
  readonly isHarmless?: true;
}

/** Returns the fault unchanged, with types inferred from `fields`. */
export function compoundFault<Fields extends FieldSchemas>(
  fault: CompoundFault<Fields>,
): CompoundFault<Fields> {
  return fault;
}
