/**
 * Reduces a store's response to its kind, which is the same at other keys and times, and to its tone, which is what its
 * words suggest. A tone steers the clients and the baseline's probes. The checkers rely only on plain words for an error.
 */

import { hashText } from '../../../base/lib/hash.ts';
import { type Json, tryParseJson } from '../../../base/lib/json.ts';
import { writtenValue } from '../../../base/model/operation.ts';
import type { Answer, ClientRequest } from '../../../scenario/protocol.ts';
import { RANDOM_VALUE_LENGTH } from '../../../sim/clients/draw-operation.ts';
import type { Guess } from '../../../sim/trace/event.ts';
import type { Framing } from '../../plan/store-api.ts';

export interface StoreResponse {
  /** That of HTTP. Other transports give `SUCCESS`, `NOT_FOUND` or `SERVER_ERROR`. */
  readonly status: number;
  readonly body: string;
  /** The status in the terms of a transport other than HTTP: an exit status, a name of gRPC, or '' for lines. */
  readonly code?: number | string;
  /** Whether its protocol marks the body as a value. */
  readonly isValue?: boolean;
  /** Whether only a pause or the end of the connection has ended it. */
  readonly mayBeCut?: boolean;
}

export type ResponseGuess = Omit<Guess, 'text' | 'result'> & { readonly result?: Answer };

/** A request with what came back, for people, and the response if there was one. */
export interface StoreExchange {
  readonly text: string;
  readonly response?: StoreResponse | undefined;
  /** The response alone, for people. */
  readonly received?: string;
  readonly guess?: ResponseGuess | undefined;
  readonly framing?: Framing;
  /** The host that has responded, if the store's own client has chosen it. */
  readonly servedBy?: number;
}

/** `pending`: the store has only queued the request. `coded`: it has a code that most stores use for an error. */
export type Tone = 'success' | 'error' | 'pending' | 'coded' | 'neutral';

/** RFC 9110, section 15.3.3. */
export const ACCEPTED = 202;
export const SUCCESS = 200;
export const NOT_FOUND = 404;
export const SERVER_ERROR = 500;
/** A client may print its whole usage after the line that tells its errors apart. */
const MAX_KIND_LINES = 48;
const MAX_KIND_LENGTH = 200;
const MAX_DEPTH = 8;

/** The fields of the outcome may be wrapped in one of these. */
const ENVELOPE = /^(?:result|data|response|body|meta)\./i;
const FLAG_FIELD = /^(?:is_?)?(?:ok|success(?:ful)?|succeeded|committed|acknowledged|ack|stored|applied)$/i;
const ERROR_FIELD = /^(?:err|errors?|errmsg|err(?:or)?_?(?:code|message)|errno|exception)(?:\.|$)/i;
const CODE_FIELD = /^(?:code|status(?:_?code)?|rc|ret)$/i;
const MESSAGE_FIELD =
  /^(?:\.|status|result|state|outcome|type|code|message|msg|reason|detail|reply|response)$/i;
const FOUND_FIELD = /(?:^|\.)(?:found|exists?|present|hit)$/i;

const SUCCESS_WORDS =
  /^\W*(?:ok|success\w*|stored|done|true|created|updated|saved|written|committed|no error|none)\b/i;
const PENDING_WORDS = /\b(?:pending|(?:en)?queued)\b/i;
const REFUSAL_WORDS =
  /\b(?:time[d ]*out|unavailable|busy|retry|try again|redirect\w*|moved|nack|(?:not?|wrong) (?:the |a |my )?(?:leader|primary|master|owner|shard|quorum|majority|ready|stored|committed|ok))\b/i;
const ERROR_WORDS =
  /\b(?:err(?:or)?|fail(?:ed|ure)?|rejected|refused|denied|aborted|cannot|could not|unable|read ?only)\b|^false$/i;
