/** Turns a store's response into the result of an operation. What the route states wins over what was learned. */

import type { Json } from '../../../base/lib/json.ts';
import { tryParseJson } from '../../../base/lib/json.ts';
import { writtenValue } from '../../../base/model/operation.ts';
import type { LearnedResponses } from '../../scenario/baseline.ts';
import { NOTHING_LEARNED } from '../../scenario/baseline.ts';
import type { Answer, ClientRequest } from '../../scenario/protocol.ts';
import type { ResponsePattern, ResponseRules } from '../../scenario/store-api.ts';
import { nameRoute } from '../../scenario/store-api.ts';
import type { StoreResponse } from './response-kind.ts';
import {
  ACCEPTED,
  getKind,
  getTone,
  hasKind,
  isFreeText,
  NOT_FOUND,
  SUCCESS,
  saysMissing,
  saysRefusal,
} from './response-kind.ts';
import { compileTemplate, findJsonField, readValueAt } from './templates.ts';
import { beginsLikeKind, extendsKind, findTextValue } from './text-response.ts';

const CONFLICT = 409;
const PRECONDITION_FAILED = 412;

export function isSuccessStatus(status: number): boolean {
  return status >= 200 && status < 300 && status !== ACCEPTED;
}

/** Returns undefined for an error, which leaves the outcome of a write unknown. */
export function toStoreAnswer(
  route: ResponseRules,
  operation: ClientRequest,
  response: StoreResponse,
  learned?: LearnedResponses,
): Answer | undefined {
  const { status, body, code } = response;
  const isSuccess = isSuccessStatus(status);
  const matches = (
    patterns: readonly ResponsePattern[] | undefined,
    hasUsualStatus: boolean,
  ): boolean | undefined =>
    patterns?.some(
      (pattern) =>
        (pattern.status?.includes(code ?? status) ?? hasUsualStatus) && matchesBody(pattern, body, operation),
    );
  const places = route.value === undefined ? (learned?.values ?? []) : [route.value];
  const value = operation.kind === 'read' ? findValue(route, operation, response, learned) : undefined;
  const meaning =
    operation.kind !== 'read'
      ? guessWrite(operation, response, learned)
      : isFreeText(response)
        ? guessTextRead(operation, response, value, learned)
        : guessRead(operation, response, places, learned);
  // Only HTTP has statuses of its own for the conditions of a key.
  const isUsual = (own: number): boolean => isSuccess || status === own || code !== undefined;

  if (matches(route.refused, true)) return { kind: 'failed', reason: 'unavailable' };
  // A server error may say `found: false` too, and proves nothing about the key.
  if (matches(route.missing, isUsual(NOT_FOUND)) ?? meaning === 'missing')
    return { kind: 'failed', reason: 'not-found' };
  if (
    matches(
      route.exists ?? route.mismatch,
      isUsual(CONFLICT) || (operation.kind === 'cas' && status === PRECONDITION_FAILED),
    )
  )
    return { kind: 'failed', reason: operation.kind === 'cas' ? 'mismatch' : 'exists' };
  if (!(matches(route.ok, isSuccess) ?? meaning === 'ok')) return undefined;
  if (operation.kind !== 'read') return { kind: 'ok', value: writtenValue(operation) };
  return value === undefined ? undefined : { kind: 'ok', value };
}

/** Whether the store has carried out the operation, or has found that its condition does not hold. */
export function isServed({ kind }: ClientRequest, answer: Answer | undefined): boolean {
  return answer?.kind === 'failed'
    ? kind !== 'put' && answer.reason !== 'unavailable'
    : answer?.kind === 'ok';
}

function findValue(
  { value: stated }: ResponseRules,
  operation: ClientRequest,
  response: StoreResponse,
  learned = NOTHING_LEARNED,
): string | undefined {
  const { body } = response;
  const values = stated === undefined ? learned.values : [stated];
  if (isFreeText(response) && !stated?.includes('\n'))
    return findTextValue(response, operation, { ...learned, values });
  // JSON is no value if the store's values come as plain lines.
  if (values.length === 0) return response.code === undefined || response.isValue ? body : undefined;
  return values.flatMap((place) => readValueAt(body, place, operation) ?? [])[0];
}

