import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { explainFailure } from '../../../../../src/runner/explain/story.ts';
import { diagnose } from '../../../../../src/tester/grade/search/diagnose.ts';
import { runGraded } from '../../../../../src/tester/grade/search/graded-run.ts';
import { loadCluster } from '../../hosting/small-cluster.ts';

/** Runs a store, and returns the diagnosis and the story of one checker's failure. */
export async function runFailure(t, checker, scenario, store) {
  const { build, measureHere } = loadCluster(t, scenario, { 'store.js': store });
  await runInMacrotask(measureHere);
  const { failures } = await runInMacrotask(() => runGraded(build(1)));
  const failure = failures.find((one) => one.checker === checker);
  const row = failure.run.outcome.judged.rows.find((one) => one.checker === checker);
  return {
    ...diagnose(failure),
    failure,
    witness: row.witness,
    story: explainFailure(failure.run, row, row.witness),
  };
}
