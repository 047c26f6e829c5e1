/** `print-digests.ts FILE SEEDS`: a line for each run of a testcase, with its seed and digest. */

import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import { loadTestcase } from '../../../src/tester/load.ts';

const [file = '', seeds] = process.argv.slice(2);
const { build } = loadTestcase(file);
for (let seed = 1; seed <= Number(seeds); seed += 1) {
  const recorder = createRecorder();
  const outcome = await runInMacrotask(() => playSimulation(build(seed), recorder)).then(
    () => 'ended',
    (error: Error) => error.message,
  );
  process.stdout.write(`${seed} ${recorder.digest} ${outcome}\n`);
}
