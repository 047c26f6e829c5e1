/**
 * The two readings of an unfamiliar response, and which of them its words suggest. The clients go on by that one: they
 * retry after an error, and faults aim at acknowledgements. The checkers judge both.
 */

import { writtenValue } from '../../../base/model/operation.ts';
import type { Answer } from '../../../scenario/protocol.ts';
import type { ResponseCase } from './response-case.ts';
import { getTone, hasSuccessSign, isFreeText, NOT_FOUND, saysMissing, saysRefusal } from './response-kind.ts';
import { beginsLikeKind } from './text-response.ts';

export const MISSING: Answer = { kind: 'failed', reason: 'not-found' };

export interface LikelyReading {
  /** What the response means unless it is an error. */
  readonly result: Answer;
  readonly isLikely: boolean;
}

export function guessResult(given: ResponseCase): LikelyReading {
  return given.name === 'read' ? guessRead(given) : guessWrite(given);
}

/**
 * Whether a person would take a response for a result, although the clients go on as after an error: a write's speaks
 * of success, or a read has got nothing, the start of a value or unprintable bytes.
 */
export function seemsResult({ name, response, operation, written }: ResponseCase): boolean {
  if (name !== 'read') return hasSuccessSign(response) && !saysRefusal(response);
  return written?.hasStart(operation.key, response.body.trim()) || /[\0\ufffd]/.test(response.body);
}

function guessRead({ response, value, texts, written }: ResponseCase): LikelyReading {
  const isText = isFreeText(response);
  if (response.status === NOT_FOUND) return { result: MISSING, isLikely: !saysRefusal(response) };
  const shown = value ?? written?.findIn(response.body);
  if (shown !== undefined)
    return { result: { kind: 'ok', value: shown }, isLikely: isText || getTone(response) !== 'error' };
  const text = texts.at(-1);
  // A value that nobody wrote fails more checkers than a missing key does, so a pass must hold for it.
  if (text && !saysMissing(response)) return { result: { kind: 'ok', value: text }, isLikely: false };
  return { result: MISSING, isLikely: isText && saysMissing(response) && !saysRefusal(response) };
}

function guessWrite({ operation, name, response, learned, acknowledgements }: ResponseCase): LikelyReading {
  const { status, code, body } = response;
  const deniesKey =
    code !== undefined && /\bkey\b|^\W*(?:not.found|nil)\W*$/i.test(body) && saysMissing(response);
  if ((name === 'update' || name === 'delete') && (status === NOT_FOUND || deniesKey))
    return { result: MISSING, isLikely: !saysRefusal(response) };
  const result = { kind: 'ok', value: writtenValue(operation) } as const;
  const tone = getTone(response);
  if (learned === undefined)
    return { result, isLikely: tone === 'success' || (tone === 'neutral' && code === 'OK') };
  // "OK" may only say that the comparison was made.
  if (name === 'cas') return { result, isLikely: false };
  const isLikely = isFreeText(response)
    ? /^\W*(?:ok|success|stored|updated|deleted|removed)\W*$/i.test(body) ||
      (tone === 'success' && beginsLikeKind(response, acknowledgements))
    : tone === 'success' || (code === undefined && tone === 'neutral');
  return { result, isLikely };
}
