/** Turns a store's response into the result of an operation. What the route states wins over what was learned. */

import type { Json } from '../../../base/lib/json.ts';
import { tryParseJson } from '../../../base/lib/json.ts';
import { writtenValue } from '../../../base/model/operation.ts';
import type { LearnedResponses } from '../../scenario/baseline.ts';
import type { HttpRoute, ResponsePattern } from '../../scenario/http-api.ts';
import type { Answer, ClientRequest } from '../../scenario/protocol.ts';
import type { StoreResponse } from './response-kind.ts';
import { ACCEPTED, getKind, getTone, hasKind, NOT_FOUND, saysRefusal } from './response-kind.ts';
import { compileTemplate, findJsonField, readValueAt } from './templates.ts';

const CONFLICT = 409;

export function isSuccessStatus(status: number): boolean {
  return status >= 200 && status < 300 && status !== ACCEPTED;
}

/** Returns undefined for an error, which leaves the outcome of a write unknown. */
export function toStoreAnswer(
  route: HttpRoute,
  operation: ClientRequest,
  response: StoreResponse,
  learned?: LearnedResponses,
): Answer | undefined {
  const { status, body } = response;
  const isSuccess = isSuccessStatus(status);
  const matches = (
    patterns: readonly ResponsePattern[] | undefined,
    hasUsualStatus: boolean,
  ): boolean | undefined =>
    patterns?.some(
      (pattern) =>
        (pattern.status?.includes(status) ?? hasUsualStatus) && matchesBody(pattern, body, operation),
    );
  const places = route.value === undefined ? (learned?.values ?? []) : [route.value];
  const meaning =
    operation.kind === 'read'
      ? guessRead(operation, response, places, learned)
      : guessWrite(operation, response, learned);

  if (matches(route.refused, true)) return { kind: 'failed', reason: 'unavailable' };
  // A server error may say `found: false` too, and proves nothing about the key.
  if (matches(route.missing, isSuccess || status === NOT_FOUND) ?? meaning === 'missing')
    return { kind: 'failed', reason: 'not-found' };
  if (matches(route.exists, isSuccess || status === CONFLICT)) return { kind: 'failed', reason: 'exists' };
  if (!(matches(route.ok, isSuccess) ?? meaning === 'ok')) return undefined;
  if (operation.kind !== 'read') return { kind: 'ok', value: writtenValue(operation) };
  const [value] =
    places.length === 0 ? [body] : places.flatMap((place) => readValueAt(body, place, operation) ?? []);
  return value === undefined ? undefined : { kind: 'ok', value };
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

function guessWrite(
  operation: ClientRequest,
  response: StoreResponse,
  learned: LearnedResponses | undefined,
): Meaning {
  if (response.status === NOT_FOUND && (operation.kind === 'update' || operation.kind === 'delete'))
    return 'missing';
  if (learned === undefined) return isSuccessStatus(response.status) ? 'ok' : 'error';
  const kind = getKind(response, operation);
  if (hasKind(learned.acknowledgements, kind)) return 'ok';
  const tone = getTone(response);
  return tone === 'success' || (tone === 'neutral' && !hasKind(learned.writeErrors, kind)) ? 'ok' : 'error';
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
