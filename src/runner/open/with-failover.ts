/** Measures the failover time of a testcase with rounds, once, when it is first needed. */

import { spawnSync } from 'node:child_process';
import { EXIT } from '../../base/os/exit-status.ts';
import { APPLICATION_FILE, WORKER_FLAGS } from '../../base/os/home.ts';
import { badInput, UserError } from '../../base/os/user-error.ts';
import type { Failover } from '../../sim/scenario/rounds/failover.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { FAILOVER_SEED, measureFailover } from '../run/recovery/measure-failover.ts';
import { runsServices } from '../run/scenario-kind.ts';
import type { Testcase, TestcaseText } from './testcase.ts';

/** Tells a worker process to read a testcase from its standard input, and to print its failover time. */
export const MEASURE_VARIABLE = 'ORRERY_MEASURE_FAILOVER';

type UnmeasuredTestcase = Omit<Testcase, 'build'> & {
  readonly build: (seed: number, failover?: Failover) => Scenario;
};

export function withFailover(testcase: UnmeasuredTestcase): Testcase {
  let { failover } = testcase.source;
  const getFailover = (): Failover | null => {
    if (failover !== undefined) return failover;
    const scenario = testcase.build(FAILOVER_SEED);
    failover = runsServices(scenario)
      ? measureInWorker(testcase.source)
      : (measureFailover(scenario) ?? null);
    return failover;
  };
  return {
    ...testcase,
    build: (seed) => testcase.build(seed, getFailover() ?? undefined),
    // Workers get the result with the text, and do not measure again.
    get source() {
      return { ...testcase.source, failover: getFailover() };
    },
  };
}

/** Services cannot run inside a promise callback, but a scenario may be built there. */
function measureInWorker(source: TestcaseText): Failover | null {
  const { status, signal, stdout, stderr } = spawnSync(
    process.execPath,
    [...WORKER_FLAGS, APPLICATION_FILE, 'sweep-worker'],
    {
      input: JSON.stringify({ ...source, failover: null }),
      env: { ...process.env, [MEASURE_VARIABLE]: '1' },
      encoding: 'utf8',
    },
  );
  if (status === EXIT.undecided) throw new UserError(status, stderr.trim());
  if (status !== 0)
    throw badInput(
      `${source.file}: the failover time could not be measured (${stderr?.trim() || signal}); state it as failover in swarm`,
    );
  return JSON.parse(stdout) as Failover | null;
}
