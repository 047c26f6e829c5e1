/** The schema of one entry of `faults` in a scenario file, put together from the fields of all faults. */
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
/** The fields that end a fault, by `FaultEnd`. Help lists some before `number`, and some after it. */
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

interface Form {
  readonly meaning: string;
  /** The names of its fields. */
  readonly names: readonly string[];
  readonly schema: Schema;
}

/** All forms of a fault in a file with this many hosts: used for checks and help. */
export function createFaultForms(nodes: number, hosts?: readonly string[]): Readonly<Record<string, Form>> {
  const kit = createFieldKit(nodes, hosts);
  const forms = Object.entries(FAULT_FORMS).map(([what, { meaning, fields, end }]) => {
    const [before, after] = END_FIELDS[end];
    const entries: FieldSchemas = { ...FIRST_FIELDS, ...fields(kit), ...before, ...LAST_FIELDS, ...after };
    const schema = v.pipe(
      withCheck(objectOf(entries), (values, reportMistake) => {
        const entry = values as EntryTimes & typeof values;
        const { at, until } = entry;
        if (until !== undefined && until <= at)
          reportMistake(['until'], `it ends at ${until} and begins at ${at}`, `a tick after ${at}`);
      }),
      v.transform((values) => ({ ...values, what })),
    );
    return [what, { meaning, names: Object.keys(entries), schema }] as const;
  });
  return Object.fromEntries(forms);
}

/** One entry of the list. Its form is determined by the one field that names a fault. */
export function faultField(nodes: number, hosts?: readonly string[]) {
  const forms = createFaultForms(nodes, hosts);
  const names = Object.keys(forms);
  const options = Object.values(forms).map((form) => form.schema);
  const field = choice(`one of ${names.join(', ')}, and at`, options, (input) => {
    if (typeof input !== 'object' || input === null || Array.isArray(input))
      return rejectValue(`a fault: { at: tick, ${names[0]}: … }`);
    const namesInEntry = Object.keys(input);
    const faultNames = namesInEntry.filter((name) => name in forms);
    const [first] = faultNames;
    // A field like `disk` is a fault of its own, or a field of another fault: `restart: n2, disk: lost`.
    const mainName = faultNames.find((name) =>
      faultNames.every((other) => forms[name]?.names.includes(other)),
    );
    const form = mainName === undefined ? undefined : forms[mainName];
    if (form !== undefined) return form.schema;
    return first === undefined ? reportNoFault(namesInEntry, names) : reportTwoFaults(faultNames);
  });
  return v.pipe(
    field,
    v.transform((faultNames) => faultNames as Fault),
  );
}

function rejectValue(allowed: string): Schema {
  return v.custom<unknown>(() => false, allowed);
}

function reportNoFault(namesInEntry: readonly string[], names: readonly string[]): Schema {
  const unknown = namesInEntry.find((name) => !['at', 'until', 'number', 'fault'].includes(name));
  return withCheck(v.unknown(), (_, reportMistake) => {
    if (unknown === undefined) return reportMistake([], 'no fault is named', names.join(', '));
    const similarName = findSimilarName(unknown, names);
    reportMistake(
      [unknown],
      `unknown fault ${unknown}${similarName === undefined ? '' : ` (did you mean ${similarName}?)`}`,
      names.join(', '),
      'name',
    );
  });
}

function reportTwoFaults(faultNames: readonly string[]): Schema {
  return withCheck(v.unknown(), (_, reportMistake) => {
    reportMistake(
      [faultNames[1] ?? ''],
      `${faultNames.join(' and ')} in one entry`,
      'one fault an entry',
      'name',
    );
  });
}
