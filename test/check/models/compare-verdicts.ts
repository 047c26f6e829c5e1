import type { ExecutionContext } from 'ava';
import { judgeModel, type ModelName } from '../../../src/check/judge-model.ts';
import type { ModelOptions, ModelVerdict } from '../../../src/check/models/object-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { createRandomOperations, type SmallObject } from './small-operations.ts';

const HISTORY_COUNT = 10_000;

/** Checks small random histories, many of them broken, and compares the verdicts with those of `findExpected`. */
export function compareVerdicts(
  t: ExecutionContext,
  model: ModelName,
  createObject: (seed: number) => SmallObject,
  findExpected: (operations: readonly ClientOperation[]) => ModelVerdict['kind'] | boolean,
  options: ModelOptions = {},
): void {
  let brokenOnes = 0;
  for (let seed = 0; seed < HISTORY_COUNT; seed++) {
    const operations = createRandomOperations(seed, createObject(seed));
    const verdict = judgeModel(model, operations, options);
    const expectedVerdict = findExpected(operations);
    const expected =
      typeof expectedVerdict === 'string' ? expectedVerdict : expectedVerdict ? 'holds' : 'broken';
    if (verdict.kind !== expected)
      return t.fail(`seed ${seed}: ${expected}, not ${JSON.stringify(verdict)} for\n${print(operations)}`);
    if (expected === 'broken') brokenOnes++;
  }
  t.true(
    brokenOnes > HISTORY_COUNT / 10 && brokenOnes < (9 * HISTORY_COUNT) / 10,
    `${brokenOnes} of them broken`,
  );
}

function print(operations: readonly ClientOperation[]): string {
  return operations.map((operation) => JSON.stringify(operation)).join('\n');
}
