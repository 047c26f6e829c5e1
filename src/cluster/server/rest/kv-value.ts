import { stringifyDeep } from '../../../base/lib/json.ts';
import { checkDepth, parseJson } from './body.ts';
import { findLossyNumber } from './lossy-number.ts';
import { exceedsBytes } from './parameters.ts';
import { badRequest, Problem } from './problem.ts';

/** Matches a body such as `{"value":"hello"}`, whose value is an ASCII string that needs no normalizing. */
const VALUE_WITHOUT_ESCAPES = /^\{"value":("[ !#-[\]-~]*")\}$/;
const MAX_PRINTED_DIGITS = 40;

/**
 * Returns the `value` field in the body of a write as normalized JSON text, the form in which it is stored.
 * @throws Problem if the body is invalid or the value too large
 */
export function extractValue(bodyText: string, maxValueBytes: number): string {
  const [, plainValue] = VALUE_WITHOUT_ESCAPES.exec(bodyText) ?? [];
  // Copied, since a substring keeps the whole body in memory for as long as the value is stored.
  const value =
    plainValue === undefined
      ? serializeValue(parseValue(bodyText))
      : Buffer.from(plainValue, 'latin1').toString('latin1');
  if (!exceedsBytes(value, maxValueBytes)) return value;
  const detail = `the value has more than ${maxValueBytes} bytes; --max-value-bytes allows more`;
  throw new Problem(413, 'Too large', detail);
}

function parseValue(bodyText: string): unknown {
  const body = parseJson(bodyText);
  if (typeof body !== 'object' || body === null || !('value' in body) || Object.keys(body).length !== 1)
    throw badRequest('the body must be {"value": …}, with any JSON value and no other field');
  rejectLossyNumbers(bodyText);
  return body.value;
}

/** Throws `Problem` if valid JSON has a number that could not be returned as it was written. */
export function rejectLossyNumbers(json: string): void {
  const lossyNumber = findLossyNumber(json);
  if (lossyNumber === undefined) return;
  const ellipsis = lossyNumber.length > MAX_PRINTED_DIGITS ? '…' : '';
  throw badRequest(
    `${lossyNumber.slice(0, MAX_PRINTED_DIGITS)}${ellipsis} does not fit into a floating-point number of 64 bits: write it as a text, in quotes`,
  );
}

export function serializeValue(value: unknown): string {
  const json = stringifyDeep(value);
  checkDepth(json);
  return json;
}
