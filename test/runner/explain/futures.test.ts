import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import type { Key } from '../../../src/base/model/ids.ts';
import { findDecisiveRise, findOdds } from '../../../src/runner/explain/futures.ts';
import { chooseRowToExplain, recordRun } from '../../../src/runner/explain/recording.ts';
import { formatRise } from '../../../src/runner/report/terminal/odds.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { Recorder } from '../../../src/sim/trace/recorder.ts';
import { createScenario } from '../run/drills.ts';

const K = 'k' as Key;

/** One write while a quarter of the packets from its coordinator is lost. Replicas lack the value if all of them are. */
function unlucky(seed: number): Scenario {
  const links = { from: [1] };
  const { workload: _, ...scenario } = createScenario({
    seed,
    hosts: 3,
    end: 1200,
    latency: { kind: 'uniform', min: 1, max: 2 },
    settings: { antiEntropyIntervalTicks: 0 } as Scenario['settings'],
    actions: [
      {
        at: 609,
        kind: 'install-fault',
        fault: 0,
        linkFault: { kind: 'loss', links, ratio: { numerator: 1, denominator: 4 } },
      },
      {
        at: 610,
        kind: 'request',
        request: 0,
        by: 1,
        operation: { kind: 'put', key: K, value: 'v' },
        expected: 'v',
      },
      { at: 612, kind: 'remove-fault', fault: 0 },
    ],
    expectations: [{ checker: 'convergence', wanted: 'holds' }],
  });
  return { ...scenario, workload: undefined };
}

function firstUnlucky(): Scenario {
  for (let seed = 1; seed < 200; seed += 1) {
    const { rows } = recordRun(unlucky(seed)).judged;
    if (rows.some(({ checker, witness }) => checker === 'convergence' && witness?.kind === 'a missing copy'))
      return unlucky(seed);
  }
  throw new Error('all are lucky');
}

test('the probability of a failure rises most at its cause', (t) => {
  const scenario = firstUnlucky();
  const { judged, digest } = recordRun(scenario);
  const row = must(chooseRowToExplain(judged), 'a broken row');
  const plan = { futureCount: 12, lastTick: 1199 };
  const odds = findOdds(scenario, row, plan);
  const rise = must(findDecisiveRise(odds), 'a rise');
  t.true((odds[0]?.failed ?? 12) < 9);
  t.is(odds[odds.length - 1]?.failed, 12);
  t.deepEqual([rise.from, rise.to], [610, 611]);
  t.is(rise.after.failed, 12);
  t.deepEqual(findOdds(scenario, row, plan), odds);
  t.is(recordRun(scenario).digest, digest);
});

function describeOdds(failures: readonly number[], futures: number): string {
  const odds = failures.map((failed, index) => ({ tick: 10 * index, failed, futures }));
  return formatRise(odds, findDecisiveRise(odds), []);
}

test('a rise that may be a sampling error names no cause', (t) => {
  t.regex(describeOdds([9, 10, 10, 9, 10], 10), /^No moment stands out/);
  t.regex(describeOdds([180, 200, 200], 200), /ticks 0 to 9 raise the odds from 90% to 100%/);
  t.regex(describeOdds([10, 10, 10], 10), /^The odds never rise/);
});

test('a gradual rise is named by as many ticks as it takes to exceed a sampling error', (t) => {
  t.regex(describeOdds([0, 0, 2, 4, 6, 8, 10], 10), /ticks 10 to 29 raise the odds from 0% to 40%/);
});

function digestsOf(scenario: Scenario): readonly string[] {
  const digests: string[] = [];
  const recorder: Recorder = createRecorder({
    onEvent: ({ tick }) => {
      digests[tick] = `${recorder.digest}`;
    },
  });
  playSimulation(scenario, recorder);
  return digests;
}

test('a future equals the run until its first tick, and differs afterwards', (t) => {
  const scenario = createScenario({ end: 1500 });
  const plain = digestsOf(scenario);
  const [one, two] = [1, 2].map((number) => digestsOf({ ...scenario, future: { from: 700, number } }));
  t.deepEqual(one?.slice(0, 700), plain.slice(0, 700));
  t.not(one?.[1000], plain[1000]);
  t.not(one?.[1000], two?.[1000]);
  t.deepEqual(digestsOf({ ...scenario, future: { from: 700, number: 1 } }), one);
});

test('a future from the first tick differs from the start, and one from the last tick equals the run', (t) => {
  const scenario = createScenario({ end: 900 });
  const plain = digestsOf(scenario);
  t.not(digestsOf({ ...scenario, future: { from: 0, number: 1 } })[899], plain[899]);
  t.deepEqual(digestsOf({ ...scenario, future: { from: 900, number: 1 } }), plain);
});

test('a future that ends with an error of a custom protocol is another failure', (t) => {
  const scenario = firstUnlucky();
  const row = must(chooseRowToExplain(recordRun(scenario).judged), 'a failure');
  const start = (): never => {
    throw new Error('out of hands');
  };
  const protocol = { file: 'clumsy.ts', program: { start, locateError: () => '' } };
  const odds = findOdds({ ...scenario, settings: {}, protocol }, row, { futureCount: 1, lastTick: 20 });
  t.true(odds.length > 1);
  t.true(odds.every(({ tick, failed }) => failed === 0 || tick > 20));
});
