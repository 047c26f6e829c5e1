import test from 'ava';
import { simulate } from '../../src/runner/run/simulate.ts';
import { playSimulation } from '../../src/runner/run/simulation.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { createAuditedRecorder } from '../sim/world/audited-recorder.ts';
import { classicTestcases, digestOf, testcaseNamed } from './digests.ts';
import { SEALED_SEED_COUNT, sealedRuns } from './sealed-runs.ts';
import { inSealedWorld } from './sealed-world.ts';

/** The texts of the classic logs of a run; the digest covers every event. */
function filesOf(scenario: Scenario): Readonly<Record<string, string>> {
  const files = { dbg: '', stats: '', messages: '', digest: '' };
  const { digest } = simulate(scenario, {
    dbgLog: (chunk) => {
      files.dbg += chunk;
    },
    statsLog: (chunk) => {
      files.stats += chunk;
    },
    messageCountLog: (chunk) => {
      files.messages += chunk;
    },
  });
  files.digest = digest.toString();
  return files;
}

for (const name of ['read', 'msgdropsinglefailure']) {
  test(`${name}: two runs of one seed write the same bytes`, (t) => {
    const { build } = testcaseNamed(name);
    const [one, other] = [filesOf(build(4)), filesOf(build(4))];
    t.true((one['dbg']?.length ?? 0) > 1_000);
    for (const [file, text] of Object.entries(one)) t.true(other[file] === text, file);
  });
}

test('who listens to a run changes nothing of it', (t) => {
  const testcase = testcaseNamed('update');
  const { recorder } = createAuditedRecorder();
  playSimulation(testcase.build(9), recorder);
  t.is(recorder.digest.toString(), digestOf(testcase, 9));
});

test('a run touches no ambient clock or chance', (t) => {
  t.notThrows(() => classicTestcases.map(sealedRuns));
  const touches: readonly (() => unknown)[] = [
    ...[() => Date.now(), () => Math.random(), () => performance.now()],
    ...[() => new Date(), () => setTimeout(() => {}), () => queueMicrotask(() => {})],
  ];
  for (const touch of touches) t.throws(() => inSealedWorld(touch), { message: /inside the simulation/ });
});

for (const testcase of classicTestcases) {
  test(`${testcase.name}: every one of ${SEALED_SEED_COUNT} seeds earns all points`, (t) => {
    const runs = sealedRuns(testcase);
    t.is(runs.length, SEALED_SEED_COUNT);
    for (const { seed, points } of runs) t.is(points.earned, points.total, `seed ${seed}`);
  });
}
