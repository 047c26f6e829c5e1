/** Builds the schema of one entry in a scenario file's `faults` list from the definitions of all faults. */
import * as v from 'valibot';
import { findSimilarName } from '../../lib/similar-name.ts';
import type { EntryTimes, FaultEnd } from '../faults/compound/compound-fault.ts';
import type { Fault } from '../faults/forms.ts';
import { FAULT_FORMS } from '../faults/forms.ts';
import { actNumber, createFieldKit, linkUntil } from './field-kit.ts';
import { tick } from './scalars.ts';
import type { FieldSchemas, Schema } from './schema-builders.ts';
import { choice, objectOf, optional, required } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

const HOST_UNTIL_HELP =
  'end tick; by default the fault lasts until heal or the end of the run. This also ends any other fault of the same process, clock or disk';
const FIRST_FIELDS = { at: required(tick, 'start tick') };
const LAST_FIELDS = {
  number: optional(
    actNumber,
    'keys the random choices of the fault; by default 1000 × its position in the list',
  ),
};
/** The fields that each `FaultEnd` adds, split around `LAST_FIELDS` because help lists fields in schema order. */
const END_FIELDS: Readonly<Record<FaultEnd, readonly [before: FieldSchemas, after: FieldSchemas]>> = {
  nothing: [{}, {}],
  until: [{ until: optional(tick, HOST_UNTIL_HELP) }, {}],
  'until-or-remove': [
    { until: v.exactOptional(linkUntil) },
    { fault: optional(actNumber, 'ID by which remove ends the fault; defaults to number') },
  ],
};

/** The schema of one kind of entry, such as `crash`, with its help text. */
interface Form {
  readonly helpText: string;
  /** The names of all fields that the entry may have. */
  readonly names: readonly string[];
  readonly schema: Schema;
}

/** Builds the schema of every kind of entry, keyed by fault name, for a file with `hostCount` hosts. */
export function createFaultForms(
  hostCount: number,
  hostNames?: readonly string[],
): Readonly<Record<string, Form>> {
  const kit = createFieldKit(hostCount, hostNames);
  const forms = Object.entries(FAULT_FORMS).map(([entryKind, { helpText, fields, endedBy }]) => {
    const [before, after] = END_FIELDS[endedBy];
    const entries: FieldSchemas = { ...FIRST_FIELDS, ...fields(kit), ...before, ...LAST_FIELDS, ...after };
    const schema = v.pipe(
      withCheck(objectOf(entries), (values, reportError) => {
        const { at, until } = values as EntryTimes & typeof values;
        if (until !== undefined && until <= at)
          reportError(['until'], `the fault ends at ${until} but begins at ${at}`, `a tick after ${at}`);
      }),
      v.transform((values) => ({ ...values, entryKind })),
    );
    return [entryKind, { helpText, names: Object.keys(entries), schema }] as const;
  });
  return Object.fromEntries(forms);
}

/** Builds the schema of an entry of any kind. The field that names a fault selects the form to validate against. */
export function faultField(hostCount: number, hostNames?: readonly string[]) {
  const forms = createFaultForms(hostCount, hostNames);
  const knownFaults = Object.keys(forms);
  const schemas = Object.values(forms).map((form) => form.schema);
  const field = choice(`one of ${knownFaults.join(', ')}, and at`, schemas, (input) => {
    if (typeof input !== 'object' || input === null || Array.isArray(input))
      return rejectValue(`a fault: { at: tick, ${knownFaults[0]}: … }`);
    const namesInEntry = Object.keys(input);
    const faultNames = namesInEntry.filter((name) => name in forms);
    // `disk` is both a fault and a field of others (`restart: n2, disk: lost`), so pick the form that accepts
    // all the fault names in the entry.
    const mainName = faultNames.find((name) =>
      faultNames.every((other) => forms[name]?.names.includes(other)),
    );
    const form = mainName === undefined ? undefined : forms[mainName];
    if (form !== undefined) return form.schema;
    return faultNames.length === 0
      ? rejectMissingFault(namesInEntry, knownFaults)
      : rejectMultipleFaults(faultNames);
  });
  return v.pipe(
    field,
    v.transform((entry) => entry as Fault),
  );
}

/** Returns a schema that rejects every value. */
function rejectValue(allowed: string): Schema {
  return v.custom<unknown>(() => false, allowed);
}

/** Returns a schema that always fails, suggesting a fault name if the entry seems to contain a typo. */
function rejectMissingFault(namesInEntry: readonly string[], knownFaults: readonly string[]): Schema {
  const unknownName = namesInEntry.find((name) => !['at', 'until', 'number', 'fault'].includes(name));
  return withCheck(v.unknown(), (_, reportError) => {
    if (unknownName === undefined) return reportError([], 'no fault is named', knownFaults.join(', '));
    const similarName = findSimilarName(unknownName, knownFaults);
    reportError(
      [unknownName],
      `unknown fault ${unknownName}${similarName === undefined ? '' : ` (did you mean ${similarName}?)`}`,
      knownFaults.join(', '),
      'name',
    );
  });
}

/** Returns a schema that always fails, pointing at the second fault name in the entry. */
function rejectMultipleFaults(faultNames: readonly string[]): Schema {
  return withCheck(v.unknown(), (_, reportError) => {
    reportError(
      [faultNames[1] ?? ''],
      `${faultNames.join(' and ')} in one entry`,
      'one fault per entry',
      'name',
    );
  });
}
