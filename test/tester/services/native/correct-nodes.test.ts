import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { CORRECT_NODES, playWorkload } from './correct-nodes.ts';

const SEEDS = 10;

for (const [language, command = ''] of Object.entries(CORRECT_NODES))
  for (let seed = 1; seed <= SEEDS; seed += 1)
    needs(TRACER, { name: language, isMet: command !== '' }).test(
      `a correct node in ${language} passes its workload, and does the same each time, seed ${seed}`,
      (t) => {
        const first = playWorkload(command, seed);
        t.deepEqual(first.wrong, [], first.workload);
        t.deepEqual(playWorkload(command, seed), first);
      },
    );
