/**
 * The kind of a response leaves out its numbers, most of its flags and texts, and its empty members. Any of these
 * details may tell a refusal from a result, so a baseline keeps the values that it has seen, as `name=value`.
 */

import type { Json } from '../../../base/lib/json.ts';
import type { StoreResponse } from './response-kind.ts';
import { getLineTone, hasKind, listJsonMembers, maskLine } from './response-kind.ts';

export interface Detail {
  /** A path into JSON, or the word before a number in a text. */
  readonly name: string;
  /** As JSON. */
  readonly value: string;
}

/** The learned value of a detail that varies. It stands for a number above 0, and for a text that is not empty. */
const ANY = '*';
/** A few texts may be outcomes, such as `created` and `updated`. More are names. */
const MAX_TEXTS = 3;
/** The words and whole numbers of a text. A time, an address or a name with digits is one word. */
export const TOKEN = /[a-z_]+(?![\w.-]*\d)|-?\w+(?:[.:-]\w+)*/gi;
/** Longer texts are data, and would be slow to scan. */
const MAX_TEXT_LENGTH = 2000;

export function isInteger(text: string): boolean {
  return /^-?\d+$/.test(text);
}

export function nameMember(path: string): string {
  return path.replace(/[^.]*\d[^.]*/g, '#');
}

export function listDetails({ body }: StoreResponse): readonly Detail[] {
  const describe = ([path, value]: readonly [string, Json]): readonly Detail[] => {
    const name = nameMember(path);
    if (typeof value !== 'string') return [{ name, value: JSON.stringify(value) }];
    const text = value.slice(0, MAX_TEXT_LENGTH);
    return [{ name, value: JSON.stringify(maskLine(text)) }, ...listNumbers(text, `${name} `)];
  };
  const members = listJsonMembers(body);
  return members ? [...members].flatMap(describe) : listNumbers(body.slice(-MAX_TEXT_LENGTH), ' ');
}

/** The name of a number in a text has a space. In `acks 2/3`, the names end with `acks` and `acks+`. */
function listNumbers(text: string, prefix: string): readonly Detail[] {
  let name = prefix;
  return (text.match(TOKEN) ?? []).flatMap((token) => {
    const detail = { name, value: token };
    name = isInteger(token) ? `${name}+` : prefix + maskLine(token);
    return isInteger(token) ? [detail] : [];
  });
}

export function formatDetail({ name, value }: Detail): string {
  return `${name}=${value}`;
}

/** Zero, a negative number, a flag and an empty member are the usual ways to say no, so `ANY` does not cover them. */
function isFilled(value: string): boolean {
  return Number(value) > 0 || /^"[^"]/.test(value);
}

/** Returns the known details with those of more responses. */
export function learnDetails(
  responses: readonly StoreResponse[],
  known: readonly string[] = [],
): readonly string[] {
  const details = responses.flatMap(listDetails);
  const all = [...new Set([...known, ...details.map(formatDetail)])];
  const varies = (name: string): boolean => {
    const values = listValues(all, name);
    return (
      values.filter((value) => Number(value) >= 0).length > 1 || values.filter(isFilled).length > MAX_TEXTS
    );
  };
  return letVary(all, [...new Set(details.map(({ name }) => name))].filter(varies));
}

export function letVary(known: readonly string[], names: readonly string[]): readonly string[] {
  const generalize = (entry: string): string => {
    const name = names.find((one) => listValues([entry], one).some(isFilled));
    return name === undefined ? entry : formatDetail({ name, value: ANY });
  };
  return [...new Set(known.map(generalize))];
}

function listValues(known: readonly string[], name: string): readonly string[] {
  return known.flatMap((entry) => (entry.startsWith(`${name}=`) ? [entry.slice(name.length + 1)] : []));
}

/** Such a member says who has responded or when, and so is no outcome. */
const ORIGIN_NAME = /(?:node|host|server|replica|leader|id|port|by|from|term|epoch|view)$/i;

/** Returns the details that tell dropped writes from acknowledged ones. A drift does so only if several have nothing else, and all share it. */
export function learnSigns(responses: readonly StoreResponse[], known: readonly string[]): readonly string[] {
  const all = responses.map((response) => listChanges(response, known));
  const drifted = all.filter((changes) => changes.length > 0 && changes.every(({ isDrift }) => isDrift));
  const isCode = (change: Change): boolean =>
    drifted.length > 1 &&
    !ORIGIN_NAME.test(change.name) &&
    drifted.every((changes) => changes.map(formatDetail).includes(formatDetail(change)));
  return [
    ...new Set(
      all.flat().flatMap((change) => (!change.isDrift || isCode(change) ? formatDetail(change) : [])),
    ),
  ];
}

/** Unlike a flag or a zero, the code of a refused write means the same for a read. */
export function hasErrorCode(details: readonly Detail[], signs: readonly string[] = []): boolean {
  return details.some((detail) => Number(detail.value) > 0 && signs.includes(formatDetail(detail)));
}

export interface Change extends Detail {
  /** Whether one positive number or name has replaced another, as after an election. */
  readonly isDrift: boolean;
}

/** Whether a change is that of a flag, a code or an error. A very short name may stand for any of them. */
export function mayDenyValue({ name, value, isDrift }: Change): boolean {
  const isOutcome = /code|stat|ret|result|err|exception|warn|^\W*\w{0,2}$/i.test(name);
  return (
    !isDrift && (isOutcome || /^"?(?:true|false|[01]|-\d+)"?$/i.test(value) || getLineTone(value) === 'error')
  );
}

/** Returns the details of a response that are not among the known ones. A member with a code among `signs` never drifts. */
export function listChanges(
  response: StoreResponse,
  known: readonly string[],
  signs: readonly string[] = [],
): readonly Change[] {
  return listDetails(response).flatMap(({ name, value }) => {
    const values = listValues(known, name);
    const isPlain = (): boolean => isFilled(value) && (Number(value) > 0 || getLineTone(value) !== 'error');
    // A number after a new word is in a line that the kind has already been judged by.
    if (hasKind(values, value) || (values.length === 0 && name.includes(' '))) return [];
    if (values.includes(ANY) && isPlain()) return [];
    return [
      { name, value, isDrift: isPlain() && values.some(isFilled) && !listValues(signs, name).some(isFilled) },
    ];
  });
}
