import { isDeepStrictEqual } from 'node:util';
import type { ExecutionContext } from 'ava';

/** `t.deepEqual` for large values by the hundred: it describes both, part by part, which takes long and is only needed where they differ. */
export function assertSame(t: ExecutionContext, actual: unknown, expected: unknown, message?: string): void {
  if (isDeepStrictEqual(actual, expected)) t.pass();
  else t.deepEqual(actual, expected, message);
}
