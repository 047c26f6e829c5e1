/** `node --expose-gc heap.ts FILE RUNS`: prints used heap and resident memory after a tenth of the runs, and after all. */

import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import { loadTestcase } from '../../../src/tester/load.ts';

const [file = '', count] = process.argv.slice(2);
const runs = Number(count);
const { build } = loadTestcase(file);
for (let seed = 1; seed <= runs; seed += 1) {
  await runInMacrotask(() => simulate(build(seed)));
  if (seed !== Math.ceil(runs / 10) && seed !== runs) continue;
  globalThis.gc?.();
  const { heapUsed, rss } = process.memoryUsage();
  process.stdout.write(`${seed} ${heapUsed} ${rss}\n`);
}
