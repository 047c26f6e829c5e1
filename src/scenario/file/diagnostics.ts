/** Converts valibot's issues into user-facing errors with a source position, a problem and the allowed values. */
import type * as v from 'valibot';
import { suggestName } from '../../base/lib/similar-name.ts';
import { joinWithOr } from '../../base/lib/words.ts';
import { findPlace, type Path, type PositionTree } from '../fields/positions.ts';
import { getHints, type Hints, type Schema } from '../fields/schema-builders.ts';
import { CUSTOM_PROBLEM } from '../fields/with-check.ts';
import type { FieldDiagnostic } from '../scenario-error.ts';
import { createOutline, type Outline, type OutlineField } from './outline.ts';

/** An error in a field of a scenario file. */
export interface SchemaDiagnostic extends FieldDiagnostic {
  /** For a missing key: the path of the map that lacks it, joined by spaces. */
  readonly missingKeyParent?: string;
  /** For an unknown key: the path of the map that contains it, joined by spaces. */
  readonly unknownKeyParent?: string;
}

/** Drops "missing key" errors for maps that also have an unknown key, which is probably a typo of the missing one. */
export function removeFollowOnErrors(diagnostics: readonly SchemaDiagnostic[]): readonly SchemaDiagnostic[] {
  const mapsWithUnknownKeys = new Set(diagnostics.map(({ unknownKeyParent }) => unknownKeyParent));
  return diagnostics.filter(
    ({ missingKeyParent }) => missingKeyParent === undefined || !mapsWithUnknownKeys.has(missingKeyParent),
  );
}

const MAX_SHOWN_LENGTH = 40;

/** Converts one valibot issue to one or more errors. The schemas put the allowed values in `issue.message`. */
export function convertIssue(
  issue: v.BaseIssue<unknown>,
  positions: PositionTree,
  fileSchema: Schema,
): readonly SchemaDiagnostic[] {
  const items = issue.path ?? [];
  const path = items.map(({ key }) => (typeof key === 'number' ? key : String(key)));
  const lastItem = items.at(-1);
  // `expected: 'never'` is how valibot marks an unknown key.
  if (lastItem?.origin === 'key' && issue.expected === 'never')
    return findUnknownKeys(lastItem, path.slice(0, -1), issue, positions, fileSchema);
  return [createDiagnostic(issue, path, positions)];
}

/** Reports every unknown key of a map, since valibot reports only the first. */
function findUnknownKeys(
  firstUnknown: v.IssuePathItem,
  path: Path,
  issue: v.BaseIssue<unknown>,
  positions: PositionTree,
  fileSchema: Schema,
): readonly SchemaDiagnostic[] {
  const allowedKeys = getHints(issue).words ?? [];
  const keys = new Set([String(firstUnknown.key), ...Object.keys(firstUnknown.input as object)]);
  return [...keys]
    .filter((key) => !allowedKeys.includes(key))
    .map((key) => {
      const forms = listForms(key, path, fileSchema);
      const hint = suggestName(key, allowedKeys);
      return {
        path: [...path, key],
        place: findPlace(positions, [...path, key], 'key'),
        problem: `unknown name ${truncate(key)}${hint}`,
        allowed: forms.length === 0 ? issue.message : joinWithOr(forms),
        unknownKeyParent: path.join(' '),
      };
    });
}

/** What newcomers write at the top level, and what they mean. */
const GUESSED_NAMES = new Map([
  ['name', 'title: …'],
  ['duration', 'end: TICK'],
  ['events', 'faults: [{ at: 400, crash: n2 }]'],
  ['steps', 'faults: [{ at: 400, crash: n2 }]'],
]);

/** Returns the ways to write a field whose name is right, but stands in the wrong section, or has dots as in `cluster.nodes`. */
function listForms(key: string, path: Path, fileSchema: Schema): readonly string[] {
  // A name within a fault or a service may be that of a section's field by chance.
  if (path.length > 1) return [];
  const guess = GUESSED_NAMES.get(key);
  if (guess !== undefined && path.length === 0) return [guess];
  const name = key.split('.').at(-1);
  const listFields = (outline: Outline): readonly OutlineField[] => {
    if (outline.kind === 'union') return outline.options.flatMap(listFields);
    return outline.kind === 'object' ? outline.fields : [];
  };
  return listFields(createOutline(fileSchema)).flatMap((section) => {
    if (section.name === name) return `${name}: … at the top level`;
    const hasField = listFields(section.value).some((field) => field.name === name);
    return hasField ? `${section.name}: { ${name}: … }` : [];
  });
}

function createDiagnostic(
  issue: v.BaseIssue<unknown>,
  path: Path,
  positions: PositionTree,
): SchemaDiagnostic {
  const isAboutKey = issue.path?.at(-1)?.origin === 'key';
  const allowed = issue.message;
  // An issue from `withCheck` carries the text of its problem in `received`.
  if (issue.expected === CUSTOM_PROBLEM) {
    const place = findPlace(positions, path, isAboutKey ? 'key' : 'value');
    return { path, place, problem: issue.received, allowed };
  }
  // A missing key has no position, so this is then the position of the map that lacks it.
  const place = findPlace(positions, path, 'value');
  const name = formatName(path);
  // The only other issue that valibot attaches to a key is that the key is missing.
  if (isAboutKey)
    return {
      path,
      place,
      problem: `${name} is missing`,
      allowed,
      missingKeyParent: path.slice(0, -1).join(' '),
    };
  if (issue.input === null) return { path, place, problem: `${name} has no value`, allowed };
  const hint = suggestCorrection(issue.input, getHints(issue));
  return { path, place, problem: `${name} cannot be ${formatInput(issue.input)}${hint}`, allowed };
}

/** Time units that users may write by accident. A tick is one millisecond. */
const TICKS_PER_UNIT: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
};

/** Returns a hint to append to an error: the tick count for a value like `5s`, or the nearest allowed word. */
function suggestCorrection(input: unknown, hints: Hints): string {
  const advice = hints.advise?.(input);
  if (advice !== undefined) return ` (${advice})`;
  if (typeof input !== 'string') return '';
  // Matches a trailing number with a unit, such as `5s` or `1.5 min`.
  const [, digits = '', unit = ''] = /(?:^|\s)(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(input) ?? [];
  const ticks = Number(digits) * (TICKS_PER_UNIT[unit] ?? Number.NaN);
  if (hints.unit === 'ticks' && Number.isInteger(ticks))
    return ` (write ${ticks}: a tick is one millisecond)`;
  // A shorter input resembles any word.
  if (input.length < 3) return '';
  return suggestName(input, hints.words ?? []);
}

/** Names the value at `path` for an error message: `seed`, or `item 2 of faults`. */
function formatName(path: Path): string {
  const lastKey = path.at(-1);
  if (lastKey === undefined) return 'the file';
  if (typeof lastKey === 'string') return lastKey;
  return `item ${lastKey + 1} of ${formatName(path.slice(0, -1))}`;
}

function formatInput(input: unknown): string {
  if (Array.isArray(input)) return input.length === 0 ? 'an empty list' : 'a list';
  if (typeof input === 'object' && input !== null) return `{ ${truncate(Object.keys(input).join(', '))} }`;
  return typeof input === 'string' ? `“${truncate(input)}”` : String(input);
}

function truncate(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length <= MAX_SHOWN_LENGTH ? line : `${line.slice(0, MAX_SHOWN_LENGTH)}…`;
}
