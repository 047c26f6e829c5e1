import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runGraded } from '../../../../src/tester/grade/search/graded-run.ts';
import { listSituations } from '../../../../src/tester/grade/search/situations.ts';

/** Returns the first run of a row, or why the row does not apply. */
export function runFirstOfRow({ build, buildWith, measureHere }, name, seed = 1) {
  return runInMacrotask(() => {
    measureHere();
    const { choice, plan, obstacle } = listSituations(build(1)).find((row) => row.name === name);
    return obstacle ?? runGraded(buildWith(seed, { ...choice, plan: plan(0) }));
  });
}
