/**
 * `measured-runs.ts FILE WARM_UP RUNS CONTROL [IDLE_MS]`: runs a testcase under `perf stat`, which counts only once this
 * has written to its control pipe. Prints the digest of each measured run.
 */
import { writeFileSync } from 'node:fs';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { loadTestcase } from '../../../src/tester/load.ts';

const [file = '', warmUpCount, runCount, control = '', idleMs] = process.argv.slice(2);
const testcase = loadTestcase(file);

function build(seed: number): Scenario {
  const scenario = testcase.build(seed);
  if (idleMs === undefined) return scenario;
  return { ...scenario, endTick: Number(idleMs), startup: { timeFrom: 'ready', endsWithClients: false } };
}

await runInMacrotask(() => {
  for (let index = 0; index < Number(warmUpCount); index += 1) runAndJudge(testcase.build(1000 + index));
  writeFileSync(control, 'enable\n');
  for (let seed = 1; seed <= Number(runCount); seed += 1)
    process.stdout.write(`${runAndJudge(build(seed)).digest}\n`);
});
