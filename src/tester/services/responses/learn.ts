/** Derives the meaning of a store's responses from keys whose whole story is known. Nothing is learned as a certain failure. */

import { must } from '../../../base/lib/assert.ts';
import type { ClientRequest } from '../../../scenario/protocol.ts';
import type { LearnedDetails, LearnedResponses } from '../../plan/baseline.ts';
import type { Routes } from '../../plan/store-api.ts';
import { hasErrorCode, learnDetails, learnSigns, listDetails } from './details.ts';
import type { StoreExchange, StoreResponse } from './response-kind.ts';
import {
  ACCEPTED,
  getKind,
  getTone,
  hasTrueFlag,
  isFreeText,
  isPlainError,
  isSuccessStatus,
  listLines,
  NOT_FOUND,
  saysMissing,
  saysRefusal,
} from './response-kind.ts';
import { findJsonField, listValuePlaces } from './templates.ts';

export interface ProbedWrite extends StoreExchange {
  readonly operation: ClientRequest;
  readonly value: string;
}

/** A key that was read at every host, then written, and then read at every host again. */
export interface ProbedKey {
  readonly key: string;
  /** Empty if the key had a value before these writes. */
  readonly before: readonly StoreExchange[];
  readonly writes: readonly ProbedWrite[];
  readonly after: readonly StoreExchange[];
}

const GONE = 410;
/** With more forms of text around the value, that text has a part that changes with each response. */
const MAX_TEXT_PLACES = 3;

export function showsValue({ response }: StoreExchange, value: string): boolean {
  return response !== undefined && response.status < 300 && response.body.includes(value);
}

export function isReadBack({ after }: ProbedKey, { value }: ProbedWrite): boolean {
  return after.some((read) => showsValue(read, value));
}

/** @param api undefined for the default routes */
export function learnResponses(keys: readonly ProbedKey[], api: Routes | undefined): LearnedResponses {
  const stated = api?.read.value;
  const values = stated === undefined ? learnPlaces(keys) : [];
  const { details: ofWrites, ...writes } = learnWrites(keys, api === undefined);
  const { details: ofReads, ...reads } = learnReads(
    keys,
    stated === undefined ? values : [stated],
    ofWrites.writeErrors,
  );
  return { values, ...reads, ...writes, details: { ...ofReads, ...ofWrites } };
}

type Learned<Kinds extends keyof LearnedResponses, Details extends keyof LearnedDetails> = Pick<
  LearnedResponses,
  Kinds
> & {
  readonly details: Pick<LearnedDetails, Details>;
};

export function learnPlaces(keys: readonly ProbedKey[]): readonly string[] {
  const found = keys.flatMap(({ key, writes, after }) =>
    writes.flatMap(({ value }) =>
      after.flatMap((read) =>
        showsValue(read, value)
          ? [{ key, value, body: findValueText(must(read.response, 'a response'), value) }]
          : [],
      ),
    ),
  );
  if (found.every(({ body, value }) => body === value)) return [];
  const candidates = found.map((read) => listValuePlaces(read, read.value));
  // The first of a key's revisions has the value too, until the key is overwritten.
  const counts = new Map<string, number>();
  for (const place of candidates.flat()) counts.set(place, (counts.get(place) ?? 0) + 1);
  const byCount = (a: string, b: string): number => (counts.get(b) ?? 0) - (counts.get(a) ?? 0);
  const places = [...new Set(candidates.flatMap((some) => some.toSorted(byCount).slice(0, 1)))];
  const texts = places.filter((place) => place.includes('{value}')).sort((a, b) => b.length - a.length);
  return [
    ...places.filter((place) => !texts.includes(place)),
    ...(texts.length > MAX_TEXT_PLACES ? [mergeTexts(texts)] : texts),
  ];
}

function findValueText(response: StoreResponse, value: string): string {
  const lines = isFreeText(response) ? listLines(response.body) : [];
  return lines.findLast((line) => line.includes(value)) ?? response.body;
}

/** Keeps what all texts have next to the value. */
function mergeTexts(texts: readonly string[]): string {
  const keepCommon = (lists: readonly (readonly string[])[]): readonly string[] => {
    const [longest = []] = lists.toSorted((a, b) => b.length - a.length);
    const end = longest.findIndex((part, index) => lists.some((list) => list[index] !== part));
    return end === -1 ? longest : [...longest.slice(0, end), '*'];
  };
  const split = (side: number): readonly (readonly string[])[] =>
    texts.map((text) => text.split('{value}')[side]?.match(/\{key\}|\w+|\W/g) ?? []);
  return [
    ...keepCommon(split(0).map((parts) => parts.toReversed())).toReversed(),
    '{value}',
    ...keepCommon(split(1)),
  ].join('');
}

