import test from 'ava';
import type { Json } from '../../src/base/lib/json.ts';
import type { ClientOperation } from '../../src/check/operation.ts';
import { compareVerdicts } from './models/compare-verdicts.ts';
import { hasOrder } from './models/every-order.ts';
import { smallRegisters } from './models/small-objects.ts';

type Registers = Readonly<Record<string, Json>>;

function afterMaps(
  registers: Registers,
  { f, input, outcome, output }: ClientOperation,
): readonly Registers[] {
  if (f === 'write') return [{ ...registers, ...(input as Registers) }];
  const isSo = Object.entries(output ?? {}).every(([name, value]) => registers[name] === value);
  return outcome === 'unknown' || isSo ? [registers] : [];
}

function afterLists(first: Registers, { input, outcome, output }: ClientOperation): readonly Registers[] {
  const registers = { ...first };
  for (const [verb, name, value] of (output ?? input) as readonly (readonly [string, string, Json])[]) {
    if (verb === 'write') registers[name] = value;
    else if (outcome === 'ok' && registers[name] !== value) return [];
  }
  return [registers];
}

test('the verdict on several registers agrees with trying every order', (t) => {
  compareVerdicts(
    t,
    'multi-register',
    (seed) => smallRegisters(seed % 2 === 0 ? ['read', 'write'] : ['txn']),
    (operations) =>
      hasOrder<Registers>(operations, {
        initial: { x: null, y: null },
        after: (registers, operation) =>
          (operation.f === 'txn' ? afterLists : afterMaps)(registers, operation),
      }),
    { initial: { x: null, y: null } },
  );
});
