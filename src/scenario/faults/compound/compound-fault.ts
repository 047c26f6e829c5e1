import type { UnnumberedAct } from '../../../sim/acts/act.ts';
import type { FieldKit, FieldValues } from '../../fields/field-kit.ts';
import type { FieldSchemas } from '../../fields/schema-builders.ts';
import type { ReportError } from '../../fields/with-check.ts';
import type { ExpansionContext } from '../expansion/expansion.ts';

/** The fields that all entries in a scenario's `faults` list share. */
export type CommonEntryFields = {
  /** The tick at which the entry starts. */
  readonly at: number;
  /** The tick at which it ends. */
  readonly until?: number;
  /** The ID of the entry's first act (scheduled step), which also seeds the entry's random choices. */
  readonly number?: number;
  /** For network faults: the ID by which a `remove` entry can end the fault. */
  readonly fault?: number;
};

/**
 * Defines a kind of entry in a scenario's `faults` list that expands into arbitrary acts (single scheduled
 * steps): several simpler faults, or something that is not a fault, such as a client request.
 */
export interface CompoundFault<Fields extends FieldSchemas> {
  /** A one-line description for `help scenario`. */
  readonly helpText: string;
  /**
   * What can end the effect before the scenario's `heal`: the tick in an `until` field, or also a `remove` entry.
   * Adds the fields for that. Absent if the entry is instantaneous or schedules its own end.
   */
  readonly endedBy?: 'until' | 'until-or-remove';
  /** Builds the schemas of the entry's own fields, in addition to `CommonEntryFields`. */
  readonly fields: (kit: FieldKit) => Fields;
  /** Validates constraints that involve several fields. */
  readonly check?: (
    entry: CommonEntryFields & FieldValues<Fields>,
    reportError: ReportError,
    context: ExpansionContext,
  ) => void;
  /** Expands the entry. The returned acts will be numbered consecutively from `firstActNumber`. */
  readonly expand: (
    entry: CommonEntryFields & FieldValues<Fields>,
    firstActNumber: number,
    context: ExpansionContext,
  ) => readonly UnnumberedAct[];
  /** Set if the entry breaks nothing. Other entries must not be scheduled after the scenario's `heal`. */
  readonly isAllowedAfterHeal?: true;
}

/** Identity function that infers the types of the callbacks from `fields`. */
export function defineCompoundFault<Fields extends FieldSchemas>(
  fault: CompoundFault<Fields>,
): CompoundFault<Fields> {
  return fault;
}