type Meaning = 'ok' | 'missing' | 'error';

function guessRead(
  operation: ClientRequest,
  response: StoreResponse,
  places: readonly string[],
  learned: LearnedResponses | undefined,
): Meaning {
  const { status, body } = response;
  if (learned !== undefined) {
    const kind = getKind(response, operation, places);
    if (hasKind(learned.missing, kind)) return 'missing';
    if (hasKind(learned.readErrors, kind)) return 'error';
    // A value in a field of its own counts, even if it comes with a warning.
    const hasValue = places.some(
      (place) =>
        place !== '.' && place !== '{value}' && /^[a-z\d.]+$/.test(readValueAt(body, place, operation) ?? ''),
    );
    if (status === NOT_FOUND ? saysRefusal(response) : !hasValue && getTone(response) === 'error')
      return 'error';
  }
  if (status === NOT_FOUND) return 'missing';
  return isSuccessStatus(status) ? 'ok' : 'error';
}

function guessTextRead(
  operation: ClientRequest,
  response: StoreResponse,
  value: string | undefined,
  learned: LearnedResponses | undefined,
): Meaning {
  if (hasKind(learned?.missing ?? [], getKind(response, operation))) return 'missing';
  if (value !== undefined && response.status === SUCCESS) return 'ok';
  const isMissing = learned
    ? extendsKind(response, learned.missing, learned.acknowledgements)
    : saysMissing(response);
  return (isMissing || response.status === NOT_FOUND) && !saysRefusal(response) ? 'missing' : 'error';
}

function guessWrite(
  operation: ClientRequest,
  response: StoreResponse,
  learned: LearnedResponses | undefined,
): Meaning {
  const { status, code, body } = response;
  const name = nameRoute(operation);
  const isHttp = code === undefined;
  if (name === 'update' || name === 'delete') {
    if (status === NOT_FOUND) return 'missing';
    if (
      !isHttp &&
      /\bkey\b|^\W*(?:not.found|nil)\W*$/i.test(body) &&
      saysMissing(response) &&
      !saysRefusal(response)
    )
      return 'missing';
  }
  const tone = getTone(response);
  if (learned === undefined) {
    const isAcknowledged = isHttp
      ? isSuccessStatus(status)
      : tone === 'success' || (tone === 'neutral' && code === 'OK');
    return isAcknowledged ? 'ok' : 'error';
  }
  const kind = getKind(response, operation);
  const known = ((name === 'cas' || name === 'delete') && learned[name]) || learned.acknowledgements;
  if (hasKind(known, kind) || (isFreeText(response) && extendsKind(response, known, learned.missing)))
    return 'ok';
  // "OK" may only say that the comparison was made.
  if (name === 'cas') return 'error';
  if (name === 'delete' && isSuccessStatus(status) && /^\W*(?:ok|deleted|removed)\W*$/i.test(body))
    return 'ok';
  if (isFreeText(response))
    return tone === 'success' &&
      (/^\W*(?:ok|success|stored|updated)\W*$/i.test(body) || beginsLikeKind(response, known))
      ? 'ok'
      : 'error';
  return tone === 'success' || (isHttp && tone === 'neutral' && !hasKind(learned.writeErrors, kind))
    ? 'ok'
    : 'error';
}

function matchesBody(
  { body: template, json = {}, lacks }: ResponsePattern,
  body: string,
  operation: ClientRequest,
): boolean {
  const hasField = ([path, wanted]: readonly [string, Json]): boolean => {
    const found = findJsonField(body, path, operation);
    return typeof wanted === 'string' && typeof found === 'string'
      ? compileTemplate(wanted, operation).test(found)
      : found === wanted;
  };
  return (
    (template === undefined || compileTemplate(template.trim(), operation).test(body.trim())) &&
    Object.entries(json).every(hasField) &&
    (lacks === undefined ||
      (tryParseJson(body) !== undefined && findJsonField(body, lacks, operation) === undefined))
  );
}
