import { join } from 'node:path';
import test from 'ava';
import { readTestcase } from '../../../../src/runner/open/parse/testcase.ts';
import { changeScenario } from '../../../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../../../src/runner/report/recording/played-run.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { readScenarioFile } from '../../../../src/tester/scenario/read.ts';
import { testcases } from '../../../cli/application.ts';
import { writeNode } from '../../../store/own/edited-node.ts';

for (const nodes of [10, 26, 1001])
  test(`a fork of a classic testcase with ${nodes} nodes keeps its settings`, (t) => {
    const scenario = readTestcase(
      `MAX_NNB: ${nodes}\nCRUD_TEST: READ\n`,
      'read.conf',
      readScenarioFile,
    ).build(1);
    const fork = changeScenario(scenario, [{ at: 120, pause: 'n3' }]);
    t.deepEqual(fork.settings, scenario.settings);
    t.is(fork.acts.length, scenario.acts.length + 1);
  });

test('a fork lasts until its last crash must have been noticed', (t) => {
  const scenario = loadTestcase(join(testcases, 'singlefailure.conf'), {}).build(1);
  const { rows } = playScenario(changeScenario(scenario, [{ at: 699, crash: 'n1' }])).playback.outcome;
  // Each of the 8 survivors removes both nodes.
  t.regex(rows[0].seen, /^16 removals/);
});

test('the saved file of a fork can be forked again', (t) => {
  const change = { at: 160, operation: { read: 'k' } };
  const fork = changeScenario(loadTestcase(join(testcases, 'create.conf'), {}).build(1), [change]);
  t.is(changeScenario(fork, [change]).acts.length, fork.acts.length + 1);
});

for (const file of ['swarm/bank.yaml', 'consistency/no-increment-is-lost.yaml'])
  test(`a fork of ${file} may read, but not write over its workload`, (t) => {
    const scenario = loadTestcase(join(testcases, file), {}).build(1);
    t.notThrows(() => changeScenario(scenario, [{ at: 600, operation: { read: 'k0' } }]));
    t.throws(() => changeScenario(scenario, [{ at: 600, operation: { put: 'k0', value: '0' } }]), {
      message: /a write would disturb/,
    });
  });

test('a fork in which no read is answered does not pass by its writes', (t) => {
  const protocol = writeNode(t, [
    ['=> coordinator.begin(request', "=> operation.kind === 'read' || coordinator.begin(request"],
  ]);
  const scenario = loadTestcase(join(testcases, 'read.conf'), { protocol }).build(1);
  const fork = changeScenario(scenario, [{ at: 690, slow: 'n1', by: 1 }]);
  t.is(playScenario(fork).playback.outcome.verdict, 'undecided');
});
