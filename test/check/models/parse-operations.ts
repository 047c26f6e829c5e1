import { must } from '../../../src/base/lib/assert.ts';
import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';

/**
 * Parses sequential operations, one a line: `a add 1`, `b read = [1]` with its result, `a add 2 ?` with an unknown result,
 * `a add 2 !` if it failed.
 */
export function parseOperations(lines: readonly string[]): readonly ClientOperation[] {
  return lines.map((text, index) => {
    const match = must(
      /^(\w+) (\w+)(?: ([^=?!]+?))?(?: = (.+?))?( [?!])?$/.exec(text) ?? undefined,
      'operation',
      text,
    );
    const [, process = '', f = '', input, output, end] = match;
    return {
      process,
      f,
      ...(input === undefined ? {} : { input: JSON.parse(input) as Json }),
      ...(output === undefined ? {} : { output: JSON.parse(output) as Json }),
      call: 2 * index,
      ...(end === ' ?' ? {} : { return: 2 * index + 1 }),
      outcome: end === undefined ? 'ok' : end === ' ?' ? 'unknown' : 'failed',
      line: 2 * index + 1,
    };
  });
}