const MISSING_WORDS =
  /\b(?:not found|no (?:such )?(?:key|value|entry)|missing|absent|(?:not|doesn'?t) exist|unknown key|key error|nil)\b/i;

const ERROR_START =
  /^\W*(?:err(?:or)?|fail(?:ed|ure)?|fatal|exception|refused|rejected|denied|unavailable|time[d ]*out)\b/i;
const SUCCESS_SIGN =
  /(?<!\bnot (?:be )?)\b(?:ok|succe\w+|stored|saved|written|wrote|persisted|committed|applied|accepted|kept|done|created|inserted|added|updated|deleted|removed|locally|queued)\b/i;

/** A field that says that there is no error, and one that denies a success, in any notation. */
const NO_ERROR =
  /\b(?:no errors?|0 (?:errors|failed)|err(?:ors?)?\W+(?:null|none|nil|false|ok|0)\b|err(?:or)?['"]?: ?(?:""|''))/gi;
const NO_SUCCESS =
  /\b(?:ok|success|stored|committed)\W+(?:false|0)\b|\b(?:not |never |un)(?:succe|stored)|\bleader is\b|^[45]\d\d\b|^-1$/i;
/** A number that stands for an outcome, unlike that of a node, a version or a time. */
const OUTCOME_NUMBER =
  /(^(?:[2-5]\d\d(?= [a-z])|0$|-1$)|\b(?:status|code|rc|success|result|returned|response|reply)\W{1,4}(?:[01]|[2-5]\d\d)\b(?![.:]\d)|\(integer\) 0$|\b0(?= of \d|\/\d))/i;

export function isSuccessStatus(status: number): boolean {
  return status >= 200 && status < 300 && status !== ACCEPTED;
}

export function isJsonDocument(body: string): boolean {
  return /^\s*[[{]/.test(body) && tryParseJson(body) !== undefined;
}

export function isFreeText({ code, isValue, body }: StoreResponse): boolean {
  return code !== undefined && !isValue && !isJsonDocument(body);
}

export function listLines(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim() || []);
}

/** Replaces keys, values and other words that vary by `#`. */
export function maskLine(line: string): string {
  const mask = (word: string): string =>
    /\d/.test(word) || (word.length >= RANDOM_VALUE_LENGTH && /^[a-z.]+$/.test(word)) ? '#' : word;
  const parts = line.replace(/\s+/g, ' ').split(OUTCOME_NUMBER);
  const masked = parts
    .map((part, index) => (index % 2 === 0 ? part.replace(/[\w\xb5]+(?:[.-][\w\xb5]+)*/g, mask) : part))
    .join('');
  return masked.length > MAX_KIND_LENGTH ? `long ${hashText(masked, 0) >>> 0}` : masked;
}

/** The status comes last, like the end of a command. */
export function listKindLines({ body, code }: StoreResponse): readonly string[] {
  return [...listLines(body).map(maskLine), ...(code ? [formatCode(code)] : [])];
}

function formatCode(code: number | string): string {
  return typeof code === 'number' ? `exit ${code}` : code;
}

export function getLineTone(line: string): Tone {
  if (isJsonDocument(line)) return getTone({ status: SUCCESS, code: '', body: line });
  const words = splitWords(line.replace(NO_ERROR, ''));
  const isDenied = NO_SUCCESS.test(line.replace(/^\W*ok\b(?!\W+false).*/i, ''));
  if (!isDenied && SUCCESS_WORDS.test(words)) return 'success';
  if (isDenied || REFUSAL_WORDS.test(words) || ERROR_WORDS.test(words)) return 'error';
  if (PENDING_WORDS.test(words)) return 'pending';
  return /\b(?:ok|succe(?:ss|ed)\w*|stored|committed)\b/i.test(words) ? 'success' : 'neutral';
}

/** Returns the scalars of a JSON body by their paths, or undefined for another body. */
export function listJsonFields(body: string): ReadonlyMap<string, Json> | undefined {
  const members = listJsonMembers(body);
  return members && new Map([...members].filter(([, value]) => typeof value !== 'object' || value === null));
}

/** Returns the scalars, and also the empty lists and objects. */
export function listJsonMembers(body: string): ReadonlyMap<string, Json> | undefined {
  const walk = (json: Json, path: readonly string[]): readonly (readonly [string, Json])[] => {
    if (typeof json !== 'object' || json === null || Object.keys(json).length === 0)
      return [[path.join('.') || '.', json]];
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
  response: StoreResponse,
  operation: ClientRequest,
  places: readonly string[] = [],
): string {
  if (isFreeText(response)) {
    const lines = listKindLines(response);
    return lines.toSpliced(MAX_KIND_LINES / 2, lines.length - MAX_KIND_LINES).join('\n');
  }
  const { body, code } = response;
  const status = code === undefined ? response.status : formatCode(code || '');
  const mask = (text: string): string =>
    text.replace(/[\w.-]+/g, (word) =>
      word === writtenValue(operation)
        ? '{value}'
        : code !== undefined && operation.kind !== 'read'
          ? word.replace(/^.*\d.*|^[a-z.]{14,}$/, '#')
          : word.replace(operation.kind === 'read' ? /^.*\d.*/ : /^.*\d.*|^[a-z]{14}(?:\.[a-z]{14,})?$/, '#'),
    );
  const paths = places.map((place) => place.match(/[^.[\]]+/g)?.join('.'));
  const format = ([path, value]: readonly [string, Json]): string => {
    if (paths.includes(path.replaceAll(operation.key, '{key}')))
      return `${mask(path)}: ${mask(JSON.stringify(value))}`;
    const isFlag =
      typeof value === 'boolean' && (FLAG_FIELD.test(path.replace(/^\D*\./, '')) || isRefusalField(path));
    const names = [FLAG_FIELD, ERROR_FIELD, CODE_FIELD, MESSAGE_FIELD, FOUND_FIELD];
    // Without a status of HTTP, any flag or text may be what tells a failed write from an acknowledged one.
    const mayTell = code !== undefined && operation.kind !== 'read' && typeof value !== 'number';
    if (!isFlag && !mayTell && !names.some((name) => name.test(path.replace(ENVELOPE, ''))))
      return mask(path);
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

function listNamedFields({ body }: StoreResponse, name: RegExp): readonly Json[] {
  return [...(listJsonFields(body) ?? [])].flatMap(([path, value]) =>
    name.test(path.replace(ENVELOPE, '')) ? [value] : [],
  );
}

/** Some stores send their flags as texts. */
function listFlags(response: StoreResponse): readonly Json[] {
  return listNamedFields(response, FLAG_FIELD).map((flag) => !/^false$/i.test(`${flag}`) && flag);
}

export function beginsWithError({ body }: StoreResponse): boolean {
  return listLines(body).some(
    (line) => !isJsonDocument(line) && ERROR_START.test(splitWords(line.replace(NO_ERROR, ''))),
  );
}

export function hasSuccessSign({ body }: StoreResponse): boolean {
  return SUCCESS_SIGN.test(splitWords(body));
}

export function hasTrueFlag(response: StoreResponse): boolean {
  return listFlags(response).some(Boolean);
}

/** Whether a flag of success says false, or a field for errors is filled although nothing else claims success. */
export function isPlainError(response: StoreResponse): boolean {
  const flags = listFlags(response);
  if (flags.length > 0) return flags.every((flag) => flag === false || flag === 0);
  return (
    getTone(response) !== 'success' &&
    listNamedFields(response, ERROR_FIELD).some((error) => error && !SUCCESS_WORDS.test(`${error}`))
  );
}

export function getTone(response: StoreResponse): Tone {
  const { status, body } = response;
  if (status >= 300) return 'error';
  if (isFreeText(response) && body !== '')
    return (
      listLines(body)
        .map(getLineTone)
        .findLast((tone) => tone !== 'neutral') ?? 'neutral'
    );
  const fields = listJsonFields(body) ?? new Map([['.', body]]);
  const list = (name: RegExp): readonly Json[] =>
    [...fields].flatMap(([path, value]) => (name.test(path.replace(ENVELOPE, '')) ? [value] : []));
  const says = (words: RegExp): boolean =>
    list(MESSAGE_FIELD).some((value) => words.test(splitWords(`${value}`)));
  const flags = listFlags(response);
  if (flags.some((flag) => flag === false || flag === 0)) return 'error';
  if (status === ACCEPTED) return 'pending';
  if (flags.length === 0 && [...fields].some(([path, value]) => value === true && isRefusalField(path)))
    return 'error';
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
export function saysRefusal(response: StoreResponse): boolean {
  // A client may report the refusals that it has overcome.
  const last = isFreeText(response) ? listLines(response.body).at(-1) : undefined;
  const body = last !== undefined && saysMissing({ body: last }) ? last : response.body;
  const fields = [...(listJsonFields(body) ?? [['.', body] as const])];
  return fields.some(([path, value]) => REFUSAL_WORDS.test(splitWords(value === true ? path : `${value}`)));
}

function isRefusalField(path: string): boolean {
  return /(?:not|wrong)_?leader$/i.test(path);
}

export function saysMissing({ body }: Pick<StoreResponse, 'body'>): boolean {
  const isNotFound = [...(listJsonFields(body) ?? [])].some(
    ([path, value]) => FOUND_FIELD.test(path) && value === false,
  );
  return isNotFound || MISSING_WORDS.test(splitWords(body));
}

/** Turns `ErrWrongLeader` and `NOT_FOUND` into words. */
function splitWords(text: string): string {
  return text.replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, ' ').trim();
}
