/** Tests the testcases: each mechanical mutant of the reference node must fail one, unless it is listed as harmless. */
import test from 'ava';
import { catchError } from '../../../src/base/lib/attempt.ts';
import { CustomProtocolError } from '../../../src/systems/sandbox/custom-protocol-error.ts';
import { IS_SOAK } from '../../soak.ts';
import { CLASSIC, editReference, HARDER, open, writeNode } from './edited-node.ts';
import { HARMLESS_MUTANTS } from './harmless-mutants.ts';
import { listMutants } from './mechanical-mutants.ts';

const mutants = listMutants(editReference([]));

function findFailure(protocol: string): string | undefined {
  for (const name of [...HARDER.toReversed(), ...CLASSIC]) {
    const run = catchError(CustomProtocolError, () => open(name, { protocol })());
    if (run instanceof Error) return `${name}: ${run.message}`;
    if (run.verdict === 'broken') return `${name}: ${run.kinds[0] ?? 'lost points'}`;
  }
  return undefined;
}

test('the list of harmless mutants names only mutants that exist', (t) => {
  t.deepEqual(
    Object.keys(HARMLESS_MUTANTS).filter((listed) => !mutants.some(({ name }) => name === listed)),
    [],
  );
});

for (const [index, { name, source }] of mutants.entries()) {
  const isHarmless = name in HARMLESS_MUTANTS;
  if (IS_SOAK || (index % 40 === 0 && !isHarmless))
    test.serial(`mutant ${index} ${isHarmless ? 'passes' : 'fails'}: ${name}`, (t) => {
      const failure = findFailure(writeNode(t, source));
      t.log(failure ?? 'it passes all testcases');
      t.is(failure === undefined, isHarmless);
    });
}
