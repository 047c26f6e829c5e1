/** A response with all that is known for reading it. */

import { type Json, tryParseJson } from '../../../base/lib/json.ts';
import type { ClientRequest } from '../../../scenario/protocol.ts';
import { type LearnedResponses, NOTHING_LEARNED } from '../../plan/baseline.ts';
import type { ResponsePattern, ResponseRules, Routes, StatedResponse } from '../../plan/store-api.ts';
import { nameRoute } from '../../plan/store-api.ts';
import { type Change, listChanges, mayDenyValue } from './details.ts';
import type { StoreResponse } from './response-kind.ts';
import { getKind, hasKind, isFreeText, isSuccessStatus, listLines } from './response-kind.ts';
import { compileTemplate, findJsonField, readValueAt } from './templates.ts';
import { extendsKind, findTextValue } from './text-response.ts';
import type { WrittenValues } from './written-values.ts';

/** What a run knows of its store's responses, apart from the patterns of the routes. */
export interface ResponseKnowledge {
  readonly learned?: LearnedResponses | undefined;
  readonly stated?: readonly StatedResponse[] | undefined;
  readonly written?: WrittenValues | undefined;
}

export interface ResponseCase extends ResponseKnowledge {
  readonly route: ResponseRules;
  readonly name: keyof Routes;
  readonly operation: ClientRequest;
  readonly response: StoreResponse;
  readonly isSuccess: boolean;
  readonly kind: string;
  /** The learned kinds for this route. */
  readonly acknowledgements: readonly string[];
  readonly missing: readonly string[];
  readonly errors: readonly string[];
  /** For a read: all that stands at a place of the value, and what of it looks like a value. */
  readonly texts: readonly string[];
  readonly value: string | undefined;
  /** The learned result that has the response's kind, and the details in which the two differ. */
  readonly like: 'ok' | 'missing' | undefined;
  readonly changes: readonly Change[];
}

export function createResponseCase(
  route: ResponseRules,
  operation: ClientRequest,
  response: StoreResponse,
  { learned: known, stated, written }: ResponseKnowledge,
): ResponseCase {
  const [name, learned] = [nameRoute(operation), known ?? NOTHING_LEARNED];
  const isRead = name === 'read';
  const places = route.value === undefined ? learned.values : [route.value];
  const isSuccess = isSuccessStatus(response.status);
  const isByLine = isFreeText(response) && !route.value?.includes('\n');
  const texts = isRead ? listTexts(response, operation, places, isByLine) : [];
  const writtenText = (isByLine ? texts : texts.slice(0, 1)).findLast((text) => written?.has(text));
  const value =
    writtenText ??
    (isRead && isByLine ? findTextValue(response, operation, { ...learned, values: places }) : texts[0]);

  // Without a baseline, there is no kind to compare with.
  const kind = known === undefined ? '' : getKind(response, operation, isRead ? places : []);
  const needsKey = name === 'update' || name === 'delete';
  const acknowledgements = isRead
    ? []
    : ((needsKey || name === 'cas') && learned[name]) || learned.acknowledgements;
  const missing = isRead ? learned.missing : (needsKey && learned.missingForWrites) || [];
  const isOf = (kinds: readonly string[], others: readonly string[]): boolean =>
    hasKind(kinds, kind) ||
    (isFreeText(response) && value === undefined && extendsKind(response, kinds, others));
  const { details } = learned;
  const compare = (like: ResponseCase['like'], usual: readonly string[] | undefined): Likeness => ({
    like,
    // The other members of a response with a value, such as its version, vary too much to be compared.
    changes: (usual
      ? listChanges(response, usual, isRead && like === 'ok' ? [] : details?.writeErrors)
      : []
    ).filter(
      (change) => !(isRead && like === 'ok' && (!mayDenyValue(change) || change.value.includes(`${value}`))),
    ),
  });
  const isOk = isRead ? isSuccess && writtenText !== undefined : isOf(acknowledgements, learned.missing);
  const isMissing = writtenText === undefined && isOf(missing, learned.acknowledgements);
  const [{ like, changes } = compare(undefined, undefined)] = [
    ...(isOk && !route.ok ? [compare('ok', details?.[isRead ? 'values' : 'acknowledgements'])] : []),
    ...(isMissing && !route.missing ? [compare('missing', details?.missing)] : []),
  ].sort((a, b) => a.changes.length - b.changes.length);
  const errors = isRead ? learned.readErrors : learned.writeErrors;
  return {
    route,
    name,
    operation,
    response,
    isSuccess,
    kind,
    texts,
    value,
    like,
    changes,
    learned: known,
    stated,
    written,
    acknowledgements,
    missing,
    errors,
  };
}

type Likeness = Pick<ResponseCase, 'like' | 'changes'>;

function listTexts(
  { body, code, isValue }: StoreResponse,
  operation: ClientRequest,
  places: readonly string[],
  isByLine: boolean,
): readonly string[] {
  const parts = isByLine ? listLines(body) : [body];
  // JSON is no value if the store's values come as plain lines.
  if (places.length === 0) return isByLine || code === undefined || isValue ? parts : [];
  return parts.flatMap((part) => places.flatMap((place) => readValueAt(part, place, operation) ?? []));
}

/** @param hasUsualStatus whether the response's status will do for a pattern that names none */
export function matchesPattern(
  { status, body: template, json = {}, lacks }: ResponsePattern,
  { response, operation }: ResponseCase,
  hasUsualStatus: boolean,
): boolean {
  const { body } = response;
  const hasField = ([path, wanted]: readonly [string, Json]): boolean => {
    const found = findJsonField(body, path, operation);
    return typeof wanted === 'string' && typeof found === 'string'
      ? compileTemplate(wanted, operation).test(found)
      : found === wanted;
  };
  return (
    (status?.includes(response.code ?? response.status) ?? hasUsualStatus) &&
    (template === undefined || compileTemplate(template.trim(), operation).test(body.trim())) &&
    Object.entries(json).every(hasField) &&
    (lacks === undefined ||
      (tryParseJson(body) !== undefined && findJsonField(body, lacks, operation) === undefined))
  );
}
