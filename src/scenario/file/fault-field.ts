/** Builds the schema of one entry in a scenario file's `faults` list from the definitions of all faults. */
import * as v from 'valibot';
import { suggestName } from '../../base/lib/similar-name.ts';
import type { CommonEntryFields } from '../faults/compound/compound-fault.ts';
import { ENTRY_TYPES, type FaultEntry } from '../faults/entry-types.ts';
import { createFieldKit, linkUntil } from '../fields/field-kit.ts';
import { actNumber, tick } from '../fields/scalars.ts';
import type { FieldSchemas, Schema } from '../fields/schema-builders.ts';
import { choice, isMap, objectOf, optional, required } from '../fields/schema-builders.ts';
import { withCheck } from '../fields/with-check.ts';

const hostUntil = optional(
  tick,
  'end tick; by default the fault lasts until heal or the end of the run. This also ends any other fault of the same process, clock or disk',
);
const number = optional(
  actNumber,
  'seed of the random choices of this entry; by default 1000 × its position in the list',
);
const faultId = optional(actNumber, 'ID that a `remove` entry can refer to; defaults to `number`');

/** The fields that follow an entry's own, depending on what can end it. Help lists them in this order. */
const TRAILING_FIELDS = {
  nothing: { number },
  until: { until: hostUntil, number },
  'until-or-remove': { until: v.exactOptional(linkUntil), number, fault: faultId },
};

/** The fields that any type of entry may have. */
export const COMMON_FIELD_NAMES = ['at', 'until', 'number', 'fault'];

/** The schema of one kind of entry, such as `crash`, with its help text. */
interface EntrySchema {
  readonly helpText: string;
  /** The names of all fields that the entry may have. */
  readonly fieldNames: readonly string[];
  readonly schema: Schema;
}

/** Builds the schema of every kind of entry, keyed by fault name, for a file with `hostCount` hosts. */
export function createEntrySchemas(
  hostCount: number,
  hostNames?: readonly string[],
): Readonly<Record<string, EntrySchema>> {
  const kit = createFieldKit(hostCount, hostNames);
  const entrySchemas = Object.entries(ENTRY_TYPES).map(([entryKind, { helpText, fields, endedBy }]) => {
    const allFields: FieldSchemas = {
      at: required(tick, 'start tick'),
      ...fields(kit),
      ...TRAILING_FIELDS[endedBy ?? 'nothing'],
    };
    const schema = v.pipe(
      withCheck(objectOf(allFields), (values, reportError) => {
        const { at, until } = values as CommonEntryFields & typeof values;
        if (until !== undefined && until <= at)
          reportError(['until'], `the fault ends at ${until} but begins at ${at}`, `a tick after ${at}`);
      }),
      v.transform((values) => ({ ...values, entryKind })),
    );
    return [entryKind, { helpText, fieldNames: Object.keys(allFields), schema }] as const;
  });
  return Object.fromEntries(entrySchemas);
}

/** Builds the schema of an entry of any kind. The key that names a fault selects the schema to check against. */
export function createEntryField(hostCount: number, hostNames?: readonly string[]) {
  const entrySchemas = createEntrySchemas(hostCount, hostNames);
  const knownFaults = Object.keys(entrySchemas);
  const schemas = Object.values(entrySchemas).map(({ schema }) => schema);
  const field = choice(`\`at\` and one of ${knownFaults.join(', ')}`, schemas, (input) => {
    if (!isMap(input)) return v.custom<unknown>(() => false, `a fault: { at: tick, ${knownFaults[0]}: … }`);
    const namesInEntry = Object.keys(input);
    const faultNames = namesInEntry.filter((name) => name in entrySchemas);
    // `disk` is both a fault and a field of others (`restart: n2, disk: lost`), so pick the schema that
    // accepts all the fault names in the entry.
    const mainName = faultNames.find((name) =>
      faultNames.every((other) => entrySchemas[name]?.fieldNames.includes(other)),
    );
    const match = mainName === undefined ? undefined : entrySchemas[mainName];
    if (match !== undefined) return match.schema;
    return faultNames.length === 0
      ? rejectMissingFault(namesInEntry, knownFaults)
      : rejectMultipleFaults(faultNames);
  });
  return v.pipe(
    field,
    v.transform((entry) => entry as FaultEntry),
  );
}

const REQUEST_VERBS = ['create', 'read', 'update', 'delete', 'put', 'get', 'write'];
const REQUEST_FORMS = '{ at: 400, operation: { put: k, value: v } } or { at: 500, operation: { read: k } }';

/** Returns a schema that always fails, suggesting a fault name if the entry seems to contain a typo. */
function rejectMissingFault(namesInEntry: readonly string[], knownFaults: readonly string[]): Schema {
  const unknownName = namesInEntry.find((name) => !COMMON_FIELD_NAMES.includes(name));
  return withCheck(v.unknown(), (_, reportError) => {
    if (unknownName === undefined) return reportError([], 'no fault is named', knownFaults.join(', '));
    if (REQUEST_VERBS.includes(unknownName))
      return reportError([unknownName], `${unknownName} is no fault`, REQUEST_FORMS, 'key');
    const hint = suggestName(unknownName, knownFaults);
    reportError([unknownName], `unknown fault ${unknownName}${hint}`, knownFaults.join(', '), 'key');
  });
}

/** Returns a schema that always fails, pointing at the second fault name in the entry. */
function rejectMultipleFaults(faultNames: readonly string[]): Schema {
  const problem = `${faultNames.join(' and ')} in one entry`;
  return withCheck(v.unknown(), (_, reportError) =>
    reportError([faultNames[1] ?? ''], problem, 'one fault per entry', 'key'),
  );
}
