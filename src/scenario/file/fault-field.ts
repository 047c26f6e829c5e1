/** Builds the schema of one entry in a scenario file's `faults` list from the definitions of all faults. */
import * as v from 'valibot';
import { findSimilarName } from '../../lib/similar-name.ts';
import type { CompoundFault, EntryTimes } from '../faults/compound/compound-fault.ts';
import type { Fault } from '../faults/forms.ts';
import { FAULT_FORMS } from '../faults/forms.ts';
import { actNumber, createFieldKit, linkUntil } from './field-kit.ts';
import { tick } from './scalars.ts';
import type { FieldSchemas, Schema } from './schema-builders.ts';
import { choice, described, objectOf, optional } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

const HOST_UNTIL_MEANING =
  'when it ends; by default at heal or at the end of the run. The process, clock or disk is sound again then, whatever else was done to it';
const FIRST_FIELDS = { at: described(tick, 'when it begins') };
const LAST_FIELDS = {
  number: optional(
    actNumber,
    'names the fault for its random draws; 1000 × its place in the list by default',
  ),
};
/** The fields that each `FaultEnd` adds, split around `LAST_FIELDS` because help lists fields in schema order. */
const END_FIELDS: Readonly<
  Record<CompoundFault<FieldSchemas>['end'], readonly [before: FieldSchemas, after: FieldSchemas]>
> = {
  once: [{}, {}],
  until: [{ until: optional(tick, HOST_UNTIL_MEANING) }, {}],
  links: [
    { until: v.exactOptional(linkUntil) },
    { fault: optional(actNumber, 'name by which remove ends it; its number by default') },
  ],
};

/** The schema of one kind of entry, such as `crash`, with its help text. */
interface Form {
  readonly meaning: string;
  /** The names of all fields that the entry may have. */
  readonly names: readonly string[];
  readonly schema: Schema;
}

/** Builds the schema of every kind of entry, keyed by fault name, for a file with `nodes` hosts. */
export function createFaultForms(
  nodes: number,
  hostNames?: readonly string[],
): Readonly<Record<string, Form>> {
  const kit = createFieldKit(nodes, hostNames);
  const forms = Object.entries(FAULT_FORMS).map(([what, { meaning, fields, end }]) => {
    const [before, after] = END_FIELDS[end];
    const entries: FieldSchemas = { ...FIRST_FIELDS, ...fields(kit), ...before, ...LAST_FIELDS, ...after };
    const schema = v.pipe(
      withCheck(objectOf(entries), (values, reportError) => {
        const entry = values as EntryTimes & typeof values;
        const { at, until } = entry;
        if (until !== undefined && until <= at)
          reportError(['until'], `it ends at ${until} and begins at ${at}`, `a tick after ${at}`);
      }),
      v.transform((values) => ({ ...values, what })),
    );
    return [what, { meaning, names: Object.keys(entries), schema }] as const;
  });
  return Object.fromEntries(forms);
}

/** Builds the schema of an entry of any kind. The field that names a fault selects the form to validate against. */
export function faultField(nodes: number, hostNames?: readonly string[]) {
  const forms = createFaultForms(nodes, hostNames);
  const names = Object.keys(forms);
  const schemas = Object.values(forms).map((form) => form.schema);
  const field = choice(`one of ${names.join(', ')}, and at`, schemas, (input) => {
    if (typeof input !== 'object' || input === null || Array.isArray(input))
      return rejectValue(`a fault: { at: tick, ${names[0]}: … }`);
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
      ? rejectMissingFault(namesInEntry, names)
      : rejectMultipleFaults(faultNames);
  });
  return v.pipe(
    field,
    v.transform((entry) => entry as Fault),
  );
}

function rejectValue(allowed: string): Schema {
  return v.custom<unknown>(() => false, allowed);
}

/** Returns a schema that always fails, suggesting a fault name if the entry seems to contain a typo. */
function rejectMissingFault(namesInEntry: readonly string[], names: readonly string[]): Schema {
  const unknownName = namesInEntry.find((name) => !['at', 'until', 'number', 'fault'].includes(name));
  return withCheck(v.unknown(), (_, reportError) => {
    if (unknownName === undefined) return reportError([], 'no fault is named', names.join(', '));
    const similarName = findSimilarName(unknownName, names);
    reportError(
      [unknownName],
      `unknown fault ${unknownName}${similarName === undefined ? '' : ` (did you mean ${similarName}?)`}`,
      names.join(', '),
      'name',
    );
  });
}

function rejectMultipleFaults(faultNames: readonly string[]): Schema {
  return withCheck(v.unknown(), (_, reportError) => {
    reportError(
      [faultNames[1] ?? ''],
      `${faultNames.join(' and ')} in one entry`,
      'one fault an entry',
      'name',
    );
  });
}
