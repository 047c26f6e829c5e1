import { join } from 'node:path';
import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../../../src/runner/open/parse/testcase.ts';
import { changeScenario } from '../../../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../../../src/runner/report/recording/played-run.ts';
import { findFirstDifference } from '../../../../src/web/branches/branch.ts';
import { testcases } from '../../../cli/application.ts';
import { writeNode } from '../../../store/own/edited-node.ts';
import { loadTestcase } from '../../open/loader.ts';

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

test('a fork lasts until the copies of a late crash are restored', (t) => {
  const scenario = loadTestcase(join(testcases, 'create.conf'), {}).build(1);
  const { facts } = playScenario(changeScenario(scenario, [{ at: 690, crash: 'n1' }])).playback.outcome;
  t.like(facts.figures, { crashes: 1, unnoticedCrashes: 0, unrepairedKeys: 0 });
});

test('a fault may follow heal, changes nothing before it, and is healed too', (t) => {
  const text =
    'title: a\nworkload: { operations: 5 }\nfaults: [{ at: 50, pause: n1 }]\nheal: 100\nconverge: 900\nexpect: { convergence: holds }';
  const scenario = readScenarioFile(text, 'a.yaml').build(1);
  const fork = changeScenario(scenario, [{ at: 990, crash: 'n2' }]);
  const [before, after] = [scenario, fork].map((one) => playScenario(one).playback);
  t.deepEqual([after.log.tick[findFirstDifference(before, after)], after.outcome.verdict], [990, 'holds']);
  t.deepEqual(readScenarioFile(formatScenario(fork), 'a.yaml').build(1).acts, fork.acts);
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
  t.is(playScenario(fork).playback.outcome.verdict, 'broken');
});

test('a fork may not send a put to a solution', (t) => {
  const scenario = loadTestcase(join(testcases, 'read.conf'), { protocol: writeNode(t, []) }).build(1);
  const protocol = { ...scenario.protocol, ownNode: { settings: {}, isSolution: true } };
  const changes = [{ at: 160, operation: { put: 'k', value: 'v' } }];
  t.notThrows(() => changeScenario(scenario, changes));
  t.throws(() => changeScenario({ ...scenario, protocol }, changes), { message: /a solution has no put/ });
});
