/**
 * Reads a response that is free text: lines over TCP, or what a command prints. No status tells its errors apart, and a
 * client prints its progress and its retries among the results. So only what is known to be a result counts as one.
 */

import type { LearnedResponses } from '../../scenario/baseline.ts';
import type { ClientRequest } from '../../scenario/protocol.ts';
import type { StoreResponse } from './response-kind.ts';
import { getLineTone, hasKind, listKindLines, listLines, maskLine, saysMissing } from './response-kind.ts';
import { readValueAt } from './templates.ts';

/** Values of a workload are words in lower case, or numbers. */
const MESSAGE = /^$|[\sA-Z]/;

/** Returns the longest text that stands at one of the places in some line, and is no message. */
export function findTextValue(
  { body }: StoreResponse,
  operation: ClientRequest,
  { values, missing, readErrors }: LearnedResponses,
): string | undefined {
  const usualLines = [...missing, ...readErrors].flatMap(splitKind);
  const found = listLines(body).flatMap((line) => {
    const places = values.length === 0 ? ['{value}'] : values;
    const [value = ''] = places.flatMap((place) => readValueAt(line, place, operation) ?? []);
    const isUsual = maskLine(value) !== '#' && hasKind(usualLines, maskLine(line));
    const isMessage = MESSAGE.test(value) || getLineTone(value) !== 'neutral' || saysMissing({ body: value });
    return isUsual || isMessage || value === operation.key ? [] : [value];
  });
  return found.sort((a, b) => a.length - b.length).at(-1);
}

/**
 * Whether a response has the lines of one of these kinds, in their order and with the same last one. Errors among its
 * other lines must have been overcome, which a last line that also ends `otherKinds` does not show.
 */
export function extendsKind(
  response: StoreResponse,
  kinds: readonly string[],
  otherKinds: readonly string[],
): boolean {
  const lines = listKindLines(response);
  const last = lines.at(-1) ?? '';
  const endsAlike = (kind: string): boolean => hasKind(splitKind(kind).slice(-1), last);
  const isResult =
    (getLineTone(last) === 'success' || saysMissing({ body: last })) && !otherKinds.some(endsAlike);
  return kinds.filter(endsAlike).some((kind) => {
    const awaited = splitKind(kind);
    const others = lines.filter((line) => !(hasKind(awaited.slice(0, 1), line) && awaited.shift()));
    return awaited.length === 0 && (isResult || others.length === 0);
  });
}

function splitKind(kind: string): string[] {
  return kind.split('\n');
}
