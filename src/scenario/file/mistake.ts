/** Turns the issues that valibot finds in a scenario file into messages with position, problem and allowed values. */
import type * as v from 'valibot';
import { findSimilarName } from '../../lib/similar-name.ts';
import type { FieldMistake } from '../scenario-error.ts';
import type { Path, PositionTree } from './positions.ts';
import { findPlace } from './positions.ts';
import { CUSTOM_PROBLEM } from './with-check.ts';

/** An error in a file, with what is allowed. */
export interface Mistake extends FieldMistake {
  /** The path of the map in which a name is missing. */
  readonly missingIn?: string;
  /** The path of the map that has an unknown name. */
  readonly unknownIn?: string;
}

/** The errors to report: an unknown name beside a missing one is probably meant to be that one. */
export function removeConsequences(mistakes: readonly Mistake[]): readonly Mistake[] {
  const mapsWithUnknownNames = new Set(mistakes.map(({ unknownIn }) => unknownIn));
  return mistakes.filter(({ missingIn }) => missingIn === undefined || !mapsWithUnknownNames.has(missingIn));
}

const MAX_SHOWN_LENGTH = 40;

/** Converts an issue of the schema to errors with their positions. */
export function convertIssue(issue: v.BaseIssue<unknown>, root: PositionTree): readonly Mistake[] {
  const items = issue.path ?? [];
  const path = items.map(({ key }) => (typeof key === 'number' ? key : String(key)));
  const last = items.at(-1);
  if (last?.origin === 'key' && issue.expected === 'never')
    return findUnknownNames(last, path.slice(0, -1), issue.message, root);
  return [createMistake(issue, path, last?.origin === 'key', root)];
}

/**
 * The schema reports only the first unknown name of a map.
 * @param firstUnknown that one
 * @param allowed all valid names
 */
function findUnknownNames(
  firstUnknown: v.IssuePathItem,
  path: Path,
  allowed: string,
  root: PositionTree,
): readonly Mistake[] {
  const allowedValues = allowed.split(', ');
  const names = new Set([String(firstUnknown.key), ...Object.keys(firstUnknown.input as object)]);
  return [...names]
    .filter((name) => !allowedValues.includes(name))
    .map((name) => {
      const similarName = findSimilarName(name, allowedValues);
      const hint = similarName === undefined ? '' : ` (did you mean ${similarName}?)`;
      return {
        path: [...path, name],
        place: findPlace(root, [...path, name], 'name'),
        problem: `unknown name ${shorten(name)}${hint}`,
        allowed,
        unknownIn: path.join(' '),
      };
    });
}

function createMistake(
  issue: v.BaseIssue<unknown>,
  path: Path,
  isAboutName: boolean,
  root: PositionTree,
): Mistake {
  const findPart = (part: 'name' | 'value') => findPlace(root, path, part);
  const allowed = issue.message;
  if (issue.expected === CUSTOM_PROBLEM)
    return { path, place: findPart(isAboutName ? 'name' : 'value'), problem: issue.received, allowed };
  const name = formatName(path);
  if (isAboutName)
    return {
      path,
      place: findPart('value'),
      problem: `${name} is missing`,
      allowed,
      missingIn: path.slice(0, -1).join(' '),
    };
  const problem =
    issue.input === null
      ? `${name} has no value`
      : `${name} cannot be ${formatInput(issue.input)}${suggestCorrection(issue.input, allowed)}`;
  return { path, place: findPart('value'), problem, allowed };
}

/** Times with these units, in ticks. */
const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000 };

/** Suggests the word that was probably meant, or how to write a time. */
function suggestCorrection(input: unknown, allowed: string): string {
  if (typeof input !== 'string') return '';
  const [, digits = '', unit = ''] = /(?:^|\s)(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(input) ?? [];
  const ticks = Number(digits) * (UNITS[unit] ?? Number.NaN);
  if (allowed.includes('ticks') && Number.isInteger(ticks))
    return ` (write ${ticks}: a tick is one millisecond)`;
  const words = allowed.split(/, | or /);
  if (words.length < 2 || input.length < 3) return '';
  const similarWord = findSimilarName(input, words);
  return similarWord === undefined ? '' : ` (did you mean ${similarWord}?)`;
}

function formatName(path: Path): string {
  const last = path.at(-1);
  if (last === undefined) return 'the file';
  if (typeof last === 'string') return last;
  return `item ${last + 1} of ${formatName(path.slice(0, -1))}`;
}

function formatInput(input: unknown): string {
  if (Array.isArray(input)) return input.length === 0 ? 'an empty list' : 'a list';
  if (typeof input === 'object' && input !== null) return `{ ${shorten(Object.keys(input).join(', '))} }`;
  return typeof input === 'string' ? `“${shorten(input)}”` : String(input);
}

function shorten(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length <= MAX_SHOWN_LENGTH ? line : `${line.slice(0, MAX_SHOWN_LENGTH)}…`;
}