/** A host that later returns the value has served the key before too, so its first response meant that it was missing. */
function learnReads(
  keys: readonly ProbedKey[],
  places: readonly string[],
  signs: readonly string[],
): Learned<'missing' | 'missingOrErrors' | 'readErrors', 'missing' | 'values'> {
  const kindsByHost: string[][] = [];
  const errorsByHost: string[][] = [];
  const withoutValue = new Map<string, { readonly response: StoreResponse; readonly key: string }>();
  const withValue = new Set<string>();
  const found: StoreResponse[] = [];
  const absent: (readonly [kind: string, response: StoreResponse])[] = [];
  for (const probed of keys) {
    const { key, before, writes, after } = probed;
    const toKind = (response: StoreResponse): string => getKind(response, { kind: 'read', key }, places);
    if (before.length === 0 || !writes.some((write) => isReadBack(probed, write))) continue;
    for (const [host, read] of after.entries()) {
      const first = before[host]?.response;
      const { response } = read;
      if (response === undefined) continue;
      if (!writes.some(({ value }) => showsValue(read, value)))
        withoutValue.set(toKind(response), { response, key });
      else {
        withValue.add(toKind(response));
        found.push(response);
        if (first) absent.push([toKind(first), first]);
        if (first === undefined || saysRefusal(first)) continue;
        const byHost = mayMeanMissing(first) ? kindsByHost : errorsByHost;
        byHost[host] = [...(byHost[host] ?? []), toKind(first)];
      }
    }
  }
  const missing = new Set(kindsByHost.flatMap(listUsual));
  // A host that has another response for a missing key has only had a passing error.
  const doubtful = new Set(
    errorsByHost.flatMap((kinds, host) => (kindsByHost[host] ? [] : listUsual(kinds))),
  );
  const readErrors: string[] = [];
  for (const [kind, { response, key }] of withoutValue) {
    if ((saysMissing(response) && !hasErrorCode(listDetails(response), signs)) || !missing.has(kind))
      absent.push([kind, response]);
    if (missing.has(kind)) continue;
    // A replica that lags must not be taken for one that refuses, and a wrong value must stay a value.
    const fields = places.map((place) => findJsonField(response.body, place, { kind: 'read', key }));
    const mayBeValue = fields.some(Boolean) || response.isValue || /^2\d\d(?: [a-z#]*)?$/.test(kind);
    if (mayMeanMissing(response) && (saysMissing(response) || fields.includes(null) || fields.includes('')))
      missing.add(kind);
    else if (saysRefusal(response) || (response.status !== NOT_FOUND && !mayBeValue)) readErrors.push(kind);
  }
  const isTelling = (kind: string): boolean => !withValue.has(kind);
  return {
    missing: [...missing].filter(isTelling),
    ...(doubtful.size > 0 && { missingOrErrors: [...doubtful].filter(isTelling) }),
    readErrors: readErrors.filter(isTelling),
    details: {
      values: learnDetails(found),
      missing: learnDetails(absent.flatMap(([kind, response]) => (missing.has(kind) ? [response] : []))),
    },
  };
}

/** A rare response is rather a passing error. */
function listUsual(kinds: readonly string[]): readonly string[] {
  return kinds.filter((kind) => 3 * kinds.filter((other) => other === kind).length > kinds.length);
}

export function mayMeanMissing(response: StoreResponse): boolean {
  const { status } = response;
  if (saysRefusal(response)) return false;
  return (
    status === NOT_FOUND ||
    status === GONE ||
    saysMissing(response) ||
    (isSuccessStatus(status) && getTone(response) !== 'error')
  );
}

/** A response whose words and whose writes disagree is not learned, and so stays unfamiliar. */
function learnWrites(
  keys: readonly ProbedKey[],
  hasDefaultRoutes: boolean,
): Learned<'acknowledgements' | 'writeErrors', 'acknowledgements' | 'writeErrors'> {
  const writes = keys.flatMap((probed) =>
    probed.writes.flatMap((write) => {
      const { response, operation } = write;
      if (response === undefined) return [];
      const kind = getKind(response, operation);
      return [
        {
          kind,
          response,
          status: response.status,
          tone: getTone(response),
          isStored: isReadBack(probed, write),
        },
      ];
    }),
  );
  const stored = writes.filter(
    ({ isStored, tone, status }) => isStored && tone !== 'error' && (status !== ACCEPTED || hasDefaultRoutes),
  );
  const plain = stored.filter(({ tone }) => tone === 'success' || tone === 'neutral');
  // A flag or a bare status that claims success counts even if its writes are gone, since that is the store's bug.
  const claimed = writes.filter(
    ({ tone, response }) =>
      tone === 'success' && (hasTrueFlag(response) || (response.code === undefined && response.body === '')),
  );
  const accepted = [...(plain.length > 0 ? plain : stored), ...claimed];
  const acknowledgements = new Set(accepted.map(({ kind }) => kind));
  const details = learnDetails(accepted.map(({ response }) => response));
  const errors = writes.filter(
    ({ tone, kind, status, response }) =>
      !isSuccessStatus(status) ||
      isPlainError(response) ||
      (tone !== 'success' &&
        (acknowledgements.has(kind) || !writes.some((other) => other.isStored && other.kind === kind))),
  );
  const alike = errors.flatMap(({ kind, response }) => (acknowledgements.has(kind) ? response : []));
  return {
    acknowledgements: [...acknowledgements],
    writeErrors: [...new Set(errors.map(({ kind }) => kind))].filter((kind) => !acknowledgements.has(kind)),
    details: { acknowledgements: details, writeErrors: learnSigns(alike, details) },
  };
}
