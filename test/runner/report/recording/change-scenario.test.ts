import { join } from 'node:path';
import test from 'ava';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../../../src/runner/open/parse/testcase.ts';
import { changeScenario } from '../../../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../../../src/runner/report/recording/played-run.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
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

test('a fork in which no read is answered does not pass by its writes', (t) => {
  const protocol = writeNode(t, [
    ['=> coordinator.begin(request', "=> operation.kind === 'read' || coordinator.begin(request"],
  ]);
  const scenario = loadTestcase(join(testcases, 'read.conf'), { protocol }).build(1);
  const fork = changeScenario(scenario, [{ at: 690, slow: 'n1', by: 1 }]);
  t.is(playScenario(fork).playback.outcome.verdict, 'undecided');
});
