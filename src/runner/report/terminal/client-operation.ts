import { canonicalJson, isList, type Json } from '../../../base/lib/json.ts';
import type { ClientOperation } from '../../../check/operation.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';

/** Formats an operation of a history, such as `write x 1`, `cas x 1 2`, `read x → 1` or `get x → nothing`. */
export function formatClientOperation({
  f: functionName,
  key,
  input,
  output,
  outcome,
}: ClientOperation): string {
  const hasNoInput = input === undefined || input === null;
  const parts = [functionName, ...(key === undefined ? [] : [key])];
  if (!hasNoInput) {
    // The input of a compare-and-set is a pair of the expected and the new value.
    const args = functionName === 'cas' && isList(input) ? input : [input];
    parts.push(...args.map((value) => JSON.stringify(value)));
  }
  if (functionName === 'get' && outcome === 'ok' && output === undefined) parts.push('→ nothing');
  else if (output !== undefined && (hasNoInput || !isEcho(output, input)))
    parts.push(`→ ${JSON.stringify(output)}`);
  return sanitize(parts.join(' '));
}

/** Whether an output is a bare acknowledgment or repeats the input, so that it need not be printed. */
function isEcho(output: Json, input: Json): boolean {
  return [null, '', true].some((value) => value === output) || canonicalJson(output) === canonicalJson(input);
}
