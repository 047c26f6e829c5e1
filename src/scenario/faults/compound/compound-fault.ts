import type { ExpansionContext, UnnumberedAct } from '../../expand/expansion.ts';
import type { FieldKit, FieldValues } from '../../file/field-kit.ts';
import type { FieldSchemas } from '../../file/schema-builders.ts';
import type { ReportError } from '../../file/with-check.ts';

/** The scheduling fields that all entries in a scenario's `faults` list share. */
export type EntryTimes = {
  /** The tick at which the entry starts. */
  readonly at: number;
  /** The tick at which it ends. */
  readonly until?: number;
  /** The number of the entry's first act. Act numbers key random choices. */
  readonly number?: number;
  /** For network faults: the ID by which a `remove` entry can end the fault. */
  readonly fault?: number;
};

/**
 * What can end an entry's effect before the scenario's `heal`. This decides which fields the entry accepts.
 *
 * - `nothing`: it is instantaneous, or schedules its own end.
 * - `until`: the tick in its `until` field.
 * - `until-or-remove`: that tick, or a `remove` entry that names it.
 */
export type FaultEnd = 'nothing' | 'until' | 'until-or-remove';

/**
 * Defines a kind of entry in a scenario's `faults` list that expands into arbitrary acts (single scheduled
 * steps): several simpler faults, or something that is not a fault, such as a client request.
 */
export interface CompoundFault<Fields extends FieldSchemas> {
  /** A one-line description for `help scenario`. */
  readonly helpText: string;
  readonly endedBy: FaultEnd;
  /** Builds the schemas of the entry's own fields, in addition to `EntryTimes`. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Validates constraints that involve several fields. */
  readonly check?: (
    entry: EntryTimes & FieldValues<Fields>,
    reportError: ReportError,
    context: ExpansionContext,
  ) => void;
  /** Expands the entry. The returned acts will be numbered consecutively from `firstNumber`. */
  readonly expand: (
    entry: EntryTimes & FieldValues<Fields>,
    firstNumber: number,
    context: ExpansionContext,
  ) => readonly UnnumberedAct[];
  /** Set if the entry breaks nothing. Other entries must not be scheduled after the scenario's `heal`. */
  readonly isAllowedAfterHeal?: true;
}

/** Identity function that infers the types of the callbacks from `fields`. */
export function compoundFault<Fields extends FieldSchemas>(
  fault: CompoundFault<Fields>,
): CompoundFault<Fields> {
  return fault;
}
