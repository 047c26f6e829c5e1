import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { findFailures } from '../../../src/runner/explain/identity/failures.ts';
import { formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { groupActs } from '../../../src/runner/shrink/act-groups.ts';
import { describeRegression, formatRegressionName } from '../../../src/runner/shrink/regression.ts';
import { type ShrinkResult, shrink } from '../../../src/runner/shrink/shrink.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { BAD_SEED, GOOD_SEED, storm, WANTED } from './storm.ts';

const origin = { testcase: 'storms/storm', seed: BAD_SEED };

let found: ShrinkResult | undefined;
function shrunk(): ShrinkResult {
  found ??= shrink(storm(BAD_SEED), WANTED, { runs: 2000 });
  return must(found, 'a failure to shrink');
}

const failsAs = (scenario: Scenario, fingerprint: string) =>
  findFailures(scenario).some((failure) => failure.fingerprint === fingerprint);

test('a scenario with many faults shrinks to a few packets and operations', (t) => {
  const { scenario, failure, before, after, isMinimal } = shrunk();
  t.is(failure.fingerprint, WANTED);
  t.true(failsAs(scenario, WANTED));
  t.true(isMinimal);
  t.is(before.operations, 120);
  t.true(after.operations <= 6, `${after.operations} operations`);
  t.true(after.faults <= 10, `${after.faults} faults`);
  t.is(scenario.workload, undefined);
  t.true(after.ticks < before.ticks / 2, `${after.ticks} ticks`);
});

test('no fault, end of a fault or operation of the result can be left out', (t) => {
  const { scenario } = shrunk();
  for (const part of groupActs(scenario)) {
    const acts = scenario.acts.filter((act) => !part.includes(act));
    t.false(failsAs({ ...scenario, acts }, WANTED), JSON.stringify(part));
  }
});

test('the result is a testcase that violates the same expectation', (t) => {
  const text = formatScenario(describeRegression(shrunk(), origin));
  const again = readScenarioFile(text, 'again.yaml').build();
  t.deepEqual(again.expectations, [{ checker: 'register', wanted: 'linearizable' }]);
  t.true(failsAs(again, WANTED));
  t.true(again.source.includes(`storms/storm, seed ${BAD_SEED}`));
  t.is(formatRegressionName(shrunk().failure, origin), `storm-${BAD_SEED}-register`);
});

test('shrinking is deterministic', (t) => {
  const twice = [1, 2].map(() => shrink(storm(BAD_SEED), WANTED, { runs: 60 }));
  t.deepEqual(twice[0], twice[1]);
  t.false(twice[0]?.isMinimal);
});

test('a run with another failure is not shrunk', (t) => {
  t.is(shrink(storm(GOOD_SEED), WANTED, { runs: 10 }), undefined);
  t.is(shrink(storm(BAD_SEED), 'convergence: a missing copy', { runs: 10 }), undefined);
});

test('the result satisfies the additional condition', (t) => {
  const admits = (candidate: Scenario) => candidate.hosts.length === 5 && candidate.endTick > 1000;
  const result = must(shrink(storm(BAD_SEED), WANTED, { runs: 200, admits }), 'what is left');
  t.true(result.after.ticks > 1000);
});

test('the workload takes no ID of a scripted request, after an earlier one was removed', (t) => {
  const reads = [40, 50, 60].map((at) => `{ at: ${at}, operation: { read: k0, by: n1 } }`);
  const text = `title: reads\ncluster: { nodes: 3 }\nend: 900\nworkload: { kind: registers, operations: 20, start: 10 }\nfaults: [${reads}]`;
  const scenario = readScenarioFile(text, 'reads.yaml').build();
  const ids: number[] = [];
  runAndJudge({ ...scenario, acts: scenario.acts.filter(({ at }) => at !== 40) }, (event) => {
    if (event.kind === 'requested') ids.push(event.request);
  });
  t.is(new Set(ids).size, 22);
});
