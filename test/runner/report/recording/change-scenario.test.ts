import test from 'ava';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../../../src/runner/open/parse/testcase.ts';
import { changeScenario } from '../../../../src/runner/report/recording/change-scenario.ts';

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
