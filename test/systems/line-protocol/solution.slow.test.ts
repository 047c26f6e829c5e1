import { needs } from '../../needs.ts';
import { IS_SOAK } from '../../soak.ts';
import { CLASSIC, HARDER, open } from '../../store/own/edited-node.ts';
import { SOLUTION } from './python-node.ts';

for (const name of IS_SOAK ? [...CLASSIC, ...HARDER] : ['read.conf'])
  needs('python3').test(`the solution in Python passes ${name}`, (t) => {
    const run = open(name, { protocol: SOLUTION });
    for (let seed = 1; seed <= (IS_SOAK ? 5 : 1); seed += 1) {
      const { verdict, failures, facts } = run(seed);
      t.deepEqual([verdict, failures, facts?.unchecked], ['holds', [], undefined], `seed ${seed}`);
      const hasNoRequest = facts?.figures.successShare === null;
      t.is(facts?.hasOtherRing, hasNoRequest, 'the library has the hashes of the built-in ring');
    }
  });
