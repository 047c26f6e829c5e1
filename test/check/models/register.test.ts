import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareVerdicts } from './compare-verdicts.ts';
import { hasOrder } from './every-order.ts';
import { smallValue } from './small-objects.ts';

function after(current: Json, { f, input = null, outcome, output }: ClientOperation): readonly Json[] {
  if (f === 'read' || f === 'get') return outcome === 'unknown' || output === current ? [current] : [];
  if (f === 'append') return [`${current}${input}`];
  if (f !== 'cas') return [input];
  const [from, to = null] = input as readonly Json[];
  return from === current ? [to] : [];
}

for (const { model, kinds, absent } of [
  { model: 'register', kinds: ['read', 'write'], absent: null },
  { model: 'cas-register', kinds: ['read', 'write', 'write', 'write', 'cas'], absent: null },
  { model: 'kv', kinds: ['get', 'get', 'put', 'append'], absent: '' },
] as const) {
  test(`the verdict on one key agrees with trying every order: ${model}`, (t) => {
    compareVerdicts(
      t,
      model,
      () => smallValue(kinds, absent),
      (operations) => hasOrder<Json>(operations, { initial: absent, after }),
      model === 'kv' ? { absent } : {},
    );
  });
}
