/**
 * Reduces a store's response to what it says about the outcome. A baseline sees few of the errors that faults cause, so
 * the words that stores commonly use decide on a kind of response that it has not seen.
 */

import { hashText } from '../../../base/lib/hash.ts';
import type { Json } from '../../../base/lib/json.ts';
import { tryParseJson } from '../../../base/lib/json.ts';
import { writtenValue } from '../../../base/model/operation.ts';
import type { ClientRequest } from '../../scenario/protocol.ts';

export interface StoreResponse {
  readonly status: number;
  readonly body: string;
}

/** A request with what came back, for people, and the response if there was one. */
export interface StoreExchange {
  readonly text: string;
  readonly response?: StoreResponse | undefined;
}

/** `pending`: the store has only queued the request. `coded`: it has a code that most stores use for an error. */
export type Tone = 'success' | 'error' | 'pending' | 'coded' | 'neutral';

/** RFC 9110, section 15.3.3. */
export const ACCEPTED = 202;
export const NOT_FOUND = 404;
const MAX_KIND_LENGTH = 200;
const MAX_DEPTH = 8;

/** The fields of the outcome may be wrapped in one of these. */
const ENVELOPE = /^(?:result|data|response|body|meta)\./i;
const FLAG_FIELD = /^(?:ok|success(?:ful)?|succeeded|committed|acknowledged|ack|stored|applied)$/i;
const ERROR_FIELD = /^(?:err|errors?|errmsg|err(?:or)?_?(?:code|message)|errno|exception)(?:\.|$)/i;
const CODE_FIELD = /^(?:code|status(?:_?code)?|rc|ret)$/i;
const MESSAGE_FIELD = /^(?:\.|status|result|state|outcome|type|code|message|msg|reason|detail)$/i;
const FOUND_FIELD = /(?:^|\.)(?:found|exists?|present|hit)$/i;

const SUCCESS_WORDS =
  /^\W*(?:ok|success\w*|stored|done|true|created|updated|saved|written|committed|no error|none)\b/i;
const PENDING_WORDS = /\b(?:pending|(?:en)?queued)\b/i;
const REFUSAL_WORDS =
  /\b(?:time[d ]*out|unavailable|busy|retry|try again|redirect\w*|moved|nack|(?:not?|wrong) (?:the |a |my )?(?:leader|primary|master|owner|shard|quorum|majority|ready|stored|committed|ok))\b/i;
const ERROR_WORDS =
  /\b(?:err(?:or)?|fail(?:ed|ure)?|rejected|refused|denied|aborted|cannot|could not|unable|read ?only)\b|^false$/i;
const MISSING_WORDS =
  /\b(?:not found|no (?:such )?(?:key|value|entry)|missing|absent|not exist|unknown key|key error|nil)\b/i;

