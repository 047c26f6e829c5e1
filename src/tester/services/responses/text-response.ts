/**
 * Reads a response that is free text: lines over TCP, or what a command prints. No status tells its errors apart, and a
 * client prints its progress and its retries among the results. So only what is known to be a result counts as one.
 */

import type { ClientRequest } from '../../../scenario/protocol.ts';
import { RANDOM_VALUE_LENGTH } from '../../../sim/clients/draw-operation.ts';
import type { LearnedResponses } from '../../plan/baseline.ts';
import type { StoreResponse } from './response-kind.ts';
import { getLineTone, hasKind, listKindLines, listLines, maskLine, saysMissing } from './response-kind.ts';
import { compileTemplate, readValueAt } from './templates.ts';

/** Without a baseline, anything but this counts as a value. */
const MESSAGE = /^$|[\sA-Z]|\.$/;
/** The start of a random value, or a value with a number, such as `c2.17`. */
const WORKLOAD_VALUE = /^(?:[a-z]{13}|(?:c|recovered\.)?\d+(?:\.[a-z\d]+)*$)/;

/** Returns the text that stands at one of the places in some line. One with the form of the workload's values wins. */
export function findTextValue(
  { body }: StoreResponse,
  operation: ClientRequest,
  { values, missing, readErrors, acknowledgements }: LearnedResponses,
): string | undefined {
  const usualLines = [...missing, ...readErrors].flatMap(splitKind);
  const hasBaseline = acknowledgements.length > 0;
  const read = (line: string, place: string): readonly string[] => {
    const isEmpty =
      place.includes('{value}') && compileTemplate(place.replace('{value}', '').trim(), operation).test(line);
    const value = readValueAt(line, place, operation) ?? (isEmpty ? '' : undefined);
    if (
      value === undefined ||
      value === operation.key ||
      getLineTone(value) !== 'neutral' ||
      saysMissing({ body: value })
    )
      return [];
    if (maskLine(value) !== '#' && hasKind(usualLines, maskLine(line))) return [];
    if (!hasBaseline) return MESSAGE.test(value) ? [] : [value];
    // Behind words that only ever precede a value, a damaged one must count too.
    const isTelling =
      place !== '{value}' &&
      usualLines.every((usual) => readValueAt(usual, place, { kind: 'read', key: '#' }) === undefined);
    return isTelling || WORKLOAD_VALUE.test(value) ? [value] : [];
  };
  const places = values.length === 0 ? ['{value}'] : values;
  const found = listLines(body).flatMap((line) => places.flatMap((place) => read(line, place)).slice(0, 1));
  return (
    found.findLast((value) => value.length >= RANDOM_VALUE_LENGTH && maskLine(value) === '#') ?? found.at(-1)
  );
}

/** Whether a line that the baseline has not seen begins like an acknowledgement, as `OK (2 of 3)` does. */
export function beginsLikeKind({ body }: StoreResponse, kinds: readonly string[]): boolean {
  const [line = '', another] = listLines(body).map(maskLine);
  const isStart = (kind: string): boolean =>
    getLineTone(kind) === 'success' && line.startsWith(kind) && /^(?:,| [(#])/.test(line.slice(kind.length));
  return another === undefined && kinds.some(isStart);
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