/** Returns the scalars of a JSON body by their paths, or undefined for another body. */
export function listJsonFields(body: string): ReadonlyMap<string, Json> | undefined {
  const walk = (json: Json, path: readonly string[]): readonly (readonly [string, Json])[] => {
    if (typeof json !== 'object' || json === null) return [[path.join('.') || '.', json]];
    return path.length < MAX_DEPTH
      ? Object.entries(json).flatMap(([name, item]) => walk(item, [...path, name]))
      : [];
  };
  // A failed parse costs a stack trace.
  const json = /^\s*(?:[-\d"[{]|true|false|null)/.test(body)
    ? (tryParseJson(body) as Json | undefined)
    : undefined;
  return json === undefined ? undefined : new Map(walk(json, []));
}

/**
 * Formats a response without what varies, such as `200 {found: false, term}`. Other fields than those of the outcome
 * keep only their names, since the name of a leader is steady in a baseline, but not in a run.
 * @param places the fields that may hold a value
 */
export function getKind(
  { status, body }: StoreResponse,
  operation: ClientRequest,
  places: readonly string[] = [],
): string {
  const mask = (text: string): string =>
    text.replace(/[\w.-]+/g, (word) =>
      word === writtenValue(operation) ? '{value}' : word.replace(/^.*\d.*/, '#'),
    );
  const paths = places.map((place) => place.match(/[^.[\]]+/g)?.join('.'));
  const format = ([path, value]: readonly [string, Json]): string => {
    if (paths.includes(path.replaceAll(operation.key, '{key}')))
      return `${mask(path)}: ${mask(JSON.stringify(value))}`;
    const isFlag = typeof value === 'boolean' && FLAG_FIELD.test(path.replace(/^\D*\./, ''));
    const names = [FLAG_FIELD, ERROR_FIELD, CODE_FIELD, MESSAGE_FIELD, FOUND_FIELD];
    if (!isFlag && !names.some((name) => name.test(path.replace(ENVELOPE, '')))) return mask(path);
    return `${mask(path)}: ${typeof value === 'string' ? mask(JSON.stringify(value)) : value}`;
  };
  const fields = listJsonFields(body);
  const text = body.trim().replace(/\s+/g, ' ');
  // Of a bare number, only these two stand for an outcome.
  const plain = text === '0' || text === '-1' ? text : mask(text);
  const outline =
    fields === undefined || fields.has('.')
      ? plain
      : `{${[...new Set([...fields].map(format))].sort().join(', ')}}`;
  const kind = `${status} ${outline}`.trim();
  return kind.length > MAX_KIND_LENGTH ? `${status} long ${hashText(kind, 0) >>> 0}` : kind;
}

/** A learned kind has `***` in place of a secret. */
export function hasKind(kinds: readonly string[], kind: string): boolean {
  return kinds.some((known) => {
    const [start = '', ...rest] = known.split('***');
    return rest.length === 0 ? known === kind : kind.startsWith(start) && kind.endsWith(rest.at(-1) ?? '');
  });
}

export function getTone({ status, body }: StoreResponse): Tone {
  if (status >= 300) return 'error';
  const fields = listJsonFields(body) ?? new Map([['.', body]]);
  const list = (name: RegExp): readonly Json[] =>
    [...fields].flatMap(([path, value]) => (name.test(path.replace(ENVELOPE, '')) ? [value] : []));
  const says = (words: RegExp): boolean =>
    list(MESSAGE_FIELD).some((value) => words.test(splitWords(`${value}`)));
  const flags = list(FLAG_FIELD);
  if (flags.some((flag) => flag === false || flag === 0)) return 'error';
  if (status === ACCEPTED) return 'pending';
  // A store that claims success has acknowledged the write, whatever it adds about its replicas.
  if (body.trim() === '' || flags.some(Boolean) || says(SUCCESS_WORDS)) return 'success';
  const hasError = list(ERROR_FIELD).some((error) => error && !SUCCESS_WORDS.test(`${error}`));
  if (hasError || says(REFUSAL_WORDS) || says(ERROR_WORDS)) return 'error';
  if (says(PENDING_WORDS)) return 'pending';
  const isOdd = (code: Json): boolean =>
    typeof code === 'number' && code !== 0 && (code < 200 || code >= 300);
  return list(CODE_FIELD).some(isOdd) ? 'coded' : 'neutral';
}

/** Whether the body says that the host will not serve the request, such as "not the leader". */
export function saysRefusal({ body }: StoreResponse): boolean {
  const fields = [...(listJsonFields(body) ?? [['.', body] as const])];
  return fields.some(([path, value]) => REFUSAL_WORDS.test(splitWords(value === true ? path : `${value}`)));
}

export function saysMissing({ body }: StoreResponse): boolean {
  const isNotFound = [...(listJsonFields(body) ?? [])].some(
    ([path, value]) => FOUND_FIELD.test(path) && value === false,
  );
  return isNotFound || MISSING_WORDS.test(splitWords(body));
}

/** Turns `ErrWrongLeader` and `NOT_FOUND` into words. */
function splitWords(text: string): string {
  return text.replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, ' ').trim();
}
